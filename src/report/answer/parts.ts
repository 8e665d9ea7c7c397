import { joinSentences, type Table, type Text, type Tone } from '../content.ts';
import type { Step } from '../steps/step.ts';
import { form, type LabelledTopic, type Topic } from './form.ts';

/** A problem or a recommendation in the summary. */
export interface Statement {
  readonly kind: 'statement';
  readonly topic: Topic;
  /** The symbol in front of it, such as `✓` or `→`. Without one, it continues the previous statement. */
  readonly mark?: string;
  readonly tone?: Tone;
  /** The name of a design. It has a line of its own in a terminal, and the first sentence can continue it. */
  readonly title?: Text;
  /** Each starts a new line. */
  readonly sentences: readonly Text[];
}

/** The paragraphs of a statement, for a format in which its title does not need a line of its own. */
export const listParagraphs = ({ title, sentences }: Statement): readonly Text[] =>
  title === undefined ? sentences : [joinSentences([title, ...sentences])];

export interface Comparison {
  readonly kind: 'table';
  readonly topic: Topic;
  readonly table: Table;
  /** Sentences below the table. */
  readonly notes?: readonly Text[];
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
}

export interface StepList {
  readonly kind: 'steps';
  readonly topic: 'steps';
  readonly steps: readonly Step[];
}

export type Part = Statement | Comparison | LabelledLine | StepList;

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
