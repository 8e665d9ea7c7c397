import type { DesignId } from '../inputs/system.ts';
import type { Cure } from './cure.ts';

/** The severity of a finding: a `failure` breaks the guarantee or a limit, and a `warning` may do so. */
export type Level = (typeof levels)[number];

/** From the least to the most severe. */
export const levels = ['info', 'warning', 'failure'] as const;

/** The result of a rule. Its texts are templates, in which `{inbox.bytes}` stands for a metric or input of the plan. */
export interface Finding {
  /** The rule that found it, such as `window.not-covered`. */
  readonly rule: string;
  readonly level: Level;
  readonly message: string;
  /** The sentences of `message` that say what it assumes. A shortened message keeps them. */
  readonly assumptions?: readonly string[];
  /** The metrics and inputs that decided it. */
  readonly figures: readonly string[];
  readonly advice: string;
  /** The inputs that caused it. The first is the one to change, and gives the finding its location. */
  readonly inputs?: readonly string[];
  /** Of a failure or warning: `assumed` if it rests on an assumption or asks for an input. */
  readonly basis?: 'stated' | 'assumed';
  /** Input values that remove it, where there are any. Each option was tested by planning it. */
  readonly fix?: Cure;
  /** Absent for a finding about the workload or its settings. */
  readonly concerns?: ConcernedDesign;
}

/** An entry under `accept` in a profile. */
export interface Acceptance<Accepted = Finding> {
  readonly rule: string;
  /** The user's text, which is never a template. */
  readonly reason: string;
  /** Absent if the entry no longer matches a finding. */
  readonly finding?: Accepted;
}

/** The design that a finding or verdict is about. An `alternative` is neither recommended nor named by the user. */
export interface ConcernedDesign {
  readonly key: string;
  readonly design: DesignId;
  readonly parts: readonly string[];
  readonly name: string;
  readonly role: 'recommended' | 'reviewed' | 'alternative';
}
