# All tests: also each mutant, many seeds and the soak tests.
name: nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
env:
  FAIL_ON_SKIP: 1

jobs:
  all:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare-runner
      - run: npm ci
      # As root, because some tests try what the sandbox does for root.
      - run: sudo --preserve-env=CI,FAIL_ON_SKIP,GITHUB_REF_TYPE env "PATH=$PATH" npm run test:all -- --shard=${{ matrix.shard }}/4
