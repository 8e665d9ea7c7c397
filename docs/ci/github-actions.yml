# Copy this file to .github/workflows/deduplication.yml.
# Replace OWNER with the account that hosts dedup-planner, and `services` with your profile directory.
name: deduplication

on:
  pull_request:
    # Remove this filter if the check is required, because a skipped workflow would block the merge.
    paths: ['services/**', 'budgets.yaml', '.github/workflows/deduplication.yml']
  merge_group:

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
      - uses: OWNER/dedup-planner@v0.4.0
        with:
          profiles: services
          budgets: budgets.yaml
