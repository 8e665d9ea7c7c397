import * as v from 'valibot';
import type { ResolvedInput } from '../inputs/profile.ts';
import { acceptance, type ProfileChange, snapshotFinding } from './diff.ts';
import { count, described, flag, number, type Shape, text, texts, unit } from './fields.ts';
import type { Headline, HeadlineFigures } from './headline.ts';
import { origin } from './origin.ts';
import { protection } from './protection.ts';
import { summary } from './summary.ts';

/** One side of a comparison. The unit is absent for an unsupported dimension, such as bytes times rows. */
export type BudgetAmount = Shape<typeof amount>;

const amount = v.object({ value: number, unit: v.exactOptional(unit) });

/** The result of checking one budget, such as `size <= 50 GB`, against a plan. */
export type BudgetVerdict = Shape<typeof budgetVerdict>;
export type BudgetLevel = BudgetVerdict['level'];
export type BudgetOutcome = BudgetVerdict['outcome'];

export const budgetVerdict = v.object({
  expression: text,
  level: v.picklist(['warning', 'failure']),
  outcome: described(
    v.picklist(['met', 'broken', 'unknown', 'new']),
    'met and new (no baseline yet) pass; broken and unknown (cannot be computed) fail.',
  ),
  message: v.exactOptional(described(text, 'The message configured for the budget.')),
  reason: v.exactOptional(described(text, 'Why the outcome is unknown or new.')),
  note: v.exactOptional(described(text, 'A fix, and remarks where the outcome alone would mislead.')),
  figures: described(texts, 'The ids of the metrics in the expression.'),
  measured: v.exactOptional(described(amount, 'The left side of the comparison.')),
  limit: v.exactOptional(described(amount, 'Its right side.')),
  baseline: v.exactOptional(described(amount, 'The left side in the baseline.')),
  origin,
});

/** The results of all budgets of one plan. */
export interface Gate {
  readonly budgets: readonly BudgetVerdict[];
  /** The most severe level among the budgets that fail. */
  readonly worst?: BudgetLevel;
}

export type FilePlace = Shape<typeof place>;

const place = v.object({ file: text, line: v.exactOptional(count), column: v.exactOptional(count) });

const judged = { place: v.exactOptional(place), refused: described(flag, 'Whether this causes exit code 1.') };

/** An error that prevents a profile from being planned. */
export type FleetFault = Shape<typeof fault>;

export const fault = v.object({
  at: described(text, 'Such as service.yaml:4:15 workload.throughput.'),
  message: text,
  place,
});

export const ignoredQueue = v.object({ kind: text, name: v.exactOptional(text), file: text, line: count });

const gated = v.object({
  source: v.exactOptional(described(text, 'The queue or topic. Absent if the files do not declare it.')),
  consumer: v.exactOptional(text),
  deadLetters: v.exactOptional(described(text, 'The queue that keeps the dead letters.')),
  environment: v.exactOptional(described(text, 'Absent if only the base files apply.')),
  read: described(count, 'The settings whose value is written in the files.'),
  defaults: described(count, "The settings that the files leave at their product's default."),
  notRead: described(texts, 'The settings and files that can matter, but were not read.'),
});

export const checkedProfile = v.object({
  profile: described(text, 'The file, or preset:NAME.'),
  subject: v.exactOptional(
    described(
      text,
      'The link to the file, or the file with #NAME if its configuration has several queues or consumers.',
    ),
  ),
  name: v.exactOptional(text),
  summary,
  status: described(v.picklist(['ok', 'warning', 'failure', 'error']), 'error: it could not be planned.'),
  passes: described(flag, 'Whether no finding, budget or error fails the check.'),
  needsReview: v.exactOptional(
    described(v.literal(true), 'The change edits a setting that was not judged. changes names it under unseen.'),
  ),
  shards: v.exactOptional(
    described(count, 'If there are several. In the summary, disk, ram, vcpus and iops are per shard.'),
  ),
  protection: v.exactOptional(protection),
  gated: v.exactOptional(described(gated, 'What was taken from configuration files, if the profile has any.')),
  unpinned: v.exactOptional(
    described(
      texts,
      'Which of design, inbox.window, inbox.messagesPerTransaction and provision.shards the planner chose, because the profile does not set them.',
    ),
  ),
  findings: v.array(v.object({ ...snapshotFinding.entries, ...judged })),
  accepted: v.exactOptional(v.array(v.object({ ...acceptance.entries, place: judged.place }))),
  budgets: v.array(v.object({ ...budgetVerdict.entries, ...judged })),
  ignoredQueues: v.exactOptional(v.array(ignoredQueue)),
  faults: v.array(fault),
});

/** The result of `check` for one profile. A fleet is the set of profiles in one run. */
export interface FleetRow extends Shape<typeof checkedProfile> {
  /** What text reports print from. It is not in JSON. */
  readonly printed?: {
    /** The full name of the selected design. */
    readonly name: string;
    readonly headline: Headline;
    /** The figures of `summary`, with their units. */
    readonly results: HeadlineFigures;
  };
}

export type FleetStatus = FleetRow['status'];
export type FleetFinding = FleetRow['findings'][number];
export type FleetAcceptance = NonNullable<FleetRow['accepted']>[number];
export type FleetBudget = FleetRow['budgets'][number];

/** The result of a budget on a sum over profiles, such as `totals.size <= 2 TB`. */
export type TotalBudget = Shape<typeof totalBudget>;

export const totalBudget = v.object({
  ...budgetVerdict.entries,
  ...judged,
  sharedFile: v.exactOptional(described(text, 'The file that the profiles inherit the budget from.')),
  profiles: described(texts, 'The profiles in the sum.'),
  contributors: described(
    v.array(v.object({ profile: text, value: number, unit })),
    'The three largest parts of each total. Against a baseline, the three largest increases.',
  ),
  acceptedIn: v.exactOptional(described(text, 'The profile whose new baseline.growth entry lets the budget pass.')),
});

export type FleetTotals = Shape<typeof fleetTotals>;

export const fleetTotals = v.object({
  profiles: count,
  passing: count,
  statuses: v.object({ ok: count, warning: count, failure: count, error: count }),
  findings: v.object({ info: count, warning: count, failure: count }),
  budgets: v.object({ met: count, broken: count, unknown: count, new: count }),
});

const budgetVersion = v.exactOptional(v.pick(budgetVerdict, ['expression', 'level']));

/** An edited budget. */
export type BudgetChange = Shape<typeof budgetChange>;

export const budgetChange = v.object({
  file: described(text, 'The profile, or the file of --budgets.'),
  kind: described(
    v.picklist(['deleted', 'weakened', 'replaced', 'tightened', 'added', 'reworded']),
    'replaced: the two limits cannot be compared. reworded: only the message changed.',
  ),
  base: budgetVersion,
  head: budgetVersion,
});

/**
 * One edit that a fix needs. `set` gives an input a value; `restore` and `remove` undo an edit made since the baseline.
 */
export interface FixStep {
  readonly kind: 'set' | 'restore' | 'remove';
  readonly path: string;
  /** The key under which a profile file states the input at `path`. */
  readonly key: string;
  readonly value?: ResolvedInput['value'];
  /** The profile or shared file that has the edit to undo. */
  readonly file?: string | undefined;
  /** The edit as an instruction, if the value comes from a setting in the service's configuration files. */
  readonly text?: string;
  /** The location of that setting, if the value comes from a single line. */
  readonly place?: string;
}

/** The findings that one fix removes. */
export interface Cause {
  readonly rules: readonly string[];
  /** Empty if no fix is known. */
  readonly fix: readonly FixStep[];
  /** The budgets that the fix would exceed. */
  readonly budgets: readonly BudgetVerdict[];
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
  readonly totalBudgets?: readonly TotalBudget[];
  /** Present with a baseline: the profiles that differ from it. */
  readonly changes?: readonly CheckedChange[];
  readonly budgetChanges?: readonly BudgetChange[];
  /** Present with a baseline: whether the change affects any plan or budget. */
  readonly differs?: boolean;
  /** Edited configuration files that belong to an environment that no profile selects. */
  readonly unselected?: readonly string[];
  /** The files under `extends` that git ignores, which both sides take from the working tree. */
  readonly borrowed?: readonly string[];
  /** The profiles with configuration files whose baseline is a saved plan, which has no record of their text. */
  readonly uncompared?: readonly string[];
}

/** The result of `diff` for two directories. */
export interface DirectoryDiff {
  readonly base: string;
  readonly head: string;
  readonly changes: readonly ProfileChange[];
  /** The number of profiles without a change. */
  readonly unchanged: number;
  readonly faults: readonly FleetFault[];
}
