# Packs a tagged release and tests the tarball. full.yml runs the test suites for the same tag.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  package:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 20
          package-manager-cache: false
      - name: Compare the tag with the version
        run: |
          version=$(node --print 'require("./package.json").version')
          if [[ $GITHUB_REF_NAME != "v$version" ]]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has version $version."
            exit 1
          fi
      # npm pack runs the build.
      - name: Pack
        run: |
          npm ci --ignore-scripts
          npm pack --pack-destination "$RUNNER_TEMP"
      - name: Install and test the tarball outside the checkout
        run: |
          mkdir "$RUNNER_TEMP/project"
          cd "$RUNNER_TEMP/project"
          echo '{ "private": true }' > package.json
          npm install "../dedup-planner-${GITHUB_REF_NAME#v}.tgz"
          PATH=$PWD/node_modules/.bin:$PATH
          test "v$(dedup-planner --version)" = "$GITHUB_REF_NAME"
          dedup-planner verify
          dedup-planner presets show rabbitmq-to-postgres > orders.yaml
          dedup-planner plan orders.yaml --output plan.html
          dedup-planner ddl orders.yaml --directory dedup
          dedup-planner check orders.yaml --fail-on failure
          node --input-type=module --eval "
            import { loadProfile, plan } from 'dedup-planner';
            plan(loadProfile({ preset: 'payments-ledger' }));"
      - uses: actions/upload-artifact@v6
        with:
          name: package
          path: ${{ runner.temp }}/dedup-planner-*.tgz
          if-no-files-found: error

  # The tag also releases the action.
  action:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
      - uses: ./
        with:
          profiles: presets/rabbitmq-to-postgres.yaml
