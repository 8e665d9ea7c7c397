import * as v from 'valibot';
import type { Profile } from '../inputs/profile.ts';
import { described, number, type Shape, texts } from './fields.ts';

/**
 * How well a design protects the effect from duplicates.
 * - `full`: as well as the effect needs.
 * - `separate-store`: except in a crash between two writes that do not commit together, or a failover that loses writes.
 * - `partial`: from redeliveries, but not from every resend.
 * - `reconciled`: repeated effects are undone afterwards.
 * - `none`: not at all.
 */
export type Guarantee = Shape<typeof guarantee>;

export const guarantee = described(
  v.picklist(['full', 'separate-store', 'partial', 'reconciled', 'none']),
  'How well the effect is protected, from the strongest to the weakest.',
);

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
  /** The rules that report it. */
  readonly rules?: readonly string[];
  /** The inputs with which it grows as they fall. */
  readonly limitedBy?: readonly string[];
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
  /** The settings in configuration files that matter but could not be read. Each is written as `name (location)`. */
  readonly unread: readonly string[];
  /** Those of them that can lengthen a maximum delay, with the input that would replace each. */
  readonly unreadDelays: readonly { readonly label: string; readonly input: string | undefined }[];
  /** The delays of the source that the window must cover, and that nothing is known to keep within it. */
  readonly openDelays: readonly { readonly label: string; readonly input: string }[];
  /** The rules that fail or warn. */
  readonly rules: readonly string[];
  /**
   * The rules that would also fail or warn with the values in the configuration files, which stated values override.
   */
  readonly hiddenRules: readonly string[];
}

/** What reports show of a `Protection`. */
export type ProtectionSummary = Shape<typeof protection>;

export const protection = described(
  v.object({
    guarantee,
    brokenBy: v.exactOptional(described(texts, 'The rules of the broken requirements that leave no guarantee.')),
    atRisk: v.exactOptional(
      described(number, 'Messages that can be lost or applied twice within the window, msg/day. Absent if unknown.'),
    ),
    exceededWindow: v.exactOptional(described(number, 'Present if a duplicate can outlast this window, in seconds.')),
  }),
  'How well the selected design protects the effect.',
);
