import type { Unit } from '../../units/index.ts';
import { keysAreSeparate } from '../stores/capabilities.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { declareBill } from './billing-figures.ts';
import { findBaseInstance, type Placement, placeMemory, usableFraction } from './instances.ts';
import { GiB, type Instance, type Price, type Service } from '../inputs/prices.ts';
import { footprintOf, isStateless, sizeResources } from '../capacity/demand.ts';
import {
  compileOnce,
  evaluateWorksheet,
  type FixedValue,
  type FixedValues,
  type Worksheet,
} from '../evaluation/worksheet.ts';

/** The bill of one design on one service. */
export interface Quote extends Worksheet {
  readonly service: Service;
  /** USD per month; NaN if unknown. */
  readonly monthly: number;
  readonly placement: Placement | undefined;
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

export function quoteDesign(context: DesignContext, design: Design, service: Service): Quote {
  const { profile } = context;
  const { prices, rules, billing } = service;
  const resources = sizeResources(context, design);
  const footprint = footprintOf(profile, design);
  const isDedicated = keysAreSeparate(profile) && !isStateless(footprint) && !sharesDatabase(context, design);
  const base = isDedicated ? undefined : findBaseInstance(profile, service);
  const placement = placeMemory(service, resources.read('provision.memoryBytes'), base);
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
    'billing.minimumGiB': lookUpRule('minimum size in GiB', rules.minimumGiB),
    'billing.includedIops': lookUpRule('IOPS of a small volume', rules.includedIops),
    'billing.largeVolumeGiB': lookUpRule('minimum size of a large volume in GiB', rules.largeVolumeGiB),
    'billing.largeVolumeIops': lookUpRule('IOPS included with a large volume', rules.largeVolumeIops),
    // The rate of offset updates is already per transaction.
    'provision.rowsPerCommit': lookUpRule(
      'rows per batch',
      footprint.table === undefined ? 1 : resources.read('inbox.messagesPerTransaction'),
    ),
  };
  const sheet = compileOnce(billing, () => declareBill(billing));
  const { read, listFigures } = evaluateWorksheet(sheet, lookups, resources.read);
  return {
    service,
    monthly: read('cost.monthly'),
    placement,
    base,
    read,
    listFigures: () => [...resources.listFigures(), ...listFigures()],
  };
}

/** The results of external calls are assumed to go into a SQL database that the consumer already has. */
function sharesDatabase({ profile }: DesignContext, design: Design): boolean {
  const { table, medium } = footprintOf(profile, design);
  return table === 'call-results' && medium === 'disk';
}
