import { expect, it } from 'vitest';
import { traceSizes } from '../../../src/model/explore.ts';
import { plan, readHeadline } from '../../../src/model/index.ts';
import { type Given, profileOf } from '../given.ts';

const kafka = { 'source.system': 'kafka', 'source.kind': 'log', 'effect.system': 'postgres' };
const week = 7 * 86_400;

it.each<Given>([
  kafka,
  { ...kafka, 'effect.kind': 'append', 'cost.service': 'aws' },
  { 'source.system': 'sqs', 'effect.system': 'dynamodb' },
  { 'source.system': 'rabbitmq', 'effect.system': 'mysql', 'effect.kind': 'external-call' },
])('has the design and the size of a whole plan at each rate: %j', (given) => {
  const planAt = (rate: number, more: Given = {}) =>
    readHeadline(plan(profileOf({ ...given, ...more, 'workload.throughput': `${rate}/s` })));
  // A planned profile holds the choices for its own rate, of which only the window carries over.
  const { profile, figures } = plan(profileOf({ ...given, 'workload.throughput': '30000/s' }));
  const { steps, changes } = traceSizes(profile, [1, 500, 10_000]);
  for (const { rate, recommended, safe } of steps) {
    const { design } = planAt(rate);
    const window = `${figures.get('narrowCheck.window')?.value} s`;
    const { size } = planAt(rate, design.startsWith('offsets') ? { design: 'offsets', 'resend-window': window } : {});
    expect([recommended, safe.get(design)?.size?.value]).toEqual([design, size?.value]);
  }
  for (const { rate, recommended } of changes) {
    expect(planAt(rate * 1.01).design).toBe(recommended);
    expect(planAt(rate * 0.99).design).not.toBe(recommended);
  }
});

it('finds the rate at which an inbox outgrows 20 GB', () => {
  const { steps, changes } = traceSizes(profileOf({ ...kafka, 'inbox.rowSize': '200 B' }), [10, 1000]);
  expect(steps.map(({ safe }) => safe.get('inbox table')?.size?.value)).toEqual([10 * week * 200, 1000 * week * 200]);
  expect(changes).toEqual([{ rate: expect.closeTo(20e9 / week / 200, 0), recommended: 'offsets + dedup table' }]);
});

it('leaves out a design that misses duplicates or does not fit', () => {
  const listSafe = (given: Given) =>
    traceSizes(profileOf({ ...kafka, ...given }), [10, 1000]).steps.map(({ safe }) => [...safe.keys()]);
  const offsets = ['offsets + dedup table'];
  expect(listSafe({ 'inbox.freeDisk': '50 GB' })).toEqual([expect.arrayContaining(['inbox table']), offsets]);
  expect(listSafe({ 'inbox.window': '1 d', 'horizons.replay': '7 d' })[1]).toEqual(offsets);
});

it("keeps today's window at every rate", () => {
  const { profile } = plan(profileOf({ ...kafka, 'workload.throughput': '800/s' }));
  const { steps } = traceSizes(profile, [8, 800, 8000, 80_000]);
  expect(steps.map(({ safe }) => safe.get('offsets + dedup table')?.rows?.value)).toEqual(
    steps.map(({ rate }) => rate * 86_400),
  );
});

it.each<Given>([
  { source: 'rabbitmq', instances: '8', 'processing-time': '40 ms' },
  { source: 'kafka', partitions: '8', 'processing-time': '40 ms' },
  { source: 'sqs', outage: '2 h', 'consumer.drainRate': '200/s' },
])("continues beyond what today's consumers can process: %j", (given) => {
  const profile = profileOf({ ...given, database: 'postgres', throughput: '120/s' });
  expect(traceSizes(profile, [1200]).steps[0]?.safe.get('inbox table')?.rows?.value).toBe(1200 * week);
});
