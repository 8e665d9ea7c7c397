import type { RuleId } from '../../generated/ids.ts';
import type { DesignContext } from '../designs/design.ts';
import { readerOf } from '../evaluation/input-values.ts';
import type { InputPath, QuantityPath } from '../inputs/index.ts';
import type { TableSpec } from '../tables/table.ts';

/** The ids of one or more metrics or inputs. */
export type Terms = readonly [string, ...string[]];

/** A new value for a numeric input that is enough to make a check pass. */
export interface Change {
  readonly input: string;
  /** In the base unit of the input. */
  readonly value: number;
  /** Other inputs that change as a result, by path. For example, a larger transaction takes longer. */
  readonly with?: Readonly<Record<string, number>>;
  /** A phrase such as `150 messages per transaction`. */
  readonly text: string;
}

/** Like `Change`, for an input whose value is one of several words, or a boolean. */
export interface Choice extends Omit<Change, 'value' | 'with'> {
  readonly value: string | boolean;
  /** Other inputs that must be set as well, by path. */
  readonly with?: Readonly<Record<string, string>>;
}

/** Both numbers have the same base unit. */
export interface CheckOutcome {
  readonly rule: string;
  readonly needed: number;
  readonly available: number;
  readonly exceeded: boolean;
}

type Measure = (context: DesignContext) => number;

/**
 * Compares what a design needs with an available capacity. One check supplies the finding, the plan's `feasible` flag,
 * the reason for rejecting the design, the threshold and the suggested fixes.
 */
export interface Check {
  /** The rule that reports an exceeded capacity. */
  readonly rule: RuleId;
  /**
   * The metrics that add up to the need, or a function that computes it. If the first metric is absent, the need is
   * unknown. Any other absent metric counts as 0.
   */
  readonly needed: Terms | Measure;
  /**
   * The metrics and inputs that a `needed` function reads, if they are few. Listing them speeds up the search for a
   * threshold.
   */
  readonly reads?: Terms;
  /** The metric or input with the capacity, or a fixed limit, in the same unit. */
  readonly available: string | number;
  /** Running exactly at capacity fails too, because a backlog never drains. */
  readonly needsHeadroom?: true;
  /** Exceeding the capacity slows the design down or repeats a few messages, but leaves the design feasible. */
  readonly isAdvisory?: true | ((context: DesignContext) => boolean);
  /** The rules that report further consequences of exceeding the capacity. */
  readonly related?: readonly RuleId[] | undefined;
  /** The rule of a weaker check, whose finding is omitted if this check fails. */
  readonly implies?: RuleId;
  /** The table that the check is about, if any. */
  readonly table?: TableSpec;
  /** A template: a clause that states the problem. */
  readonly problem: (context: DesignContext) => string;
  /** `problem` without its opening clause about the peak rate, for a message that has already given that rate. */
  readonly briefProblem?: string;
  /** For an unknown capacity: the input that would state it, and a template for the summary's "Safe if" list. */
  readonly ifUnknown?: { readonly input: InputPath; readonly limit: string };
  /** The inputs that raise the capacity. */
  readonly raisedBy: readonly QuantityPath[];
  /** The input of `raisedBy` that is suggested only if no other fix works. */
  readonly lastResort?: QuantityPath;
  /** Inputs to suggest instead of `raisedBy`, if the profile's inbox or outbox library has settings for them. */
  readonly raisedInLibrary?: readonly QuantityPath[];
  /** Values of choice or boolean inputs that may make the check pass. Each is tested before it is suggested. */
  readonly switches?: readonly (Choice & { readonly input: InputPath })[];
  /** Computes a fix directly, such as a larger machine. If that fix works, more shards are not suggested. */
  readonly resize?: (context: DesignContext) => Change | undefined;
  /** A further ratio that a fix must bring to 1 or less, such as utilization divided by target utilization. */
  readonly goal?: Measure;
  /** The inputs to find a threshold for, with templates for when the finding appears and for when it clears. */
  readonly threshold?: { readonly inputs: readonly QuantityPath[]; readonly appears: string; readonly clears: string };
}

/** The metrics that add up to the need. Empty if a function computes the need. */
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
