import type { Scale } from './inputs.ts';

/** The highest CPU time, as a fraction of that of the earlier revision. The target for peak memory is always 1. */
export interface Target {
  readonly ratio: number;
  /** For a target that is known to be missed: the ratios that must not be exceeded meanwhile. */
  readonly reached?: number;
  readonly reachedMemory?: number;
}

/** The first match applies. */
const targets: readonly (readonly [cases: RegExp, target: Target, scale?: Scale])[] = [
  // About 40% of a cold plan is the compilation of JavaScript.
  [/^plan worked example$/, { ratio: 0.75, reached: 1 }],
  // A range of the throughput changes the load and the bill in every sample.
  [/^plan range of retries and rate /, { ratio: 0.33, reached: 0.6 }],
  [/^plan range of /, { ratio: 0.33 }],
  // These add work that runs only a few times, and so is mostly compiled and not optimized.
  [/^plan --format html --cost /, { ratio: 0.6, reached: 0.8 }],
  [/^sweep --vary.* --cost /, { ratio: 0.6, reached: 0.7 }],
  // Each cell of a sweep on a log compares the bills of stored offsets and an inbox.
  [/^sweep (?:json|csv|chart)|^sweep\(/, { ratio: 1, reached: 1.6, reachedMemory: 1.1 }],
  // These compile the formulas of every store and table.
  [/^(?:formulas|explain a keyword)/, { ratio: 1, reached: 1.25, reachedMemory: 1.15 }],
  // More rules, and a decision among more candidates.
  [/^(?:check|diff|verify)\b/, { ratio: 1, reached: 1.25, reachedMemory: 1.05 }],
  [/^(?:plan (?!html|range|--help)|explain|ddl|solve)|\(\)$/, { ratio: 1, reached: 1.15 }],
];

export const findTarget = (name: string, scale: Scale): Target =>
  targets.find(([cases, , only = scale]) => cases.test(name) && only === scale)?.[1] ?? { ratio: 1 };

/** The most time for ten times the input. */
export const mostGrowth = 12;

/** Two runs of one program differ by about this factor, so a smaller excess is no miss. */
export const noise = 1.05;
