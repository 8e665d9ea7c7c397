# Copy this file to .github/workflows/deduplication.yml.
# Replace OWNER with the account that hosts dedup-planner, COMMIT with the full SHA of one of its commits,
# and `services` with your profile directory.
name: deduplication

on:
  # A `paths` filter would skip the run after an edit is reverted, and leave its comment out of date.
  pull_request:
  merge_group:
  # Pull requests share the cached build only if a run on the default branch has saved it.
  push:
    branches: [main]

permissions:
  contents: read
  pull-requests: write

# A slow run must not overwrite the comment of a later push.
concurrency:
  group: deduplication-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: OWNER/dedup-planner@COMMIT
        with:
          profiles: services
          budgets: budgets.yaml
