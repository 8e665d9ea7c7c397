import type { Cure } from './cure.ts';
import type { NamedDesign } from './named-design.ts';

/** The severity of a finding: a `failure` breaks the guarantee or a limit, and a `warning` may do so. */
export type Level = (typeof levels)[number];

/** From the least to the most severe. */
export const levels = ['info', 'warning', 'failure'] as const;

/**
 * A problem or note that a rule reports. Its texts are templates, in which a placeholder such as `{inbox.bytes}` stands
 * for that metric or input of the plan.
 */
export interface Finding {
  /** The id of the rule, such as `window.not-covered`. */
  readonly rule: string;
  readonly level: Level;
  readonly message: string;
  /** The sentences of `message` that state its assumptions. Reports keep them when they shorten the message. */
  readonly assumptions?: readonly string[];
  /** The ids of the metrics and inputs that the finding is based on. */
  readonly figures: readonly string[];
  readonly advice: string;
  /** The inputs that caused the finding. The first is the one to change, and its origin is the finding's location. */
  readonly inputs?: readonly string[];
  /** Set for a failure or warning: `assumed` if it depends on an assumed value or asks for a missing input. */
  readonly basis?: 'stated' | 'assumed';
  /** Input values that remove the finding, if any exist. Each option was verified by planning with its values. */
  readonly fix?: Cure;
  /** The design that the finding is about; absent for a finding about the workload or its settings. */
  readonly concerns?: ConcernedDesign;
}

/** An entry under `accept` in a profile, which keeps a finding from failing a check. */
export interface Acceptance<Accepted = Finding> {
  readonly rule: string;
  /** The user's reason, as plain text. Braces in it are not placeholders. */
  readonly reason: string;
  /** Absent if the entry no longer matches a finding. */
  readonly finding?: Accepted;
}

/** The design that a finding is about. */
export interface ConcernedDesign extends NamedDesign {
  /** `reviewed`: the design that the user stated. `alternative`: neither recommended nor stated. */
  readonly role: 'recommended' | 'reviewed' | 'alternative';
}
