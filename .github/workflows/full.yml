# The checks of `.ci/run --full`, divided into jobs.
name: Full tests

on:
  schedule:
    - cron: '17 3 * * 1'
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: Node.js ${{ matrix.node }}
    runs-on: ubuntu-latest
    # Every case and 2,000 random services. Node.js 20 takes about twice as long as 24.
    timeout-minutes: 150
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npm run test:exhaustive
        env:
          # Each run draws other random services.
          TEST_SEED: ${{ github.run_number }}
          TEST_REPORT: ${{ runner.temp }}/tests.json
      - name: Fail if a test was skipped
        run: node scripts/test-summary.mjs "$RUNNER_TEMP/tests.json"
      # The package checks pack the project, which would otherwise build it again.
      - run: npm run check --ignore-scripts

  integration:
    name: Integration (${{ matrix.area }})
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        area: [ddl, drill, measure, observe, page, rest]
    # The tests install their servers from Debian's packages, which needs root.
    container:
      image: debian:12
      options: --init --shm-size=10g
    steps:
      # Without git, the checkout is no repository, and the installation tests need one.
      - name: Install git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git procps
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 20
          cache: npm
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: npm ci
      - name: Run the integration tests
        run: TEST_REPORT="$RUNNER_TEMP/tests.json" npm run test:${{ matrix.area }}
      - name: Fail if a test was skipped
        run: node scripts/test-summary.mjs "$RUNNER_TEMP/tests.json"
