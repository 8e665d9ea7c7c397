import * as v from 'valibot';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startPrometheus } from '../../../scripts/integration/monitoring.mjs';
import { ServerGroup } from '../../../scripts/integration/server-group.mjs';
import { readManualBlocks } from './files.ts';

const start = Date.parse('2026-01-05T00:00:00Z') / 1000;
const minutes = 14 * 1440;

/** 100 msg/s, and 300 msg/s for one hour of each day. */
const countSent = (minute: number): number =>
  6000 * minute + 12_000 * (60 * Math.floor(minute / 1440) + Math.min(60, Math.max(0, (minute % 1440) - 600)));

const isDown = (minute: number): boolean => minute >= 5000 && minute < 5120;

/** Every member counts the rebalances, one every 113 min, and starts again at 0 when it is deployed. */
const countRebalances = (minute: number): number =>
  Math.floor(minute / 113) - Math.floor((minute - (minute % 3000)) / 113);

const series: Record<string, (minute: number) => number> = {
  'kafka_topic_partition_current_offset{topic="payments",partition="0"}': (minute) => countSent(minute) / 2,
  'kafka_topic_partition_current_offset{topic="payments",partition="1"}': (minute) => countSent(minute) / 2,
  'kafka_producer_record_retry_total{job="checkout"}': (minute) => 3 * (minute % 7000),
  'kafka_producer_record_send_total{job="checkout"}': (minute) => 6000 * (minute % 7000),
  'kafka_consumer_coordinator_rebalance_total{job="ledger",pod="a"}': countRebalances,
  'kafka_consumer_coordinator_rebalance_total{job="ledger",pod="b"}': countRebalances,
  'kafka_consumergroup_lag{consumergroup="ledger"}': (minute) => (isDown(minute) ? 6000 * (minute - 4999) : 20),
  'kafka_consumergroup_current_offset{consumergroup="ledger"}': (minute) => 6000 * (isDown(minute) ? 4999 : minute),
};

const group = new ServerGroup();
let prometheus = '';

beforeAll(async () => {
  // Scrapes do not fall on the steps of a query.
  const samples = Object.entries(series).flatMap(([name, valueAt]) =>
    Array.from({ length: minutes }, (_, minute) => `${name} ${valueAt(minute)} ${start + 60 * minute + 17}\n`),
  );
  prometheus = await startPrometheus(group, { 'prometheus.yml': '' }, `${samples.join('')}# EOF\n`);
});
afterAll(() => group.stop());

const response = v.object({
  data: v.object({ result: v.strictTuple([v.object({ value: v.tuple([v.number(), v.string()]) })]) }),
});

test.each([
  ['throughput', 100 + 200 / 24],
  ['--peak', 300],
  ['retry-rate', 0.0005],
  ['rebalance-rate', 1440 / 113],
  ['outage', 7200],
])("the manual's query gives %s within 5 percent", async (input, truth) => {
  const queries = readManualBlocks('promql').flatMap((block) => block.split('\n\n'));
  const query = queries.find((text) => text.startsWith(`# ${input}`)) ?? '';
  const body = new URLSearchParams({ query, time: String(start + 60 * minutes) });
  const answer = await fetch(`${prometheus}/api/v1/query`, { method: 'POST', body });
  const [{ value }] = v.parse(response, await answer.json()).data.result;
  expect(Number(value[1]) / truth).toBeCloseTo(1, 1);
});
