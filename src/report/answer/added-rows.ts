import {
  cleanupOf,
  inputNumber,
  keepsExpired,
  metricOf,
  type Plan,
  rowSizeBasis,
  shortWindowTable,
  type TableSpec,
} from '../../model/index.ts';
import { isTyped } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { present } from '../template.ts';

/** A table, and the plan that sizes it. */
interface SizedTable {
  readonly table: TableSpec;
  readonly plan: Plan;
}

const read = ({ table, plan }: SizedTable, name: string): number =>
  plan.figures.get(metricOf(table, name))?.value ?? Number.NaN;

/** Expired rows that add no more than this are a detail. With equal row sizes, they alone make one inbox the larger. */
const findSlightPercent = ({ profile }: Plan): number => (rowSizeBasis(profile) === 'modelled' ? 15 : 10);

/** What expired rows add to the sizes of these tables, as a time at the mean rate. */
function describeExpired(plan: Plan, tables: readonly SizedTable[], isFull: boolean): string | undefined {
  const isNotable = (each: SizedTable): boolean =>
    Math.round((100 * read(each, 'peakRows')) / read(each, 'rows')) > 100 + findSlightPercent(plan);
  // Whoever gave the row size multiplies it by the rows, and takes any difference for an error.
  const isChecked = isTyped(plan.profile.inputs.get('inbox.rowSize'));
  const grown = tables.filter(
    (each) => keepsExpired(each.plan, each.table) && (isFull || isChecked || isNotable(each)),
  );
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

/** Every table has rate × window rows. These sentences name what its rows leave out, and what its size adds. */
export function explainRows(plan: Plan, tables: readonly SizedTable[], isFull: boolean): readonly string[] {
  const distinct = tables.filter((each) => tables.find(({ table }) => table === each.table) === each);
  const share = inputNumber(plan.profile, 'producer.upstreamShare');
  return present([
    tables.some(({ table }) => table === shortWindowTable) && share > 0 && share < 1
      ? `Only the ${printEstimate(share, 'share')} of messages that can be resent stay in the dedup table that long.`
      : undefined,
    describeExpired(plan, distinct, isFull),
  ]);
}
