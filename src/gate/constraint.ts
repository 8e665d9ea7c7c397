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

/** A parsed constraint, or the error in its text. */
export type ConstraintReading =
  { readonly ok: true; readonly constraint: Constraint } | { readonly ok: false; readonly problem: BudgetProblem };

const relations = ['<=', '>=', '<', '>', '==', '!='] as const;
type Relation = (typeof relations)[number];
const mirrored = { '<=': '>=', '>=': '<=', '<': '>', '>': '<', '==': '==', '!=': '!=' } as const;

/**
 * Parses the condition that the `solve` command must satisfy, such as `inbox.bytes * 2 <= 50 GB` or
 * `window.required <= inbox.window`. The syntax is that of a budget, but inputs are allowed as well as metrics. Never
 * throws, and takes bounded time on any input.
 * @param kind Whether the source is a log or a queue, which decides what some short input names refer to.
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
  // If the left side is constant, swap the sides: `50 GB >= size` becomes `size <= 50 GB`.
  const swapped = figuresIn(first, operands).size === 0;
  const [left, right] = swapped ? [second, first] : [first, second];
  const relation = swapped ? mirrored[written] : written;
  const [measured, limit] = [sideOf(left, type, operands), sideOf(right, type, operands)];
  const names = figuresIn(tree, operands);
  if (names.size === 0) return refuse('the expression contains no metric', { expected: form });
  // Evaluates one side in base units, in which rates are per second. `read` returns a metric or input by id.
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
    // For `==` and `!=`, the solver searches for the point where `isLess` changes, because the sides may be equal
    // there. For an inequality, `wantsLess` tells it whether a smaller value is closer to a solution.
    ...(isExact
      ? { isLess: (read) => number(measured, read) < number(limit, read) }
      : { wantsLess: relation === '<' || relation === '<=' }),
    measure: (read) => (unit === undefined ? number(measured, read) : fromBase(number(measured, read), unit)),
    holds: (read) => compared(number(measured, read), relation, number(limit, read)),
  };
}

const form = 'a comparison (<= >= < > == !=) of metrics, inputs and quantities';

/** The relative tolerance of `==` and `!=`, which absorbs rounding errors. mathjs uses the same one for budgets. */
const rounding = 1e-12;

/** Applies the comparison. Returns undefined if either value is unknown (NaN). */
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
