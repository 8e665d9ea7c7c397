import { findWord, type Unit } from '../../units/index.ts';

/** An input applies only while the choice at `path` is one of `is`. */
export interface Applicability {
  readonly path: string;
  /** Another choice that may have one of these values instead. */
  readonly orPath?: string;
  readonly is: readonly string[];
}

interface BaseInput {
  readonly label: string;
  /** One sentence that describes the input in the help, the JSON schema and the documentation. */
  readonly note: string;
  readonly onlyWhen?: Applicability;
  /** The planner may replace the default with another value. `note` explains this, and references omit the default. */
  readonly defaultVaries?: boolean;
}

/** A number with a unit. `default` and `example` are written as a person would write them in a profile. */
export interface QuantityInput extends BaseInput {
  readonly kind: 'quantity';
  readonly unit: Unit;
  readonly example: string;
  readonly default?: string;
  /** Rejects 0. */
  readonly positive?: true;
  /** Accepts only integers. */
  readonly whole?: true;
  /** A percentage that is usually below 1%, so that `0.05` may mean 5% or 0.05%. */
  readonly isRare?: true;
  /** Accepts `none`, stored as 0, for an event that never happens. */
  readonly none?: true;
  /** A plain number that counts operations per second, so it may also be written as a rate. */
  readonly perSecond?: true;
}

/** An input whose value is one of a fixed list of words. */
export interface ChoiceInput<Word extends string = string> extends BaseInput {
  readonly kind: 'choice';
  readonly choices: readonly Word[];
  /** A plain description of each choice, for menus, the most common first. */
  readonly meanings?: Readonly<Record<Word, string>>;
  /** The word that the help, reports and saved profiles use for a choice, if JSON has another. It is also a synonym. */
  readonly words?: Readonly<Partial<Record<Word, string>>>;
  /** Everyday words that are accepted for the choices. */
  readonly synonyms?: Readonly<Record<string, Word>>;
  /**
   * The names that reports print for the choices, hyphenated. They are accepted too, but the help does not list them.
   */
  readonly printedAs?: Readonly<Record<string, Word>>;
  /** The choices that can lose a message or apply it twice, in at least one design. */
  readonly unsafe?: readonly Word[];
  readonly default?: Word;
}

/** A boolean input. Formulas read it as 1 or 0. */
export interface SwitchInput extends BaseInput {
  readonly kind: 'switch';
  /** The value that can lose a message or apply it twice, in at least one design. */
  readonly unsafe?: boolean;
  readonly default?: boolean;
}

export interface TextInput extends BaseInput {
  readonly kind: 'text';
  readonly example: string;
  readonly pattern?: RegExp;
}

export interface QuantityListInput extends BaseInput {
  readonly kind: 'quantities';
  readonly unit: Unit;
  readonly example: string;
}

export interface TextListInput extends BaseInput {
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

/** One column of a key or a row. `length` is the size of the content in bytes, for the types `text` and `bytes`. */
export interface Column {
  readonly type: (typeof columnTypes)[number];
  readonly length?: number;
}

export interface ColumnListInput extends BaseInput {
  readonly kind: 'columns';
  readonly example: string;
}

export interface RecordListInput extends BaseInput {
  readonly kind: 'records';
  readonly fields: readonly string[];
  readonly example: string;
}

/** Groups of input paths. The inputs of a group are given as ranges, and are correlated when they are sampled. */
export interface TieListInput extends BaseInput {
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

/** A value as people read and write it. Only a choice can differ from its value in JSON. */
export const spellChoice = (input: InputDeclaration | undefined, value: string): string =>
  (input?.kind === 'choice' && input.choices.includes(value) && input.words?.[value]) || value;

/** The words that a choice accepts. */
interface Vocabulary {
  readonly choices?: readonly unknown[] | undefined;
  readonly synonyms?: Readonly<Record<string, string>> | undefined;
  readonly printedAs?: Readonly<Record<string, string>> | undefined;
}

/** Resolves a choice, a synonym or a printed name such as `offsets + dedup table`, in any letter case, to its choice. */
export function findChoice(text: string, { choices = [], synonyms, printedAs }: Vocabulary): string | undefined {
  const meanings = new Map(Object.entries({ ...synonyms, ...printedAs }));
  const typed = printedAs === undefined ? text : text.replaceAll(/[\s+]+/g, '-');
  const word = findWord(typed, [...choices.map(String), ...meanings.keys()]);
  return word === undefined || choices.includes(word) ? word : meanings.get(word);
}
