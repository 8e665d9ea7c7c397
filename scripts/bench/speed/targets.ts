import type { Scale } from './inputs.ts';

/** The highest CPU time, as a fraction of that of the earlier revision. The target for peak memory is always 1. */
export interface Target {
  readonly ratio: number;
  /** For a target that is known to be missed: the ratios that must not be exceeded meanwhile. */
  readonly reached?: number;
  readonly reachedMemory?: number;
}

/** The first match applies. docs/architecture.md gives the reason for each known miss. */
const targets: readonly (readonly [cases: RegExp, target: Target, scale?: Scale])[] = [
  [/^plan worked example$/, { ratio: 0.7, reached: 1.05 }],
  [/^plan html$/, { ratio: 0.5, reached: 0.9 }],
  [/^plan range$|^solve /, { ratio: 0.5 }],
  [/^sensitivity json$/, { ratio: 0.5, reached: 1.85 }],
  [/^sensitivity /, { ratio: 0.5, reached: 0.85 }],
  [/^check 60 and 600/, { ratio: 0.5 }, 10],
  [/^renderJson\(\)$/, { ratio: 0.5, reached: 0.85 }],
  // The first plan of a process.
  [/^plan (?:text|json|--full|--cost)|^(?:ddl|sweep|explain text)/, { ratio: 1, reached: 1.2, reachedMemory: 1.05 }, 1],
  [
    /^(?:plan|planDocument|summarize|render(?:Text|Ddl\w*)|explain|diff|sweep)\(/,
    { ratio: 1, reached: 1.2, reachedMemory: 1.05 },
    1,
  ],
  // Mostly the time to load the program.
  [
    /^(?:settings|observe|explain a keyword|formulas|plan --help|loadProfile|planJsonSchema|readSettings)/,
    { ratio: 1, reached: 1.1 },
  ],
];

export const findTarget = (name: string, scale: Scale): Target =>
  targets.find(([cases, , only = scale]) => cases.test(name) && only === scale)?.[1] ?? { ratio: 1 };

/** The most time for ten times the input. */
export const mostGrowth = 12;

/** Two runs of one program differ by about this factor, so a smaller excess is no miss. */
export const noise = 1.05;
