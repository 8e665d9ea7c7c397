# Copy this file to .github/workflows/deduplication.yml and replace `services` with your profile directory.
# In each profile, set `design` and the window to what the service runs.
# Create the package in tools/ by running `npm pack` in a clone of dedup-planner.
name: deduplication

on:
  pull_request:
    paths: ['services/**', 'budgets.yaml', 'tools/dedup-planner-*', '.github/workflows/deduplication.yml']

permissions:
  contents: read
  pull-requests: write

jobs:
  check:
    runs-on: ubuntu-latest
    steps:
      # This checks out the pull request merged into its base branch, so the first parent is the baseline.
      - uses: actions/checkout@v5
        with:
          fetch-depth: 2
      - name: Check out the baseline
        run: git worktree add --detach .base HEAD^1
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          package-manager-cache: false
      # --baseline rejects a weaker guarantee, a delay that is no longer covered, and more messages at risk.
      # --fail-on failure rejects unsafe plans, such as a dedup window that is too short.
      # --format github annotates the affected profile lines.
      - name: Check every profile
        run: >-
          npx --yes --package ./tools/dedup-planner-0.4.0.tgz -- dedup-planner check services --budgets budgets.yaml --baseline .base
          --fail-on failure --format github --output markdown=comment.md --output junit=report.xml --output json=check.json
      - name: Write the job summary
        if: ${{ !cancelled() && hashFiles('comment.md') != '' }}
        run: cat comment.md >> "$GITHUB_STEP_SUMMARY"
      # Pull requests from forks cannot comment; they get the job summary only.
      - name: Comment on the pull request
        if: ${{ !cancelled() && hashFiles('comment.md') != '' && !github.event.pull_request.head.repo.fork }}
        env:
          GH_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
        run: gh pr comment "$NUMBER" --body-file comment.md --edit-last --create-if-none
      - name: Upload the reports
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: deduplication
          path: |
            comment.md
            report.xml
            check.json
