name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      everything:
        description: also prove what has its turn on other days
        type: boolean
permissions:
  contents: read

jobs:
  # Everything, as `npm test` runs it, with the programs that the proofs need.
  all:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.everything && 300 || 60 }}
    env:
      PROVE_ALL: ${{ inputs.everything && '1' || '' }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
      # Ubuntu lets only programs with a profile make a box of their own.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 || true
      - run: sudo --preserve-env=PATH,CI,PROVE_ALL bash .ci/run

  # A learner's and a teacher's way with the installed package, on computers as they come.
  journey:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: macos-latest, node: 24 }
          - { os: macos-latest, node: 26 }
          - { os: ubuntu-latest, node: 24 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - if: runner.os == 'macOS'
        run: brew install tmux kubernetes-cli
      - if: runner.os == 'Linux'
        run: sudo apt-get install -y tmux
      - run: npm ci
      - run: npx vitest run test/e2e/journey
        env:
          JOURNEY: here
