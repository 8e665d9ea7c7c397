import { describe, expect, test } from 'vitest';
import { flatInbox, type Given, planOn, valueOf } from './priced.ts';

/** An inbox of this many GiB on one shard: 1,024 msg/s of 1 KiB rows, for 1,024 s per GiB. */
const sized = (gibibytes: number): Given => ({
  ...flatInbox,
  'workload.throughput': '1024/s',
  'inbox.rowSize': '1024 B',
  'inbox.window': `${gibibytes * 1024} s`,
  'provision.headroom': '0%',
  'provision.shards': '1',
});

describe('storage limits', () => {
  test.each([
    ['aws-rds', 64 * 1024],
    ['aws-rds-mysql', 64 * 1024],
    ['gcp-cloud-sql', 64 * 1024],
    ['aws-aurora', 256 * 1024],
    ['aws-elasticache-serverless', 5000],
    ['gcp-memorystore', 300],
  ])('%s has a price up to %d GiB', (service, limit) => {
    expect(valueOf(planOn(service, sized(limit - 1)))).toBeGreaterThan(0);
    const above = planOn(service, sized(limit + 1));
    expect(above.cost?.problem).toContain('is large enough');
    expect([valueOf(above), valueOf(above, 'cost.total')]).toEqual([Number.NaN, Number.NaN]);
  });

  test.each<Given>([{ 'provision.headroom': '20%' }, { 'cost.existing.storage': '10 TiB' }])('%j counts', (given) => {
    expect(planOn('aws-rds', { ...sized(60_000), ...given }).cost?.monthly).toBeNull();
  });

  test('a price file replaces the limit', () => {
    const prices = 'services: {aws-rds: {rules: {maximumGiB: 80000}}}';
    expect(valueOf(planOn('aws-rds', sized(70_000), prices), 'cost.storage')).toBeCloseTo(2 * 70_000 * 0.115);
  });
});

describe('capacity bands', () => {
  const ends = [4, 10, 35, 100, 300];

  test.each([
    ['gcp-memorystore', [0.064, 0.054, 0.046, 0.035, 0.03]],
    ['gcp-memorystore-basic', [0.049, 0.027, 0.023, 0.019, 0.016]],
  ])('%s buys the cheapest capacity that holds the keys', (service, rates) => {
    const offers = ends.flatMap((end, band) =>
      Array.from({ length: end - (ends[band - 1] ?? 0) }, (_, below) => ({
        size: end - below,
        rate: rates[band] ?? 0,
      })),
    );
    for (const needed of [1, 3, 4, 5, 10, 11, 27, 28, 35, 36, 86, 87, 100, 101, 300]) {
      const cheapest = Math.min(...offers.filter(({ size }) => size >= needed).map(({ size, rate }) => size * rate));
      expect(valueOf(planOn(service, sized(needed))), `${needed} GiB`).toBeCloseTo(730 * cheapest);
    }
  });

  test('says why it buys more than is needed', () => {
    expect(planOn('gcp-memorystore', sized(99)).cost?.instance?.reason).toContain('101 GiB in this band costs less');
    expect(planOn('gcp-memorystore', sized(101)).cost?.instance?.reason).not.toContain('costs less');
  });
});

describe('billing modes', () => {
  test.each([
    ['aws-dynamodb', '1', 'aws-dynamodb-provisioned'],
    ['aws-dynamodb-provisioned', '10', 'aws-dynamodb'],
    ['aws-elasticache-serverless', '1', 'aws-elasticache'],
  ])('the saving on %s with a peak factor of %s is %s', (service, peak, other) => {
    const given = { ...flatInbox, 'workload.peakFactor': peak, 'horizons.replay': '7 d' };
    const planned = planOn(service, given);
    const monthly = valueOf(planned) - valueOf(planOn(other, given));
    expect(planned.cost?.saving).toMatchObject({ input: 'cost.service', value: other, monthly });
  });

  test('a tier without replicas is not a saving', () => {
    expect(planOn('gcp-memorystore', sized(50)).cost?.saving?.input).not.toBe('cost.service');
  });
});
