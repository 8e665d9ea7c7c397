import { expect, test } from 'vitest';
import { narrowCheckDesign } from '../../src/ddl/inbox-design.ts';
import { logPlan, unnumberedPlan } from './plans.ts';

const producer = { upstreamHorizon: '10 min', upstreamShare: '10%' };

test.each([
  // 10 min with its margin is 720 s, and a key can wait a tenth of that for cleanup.
  ['all messages', logPlan(), 2000 * 792],
  ['four handlers', logPlan({ workload: { throughput: '2000 msg/s', handlers: 4 } }), 8000 * 792],
  ['a tenth of the messages', logPlan({ producer }), 200 * 792],
  ['an outbox', logPlan({ producer, outbox: { restartRate: '1/day', outage: '5 min' } }), 200 * 1188 + 1800 * 396],
  ['producer retries', unnumberedPlan({ producer, horizons: { producerRetry: '100 s' } }), 200 * 924 + 1800 * 176],
])('the printed cleanup schedule gives the planned peak for %s', (_, plan, rows) => {
  const design = narrowCheckDesign(plan);
  // At worst a key waits one interval for the progress report and another for the cleanup.
  const peak = [design, design.others]
    .filter((table) => table !== undefined)
    .reduce(
      (sum, table) => sum + table.insertsPerSecond * (table.windowSeconds + 2 * table.rowsLeaveBy.intervalSeconds),
      0,
    );
  expect(peak).toBeCloseTo(rows);
  expect(plan.figures.get('narrowCheck.peakRows')?.value).toBeCloseTo(rows);
});
