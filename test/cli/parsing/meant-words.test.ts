import { expect, test } from 'vitest';
import { headlineDeclarations, headlineIds, listKnownFigures, listPublicIds } from '../../../src/model/index.ts';
import { suggestMetric } from '../../../src/profile/metric-suggestions.ts';
import { runInMemory } from '../program.ts';

const sweep = 'sweep --preset telemetry --vary inbox.window=1h..2h --show';

test.each([
  ['plan --preset telemetry --budget size<1GB', 'provision.dataBytes'],
  [`${sweep} writes`, 'provision.writesPerSecond'],
  [`${sweep} cost`, undefined],
  [`${sweep} cost --cost aws`, 'cost.usageMonthly or cost.monthly'],
  ['sensitivity --database postgres --throughput 1/s..5/s --of Disk', 'provision.diskBytes'],
  ['init --source sqs', 'dedup-planner plan --source sqs --output service.yaml'],
  ['init --forse', '--force'],
  ['alerts', 'dedup-planner ddl --directory dedup'],
])('%s suggests %s', async (line, meant) => {
  const { code, stderr } = await runInMemory(line.split(' '));
  expect([code, /did you mean (.*)\?/.exec(stderr)?.[1]]).toEqual([2, meant]);
});

test.each(headlineIds)('the word %s leads to public metrics in its unit', (word) => {
  const ids = suggestMetric(word, listPublicIds())?.split(' or ') ?? [];
  expect(new Set(ids.map((id) => listKnownFigures().get(id)?.unit))).toEqual(
    new Set([headlineDeclarations[word].unit]),
  );
});
