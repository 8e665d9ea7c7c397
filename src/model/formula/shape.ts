// Splits an expression into its names and its shape. The build uses this too, so it imports nothing that is generated.
import type { ScopedDeclaration } from './figure.ts';

/** The names of inputs and metrics have a dot, and those of constants and functions have none. */
const dottedName = /\b[A-Za-z]\w*(?:\.\w+)+/g;

interface Parts {
  readonly shape: string;
  /** The key of the shape in the generated code, where its text would add 30 kB to each HTML report. */
  readonly key: string;
  /** The names, in order of appearance. */
  readonly reads: readonly string[];
}

/** Many tables and sheets use the same expressions. */
const split = new Map<string, Parts>();

/** Replaces each name by its index in `reads`. Formulas of one shape, such as `$0 * $1`, share their generated code. */
export function splitExpression(expression: string): Parts {
  const known = split.get(expression);
  if (known !== undefined) return known;
  const reads: string[] = [];
  const shape = expression.replace(dottedName, (name) => {
    if (!reads.includes(name)) reads.push(name);
    return `$${reads.indexOf(name)}`;
  });
  const parts = { shape, key: hashText(shape), reads };
  split.set(expression, parts);
  return parts;
}

/** FNV-1a. */
function hashText(text: string): string {
  let hash = 0x81_1c_9d_c5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01_00_01_93);
  return (hash >>> 0).toString(36);
}

/** The ids that a formula reads. */
export function listReads({ expression, scope }: ScopedDeclaration): readonly string[] {
  const { reads } = splitExpression(expression);
  return scope === undefined ? reads : reads.map(scope);
}

export const nameOrNumeral = /\d[\d.]*e[-+]\d+|[\w.]+/g;

/** Formulas that differ only in their names and numerals share a tree. */
export const hashStructure = (expression: string): string => hashText(expression.replaceAll(nameOrNumeral, '_'));
