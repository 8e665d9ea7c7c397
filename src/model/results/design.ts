/** Something that must be true for a design to work, such as "the source is a partitioned log". */
export interface Condition {
  readonly id: string;
  /** The condition as a sentence. It is a template: `{inbox.bytes}` stands for that metric or input of the plan. */
  readonly text: string;
  /** The setting that meets the condition. The summary lists it unless the profile confirms the condition. */
  readonly setting?: string | undefined;
  /** What the design fails to protect against if the condition is not met. */
  readonly risk?: string;
  /** The path of the input that decides whether the condition is met. */
  readonly input?: string;
  /** The sentence, without a period, that the summary prints under "Safe if" while the condition is undecided. */
  readonly limit?: string;
  /** `limit` is an instruction, which the summary prints as a step. */
  readonly isAction?: true;
  /**
   * Whether the profile meets the condition; `undefined` if the profile does not say, so that the code needs a review.
   */
  readonly holds: boolean | undefined;
  /** A template: what the profile has instead, if the condition fails. */
  readonly instead?: string;
  /** A change of code or settings can meet the condition, so failing it does not rule the design out. */
  readonly isPractice?: true;
  /**
   * The step of design selection that checks the condition. By default it decides whether the design is possible at
   * all. `correct`: it decides whether the design is correct. `sizing`: a longer window meets it.
   */
  readonly step?: 'correct' | 'sizing';
  /** A template that says the opposite of `text`, for use where that explains a failure more clearly. */
  readonly negation?: string;
  /** The ids of the two metrics that the condition compares. */
  readonly compares?: { readonly needed: string; readonly available: string };
}

/** The name of a metric that is computed for every design, as `design.<key>.<name>`. */
export type DesignPart = (typeof designParts)[number];

export const designParts = [
  // Producer-side (hop1) and consumer-side (hop2) duplicates that reach the effect, and lost messages, in msg/day.
  'hop1Left',
  'hop2Left',
  'lost',
  // The state that the design stores, and the load that it adds to the database.
  'rows',
  'bytes',
  'writesPerSecond',
  'walPerSecond',
  'pagesPerInsert',
  'fullPageImagesPerSecond',
  'pageReadsPerSecond',
  'pageWritesPerSecond',
  'vacuumReadsPerSecond',
  'cpuUnitsPerSecond',
  'commitsPerSecond',
  // The low and the high estimate of throughput, as a fraction of the throughput without dedup.
  'throughputLow',
  'throughputHigh',
] as const;
