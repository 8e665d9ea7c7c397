# Copy this job into .gitlab-ci.yml and replace `services` with your profile directory.
# In each profile, set `design` and the window to what the service runs.
# Create the package in tools/ by running `npm pack` in a clone of dedup-planner.
deduplication:
  image: node:24
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      changes:
        - services/**/*
        - budgets.yaml
        - tools/dedup-planner-*
        - .gitlab-ci.yml
  before_script:
    # The baseline is the commit that the change builds on, so later commits on the target branch are not counted as changes.
    # The first variable is set only in merged results pipelines.
    - git fetch --depth=1 origin "${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}"
    - git worktree add --force --detach .base FETCH_HEAD
  script:
    # --baseline rejects a weaker guarantee, a delay that is no longer covered, and more messages at risk.
    # --fail-on failure rejects unsafe plans, such as a dedup window that is too short.
    - >-
      npx --yes --package ./tools/dedup-planner-0.4.0.tgz -- dedup-planner check services --budgets budgets.yaml --baseline .base
      --fail-on failure --output markdown=comment.md --output junit=report.xml --output json=check.json
  after_script:
    # A comment needs a project access token with the scope api, kept as the masked variable DEDUP_PLANNER_TOKEN.
    - >-
      if [ -n "$DEDUP_PLANNER_TOKEN" ] && [ -s comment.md ]; then
      curl --fail --silent --show-error --output /dev/null
      --header "PRIVATE-TOKEN: $DEDUP_PLANNER_TOKEN" --data-urlencode "body@comment.md"
      "$CI_API_V4_URL/projects/$CI_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes"; fi
  artifacts:
    when: always
    reports:
      # The merge request shows new and existing failures.
      junit: report.xml
    paths:
      - comment.md
      - report.xml
      - check.json
