// Lists everything in a file that could assign a variable, whichever tool reads the file.
import { at, entriesOf, findIgnoringCase, type Node, type Place, scalar, textOf } from '../tree.ts';

export interface Assignment {
  /**
   * How the assignment is written. `key`: an entry of a mapping. `pair`: an item with a name field and a value field.
   * `word`: `NAME=value` within a line.
   */
  readonly form: 'key' | 'pair' | 'word';
  readonly name: string;
  /** The enclosing keys, joined by dots. For a word, the text just before it. */
  readonly context: string;
  readonly value: Node;
  readonly place: Place;
}

export function listAssignments(node: Node, context = ''): readonly Assignment[] {
  if (node.kind === 'list') return node.items.flatMap((item) => listAssignments(item, context));
  if (node.kind === 'expression') return node.operands.flatMap((item) => listAssignments(item, context));
  const keys = entriesOf(node).flatMap(({ key, value, place }): Assignment[] => [
    { form: 'key', name: key, context, value, place },
    ...listAssignments(value, context === '' ? key : `${context}.${key}`),
  ]);
  const name = textOf(findIgnoringCase(node, 'name') ?? at(node, 'ParameterKey'));
  const value = findIgnoringCase(node, 'value') ?? findIgnoringCase(node, 'valueFrom') ?? at(node, 'ParameterValue');
  return name === undefined || value === undefined
    ? keys
    : [{ form: 'pair', name, context, value, place: node.place }, ...keys];
}

/** Removes `#`, `//`, `;` and `!` comments. Line breaks are kept, so that line numbers stay the same. */
export const removeComments = (text: string): string => text.replaceAll(/(?:^|[ \t])(?:#|\/\/).*|^[ \t]*[;!].*/gm, '');

/** Finds `ENV A=1`, `-var a=1`, `-Da.b=1` and `parameter_overrides = "A=1 B=2"`. */
export const listWords = (text: string, file: string): readonly Assignment[] =>
  removeComments(text)
    .split('\n')
    .flatMap((line, number) =>
      [...line.matchAll(/(?<![\w.-])(?:-D|--)?(\w[\w.-]*)=(?!=)(?=\\?["']?([^\s"',\\\]]{0,200}))/g)].map(
        ({ 1: name = '', 2: value = '', index }): Assignment => {
          const place = { file, line: number + 1 };
          return {
            form: 'word',
            name,
            context: line.slice(Math.max(0, index - 20), index),
            value: scalar(value, place),
            place,
          };
        },
      ),
    );
