import { joinSentences, type Text } from '../content.ts';

/** The parts of a summary in reading order, with their labels. No part depends on the length of another. */
export const form = {
  problem: {},
  design: {},
  'decide-first': { label: 'Decide first' },
  duplicates: { label: 'Duplicates' },
  size: { label: 'Size' },
  why: { label: 'Why' },
  decide: { label: 'Decide' },
  provision: { label: 'Provision' },
  merge: { label: 'MERGE' },
  outbox: { label: 'Outbox' },
  growth: { label: 'Growth' },
  saving: { label: 'Saving' },
  library: { label: 'Library' },
  'safe-if': { label: 'Safe if' },
  assumed: { label: 'Assumed' },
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
  steps: {},
} as const;

export type Topic = keyof typeof form;

export type LabelledTopic = { [Key in Topic]: (typeof form)[Key] extends { label: string } ? Key : never }[Topic];

/** `full` adds the details of each part to its summary. */
export type Depth = 'summary' | 'full';

/** A sentence, with the least depth at which it is printed. */
export interface Fact {
  readonly text: Text;
  readonly depth: Depth;
}

export const toFacts = (depth: Depth, ...texts: readonly (Text | undefined)[]): readonly Fact[] =>
  texts.flatMap((text) => (text === undefined || text === '' ? [] : { text, depth }));

export interface Selection {
  /** At most one paragraph. */
  readonly sentences: readonly Text[];
  /** The details that this depth leaves out. */
  readonly omitted: readonly Text[];
}

export function selectFacts(facts: readonly Fact[], depth: Depth): Selection {
  const isPrinted = (fact: Fact): boolean => depth === 'full' || fact.depth === 'summary';
  const printed = facts.filter(isPrinted).map(({ text }) => text);
  return {
    sentences: printed.length === 0 ? [] : [joinSentences(printed)],
    omitted: facts.filter((fact) => !isPrinted(fact)).map(({ text }) => text),
  };
}
