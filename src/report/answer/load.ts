import {
  chooseHeadline,
  countShards,
  defaultHeadroom,
  designOf,
  type DesignResources,
  growsByItself,
  hasShortWindow,
  inputNumber,
  type LoadMeasure,
  metricOf,
  type Plan,
  provenCommits,
  publishesOnly,
  readHeadline,
  storeName,
  storeOf,
} from '../../model/index.ts';
import { lowerFirst, quantity } from '../../model/inputs.ts';
import { printQuantity } from '../../units/index.ts';
import { amountOf, type Inline, type Text } from '../content.ts';
import { describeBill, printCost } from '../sections/cost.ts';
import { describeLoad, describeProducer, introduceLoad } from '../sections/load.ts';
import { present, templateText } from '../template.ts';

const findSelected = ({ provisioning }: Plan): DesignResources | undefined =>
  provisioning.designs.find(({ selected }) => selected);

const toBytes = (value: number): Inline => ({ value, unit: 'B' });

/** Any store has this much to spare. */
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

/** A load this far above a negligible one is worth its lines even below a problem. */
const heavy = 30;

export function isHeavy(plan: Plan): boolean {
  const { diskBytes = 0, memoryBytes = 0, iops = 0, peakWriteUnits = 0 } = findSelected(plan) ?? {};
  const vcpus = plan.figures.get('provision.vcpusHigh')?.value ?? 0;
  const space = diskBytes > 0 ? diskBytes / negligible.disk : memoryBytes / negligible.ram;
  return Math.max(vcpus / negligible.vcpus, iops / negligible.iops, space, peakWriteUnits / negligible.writes) > heavy;
}

/** A TTL has to outlast an outage, so one is assumed for it. */
const countsOutage = ({ figures, shortWindow }: Plan): boolean =>
  figures.has('narrowCheck.backlogRows') || shortWindow?.assumed.includes('horizons.outage') === true;

/** The size of the table at its largest and the reasons, if that is above its usual size. */
function describeGrowth(plan: Plan, isOnDisk: boolean): readonly Text[] {
  const table = designOf(plan.assessment).tables.find(({ role }) => role !== 'offsets');
  if (table === undefined) return [];
  const read = (name: string): number => plan.figures.get(metricOf(table, name))?.value ?? 0;
  const most = read(isOnDisk ? 'weekdayBytes' : 'maxBytes') / inputNumber(plan.profile, metricOf(table, 'spaceFactor'));
  const adds = (bytes: number): boolean => bytes > 0.005 * read('peakBytes');
  if (most <= 1.01 * read('peakBytes')) return [];
  const backlog = read('backlogRows') * read('bytesPerRow');
  const isBusy = adds(most - read('peakBytes') - backlog);
  const busy = isBusy ? (read('heldDays') < 1 ? ' at peak' : ' on busy days') : '';
  if (!adds(backlog)) return [toBytes(most), busy];
  const outage =
    !plan.profile.inputs.has('horizons.outage') || table.role === 'outbox'
      ? ' in an outage'
      : ' after {horizons.outage} of outage';
  return [toBytes(most), templateText(outage, plan), busy];
}

/** What the space adds to the largest size. */
function describeMargin({ profile }: Plan, { medium, model }: ReturnType<typeof storeOf>): string {
  if (medium === 'memory') return ' plus room for a rehash';
  const headroom = medium === 'disk' ? (quantity(profile, 'provision.headroom') ?? defaultHeadroom) : 0;
  const parts = present([
    (model?.spaceFactor ?? 1) > 1 ? 'room for compaction' : undefined,
    headroom > 0 ? printQuantity(headroom, 'share') : undefined,
  ]);
  return parts.length === 0 ? '' : ` plus ${parts.join(' and ')}`;
}

/** What to provision and why. */
function describeSpace(plan: Plan, { diskBytes, memoryBytes }: DesignResources): readonly Inline[] {
  const space = diskBytes ?? memoryBytes;
  const usual = hasShortWindow(designOf(plan.assessment)) ? amountOf(plan, 'narrowCheck.bytes') : undefined;
  const store = storeOf(plan.profile, publishesOnly(plan.profile) ? 'outbox' : 'inbox');
  const isSharded = countShards(plan.profile) > 1;
  const peak = describeGrowth(plan, store.medium === 'disk');
  const margin = describeMargin(plan, store);
  const basis =
    peak.length > 0
      ? [isSharded ? ': its part of ' : ': ', ...peak, margin && `,${margin}`]
      : [margin && `: ${isSharded ? 'its part of ' : ''}the size${margin}`];
  // A short window can grow many times over, which matters even below the usual limit.
  const grows = usual !== undefined && peak.length > 0 && (space ?? 0) >= negligible.disk / 10;
  if (space === undefined || (diskBytes !== undefined && space < negligible.disk && !grows)) return [];
  const isElastic = growsByItself(plan.profile);
  const medium = ` of ${diskBytes === undefined ? 'RAM' : isElastic ? 'billed storage' : 'disk'}${isSharded ? ' per shard' : ''}`;
  const wal = publishesOnly(plan.profile) ? amountOf(plan, 'outbox.walPerSecond') : undefined;
  const log: readonly Inline[] = wal === undefined ? [] : ['; the outbox writes ', wal, ' of WAL'];
  const period = plan.figures.get('provision.dataBytes')?.grows ? ' for one year' : '';
  return [isElastic ? 'Allow for ' : 'Provision ', toBytes(space), medium + period, ...basis, ...log, '.'].flat();
}

/** The growth of a short window in an outage that the space leaves out. It is a detail if an hour of it fits. */
function describeBacklog(plan: Plan, { diskBytes, memoryBytes }: DesignResources, isFull: boolean): Text | undefined {
  if (!hasShortWindow(designOf(plan.assessment)) || countsOutage(plan)) return undefined;
  const [size = 0, perMinute = 0] = ['bytes', 'bytesPerMinute'].map(
    (name) => amountOf(plan, `narrowCheck.${name}`)?.value,
  );
  const fits = size + 60 * perMinute <= (diskBytes ?? memoryBytes ?? 0) * countShards(plan.profile);
  return (fits && !isFull) || 60 * perMinute < negligible.disk
    ? undefined
    : ['Cleanup stops in an outage, so add ', toBytes(60 * perMinute), ' per hour (', { code: '--outage' }, ').'];
}

/** Without a named store, the missing estimate matters only at a rate that few databases reach. */
function describeUnchecked(plan: Plan): Text | undefined {
  const { profile, figures } = plan;
  if (isNegligible(plan) || !profile.inputs.has('workload.throughput')) return undefined;
  if (profile.inputs.has('inbox.store'))
    return templateText(`CPU and IOPS are not estimated for ${storeName(profile)}; test them.`, plan);
  return (figures.get('traffic.peakPerSecond')?.value ?? 0) > provenCommits
    ? 'You may have to shard at this rate; add --database to check.'
    : undefined;
}

/** What the selected design needs of its store. */
export function summarizeLoad(plan: Plan, isFull: boolean, column: LoadMeasure | undefined): readonly Text[] {
  const selected = findSelected(plan);
  if (selected === undefined) return [];
  const space = describeSpace(plan, selected);
  const { peakWriteUnits } = selected;
  const units: readonly Inline[] =
    peakWriteUnits === undefined ? [] : [{ value: Math.ceil(peakWriteUnits), unit: '1' }, ' write units/s, '];
  const work = describeLoad(plan, column === 'iops');
  const needs = [space.length === 0 ? undefined : space, work && [`${introduceLoad(plan)}: `, units, work].flat()];
  return present([
    // A user who described their database first wants to know whether it is enough.
    ...(plan.provisioning.spare ? needs.toReversed() : needs),
    describeBacklog(plan, selected, isFull),
    work === undefined ? describeUnchecked(plan) : undefined,
  ]);
}

/** The load of an outbox in a second database, unless any database has that much to spare. */
export function summarizeOutbox(plan: Plan, withPrice: boolean): readonly Text[] {
  const { vcpus = 0, iops = 0, diskBytes = 0 } = plan.provisioning.outbox ?? {};
  if (vcpus < negligible.vcpus && iops < negligible.iops && diskBytes < negligible.disk) return [];
  return present([describeProducer(plan, withPrice)]);
}

/** The comparison has no price for a unique key, because only its storage is known. */
function describeKeyPrice({ figures }: Plan): string {
  const storage = figures.get('cost.storage')?.value ?? 0;
  if (storage < 1) return 'The key is stored in your own rows, which are not priced.';
  const when = figures.get('provision.dataBytes')?.grows ? ' after one year' : '';
  return `Storing the key costs ${printCost(storage)} per month${when}. Your own rows and their writes are not priced.`;
}

/** @param column that of the comparison, if there is one */
export function summarizeCost(plan: Plan, column: LoadMeasure | undefined): readonly Text[] {
  const bill = describeBill(plan, column);
  if (bill === undefined) return [];
  if (designOf(plan.assessment).hasUniqueRow) return [describeKeyPrice(plan)];
  const price = readHeadline(plan).cost?.value ?? null;
  if (column !== undefined || price === null || plan.cost?.lines.length === 0) return [bill];
  return [[{ strong: printCost(price) }, ` per month: ${lowerFirst(bill)}`]];
}

/** The size at the end of the projection, and the first limit. */
export function summarizeGrowth(plan: Plan): readonly Text[] {
  const growth = findSelected(plan)?.growth;
  const last = growth?.projections.at(-1);
  if (growth === undefined || last?.dataBytes === undefined) return [];
  const { firstLimit: limit } = growth;
  const price = plan.cost === undefined ? '' : ` and ${printCost(chooseHeadline(plan, last))} per month`;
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
