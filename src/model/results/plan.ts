import type { FigureId } from '../../generated/ids.ts';
import type { Figure } from '../formula/figure.ts';
import type { IdMap } from '../inputs/ids.ts';
import type { Profile } from '../inputs/profile.ts';
import type { DedupWindow, DesignId, Grade, Hops, Role } from '../inputs/system.ts';
import type { CostEstimate, Provisioning } from './cost.ts';
import type { Condition, DesignPart } from './design.ts';
import type { ConcernedDesign, Finding } from './finding.ts';
import type { Uncertainty } from './uncertainty.ts';

/** One way in which a late duplicate can arrive, held against the window. Lengths are the figures `horizon.<id>`. */
export interface HorizonVerdict {
  /** `producerRetry`, `upstream`, `outbox`, `redelivery`, `outage`, `replay`, `deadLetter`. */
  readonly id: string;
  readonly label: string;
  /** The figure with its length; the length may be unbounded (Infinity). */
  readonly figure: string;
  /** The figure with the messages that escape the window, applied twice. */
  readonly escapes: string;
  readonly seconds: number;
  readonly covered: boolean;
  /** The inputs it rests on that nobody stated and the catalogue fills in: with them `covered` is no more than likely. */
  readonly assumed?: readonly string[];
  /** A clause that completes "covered only if", where the store may drop keys early. */
  readonly proviso?: string;
  /** The practice that leaves every duplicate of this horizon open, however long the window is. */
  readonly unprotectedBy?: string;
}

/** One cause of late duplicates, and the part of a design that removes it. */
export interface DelayCheck extends Pick<HorizonVerdict, 'id' | 'label' | 'figure'> {
  /** `dead-letters`: cleanup retains the key for as long as its dead letter exists. */
  readonly removedBy: 'window' | 'offsets' | 'idempotent-producer' | 'dead-letters';
  /** Absent if the delay or the window is unknown. */
  readonly covered?: boolean;
}

/** The window of a short-window dedup table (`narrowCheck.window`), checked against each delay. */
export interface ShortWindow {
  readonly delays: readonly DelayCheck[];
  /** Absent if no delay exceeds the window, but one is unknown. */
  readonly covered?: boolean;
  /** The inputs without which the longest delay is unknown. */
  readonly missing: readonly string[];
  /** The inputs for which a value was assumed. */
  readonly assumed: readonly string[];
}

/** What ends a window: of several limits the shortest. */
export interface WindowLimit {
  /** The input that sets it: `inbox.window`, `inbox.rowRetention`, `inbox.countLimit`; `producer.brokerWindow`, … */
  readonly limitedBy: string;
  /** In words, such as `the count limit`. */
  readonly label: string;
  /** The figure with its length. */
  readonly figure: string;
}

/** A published cost of a design: a range, with its source. */
export interface DesignCost {
  readonly what: string;
  readonly low: string;
  readonly high: string;
  readonly system: string;
  readonly source: string;
  readonly grade: Grade;
}

/** A system that the profile names, as the plan sees it. */
export interface SystemVerdict {
  readonly role: Role;
  readonly id: string;
  readonly name: string;
  /** What it does about the duplicates of each hop. */
  readonly hops: Hops;
  /** Where its guarantee ends. */
  readonly boundary: string;
  readonly window?: DedupWindow;
}

/** A design with the parts that it is combined with. */
export interface NamedDesign {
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
  /** The deciding figure, its value, and the limit that it was compared with, in the same unit. */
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
  /** A phrase such as `150 messages per transaction`. */
  readonly text: string;
}

/** Whether a design keeps up and fits. */
export interface Feasibility {
  /** Null if no limit is exceeded but the profile does not say how long a message takes. */
  readonly feasible: boolean | null;
  /** The exceeded limits, each with a template clause. */
  readonly limits: readonly { readonly rule: string; readonly text: string }[];
  readonly changes: readonly Change[];
}

/** The verdict on the user's own design. */
export interface DesignReview extends NamedDesign, Feasibility {
  /** The input that names the design. */
  readonly input: 'design' | 'practices.reliesOn' | 'inbox.retention.kind';
  readonly verdict: 'recommended' | 'acceptable' | 'weaker' | 'over-capacity' | 'unsafe' | 'impossible';
  /** A template. */
  readonly headline: string;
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
  /** 1 is the recommended one; then the allowed ones, the cheapest first; then those that leave or lose something; then the impossible ones. */
  readonly rank: number;
  readonly id: DesignId;
  /** What stands beside it in a combination. */
  readonly parts: readonly string[];
  readonly name: string;
  readonly summary: string;
  /** The figure ids of its numbers, for those that apply. */
  readonly figures: Readonly<Partial<Record<DesignPart, string>>>;
  readonly where: string;
  readonly window: string;
  readonly covers: string;
  /** What it does not protect, in words. */
  readonly uncovered: string;
  /** Added latency and lost throughput, where the systems of the profile publish any. */
  readonly costs: readonly DesignCost[];
  readonly conditions: readonly Condition[];
  /** False when a condition does not hold that no change of code or settings mends. */
  readonly possible: boolean;
  /** Why it was not chosen (a template); absent for the recommended design. */
  readonly rejected?: string;
  readonly rejection?: Rejection;
  /** Absent if the design is not possible. */
  readonly guarantee?: Guarantee;
}

/** An input value at which the answer changes. */
export interface FlipPoint {
  /** The path of the input. */
  readonly input: string;
  /** In the base unit of the input. */
  readonly value: number;
  /** On which side of the value the text holds. */
  readonly side: 'above' | 'below';
  /** A template: what happens on that side. */
  readonly text: string;
  readonly changes: FlipChange;
}

/** What differs between the two sides of a crossing point: on its side the finding appears, or the design, or one figure overtakes another. */
export type FlipChange =
  | { readonly kind: 'finding'; readonly rule: string; readonly appears: boolean }
  | { readonly kind: 'design'; readonly larger?: string; readonly smaller?: string }
  | { readonly kind: 'figures'; readonly larger: string; readonly smaller: string };

/** The answer of a plan: one design and its parts, with the numbers that decide it. */
export interface Recommendation extends NamedDesign, Feasibility {
  readonly guarantee: Guarantee;
  /** A template: what to build or, if nothing fits, what to change. */
  readonly headline: string;
  /** One line, a template: what it costs beside the effect; absent where it costs nothing that is known. */
  readonly price?: string;
  /** Templates, the deciding numbers first. */
  readonly reasons: readonly string[];
  /** The three figures or inputs that decide it; fewer when the plan has fewer. */
  readonly decidedBy: readonly string[];
  readonly conditions: readonly Condition[];
  readonly rejected: readonly (NamedDesign & Rejection)[];
  readonly flipPoints: readonly FlipPoint[];
  /** Templates: what the design leaves uncovered. */
  readonly uncovered: readonly string[];
}

/** The design to build: the one named by the `design` input, otherwise the recommended one. */
export interface SelectedDesign extends Pick<Recommendation, 'design' | 'parts' | 'name' | 'headline' | 'conditions'> {
  readonly chosenBy: 'user' | 'planner';
  /** False when the systems of the profile cannot run the design; the headline gives the reason. */
  readonly possible: boolean;
}

/** A cause of duplicates that can occur here and whose rate nobody stated: unknown, which is not 0. */
export interface UnknownCause {
  /** The figure that it would have, absent from the plan: `duplicates.rebalance`. */
  readonly figure: string;
  readonly hop: 'hop1' | 'hop2';
  /** What stands before "not given": `rebalances`. */
  readonly words: string;
  /** The paths of the inputs that would give it. */
  readonly inputs: readonly string[];
}

/** An input that nobody gave and that the plan would be fuller with. */
export interface MissingInput {
  /** The path of the input. */
  readonly input: string;
  readonly label: string;
  /** Where a person reads it off, in words. */
  readonly readOff: string;
  /** The figures that it would give or change, the ones a review asks for first. */
  readonly changes: readonly string[];
  /** Whether another design could be recommended once it is known. */
  readonly decides: boolean;
}

/** Everything that a report reads: inputs with their origins, figures, verdicts, findings. */
export interface Plan {
  readonly profile: Profile;
  /** By id, in reading order; a figure that does not apply is absent. */
  readonly figures: IdMap<FigureId, Figure>;
  readonly horizons: readonly HorizonVerdict[];
  /** What ends the window of the inbox; absent when there is none. */
  readonly window?: WindowLimit;
  /** What ends the window of the broker; absent when it remembers nothing. */
  readonly brokerWindow?: WindowLimit;
  /** The systems that the profile names, in the order of a message's path. */
  readonly systems: readonly SystemVerdict[];
  readonly designs: readonly DesignVerdict[];
  readonly recommendation: Recommendation;
  readonly review?: DesignReview;
  readonly selected: SelectedDesign;
  /** The design that `horizons` and the `window.*` figures concern. */
  readonly windowDesign: ConcernedDesign;
  /** Present if the selected design has a short-window dedup table. */
  readonly shortWindow?: ShortWindow;
  /** Present if the source is a log and no broker is named. */
  readonly onQueue?: QueueAlternative;
  readonly provisioning: Provisioning;
  /** Present if `cost.service` is set. */
  readonly cost?: CostEstimate;
  readonly findings: readonly Finding[];
  /** Causes of duplicates that can occur and that no figure counts, in the order of a message's path. */
  readonly unknownCauses: readonly UnknownCause[];
  /** What to give for a fuller plan, the weightiest first. */
  readonly missing: readonly MissingInput[];
  /** What the ranges of the inputs do to all this; absent unless it was asked for (`withUncertainty`) and there are some. */
  readonly uncertainty?: Uncertainty;
}
