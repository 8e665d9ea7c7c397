import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { parse } from 'yaml';

const root = join(import.meta.dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

const manifest = v.object({ scripts: v.record(v.string(), v.string()) });
const job = v.object({ strategy: v.object({ matrix: v.object({ area: v.array(v.string()) }) }) });
const workflow = v.object({ jobs: v.object({ integration: job }) });

// The scripts select files by path, so a file in a new folder would otherwise never run on GitHub.
test('every integration file runs in exactly one job of the weekly workflow', () => {
  const { scripts } = v.parse(manifest, JSON.parse(read('package.json')));
  const { area } = v.parse(workflow, parse(read('.github/workflows/full.yml'))).jobs.integration.strategy.matrix;
  const filters = area.flatMap((name) => scripts[`test:${name}`]?.match(/test\/\S+/g) ?? []);
  const files = globSync('test/**/*.integration.test.ts', { cwd: root });
  const selected = filters.flatMap((filter) => files.filter((file) => file.includes(filter)));
  expect(files).not.toEqual([]);
  expect(selected.toSorted()).toEqual(files.toSorted());
});
