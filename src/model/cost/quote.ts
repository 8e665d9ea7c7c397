import type { Unit } from '../../units/index.ts';
import { listStoredTables, sizeDemand } from '../capacity/demand.ts';
import { type Design, type DesignContext, findKeyTable } from '../designs/design.ts';
import {
  compileOnce,
  evaluateWorksheet,
  type FixedValue,
  type FixedValues,
  type Worksheet,
} from '../evaluation/worksheet.ts';
import { GiB, type Instance, isDatabaseServer, type Price, type Service } from '../inputs/prices.ts';
import { keysAreSeparate, storeOf } from '../stores/index.ts';
import { metricOf } from '../tables/metric-ids.ts';
import { declareBill } from './billing-figures.ts';
import { findBaseInstance, findMinimumGiB, placeMemory, type Placement, usableFraction } from './instances.ts';

/** The bill of one design on one service. */
export interface Quote extends Worksheet {
  readonly service: Service;
  /** USD per month; NaN if unknown. */
  readonly monthly: number;
  readonly placement: Placement | undefined;
  /** The storage needed, if it exceeds the limit of the service. */
  readonly excessiveBytes: number | undefined;
  /** The instance that the effect needs anyway; undefined if the service is used only for dedup. */
  readonly base: Instance | undefined;
}

function lookUpPrice(label: string, price: Price | undefined): FixedValue {
  const source = price?.date === undefined ? price?.source : `${price.source}, ${price.date}`;
  return { label, unit: 'USD', value: price?.amount ?? Number.NaN, source: source ?? 'not in the price file' };
}

function lookUpRule(label: string, value: number | undefined, unit: Unit = '1'): FixedValue {
  return { label, unit, value: value ?? Number.NaN, source: 'docs/cost.md#billing-rules' };
}

function findExcessiveSize(service: Service, read: Worksheet['read']): number | undefined {
  const own = read(service.billing === 'instance' ? 'provision.diskBytes' : 'provision.dataBytes');
  const bytes = own + (isDatabaseServer(service) ? read('cost.existing.storage') || 0 : 0);
  return bytes > (service.rules.maximumGiB ?? Infinity) * GiB ? bytes : undefined;
}

export function quoteDesign(context: DesignContext, design: Design, service: Service): Quote {
  const { profile } = context;
  const { rules, billing } = service;
  const resources = sizeDemand(context, design);
  const tables = listStoredTables(profile, design);
  const written = findKeyTable(design) ?? tables[0];
  const readSize = (name: string): number => (written === undefined ? 0 : resources.read(metricOf(written, name)));
  // The results of external calls are assumed to go into a SQL database that the consumer already has.
  const sharesDatabase = written?.role === 'call-results' && storeOf(profile).medium === 'disk';
  const isDedicated = keysAreSeparate(profile) && tables.length > 0 && !sharesDatabase;
  const base = isDedicated ? undefined : findBaseInstance(profile, service);
  const excessiveBytes = findExcessiveSize(service, resources.read);
  // What cannot be bought has no price.
  const prices = excessiveBytes === undefined ? service.prices : {};
  const placement =
    excessiveBytes !== undefined ? undefined : placeMemory(service, resources.read('provision.memoryBytes'), base);
  const lookups: FixedValues = {
    'price.storage': lookUpPrice('price per GiB-month', prices.storage),
    'price.memory': lookUpPrice('price per GiB-hour', prices.memory),
    'price.iops': lookUpPrice('price per IOPS-month', prices.iops),
    'price.writes': lookUpPrice('unit price of writes', prices.writes),
    'price.reads': lookUpPrice('unit price of reads', prices.reads),
    'price.instance': lookUpPrice('hourly price of the chosen size', placement?.instance.hourly),
    'price.baseInstance':
      base === undefined
        ? lookUpRule('hourly price without dedup', 0, 'USD')
        : lookUpPrice('hourly price without dedup', base.hourly),
    'billing.free': lookUpRule('no charge', 0, 'USD'),
    'billing.hours': lookUpRule('hours per month', service.hoursPerMonth),
    'billing.gibibyte': lookUpRule('one GiB', GiB, 'B'),
    'billing.dedicated': lookUpRule('the service is used only for dedup', Number(isDedicated)),
    'billing.instanceMemory': lookUpRule('memory of the chosen size', placement?.instance.memory, 'B'),
    'billing.usableMemory': lookUpRule('usable memory', usableFraction(service), 'share'),
    'billing.minimumGiB': lookUpRule('minimum size in GiB', findMinimumGiB(service, placement?.instance)),
    'billing.includedIops': lookUpRule('IOPS of a small volume', rules.includedIops),
    'billing.largeVolumeGiB': lookUpRule('minimum size of a large volume in GiB', rules.largeVolumeGiB),
    'billing.largeVolumeIops': lookUpRule('IOPS included with a large volume', rules.largeVolumeIops),
    'provision.bytesPerRow': lookUpRule('bytes per row written', readSize('bytesPerRow'), 'B/row'),
    'provision.itemSize': lookUpRule('size of an item written', readSize('itemSize'), 'B/row'),
    // The rate of offset updates is already per transaction.
    'provision.rowsPerCommit': lookUpRule(
      'rows per batch',
      findKeyTable(design) === undefined ? 1 : resources.read('inbox.messagesPerTransaction'),
    ),
  };
  const sheet = compileOnce(billing, () => declareBill(billing));
  const { read, listFigures } = evaluateWorksheet(sheet, lookups, resources.read);
  return {
    service,
    monthly: read('cost.monthly'),
    placement,
    excessiveBytes,
    base,
    read,
    listFigures: () => [...resources.listFigures(), ...listFigures()],
  };
}

/** The `provision.*` metrics of a design and, if a service is named, its `cost.*` metrics. */
export function evaluateDesign(context: DesignContext, design: Design): Worksheet {
  const service = context.profile.pricing?.service;
  return service === undefined ? sizeDemand(context, design) : quoteDesign(context, design, service);
}
