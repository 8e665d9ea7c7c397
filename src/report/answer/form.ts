import { joinSentences, piecesOf, type Text } from '../content.ts';
import { keepCodeUnbroken, linesOf, wordsOf } from '../text/wrap.ts';

/**
 * The parts of a summary in reading order, with the most that each may have. A new fact takes the place of a weaker one.
 * Lines are counted at `formWidth`.
 */
export const form = {
  problem: {},
  design: { steps: 4 },
  duplicates: { label: 'Duplicates' },
  size: { label: 'Size', rows: 4 },
  why: { label: 'Why', lines: 3 },
  decide: { label: 'Decide', lines: 3 },
  provision: { label: 'Provision', lines: 3 },
  merge: { label: 'MERGE' },
  outbox: { label: 'Outbox' },
  growth: { label: 'Growth' },
  saving: { label: 'Saving', lines: 2 },
  library: { label: 'Library' },
  'safe-if': { label: 'Safe if', conditions: 4, withOutbox: 5 },
  assumed: { label: 'Assumed', values: 2 },
  // The rest replies to something that the user supplied.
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

export type Topic = keyof typeof form;

export type LabelledTopic = { [Key in Topic]: (typeof form)[Key] extends { label: string } ? Key : never }[Topic];

/** A summary has the same content at every width, so its limits are those of a standard terminal. */
export const formWidth = 80;

/** The longest label and two spaces. */
export const labelWidth = 13;

/** The full report gives each part all of its facts, whatever the limits of the form. */
export type Depth = 'summary' | 'full';

/** A sentence that competes for the lines of a part. */
export interface Fact {
  readonly text: Text;
  /** A summary always has it, has it if there is room, or leaves it to the longer reports. */
  readonly rank: 'required' | 'optional' | 'detail';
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
 * Selects the facts that fit in a part. Of two optional ones, the earlier has precedence.
 * @param opening words that the caller may put before it
 */
export function selectFacts(facts: readonly Fact[], depth: Depth, lines: number, opening = ''): Selection {
  const selected = new Set(facts.filter(({ rank }) => rank === 'required' || depth !== 'summary'));
  const write = (): Text => joinSentences(facts.filter((fact) => selected.has(fact)).map(({ text }) => text));
  for (const fact of facts) {
    if (fact.rank !== 'optional' || selected.has(fact)) continue;
    selected.add(fact);
    if (countLines(joinSentences([opening, write()])) > lines) selected.delete(fact);
  }
  const omitted = facts.filter((fact) => !selected.has(fact)).map(({ text }) => text);
  return { sentences: selected.size === 0 ? [] : [write()], omitted };
}
