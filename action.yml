name: dedup-planner
description: Fails a change that makes message deduplication unsafe or exceeds a budget, and comments on the pull request.
branding:
  icon: copy
  color: blue

inputs:
  profiles:
    description: Profile files, directories or globs, one per line. A line that starts with ! excludes files.
    required: true
  budgets:
    description: A file with budgets for every profile.
  fail-on:
    description: What fails the step. One of warning, failure, budget and never.
    default: failure
  baseline:
    description: A branch, tag or full commit SHA to compare with. By default, the commit that the change builds on.
  arguments:
    description: More arguments for `dedup-planner check`, one per line and without quotes, such as --cost=aws-rds.
  working-directory:
    description: The root of the checkout, if actions/checkout has a `path`. The other paths are relative to it.
  comment:
    description: Whether to comment on the pull request, true or false.
    default: 'true'
  comment-key:
    description: Gates with different keys keep separate comments. Set it if you call one reusable workflow several times.
  token:
    description: The token for the comment. Without write access to pull requests, the action only warns.
    default: ${{ github.token }}

outputs:
  exit-code:
    description: The exit code of `dedup-planner check`.
    value: ${{ steps.check.outputs.exit-code }}
  reports:
    description: The directory with comment.md, report.xml (JUnit) and check.json.
    value: ${{ steps.check.outputs.reports }}

runs:
  using: composite
  steps:
    # setup-node also changes the version for the caller's later steps, so it runs only if it has to.
    - name: Look for Node.js 20.19 or later
      id: node
      shell: bash
      run: |
        if command -v npm > /dev/null && [[ $(node --version) =~ ^v([0-9]+)\.([0-9]+) ]] &&
          ((BASH_REMATCH[1] > 20 || BASH_REMATCH[1] == 20 && BASH_REMATCH[2] >= 19)); then
          echo 'found=true' >> "$GITHUB_OUTPUT"
        fi
    - if: steps.node.outputs.found != 'true'
      uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
      with:
        node-version: 24
        package-manager-cache: false
    - name: Compute the cache key
      id: sources
      shell: bash
      run: node "$GITHUB_ACTION_PATH/action/cache-key.mjs" >> "$GITHUB_OUTPUT"
    - id: cache
      uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ runner.temp }}/dedup-planner-cache
        key: ${{ steps.sources.outputs.key }}
    - name: Build dedup-planner, unless it is cached
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/action/build.sh" "$RUNNER_TEMP/dedup-planner-cache"
    # actions/cache itself saves only after a successful job, and a gate often fails.
    - if: steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ runner.temp }}/dedup-planner-cache
        key: ${{ steps.sources.outputs.key }}
    - name: Check the profiles
      id: check
      shell: bash
      # An expression in `run` would let the shell execute an input.
      env:
        DEDUP_PLANNER_PROFILES: ${{ inputs.profiles }}
        DEDUP_PLANNER_BUDGETS: ${{ inputs.budgets }}
        DEDUP_PLANNER_FAIL_ON: ${{ inputs.fail-on }}
        DEDUP_PLANNER_BASELINE: ${{ inputs.baseline }}
        DEDUP_PLANNER_ARGUMENTS: ${{ inputs.arguments }}
        DEDUP_PLANNER_WORKING_DIRECTORY: ${{ inputs.working-directory }}
        DEDUP_PLANNER_MATRIX: ${{ toJSON(matrix) }}
        DEDUP_PLANNER_COMMENT: ${{ inputs.comment }}
        DEDUP_PLANNER_COMMENT_KEY: ${{ inputs.comment-key }}
        DEDUP_PLANNER_TOKEN: ${{ inputs.token }}
        # The token for the comment may have no access to the code.
        DEDUP_PLANNER_FETCH_TOKEN: ${{ github.token }}
      run: node "$GITHUB_ACTION_PATH/action/github.mjs"
