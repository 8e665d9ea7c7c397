import { cacheIds } from '../formula/intern.ts';
import { inputAt } from '../inputs/index.ts';
import { sectionOf, type TableSpec } from './table.ts';

const under = (prefix: string, names: readonly string[]): Record<string, string> =>
  Object.fromEntries(names.map((name) => [name, `${prefix}.${name}`]));

/** The released ids that are not the key of a table followed by the name of a formula. */
const releasedIds: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  inbox: { peakBytes: 'inbox.bytesBeforeCleanup', maxBytes: 'inbox.peakBytes' },
  outbox: { peakBytes: 'outbox.bytesBeforeCleanup', maxBytes: 'outbox.peakBytes' },
  plainTable: { bytes: 'inbox.plainBytes' },
  partitionedTable: { peakRows: 'inbox.partitionedPeakRows', peakBytes: 'inbox.partitionedPeakBytes' },
  expiringTable: { peakRows: 'inbox.expiringPeakRows', peakBytes: 'inbox.expiringPeakBytes' },
  shortTable: {
    ...under('narrowCheck', ['bytes', 'peakBytes', 'deletesPerSecond', 'writesPerSecond']),
    maxBytes: 'narrowCheck.outageBytes',
  },
  offsetsTable: under('position', ['bytes', 'walPerSecond']),
};

/** The id of the metric or input that `table.<name>` stands for in one table. */
export const metricOf = cacheIds((table: TableSpec, name: string): string => {
  const bound = table.bindings[name] ?? releasedIds[table.key]?.[name];
  if (bound !== undefined) return bound;
  if (name === 'cacheBytes') return table.role === 'outbox' ? 'outbox.cacheBytes' : 'load.cacheBytes';
  if (name === 'sizedRows') return metricOf(table, 'rows');
  const input = `${sectionOf(table)}.${name}`;
  if (inputAt(input) !== undefined) return input;
  // Groups such as postgres.* and cleanup.* describe the inbox unless they have a prefix.
  return table.key === 'inbox' && name.includes('.') ? name : `${table.key}.${name}`;
});

const releasedPrefixes: Readonly<Record<string, string>> = { shortTable: 'narrowCheck', offsetsTable: 'position' };

/** Whether a metric is a result for this table. */
export const isMetricOf = ({ key }: TableSpec, id: string): boolean =>
  [key, releasedPrefixes[key]].includes(id.split('.')[0]) || Object.values(releasedIds[key] ?? {}).includes(id);
