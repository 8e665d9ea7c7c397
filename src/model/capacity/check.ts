import type { RuleId } from '../../generated/ids.ts';
import type { DesignContext } from '../designs/design.ts';
import { readerOf } from '../evaluation/input-values.ts';
import type { InputPath, QuantityPath } from '../inputs/index.ts';
import type { Change, CheckOutcome, Choice } from '../results/plan.ts';
import type { TableSpec } from '../tables/table.ts';

export type Terms = readonly [string, ...string[]];

type Measure = (context: DesignContext) => number;

/** A need compared with a capacity. The finding, `feasible`, the rejection, the threshold and the remedy all come from it. */
export interface Check {
  /** The rule that reports it. */
  readonly rule: RuleId;
  /** The metrics that add up to the need, which is unknown without the first, or a function that computes it. */
  readonly needed: Terms | Measure;
  /** The metrics and inputs of a computed need, if they are few. That speeds up the search for a threshold. */
  readonly reads?: Terms;
  /** The metric or input with the capacity, or a fixed limit, in the same unit. */
  readonly available: string | number;
  /** Running exactly at capacity fails too, because a backlog never drains. */
  readonly needsHeadroom?: true;
  /** Exceeding it slows a design down or repeats a few messages, but leaves it feasible. */
  readonly isAdvisory?: true | ((context: DesignContext) => boolean);
  /** The rules that report its further consequences. */
  readonly related?: readonly RuleId[] | undefined;
  /** The rule of a weaker check, which need not be reported as well. */
  readonly implies?: RuleId;
  readonly table?: TableSpec;
  /** A template: a clause that states the problem. */
  readonly problem: (context: DesignContext) => string;
  /** The same without the peak, for a text that has given it already. */
  readonly briefProblem?: string;
  /** The input with the capacity, and a template for "Safe if" while it is not set. */
  readonly ifUnknown?: { readonly input: InputPath; readonly limit: string };
  /** The inputs that raise the capacity. */
  readonly raisedBy: readonly QuantityPath[];
  /** The inputs that take their place if the library of the profile has settings for them. */
  readonly raisedInLibrary?: readonly QuantityPath[];
  /** The choices that may remove the limit. */
  readonly switches?: readonly (Omit<Choice, 'limit'> & { readonly input: InputPath })[];
  /** A change that is computed instead of searched for, such as a larger machine. It takes the place of shards. */
  readonly resize?: (context: DesignContext) => Omit<Change, 'limit'> | undefined;
  /** A remedy must also bring this to 1 or less. */
  readonly goal?: Measure;
  /** The inputs to find a threshold for, and a template for each side of it. */
  readonly threshold?: { readonly inputs: readonly QuantityPath[]; readonly appears: string; readonly clears: string };
}

/** The metrics of the need. One that is computed has none. */
export const listNeeded = ({ needed }: Check): readonly string[] => (typeof needed === 'function' ? [] : needed);

function readNeed(context: DesignContext, { needed }: Check): number {
  if (typeof needed === 'function') return needed(context);
  const read = readerOf(context);
  return needed.reduce((sum, id, index) => sum + (index === 0 || Number.isFinite(read(id)) ? read(id) : 0), 0);
}

/** Undefined if the need or the capacity is unknown. */
export function runCheck(context: DesignContext, check: Check): CheckOutcome | undefined {
  const available = typeof check.available === 'number' ? check.available : readerOf(context)(check.available);
  const needed = Number.isNaN(available) ? available : readNeed(context, check);
  if (Number.isNaN(needed)) return undefined;
  // A capacity is a quotient, which rounding can put just above an equal need.
  const exceeded = needed > (check.needsHeadroom === true ? available * (1 - 4 * Number.EPSILON) : available);
  return { rule: check.rule, needed, available, exceeded };
}

export const isExceeded = (context: DesignContext, check: Check): boolean =>
  runCheck(context, check)?.exceeded === true;

export const makesInfeasible = (context: DesignContext, check: Check): boolean =>
  check.isAdvisory !== true && isExceeded(context, check) && check.isAdvisory?.(context) !== true;
