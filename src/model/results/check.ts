import type { Unit } from '../../units/index.ts';
import type { Origin, ResolvedInput } from '../inputs/profile.ts';
import type { DesignId } from '../inputs/system.ts';
import type { ProfileChange, SnapshotAcceptance } from './diff.ts';
import type { Level } from './finding.ts';
import type { ProtectionSummary } from './protection.ts';
import { type Headline, type HeadlineFigures, type PlanSummary } from './headline.ts';
import type { IgnoredQueue } from '../inputs/profile.ts';

export type BudgetLevel = Exclude<Level, 'info'>;

/**
 * - `broken`: the budget is exceeded.
 * - `unknown`: the budget cannot be computed. This fails like `broken`.
 * - `new`: the budget compares with a baseline that does not have this profile yet. This passes.
 */
export type BudgetOutcome = 'met' | 'broken' | 'unknown' | 'new';

/**
 * The value of one side of a budget's comparison. The unit is absent for an unsupported dimension, such as bytes times
 * rows.
 */
export interface BudgetAmount {
  readonly value: number;
  readonly unit?: Unit;
}

/** The result of checking one budget, such as `size <= 50 GB`, against a plan. */
export interface BudgetVerdict {
  /** The budget as it was written. A limit relative to a baseline reads `inbox.bytes <= baseline + 10%`. */
  readonly expression: string;
  readonly level: BudgetLevel;
  readonly outcome: BudgetOutcome;
  /** The author's reason for the budget. */
  readonly message?: string;
  readonly origin: Origin;
  /** The ids of the metrics that the expression reads. */
  readonly figures: readonly string[];
  /** The left side of the comparison; absent if it cannot be computed. */
  readonly measured?: BudgetAmount;
  /** The right side of the comparison. */
  readonly limit?: BudgetAmount;
  /** The value of the measured expression in the baseline plan. */
  readonly baseline?: BudgetAmount;
  /** Why the outcome is unknown or new. */
  readonly reason?: string;
  /** A fix for an exceeded budget, and remarks where the outcome alone would mislead. */
  readonly note?: string;
}

/** The results of all budgets of one plan. */
export interface Gate {
  readonly budgets: readonly BudgetVerdict[];
  /** Inherited budgets that the profile replaced with its own, and would exceed. They do not fail the check. */
  readonly replaced?: readonly BudgetVerdict[];
  /** The most severe level among the budgets that fail. */
  readonly worst?: BudgetLevel;
}

/** The metrics that `check` reports for each profile, with their units. A fleet is the set of profiles in one run. */
export const fleetFigures = {
  'duplicates.total': 'msg/day',
  'inbox.rows': 'row',
  'inbox.bytes': 'B',
  'inbox.insertsPerSecond': 'row/s',
  'inbox.deletesPerSecond': 'row/s',
  'window.coverage': '1',
  'cost.monthly': 'USD',
  'provision.dataBytes': 'B',
  'provision.writesPerSecond': 'row/s',
} as const satisfies Record<string, Unit>;

export type FleetFigure = keyof typeof fleetFigures;

/** The metrics in `fleetFigures` that can be summed over profiles. */
export const summedFigures = [
  'duplicates.total',
  'inbox.rows',
  'inbox.bytes',
  'inbox.insertsPerSecond',
  'inbox.deletesPerSecond',
  'provision.dataBytes',
  'provision.writesPerSecond',
] as const satisfies readonly FleetFigure[];

export interface FilePlace {
  readonly file: string;
  readonly line?: number;
  readonly column?: number;
}

export interface FleetFinding {
  readonly rule: string;
  readonly level: Level;
  readonly message: string;
  readonly advice?: string;
  readonly place?: FilePlace;
  /** Whether this finding fails the check under `--fail-on`. */
  readonly refused: boolean;
}

export interface FleetAcceptance extends SnapshotAcceptance {
  readonly place?: FilePlace;
}

export interface FleetBudget extends BudgetVerdict {
  readonly place?: FilePlace;
  /** Whether this budget fails the check. */
  readonly refused: boolean;
}

/** An error that prevents a profile from being planned. */
export interface FleetFault {
  /** The location as the error report prints it: `service.yaml:4:15 workload.throughput`. */
  readonly at: string;
  readonly message: string;
  readonly place: FilePlace;
}

/** The most severe result of one profile. `error` means that the profile cannot be planned. */
export type FleetStatus = 'ok' | 'warning' | 'failure' | 'error';

/** From the best to the worst. */
export const fleetStatuses: readonly FleetStatus[] = ['ok', 'warning', 'failure', 'error'];

/** The recommended design of one profile, with the storage and writes that it adds. */
export interface FleetRecommendation {
  readonly design: DesignId;
  /** The ids of the mechanisms that the design is combined with, such as `idempotent-producer`. */
  readonly parts: readonly string[];
  readonly name: string;
  readonly rows?: number;
  readonly bytes?: number;
  readonly writesPerSecond?: number;
}

/** The result of `check` for one profile. */
export interface FleetRow {
  /** The file, or `preset:NAME`. */
  readonly profile: string;
  /** The file followed by `#NAME`, which identifies one of several queues or consumers in its configuration. */
  readonly subject?: string;
  readonly name?: string;
  readonly summary: PlanSummary;
  readonly status: FleetStatus;
  /** Whether no finding, budget or error of this profile fails the check. */
  readonly passes: boolean;
  /** `Plan.verdict.safe`; absent if the profile cannot be planned. */
  readonly safe?: boolean;
  /** The metrics, in the units of `fleetFigures`. A metric that does not apply is absent. */
  readonly figures: Readonly<Partial<Record<FleetFigure, number>>>;
  /** The name and the main metrics of the design, as reports print them. */
  readonly headline?: Headline;
  /** The metrics of `summary`, with their units. */
  readonly results?: HeadlineFigures;
  /** The number of database shards, if more than one. Disk, RAM, vCPUs and IOPS are then given per shard. */
  readonly shards?: number;
  /** The cost that reports show first, in USD per month; absent if it is unknown. */
  readonly headlineCost?: number;
  /** The metrics that are only lower bounds, because the rate of a cause of duplicates is not set. */
  readonly atLeast?: readonly FleetFigure[];
  readonly recommendation?: FleetRecommendation;
  /** The design that `provision.*`, cost and findings describe: the stated design, or else the recommended one. */
  readonly selected?: Pick<FleetRecommendation, 'design' | 'parts' | 'name'>;
  readonly protection?: ProtectionSummary;
  /**
   * The inputs that the planner chose because the profile omits them, out of `design`, `inbox.window`, the batch size
   * and the shard count. The deployed service may use other values.
   */
  readonly unpinned?: readonly string[];
  readonly findings: readonly FleetFinding[];
  readonly accepted?: readonly FleetAcceptance[];
  readonly budgets: readonly FleetBudget[];
  readonly replacedBudgets?: readonly BudgetVerdict[];
  readonly ignoredQueues?: readonly IgnoredQueue[];
  /** The errors that prevented planning. */
  readonly faults: readonly FleetFault[];
}

/** The metrics summed over all profiles that could be planned, and counts by status, level and outcome. */
export interface FleetTotals {
  readonly profiles: number;
  readonly passing: number;
  readonly statuses: Readonly<Record<FleetStatus, number>>;
  readonly figures: Readonly<Partial<Record<FleetFigure, number>>>;
  readonly headlineCost?: number;
  readonly recommended: { readonly bytes: number; readonly writesPerSecond: number };
  readonly findings: Readonly<Record<Level, number>>;
  readonly budgets: Readonly<Record<BudgetOutcome, number>>;
}

/**
 * A change to one budget. `replaced`: the new budget limits the same metric, but cannot be compared with the old one.
 */
export interface BudgetChange {
  /** The profile, or the file given with `--budgets`, that holds the budget. */
  readonly file: string;
  readonly kind: 'deleted' | 'weakened' | 'replaced' | 'tightened' | 'added' | 'reworded';
  /** The budget before the change. */
  readonly base?: Pick<BudgetVerdict, 'expression' | 'level'>;
  /** The budget after the change. */
  readonly head?: Pick<BudgetVerdict, 'expression' | 'level'>;
}

/**
 * One edit that a fix needs. `set` gives an input a value; `restore` and `remove` undo an edit made since the baseline.
 */
export interface FixStep {
  readonly kind: 'set' | 'restore' | 'remove';
  readonly path: string;
  /** The key under which a profile file states the input at `path`. */
  readonly key: string;
  readonly value?: ResolvedInput['value'];
  /** The edit as an instruction, if the value comes from a setting in the service's configuration files. */
  readonly text?: string;
  /** The location of that setting, if the value comes from a single line. */
  readonly place?: string;
}

/** The findings that one fix removes. */
export interface Cause {
  readonly rules: readonly string[];
  readonly fix: readonly FixStep[];
  /** The edits to configuration files that could be reverted instead, if `fix` changes something else. */
  readonly alternative: readonly FixStep[];
  /** Notes on the values that the comparison took from the baseline instead of the changed profile. */
  readonly notes: readonly string[];
}

/** A changed profile with the result of its check. `row` is absent if the profile was removed. */
export interface CheckedChange extends ProfileChange {
  readonly row?: FleetRow;
  readonly causes?: readonly Cause[];
}

/** The result of `check` for all profiles. */
export interface Fleet {
  readonly rows: readonly FleetRow[];
  readonly totals: FleetTotals;
  /** Present with a baseline: the profiles that differ from it. */
  readonly changes?: readonly CheckedChange[];
  readonly budgetChanges?: readonly BudgetChange[];
  /** Present with a baseline: whether the change affects any plan or budget. */
  readonly differs?: boolean;
  /** Edited configuration files that belong to an environment that no profile selects. */
  readonly unselected?: readonly string[];
}

/** The result of `diff` for two directories: `base` is the old one, and `head` the new one. */
export interface DirectoryDiff {
  readonly base: string;
  readonly head: string;
  readonly changes: readonly ProfileChange[];
  /** The number of profiles without a change. */
  readonly unchanged: number;
  readonly faults: readonly FleetFault[];
}
