# Copy both `workflow` and the job into .gitlab-ci.yml. The job alone would start a second pipeline without your
# tests, and "Pipelines must succeed" would then allow a merge although they fail.
# If you already have `workflow: rules`, put the first two rules before yours.
# A test job with its own `rules` or `only` must also be allowed to run in merge request pipelines.
workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH && $CI_OPEN_MERGE_REQUESTS
      when: never
    - when: always

# Set the URL of dedup-planner and the full SHA of one of its commits, and replace `services` with your profile directory.
# A comment needs an access token with the scope api, kept as the masked variable DEDUP_PLANNER_TOKEN.
# The variable must not be protected, or ordinary merge requests cannot see it. Anyone who can push a branch can
# therefore use the token, so give it only the Reporter role in this project.
# Use a project access token or, on the free tier of GitLab.com, the personal access token of a bot account.
deduplication:
  image: node:24
  interruptible: true
  variables:
    DEDUP_PLANNER_URL: https://HOST/OWNER/dedup-planner.git
    DEDUP_PLANNER_COMMIT: COMMIT
    # Every input of the GitHub Action has such a variable.
    DEDUP_PLANNER_PROFILES: services
    DEDUP_PLANNER_BUDGETS: budgets.yaml
    DEDUP_PLANNER_FAIL_ON: failure
  rules:
    # A `changes` filter would skip the job after an edit is reverted, and leave its comment out of date.
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  cache:
    key: dedup-planner-$DEDUP_PLANNER_COMMIT
    when: always
    paths:
      - .dedup-planner-cache/
  script:
    - planner=$(mktemp -d)
    - git init --quiet "$planner"
    - git -C "$planner" fetch --quiet --depth=1 "$DEDUP_PLANNER_URL" "$DEDUP_PLANNER_COMMIT"
    - git -C "$planner" checkout --quiet FETCH_HEAD
    - bash "$planner/action/build.sh" .dedup-planner-cache
    - node "$planner/action/gitlab.mjs"
  artifacts:
    when: always
    reports:
      # The merge request shows new and existing failures.
      junit: .dedup-planner-reports/report.xml
    paths:
      - .dedup-planner-reports/
