import { cacheIds } from '../formula/intern.ts';
import { inputAt } from '../inputs/index.ts';
import { sectionOf, type TableSpec } from './table.ts';

const under = (prefix: string, names: readonly string[]): Record<string, string> =>
  Object.fromEntries(names.map((name) => [name, `${prefix}.${name}`]));

/**
 * A table's metric normally has the id `<table key>.<formula name>`. These exceptions, by table key and formula name,
 * keep the ids that earlier releases published.
 */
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

/**
 * All tables share one set of formulas, written with names such as `table.bytes`. Returns the id of the metric or input
 * that `table.<name>` stands for in the given table, such as `outbox.bytes`.
 */
export const metricOf = cacheIds((table: TableSpec, name: string): string => {
  const bound = table.bindings[name] ?? releasedIds[table.key]?.[name];
  if (bound !== undefined) return bound;
  if (name === 'cacheBytes') return table.role === 'outbox' ? 'outbox.cacheBytes' : 'load.cacheBytes';
  if (name === 'sizedRows') return metricOf(table, 'rows');
  const input = `${sectionOf(table)}.${name}`;
  if (inputAt(input) !== undefined) return input;
  // For the inbox, dotted names such as postgres.* and cleanup.* are ids as they are. Other tables prefix their key.
  return table.key === 'inbox' && name.includes('.') ? name : `${table.key}.${name}`;
});

/** The published id prefixes that differ from the key of their table. */
const releasedPrefixes: Readonly<Record<string, string>> = { shortTable: 'narrowCheck', offsetsTable: 'position' };

/** Whether a metric is a result for this table. */
export const isMetricOf = ({ key }: TableSpec, id: string): boolean =>
  [key, releasedPrefixes[key]].includes(id.split('.')[0]) || Object.values(releasedIds[key] ?? {}).includes(id);
