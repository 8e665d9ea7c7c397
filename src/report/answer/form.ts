import { joinSentences, piecesOf, type Text } from '../content.ts';
import { keepCodeUnbroken, linesOf, wordsOf } from '../text/wrap.ts';

/**
 * The layout of a summary: its parts in reading order, each with its label and its maximum number of steps, table rows,
 * lines, conditions or values. The limits are fixed, so
 * a new sentence must displace a less important one. Lines are counted at `formWidth`.
 */
export const form = {
  problem: {},
  'decide-first': { label: 'Decide first', lines: 3 },
  design: { steps: 4 },
  duplicates: { label: 'Duplicates' },
  size: { label: 'Size', rows: 4 },
  why: { label: 'Why', lines: 3 },
  decide: { label: 'Decide', lines: 3 },
  provision: { label: 'Provision', lines: 3 },
  merge: { label: 'MERGE' },
  outbox: { label: 'Outbox' },
  growth: { label: 'Growth' },
  saving: { label: 'Saving' },
  library: { label: 'Library' },
  'safe-if': { label: 'Safe if', conditions: 3 },
  assumed: { label: 'Assumed', values: 2 },
  // The labelled parts below appear only in response to something that the user supplied, such as a table or a budget.
  harmless: { label: 'Harmless' },
  note: { label: 'Note' },
  ignored: { label: 'Ignored' },
  observed: { label: 'Observed' },
  table: { label: 'Your table' },
  measured: { label: 'Measured' },
  ranges: { label: 'Ranges' },
  accepted: { label: 'Accepted' },
  budgets: { label: 'Budgets' },
  next: { lines: 2 },
} as const;

/**
 * The most lines of a summary. Problems, savings and the parts that answer something that the user supplied are never
 * cut, and do not count.
 */
export const mostLines = 42;

/** If a summary is too long, these parts are shortened in this order. The comparison loses a row each time, and at last becomes a line. */
export const weakestFirst = ['why', 'provision', 'duplicates', 'size', 'assumed', 'size', 'size'] as const;

export type Topic = keyof typeof form;

export type LabelledTopic = { [Key in Topic]: (typeof form)[Key] extends { label: string } ? Key : never }[Topic];

/** The width at which lines are counted. It is fixed, so that a summary has the same content in every terminal. */
export const formWidth = 80;

/** The longest label and a space. */
export const labelWidth = 13;

/** `summary` applies the limits in `form`. `full` prints every fact of each part. */
export type Depth = 'summary' | 'full';

/** A sentence that competes for the lines of a part. */
export interface Fact {
  readonly text: Text;
  /** `required`: always in the summary. `optional`: there if it fits. `detail`: only in the longer reports. */
  readonly rank: 'required' | 'optional' | 'detail';
  /** What a summary prints instead if the required facts alone are too long. */
  readonly brief?: Text | undefined;
}

export const toFacts = (rank: Fact['rank'], ...texts: readonly (Text | undefined)[]): readonly Fact[] =>
  texts.flatMap((text) => (text === undefined || text === '' ? [] : { text, rank }));

export const countLines = (text: Text, width = formWidth - labelWidth, firstWidth = width): number =>
  linesOf(wordsOf(keepCodeUnbroken(piecesOf(text), width)), width, firstWidth).length;

/** The facts of a part, divided by whether it has room for them. */
export interface Selection {
  /** At most one paragraph. */
  readonly sentences: readonly Text[];
  readonly omitted: readonly Text[];
}

/**
 * Selects the facts that fit in `lines` lines. Of two optional facts, the earlier has precedence.
 * @param opening text that the caller may print before the facts, which counts towards the lines
 */
export function selectFacts(facts: readonly Fact[], depth: Depth, lines: number, opening = ''): Selection {
  const selected = new Set(facts.filter(({ rank }) => rank === 'required' || depth !== 'summary'));
  const write = (): Text => joinSentences(facts.filter((fact) => selected.has(fact)).map(({ text }) => text));
  const isTooLong = (): boolean => countLines(joinSentences([opening, write()])) > lines;
  if (depth === 'summary' && facts.some(({ brief }) => brief) && isTooLong())
    return selectFacts(
      facts.map(({ text, rank, brief = text }) => ({ text: brief, rank })),
      depth,
      lines,
      opening,
    );
  for (const fact of facts) {
    if (fact.rank !== 'optional' || selected.has(fact)) continue;
    selected.add(fact);
    if (isTooLong()) selected.delete(fact);
  }
  const omitted = facts.filter((fact) => !selected.has(fact)).map(({ text }) => text);
  return { sentences: selected.size === 0 ? [] : [write()], omitted };
}
