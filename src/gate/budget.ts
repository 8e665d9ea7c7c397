// Parses budgets such as `inbox.bytes <= 50 GB`. Before mathjs parses one, each metric and each literal quantity in it
// is replaced with a generated symbol, such as `operand0`. Values are computed in base units: the metric's own unit,
// except that rates per day are converted to rates per second.
import { isOperatorNode, type MathNode } from 'mathjs/number';
import type { BudgetLevel } from '../model/index.ts';
import type { Origin } from '../model/inputs.ts';
import { findClosestMatch, findWord, type Unit } from '../units/index.ts';
import {
  compileWithFormerUnits,
  findSummedFigure,
  type InputResolver,
  isComparison,
  type Operand,
  type ParsedExpression,
  parseExpression,
  printSubexpression,
} from './expression.ts';
import { type ExpressionType, DimensionChecker } from './typed-expression.ts';
import { type BaselineLimit, readBaselineLimit, readFloor } from './baseline-limit.ts';
import { type BudgetProblem, BudgetParseError, rejectExpression } from './problem.ts';
import { rejectNegativeLimit } from './sign.ts';

/** A budget as the user wrote it, before parsing. */
export interface BudgetStatement {
  readonly expression: string;
  /** `warning` or `failure` (the default). */
  readonly level?: string;
  readonly message?: string;
  /** How far the value may move from its value in the baseline plan, such as `+10%`. */
  readonly baseline?: string;
  /** A change from the baseline that always passes, such as `1 GB`. */
  readonly floor?: string;
  readonly origin: Origin;
}

/** The left or right side of a comparison, compiled for evaluation. */
export interface ComparisonSide {
  readonly text: string;
  /** The unit for printing the value. Undefined if no supported unit has its dimension. */
  readonly unit: Unit | undefined;
  /** Computes the value from the value of each symbol, all in base units. */
  readonly evaluate: (scope: ReadonlyMap<string, number>) => unknown;
}

/** An inequality with one constant side. In `size <= 50 GB`, the subject is `size` and `value` is an upper bound. */
interface FixedBound {
  readonly subject: string;
  /** The constant, in base units. */
  readonly value: number;
  readonly isUpper: boolean;
  readonly isInclusive: boolean;
}

/** A parsed budget with consistent dimensions, which can be evaluated against any plan. */
export interface Budget {
  readonly expression: string;
  readonly level: BudgetLevel;
  readonly message?: string;
  readonly origin: Origin;
  /** The metrics in the expression, by symbol. */
  readonly figures: ReadonlyMap<string, { readonly id: string; readonly unit: Unit }>;
  /** The literal quantities in the expression, such as `50 GB`, in base units and by symbol. */
  readonly quantities: ReadonlyMap<string, number>;
  /** The value that is limited: the left side of a comparison, or the whole expression if it has no comparison. */
  readonly measured: ComparisonSide;
  readonly rule:
    | {
        readonly kind: 'comparison';
        readonly operator: string;
        readonly limit: ComparisonSide;
        /** Whether the left side is a constant, as in `50 GB >= size`. */
        readonly isLimitFirst: boolean;
        /** Evaluates the whole comparison to a boolean. */
        readonly holds: ComparisonSide['evaluate'];
        readonly bound: FixedBound | undefined;
      }
    | { readonly kind: 'baseline'; readonly limit: BaselineLimit };
}

/** The result of parsing one statement: its budgets, or an error. */
export type BudgetParseResult =
  { readonly ok: true; readonly budgets: readonly Budget[] } | { readonly ok: false; readonly problem: BudgetProblem };

/** Whether a budget limits a sum over profiles. Only `check` judges those, after it has planned every profile. */
export const limitsTotal = ({ figures }: Budget): boolean =>
  [...figures.values()].some(({ id }) => findSummedFigure(id) !== undefined);

export const omitTotals = (budgets: readonly Budget[]): readonly Budget[] =>
  budgets.filter((each) => !limitsTotal(each));

const budgetLevels: readonly BudgetLevel[] = ['warning', 'failure'];

/**
 * Parses a budget. mathjs evaluates the expression, which is never turned into JavaScript. Metric names, quantities and
 * dimensions are checked here, before any plan is computed. A statement with both a comparison and a `baseline` limit
 * yields two budgets. Never throws, and takes bounded time on any input.
 */
export function readBudget(statement: BudgetStatement, resolveInput?: InputResolver): BudgetParseResult {
  try {
    const expression = statement.expression.trim().replaceAll(/\s+/gu, ' ');
    const budgets = compileWithFormerUnits(parseExpression(expression, resolveInput), (parsed) =>
      compileBudgets({ ...statement, expression }, parsed),
    );
    return { ok: true, budgets };
  } catch (error) {
    if (error instanceof BudgetParseError) return { ok: false, problem: error.problem };
    throw error;
  }
}

/** Returns a caching version of `readBudget`, because many profiles often have the same budgets. */
export function createBudgetReader(): (statement: BudgetStatement) => BudgetParseResult {
  const cache = new Map<string, BudgetParseResult>();
  return (statement) => {
    const { expression, level, baseline, floor, message, origin } = statement;
    const key = JSON.stringify([expression, level, baseline, floor]);
    const result = cache.get(key) ?? readBudget(statement);
    // Limit the cache, because each of thousands of profiles could have different budgets.
    if (cache.size < maxCacheEntries) cache.set(key, result);
    if (!result.ok) return result;
    // The cache key omits the message and the origin, so replace the cached ones with this statement's.
    const uncachedFields = { ...(message === undefined ? {} : { message }), origin };
    return { ok: true, budgets: result.budgets.map(({ message: _, ...budget }) => ({ ...budget, ...uncachedFields })) };
  };
}

const maxCacheEntries = 1000;

function compileBudgets(
  { expression: expressionText, level, message, baseline, floor, origin }: BudgetStatement,
  parsed: ParsedExpression,
): Budget[] {
  const checker = new DimensionChecker(parsed.operands);
  const commonFields = {
    level: parseLevel(level),
    ...(message === undefined ? {} : { message }),
    origin,
    quantities: checker.quantities,
  };
  const { tree, operands } = parsed;
  const ids = [...collectMetrics(tree, operands).values()].map(({ id }) => id);
  if (ids.length === 0) rejectExpression('the expression contains no metric');
  const own = ids.find((id) => findSummedFigure(id) === undefined);
  if (own !== undefined && ids.some((id) => findSummedFigure(id) !== undefined)) {
    rejectExpression(`mixes a total with ${own}, which describes one service`, {
      expected: 'only totals, or only metrics of one service',
      example: 'totals.size <= 2 TB',
    });
  }
  if (floor !== undefined && baseline === undefined) {
    rejectExpression('a floor needs a baseline limit', {
      expected: 'baseline next to floor',
      example: 'baseline: +10%',
    });
  }
  if (isOperatorNode(tree) && isComparison(tree)) {
    const [left, right] = tree.args;
    if (left === undefined || right === undefined) return rejectExpression('the comparison is missing an operand');
    const type = checker.typeOf(tree);
    rejectNegativeLimit({ tree, operands }, checker.quantities);
    const measured = compileSide(left, type, operands);
    const bound = findBound(tree, operands, checker.quantities);
    const rule = {
      kind: 'comparison',
      operator: tree.op,
      limit: compileSide(right, type, operands),
      isLimitFirst: collectMetrics(left, operands).size === 0,
      holds: compileEvaluator(tree),
      bound,
    } as const;
    const comparison = {
      ...commonFields,
      expression: expressionText,
      figures: collectMetrics(tree, operands),
      measured,
      rule,
    };
    if (baseline === undefined) return [comparison];
    return [comparison, buildBaselineBudget(left, { baseline, floor }, measured, commonFields, operands)];
  }
  if (baseline === undefined)
    rejectExpression('the expression has no comparison', { expected: 'a comparison, or a limit against a baseline' });
  const measured = compileSide(tree, checker.typeOf(tree), operands);
  return [buildBaselineBudget(tree, { baseline: baseline ?? '', floor }, measured, commonFields, operands)];
}

/** Returns the constant bound of an inequality. Undefined for `==` and `!=`, or if both sides contain metrics. */
function findBound(
  { op, args }: { readonly op: string; readonly args: readonly MathNode[] },
  operands: ParsedExpression['operands'],
  quantities: Budget['quantities'],
): FixedBound | undefined {
  const constant = args.find((side) => collectMetrics(side, operands).size === 0);
  const subject = args.find((side) => side !== constant);
  if (constant === undefined || subject === undefined || !/^[<>]/.test(op)) return undefined;
  const value = Number(compileEvaluator(constant)(quantities));
  const isUpper = op.startsWith('<') === (subject === args[0]);
  return Number.isFinite(value)
    ? { subject: printSubexpression(subject, operands), value, isUpper, isInclusive: op.endsWith('=') }
    : undefined;
}

/** The added cost is the difference of two bills and can be cents, of which a percentage says nothing. */
const defaultFloors: ReadonlyMap<string, string> = new Map([
  ['cost', '10 USD'],
  ['cost.monthly', '10 USD'],
  ['totals.cost', '10 USD'],
]);

function buildBaselineBudget(
  node: MathNode,
  { baseline, floor: statedFloor }: { readonly baseline: string; readonly floor: string | undefined },
  measured: ComparisonSide,
  commonFields: Pick<Budget, 'level' | 'message' | 'origin' | 'quantities'>,
  operands: ParsedExpression['operands'],
): Budget {
  const change = readBaselineLimit(baseline, measured.unit);
  const floor = statedFloor ?? (change.kind === 'relative' ? defaultFloors.get(measured.text) : undefined);
  const limit = { ...change, ...(floor !== undefined && { floor: readFloor(floor, measured.unit) }) };
  const expression = `${measured.text} within ${limit.written}${floor === undefined ? '' : ` or ${floor.trim()}`} of the baseline`;
  return {
    ...commonFields,
    expression,
    figures: collectMetrics(node, operands),
    measured,
    rule: { kind: 'baseline', limit },
  };
}

function parseLevel(text: string | undefined): BudgetLevel {
  if (text === undefined) return 'failure';
  const level = findWord(text.trim(), budgetLevels);
  if (level !== undefined) return level;
  const suggestion = findClosestMatch(text, budgetLevels);
  return rejectExpression(`unknown level "${text}"`, {
    expected: `one of ${budgetLevels.join(', ')}`,
    example: 'level: warning',
    ...(suggestion === undefined ? {} : { suggestion }),
  });
}

function compileSide(node: MathNode, { unit }: ExpressionType, operands: ParsedExpression['operands']): ComparisonSide {
  return { text: printSubexpression(node, operands), unit, evaluate: compileEvaluator(node) };
}

function compileEvaluator(node: MathNode): ComparisonSide['evaluate'] {
  const compiled = node.compile();
  // mathjs needs a mutable Map as its scope, although it writes to it only for assignments, which budgets cannot have.
  return (scope) => {
    const result: unknown = compiled.evaluate(new Map(scope));
    return result;
  };
}

/** Collects the metrics in a subexpression, by symbol. */
function collectMetrics(node: MathNode, operands: ParsedExpression['operands']): Budget['figures'] {
  const figures = new Map<string, { id: string; unit: Unit }>();
  node.traverse((part) => {
    if (!('name' in part) || typeof part.name !== 'string') return;
    const operand: Operand | undefined = operands.get(part.name);
    if (operand?.kind === 'figure') figures.set(part.name, { id: operand.text, unit: operand.unit });
  });
  return figures;
}
