packages:
  - packages/*

# scripts/bootstrap.mjs runs the pinned pnpm; a second look for it in the registry would only be a way to fail.
pmOnFail: ignore

# Every external version is pinned here, once.
catalog:
  "@aws-sdk/client-dynamodb": 3.1164.0
  "@aws-sdk/client-s3": 3.1169.0
  "@aws-sdk/credential-provider-node": 3.972.97
  asciichart: 1.5.25
  bloom-filters: 3.0.4
  classic-level: 3.0.0
  cli-progress: 3.12.0
  cli-table3: 0.6.5
  commander: 14.0.3
  csv-parse: 7.0.1
  fast-check: 4.10.2
  hyparquet: 1.31.5
  hyparquet-compressors: 1.1.2
  lmdb: 3.5.9
  lz4-napi: 2.10.0
  msgpackr: 2.1.3
  piscina: 5.3.2
  vega-datasets: 3.2.1
  vitest: 4.1.12

# Their prebuilt binaries load without a build step.
allowBuilds:
  classic-level: false
  esbuild: false
  lmdb: false
  msgpackr-extract: false
