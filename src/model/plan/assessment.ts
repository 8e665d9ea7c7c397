import { runCheck } from '../capacity/check.ts';
import { listChecks } from '../capacity/checks.ts';
import { nameDesign } from '../designs/choices.ts';
import { type Design, type DesignContext, listTables } from '../designs/design.ts';
import { allTables, designOf } from '../designs/index.ts';
import type { Assessment, Plan, PlannedTable } from '../results/plan.ts';
import { findStatedLayout, statedInbox } from '../tables/inbox.ts';
import { isMetricOf, metricOf } from '../tables/metric-ids.ts';
import type { TableSpec } from '../tables/table.ts';

const reported = [
  'rows',
  'bytesPerRow',
  'bytes',
  'maxBytes',
  'hotBytes',
  'insertsPerSecond',
  'updatesPerSecond',
  'deletesPerSecond',
  'writesPerSecond',
  'walPerSecond',
];

export function assessDesign(context: DesignContext, design: Design): Assessment {
  const { profile, value } = context;
  const tables = listTables(profile, design).map((table): PlannedTable => {
    const ids = reported.map((name) => [name, metricOf(table, name)] as const);
    return {
      name: table.name,
      label: table.label,
      figures: Object.fromEntries(ids.filter(([, id]) => value(id) !== undefined)),
    };
  });
  const checks = listChecks(profile, design).flatMap((check) => runCheck(context, check) ?? []);
  return { ...nameDesign(profile, design), tables, checks };
}

/** The table that a metric describes, if the selected design does not have it. */
export function findUnselectedTable({ profile, assessment }: Plan, id: string): TableSpec | undefined {
  const selected = listTables(profile, designOf(assessment));
  if (selected.some(({ bindings }) => Object.values(bindings).includes(id))) return undefined;
  const owner = allTables.findLast((table) => isMetricOf(table, id));
  const table = owner === statedInbox ? findStatedLayout(profile) : owner;
  return table === undefined || selected.includes(table) ? undefined : table;
}
