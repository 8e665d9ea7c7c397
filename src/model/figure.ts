import type { Unit } from '../units/index.ts';
import type { DesignId } from './designs/passing.ts';
import { type Constant, storeConstants } from './stores/constants.ts';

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

/** A number of the plan, declared once: evaluated, explained, budgeted and documented from these five lines. */
export interface FigureDeclaration {
  /** The words of a table row. */
  readonly label: string;
  readonly unit: Unit;
  /** mathjs syntax over inputs, other figures, the constants and the functions of `vocabulary.ts`. */
  readonly expression: string;
  /** One sentence: what the number means. */
  readonly note: string;
  /** Where the formula comes from. */
  readonly source: string;
}

/** A figure with its value in the declared unit. */
export interface Figure extends FigureDeclaration {
  readonly id: string;
  readonly value: number;
  /** The inputs and figures that the expression names, in order of appearance. */
  readonly reads: readonly string[];
  /**
   * Set where a cause that can occur has no figure, so that the value is an end and not the whole: it would be higher
   * with that cause (`at-least`), or lower. `without` names the figures of those causes.
   */
  readonly bound?: Bound;
  readonly without?: readonly string[];
}

/** Which end of what is possible a value is. */
export type Bound = 'at-least' | 'at-most';

/** The constants that expressions may name. */
export const constants = {
  secondsPerDay: { value: 86_400, unit: 's/day', note: 'seconds in a day' },
  oneDay: { value: 86_400, unit: 's', note: 'a window of 24 h' },
  oneHour: { value: 3600, unit: 's', note: 'an hour' },
  oneMinute: { value: 60, unit: 's', note: 'one minute' },
  noTime: { value: 0, unit: 's', note: 'no delay' },
  noneLost: { value: 0, unit: 'msg/day', note: 'no messages are lost' },
  oneMessage: { value: 1, unit: 'msg', note: 'one message' },
  rowPerMessage: { value: 1, unit: 'row/msg', note: 'an inbox has one row per message and handler' },
  rowPerPartition: { value: 1, unit: 'row/partition', note: 'stored offsets need one row per partition and handler' },
  ln2: { value: Math.LN2, unit: '1', note: 'the natural logarithm of 2' },
  messagePerPartition: { value: 1, unit: 'msg/partition', note: 'one message of a partition' },
  narrowPartition: {
    value: 0.1,
    unit: 'share',
    note: 'cleanup interval or partition length of the short-window dedup table, as a fraction of its window',
  },
  windowMargin: {
    value: 0.2,
    unit: 'share',
    note: 'margin of the short dedup window over the longest resend delay, for time in transit and clock error',
  },
  fastStatement: {
    value: 0.000_05,
    unit: 's',
    note: 'time that one dedup statement adds, low end, assumed for an idle local server',
  },
  slowStatement: {
    value: 0.000_7,
    unit: 's',
    note: 'time that one dedup statement adds, high end, measured on PostgreSQL 15 over loopback',
  },
  busyHostDelay: {
    value: 0.002_3,
    unit: 's',
    note: 'further delay per transaction, measured on PostgreSQL 15 with saturated CPUs',
  },
  inboxRateLow: {
    value: 0.31,
    unit: 'share',
    note: 'relative throughput of a single-row update with an inbox insert, low end, measured on PostgreSQL 15 and 18',
  },
  inboxRateHigh: {
    value: 0.76,
    unit: 'share',
    note: 'relative throughput of a single-row update with an inbox insert, high end, measured on PostgreSQL 15 and 18',
  },
  positionRateLow: {
    value: 0.79,
    unit: 'share',
    note: 'relative throughput of a single-row update with an offset update, low end, measured on PostgreSQL 15 and 18',
  },
  positionRateHigh: {
    value: 0.95,
    unit: 'share',
    note: 'relative throughput of a single-row update with an offset update, high end, measured on PostgreSQL 15 and 18',
  },
  ...storeConstants,
} as const satisfies Record<string, Constant>;
