name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
env:
  FAIL_ON_SKIP: 1

jobs:
  # `npm test`, `npm run check` and `npm run test:e2e`, with the programs that they need. If one shard
  # fails, for example on a lint error, the others are canceled.
  ci:
    strategy:
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare-runner
      - run: sudo --preserve-env=CI,FAIL_ON_SKIP,GITHUB_REF_TYPE env "PATH=$PATH" bash .ci/run ${{ matrix.shard }}/4

  # Adds the nightly cases of the exercises, goals and lessons that a pull request changes.
  changed:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: ./.github/actions/prepare-runner
      - run: npm ci
      # Git trusts the runner's checkout under sudo, which tells it who the original user is.
      - run: sudo --preserve-env=CI,FAIL_ON_SKIP,GITHUB_REF_TYPE env "PATH=$PATH" npm run test:changed -- "origin/$GITHUB_BASE_REF"

  # The learner and teacher journeys with the installed package, on stock systems.
  journey:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, ubuntu-24.04]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - if: runner.os == 'macOS'
        run: brew install tmux kubernetes-cli
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y tmux
      - run: npm ci
      - run: npx vitest run test/e2e/journey
        env:
          JOURNEY: here

  # The learner journey on Windows, without WSL.
  windows:
    runs-on: windows-latest
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npx vitest run --project=e2e without-shell
      # The references of all exercises, in a workspace in which npx must find the course.
      - shell: bash
        run: |
          npx course init
          for key in grader/answer-keys/*/*/reference.ts; do
            cp "$key" "my-cluster/$(dirname "${key#grader/answer-keys/}").ts"
          done
          cd my-cluster && npx course grade --all
