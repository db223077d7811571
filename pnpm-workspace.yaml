packages:
  - packages/*

# scripts/bootstrap.mjs runs the pinned pnpm; a second look for it in the registry would only be a way to fail.
pmOnFail: ignore

# Every external version is pinned here, once.
catalog:
  "@aws-sdk/client-dynamodb": 3.1205.0
  "@aws-sdk/client-s3": 3.1205.0
  "@aws-sdk/credential-provider-node": 3.973.9
  asciichart: 1.5.25
  bloom-filters: 3.0.4
  cli-progress: 3.12.0
  cli-table3: 0.6.5
  commander: 15.1.0
  csv-parse: 7.0.3
  fast-check: 5.0.1
  hyparquet: 1.35.6
  hyparquet-compressors: 1.1.6
  lmdb: 3.5.12
  lz4-napi: 2.10.0
  msgpackr: 2.1.6
  piscina: 5.4.0
  vega-datasets: 3.3.1
  vitest: 5.1.2

# Their prebuilt binaries load without a build step.
allowBuilds:
  esbuild: false
  lmdb: false
  msgpackr-extract: false
