import {
  countShards,
  defaultHeadroom,
  designOf,
  type DesignResources,
  growsByItself,
  hasDedupTable,
  inputNumber,
  metricOf,
  type Plan,
  provenCommits,
  publishesOnly,
  readHeadline,
  storeName,
  storeOf,
  findKeyTable,
  measureTables,
} from '../../model/index.ts';
import { quantity } from '../../model/inputs.ts';
import { printQuantity } from '../../units/index.ts';
import { amountOf, type Inline, type Text } from '../content.ts';
import { printHeadline } from '../headline.ts';
import { printCost } from '../sections/cost.ts';
import { describeServerLoad, describeSpare, describeStoreLoad } from '../sections/load.ts';
import { omitUndefined, templateText } from '../template.ts';
import { describeBill, describePriceLists } from '../sections/bill.ts';
import { type Depth, type Fact, toFacts } from './form.ts';
import { includesOwnWrites } from './write-units.ts';

const findSelected = ({ provisioning }: Plan): DesignResources | undefined =>
  provisioning.designs.find(({ selected }) => selected);

const toBytes = (value: number): Inline => ({ value, unit: 'B' });

/** Amounts that any store can spare. `disk` and `ram` are in bytes, and `writes` is per second. */
export const negligible = { vcpus: 0.1, iops: 100, disk: 1e9, ram: 1e8, writes: 10 } as const;

/** Whether the load needs no planning. */
export function isNegligible(plan: Plan): boolean {
  const { diskBytes, memoryBytes = 0, iops = 0, peakWriteUnits } = findSelected(plan) ?? {};
  const [vcpus, commands] = ['vcpusHigh', 'commands'].map((name) => plan.figures.get(`provision.${name}`)?.value);
  if ((plan.provisioning.spare?.fraction ?? 1) < 0.5) return false;
  const isIdle =
    vcpus === undefined
      ? (plan.figures.get('inbox.peakInsertsPerSecond')?.value ?? Infinity) < negligible.writes
      : vcpus < negligible.vcpus;
  if (diskBytes !== undefined) return isIdle && iops < negligible.iops && diskBytes < negligible.disk;
  return (peakWriteUnits ?? commands ?? Infinity) < negligible.writes && memoryBytes < negligible.ram;
}

/**
 * Whether the dedup table's size already allows for a consumer outage. If none is stated, one is assumed for a store
 * with a TTL, because the TTL has to outlast the outage.
 */
const countsOutage = ({ figures, dedupTableWindow }: Plan): boolean =>
  figures.has('narrowCheck.backlogRows') || dedupTableWindow?.assumed.includes('horizons.outage') === true;

interface Peak {
  readonly bytes: number;
  /** Such as `4 h of outage`, if an outage adds to the size. */
  readonly outage: Text | undefined;
  /** Such as `at peak`, if higher traffic adds to the size. */
  readonly traffic: string | undefined;
}

/** The size of the table at its largest and the reasons, if that is above its usual size. */
export function findPeak(plan: Plan, isOnDisk: boolean): Peak | undefined {
  const table = designOf(plan.selected).tables.find(({ role }) => role !== 'offsets');
  if (table === undefined) return undefined;
  const read = (name: string): number => plan.figures.get(metricOf(table, name))?.value ?? 0;
  const bytes =
    read(isOnDisk ? 'weekdayBytes' : 'maxBytes') / inputNumber(plan.profile, metricOf(table, 'spaceFactor'));
  const adds = (more: number): boolean => more > 0.005 * read('peakBytes');
  if (bytes <= 1.01 * read('peakBytes')) return undefined;
  const backlog = read('backlogRows') * read('bytesPerRow');
  const isBusy = adds(bytes - read('peakBytes') - backlog);
  const isStated = plan.profile.inputs.has('horizons.outage') && table.role !== 'outbox';
  return {
    bytes,
    outage: adds(backlog) ? templateText(isStated ? '{horizons.outage} of outage' : 'an outage', plan) : undefined,
    traffic: isBusy ? (read('heldDays') < 1 ? 'at peak' : 'on busy days') : undefined,
  };
}

/** The fraction of spare space to add to a disk. RAM and storage that is billed by use get no headroom. */
export const findHeadroom = ({ profile }: Plan, medium: ReturnType<typeof storeOf>['medium']): number =>
  medium === 'disk' ? (quantity(profile, 'provision.headroom') ?? defaultHeadroom) : 0;

/** What the provisioned space includes beyond the table's largest size, as a phrase such as ` plus 20%`. */
function describeMargin(plan: Plan, { medium, model }: ReturnType<typeof storeOf>): string {
  if (medium === 'memory') return ' plus room for a rehash';
  const headroom = findHeadroom(plan, medium);
  const parts = omitUndefined([
    (model?.spaceFactor ?? 1) > 1 ? 'room for compaction' : undefined,
    headroom > 0 ? printQuantity(headroom, 'share') : undefined,
  ]);
  return parts.length === 0 ? '' : ` plus ${parts.join(' and ')}`;
}

/**
 * If the provisioned space exceeds the table size by this factor, the summary says why, or it would look like an error.
 */
const muchLarger = 1.5;

export const nameMedium = ({ profile }: Plan, isOnDisk: boolean): string =>
  isOnDisk ? (growsByItself(profile) ? 'billed storage' : 'disk') : 'RAM';

/** The reason why a peak needs more space than the usual size. */
const explainPeak = ({ outage }: Peak): readonly Inline[] => ['sized for ', outage ?? 'the peak'].flat();

/** The disk or RAM to provision, with its reason if that is needed or asked for. */
function describeSpace(plan: Plan, { diskBytes, memoryBytes }: DesignResources, depth: Depth): readonly Inline[] {
  const space = diskBytes ?? memoryBytes;
  const store = storeOf(plan.profile, publishesOnly(plan.profile) ? 'outbox' : 'inbox');
  const shards = countShards(plan.profile);
  const [peak, margin] = [findPeak(plan, store.medium === 'disk'), describeMargin(plan, store)];
  // A dedup table can grow to many times its usual size, so its disk is reported from a tenth of `negligible.disk`.
  const grows = hasDedupTable(designOf(plan.selected)) && peak && (space ?? 0) >= negligible.disk / 10;
  if (space === undefined || (diskBytes !== undefined && space < negligible.disk && !grows)) return [];
  const period = plan.figures.get('provision.dataBytes')?.grows ? ' for one year' : '';
  const amount = [toBytes(space), ` of ${nameMedium(plan, diskBytes !== undefined)}${period}`];
  if (depth === 'summary') {
    if (space * shards <= muchLarger * (readHeadline(plan).size?.value ?? Infinity)) return amount;
    return [...amount, ' (', peak ? explainPeak(peak) : `the size${margin}`, ')'].flat();
  }
  const part = shards > 1 ? 'its part of ' : '';
  const basis = peak
    ? [
        toBytes(peak.bytes),
        peak.outage ? [' after ', peak.outage].flat() : [],
        peak.traffic ? ` ${peak.traffic}` : '',
        margin && `,${margin}`,
      ].flat()
    : [`the size${margin}`];
  return peak || margin ? [...amount, ` (${part}`, ...basis, ')'] : amount;
}

/**
 * Says how fast a dedup table grows in an outage, if the provisioned space does not allow for one. The sentence is a
 * detail if an hour of growth fits in that space.
 */
function describeBacklog(plan: Plan, { diskBytes, memoryBytes }: DesignResources): readonly Fact[] {
  if (!hasDedupTable(designOf(plan.selected)) || countsOutage(plan)) return [];
  const [size = 0, perMinute = 0] = ['bytes', 'bytesPerMinute'].map(
    (name) => amountOf(plan, `narrowCheck.${name}`)?.value,
  );
  const fits = size + 60 * perMinute <= (diskBytes ?? memoryBytes ?? 0) * countShards(plan.profile);
  const text = [
    'Cleanup stops in an outage, so add ',
    toBytes(60 * perMinute),
    ' per hour (',
    { code: '--outage' },
    ').',
  ];
  return 60 * perMinute < negligible.disk ? [] : toFacts(fits ? 'full' : 'summary', text);
}

/**
 * Says that CPU and IOPS are not estimated. If the profile names no store, this is said only at a rate that few
 * databases reach.
 */
function describeUnchecked(plan: Plan): Text | undefined {
  const { profile, figures } = plan;
  if (isNegligible(plan) || !profile.inputs.has('workload.throughput')) return undefined;
  if (profile.inputs.has('inbox.store'))
    return templateText(`CPU and IOPS are not estimated for ${storeName(profile)}; test them.`, plan);
  return (figures.get('traffic.peakPerSecond')?.value ?? 0) > provenCommits
    ? 'You may have to shard at this rate; add --database to check.'
    : undefined;
}

/** The peak rate in msg/s from which the report advises a load test of the user's own inserts. */
const manyInserts = 1000;

/**
 * Says that the load is not estimated for a design that deduplicates in the user's own write, by an upsert or a unique
 * key. Such a design has no dedup table, but it is not free.
 */
export function describeOwnWrites(plan: Plan): Text | undefined {
  const { selected, figures } = plan;
  const count = figures.has('traffic.perDay') ? ' {traffic.perDay}' : '';
  if (selected.parts.includes('upsert-by-key') && !figures.has('warehouse.monthBytes'))
    return templateText(`The load and price of writing${count} by key are not estimated.`, plan);
  return designOf(selected).hasUniqueRow && (figures.get('traffic.peakPerSecond')?.value ?? 0) >= manyInserts
    ? 'The load of your own inserts is not estimated; test it with the new key.'
    : undefined;
}

/** The one total of write units, in a store that bills by them. */
function describeWriteUnits(plan: Plan, { totalWriteUnits }: DesignResources): Text | undefined {
  if (totalWriteUnits === undefined) return undefined;
  const value = Math.ceil(totalWriteUnits * inputNumber(plan.profile, 'workload.peakFactor'));
  return [
    { value, unit: '1' },
    ` write units/s at peak, ${includesOwnWrites(plan) ? 'including' : 'without'} your writes.`,
  ];
}

/** What the selected design needs of its store. */
export function listNeeds(plan: Plan, depth: Depth): readonly Fact[] {
  const selected = findSelected(plan);
  if (selected === undefined) return [];
  const space = describeSpace(plan, selected, depth);
  const server = describeServerLoad(plan);
  const store = server ? undefined : describeStoreLoad(plan);
  const load = server?.flatMap((need, at) => [at === 0 ? '' : at === server.length - 1 ? ' and ' : ', ', need].flat());
  // The load includes the user's own writes, but the space does not include their rows.
  const needs = [...space, ...(space.length > 0 && load ? ['; '] : []), ...(load ?? [])];
  const wal = publishesOnly(plan.profile) ? amountOf(plan, 'outbox.walPerSecond') : undefined;
  const units = describeWriteUnits(plan, selected);
  const [spare, limit] = describeSpare(plan);
  return [
    ...toFacts(
      'summary',
      needs.length === 0 ? undefined : [countShards(plan.profile) > 1 ? 'Per shard, ' : '', ...needs, '.'],
    ),
    ...toFacts('summary', spare),
    ...toFacts('summary', units),
    ...toFacts('summary', store && [units ? 'The added writes take ' : 'At peak: ', store].flat()),
    ...toFacts('summary', server || store ? undefined : describeUnchecked(plan), limit),
    ...describeBacklog(plan, selected),
    ...toFacts('full', wal && space.length > 0 ? ['The outbox writes ', wal, ' of WAL.'] : undefined),
  ];
}

/**
 * The size and RAM of the keys in an in-memory store that the user named, as the plan has them before any fix. That is
 * what the user runs or is about to buy, even if the summary advises something else.
 * @param shown the sizes that the summary gives elsewhere, in bytes
 */
export function describeStatedMemory(stated: Plan, shown: readonly (number | undefined)[]): Text | undefined {
  const { profile } = stated;
  const table = findKeyTable(designOf(stated.selected));
  if (table === undefined || storeOf(profile).medium !== 'memory') return undefined;
  const { size, ram } = measureTables(stated, designOf(stated.selected), [table]);
  if (size === undefined || ram === undefined) return undefined;
  const peak = findPeak(stated, false);
  return [
    templateText(`As stated, ${storeName(profile)} `, stated),
    shown.includes(size.value) ? [] : ['holds ', printHeadline(size), ' and '].flat(),
    'needs ',
    printHeadline(ram),
    ` of RAM${countShards(profile) > 1 ? ' per shard' : ''}`,
    peak ? [' (', ...explainPeak(peak), ')'] : [],
    '.',
  ].flat();
}

/**
 * The cost of a unique key in the user's own table. Only its storage is known, so the comparison table has no price.
 */
function describeKeyPrice({ figures }: Plan): string {
  const storage = figures.get('cost.storage')?.value ?? 0;
  if (storage < 1) return 'The key is stored in your own rows, which are not priced.';
  const when = figures.get('provision.dataBytes')?.grows ? ' after one year' : '';
  return `Storing the key adds ${printCost(storage)} to the monthly bill${when}. Your own rows and their writes are not priced.`;
}

/** The sentences about the monthly bill of the selected design. */
export function listPrices(plan: Plan, depth: Depth): readonly Fact[] {
  const [bill, ...remarks] = describeBill(plan);
  if (bill === undefined) return [];
  if (designOf(plan.selected).hasUniqueRow && findSelected(plan) === undefined)
    return toFacts('summary', describeKeyPrice(plan));
  // The full report names the price lists with its bill.
  return [
    ...toFacts('summary', bill, ...remarks),
    ...toFacts('full', depth === 'full' ? undefined : describePriceLists(plan)),
  ];
}

/** The size and cost at the end of the projected traffic growth, and the first limit that the growth reaches. */
export function summarizeGrowth(plan: Plan): readonly Text[] {
  const growth = findSelected(plan)?.growth;
  const last = growth?.projections.at(-1);
  if (growth === undefined || last?.dataBytes === undefined) return [];
  const { firstLimit: limit } = growth;
  const price = plan.cost === undefined ? '' : ` and a monthly bill of ${printCost(last.totalMonthly ?? null)}`;
  const when = limit?.month === 0 ? 'already reached' : `month ${limit?.month}`;
  return [
    [
      `At ${printQuantity(growth.perYear, 'share')} per year: `,
      toBytes(last.dataBytes),
      `${price} after ${last.month} months. `,
      limit === undefined ? 'No known limit is reached in 10 years.' : `First limit: ${when} (${limit.text}).`,
    ],
  ];
}
