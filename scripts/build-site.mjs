// Usage: node scripts/build-site.mjs [DIRECTORY]
// Writes the calculator for a static host such as GitHub Pages, by default to dist-site/. Needs the built CLI.
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';

const [directory = 'dist-site'] = process.argv.slice(2);

// Few inputs, so that none is left over when a visitor selects other systems.
const inputs = [
  '--source',
  'kafka',
  '--database',
  'postgres',
  '--throughput',
  '2000/s',
  '--set',
  'source.partitions=24',
];

mkdirSync(directory, { recursive: true });
const output = ['--output', join(directory, 'index.html'), '--force'];
execFileSync(process.execPath, ['bin/dedup-planner.js', 'plan', ...inputs, ...output], { stdio: 'inherit' });
// The page contains code under these licenses.
copyFileSync('LICENSE', join(directory, 'LICENSE.txt'));
copyFileSync('dist/THIRD-PARTY-NOTICES.txt', join(directory, 'THIRD-PARTY-NOTICES.txt'));
