#!/usr/bin/env bash
# Usage: build.sh [CACHE_DIRECTORY]
# Builds the CLI in the copy of this repository that a CI job has downloaded. Users' GitLab jobs call this path.
exec node "$(dirname "$0")/build.mjs" "$@"
