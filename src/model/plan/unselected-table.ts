import { listTables } from '../designs/design.ts';
import { allTables, designOf } from '../designs/index.ts';
import type { Plan } from '../results/plan.ts';
import { findStatedLayout, statedInbox } from '../tables/inbox.ts';
import { isMetricOf } from '../tables/metric-ids.ts';
import type { TableSpec } from '../tables/table.ts';

/** The table that a metric describes, if the selected design does not have it. */
export function findUnselectedTable({ profile, selected: named }: Plan, id: string): TableSpec | undefined {
  const selected = listTables(profile, designOf(named));
  if (selected.some(({ bindings }) => Object.values(bindings).includes(id))) return undefined;
  const owner = allTables.findLast((table) => isMetricOf(table, id));
  const table = owner === statedInbox ? findStatedLayout(profile) : owner;
  return table === undefined || selected.includes(table) ? undefined : table;
}
