import { describe, expect, test } from 'vitest';
import { derivedInputs } from '../../../src/model/evaluation/derived.ts';
import { constants } from '../../../src/model/formula/constants.ts';
import { inputNumber } from '../../../src/model/evaluation/input-values.ts';
import { inputAt } from '../../../src/model/inputs/index.ts';
import { listKnownFigures } from '../../../src/model/plan/known-figures.ts';
import { buildCatalog } from '../../../src/model/cost/catalog.ts';
import { quantity, withUnits } from '../dimensions.ts';
import { unitOfInput } from '../random-inputs.ts';
import { flatInbox, type Given, inbox, planOn, valueOf } from './priced.ts';

// Expected values are worked out from the billing rules and list prices, without the formulas under test.
const GiB = 2 ** 30;
const flatGiB = (2000 * 7 * 86_400 * 120) / GiB;
const millionMessages = (2000 * 730 * 3600) / 1e6;
const onePut = millionMessages * 0.625;

const noHeadroom = { 'provision.headroom': '0%' };
const noLag = { ...inbox, 'inbox.retention.expiryLag': '0 s' };
const separate = { 'effect.system': 'postgres' };
const offsets = { design: 'stored-offsets-only' };
const batches = { 'inbox.messagesPerTransaction': '50' };

type Bill = readonly [service: string, about: string, given: Given, figure: string, expected: number];

const bills: readonly Bill[] = [
  ['aws-rds', 'Multi-AZ disk', { ...flatInbox, ...noHeadroom }, 'monthly', 31.09],
  ['aws-rds', 'the whole server', { ...flatInbox, ...noHeadroom }, 'total', 359.78],
  ['aws-rds', 'headroom on one node', { ...flatInbox, 'provision.replicas': '0' }, 'monthly', flatGiB * 1.2 * 0.115],
  ['aws-rds', 'the minimum volume', offsets, 'total', 333.1],
  ['aws-rds', 'the gp3 step', { ...offsets, 'cost.existing.operations': '3001' }, 'total', 420.5],
  ['aws-rds', 'random keys', inbox, 'instance', (0.45 - 0.225) * 1460],
  ['aws-rds', 'a large existing server', { ...inbox, 'cost.existing.instance': 'r6g.8xlarge' }, 'instance', 0],
  ['aws-rds', 'MySQL prices', { ...offsets, ...batches, 'inbox.store': 'mysql' }, 'totalInstance', 0.215 * 1460],
  ['aws-aurora', 'storage paid once', flatInbox, 'storage', flatGiB * 0.1],
  ['aws-aurora', 'an I/O per transaction', flatInbox, 'writes', millionMessages * 0.2],
  [
    'aws-aurora',
    'large batches by volume',
    { ...flatInbox, ...batches },
    'writes',
    (2 * millionMessages * 0.2 * 120) / 4096,
  ],
  ['aws-aurora', 'full log writes', flatInbox, 'writesLow', (2 * millionMessages * 0.2 * 120) / 4096],
  ['aws-aurora-io-optimized', 'free I/O', flatInbox, 'monthly', flatGiB * 0.225],
  ['aws-dynamodb', 'plain puts', { ...noLag, ...separate }, 'monthly', 3329.22],
  // A transaction also bills the effect's own put a second time.
  ['aws-dynamodb', 'transactions', noLag, 'monthly', 6614.22 + onePut],
  ['aws-dynamodb', 'the keys alone', noLag, 'usageMonthly', 6614.22],
  ['aws-dynamodb', 'claim and result', { ...noLag, ...separate, 'inbox.claim.expiry': '1 min' }, 'writes', 2 * onePut],
  // The printed code completes this claim with TransactWriteItems: 1 + 2 units.
  [
    'aws-dynamodb',
    'a claim completed with the effect',
    { ...noLag, 'inbox.claim.expiry': '1 min' },
    'monthly',
    9899.22 + onePut,
  ],
  ['aws-dynamodb', 'TTL lag', inbox, 'storage', (2000 * 9 * 86_400 * 157 * 0.25) / GiB],
  ['aws-dynamodb', 'failed conditions', { ...inbox, 'producer.retryRate': '10%' }, 'writes', 2.2 * onePut],
  ['aws-dynamodb', 'a started KiB', { ...inbox, 'inbox.rowSize': '1025 B' }, 'writes', 4 * onePut],
  ['aws-dynamodb', 'an index', { ...inbox, 'inbox.indexes': '[{type: timestamp}]' }, 'writes', 3 * onePut],
  ['aws-dynamodb', 'deletes', { design: 'keyed-inbox', 'inbox.retention.kind': 'delete' }, 'writes', 3 * onePut],
  ['aws-dynamodb', 'offsets', offsets, 'monthly', 6570 + onePut],
  ['aws-dynamodb', 'batched offsets', { ...offsets, ...batches }, 'monthly', 131.4 + onePut],
  ['aws-dynamodb', 'offsets and a dedup table', { design: 'stored-offsets' }, 'writes', 13_140],
  ['aws-dynamodb', "the effect's writes", inbox, 'effectSurcharge', 3285],
  ['aws-dynamodb', 'no transaction', { ...inbox, ...separate }, 'effectSurcharge', 0],
  ['aws-dynamodb', 'a put before the effect', { ...inbox, 'practices.marker': 'before-effect' }, 'effectSurcharge', 0],
  // One unit per message, as for the effect's own write.
  ['aws-dynamodb', 'a put after the effect', { ...inbox, 'practices.marker': 'after-effect' }, 'writes', 3285],
  ['aws-dynamodb-provisioned', '70% utilization', noLag, 'monthly', 2755.98 + Math.ceil(2000 / 0.7) * 730 * 0.000_65],
  [
    'aws-dynamodb-provisioned',
    'the peak',
    { ...inbox, 'workload.peakFactor': '3.5' },
    'writes',
    20_000 * 730 * 0.000_65,
  ],
  ['aws-elasticache', 'one node and its replica', flatInbox, 'monthly', 2 * 730 * 3.284],
  ['aws-elasticache', 'hash table growth', { ...inbox, 'inbox.key.length': '30 B' }, 'monthly', 4794.64],
  ['aws-elasticache', 'Valkey', { ...flatInbox, 'inbox.store': 'valkey' }, 'monthly', 2 * 730 * 3.284 * 0.8],
  ['aws-elasticache', 'ten minutes of keys', { design: 'stored-offsets', 'horizons.outage': 'none' }, 'monthly', 23.36],
  ['aws-elasticache-serverless-valkey', 'GiB-hours and ECPUs', flatInbox, 'monthly', 8301.53],
  ['gcp-cloud-sql', 'HA disk', flatInbox, 'monthly', flatGiB * 1.2 * 2 * 0.17],
  ['gcp-memorystore', 'the top band', flatInbox, 'monthly', 136 * 0.03 * 730],
  ['gcp-memorystore-basic', 'a middle band', { ...flatInbox, 'inbox.window': '1 d' }, 'monthly', 20 * 0.023 * 730],
];

test.each(bills)('%s bills %s', (service, _about, given, figure, expected) => {
  expect(valueOf(planOn(service, given), `cost.${figure}`)).toBeCloseTo(expected, 1);
});

describe.each(buildCatalog())('$id', ({ id }) => {
  test.each(['inbox-table', 'stored-offsets'])('the formulas for %s agree with mathjs and their units', (design) => {
    const planned = planOn(id, { design, 'producer.retryRate': '1%', 'cost.existing.storage': '1 TB' });
    const [{ profile }, figures] = [planned, new Map([...planned.figures, ...planned.steps])];
    const scope = new Map(Object.entries(constants).map(([name, { value, unit }]) => [name, quantity(value, unit)]));
    const own = [...figures.values()].filter((figure) => /^(?:cost|provision)\./.test(figure.id));
    for (const name of own.flatMap(({ reads }) => reads)) {
      const isInput = inputAt(name) !== undefined || derivedInputs.has(name);
      const otherwise = name.startsWith('price.') ? 'USD' : '1';
      const unit = isInput
        ? unitOfInput(name)
        : ((figures.get(name) ?? listKnownFigures().get(name))?.unit ?? otherwise);
      scope.set(name, quantity(figures.get(name)?.value ?? inputNumber(profile, name), unit));
    }
    expect(figures.has('cost.total')).toBe(true);
    // A value that is looked up, such as the size of a row, has no formula.
    for (const { expression, unit, value } of own.filter(({ reads }) => reads.length > 0)) {
      expect(withUnits(expression, unit)(scope), expression).toBeCloseTo(value, 2);
    }
  });
});
