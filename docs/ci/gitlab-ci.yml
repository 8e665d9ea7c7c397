# Copy this job into .gitlab-ci.yml. Set the URL of dedup-planner, and replace `services` with your profile directory.
# A comment needs a project access token with the scope api, kept as the masked variable DEDUP_PLANNER_TOKEN.
deduplication:
  image: node:24
  interruptible: true
  variables:
    DEDUP_PLANNER_URL: https://HOST/OWNER/dedup-planner.git
    # Every input of the GitHub Action has such a variable.
    DEDUP_PLANNER_PROFILES: services
    DEDUP_PLANNER_BUDGETS: budgets.yaml
    DEDUP_PLANNER_FAIL_ON: failure
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      changes:
        - services/**/*
        - budgets.yaml
        - .gitlab-ci.yml
  script:
    - planner=$(mktemp -d)
    - git -c advice.detachedHead=false clone --quiet --depth=1 --branch v0.4.0 "$DEDUP_PLANNER_URL" "$planner"
    - bash "$planner/action/build.sh"
    - node "$planner/action/gitlab.mjs"
  artifacts:
    when: always
    reports:
      # The merge request shows new and existing failures.
      junit: .dedup-planner-reports/report.xml
    paths:
      - .dedup-planner-reports/
