import * as v from 'valibot';
import type { Unit } from '../../units/index.ts';
import type { Figure } from '../formula/figure.ts';
import type { Profile, ResolvedInput } from '../inputs/profile.ts';
import { count, described, number, type Shape, text, texts, unit } from './fields.ts';
import { levels } from './finding.ts';
import type { Headline, HeadlineFigures } from './headline.ts';
import type { DesignIdentity } from './named-design.ts';
import type { Protection, ProtectionSummary } from './protection.ts';

/** A metric of one of the compared plans. The unit is absent if this version of the tool does not know it. */
export interface SnapshotFigure extends Pick<Figure, 'bound' | 'grows'> {
  readonly value: number;
  readonly unit?: Unit;
  readonly label: string;
}

export type SnapshotFinding = Shape<typeof snapshotFinding>;

export const snapshotFinding = v.object({
  rule: text,
  level: v.picklist(levels),
  message: text,
  advice: v.exactOptional(text),
});

/** An entry under `accept` in a profile, with the finding that it matches. */
export type SnapshotAcceptance = Shape<typeof acceptance>;

export const acceptance = v.object({
  rule: text,
  reason: text,
  finding: v.exactOptional(
    described(
      snapshotFinding,
      'The accepted finding, which is not under findings. Absent if the entry no longer matches one.',
    ),
  ),
});

/** One of the two plans in a diff. It was either computed from a profile or read from a saved plan. */
export interface PlanSnapshot {
  /** The argument of `diff` that named this plan. */
  readonly name: string;
  /** The version of the tool that saved the plan; absent for a plan that was computed from a profile. */
  readonly savedBy?: string;
  readonly profile: Profile;
  readonly figures: ReadonlyMap<string, SnapshotFigure>;
  readonly recommendation: DesignIdentity;
  readonly selected: DesignIdentity;
  /** The name and main metrics of the design; absent for a saved plan with a design that this version does not know. */
  readonly headline?: Headline;
  /** The metrics that budgets refer to by short names, such as `size`. */
  readonly results?: HeadlineFigures;
  readonly findings: readonly SnapshotFinding[];
  readonly accepted?: readonly SnapshotAcceptance[];
  /** How well the design protects the effect; absent for a saved plan whose inputs this version cannot plan. */
  readonly protection?: Protection;
}

/** An input whose value differs between two plans. A side is absent if the input is not set or does not apply there. */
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
export type UnseenEdit = Shape<typeof unseenEdit>;

export const unseenEdit = v.object({
  kind: described(
    v.picklist(['unread', 'hidden', 'route', 'removed-path']),
    'unread: the setting cannot be read. hidden: the profile states its input. route: it is on the route of the messages, and was not judged. removed-path: the key from no longer has the path in file.',
  ),
  setting: text,
  file: text,
  line: v.exactOptional(described(count, 'Absent if the line was deleted.')),
  isResource: v.exactOptional(described(v.literal(true), 'For route: a whole resource joined or left the route.')),
  isNew: v.exactOptional(described(v.literal(true), 'For route: the baseline does not have the setting.')),
  baseLine: v.exactOptional(described(count, 'Without line: the line of the setting in the baseline.')),
  input: v.exactOptional(described(text, 'The input that hides the setting.')),
  base: v.exactOptional(described(text, 'The configured value of a hidden setting in the baseline.')),
  head: v.exactOptional(described(text, 'The same in the change.')),
  advice: v.exactOptional(described(text, 'How to make an unread setting readable.')),
});

/** A metric in both plans. */
export type FigureChange = Shape<typeof figureChange>;

export const figureChange = v.object({
  id: text,
  label: text,
  unit: v.exactOptional(unit),
  base: v.exactOptional(number),
  head: v.exactOptional(number),
  absolute: v.exactOptional(described(number, 'Head minus base.')),
  relative: v.exactOptional(described(number, 'The change as a fraction of the base; absent if the base is 0.')),
});

/** Why the recommendation changed. */
export type RecommendationCause = Shape<typeof recommendationCause>;

export const recommendationCause = v.object({
  kind: described(
    v.picklist(['alone', 'needed', 'together', 'tool']),
    'alone: any one of these inputs is enough to change the recommendation. needed: each one is necessary. ' +
      'together: their combination changes it. tool: the planner changed, and now gives both sides the same recommendation.',
  ),
  inputs: texts,
});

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

/** The selected design of one version of a profile. */
export interface DesignSummary extends Partial<Pick<PlanSnapshot, 'selected' | 'headline' | 'results'>> {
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
  /** Present if the service gets other tables, or keeps them in another store. */
  readonly needsMigration?: true;
  readonly base?: DesignSummary;
  readonly head?: DesignSummary;
}
