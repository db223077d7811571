# A workspace of its own: the stores that Clortho is compared with are no dependencies of Clortho.
packages: []

pmOnFail: ignore

# They load their prebuilt binaries without a build step.
allowBuilds:
  "@nxtedition/rocksdb": false
  better-sqlite3: false
  classic-level: false
  koffi: false
  lmdb: false
  msgpackr-extract: false
