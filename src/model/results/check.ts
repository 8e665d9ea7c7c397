import type { Unit } from '../../units/index.ts';
import type { Origin, ResolvedInput } from '../inputs/profile.ts';
import type { DesignId } from '../inputs/system.ts';
import type { ProfileChange, SnapshotAcceptance } from './diff.ts';
import type { Level } from './finding.ts';
import type { ProtectionSummary } from './protection.ts';
import { type Headline, type HeadlineFigures, type PlanSummary } from './headline.ts';
import type { IgnoredQueue } from '../inputs/profile.ts';

export type BudgetLevel = Exclude<Level, 'info'>;

/** `unknown` fails like `broken`. `new` passes: the baseline does not have this profile yet. */
export type BudgetOutcome = 'met' | 'broken' | 'unknown' | 'new';

/** One side of a budget. The unit is absent for an unsupported dimension, such as bytes times rows. */
export interface Measured {
  readonly value: number;
  readonly unit?: Unit;
}

export interface BudgetVerdict {
  /** As it was written; with a limit against a baseline, `inbox.bytes <= baseline + 10%`. */
  readonly expression: string;
  readonly level: BudgetLevel;
  readonly outcome: BudgetOutcome;
  /** The author's reason for the budget. */
  readonly message?: string;
  readonly origin: Origin;
  readonly figures: readonly string[];
  /** The left side; absent if it cannot be computed. */
  readonly measured?: Measured;
  /** The right side. */
  readonly limit?: Measured;
  /** The same expression in the baseline plan. */
  readonly baseline?: Measured;
  /** Why the outcome is unknown or new. */
  readonly reason?: string;
  /** A fix for an exceeded budget, and remarks where the outcome alone would mislead. */
  readonly note?: string;
}

export interface Gate {
  readonly budgets: readonly BudgetVerdict[];
  /** Inherited budgets that the profile replaced and exceeds. They fail nothing. */
  readonly replaced?: readonly BudgetVerdict[];
  /** The most severe level among the budgets that fail. */
  readonly worst?: BudgetLevel;
}

/** The metrics that `check` reports for each profile. */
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

/** Those that can be added up over profiles. */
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
  /** `--fail-on` does not accept it. */
  readonly refused: boolean;
}

export interface FleetAcceptance extends SnapshotAcceptance {
  readonly place?: FilePlace;
}

export interface FleetBudget extends BudgetVerdict {
  readonly place?: FilePlace;
  readonly refused: boolean;
}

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

export interface FleetRecommendation {
  readonly design: DesignId;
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
  /** The file with `#NAME`, if its configuration has several queues or consumers. */
  readonly subject?: string;
  readonly name?: string;
  readonly summary: PlanSummary;
  readonly status: FleetStatus;
  /** Nothing in it makes the run fail. */
  readonly passes: boolean;
  /** As in the verdict of its plan, if it has one. */
  readonly safe?: boolean;
  /** In the units of `fleetFigures`; one that does not apply is absent. */
  readonly figures: Readonly<Partial<Record<FleetFigure, number>>>;
  readonly headline?: Headline;
  /** The figures of `summary`, with their units. */
  readonly results?: HeadlineFigures;
  /** Present if there are several. Disk, RAM, vCPUs and IOPS are then those of one shard. */
  readonly shards?: number;
  /** The price that a report leads with, in USD per month; absent if it is unknown. */
  readonly headlineCost?: number;
  /** The metrics that are lower bounds, because a cause has no rate. */
  readonly atLeast?: readonly FleetFigure[];
  readonly recommendation?: FleetRecommendation;
  /** The design that `provision.*`, cost and findings describe: the user's own if stated, otherwise the recommended one. */
  readonly selected?: Pick<FleetRecommendation, 'design' | 'parts' | 'name'>;
  readonly protection?: ProtectionSummary;
  /** Which of the design, the window, the batch size and the shards the planner chose, because the profile does not say what runs. */
  readonly unpinned?: readonly string[];
  readonly findings: readonly FleetFinding[];
  readonly accepted?: readonly FleetAcceptance[];
  readonly budgets: readonly FleetBudget[];
  readonly replacedBudgets?: readonly BudgetVerdict[];
  readonly ignoredQueues?: readonly IgnoredQueue[];
  readonly faults: readonly FleetFault[];
}

/** The sums over all profiles that could be planned, and how many there are of each kind. */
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

/** An edit of one budget. A `replaced` one limits the same metric in a way that cannot be compared. */
export interface BudgetChange {
  /** A profile, or the file of `--budgets`. */
  readonly file: string;
  readonly kind: 'deleted' | 'weakened' | 'replaced' | 'tightened' | 'added' | 'reworded';
  readonly base?: Pick<BudgetVerdict, 'expression' | 'level'>;
  readonly head?: Pick<BudgetVerdict, 'expression' | 'level'>;
}

/** One edit of a fix. `restore` and `remove` undo an edit of the change. */
export interface FixStep {
  readonly kind: 'set' | 'restore' | 'remove';
  readonly path: string;
  /** Its key in a profile. */
  readonly key: string;
  readonly value?: ResolvedInput['value'];
  /** The instruction, if the value comes from a native setting. */
  readonly text?: string;
  /** The line of that setting, if it is a single one. */
  readonly place?: string;
}

/** The findings that one fix removes. */
export interface Cause {
  readonly rules: readonly string[];
  readonly fix: readonly FixStep[];
  /** The edits of configuration files to undo instead, if the fix changes something else. */
  readonly alternative: readonly FixStep[];
  /** What the comparison took from the baseline instead of the profile. */
  readonly notes: readonly string[];
}

/** A change with the result of its check, unless the profile was removed. */
export interface CheckedChange extends ProfileChange {
  readonly row?: FleetRow;
  readonly causes?: readonly Cause[];
}

export interface Fleet {
  readonly rows: readonly FleetRow[];
  readonly totals: FleetTotals;
  /** Present with a baseline: the profiles that differ from it. */
  readonly changes?: readonly CheckedChange[];
  readonly budgetChanges?: readonly BudgetChange[];
  /** Present with a baseline: whether the change affects any plan or budget. */
  readonly differs?: boolean;
  /** The edited files of environments that no profile selects. */
  readonly unselected?: readonly string[];
}

/** The result of `diff` for two directories. */
export interface DirectoryDiff {
  readonly base: string;
  readonly head: string;
  readonly changes: readonly ProfileChange[];
  readonly unchanged: number;
  readonly faults: readonly FleetFault[];
}
