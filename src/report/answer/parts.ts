import type { Table, Text, Tone } from '../content.ts';
import { form, type LabelledTopic, type Topic } from './form.ts';

/** A problem or a recommendation. Without a mark, it continues the statement before it. */
export interface Statement {
  readonly kind: 'statement';
  readonly topic: Topic;
  readonly mark?: string;
  readonly tone?: Tone;
  /** Its first line only names the recommended design. */
  readonly startsWithName?: true;
  /** A numbered list after the first sentence. */
  readonly steps?: readonly Text[];
  /** Each starts a new line. */
  readonly sentences: readonly Text[];
}

export interface Comparison {
  readonly kind: 'table';
  readonly topic: Topic;
  readonly table: Table;
  /** The same within the width of the form, which only a terminal has. */
  readonly fit?: () => Table;
  /** Sentences below the table. */
  readonly notes?: readonly Text[];
}

/** A question without its flags, for a reader who answers it in a form. */
export interface Offer {
  readonly text: Text;
  /** The inputs of the suggested answer by path, as `--set` takes them. The question is about the first. */
  readonly values: Readonly<Record<string, string>>;
}

export interface LabelledLine {
  readonly kind: 'line';
  readonly topic: Topic;
  readonly label: string;
  /** Each starts a new line. */
  readonly sentences: readonly Text[];
  readonly offer?: Offer;
}

export type Part = Statement | Comparison | LabelledLine;

/** The summary of a plan, in no format. */
export interface Answer {
  /** The name of the profile, if it has one. */
  readonly name: string | undefined;
  readonly workload: Text;
  /** In the order of the form. */
  readonly parts: readonly Part[];
}

export const labelLine = (topic: LabelledTopic, sentences: readonly Text[]): LabelledLine | undefined =>
  sentences.length === 0 ? undefined : { kind: 'line', topic, label: form[topic].label, sentences };
