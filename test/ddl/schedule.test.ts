import { expect, test } from 'vitest';
import { layOutTable } from '../../src/ddl/table.ts';
import { scheduleDedupTable } from '../../src/ddl/schedule.ts';
import { logPlan, unnumberedPlan } from './plans.ts';
import { dedupTable } from '../../src/model/tables/dedup-table.ts';
import { postgres } from '../../src/model/stores/postgres.ts';

const producer = { upstreamHorizon: '10 min', upstreamShare: '10%' };

test.each([
  // 10 min with its margin is 720 s, and a key can wait a tenth of that for cleanup.
  ['all messages', logPlan(), 2000 * 792],
  ['four handlers', logPlan({ workload: { throughput: '2000 msg/s', handlers: 4 } }), 8000 * 792],
  ['a tenth of the messages', logPlan({ producer }), 200 * 792],
  ['an outbox', logPlan({ producer, outbox: { restartRate: '1/day', outage: '5 min' } }), 200 * 1188 + 1800 * 396],
  ['producer retries', unnumberedPlan({ producer, horizons: { producerRetry: '100 s' } }), 200 * 924 + 1800 * 176],
])('the printed cleanup schedule gives the planned peak for %s', (_, plan, rows) => {
  const tables = scheduleDedupTable(plan, layOutTable(plan.profile, dedupTable, postgres));
  // At worst a key waits one interval for the progress report and another for the cleanup.
  const peak = tables.reduce(
    (sum, table) => sum + table.insertsPerSecond * (table.windowSeconds + 2 * table.cleanup.intervalSeconds),
    0,
  );
  expect(peak).toBeCloseTo(rows);
  expect(plan.figures.get('narrowCheck.peakRows')?.value).toBeCloseTo(rows);
});
