import { expect, test } from 'vitest';
import { headlineIds, listPublicIds } from '../../../src/model/index.ts';
import { suggestMetric } from '../../../src/profile/metric-suggestions.ts';
import { runInMemory } from '../program.ts';

const sweep = 'sweep --preset telemetry --vary inbox.window=1h..2h --show';

test.each([
  ['plan --preset telemetry --budget space<1GB', 'size'],
  ['plan --preset telemetry --budget price<50USD', 'cost'],
  [`${sweep} writs`, 'writes'],
  ['sensitivity --database postgres --throughput 1/s..5/s --of Disks', 'disk'],
  ['init --source sqs', 'dedup-planner plan --source sqs --output service.yaml'],
  ['init --forse', '--force'],
  ['alerts', 'dedup-planner ddl --directory dedup'],
])('%s suggests %s', async (line, meant) => {
  const { code, stderr } = await runInMemory(line.split(' '));
  expect([code, /did you mean (.*)\?/.exec(stderr)?.[1]]).toEqual([2, meant]);
});

test.each(headlineIds)('%s in capitals is corrected to that metric', (id) => {
  expect(suggestMetric(id.toUpperCase(), listPublicIds())).toBe(id);
});
