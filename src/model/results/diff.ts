import type { Unit } from '../../units/index.ts';
import type { Figure } from '../formula/figure.ts';
import type { Profile, ResolvedInput } from '../inputs/profile.ts';
import type { Acceptance } from './finding.ts';
import type { Protection, ProtectionSummary } from './protection.ts';
import { type Headline, type HeadlineFigures } from './headline.ts';

/** A metric on one side of a diff; the unit is absent where this version does not know it. */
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

export type SnapshotAcceptance = Acceptance<SnapshotFinding>;

export interface SnapshotRecommendation {
  readonly design: string;
  readonly parts: readonly string[];
  readonly name: string;
}

/** One side of a diff: a plan made now, or one that was saved. */
export interface PlanSnapshot {
  /** The operand as it was given. */
  readonly name: string;
  /** The version of the tool that saved it; absent for a plan made now. */
  readonly savedBy?: string;
  readonly profile: Profile;
  readonly figures: ReadonlyMap<string, SnapshotFigure>;
  readonly recommendation: SnapshotRecommendation;
  /** The name of the design that size and cost describe; by default, the recommended one. */
  readonly selected?: string;
  /** Absent for a saved plan with a design that this version does not know. */
  readonly headline?: Headline;
  /** What the short names in a budget stand for. */
  readonly results?: HeadlineFigures;
  readonly findings: readonly SnapshotFinding[];
  readonly accepted?: readonly SnapshotAcceptance[];
  /** Absent for a saved plan whose inputs this version cannot plan. */
  readonly protection?: Protection;
}

/** An input whose value differs; a side that does not give it, or on which it does not count, is absent. */
export interface InputChange {
  readonly path: string;
  readonly base?: ResolvedInput;
  readonly head?: ResolvedInput;
  /** False if it only follows from another change, as the defaults of a system do. */
  readonly isEdit: boolean;
  /** Present in the changes of a profile, if the value comes from configuration files. */
  readonly edit?: SettingEdit;
}

/** Where a setting was edited, which can be in a file of variables. A deleted line has no number. */
export interface SettingEdit {
  readonly setting: string;
  readonly file: string;
  readonly line?: number;
}

/** An edit that the plans do not reflect. For a path that `from` no longer has, `file` is that path. */
export interface UnseenEdit extends SettingEdit {
  readonly kind: 'unread' | 'hidden' | 'removed-path';
  /** For a hidden setting: the input that the profile states, and the configured value on each side. */
  readonly input?: string;
  readonly base?: string;
  readonly head?: string;
}

export interface FigureChange {
  readonly id: string;
  readonly label: string;
  readonly unit?: Unit;
  readonly base?: number;
  readonly head?: number;
  /** Head less base, in the unit; absent when one side is. */
  readonly absolute?: number;
  /** The absolute change as a share of the base; absent when that is 0. */
  readonly relative?: number;
}

/**
 * Why the recommendation changed: each input `alone` suffices, each is `needed`, they do it `together`, or the `tool`
 * has changed since the plan was saved.
 */
export interface RecommendationCause {
  readonly kind: 'alone' | 'needed' | 'together' | 'tool';
  readonly inputs: readonly string[];
}

export interface PlanDiff {
  readonly base: PlanSnapshot;
  readonly head: PlanSnapshot;
  readonly inputs: readonly InputChange[];
  readonly figures: readonly FigureChange[];
  readonly findings: {
    readonly came: readonly SnapshotFinding[];
    readonly went: readonly SnapshotFinding[];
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
  /** The price that a report leads with. Both versions give the same metric. */
  readonly headlineCost?: number;
  readonly protection?: ProtectionSummary;
}

/** What a reviewer needs to know about one profile. It keeps neither plan, so a large fleet fits in memory. */
export interface ProfileChange {
  readonly profile: string;
  /** A profile whose baseline is invalid counts as added. */
  readonly status: 'added' | 'changed' | 'removed';
  /** The file that it is compared with, if that has another path. */
  readonly renamedFrom?: string;
  readonly findings: Pick<PlanDiff['findings'], 'came' | 'went'>;
  /** The findings that the baseline did not accept for the same reason. */
  readonly accepted: readonly SnapshotAcceptance[];
  /** Empty unless both sides exist. */
  readonly inputs: readonly InputChange[];
  /** Absent if there are none. */
  readonly unseen?: readonly UnseenEdit[];
  /** Whether the two sides use price files with different contents. */
  readonly pricesChanged: boolean;
  readonly base?: DesignSummary;
  readonly head?: DesignSummary;
}
