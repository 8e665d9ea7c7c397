/** A requirement of a design. */
export interface Condition {
  readonly id: string;
  /** A template, see `Finding`. */
  readonly text: string;
  /** A few words for the printed code, which lists the condition unless the profile confirms it. */
  readonly brief?: string | undefined;
  /** The setting that meets it. The summary lists it unless the profile confirms it. */
  readonly setting?: string | undefined;
  /** What a design misses if the condition fails. */
  readonly risk?: string;
  /** The input that settles it. */
  readonly input?: string;
  /** Its sentence under "Safe if", without a period. The summary has it while the condition is open. */
  readonly limit?: string;
  /** Decided from the profile; `undefined` where only a code review can tell. */
  readonly holds: boolean | undefined;
  /** A template: what the profile has instead, if the condition fails. */
  readonly instead?: string;
  /** A change of code or settings can meet it, so it does not rule the design out. */
  readonly isPractice?: true;
  /** The pipeline step that it belongs to; `possible` by default. A `sizing` condition is met by a longer window. */
  readonly step?: 'correct' | 'sizing';
  /** A template that says the opposite of `text`, where that is clearer than naming the requirement. */
  readonly negation?: string;
  /** The two metrics that it compares. */
  readonly compares?: { readonly needed: string; readonly available: string };
}

export type DesignPart = (typeof designParts)[number];

export const designParts = [
  'hop1Left',
  'hop2Left',
  'lost',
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
  'throughputLow',
  'throughputHigh',
] as const;
