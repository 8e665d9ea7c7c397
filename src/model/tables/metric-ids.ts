import { inputAt } from '../inputs/index.ts';
import { sectionOf, type TableSpec } from './table.ts';

/**
 * All tables share one set of formulas, written with names such as `table.bytes`. Returns the id of the metric or input
 * that `table.<name>` stands for in the given table, such as `outbox.bytes`.
 */
export function metricOf(table: TableSpec, name: string): string {
  const bound = table.bindings[name] ?? table.ids?.[name];
  if (bound !== undefined) return bound;
  if (name === 'cacheBytes') return table.role === 'outbox' ? 'outbox.cacheBytes' : 'load.cacheBytes';
  if (name === 'sizedRows') return metricOf(table, 'rows');
  const input = `${sectionOf(table)}.${name}`;
  if (inputAt(input) !== undefined) return input;
  // For the inbox, dotted names such as postgres.* and cleanup.* are ids as they are. Other tables prefix their key.
  return table.key === 'inbox' && name.includes('.') ? name : `${table.key}.${name}`;
}

/** Whether a metric is a result for this table. */
export const isMetricOf = ({ key, otherPrefix, ids = {} }: TableSpec, id: string): boolean =>
  [key, otherPrefix].includes(id.split('.')[0]) || Object.values(ids).includes(id);
