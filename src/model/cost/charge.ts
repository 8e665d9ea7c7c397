import type { Unit } from '../../units/index.ts';
import type { Declarations, FigureDeclaration } from '../formula/figure.ts';
import type { Component } from '../results/cost.ts';

/** One line of a bill: quantity × unit price. */
export interface Charge {
  readonly label: string;
  /** An expression for the units billed per month. */
  readonly quantity: string;
  readonly unit: string;
  /** The metric with the unit price. */
  readonly price: string;
  readonly note: string;
}

/** The suffixes of the `cost.usage*` metrics: the monthly estimate, and the low and high ends of its range. */
export const usageEnds = ['Monthly', 'Low', 'High'] as const;

export type UsageEnd = (typeof usageEnds)[number];

/** How a cloud service bills: a charge for each cost component, and any further metrics that the charges need. */
export interface Billing extends Readonly<Partial<Record<Component, Charge>>> {
  readonly figures?: Declarations;
  /** An expression for the whole bill, including the database's existing workload. Defaults to `cost.monthly`. */
  readonly total?: string;
  /** An expression for the cost if any fraction of an instance could be bought. Defaults to `cost.monthly`. */
  readonly usage?: (end: UsageEnd) => string;
}

export function declareCost(label: string, unit: Unit, expression: string, note: string): FigureDeclaration {
  return { label, unit, expression, note, source: 'docs/cost.md#billing-rules' };
}

export const dataGiB = 'provision.dataBytes / billing.gibibyte';
// The storage and operations that the database already has without dedup. `either(x, 0)` is 0 if x is unknown.
export const existingGiB = 'either(cost.existing.storage / billing.gibibyte, 0)';
export const existingOperations = 'either(cost.existing.operations, 0)';
export const millionsPerMonth = (perSecond: string): string => `${perSecond} * 3600 * billing.hours / 1000000`;

/** An expression for quantity × price that is 0, not unknown, if the quantity is 0 and the price is unknown. */
export const chargeFor = (quantity: string, price: string): string =>
  `${quantity} * (${quantity} > 0 ? ${price} : either(${price}, billing.free))`;

export const usedStorage: Charge = {
  label: 'Storage',
  quantity: dataGiB,
  unit: 'GiB-months',
  price: 'price.storage',
  note: 'Storage is billed once, by use, so it needs no headroom.',
};
