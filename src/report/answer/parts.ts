import type { Table, Text, Tone } from '../content.ts';
import { form, type LabelledTopic, type Topic } from './form.ts';

/** A problem or a recommendation in the summary. */
export interface Statement {
  readonly kind: 'statement';
  readonly topic: Topic;
  /** The symbol in front of it, such as `✓` or `→`. Without one, it continues the previous statement. */
  readonly mark?: string;
  readonly tone?: Tone;
  /** If the first sentence names the recommended design: what it says besides, for a page that has that name as its title. */
  readonly withoutName?: Text;
  /** A numbered list after the first sentence. */
  readonly steps?: readonly Text[];
  /** Each starts a new line. */
  readonly sentences: readonly Text[];
}

export interface Comparison {
  readonly kind: 'table';
  readonly topic: Topic;
  readonly table: Table;
  /** Returns the table shortened to fit the 80 columns of a summary. Only terminal output uses it. */
  readonly fit?: () => Table;
  /** Sentences below the table. */
  readonly notes?: readonly Text[];
  /** Returns what a summary that is too long prints instead. */
  readonly shorten?: () => Part | undefined;
}

/**
 * A question to the user, worded without command-line flags, for the HTML page where it is answered in a form field.
 */
export interface Offer {
  readonly text: Text;
  /** The suggested answer: values by input path, as `--set` takes them. The question is about the first input. */
  readonly values: Readonly<Record<string, string>>;
}

export interface LabelledLine {
  readonly kind: 'line';
  readonly topic: Topic;
  readonly label: string;
  /** Each starts a new line. */
  readonly sentences: readonly Text[];
  readonly offer?: Offer;
  /** Returns what a summary that is too long prints instead. */
  readonly shorten?: () => Part | undefined;
}

export type Part = Statement | Comparison | LabelledLine;

/** The content of a plan's summary, independent of the output format. */
export interface Answer {
  /** The name of the profile, if it has one. */
  readonly name: string | undefined;
  readonly workload: Text;
  /** In the order of the topics in `form`, which defines the layout of a summary. */
  readonly parts: readonly Part[];
}

export const labelLine = (topic: LabelledTopic, sentences: readonly Text[]): LabelledLine | undefined =>
  sentences.length === 0 ? undefined : { kind: 'line', topic, label: form[topic].label, sentences };
