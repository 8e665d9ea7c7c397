import type { Unit } from '../../units/index.ts';
import { listStoredTables } from '../capacity/demand.ts';
import { type Machine, toMachine } from '../capacity/machines.ts';
import { type Design, type DesignContext, findKeyTable } from '../designs/design.ts';
import {
  compileOnce,
  evaluateWorksheet,
  type FixedValue,
  type FixedValues,
  type Worksheet,
} from '../evaluation/worksheet.ts';
import { findInstance, GiB, isDatabaseServer, type Price, type Service, usableFraction } from '../inputs/prices.ts';
import { keysAreSeparate, storeOf } from '../stores/index.ts';
import { metricOf } from '../tables/metric-ids.ts';
import { declareBill } from './billing-figures.ts';
import { findLowestRate, findMinimumGiB, type Placement } from './instances.ts';

/** What is bought from a cloud service, such as Amazon RDS. */
export interface Purchase {
  readonly service: Service;
  /** The instance size and shard count. Undefined if the service has no sizes, or none is large enough. */
  readonly placement: Placement | undefined;
  /** The database that the effect needs anyway, with its bill; undefined if the service is used only for dedup. */
  readonly base: (Purchase & Worksheet) | undefined;
}

function lookUpPrice(label: string, price: Price | undefined): FixedValue {
  const source = price?.date === undefined ? price?.source : `${price.source}, ${price.date}`;
  return { label, unit: 'USD', value: price?.amount ?? Number.NaN, source: source ?? 'not in the price file' };
}

function lookUpRule(label: string, value: number | undefined, unit: Unit = '1'): FixedValue {
  return { label, unit, value: value ?? Number.NaN, source: 'docs/cost.md#billing-rules' };
}

/**
 * Evaluates the `cost.*` metrics of a purchase. `isAvailable` is false if the data exceeds the service's maximum
 * storage, and the prices are then unknown.
 */
export function evaluateBill(
  { profile }: DesignContext,
  design: Design,
  load: Worksheet,
  { service, placement, base }: Purchase,
  isAvailable: boolean,
): Worksheet {
  const { rules, billing } = service;
  const prices = isAvailable ? service.prices : {};
  const tables = listStoredTables(profile, design);
  const written = findKeyTable(design) ?? tables[0];
  const readSize = (name: string): number => (written === undefined ? 0 : load.read(metricOf(written, name)));
  // Keys in an in-memory store need their own nodes, even if the effect is written to the same store.
  const needsCapacity = keysAreSeparate(profile) || storeOf(profile).medium === 'memory';
  const isDedicated = isDatabaseServer(service) ? base === undefined : needsCapacity && tables.length > 0;
  const machine = placement && toMachine(service, placement.instance);
  const ioRange = storeOf(profile).load?.ioRange;
  // The service's default instance for the effect. `base` can differ, if the user states one or the effect needs more.
  const usual = findInstance(service, service.baseInstance);
  const lookUpRate = (resource: string, units: (machine: Machine) => number): FixedValue =>
    lookUpRule(`hourly price per ${resource}`, placement && findLowestRate(service, placement.instance, units), 'USD');
  const lookups: FixedValues = {
    'price.storage': lookUpPrice('price per GiB-month', prices.storage),
    'price.memory': lookUpPrice('price per GiB-hour', prices.memory),
    'price.iops': lookUpPrice('price per IOPS-month', prices.iops),
    'price.bandwidth': lookUpPrice('price per MiB/s-month', prices.bandwidth),
    'price.fastStorage': lookUpPrice('price per GiB-month of a fast volume', prices.fastStorage),
    'price.fastIops': lookUpPrice('price per IOPS-month of a fast volume', prices.fastIops),
    'price.writes': lookUpPrice('unit price of writes', prices.writes),
    'price.reads': lookUpPrice('unit price of reads', prices.reads),
    'price.instance': lookUpPrice('hourly price of the chosen size', placement?.instance.hourly),
    'price.perVcpu': lookUpRate('vCPU', ({ vcpus }) => vcpus),
    'price.perThread': lookUpRate('command thread', ({ vcpus }) => Math.min(1, vcpus)),
    'price.perIops': lookUpRate('IOPS of an instance', ({ iops }) => iops),
    'price.perGiB': lookUpRate('GiB of usable memory', ({ cache }) => cache / GiB),
    'price.baseInstance':
      base === undefined
        ? lookUpRule('hourly price without dedup', 0, 'USD')
        : lookUpPrice('hourly price without dedup', base.placement?.instance.hourly),
    'price.baseVolumes': lookUpRule('volumes per month without dedup', base?.read('cost.volumes') ?? 0, 'USD'),
    'billing.free': lookUpRule('no charge', 0, 'USD'),
    'billing.hours': lookUpRule('hours per month', service.hoursPerMonth),
    'billing.gibibyte': lookUpRule('one GiB', GiB, 'B'),
    'billing.dedicated': lookUpRule('the service is used only for dedup', Number(isDedicated)),
    'billing.instanceMemory': lookUpRule('memory of the chosen size', placement?.instance.memory, 'B'),
    'billing.instanceVcpus': {
      ...lookUpRule('vCPUs of the chosen size', machine?.vcpus),
      isListed: isDatabaseServer(service),
    },
    'billing.instanceIops': {
      ...lookUpRule('IOPS of the chosen size', machine?.iops),
      isListed: billing === 'instance',
    },
    'billing.usualCache': lookUpRule('cache of the usual instance', usual ? toMachine(service, usual).cache : 0, 'B'),
    'billing.ioLow': lookUpRule('lowest measured ÷ estimated I/O', ioRange?.[0]),
    'billing.ioHigh': lookUpRule('highest measured ÷ estimated I/O', ioRange?.[1]),
    'billing.usableMemory': lookUpRule('usable memory', usableFraction(service), 'share'),
    'billing.minimumGiB': lookUpRule('minimum size in GiB', findMinimumGiB(service, placement?.instance)),
    'billing.includedIops': lookUpRule('IOPS of a small volume', rules.includedIops),
    'billing.includedMiBps': lookUpRule('MiB/s of a small volume', rules.includedMiBps),
    'billing.largeVolumeGiB': lookUpRule('minimum size of a large volume in GiB', rules.largeVolumeGiB),
    'billing.largeVolumeIops': lookUpRule('IOPS included with a large volume', rules.largeVolumeIops),
    'billing.largeVolumeMiBps': lookUpRule('MiB/s included with a large volume', rules.largeVolumeMiBps),
    'billing.maximumIops': lookUpRule('most IOPS of a general-purpose volume', rules.maximumIops),
    'billing.iopsPerGiB': lookUpRule('IOPS per GiB', rules.iopsPerGiB),
    'billing.mibpsPerGiB': lookUpRule('MiB/s per GiB', rules.mibpsPerGiB),
    'provision.bytesPerRow': lookUpRule('bytes per row written', readSize('bytesPerRow'), 'B/row'),
    'provision.itemSize': lookUpRule('size of an item written', readSize('itemSize'), 'B/row'),
  };
  return evaluateWorksheet(
    compileOnce(billing, () => declareBill(billing)),
    lookups,
    load.read,
  );
}
