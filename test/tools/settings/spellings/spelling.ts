/** A line, from 1. */
type Line = number;

/** Files as somebody writes them, and what a reader has to find in them. */
export interface Spelling {
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
  /** By input: the value in base units, and the line of its setting. */
  readonly values: Readonly<Record<string, readonly [value: unknown, line: Line]>>;
  readonly questions?: readonly (readonly [setting: string, line: Line])[];
  readonly dead?: readonly (readonly [setting: string, line: Line])[];
  readonly findings?: readonly (readonly [rule: string, line: Line])[];
  readonly secrets?: readonly string[];
}
