import { isOperatorNode } from 'mathjs/number';
import type { FigureReader } from '../model/index.ts';
import type { Constraint } from '../model/explore.ts';
import { figuresIn, sideOf } from './budget.ts';
import { fromBase, toBase } from './dimension.ts';
import { compileWithFormerUnits, isComparison, type ParsedExpression, parseExpression } from './expression.ts';
import { type BudgetProblem, BudgetRefusal, refuse } from './problem.ts';
import { Typing } from './typed-expression.ts';
import { rejectNegativeLimit } from './sign.ts';
import { resolveKey, type SourceKind } from '../profile/short-names.ts';

/** A constraint, or what is wrong with its text. */
export type ConstraintReading =
  { readonly ok: true; readonly constraint: Constraint } | { readonly ok: false; readonly problem: BudgetProblem };

const relations = ['<=', '>=', '<', '>', '==', '!='] as const;
type Relation = (typeof relations)[number];
const mirrored = { '<=': '>=', '>=': '<=', '<': '>', '>': '<', '==': '==', '!=': '!=' } as const;

/**
 * Reads what `solve` has to make true, in the language of budgets with inputs besides: `inbox.bytes * 2 <= 50 GB`,
 * `window.required <= inbox.window`. Never throws; takes a bounded time on any text.
 */
export function readConstraint(text: string, kind?: SourceKind): ConstraintReading {
  try {
    const written = text.trim().replaceAll(/\s+/gu, ' ');
    const expression = parseExpression(written, (key) => resolveKey(key, kind));
    return { ok: true, constraint: compileWithFormerUnits(expression, (parsed) => constraintOf(written, parsed)) };
  } catch (error) {
    if (error instanceof BudgetRefusal) return { ok: false, problem: error.problem };
    throw error;
  }
}

function constraintOf(text: string, { tree, operands }: ParsedExpression): Constraint {
  if (!isOperatorNode(tree) || !isComparison(tree))
    return refuse('the expression has no comparison', { expected: form });
  const [first, second] = tree.args;
  const written = relations.find((sign) => sign === tree.op);
  if (written === undefined || first === undefined || second === undefined) {
    return refuse('the expression has no comparison', { expected: form });
  }
  const typing = new Typing(operands);
  const type = typing.typeOf(tree);
  rejectNegativeLimit({ tree, operands }, typing.quantities);
  const swapped = figuresIn(first, operands).size === 0;
  const [left, right] = swapped ? [second, first] : [first, second];
  const relation = swapped ? mirrored[written] : written;
  const [measured, limit] = [sideOf(left, type, operands), sideOf(right, type, operands)];
  const names = figuresIn(tree, operands);
  if (names.size === 0) return refuse('the expression contains no metric', { expected: form });
  const number = (side: typeof measured, read: FigureReader): number => {
    const scope = new Map(typing.quantities);
    for (const [symbol, { id, unit }] of names) scope.set(symbol, toBase(read(id), unit));
    const value = side.evaluate(scope);
    return typeof value === 'number' ? value : Number.NaN;
  };
  const { unit } = measured;
  const isExact = relation === '==' || relation === '!=';
  return {
    text,
    figure: measured.text,
    ...(unit && { unit }),
    reads: [...names.values()].map(({ id }) => id),
    ...(isExact
      ? { isLess: (read) => number(measured, read) < number(limit, read) }
      : { wantsLess: relation === '<' || relation === '<=' }),
    measure: (read) => (unit === undefined ? number(measured, read) : fromBase(number(measured, read), unit)),
    holds: (read) => compared(number(measured, read), relation, number(limit, read)),
  };
}

const form = 'a comparison (<= >= < > == !=) of metrics, inputs and quantities';

/** By which share two numbers may differ that are the same but for rounding; that of the library for budgets. */
const rounding = 1e-12;

function compared(left: number, relation: Relation, right: number): boolean | undefined {
  if (Number.isNaN(left) || Number.isNaN(right)) return undefined;
  const isSame = left === right || Math.abs(left - right) <= rounding * Math.max(Math.abs(left), Math.abs(right));
  switch (relation) {
    case '==':
      return isSame;
    case '!=':
      return !isSame;
    case '<=':
      return left <= right;
    case '>=':
      return left >= right;
    case '<':
      return left < right;
    default:
      return left > right;
  }
}
