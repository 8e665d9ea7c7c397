import { describe, expect, it } from 'vitest';
import { loadProfile, plan, summarize } from '../../../src/index.ts';
import { planCorrected } from '../../../src/model/index.ts';
import { combine, selectPairs } from '../../sample-cases.ts';

type Values = Record<string, string>;

const planWith = (values: Values) => plan(loadProfile({ values }), { details: false, unused: false, trials: false });

const stores: readonly Values[] = [
  ...['postgres', 'mysql', 'sqlserver', 'mongodb', 'dynamodb'].map((database) => ({ database })),
  ...['postgres', 'mysql', 'dynamodb'].map((database) => ({ database, cost: 'aws' })),
];
const windows: readonly Values[] = [
  {},
  { window: '7d' },
  { window: '1d' },
  { window: '30d' },
  { window: '7d', 'resend-delay': '5d' },
  { 'resend-delay': '10min' },
];
const grid = selectPairs(combine(['kafka', 'kinesis', 'sqs'], stores, [40, 470, 2000, 5100, 18_000], windows)).map(
  ([source, store, rate, window]): Values => ({ source, ...store, throughput: `${rate}/s`, ...window }),
);

const designs = ['inbox-table', 'time-partitioned-inbox', 'stored-offsets'];

describe.each(grid)('%j', (service) => {
  it('has rows with the figures of --design, and omits no clearly cheaper design', () => {
    const planned = planWith(service);
    const fixed = planCorrected(planned) ?? planned;
    const fixes = Object.fromEntries(
      planned.corrected?.changes.map(({ input }) => [input, fixed.profile.inputs.get(input)?.written ?? '']) ?? [],
    );
    const { window, ...rest } = service;
    const state = (row: { fixed: boolean }, design: string, more: Values = {}) =>
      planWith({ ...rest, ...(window && { 'inbox.window': window }), ...(row.fixed && fixes), design, ...more });
    const rows = summarize(planned).comparison;
    for (const row of rows) {
      const own = state(row, row.design ?? '', {
        ...(row.window !== null && {
          [row.design === 'stored-offsets' ? 'resend-window' : 'inbox.window']: `${row.window} s`,
        }),
        ...(row.partitionInterval !== null && { 'partition-interval': `${row.partitionInterval} s` }),
      });
      const figures = { ...summarize(own), bill: own.cost?.totalMonthly ?? null };
      for (const id of ['window', 'rows', 'size', 'writes', 'iops', 'cost', 'bill'] as const)
        expect([row.name, id, row[id]?.toPrecision(5)]).toEqual([row.name, id, figures[id]?.toPrecision(5)]);
    }
    const safe = rows.filter(({ misses }) => misses.every(({ id }) => id === 'window'));
    const cheaper = designs.flatMap((design) => {
      const other = summarize(state({ fixed: true }, design));
      return (
        [
          ['size', 20e9],
          ['iops', 500],
          ['cost', 100],
        ] as const
      )
        .filter(
          ([id, amount]) =>
            other.safe &&
            safe.every((row) => (other[id] ?? Infinity) < Math.min(0.7 * (row[id] ?? 0), (row[id] ?? 0) - amount)),
        )
        .map(([id]) => `${design} in ${id}`);
    });
    expect(cheaper).toEqual([]);
  });
});
