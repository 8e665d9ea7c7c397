# Add this job to .gitlab-ci.yml. It joins the pipelines that your other jobs start, and starts none itself.
# If all of those jobs have `changes` filters, one filter must match your profiles and the files that they read.
# If you have no other job, delete `stage` and the second rule.
#
# Set the URL of dedup-planner and the full SHA of one of its commits, and replace `services` with your profile directory.
# A comment needs an access token with the scope api, kept as the masked variable DEDUP_PLANNER_TOKEN.
# The variable must not be protected, or ordinary merge requests cannot see it. Anyone who can push a branch can
# therefore use the token, so give it only the Reporter role in this project.
# Use a project access token or, on the free tier of GitLab.com, the personal access token of a bot account.
# Without a token, a branch pipeline fetches the whole history and assumes that the target is the default branch.
deduplication:
  image: node:24
  # No stage waits for .post, and GitLab creates no pipeline for it alone. In another stage, this job could start a
  # pipeline without your tests, and "Pipelines must succeed" would then allow a merge although they fail.
  stage: .post
  needs: []
  # Otherwise this job would keep GitLab from canceling an outdated pipeline.
  interruptible: true
  # Your defaults may not work in this image.
  before_script: []
  after_script: []
  services: []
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
    # Opening a merge request starts no branch pipeline. For a comment, push or run the job again.
    - if: $CI_COMMIT_BRANCH && $CI_COMMIT_BRANCH != $CI_DEFAULT_BRANCH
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
