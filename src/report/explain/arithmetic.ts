import { evaluateTerm, type Operand, type Term } from '../../model/index.ts';
import { estimateDigits, parseQuantity, printEstimate, printExtreme, printSignificant } from '../../units/index.ts';
import { printMoney } from '../../units/money.ts';
import type { Inline, InputValueText, Text } from '../content.ts';

function printNumber({ value, unit }: Operand, digits: number): string {
  const isUsual = digits === estimateDigits;
  if (unit === 'USD')
    return isUsual && Math.abs(value) >= 1
      ? printMoney(value)
      : `$${printSignificant(value, '1', digits).replace(/\.\d$/, '$&0')}`;
  // The usual format can be too coarse to calculate with: it prints "<0.001", or 1 for 1.4 rows. Print significant
  // digits in those cases.
  const isCoarse = printExtreme({ value, unit }) !== undefined || (unit !== 's' && Math.abs(value) < 100);
  return isUsual && !isCoarse ? printEstimate(value, unit) : printSignificant(value, unit, digits);
}

/** Prints an operand with its id, so that the HTML report can link the number to its explanation. */
export const printOperand = (operand: Operand, digits: number = estimateDigits): InputValueText => ({
  stated: printNumber(operand, digits),
  path: operand.name ?? '',
});

const mostDigits = 15;

/**
 * The fewest significant digits at which the printed operands reproduce the result within 0.6%. A subtraction of close
 * numbers or a `ceil` can need more digits than usual.
 */
function countDigits(term: Term): number {
  const exact = evaluateTerm(term, ({ value }) => value);
  for (let digits = estimateDigits; digits < mostDigits; digits++) {
    const result = evaluateTerm(term, (operand) => {
      const parsed = parseQuantity(printNumber(operand, digits), operand.unit);
      return parsed.ok ? parsed.value : Number(operand.value.toPrecision(digits));
    });
    if (Math.abs(result - exact) <= 0.006 * Math.abs(exact)) return digits;
  }
  return mostDigits;
}

const infix: Readonly<Record<string, readonly [sign: string, rank: number]>> = {
  '<': ['<', 0],
  '>': ['>', 0],
  '<=': ['≤', 0],
  '>=': ['≥', 0],
  '+': ['+', 1],
  '-': ['−', 1],
  '*': ['×', 2],
  '/': ['÷', 2],
};

const functionNames: Readonly<Record<string, string>> = { log: 'ln', align8: 'padTo8' };

/**
 * Prints a term in ordinary arithmetic notation, with no more parentheses than it needs.
 * @param identify returns the label to print in parentheses after an operand
 */
export function printTerm(whole: Term, identify?: (operand: Operand) => Text | undefined): readonly Inline[] {
  const digits = countDigits(whole);
  const print = (term: Term, minimumRank: number): readonly Inline[] => {
    if ('operand' in term) {
      const number = printOperand(term.operand, digits);
      const words = identify?.(term.operand);
      const named = words === undefined ? [number] : [number, ' (', words, ')'].flat();
      // A duration such as 1 h 30 min reads as a sum, so it needs parentheses in a product or quotient.
      return minimumRank > 1 && / \d/.test(number.stated) ? ['(', ...named, ')'] : named;
    }
    const { operator, terms } = term;
    const join = (separator: string, left: number, right: number): readonly Inline[] =>
      terms.flatMap((each, index) => (index === 0 ? print(each, left) : [separator, ...print(each, right)]));
    // `~` is unary minus.
    if (operator === '~') return ['−', ...join('', 2, 2)];
    const [sign, rank = 0] = infix[operator] ?? [];
    if (sign === undefined) return [`${functionNames[operator] ?? operator}(`, ...join(', ', 0, 0), ')'];
    const parts = join(` ${sign} `, rank, '+*'.includes(operator) ? rank : rank + 1);
    return rank < minimumRank ? ['(', ...parts, ')'] : parts;
  };
  return print(whole, 1);
}
