/** Something that must be true for a design to do what it says. */
export interface Condition {
  readonly id: string;
  /** A template, see `Finding`. */
  readonly text: string;
  /** A few words for the summary, which lists the condition unless the profile confirms it. */
  readonly brief?: string | undefined;
  /** Decided from the profile; `undefined` where only a code review can tell. */
  readonly holds: boolean | undefined;
  /** A template: what the profile has instead, where it does not hold and the text does not say so itself. */
  readonly instead?: string;
  /** A practice, which a change of code or settings mends: broken, it does not rule the design out. */
  readonly isPractice?: true;
  /** The pipeline step that it belongs to; `possible` by default. A `sizing` condition is met by a longer window. */
  readonly step?: 'correct' | 'sizing';
  /** The two figures that it compares. */
  readonly compares?: { readonly needed: string; readonly available: string };
}

/** What a number of a design means. */
export type DesignPart = (typeof designParts)[number];

/** The parts in the order of a table. */
export const designParts = [
  'hop1Left',
  'hop2Left',
  'lost',
  'rows',
  'bytes',
  'writesPerSecond',
  'walPerSecond',
  'pagesPerInsert',
  'throughputLow',
  'throughputHigh',
] as const;
