import * as v from 'valibot';
import type { FigureId } from '../../generated/ids.ts';
import type { Figure } from '../formula/figure.ts';
import type { IdMap } from '../inputs/ids.ts';
import type { Profile } from '../inputs/profile.ts';
import type { CostEstimate } from './bill.ts';
import type { Provisioning } from './cost.ts';
import { correction } from './cure.ts';
import type { Condition, DesignPart } from './design.ts';
import { described, flag, number, type Shape, text, texts } from './fields.ts';
import type { Acceptance, Finding } from './finding.ts';
import type { NamedDesign } from './named-design.ts';
import type { Guarantee } from './protection.ts';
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
export interface UnknownDelay {
  /** The cause, as in `HorizonVerdict.id`. */
  readonly id: string;
  /** The name of the cause in the plural, such as `replays`. */
  readonly label: string;
  /** The path of the input that would set the delay. */
  readonly input: string;
}

/** One cause of late duplicates, and the part of a design that removes it. */
export interface DelayCheck extends Pick<HorizonVerdict, 'id' | 'label' | 'figure'> {
  /** `dead-letters`: cleanup retains a key while its dead letter exists. */
  readonly removedBy: 'window' | 'offsets' | 'idempotent-producer' | 'dead-letters';
  /** Absent if the delay or the window is unknown. */
  readonly covered?: boolean;
}

/** The dedup table's window (`narrowCheck.window`), compared with the maximum delay of each cause. */
export interface DedupTableWindow {
  readonly delays: readonly DelayCheck[];
  /** Whether the window covers all delays. Absent if it covers the known ones, but another is unknown. */
  readonly covered?: boolean;
  /** The inputs without which the longest delay is unknown. */
  readonly missing: readonly string[];
  /** The inputs for which a value was assumed. */
  readonly assumed: readonly string[];
}

/** The limit that ends a dedup window first, such as a retention time or a maximum number of keys. */
export interface WindowLimit {
  /** The input that sets the limit, such as `inbox.window`, `inbox.countLimit` or `producer.brokerWindow`. */
  readonly limitedBy: string;
  /** The name of the limit in a sentence, such as `the count limit`. */
  readonly label: string;
  /** The id of the metric that holds the resulting window length. */
  readonly figure: string;
}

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

/** The verdict on the user's own design. */
export interface DesignReview {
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
  /** Why this design is not the recommended one; absent if it is. */
  readonly rejection?: Rejection;
}

/** The design that would be recommended if the source were a queue instead of a log. */
export interface QueueAlternative extends NamedDesign {
  readonly bytes?: number;
}

/** One design as judged for this profile. */
export interface DesignVerdict extends NamedDesign {
  /** The ids of the design's metrics. A metric whose value is unknown is absent. */
  readonly figures: Readonly<Partial<Record<DesignPart, string>>>;
  /** What the design does not protect, in words. */
  readonly uncovered: string;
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
export type FlipPoint = Shape<typeof flipPoint>;

/** What changes at a threshold: a finding, the design, or which of two metrics is larger. */
export type FlipChange = Shape<typeof flipChange>;

const flipChange = v.variant('kind', [
  v.object({ kind: v.literal('finding'), rule: text, appears: flag }),
  v.object({ kind: v.literal('design'), larger: v.exactOptional(text), smaller: v.exactOptional(text) }),
  v.object({ kind: v.literal('figures'), larger: text, smaller: text }),
]);

export const flipPoint = v.object({
  input: text,
  /** In the base unit of the input. */
  value: number,
  /** Whether `text` applies above or below `value`. */
  side: v.picklist(['above', 'below']),
  /** A template: what happens once the input passes the threshold. */
  text,
  changes: described(flipChange, 'What differs between the two sides of the value.'),
});

/** The recommended design, with its reasons and alternatives. */
export interface Recommendation extends NamedDesign {
  readonly guarantee: Guarantee;
  /** Whether it keeps up and fits. Null if no limit is exceeded but the processing time is unknown. */
  readonly feasible: boolean | null;
  /** A template: a reason for the recommendation that the summary's table of designs does not show. */
  readonly reason?: string;
  /** Templates: the reasons for the recommendation, starting with the deciding numbers. */
  readonly reasons: readonly string[];
  /**
   * What must be true for this design to be safe. They equal those of `Plan.verdict` unless another design is stated.
   */
  readonly requirements: readonly Requirement[];
  readonly flipPoints: readonly FlipPoint[];
  /** Templates: what the design leaves uncovered. */
  readonly uncovered: readonly string[];
}

/** The design that a plan describes: the user's own, or else the recommended one. */
export interface SelectedDesign extends NamedDesign {
  readonly conditions: readonly Condition[];
}

/** A possible cause of duplicates whose rate is not set. */
export interface UnknownCause {
  /** The id of the metric that would count these duplicates. The plan does not have that metric. */
  readonly figure: string;
  /** `hop1` is the producer side, and `hop2` the consumer side. */
  readonly hop: 'hop1' | 'hop2';
  /** Its name in a sentence, such as `rebalances`. */
  readonly words: string;
  /** The paths of the inputs that are needed to compute the rate. */
  readonly inputs: readonly string[];
}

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

/** The fixes of a plan's findings, taken together. The plan's own metrics and SQL still describe the stated inputs. */
export type CorrectedPlan = Shape<typeof correctedPlan>;

export const correctedPlan = v.object({
  changes: v.array(correction),
  /** The rules that still fail. */
  failures: described(texts, 'The rules that still fail.'),
});

/** A stated input that has no influence on the plan. */
export interface UnusedInput {
  readonly input: string;
  /** A clause, such as `it needs source.messageSize`. */
  readonly reason: string;
  /** The inputs with which it would be used. */
  readonly lacks?: readonly string[];
}

/** Everything that a report reads: inputs with their origins, metrics, verdicts, findings. */
export interface Plan {
  /** The profile, including the window, batch size and shard count that the planner chose. */
  readonly profile: Profile;
  /** The values that the planner chose or assumed for inputs that the profile does not set. */
  readonly decisions: readonly Decision[];
  /** The metrics by id, in the order in which reports list them. A metric that does not apply is absent. */
  readonly figures: IdMap<FigureId, Figure>;
  /** The named parts of the metrics' formulas, for `explain`. Their ids can change in any release. */
  readonly steps: ReadonlyMap<string, Figure>;
  /** The maximum delay of each cause of duplicates, compared with the dedup window. */
  readonly horizons: readonly HorizonVerdict[];
  /** The causes whose maximum delay is unknown, so that no window is known to cover them. */
  readonly unknownDelays: readonly UnknownDelay[];
  /** The limit that determines the inbox window. */
  readonly window?: WindowLimit;
  /** The recommended design first. Correct ones follow, the smallest first, then weaker ones, then impossible ones. */
  readonly designs: readonly DesignVerdict[];
  /** Present if a finding has a fix. */
  readonly corrected?: CorrectedPlan | undefined;
  readonly recommendation: Recommendation;
  readonly selected: SelectedDesign;
  /** The verdict on the selected design, if it is the user's own. */
  readonly review?: DesignReview;
  /** Whether the selected design is safe. The summary's ✓, `review`, the checklist and the exit code follow from it. */
  readonly verdict: Verdict;
  /** The check of the dedup table's window. Present if the selected design has a dedup table. */
  readonly dedupTableWindow?: DedupTableWindow;
  /** The recommendation if the source were a queue. Present if the source is a log and no broker is named. */
  readonly onQueue?: QueueAlternative | undefined;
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
