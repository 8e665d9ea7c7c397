import type { Unit } from '../../units/index.ts';
import type { Syntax } from './syntax.ts';
import { unaryVocabulary, vocabulary } from './vocabulary.ts';

/** A number in a calculation, and the metric, input or constant that it is. */
export interface Operand {
  readonly value: number;
  readonly unit: Unit;
  readonly name?: string;
  /** An input without a value, which a formula can give a default. */
  readonly isUnset?: boolean;
}

/** `value` is what the formula computes. It differs from what is shown where a conversion of units was dropped. */
export type Term = { readonly value: number } & (
  { readonly operand: Operand } | { readonly operator: string; readonly terms: readonly Term[] }
);

const binary: Readonly<Record<string, (a: number, b: number) => number>> = {
  ...vocabulary,
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '<': (a, b) => Number(a < b),
  '>': (a, b) => Number(a > b),
  '<=': (a, b) => Number(a <= b),
  '>=': (a, b) => Number(a >= b),
  min: Math.min,
  max: Math.max,
};
const unary: Readonly<Record<string, (a: number) => number>> = { ...unaryVocabulary, '~': (a) => -a };

const compute = (operator: string, [a = Number.NaN, b = Number.NaN]: readonly number[]): number =>
  unary[operator]?.(a) ?? binary[operator]?.(a, b) ?? Number.NaN;

/** The result of a term with other values for its operands, such as rounded ones. */
export function evaluateTerm(term: Term, read: (operand: Operand) => number): number {
  if ('operand' in term) return read(term.operand);
  const values = term.terms.map((each) => evaluateTerm(each, read));
  return compute(term.operator, values);
}

export const listOperands = (term: Term): readonly Operand[] =>
  'operand' in term ? [term.operand] : term.terms.flatMap(listOperands);

const toTerm = (value: number, unit: Unit = '1'): Term => ({ value, operand: { value, unit } });
const isSame = (a: Term | undefined, b: Term): boolean => JSON.stringify(a) === JSON.stringify(b);
const isClose = (a: number, b: number): boolean => Math.abs(a / b - 1) < 1e-12;

/** The constants that only give a number another unit. */
const conversion = /^(?:one(?:Second|Message|Row|Page|Byte)|secondsPerDay|(?:row|page|message)Per[A-Z][a-z]+)$/;

/** A factor of 1 s or 1 row stays, because the unit of the product depends on it. */
function isNeutral(term: Term): boolean {
  if ('operand' in term && conversion.test(term.operand.name ?? '')) return true;
  return isClose(term.value, 1) && findUnit(term) === '1';
}

/** Exact enough to tell a pure number, such as 7 d ÷ 7 d, from a quantity. */
function findUnit(term: Term): string {
  if ('operand' in term) return term.operand.unit === 'share' ? '1' : term.operand.unit;
  const { operator, terms } = term;
  const [a = '1', b = '1'] = terms.map(findUnit);
  if (/^(?:[<>]|min|ceil|floor|exp)/.test(operator) || (operator === '/' && a === b)) return '1';
  return b === '1' || '+-'.includes(operator) ? a : `${a}${operator}${b}`;
}

function shortenProduct(a: Term, b: Term, value: number): Term | undefined {
  if (value === 0) return a.value === 0 ? a : b;
  // Formulas write 6 h as 6 * oneHour.
  if (
    'operand' in a &&
    'operand' in b &&
    a.operand.name === undefined &&
    a.operand.unit === '1' &&
    b.operand.name?.startsWith('one')
  )
    return toTerm(value, b.operand.unit);
  if (isNeutral(b)) return a;
  if (isNeutral(a)) return b;
  const cancels = 'terms' in a && a.operator === '/' && isSame(a.terms[1], b);
  return cancels ? a.terms[0] : undefined;
}

/** A plainer term with the same result, if there is one. */
function shorten(operator: string, a: Term, b: Term, value: number): Term | undefined {
  switch (operator) {
    case 'ifGiven':
    case 'when':
    case 'unless':
      return value === b.value ? b : toTerm(value);
    case 'total':
      return Number.isNaN(a.value) ? b : Number.isNaN(b.value) ? a : apply('+', a, b);
    case 'either':
      if ('operand' in a && a.operand.isUnset && 'operand' in b && b.operand.name === undefined)
        return { value, operand: { ...a.operand, value } };
      return a.value === value ? a : b;
    case 'longest':
    case 'shortest':
    case 'atMost':
    case 'finite':
      return a.value === value ? a : b;
    case '+':
      return a.value === 0 ? b : b.value === 0 || isClose(a.value, value) ? a : undefined;
    case '-':
      if ('terms' in b && isClose(a.value, b.value)) return toTerm(0);
      return b.value === 0 ? a : undefined;
    case '*':
      return shortenProduct(a, b, value);
    case '/':
      if ('terms' in a && a.operator === '*' && a.terms.some((each) => isSame(each, b)))
        return a.terms[isSame(a.terms[0], b) ? 1 : 0];
      return a.value === 0 || isNeutral(b) ? a : undefined;
    case 'positive':
      return a.value === value ? a : apply('max', toTerm(0), a);
    case 'capped':
      return a.value === value ? a : apply('min', toTerm(1, 'share'), a);
    case 'floor':
    case 'ceil':
    case 'align8':
      return value === a.value || isClose(a.value, value) ? a : undefined;
    case 'firstTouches':
      return a.value < 1e-6 ? toTerm(1) : apply('/', apply('-', toTerm(1), apply('exp', apply('~', a))), a);
    default:
      return undefined;
  }
}

function apply(operator: string, a: Term, b?: Term): Term {
  const terms = b === undefined ? [a] : [a, b];
  const values = terms.map((term) => term.value);
  const value = compute(operator, values);
  const shorter = shorten(operator, a, b ?? a, value);
  if (shorter !== undefined) return { ...shorter, value };
  return values.every(Number.isFinite) ? { operator, terms, value } : toTerm(value);
}

/** The arithmetic that applied: one branch of each choice, without absent terms, zero terms and factors of 1. */
export function simplify(syntax: Syntax, read: (name: string) => Operand | Term): Term {
  if (typeof syntax === 'string') {
    if (/^\d/.test(syntax)) return toTerm(Number(syntax));
    const found = read(syntax);
    return 'unit' in found ? { operand: found, value: found.value } : found;
  }
  const {
    operator,
    operands: [first = '', ...others],
  } = syntax;
  const head = simplify(first, read);
  if (operator === '?') return simplify(others[head.value ? 0 : 1] ?? '', read);
  if (others.length === 0) return apply(operator, head);
  return others.reduce((left, right) => apply(operator, left, simplify(right, read)), head);
}
