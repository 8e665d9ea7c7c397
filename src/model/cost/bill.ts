import type { Unit } from '../../units/index.ts';
import { listStoredTables } from '../capacity/demand.ts';
import { type Machine, toMachine } from '../capacity/machines.ts';
import { type Design, findKeyTable } from '../designs/design.ts';
import {
  compileOnce,
  defineLookups,
  evaluateWorksheet,
  type FixedValue,
  type Worksheet,
} from '../evaluation/worksheet.ts';
import { findInstance, GiB, isDatabaseServer, type Price, type Service, usableFraction } from '../inputs/prices.ts';
import type { Profile } from '../inputs/profile.ts';
import { keysAreSeparate, storeOf } from '../stores/index.ts';
import { metricOf } from '../tables/metric-ids.ts';
import { declareBill } from './billing-figures.ts';
import { findMinimumGiB, findUnitRates, type Placement, type UnitRates } from './instances.ts';

/** What is bought from a cloud service, such as Amazon RDS. */
export interface Purchase {
  readonly service: Service;
  /** The instance size and shard count. Undefined if the service has no sizes, or none is large enough. */
  readonly placement: Placement | undefined;
  /** The database that the effect needs anyway, with its bill; undefined if the service is used only for dedup. */
  readonly base: (Purchase & Worksheet) | undefined;
}

/** A purchase for one design. */
interface Order extends Purchase {
  readonly profile: Profile;
  readonly design: Design;
  readonly load: Worksheet;
  /** False if the data exceeds the service's maximum storage. The prices are then unknown. */
  readonly isAvailable: boolean;
}

type LookUp = (order: Order) => FixedValue;

function describePrice(label: string, price: Price | undefined): FixedValue {
  const source = price?.date === undefined ? price?.source : `${price.source}, ${price.date}`;
  return { label, unit: 'USD', value: price?.amount ?? Number.NaN, source: source ?? 'not in the price file' };
}

function describeRule(label: string, value: number | undefined, unit: Unit = '1'): FixedValue {
  return { label, unit, value: value ?? Number.NaN, source: 'docs/cost.md#billing-rules' };
}

const lookUpPrice =
  (label: string, name: keyof Service['prices']): LookUp =>
  ({ service, isAvailable }) =>
    describePrice(label, isAvailable ? service.prices[name] : undefined);

const lookUpRule =
  (label: string, find: (order: Order) => number | undefined, unit?: Unit): LookUp =>
  (order) =>
    describeRule(label, find(order), unit);

const lookUpLimit = (label: string, name: keyof Service['rules']): LookUp =>
  lookUpRule(label, ({ service }) => service.rules[name]);

const lookUpRate = (resource: string, name: keyof UnitRates): LookUp =>
  lookUpRule(
    `hourly price per ${resource}`,
    ({ service, placement }) => placement && findUnitRates(service, placement.instance)[name],
    'USD',
  );

const findMachine = ({ service, placement }: Order): Machine | undefined =>
  placement && toMachine(service, placement.instance);

function isDedicated({ profile, design, service, base }: Order): boolean {
  if (isDatabaseServer(service)) return base === undefined;
  // Keys in an in-memory store need their own nodes, even if the effect is written to the same store.
  const needsCapacity = keysAreSeparate(profile) || storeOf(profile).medium === 'memory';
  return needsCapacity && listStoredTables(profile, design).length > 0;
}

/** Of the service's default instance for the effect. `base` can differ, if the user states one or the effect needs more. */
function findUsualCache({ service }: Order): number {
  const usual = findInstance(service, service.baseInstance);
  return usual ? toMachine(service, usual).cache : 0;
}

function readWrittenSize({ profile, design, load }: Order, name: string): number {
  const written = findKeyTable(design) ?? listStoredTables(profile, design)[0];
  return written === undefined ? 0 : load.read(metricOf(written, name));
}

const lookups = defineLookups<Order>({
  'price.storage': lookUpPrice('price per GiB-month', 'storage'),
  'price.memory': lookUpPrice('price per GiB-hour', 'memory'),
  'price.iops': lookUpPrice('price per IOPS-month', 'iops'),
  'price.bandwidth': lookUpPrice('price per MiB/s-month', 'bandwidth'),
  'price.fastStorage': lookUpPrice('price per GiB-month of a fast volume', 'fastStorage'),
  'price.fastIops': lookUpPrice('price per IOPS-month of a fast volume', 'fastIops'),
  'price.writes': lookUpPrice('unit price of writes', 'writes'),
  'price.reads': lookUpPrice('unit price of reads', 'reads'),
  'price.instance': ({ placement }) => describePrice('hourly price of the chosen size', placement?.instance.hourly),
  'price.perVcpu': lookUpRate('vCPU', 'vcpu'),
  'price.perThread': lookUpRate('command thread', 'thread'),
  'price.perIops': lookUpRate('IOPS of an instance', 'iops'),
  'price.perGiB': lookUpRate('GiB of usable memory', 'gibibyte'),
  'price.baseInstance': ({ base }) =>
    base === undefined
      ? describeRule('hourly price without dedup', 0, 'USD')
      : describePrice('hourly price without dedup', base.placement?.instance.hourly),
  'price.baseVolumes': lookUpRule(
    'volumes per month without dedup',
    ({ base }) => base?.read('cost.volumes') ?? 0,
    'USD',
  ),
  'billing.free': lookUpRule('no charge', () => 0, 'USD'),
  'billing.hours': lookUpRule('hours per month', ({ service }) => service.hoursPerMonth),
  'billing.gibibyte': lookUpRule('one GiB', () => GiB, 'B'),
  'billing.dedicated': lookUpRule('the service is used only for dedup', (order) => Number(isDedicated(order))),
  'billing.instanceMemory': lookUpRule('memory of the chosen size', ({ placement }) => placement?.instance.memory, 'B'),
  'billing.instanceVcpus': (order) => ({
    ...describeRule('vCPUs of the chosen size', findMachine(order)?.vcpus),
    isListed: isDatabaseServer(order.service),
  }),
  'billing.instanceIops': (order) => ({
    ...describeRule('IOPS of the chosen size', findMachine(order)?.iops),
    isListed: order.service.billing === 'instance',
  }),
  'billing.usualCache': lookUpRule('cache of the usual instance', findUsualCache, 'B'),
  'billing.ioLow': lookUpRule('lowest measured ÷ estimated I/O', ({ profile }) => storeOf(profile).load?.ioRange?.[0]),
  'billing.ioHigh': lookUpRule(
    'highest measured ÷ estimated I/O',
    ({ profile }) => storeOf(profile).load?.ioRange?.[1],
  ),
  'billing.usableMemory': lookUpRule('usable memory', ({ service }) => usableFraction(service), 'share'),
  'billing.minimumGiB': lookUpRule('minimum size in GiB', ({ service, placement }) =>
    findMinimumGiB(service, placement?.instance),
  ),
  'billing.includedIops': lookUpLimit('IOPS of a small volume', 'includedIops'),
  'billing.includedMiBps': lookUpLimit('MiB/s of a small volume', 'includedMiBps'),
  'billing.largeVolumeGiB': lookUpLimit('minimum size of a large volume in GiB', 'largeVolumeGiB'),
  'billing.largeVolumeIops': lookUpLimit('IOPS included with a large volume', 'largeVolumeIops'),
  'billing.largeVolumeMiBps': lookUpLimit('MiB/s included with a large volume', 'largeVolumeMiBps'),
  'billing.maximumIops': lookUpLimit('most IOPS of a general-purpose volume', 'maximumIops'),
  'billing.iopsPerGiB': lookUpLimit('IOPS per GiB', 'iopsPerGiB'),
  'billing.mibpsPerGiB': lookUpLimit('MiB/s per GiB', 'mibpsPerGiB'),
  'provision.bytesPerRow': lookUpRule(
    'bytes per row written',
    (order) => readWrittenSize(order, 'bytesPerRow'),
    'B/row',
  ),
  'provision.itemSize': lookUpRule('size of an item written', (order) => readWrittenSize(order, 'itemSize'), 'B/row'),
});

/** Evaluates the `cost.*` metrics of a purchase. */
export function evaluateBill(order: Order): Worksheet {
  const { billing } = order.service;
  const sheet = compileOnce(billing, () => declareBill(billing));
  return evaluateWorksheet(sheet, lookups, order, order.load.read);
}
