import type { DesignId } from '../inputs/system.ts';

/** How much a finding matters: `failure` breaks what the plan promises, `warning` may, `info` is worth knowing. */
export type Level = (typeof levels)[number];

/** From the mildest to the gravest. */
export const levels = ['info', 'warning', 'failure'] as const;

/**
 * Something that a reviewer should know. Texts are templates: `{inbox.bytes}` stands for a figure or an input of the
 * plan, which a report prints in the unit a person expects (`fillTemplate` in `report`).
 */
export interface Finding {
  /** The rule that found it, such as `window.not-covered`. */
  readonly rule: string;
  readonly level: Level;
  readonly message: string;
  /** The figures and inputs that decided it. */
  readonly figures: readonly string[];
  readonly advice: string;
  /** The inputs that decided it, the first of them the one to change: a setting's finding stands where that one was given. */
  readonly inputs?: readonly string[];
  /** Absent for a finding about the workload or its settings. */
  readonly concerns?: ConcernedDesign;
}

/** The design that a finding or verdict is about. An `alternative` is neither recommended nor named by the user. */
export interface ConcernedDesign {
  readonly design: DesignId;
  readonly parts: readonly string[];
  readonly name: string;
  readonly role: 'recommended' | 'reviewed' | 'alternative';
}
