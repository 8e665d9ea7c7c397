import { printCount } from '../../units/index.ts';
import type { Table, Text, Tone } from '../content.ts';

/** What a part is about. A summary that is too long keeps its parts in this order; those up to the size are always kept. */
const topics = [
  'problem',
  'failure',
  'design',
  'safe-if',
  'configure',
  'size',
  'ignored',
  'request',
  'cost',
  'warning',
  'duplicates',
  'outbox',
  'heavy-load',
  'assumed',
  'load',
  'note',
  'watch',
  'reason',
] as const;

export type Topic = (typeof topics)[number];

const isEssential = ({ topic }: Part): boolean => topics.indexOf(topic) <= topics.indexOf('size');

/** A problem or a recommendation. Without a mark, it continues the statement before it. */
export interface Statement {
  readonly kind: 'statement';
  readonly topic: Topic;
  readonly mark?: string;
  readonly tone?: Tone;
  /** Each starts a new line. */
  readonly sentences: readonly Text[];
}

export interface Comparison {
  readonly kind: 'table';
  readonly topic: Topic;
  readonly table: Table;
}

export interface LabelledLine {
  readonly kind: 'line';
  readonly topic: Topic;
  readonly label: string;
  /** Each starts a new line. */
  readonly sentences: readonly Text[];
}

export type Part = Statement | Comparison | LabelledLine;

/** The summary of a plan, in no format. */
export interface Answer {
  /** The name of the profile, if it has one. */
  readonly name: string | undefined;
  readonly workload: Text;
  /** In reading order: problems, recommendation, duplicates, sizes and labelled lines. */
  readonly parts: readonly Part[];
}

export const labelLine = (topic: Topic, label: string, sentences: readonly Text[]): LabelledLine | undefined =>
  sentences.length === 0 ? undefined : { kind: 'line', topic, label, sentences };

/** The essential parts, and the most important others that still fit, in reading order. */
export function selectParts(parts: readonly Part[], fits: (selected: readonly Part[]) => boolean): readonly Part[] {
  if (fits(parts)) return parts;
  const kept = new Set(parts.filter(isEssential));
  for (const part of parts.toSorted((one, other) => topics.indexOf(one.topic) - topics.indexOf(other.topic))) {
    if (fits(parts.filter((each) => each === part || kept.has(each)))) kept.add(part);
  }
  return parts.filter((part) => kept.has(part));
}

/** Says how many warnings a selection leaves out, as in `2 more warnings and the details`. */
export function describeRest(parts: readonly Part[], selected: readonly Part[]): string {
  const count = parts.filter((part) => part.topic === 'warning' && !selected.includes(part)).length;
  return count === 0 ? 'the details' : `${printCount(count, 'more warning')} and the details`;
}
