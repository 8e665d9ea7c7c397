import {
  cleanupOf,
  type DesignComparison,
  hasDedupTable,
  hasTable,
  keepsExpired,
  listOwnTables,
  isPartitioned,
  listRivals,
  needsEventTime,
  metricOf,
  nameChoice,
  type Plan,
  type TableSpec,
  suggestValues,
} from '../../model/index.ts';
import { isOpen, lowerFirst } from '../../model/inputs.ts';
import { writeValues } from '../../profile/input-names.ts';
import { printEstimate } from '../../units/index.ts';
import { plainText, type Text } from '../content.ts';
import { printExpense } from '../headline.ts';
import { omitUndefined } from '../template.ts';

/** A database table of a design, and the plan that sizes it. */
interface SizedTable {
  readonly table: TableSpec;
  readonly plan: Plan;
}

const read = ({ table, plan }: SizedTable, name: string): number =>
  plan.figures.get(metricOf(table, name))?.value ?? Number.NaN;

/**
 * A sentence on the expired rows that the sizes of these tables include. The amount is given as a duration: how long it
 * takes to insert that many rows at the mean rate.
 */
export function describeExpired(plan: Plan, sized: readonly SizedTable[]): string | undefined {
  const tables = sized.filter((each) => sized.find(({ table }) => table === each.table) === each);
  const grown = tables.filter((each) => keepsExpired(each.plan, each.table));
  if (grown.length === 0) return undefined;
  const times = grown.map((each) =>
    printEstimate((read(each, 'peakRows') - read(each, 'rows')) / read(each, 'insertsPerSecond'), 's'),
  );
  const removal = grown.every(({ table }) => cleanupOf(plan.profile, table) === 'ttl') ? 'TTL removal' : 'cleanup';
  const keyed = tables.map(({ table }) => table).filter(({ role }) => role !== 'offsets');
  if (keyed.length === grown.length && new Set(times).size === 1)
    return `${tables.length > 1 ? 'Sizes include' : 'The size includes'} ${times[0]} of expired rows that await ${removal}.`;
  const isOnlyInbox = (table: TableSpec): boolean => keyed.every((each) => (each.role === 'keys') === (each === table));
  const name = (table: TableSpec): string => (isOnlyInbox(table) ? 'inbox' : table.label);
  return `Sizes include expired rows: ${grown.map(({ table }, at) => `${times[at]} in the ${name(table)}`).join(', ')}.`;
}

/**
 * A sentence on what an inbox would need if its window were as short as that of the advised dedup table. The comparison
 * shows the two designs with different windows, so a reviewer is likely to ask.
 */
export function compareEqualWindows(stated: Plan, comparison: DesignComparison): Text | undefined {
  const { toBuild, load } = comparison;
  const inboxes = listRivals(comparison).filter(({ design }) => hasTable(design, 'keys'));
  // Time partitions are no alternative until the profile says that a resend keeps its event time.
  const inbox = inboxes.find((row) => !needsEventTime(row));
  const window = toBuild && hasDedupTable(toBuild.design) ? toBuild.reach.resends : Infinity;
  if (inbox === undefined || !(window < inbox.reach.resends) || !isOpen(stated.profile, 'horizons.replay'))
    return undefined;
  const values = { design: nameChoice(inbox.design), 'inbox.window': window, 'horizons.replay': window };
  const { outcome } = suggestValues(stated, values, false) ?? {};
  if (outcome === undefined) return undefined;
  const [size, other] = (['size', load] as const).map((measure) => plainText(printExpense(outcome, measure)));
  const more = load === 'writes' ? '' : ` and ${other}${load === 'iops' ? ' IOPS' : ''}`;
  return [
    `If no replay or redrive goes back more than ${printEstimate(window, 's')}, ${isPartitioned(outcome) ? 'a partitioned inbox' : 'an inbox table'} needs ${size}${more}: `,
    { code: writeValues(values) },
  ];
}

/** What the full report adds below the comparison. */
export function listRowDetails(stated: Plan, fixed: Plan, comparison: DesignComparison): readonly Text[] {
  const { rows, toBuild } = comparison;
  const tables = rows.flatMap(({ isFixed, design, plan, isShortened }) =>
    isFixed === toBuild?.isFixed && !isShortened ? listOwnTables(design).map((table) => ({ table, plan })) : [],
  );
  const expired = describeExpired(fixed, tables);
  const isMixed = stated.corrected !== undefined && rows.some(({ isFixed }) => !isFixed);
  return omitUndefined([
    expired && isMixed ? `With the fix, ${lowerFirst(expired)}` : expired,
    compareEqualWindows(stated, comparison),
  ]);
}
