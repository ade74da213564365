# All tests: also each mutant, many seeds and the soak tests.
name: nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read

jobs:
  all:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
      # Ubuntu lets only programs with a profile make a box of their own.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 || true
      - run: sudo bash scripts/install-programs.sh --nightly
      # Without these, the site's tests in Firefox and WebKit would be skipped, and the run would look complete.
      - run: firefox --version && command -v WebKitWebDriver Xvfb
      - run: npm ci
      # As root, because some tests try what the sandbox does for root.
      - run: sudo --preserve-env=CI env "PATH=$PATH" npm run test:all -- --shard=${{ matrix.shard }}/4
