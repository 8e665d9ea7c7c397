#!/usr/bin/env bash
# Builds the CLI in the copy of this repository that a CI job has downloaded.
set -euo pipefail
cd "$(dirname "$0")/.."

# The build writes this file last. A second gate in the same job finds it.
if [[ -f dist/plan.schema.json ]]; then exit 0; fi

# With NODE_ENV=production in the caller's job, npm would leave out the bundler.
npm ci --include=dev --include=optional --ignore-scripts --no-audit --no-fund --loglevel=error
node scripts/build.mjs
