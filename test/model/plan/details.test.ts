import { expect, test } from 'vitest';
import { loadProfile } from '../../../src/index.ts';
import { plan, planCorrected } from '../../../src/model/index.ts';
import { watchInputs } from '../../../src/model/inputs/watched-inputs.ts';

const priced = loadProfile({ preset: 'payments-ledger-queue', values: { cost: { service: 'aws' } } });

test('thresholds and other services are searched when they are first read, and only then', () => {
  let reads = 0;
  const { recommendation, cost } = plan(watchInputs(priced, () => void reads++));
  for (const read of [() => recommendation.flipPoints, () => cost?.services]) {
    const before = reads;
    const first = read();
    const afterFirst = reads;
    expect(first?.length).toBeGreaterThan(0);
    expect(afterFirst).toBeGreaterThan(before);
    expect(read()).toBe(first);
    expect(reads).toBe(afterFirst);
  }
});

test('a copy of a plan has them, whatever was planned in between', () => {
  const { recommendation, cost } = plan(priced);
  const early = { flipPoints: recommendation.flipPoints, services: cost?.services };
  const late = plan(priced);
  plan(loadProfile({ preset: 'telemetry' }));
  expect(structuredClone(late.recommendation).flipPoints).toEqual(early.flipPoints);
  expect({ ...late.cost }.services).toEqual(early.services);
});

test('the corrected plan is made once, also for a copy of its plan', () => {
  const planned = plan(loadProfile({ preset: 'rabbitmq-to-postgres', values: { window: '1 h', redrive: '3 d' } }));
  expect(planCorrected(planned)?.figures.get('window.coverage')?.value).toBeGreaterThanOrEqual(1);
  expect(planCorrected({ ...planned })).toBe(planCorrected(planned));
});
