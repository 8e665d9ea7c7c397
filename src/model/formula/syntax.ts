import { formulaTrees } from '../../generated/formula-trees.ts';
import { hashStructure, nameOrNumeral } from './shape.ts';

/** A name, a numeral, or an operator or function with its operands. */
export type Syntax = string | { readonly operator: string; readonly operands: readonly Syntax[] };

/**
 * Returns the syntax tree of a built-in formula. mathjs is too large to bundle into the HTML report, so it parses the
 * formulas in `npm run generate`. Each tree is stored as codes in prefix order:
 * - `_` is the next name or numeral of the expression.
 * - A letter calls the function with the next name: `a` with one operand, `b` with two, and so on.
 * - `~` is negation, `?` is the conditional, and any other code is a binary operator.
 */
export function readSyntax(expression: string): Syntax | undefined {
  const codes = formulaTrees[hashStructure(expression)]?.match(/.=?/g)?.values();
  const words = expression.matchAll(nameOrNumeral);
  const takeWord = (): string => words.next().value?.[0] ?? '';
  const take = (): Syntax => {
    const code = codes?.next().value ?? '_';
    if (code === '_') return takeWord();
    const isCall = /[a-z]/.test(code);
    const length = isCall ? Number.parseInt(code, 36) - 9 : ({ '?': 3, '~': 1 }[code] ?? 2);
    return { operator: isCall ? takeWord() : code, operands: Array.from({ length }, take) };
  };
  return codes && take();
}
