import type { Unit } from '../../units/index.ts';
import type { Origin } from '../inputs/profile.ts';
import type { DesignId } from '../inputs/system.ts';
import type { Level } from './finding.ts';

/** How much a budget matters when it is broken. */
export type BudgetLevel = Exclude<Level, 'info'>;

/**
 * What became of a budget. `unknown` is as bad as `broken`: a figure that does not apply, or a baseline that is missing,
 * never passes. `new` is a profile that the baseline does not have yet: there is nothing to compare it with.
 */
export type BudgetOutcome = 'met' | 'broken' | 'unknown' | 'new';

/** A number that a budget came to. The unit is absent where none of ours says what it is, such as bytes times rows. */
export interface Measured {
  readonly value: number;
  readonly unit?: Unit;
}

/** One budget held against one plan. */
export interface BudgetVerdict {
  /** As it was written; with a limit against a baseline, `inbox.bytes <= baseline + 10%`. */
  readonly expression: string;
  readonly level: BudgetLevel;
  readonly outcome: BudgetOutcome;
  /** The author's reason for the budget. */
  readonly message?: string;
  /** Where it was written. */
  readonly origin: Origin;
  /** The figures that it reads. */
  readonly figures: readonly string[];
  /** What stands before the comparison sign; absent when it cannot be computed. */
  readonly measured?: Measured;
  /** What stands after it. */
  readonly limit?: Measured;
  /** The same expression in the baseline plan. */
  readonly baseline?: Measured;
  /** Why the outcome is unknown or new. */
  readonly reason?: string;
}

/** The budgets of one plan, beside the plan itself. */
export interface Gate {
  readonly budgets: readonly BudgetVerdict[];
  /** The gravest level of a budget that does not hold; absent when all do. */
  readonly worst?: BudgetLevel;
}

/** The figures that a row of the fleet keeps of its plan, with their units. */
export const fleetFigures = {
  'duplicates.total': 'msg/day',
  'inbox.rows': 'row',
  'inbox.bytes': 'B',
  'inbox.insertsPerSecond': 'row/s',
  'inbox.deletesPerSecond': 'row/s',
  'window.coverage': '1',
  'cost.monthly': 'USD',
} as const satisfies Record<string, Unit>;

/** The id of one of them. */
export type FleetFigure = keyof typeof fleetFigures;

/** Those that can be added up over profiles. */
export const summedFigures = [
  'duplicates.total',
  'inbox.rows',
  'inbox.bytes',
  'inbox.insertsPerSecond',
  'inbox.deletesPerSecond',
] as const satisfies readonly FleetFigure[];

/** A line of a file that an annotation points at. */
export interface FilePlace {
  readonly file: string;
  readonly line?: number;
  readonly column?: number;
}

/** A finding of one plan, its numbers filled in. */
export interface FleetFinding {
  readonly rule: string;
  readonly level: Level;
  readonly message: string;
  readonly place?: FilePlace;
  /** `--fail-on` does not accept it. */
  readonly refused: boolean;
}

/** A budget of one plan. */
export interface FleetBudget extends BudgetVerdict {
  readonly place?: FilePlace;
  readonly refused: boolean;
}

/** Something wrong with a profile, so that it has no plan. */
export interface FleetFault {
  /** As the message begins: `service.yaml:4:15 workload.throughput`. */
  readonly at: string;
  readonly message: string;
  readonly place: FilePlace;
}

/** The worst that one profile has: `error` is a profile that cannot be planned. */
export type FleetStatus = 'ok' | 'warning' | 'failure' | 'error';

/** From the best to the worst. */
export const fleetStatuses: readonly FleetStatus[] = ['ok', 'warning', 'failure', 'error'];

/** The recommended design of one plan, with the state that it keeps. */
export interface FleetRecommendation {
  readonly design: DesignId;
  readonly parts: readonly string[];
  readonly name: string;
  readonly rows?: number;
  readonly bytes?: number;
  readonly writesPerSecond?: number;
}

/** What a check keeps of one profile; the plan itself is let go. */
export interface FleetRow {
  /** The file, or `preset:NAME`. */
  readonly profile: string;
  readonly name?: string;
  readonly status: FleetStatus;
  /** Nothing in it makes the run fail. */
  readonly passes: boolean;
  /** In the units of `fleetFigures`; one that does not apply is absent. */
  readonly figures: Readonly<Partial<Record<FleetFigure, number>>>;
  /** The figures that are higher than they say: a cause that can occur here has no rate. */
  readonly atLeast?: readonly FleetFigure[];
  readonly recommendation?: FleetRecommendation;
  readonly findings: readonly FleetFinding[];
  readonly budgets: readonly FleetBudget[];
  readonly faults: readonly FleetFault[];
}

/** The sums over all profiles that could be planned, and how many there are of each kind. */
export interface FleetTotals {
  readonly profiles: number;
  readonly passing: number;
  readonly statuses: Readonly<Record<FleetStatus, number>>;
  readonly figures: Readonly<Partial<Record<FleetFigure, number>>>;
  readonly recommended: { readonly bytes: number; readonly writesPerSecond: number };
  readonly findings: Readonly<Record<Level, number>>;
  readonly budgets: Readonly<Record<BudgetOutcome, number>>;
}

/** Many profiles planned at once. */
export interface Fleet {
  readonly rows: readonly FleetRow[];
  readonly totals: FleetTotals;
}
