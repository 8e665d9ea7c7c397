// The column and the footnote by which a reader can check a comparison on a store that bills each write, as DynamoDB does.
import {
  type ComparedDesign,
  findResources,
  listConsumerOutbox,
  findTargetUtilization,
  hasTable,
  inputNumber,
  listOwnTables,
  metricOf,
  type Plan,
} from '../../model/index.ts';
import { printEstimate } from '../../units/index.ts';
import { printUnitPrice } from '../../units/money.ts';
import type { Cell } from '../content.ts';
import { describeExpired } from '../sections/row-details.ts';
import { omitUndefined } from '../template.ts';
import { type Profile, quantity } from '../../model/inputs.ts';

export const readUnits = ({ plan, design }: ComparedDesign): number | undefined =>
  findResources(plan, design)?.totalWriteUnits;

/** Whether the user's writes join the transaction of the selected design, and so count in its units and its bill. */
export const includesOwnWrites = ({ figures }: Plan): boolean =>
  (figures.get('provision.totalWriteUnits')?.value ?? 0) > (figures.get('provision.writeUnits')?.value ?? 0);

/** The mean write units per second of each row. Undefined if the store has no such units. */
export function listWriteUnits(rows: readonly ComparedDesign[]): readonly Cell[] | undefined {
  const units = rows.map(readUnits);
  if (units.every((value) => value === undefined)) return undefined;
  return units.map((value) =>
    value === undefined ? '–' : printEstimate(value < 100 ? value : Math.round(value), '1'),
  );
}

const findBilledUtilization = (profile: Profile): number =>
  quantity(profile, 'cost.utilization') ?? findTargetUtilization(profile);

function describePrices({ plan: { cost, profile } }: ComparedDesign): string | undefined {
  const [writes, storage] = ['writes', 'storage'].map(
    (name) => cost?.lines.find(({ component }) => component === name)?.unitPrice,
  );
  if (!writes || !storage) return undefined;
  const hours = profile.pricing?.service.hoursPerMonth;
  const units =
    profile.pricing?.service.billing === 'provisioned'
      ? `${printUnitPrice(writes)} per hour for each provisioned unit (the peak ÷ ${printEstimate(findBilledUtilization(profile), 'share')})`
      : `${printUnitPrice(writes)} per million units`;
  return `A month has ${hours} h, at ${units} and ${printUnitPrice(storage)} per GiB.`;
}

/** Says what the units, the sizes and the bills of the rows consist of. */
export function explainWriteUnits(
  rows: readonly ComparedDesign[],
  toBuild: ComparedDesign | undefined,
): string | undefined {
  if (toBuild === undefined || readUnits(toBuild) === undefined) return undefined;
  const { plan, design } = toBuild;
  const table = listOwnTables(design).find(({ role }) => role !== 'offsets');
  const read = (name: string): number | undefined => table && plan.figures.get(metricOf(table, name))?.value;
  const isJoined = includesOwnWrites(plan);
  const isBatched = rows.some((row) => findResources(row.plan, row.design)?.batch !== undefined);
  // Only the last write of an id is in the transaction. A claim comes before it.
  const perItem = table === undefined ? 0 : (table.steps(plan.profile).length + 1) * (read('writeUnitsPerRow') ?? 1);
  const id = perItem === 0 ? '' : `, ${perItem} for an id`;
  const own = 2 * (inputNumber(plan.profile, 'cost.effectWriteUnits') || 1);
  const offset = rows.some((row) => hasTable(row.design, 'offsets')) ? ', 2 for an offset' : '';
  // The outbox has an insert, a mark and an index, so its units are what the other writes leave of the total.
  const rest = (readUnits(toBuild) ?? 0) / (plan.figures.get('inbox.insertsPerSecond')?.value ?? 1) - own - perItem;
  const hasOutbox = listConsumerOutbox(plan.profile, design).length > 0;
  const outbox = hasOutbox
    ? `, ${Math.round(rest - (hasTable(design, 'offsets') ? 2 / (findResources(plan, design)?.batch ?? 1) : 0))} for an outbox row`
    : '';
  const bytes = read('bytesPerRow');
  const tables = rows.flatMap((row) => listOwnTables(row.design).map((each) => ({ table: each, plan: row.plan })));
  return omitUndefined([
    isJoined
      ? `A transaction doubles the units. ${isBatched ? 'Units' : 'Per message, without batches'}: ${own} for your write${id}${offset}${outbox}.`
      : `The units are without your writes.`,
    bytes === undefined ? undefined : `An id takes ${printEstimate(bytes, 'B')}.`,
    describeExpired(plan, tables),
    describePrices(toBuild),
  ]).join(' ');
}
