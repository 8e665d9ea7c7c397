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
  // Nobody can calculate with "<0.001", or with 1.4 rows that are printed as 1.
  const isCoarse = printExtreme({ value, unit }) !== undefined || (unit !== 's' && Math.abs(value) < 100);
  return isUsual && !isCoarse ? printEstimate(value, unit) : printSignificant(value, unit, digits);
}

/** A number that opens its own explanation on the page. */
export const printOperand = (operand: Operand, digits: number = estimateDigits): InputValueText => ({
  stated: printNumber(operand, digits),
  path: operand.name ?? '',
});

const mostDigits = 15;

/** The fewest digits with which a reader gets the result. A small difference or a `ceil` can need more than usual. */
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
 * A term as it is written by hand, with no more brackets than it needs.
 * @param identify the words that follow a number in parentheses
 */
export function printTerm(whole: Term, identify?: (operand: Operand) => Text | undefined): readonly Inline[] {
  const digits = countDigits(whole);
  const print = (term: Term, least: number): readonly Inline[] => {
    if ('operand' in term) {
      const number = printOperand(term.operand, digits);
      const words = identify?.(term.operand);
      const named = words === undefined ? [number] : [number, ' (', words, ')'].flat();
      // A time such as 1 h 30 min is a sum.
      return least > 1 && / \d/.test(number.stated) ? ['(', ...named, ')'] : named;
    }
    const { operator, terms } = term;
    const join = (separator: string, left: number, right: number): readonly Inline[] =>
      terms.flatMap((each, index) => (index === 0 ? print(each, left) : [separator, ...print(each, right)]));
    if (operator === '~') return ['−', ...join('', 2, 2)];
    const [sign, rank = 0] = infix[operator] ?? [];
    if (sign === undefined) return [`${functionNames[operator] ?? operator}(`, ...join(', ', 0, 0), ')'];
    const parts = join(` ${sign} `, rank, '+*'.includes(operator) ? rank : rank + 1);
    return rank < least ? ['(', ...parts, ')'] : parts;
  };
  return print(whole, 1);
}
