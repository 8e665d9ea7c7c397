name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    name: Tests and checks
    runs-on: ubuntu-latest
    # Over twice the longest run in CONTRIBUTING.md, because runners vary and also download the servers.
    timeout-minutes: 90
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
      - run: bash .ci/run
