import type { Profile } from '../inputs/profile.ts';
import type { Guarantee } from './plan.ts';

/** One way in which a design loses messages or applies them twice, however long its window is. */
export interface Risk {
  /** Two versions of a profile have the same risk if its id is the same. */
  readonly id: string;
  /** A clause such as `a crash can repeat an effect`. */
  readonly text: string;
  /** Absent if a rate is not set. */
  readonly messages?: number;
  /** `msg` counts the messages of one incident. */
  readonly unit: 'msg/day' | 'msg';
  /** Whether the guarantee implies it. Other risks come from how the consumer or the sender is set up. */
  readonly isOfGuarantee: boolean;
  /** The rule that reports it, if it is a failure that breaks the guarantee. */
  readonly failure?: string;
  /** The ids of the risks that include it. */
  readonly partOf?: readonly string[];
}

/** A cause of duplicates that can arrive after the window. Both durations are in seconds. */
export interface UncoveredDelay {
  readonly id: string;
  readonly label: string;
  /** The cause of duplicates that it belongs to. */
  readonly cause: string;
  readonly delay: number;
  readonly window: number;
  /** The profile does not state the delay. */
  readonly isAssumed?: true;
}

/** How well the selected design protects the effect. */
export interface Protection {
  /** The profile and the key of the design that were assessed. */
  readonly profile: Profile;
  readonly key: string;
  readonly guarantee: Guarantee;
  /** 0 for the full guarantee. It also orders the designs that have the same weaker one. */
  readonly weakness: number;
  /** The causes of duplicates that the design does not try to remove. */
  readonly ignored: readonly string[];
  readonly risks: readonly Risk[];
  readonly uncovered: readonly UncoveredDelay[];
  /** How long the design keeps a key, in seconds, if it has keys. */
  readonly keptFor?: number | undefined;
  /** The longest outage that loses no message, in seconds. Absent if it is unknown, or if a rule judges a stated outage. */
  readonly survivedOutage?: number | undefined;
  /** The unread settings that can lengthen a delay, each with its place. */
  readonly unreadDelays: readonly string[];
  /** The rules that fail or warn. */
  readonly rules: readonly string[];
  /** The rules that would do so too, if stated values did not hide those of the configuration. */
  readonly hiddenRules: readonly string[];
}

/** What reports show of a `Protection`. */
export interface ProtectionSummary {
  readonly guarantee: Guarantee;
  /** The rules of the broken requirements that leave no guarantee. */
  readonly brokenBy?: readonly string[];
  /** In msg/day, without late duplicates and other single incidents; absent if no risk has a known rate. */
  readonly atRisk?: number;
  /** The shortest window that a duplicate can outlast, in seconds. */
  readonly exceededWindow?: number;
}
