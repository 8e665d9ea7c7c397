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
  /** `producerRetry`, `upstream`, `outbox`, `redelivery`, `outage`, `replay`, `deadLetter`. */
  readonly id: string;
  readonly label: string;
  /** The metric with the delay, which may be unbounded. */
  readonly figure: string;
  /** The metric with the missed duplicates. */
  readonly escapes: string;
  readonly seconds: number;
  readonly covered: boolean;
  /** The system defaults that the delay depends on. */
  readonly assumed?: readonly string[];
  /** A clause that completes "covered only if", where the store may drop keys early. */
  readonly proviso?: string;
  /** A practice that lets these duplicates through, however long the window is. */
  readonly unprotectedBy?: string;
}

/** A cause of late duplicates whose maximum delay is unknown. */
export type UnknownDelay = Shape<typeof unknownDelay>;

export const unknownDelay = v.object({
  /** As in `HorizonVerdict`. */
  id: text,
  /** A plural, such as `replays`. */
  label: text,
  /** The input that states it. */
  input: text,
});

/** One cause of late duplicates, and the part of a design that removes it. */
export type DelayCheck = Shape<typeof delayCheck>;

const delayCheck = v.object({
  /** As in `HorizonVerdict`. */
  id: text,
  label: text,
  /** The metric with the delay, which may be unbounded. */
  figure: described(text, 'The id of the metric with the maximum delay.'),
  /** `dead-letters`: cleanup retains the key for as long as its dead letter exists. */
  removedBy: v.picklist(['window', 'offsets', 'idempotent-producer', 'dead-letters']),
  /** Absent if the delay or the window is unknown. */
  covered: v.exactOptional(flag),
});

/** The window of a dedup table (`narrowCheck.window`), checked against each delay. */
export type ShortWindow = Shape<typeof shortWindow>;

export const shortWindow = v.object({
  delays: v.array(delayCheck),
  /** Absent if no delay exceeds the window, but one is unknown. */
  covered: v.exactOptional(described(flag, 'Absent if a delay is unknown.')),
  /** The inputs without which the longest delay is unknown. */
  missing: described(texts, 'The inputs without which the longest delay is unknown.'),
  /** The inputs for which a value was assumed. */
  assumed: described(texts, 'The inputs for which a value was assumed.'),
});

/** The shortest limit on a dedup window. */
export interface WindowLimit {
  /** The input that sets it: `inbox.window`, `inbox.rowRetention`, `inbox.countLimit`; `producer.brokerWindow`, … */
  readonly limitedBy: string;
  /** In words, such as `the count limit`. */
  readonly label: string;
  /** The metric with its length. */
  readonly figure: string;
}

/** A published overhead of a design, with its source. */
export interface DesignCost {
  readonly what: string;
  readonly low: string;
  readonly high: string;
  readonly system: string;
  readonly source: string;
  readonly grade: Grade;
}

export interface SystemVerdict {
  readonly role: Role;
  readonly id: string;
  readonly name: string;
  /** What it does about producer-side (`hop1`), consumer-side (`hop2`) and effect (`hop3`) duplicates. */
  readonly hops: Hops;
  /** Where its guarantee ends. */
  readonly boundary: string;
  readonly window?: DedupWindow;
}

/** A design with the parts that it is combined with. */
export interface NamedDesign {
  /** Identifies the design, such as `keyedInboxPartitioned`. */
  readonly key: string;
  readonly design: DesignId;
  readonly parts: readonly string[];
  readonly name: string;
}

/**
 * How well the effect is protected. `full`: as well as it needs. `separate-store`: except for a crash between key and
 * effect. `partial`: from redeliveries, but not from every resend. `reconciled`: duplicates are undone afterwards.
 */
export type Guarantee = 'full' | 'separate-store' | 'partial' | 'reconciled' | 'none';

/** Where and why a candidate left the selection pipeline. */
export interface Rejection {
  readonly step: 'possible' | 'correct' | 'capacity' | 'cost';
  /** A template. */
  readonly reason: string;
  /** The id of the condition that failed, if one did. */
  readonly condition?: string;
  /** The deciding metric, its value, and the limit that it was compared with, in the same unit. */
  readonly figure?: string;
  readonly value?: number;
  readonly limit?: number;
}

/** A new input value that alone removes one exceeded limit. */
export interface Change {
  readonly input: string;
  /** In the base unit of the input. */
  readonly value: number;
  /** The rule of the limit that it removes. Changes with the same limit are alternatives. */
  readonly limit: string;
  /** Inputs that change with it, such as the time of a larger transaction. */
  readonly with?: Readonly<Record<string, number>>;
  /** A phrase such as `150 messages per transaction`. */
  readonly text: string;
}

/** A choice or switch that alone removes one exceeded limit. */
export interface Choice extends Omit<Change, 'value' | 'with'> {
  readonly value: string | boolean;
  /** Choices that it requires. */
  readonly with?: Readonly<Record<string, string>>;
}

/** Whether a design keeps up and fits. */
export interface Feasibility {
  /** Null if no limit is exceeded but the profile does not say how long a message takes. */
  readonly feasible: boolean | null;
  /** The exceeded limits, each with a template clause. */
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
  /** A template. */
  readonly headline: string;
  /** Why the design cannot be kept: the headline without its subject, and the id of a requirement that it breaks. */
  readonly objection?: { readonly text: string; readonly requirement?: string };
  readonly conditions: readonly Condition[];
  /** Absent if it is the recommended design. */
  readonly rejection?: Rejection;
}

/** The recommendation for the same workload on a queue. */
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
  /** The mechanisms that it is combined with. */
  readonly parts: readonly string[];
  readonly name: string;
  readonly summary: string;
  /** The ids of its known metrics. */
  readonly figures: Readonly<Partial<Record<DesignPart, string>>>;
  readonly where: string;
  readonly window: string;
  readonly covers: string;
  /** What it does not protect, in words. */
  readonly uncovered: string;
  /** Added latency and lost throughput, where the systems of the profile publish any. */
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
  /** The side of the value to which the text applies. */
  readonly side: 'above' | 'below';
  /** A template: what happens on that side. */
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
  /** A template: what to build, without the limits that come first. */
  readonly instruction: string;
  /** Templates: the same, step by step. */
  readonly steps?: readonly string[];
  /** A template with its overhead in writes and storage, if that is known. */
  readonly price?: string;
  /** A template: a reason for the summary that its comparison does not show. */
  readonly reason?: string;
  /** Templates, the deciding numbers first. */
  readonly reasons: readonly string[];
  /** The three metrics or inputs that decide it; fewer when the plan has fewer. */
  readonly decidedBy: readonly string[];
  readonly conditions: readonly Condition[];
  /** Those of `Plan.verdict`, unless the user states another design. */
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

/** The design that provisioning, cost and findings describe: the user's own if it is stated, otherwise the recommended one. */
export interface Assessment extends NamedDesign {
  readonly tables: readonly PlannedTable[];
  /** The checks whose numbers are known. */
  readonly checks: readonly CheckOutcome[];
}

/** The design that `ddl` and `drill` build. It is the assessed one, except that `practices.reliesOn` does not change it. */
export interface SelectedDesign extends Pick<Recommendation, keyof NamedDesign | 'headline' | 'conditions'> {
  readonly chosenBy: 'user' | 'planner';
  /** False when the systems of the profile cannot run the design; the headline gives the reason. */
  readonly possible: boolean;
}

/** A possible cause of duplicates whose rate is not set. */
export type UnknownCause = Shape<typeof unknownCause>;

export const unknownCause = v.object({
  /** Its metric, which is absent from the plan. */
  figure: text,
  hop: v.picklist(['hop1', 'hop2']),
  /** Its name in a sentence, such as `rebalances`. */
  words: text,
  /** The paths of the inputs that would give it. */
  inputs: texts,
});

/** An input that is not set and would make the plan more complete. */
export type MissingInput = Shape<typeof missingInput>;

export const missingInput = v.object({
  input: text,
  label: text,
  /** Where to find its value. */
  readOff: text,
  /** The metrics that it would add or change, the most important first. */
  changes: texts,
  /** Whether another design could be recommended once it is known. */
  decides: flag,
});

/** A value for an input that the profile left open. */
export interface Decision {
  readonly input: string;
  /** A chosen value is part of what to build. An assumed one stands in for a fact about the service. */
  readonly kind: 'chosen' | 'assumed';
  /** In the base unit of the input. A switch is `true` or `false`, as text. */
  readonly value: number | string;
  /** A template: a sentence with the value. */
  readonly text: string;
  /** A template: a sentence that says why. */
  readonly reason: string;
}

/** The selected design of one configuration, with its size and price where they are known. */
export interface Outcome extends NamedDesign {
  /** As `provision.dataBytes`, `cost.monthly` and `cost.usageMonthly`. */
  readonly bytes?: number;
  readonly monthly?: number;
  readonly usageMonthly?: number;
}

/** A plan with the fixes of its findings. Its metrics and its SQL still describe what the user stated. */
export interface CorrectedPlan {
  readonly changes: readonly Correction[];
  readonly before: Outcome;
  readonly after: Outcome;
  /** The rules that still fail. */
  readonly failures: readonly string[];
}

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
  /** With the window, batch size and shards that the planner chose. */
  readonly profile: Profile;
  /** What the planner chose or assumed, where the profile left it open. */
  readonly decisions: readonly Decision[];
  /** By id, in reading order; a metric that does not apply is absent. */
  readonly figures: IdMap<FigureId, Figure>;
  readonly horizons: readonly HorizonVerdict[];
  /** No window is known to cover these. */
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
  /** Present with `cure`: the plan after the fixes, next to the plan as stated. */
  readonly corrected?: CorrectedPlan;
  readonly recommendation: Recommendation;
  readonly review?: DesignReview;
  readonly assessment: Assessment;
  /** The mark, the review, the checklist and the exit code follow from it. */
  readonly verdict: Verdict;
  readonly selected: SelectedDesign;
  /** The design that `horizons` and the `window.*` metrics concern. */
  readonly windowDesign: ConcernedDesign;
  /** Present if the selected design has a dedup table. */
  readonly shortWindow?: ShortWindow;
  /** Present if the source is a log and no broker is named. */
  readonly onQueue?: QueueAlternative;
  readonly provisioning: Provisioning;
  /** Present if `cost.service` is set. */
  readonly cost?: CostEstimate;
  /** The worst first: by level, then stated before assumed, then by duplicates. Without the accepted ones. */
  readonly findings: readonly Finding[];
  /** Present if the profile accepts findings. */
  readonly accepted?: readonly Acceptance[];
  /** Causes of duplicates that can occur and that no metric counts, in the order of a message's path. */
  readonly unknownCauses: readonly UnknownCause[];
  /** The ids of the duplicate counts that are absent because they have no bound. */
  readonly unbounded: readonly string[];
  /** The most important first. */
  readonly missing: readonly MissingInput[];
  /** Stated inputs of which no value would change the plan. */
  readonly unused: readonly UnusedInput[];
  /** Added by `withUncertainty` if any input is a range. */
  readonly uncertainty?: Uncertainty;
}
