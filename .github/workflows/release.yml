name: release

on:
  push:
    branches: [main]

concurrency: release

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      pull-requests: write
      # Trusted publishing: the registry believes this workflow's identity, so there is no token to keep.
      id-token: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      - run: npm test
      - run: npm install --global pnpm@12.32.0
      # Opens or updates the pull request that raises the versions; once that is merged, publishes them.
      - uses: changesets/action@v2
        with:
          version-script: pnpm changeset version
          publish-script: pnpm release
        env:
          NPM_CONFIG_PROVENANCE: "true"
