import { describe, expect, test } from 'vitest';
import { plan } from '../../../src/model/plan/plan.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import type { Role } from '../../../src/model/inputs/system.ts';
import { findSystem, systemIds } from '../../../src/systems/index.ts';
import { planOf, withoutKind } from '../given.ts';
import { conditionsOf } from '../inspect.ts';

const standing = (role: Role): readonly string[] =>
  systemIds.filter((id) => findSystem(id)?.roles.includes(role) === true);

/** What a recommendation asks for and cannot have; a window that is too short is there to be lengthened. */
const brokenBy = (planned: Plan): readonly string[] =>
  conditionsOf(planned)
    .filter(({ id, holds }) => holds === false && id !== 'window-covers-the-horizons')
    .map(({ text }) => text);

const booking = { 'effect.kind': 'relative', 'effect.harm': 'financial', 'effect.transactional': 'yes' };

describe('a recommendation meets its own conditions', () => {
  test.each(standing('source'))('behind %s', (system) => {
    expect(brokenBy(plan(withoutKind({ ...booking, 'source.system': system })))).toEqual([]);
  });

  test.each(standing('producer'))('for what %s publishes to a log', (system) => {
    const given = { ...booking, 'source.system': 'kafka-consumer', 'producer.system': system };
    expect(brokenBy(plan(withoutKind(given)))).toEqual([]);
  });

  test.each(standing('effect'))('for a write to %s', (system) => {
    expect(brokenBy(planOf({ ...booking, 'effect.system': system }))).toEqual([]);
  });
});

test('stored offsets get a dedup table if the broker does not remove producer retries', () => {
  const { recommendation } = plan(
    withoutKind({
      ...booking,
      'workload.throughput': '2000/s',
      'source.system': 'kinesis',
      'producer.retryRate': '0.1%',
    }),
  );
  expect(recommendation.parts).toEqual(['dedup-table']);
  expect(recommendation.reasons.join(' ')).toContain('Without an idempotent producer');
});
