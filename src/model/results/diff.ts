import type { Unit } from '../../units/index.ts';
import type { Figure } from '../formula/figure.ts';
import type { Profile, ResolvedInput } from '../inputs/profile.ts';
import type { Acceptance } from './finding.ts';
import type { Protection, ProtectionSummary } from './protection.ts';
import { type Headline, type HeadlineFigures } from './headline.ts';

/** A metric of one of the compared plans. The unit is absent if this version of the tool does not know it. */
export interface SnapshotFigure extends Pick<Figure, 'bound' | 'grows'> {
  readonly value: number;
  readonly unit?: Unit;
  readonly label: string;
}

export interface SnapshotFinding {
  readonly rule: string;
  readonly level: string;
  readonly message: string;
  readonly advice?: string;
}

/** An entry under `accept` in a profile, with the finding that it matches. */
export type SnapshotAcceptance = Acceptance<SnapshotFinding>;

export interface SnapshotRecommendation {
  readonly design: string;
  /** The ids of the mechanisms that the design is combined with, such as `idempotent-producer`. */
  readonly parts: readonly string[];
  readonly name: string;
}

/** One of the two plans in a diff. It was either computed from a profile or read from a saved plan. */
export interface PlanSnapshot {
  /** The argument of `diff` that named this plan. */
  readonly name: string;
  /** The version of the tool that saved the plan; absent for a plan that was computed from a profile. */
  readonly savedBy?: string;
  readonly profile: Profile;
  readonly figures: ReadonlyMap<string, SnapshotFigure>;
  readonly recommendation: SnapshotRecommendation;
  /** The name of the design that size and cost describe; by default, the recommended one. */
  readonly selected?: string;
  /** The name and main metrics of the design; absent for a saved plan with a design that this version does not know. */
  readonly headline?: Headline;
  /** The metrics that budgets refer to by short names, such as `size`. */
  readonly results?: HeadlineFigures;
  readonly findings: readonly SnapshotFinding[];
  readonly accepted?: readonly SnapshotAcceptance[];
  /** How well the design protects the effect; absent for a saved plan whose inputs this version cannot plan. */
  readonly protection?: Protection;
}

/**
 * An input whose value differs between the old plan (`base`) and the new plan (`head`). Either is absent if the input
 * is not set or does not apply in that plan.
 */
export interface InputChange {
  readonly path: string;
  readonly base?: ResolvedInput;
  readonly head?: ResolvedInput;
  /** False if the change only follows from another one, as when naming another system changes its defaults. */
  readonly isEdit: boolean;
  /** Where the value was edited. Present only in `ProfileChange.inputs`, for a value from configuration files. */
  readonly edit?: SettingEdit;
}

/**
 * Where a setting was edited, which may be a file that defines a variable for it. `line` is absent for a deleted line.
 */
export interface SettingEdit {
  readonly setting: string;
  readonly file: string;
  readonly line?: number;
}

/** An edit to the configuration that the plans do not reflect. */
export interface UnseenEdit extends SettingEdit {
  /**
   * - `unread`: the planner cannot read the value of the setting.
   * - `hidden`: a value stated in the profile overrides the setting.
   * - `removed-path`: the profile no longer lists `file` under `from`, the key that names its configuration files.
   */
  readonly kind: 'unread' | 'hidden' | 'removed-path';
  /** For `hidden`: the overriding input. `base` and `head` are then the setting's old and new value. */
  readonly input?: string;
  readonly base?: string;
  readonly head?: string;
}

/** A metric with its value in the old plan (`base`) and in the new plan (`head`). */
export interface FigureChange {
  readonly id: string;
  readonly label: string;
  readonly unit?: Unit;
  readonly base?: number;
  readonly head?: number;
  /** `head` minus `base`, in `unit`; absent if either is absent. */
  readonly absolute?: number;
  /** `absolute` as a fraction of `base`; absent if `base` is 0. */
  readonly relative?: number;
}

/**
 * Why the recommendation changed.
 * - `alone`: the change to any one of `inputs` is enough.
 * - `needed`: the change to each of `inputs` is necessary.
 * - `together`: the changes to `inputs` cause it in combination.
 * - `tool`: this tool has changed since the plan was saved.
 */
export interface RecommendationCause {
  readonly kind: 'alone' | 'needed' | 'together' | 'tool';
  readonly inputs: readonly string[];
}

/** The differences between an old plan (`base`) and a new plan (`head`). */
export interface PlanDiff {
  readonly base: PlanSnapshot;
  readonly head: PlanSnapshot;
  readonly inputs: readonly InputChange[];
  readonly figures: readonly FigureChange[];
  readonly findings: {
    /** Findings that only the new plan has. */
    readonly came: readonly SnapshotFinding[];
    /** Findings that only the old plan has. */
    readonly went: readonly SnapshotFinding[];
    /** The number of findings that both plans have. */
    readonly stayed: number;
  };
  /** Absent when the recommendation did not change. */
  readonly cause?: RecommendationCause;
}

/** The design of one version of a profile, with its peak size in bytes and its cost in USD per month. */
export interface DesignSummary {
  readonly design?: string;
  readonly headline?: Headline;
  readonly bytes?: number;
  readonly monthlyCost?: number;
  /** The cost that reports show first. It is the same cost metric for both versions, so that they can be compared. */
  readonly headlineCost?: number;
  readonly protection?: ProtectionSummary;
}

/** A summary of how one profile changed. It holds neither plan, so that the changes of many profiles fit in memory. */
export interface ProfileChange {
  readonly profile: string;
  /** A profile whose baseline is invalid counts as added. */
  readonly status: 'added' | 'changed' | 'removed';
  /** The path of the baseline profile, if it differs from `profile`. */
  readonly renamedFrom?: string;
  readonly findings: Pick<PlanDiff['findings'], 'came' | 'went'>;
  /** The newly accepted findings: the baseline did not accept them, or gave another reason. */
  readonly accepted: readonly SnapshotAcceptance[];
  /** The changed inputs; empty for an added or removed profile. */
  readonly inputs: readonly InputChange[];
  /** The configuration edits that the plans do not reflect; absent if there are none. */
  readonly unseen?: readonly UnseenEdit[];
  /** Whether the two versions use price files with different contents. */
  readonly pricesChanged: boolean;
  readonly base?: DesignSummary;
  readonly head?: DesignSummary;
}
