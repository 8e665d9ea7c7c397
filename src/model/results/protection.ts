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
  /** Whether the risk follows from the design's guarantee, rather than from how the consumer or sender is set up. */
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
  readonly profile: Profile;
  /** The key of the design that was assessed, such as `keyedInboxPartitioned`. */
  readonly key: string;
  readonly guarantee: Guarantee;
  /**
   * A rank: 0 for the strongest guarantee, and higher for weaker ones. Fractions order designs with the same guarantee.
   */
  readonly weakness: number;
  /** The causes of duplicates that the design does not try to remove. */
  readonly ignored: readonly string[];
  readonly risks: readonly Risk[];
  readonly uncovered: readonly UncoveredDelay[];
  /** How long the design keeps a key, in seconds, if it has keys. */
  readonly keptFor?: number | undefined;
  /**
   * The longest consumer outage in which the source's retention loses no message, in seconds. Absent if the retention
   * is unknown, or if the profile states an outage, which a rule then checks.
   */
  readonly survivedOutage?: number | undefined;
  /**
   * The settings in configuration files that the planner could not read and that can lengthen a maximum delay. Each is
   * written as `name (location)`.
   */
  readonly unreadDelays: readonly string[];
  /** The rules that fail or warn. */
  readonly rules: readonly string[];
  /**
   * The rules that would also fail or warn with the values in the configuration files, which stated values override.
   */
  readonly hiddenRules: readonly string[];
}

/** What reports show of a `Protection`. */
export interface ProtectionSummary {
  readonly guarantee: Guarantee;
  /** The ids of the rules that report a broken requirement without which the guarantee does not hold. */
  readonly brokenBy?: readonly string[];
  /**
   * The messages that can be lost or applied twice, in msg/day. Late duplicates and other single incidents are not
   * counted. Absent if no risk has a known rate.
   */
  readonly atRisk?: number;
  /** The shortest window that a duplicate can outlast, in seconds. */
  readonly exceededWindow?: number;
}
