import * as v from 'valibot';
import type { FigureId } from '../../generated/ids.ts';
import type { Figure } from '../formula/figure.ts';
import type { IdMap } from '../inputs/ids.ts';
import type { Profile } from '../inputs/profile.ts';
import type { DedupWindow, DesignId, Grade, Hops, Role } from '../inputs/system.ts';
import type { CostEstimate, Provisioning } from './cost.ts';
import type { Correction, Cure } from './cure.ts';
import type { Condition, DesignPart } from './design.ts';
import { described, flag, number, type Shape, text, texts } from './fields.ts';
import type { Acceptance, ConcernedDesign, Finding } from './finding.ts';
import type { Uncertainty } from './uncertainty.ts';
import type { Requirement, Verdict } from './verdict.ts';

/** The maximum delay of one cause of duplicates, compared with the dedup window. */
export interface HorizonVerdict {
  /** The cause, such as `producerRetry`, `upstream`, `outbox`, `redelivery`, `outage`, `replay` or `deadLetter`. */
  readonly id: string;
  readonly label: string;
  /** The id of the metric that holds the delay, which may be unbounded. */
  readonly figure: string;
  /** The id of the metric that counts the missed duplicates of this cause. */
  readonly escapes: string;
  readonly seconds: number;
  readonly covered: boolean;
  /** The paths of the inputs that the delay depends on and whose values are only defaults of a system. */
  readonly assumed?: readonly string[];
  /** A clause that completes "covered only if", such as `nothing else fills the server`. */
  readonly proviso?: string;
  /** The path of a `practices.*` input whose value lets these duplicates through, however long the window is. */
  readonly unprotectedBy?: string;
}

/** A cause of late duplicates whose maximum delay is unknown. */
export type UnknownDelay = Shape<typeof unknownDelay>;

export const unknownDelay = v.object({
  /** The cause, as in `HorizonVerdict.id`. */
  id: text,
  /** The name of the cause in the plural, such as `replays`. */
  label: text,
  /** The path of the input that would set the delay. */
  input: text,
});

/** One cause of late duplicates, and the part of a design that removes it. */
export type DelayCheck = Shape<typeof delayCheck>;

const delayCheck = v.object({
  /** The cause, as in `HorizonVerdict.id`. */
  id: text,
  label: text,
  /** The id of the metric that holds the delay, which may be unbounded. */
  figure: described(text, 'The id of the metric with the maximum delay.'),
  /** The part that removes these duplicates. `dead-letters`: cleanup retains a key while its dead letter exists. */
  removedBy: v.picklist(['window', 'offsets', 'idempotent-producer', 'dead-letters']),
  /** Absent if the delay or the window is unknown. */
  covered: v.exactOptional(flag),
});

/** The dedup table's window (`narrowCheck.window`), compared with the maximum delay of each cause. */
export type ShortWindow = Shape<typeof shortWindow>;

export const shortWindow = v.object({
  delays: v.array(delayCheck),
  /** Whether the window covers all delays. Absent if it covers the known ones, but another is unknown. */
  covered: v.exactOptional(described(flag, 'Absent if a delay is unknown.')),
  /** The inputs without which the longest delay is unknown. */
  missing: described(texts, 'The inputs without which the longest delay is unknown.'),
  /** The inputs for which a value was assumed. */
  assumed: described(texts, 'The inputs for which a value was assumed.'),
});

/** The limit that ends a dedup window first, such as a retention time or a maximum number of keys. */
export interface WindowLimit {
  /** The input that sets the limit, such as `inbox.window`, `inbox.countLimit` or `producer.brokerWindow`. */
  readonly limitedBy: string;
  /** The name of the limit in a sentence, such as `the count limit`. */
  readonly label: string;
  /** The id of the metric that holds the resulting window length. */
  readonly figure: string;
}

/** A published measurement of a design's overhead, such as added latency, with its source. */
export interface DesignCost {
  /** The quantity that was measured. `low` and `high` are the ends of its range, as text. */
  readonly what: string;
  readonly low: string;
  readonly high: string;
  readonly system: string;
  readonly source: string;
  readonly grade: Grade;
}

/** What one system that the profile names, such as a broker or database, does about duplicates. */
export interface SystemVerdict {
  readonly role: Role;
  readonly id: string;
  readonly name: string;
  /**
   * How it treats duplicates on the producer side (`hop1`), on the consumer side (`hop2`) and at the effect (`hop3`).
   */
  readonly hops: Hops;
  /** A description of where the system's guarantee ends. */
  readonly boundary: string;
  readonly window?: DedupWindow;
}

/** A design, together with the mechanisms that it is combined with. */
export interface NamedDesign {
  /** Identifies the design, such as `keyedInboxPartitioned`. */
  readonly key: string;
  /** The family of the design, such as `keyed-inbox`. */
  readonly design: DesignId;
  /** The ids of the added mechanisms, such as `idempotent-producer`. */
  readonly parts: readonly string[];
  readonly name: string;
}

/**
 * How well a design protects the effect from duplicates.
 * - `full`: as well as the effect needs.
 * - `separate-store`: except when the consumer crashes between writing the dedup key and applying the effect.
 * - `partial`: from redeliveries, but not from every resend.
 * - `reconciled`: repeated effects are undone afterwards.
 * - `none`: not at all.
 */
export type Guarantee = 'full' | 'separate-store' | 'partial' | 'reconciled' | 'none';

/** Why a design was not recommended. */
export interface Rejection {
  /**
   * The step of design selection that rejected it: it cannot run on these systems (`possible`), protects less
   * (`correct`), exceeds a limit (`capacity`) or costs more (`cost`).
   */
  readonly step: 'possible' | 'correct' | 'capacity' | 'cost';
  /** The explanation, as a template (see `Finding`). */
  readonly reason: string;
  /** The id of the condition that failed, if one did. */
  readonly condition?: string;
  /** The id of the deciding metric. `value` is its value, and `limit` what it was compared with, in the same unit. */
  readonly figure?: string;
  readonly value?: number;
  readonly limit?: number;
}

/** A new value for a numeric input that is enough to bring the design within one exceeded limit. */
export interface Change {
  readonly input: string;
  /** In the base unit of the input. */
  readonly value: number;
  /** The id of the rule that reports the limit. Changes with the same `limit` are alternatives. */
  readonly limit: string;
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

/** Whether a design can handle the throughput and fits within the limits of its systems. */
export interface Feasibility {
  /** Null if no limit is exceeded but the profile does not say how long a message takes. */
  readonly feasible: boolean | null;
  /** The exceeded limits, each with its rule id and a clause that describes it (a template). */
  readonly limits: readonly { readonly rule: string; readonly text: string }[];
  readonly changes: readonly Change[];
  /** Remedies that are not numbers, such as ordered keys. */
  readonly choices?: readonly Choice[];
}

/** The verdict on the user's own design. */
export interface DesignReview extends NamedDesign, Feasibility {
  /** The input that names the design. */
  readonly input:
    | 'design'
    | 'practices.reliesOn'
    | 'practices.marker'
    | 'inbox.retention.kind'
    | 'inbox.table.columns'
    | 'inbox.window';
  readonly verdict: 'recommended' | 'acceptable' | 'weaker' | 'over-capacity' | 'unsafe' | 'impossible';
  /** The verdict as a sentence, which is a template (see `Finding`). */
  readonly headline: string;
  /**
   * Why the design cannot be kept. `text` completes "This design …", and `requirement` is the id of a broken
   * requirement.
   */
  readonly objection?: { readonly text: string; readonly requirement?: string };
  readonly conditions: readonly Condition[];
  /** Why this design is not the recommended one; absent if it is. */
  readonly rejection?: Rejection;
}

/** The design that would be recommended if the source were a queue instead of a log. */
export interface QueueAlternative extends NamedDesign {
  readonly bytes?: number;
  readonly writesPerSecond?: number;
}

/** One design as judged for this profile. */
export interface DesignVerdict {
  /** 1 is recommended. Correct designs follow, the smallest first, then weaker ones, then impossible ones. */
  readonly rank: number;
  readonly key: string;
  readonly id: DesignId;
  /** The ids of the mechanisms that the design is combined with, such as `idempotent-producer`. */
  readonly parts: readonly string[];
  readonly name: string;
  readonly summary: string;
  /** The ids of the design's metrics. A metric whose value is unknown is absent. */
  readonly figures: Readonly<Partial<Record<DesignPart, string>>>;
  /** Where the design keeps its state, in words. */
  readonly where: string;
  /** How long the design keeps its state, in words. */
  readonly window: string;
  /** What the design protects, in words. */
  readonly covers: string;
  /** What the design does not protect, in words. */
  readonly uncovered: string;
  /** Published measurements of added latency and lost throughput on the systems of the profile. */
  readonly costs: readonly DesignCost[];
  readonly conditions: readonly Condition[];
  /** False if a condition fails that no change of code or settings can meet. */
  readonly possible: boolean;
  /** Why it was not chosen (a template); absent for the recommended design. */
  readonly rejected?: string;
  readonly rejection?: Rejection;
  /** Absent if the design is not possible. */
  readonly guarantee?: Guarantee;
}

/** A threshold: an input value at which the recommendation or a finding changes. */
export interface FlipPoint {
  readonly input: string;
  /** In the base unit of the input. */
  readonly value: number;
  /** Whether `text` applies above or below `value`. */
  readonly side: 'above' | 'below';
  /** A template: what happens once the input passes the threshold. */
  readonly text: string;
  readonly changes: FlipChange;
}

/** What changes at a threshold: a finding, the design, or which of two metrics is larger. */
export type FlipChange = Shape<typeof flipChange>;

export const flipChange = v.variant('kind', [
  v.object({ kind: v.literal('finding'), rule: text, appears: flag }),
  v.object({ kind: v.literal('design'), larger: v.exactOptional(text), smaller: v.exactOptional(text) }),
  v.object({ kind: v.literal('figures'), larger: text, smaller: text }),
]);

/** The recommended design, with its reasons and alternatives. */
export interface Recommendation extends NamedDesign, Feasibility {
  readonly guarantee: Guarantee;
  /** A template: what to build, and whether a fix must come first. */
  readonly headline: string;
  /** A template: what to build, without the exceeded limits that `headline` says to fix first. */
  readonly instruction: string;
  /** Templates: `instruction`, split into steps. */
  readonly steps?: readonly string[];
  /** A template: the design's overhead in writes and storage, if that is known. It is not an amount of money. */
  readonly price?: string;
  /** A template: a reason for the recommendation that the summary's table of designs does not show. */
  readonly reason?: string;
  /** Templates: the reasons for the recommendation, starting with the deciding numbers. */
  readonly reasons: readonly string[];
  /** The ids of up to three metrics or inputs that decide the recommendation. */
  readonly decidedBy: readonly string[];
  readonly conditions: readonly Condition[];
  /**
   * What must be true for this design to be safe. They equal those of `Plan.verdict` unless another design is stated.
   */
  readonly requirements: readonly Requirement[];
  readonly rejected: readonly (NamedDesign & Rejection)[];
  readonly flipPoints: readonly FlipPoint[];
  /** Templates: what the design leaves uncovered. */
  readonly uncovered: readonly string[];
}

/** A table of a design. */
export type PlannedTable = Shape<typeof plannedTable>;

export const plannedTable = v.object({
  /** Its name in SQL. */
  name: text,
  label: text,
  /** The ids of its metrics, such as `rows`, `maxBytes` and `writesPerSecond`. An unknown one is absent. */
  figures: described(v.record(text, text), 'The ids of its known metrics.'),
});

/** One capacity check. Both numbers have the same base unit. */
export type CheckOutcome = Shape<typeof checkOutcome>;

export const checkOutcome = v.object({ rule: text, needed: number, available: number, exceeded: flag });

/** The design that provisioning, cost and findings describe: the stated design, or else the recommended one. */
export interface Assessment extends NamedDesign {
  readonly tables: readonly PlannedTable[];
  /** The checks whose numbers are known. */
  readonly checks: readonly CheckOutcome[];
}

/**
 * The design that `ddl` and `drill` build. It is that of `Plan.assessment`, except that the input `practices.reliesOn`
 * does not change it.
 */
export interface SelectedDesign extends Pick<Recommendation, keyof NamedDesign | 'headline' | 'conditions'> {
  readonly chosenBy: 'user' | 'planner';
  /** False when the systems of the profile cannot run the design; the headline gives the reason. */
  readonly possible: boolean;
}

/** A possible cause of duplicates whose rate is not set. */
export type UnknownCause = Shape<typeof unknownCause>;

export const unknownCause = v.object({
  /** The id of the metric that would count these duplicates. The plan does not have that metric. */
  figure: text,
  /** `hop1` is the producer side, and `hop2` the consumer side. */
  hop: v.picklist(['hop1', 'hop2']),
  /** Its name in a sentence, such as `rebalances`. */
  words: text,
  /** The paths of the inputs that are needed to compute the rate. */
  inputs: texts,
});

/** An input that is not set and would make the plan more complete. */
export type MissingInput = Shape<typeof missingInput>;

export const missingInput = v.object({
  input: text,
  label: text,
  /** How the user can find the value, such as `the number of running consumer processes or pods`. */
  readOff: text,
  /** The metrics that it would add or change, the most important first. */
  changes: texts,
  /** Whether another design could be recommended once it is known. */
  decides: flag,
});

/** A value that the planner supplied for an input that the profile does not set. */
export interface Decision {
  readonly input: string;
  /** A `chosen` value is part of what to build. An `assumed` value replaces an unknown fact about the service. */
  readonly kind: 'chosen' | 'assumed';
  /** In the base unit of the input. A boolean is the string `true` or `false`. */
  readonly value: number | string;
  /** A template: a sentence with the value. */
  readonly text: string;
  /** A template: a sentence that says why. */
  readonly reason: string;
}

/** The selected design before or after the fixes of a plan, with its size and cost where they are known. */
export interface Outcome extends NamedDesign {
  /** The metric `provision.dataBytes`. */
  readonly bytes?: number;
  /** The metric `cost.monthly`, in USD. */
  readonly monthly?: number;
  /** The metric `cost.usageMonthly`, in USD. */
  readonly usageMonthly?: number;
}

/**
 * The result of applying the fixes of a plan's findings. The plan's own metrics and SQL still describe the stated
 * inputs.
 */
export interface CorrectedPlan {
  readonly changes: readonly Correction[];
  readonly before: Outcome;
  readonly after: Outcome;
  /** The rules that still fail. */
  readonly failures: readonly string[];
}

/** A stated input that has no influence on the plan. */
export type UnusedInput = Shape<typeof unusedInput>;

export const unusedInput = v.object({
  input: text,
  /** A clause, such as `it needs source.messageSize`. */
  reason: text,
  /** The inputs with which it would be used. */
  lacks: v.exactOptional(described(texts, 'The inputs with which it would be used.')),
});

/** Everything that a report reads: inputs with their origins, metrics, verdicts, findings. */
export interface Plan {
  /** The profile, including the window, batch size and shard count that the planner chose. */
  readonly profile: Profile;
  /** The values that the planner chose or assumed for inputs that the profile does not set. */
  readonly decisions: readonly Decision[];
  /** The metrics by id, in the order in which reports list them. A metric that does not apply is absent. */
  readonly figures: IdMap<FigureId, Figure>;
  /** The maximum delay of each cause of duplicates, compared with the dedup window. */
  readonly horizons: readonly HorizonVerdict[];
  /** The causes whose maximum delay is unknown, so that no window is known to cover them. */
  readonly unknownDelays: readonly UnknownDelay[];
  /** The limit that determines the inbox window. */
  readonly window?: WindowLimit;
  /** The limit that determines the broker's dedup window, if it has one. */
  readonly brokerWindow?: WindowLimit;
  /** The systems that the profile names, in the order of a message's path. */
  readonly systems: readonly SystemVerdict[];
  readonly designs: readonly DesignVerdict[];
  /** The fix of the first finding that has one. */
  readonly cure?: Cure;
  /** The design, size and cost before and after the fixes. Present if `cure` is. */
  readonly corrected?: CorrectedPlan;
  readonly recommendation: Recommendation;
  /** The verdict on the user's own design, if the profile states one. */
  readonly review?: DesignReview;
  readonly assessment: Assessment;
  /** Whether the selected design is safe. The summary's ✓, `review`, the checklist and the exit code follow from it. */
  readonly verdict: Verdict;
  readonly selected: SelectedDesign;
  /** The design that `horizons` and the `window.*` metrics describe. */
  readonly windowDesign: ConcernedDesign;
  /** The check of the dedup table's window. Present if the selected design has a dedup table. */
  readonly shortWindow?: ShortWindow;
  /** The recommendation if the source were a queue. Present if the source is a log and no broker is named. */
  readonly onQueue?: QueueAlternative;
  readonly provisioning: Provisioning;
  /** Present if `cost.service` is set. */
  readonly cost?: CostEstimate;
  /**
   * The findings that the profile does not accept, the worst first: by level, then those based on stated values before
   * those based on assumptions, then by the number of duplicates.
   */
  readonly findings: readonly Finding[];
  /** Present if the profile accepts findings. */
  readonly accepted?: readonly Acceptance[];
  /** Causes of duplicates that can occur but have no known rate, in the order of a message's path. */
  readonly unknownCauses: readonly UnknownCause[];
  /** The ids of the duplicate counts that `figures` omits because they are unbounded. */
  readonly unbounded: readonly string[];
  /** The inputs that are not set and would make the plan more complete, the most important first. */
  readonly missing: readonly MissingInput[];
  /** Stated inputs that would not change the plan, whatever their value. */
  readonly unused: readonly UnusedInput[];
  /** Added by `withUncertainty` if any input is a range. */
  readonly uncertainty?: Uncertainty;
}
