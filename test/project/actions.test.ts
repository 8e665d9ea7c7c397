import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** The first major version of each action that runs on Node.js 24. GitHub has retired Node.js 20. */
const firstSupported: Readonly<Record<string, number>> = {
  'actions/cache/restore': 5,
  'actions/cache/save': 5,
  'actions/checkout': 5,
  'actions/setup-node': 5,
  'actions/upload-artifact': 6,
  'actions/upload-pages-artifact': 5,
  'actions/deploy-pages': 5,
  'mamba-org/setup-micromamba': 3,
};

const workflows = readdirSync('.github/workflows').map((name) => `.github/workflows/${name}`);

test.each([...workflows, 'action.yml', 'docs/ci/github-actions.yml'])(
  '%s uses no action that needs Node.js 20',
  (file) => {
    for (const [, action = '', major] of readFileSync(file, 'utf8').matchAll(
      /uses: (?!OWNER)(\S+)@(?:[\da-f]{40} # )?v(\d+)/g,
    ))
      expect(Number(major), action).toBeGreaterThanOrEqual(firstSupported[action] ?? Infinity);
  },
);
