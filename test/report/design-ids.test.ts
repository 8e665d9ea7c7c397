import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { allDesigns } from '../../src/model/index.ts';

const source = fileURLToPath(new URL('../../src', import.meta.url));
const names = [...new Set(allDesigns.flatMap(({ id, key }) => [id, key]))].join('|');

/** Any literal counts, because a list or a table of ids is a comparison too. So does one design out of the registry. */
const namesDesign = new RegExp(`['"\`](?:${names})['"\`]|\\bdesigns\\.(?:${names})\\b`);

/** A value of `DelayCheck.removedBy` that is spelled like a design. */
const exceptions = ["'idempotent-producer': 'removed by broker',"];

test.each([
  "verdict.id === 'claim'",
  "case 'keyed-inbox':",
  "['atLeastOnce', 'outboxAlone'].includes(key)",
  'design === designs.keyedInbox',
])('the check finds %s', (line) => {
  expect(line).toMatch(namesDesign);
});

test.each(['report', 'page'])('src/%s reads the fields of a design instead of testing its id or key', (folder) => {
  const files = readdirSync(join(source, folder), { recursive: true, encoding: 'utf8' });
  const found = files
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) =>
      readFileSync(join(source, folder, file), 'utf8')
        .split('\n')
        .map((line) => line.trim())
        .filter((line) => namesDesign.test(line) && !exceptions.includes(line))
        .map((line) => `${file}: ${line}`),
    );
  expect(found).toEqual([]);
});
