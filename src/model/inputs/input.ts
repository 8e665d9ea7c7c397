import type { Unit } from '../../units/index.ts';

/** An input applies only while the choice at `path` is one of `is`. */
export interface Applicability {
  readonly path: string;
  readonly is: readonly string[];
}

interface Described {
  readonly label: string;
  /** One sentence for help, schema and documentation. */
  readonly note: string;
  readonly onlyWhen?: Applicability;
  /** A plan can use another value than the default. The note says which, and references do not list the default. */
  readonly defaultVaries?: boolean;
}

/** A number with a unit. `default` and `example` are written as a person would write them in a profile. */
export interface QuantityInput extends Described {
  readonly kind: 'quantity';
  readonly unit: Unit;
  readonly example: string;
  readonly default?: string;
  readonly positive?: true;
  readonly whole?: true;
  /** Accepts `none`, stored as 0, for an event that never happens. */
  readonly none?: true;
  /** A plain number that counts operations per second, so it may also be written as a rate. */
  readonly perSecond?: true;
}

export interface ChoiceInput<Word extends string = string> extends Described {
  readonly kind: 'choice';
  readonly choices: readonly Word[];
  /** Each choice in plain words, for lists to choose from, the most common first. */
  readonly meanings?: Readonly<Record<Word, string>>;
  /** Everyday words for a choice. A short name accepts them; under a path they lead to a suggestion. */
  readonly synonyms?: Readonly<Record<string, Word>>;
  /** The names that a report prints for a choice, with hyphens between the words. The help does not list them. */
  readonly printedAs?: Readonly<Record<string, Word>>;
  /** The choices that can lose a message or apply it twice, in at least one design. */
  readonly unsafe?: readonly Word[];
  readonly default?: Word;
}

/** Yes or no; 1 or 0 in a formula. */
export interface SwitchInput extends Described {
  readonly kind: 'switch';
  /** The value that can lose a message or apply it twice, in at least one design. */
  readonly unsafe?: boolean;
  readonly default?: boolean;
}

export interface TextInput extends Described {
  readonly kind: 'text';
  readonly example: string;
  readonly pattern?: RegExp;
}

export interface QuantityListInput extends Described {
  readonly kind: 'quantities';
  readonly unit: Unit;
  readonly example: string;
}

export interface TextListInput extends Described {
  readonly kind: 'texts';
  readonly example: string;
}

export const columnTypes = [
  'text',
  'bytes',
  'uuid',
  'bigint',
  'int',
  'timestamp',
  'smallint',
  'boolean',
  'jsonb',
] as const;

/** One column of a key or a row; `length` in bytes of content, for text and bytes. */
export interface Column {
  readonly type: (typeof columnTypes)[number];
  readonly length?: number;
}

export interface ColumnListInput extends Described {
  readonly kind: 'columns';
  readonly example: string;
}

export interface RecordListInput extends Described {
  readonly kind: 'records';
  readonly fields: readonly string[];
  readonly example: string;
}

/** A list of lists of paths: inputs whose ranges move together. */
export interface TieListInput extends Described {
  readonly kind: 'ties';
  readonly example: string;
}

export type InputDeclaration =
  | QuantityInput
  | ChoiceInput
  | SwitchInput
  | TextInput
  | QuantityListInput
  | TextListInput
  | ColumnListInput
  | RecordListInput
  | TieListInput;

/** The words that a choice accepts. */
interface Vocabulary {
  readonly choices?: readonly unknown[] | undefined;
  readonly synonyms?: Readonly<Record<string, string>> | undefined;
  readonly printedAs?: Readonly<Record<string, string>> | undefined;
}

/** The choice that a synonym stands for, or a name as a report prints it: `offsets + dedup table`. */
export function findChoice(text: string, { choices = [], synonyms, printedAs }: Vocabulary): string | undefined {
  const word = printedAs === undefined ? text : text.toLowerCase().replaceAll(/[\s+]+/g, '-');
  return choices.includes(word) ? word : new Map(Object.entries({ ...synonyms, ...printedAs })).get(word);
}
