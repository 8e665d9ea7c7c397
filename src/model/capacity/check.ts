import type { DesignContext } from '../designs/design.ts';
import { readerOf } from '../evaluation/input-values.ts';
import type { QuantityPath } from '../inputs/index.ts';
import type { CheckOutcome } from '../results/plan.ts';
import type { TableSpec } from '../tables/table.ts';

/** A need compared with a capacity. The finding, `feasible`, the rejection, the threshold and the remedy all come from it. */
export interface Check {
  /** The rule that reports it. */
  readonly rule: string;
  /** The metrics that add up to the need. The result is unknown without the first. */
  readonly needed: readonly [string, ...string[]];
  /** The metric or input with the capacity, or a fixed limit, in the same unit. */
  readonly available: string | number;
  /** Running exactly at capacity fails too, because a backlog never drains. */
  readonly needsHeadroom?: true;
  /** Exceeding it slows a design down, but leaves it feasible. */
  readonly isAdvisory?: true;
  readonly table?: TableSpec;
  /** A template: a clause that states the problem. */
  readonly problem: (context: DesignContext) => string;
  /** The inputs that raise the capacity. */
  readonly raisedBy: readonly QuantityPath[];
  /** The inputs to find a threshold for, and a template for each side of it. */
  readonly threshold?: { readonly inputs: readonly QuantityPath[]; readonly appears: string; readonly clears: string };
}

type Reader = (id: string) => number;

export const readNeed = ({ needed }: Check, read: Reader): number =>
  needed.reduce((sum, id, index) => sum + (index === 0 || Number.isFinite(read(id)) ? read(id) : 0), 0);

export const readCapacity = ({ available }: Check, read: Reader): number =>
  typeof available === 'number' ? available : read(available);

/** Undefined if the need or the capacity is unknown. */
export function runCheck(context: DesignContext, check: Check): CheckOutcome | undefined {
  const read = readerOf(context);
  const available = readCapacity(check, read);
  const needed = Number.isNaN(available) ? available : readNeed(check, read);
  if (Number.isNaN(needed)) return undefined;
  const exceeded = needed > available || (check.needsHeadroom === true && needed > 0 && needed === available);
  return { rule: check.rule, needed, available, exceeded };
}

export const isExceeded = (context: DesignContext, check: Check): boolean =>
  runCheck(context, check)?.exceeded === true;

export const makesInfeasible = (context: DesignContext, check: Check): boolean =>
  check.isAdvisory !== true && isExceeded(context, check);
