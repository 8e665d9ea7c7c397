import { isOperatorNode } from 'mathjs/number';
import type { FigureReader } from '../model/index.ts';
import type { Constraint } from '../model/explore.ts';
import { collectMetrics, compileSide } from './budget.ts';
import { fromBase, toBase } from './dimension.ts';
import { compileWithFormerUnits, isComparison, type ParsedExpression, parseExpression } from './expression.ts';
import { type BudgetProblem, BudgetParseError, rejectExpression } from './problem.ts';
import { DimensionChecker } from './typed-expression.ts';
import { rejectNegativeLimit } from './sign.ts';
import { resolveKey, type SourceKind } from '../profile/short-names.ts';

/** A parsed constraint, or the error in its text. */
export type ConstraintParseResult =
  { readonly ok: true; readonly constraint: Constraint } | { readonly ok: false; readonly problem: BudgetProblem };

const relations = ['<=', '>=', '<', '>', '==', '!='] as const;
type Relation = (typeof relations)[number];
const mirroredRelations = { '<=': '>=', '>=': '<=', '<': '>', '>': '<', '==': '==', '!=': '!=' } as const;

/**
 * Parses the condition that the `solve` command must satisfy, such as `inbox.bytes * 2 <= 50 GB` or
 * `window.required <= inbox.window`. The syntax is that of a budget, but inputs are allowed as well as metrics. Never
 * throws, and takes bounded time on any input.
 * @param kind Whether the source is a log or a queue, which decides what some short input names refer to.
 */
export function readConstraint(text: string, kind?: SourceKind): ConstraintParseResult {
  try {
    const normalizedText = text.trim().replaceAll(/\s+/gu, ' ');
    const expression = parseExpression(normalizedText, (key) => resolveKey(key, kind));
    return {
      ok: true,
      constraint: compileWithFormerUnits(expression, (parsed) => compileConstraint(normalizedText, parsed)),
    };
  } catch (error) {
    if (error instanceof BudgetParseError) return { ok: false, problem: error.problem };
    throw error;
  }
}

function compileConstraint(text: string, { tree, operands }: ParsedExpression): Constraint {
  if (!isOperatorNode(tree) || !isComparison(tree))
    return rejectExpression('the expression has no comparison', { expected: expectedFormat });
  const [first, second] = tree.args;
  const operator = relations.find((sign) => sign === tree.op);
  if (operator === undefined || first === undefined || second === undefined) {
    return rejectExpression('the expression has no comparison', { expected: expectedFormat });
  }
  const checker = new DimensionChecker(operands);
  const type = checker.typeOf(tree);
  rejectNegativeLimit({ tree, operands }, checker.quantities);
  // If the left side is constant, swap the sides: `50 GB >= size` becomes `size <= 50 GB`.
  const isLeftConstant = collectMetrics(first, operands).size === 0;
  const [left, right] = isLeftConstant ? [second, first] : [first, second];
  const relation = isLeftConstant ? mirroredRelations[operator] : operator;
  const [measured, limit] = [compileSide(left, type, operands), compileSide(right, type, operands)];
  const metrics = collectMetrics(tree, operands);
  if (metrics.size === 0) return rejectExpression('the expression contains no metric', { expected: expectedFormat });
  // Evaluates one side in base units, in which rates are per second. `read` returns a metric or input by id.
  const evaluateSide = (side: typeof measured, read: FigureReader): number => {
    const scope = new Map(checker.quantities);
    for (const [symbol, { id, unit }] of metrics) scope.set(symbol, toBase(read(id), unit));
    const value = side.evaluate(scope);
    return typeof value === 'number' ? value : Number.NaN;
  };
  const { unit } = measured;
  const isEqualityTest = relation === '==' || relation === '!=';
  return {
    text,
    figure: measured.text,
    ...(unit && { unit }),
    reads: [...metrics.values()].map(({ id }) => id),
    // For `==` and `!=`, the solver searches for the point where `isLess` changes, because the sides may be equal
    // there. For an inequality, `wantsLess` tells it whether a smaller value is closer to a solution.
    ...(isEqualityTest
      ? { isLess: (read) => evaluateSide(measured, read) < evaluateSide(limit, read) }
      : { wantsLess: relation === '<' || relation === '<=' }),
    measure: (read) =>
      unit === undefined ? evaluateSide(measured, read) : fromBase(evaluateSide(measured, read), unit),
    holds: (read) => compare(evaluateSide(measured, read), relation, evaluateSide(limit, read)),
  };
}

const expectedFormat = 'a comparison (<= >= < > == !=) of metrics, inputs and quantities';

/** The relative tolerance of `==` and `!=`, which absorbs rounding errors. mathjs uses the same one for budgets. */
const relativeTolerance = 1e-12;

/** Applies the comparison. Returns undefined if either value is unknown (NaN). */
function compare(left: number, relation: Relation, right: number): boolean | undefined {
  if (Number.isNaN(left) || Number.isNaN(right)) return undefined;
  const isSame =
    left === right || Math.abs(left - right) <= relativeTolerance * Math.max(Math.abs(left), Math.abs(right));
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
