import { isOperatorNode, isParenthesisNode, isRelationalNode, isSymbolNode, type MathNode } from 'mathjs/number';
import { inputAt } from '../model/inputs.ts';
import {
  findKnownFigure,
  headlineDeclarations,
  type HeadlineId,
  headlineIds,
  isHeadlineId,
  listPublicIds,
} from '../model/index.ts';
import { findClosestMatch, type Unit } from '../units/index.ts';
import { formerUnits, migratePath } from '../profile/migration.ts';
import { math } from './math.ts';
import { BudgetParseError, rejectExpression } from './problem.ts';
import { type ExpressionToken, tokenizeExpression } from './tokens.ts';
import { expectedMetric, suggestMetric } from '../profile/metric-suggestions.ts';
import { resolveKey } from '../profile/short-names.ts';

/**
 * An operand of an expression. A `figure` is a metric or an input, and `text` is its id. A `quantity` is a literal such
 * as `50 GB`.
 */
export type Operand =
  | { readonly kind: 'figure'; readonly text: string; readonly unit: Unit }
  | { readonly kind: 'quantity'; readonly text: string };

/**
 * Maps an input's short name to its full path. Only the conditions of the `solve` command have a resolver. A budget
 * cannot refer to inputs, because it must also be evaluated on the metrics of a saved plan.
 */
export type InputResolver = (key: string) => string;

/** An expression parsed by mathjs. In the tree, each operand is a generated symbol, such as `operand0`. */
export interface ParsedExpression {
  readonly tree: MathNode;
  /** The operand that each symbol replaces. */
  readonly operands: ReadonlyMap<string, Operand>;
}

/**
 * Parses a budget or a `solve` condition. The text is untrusted, so mathjs receives only generated symbols, operators
 * and parentheses, and any other node in its tree is rejected. An expression therefore cannot call or assign anything.
 */
export function parseExpression(expression: string, resolve?: InputResolver): ParsedExpression {
  const operands = new Map<string, Operand>();
  const source = tokenizeExpression(expression).map((token, index, tokens) => {
    if (token.kind === 'operator') return token.text;
    const symbol = `operand${index}`;
    operands.set(symbol, resolveOperand(token, tokens[index + 1], resolve));
    return symbol;
  });
  const tree = stripParentheses(parseWithMathjs(source.join(' ')));
  tree.traverse((node) => {
    if (isOperatorNode(node) && node.implicit) rejectExpression(`missing operator between two values`);
    if (isRelationalNode(node) || (isComparison(node) && node !== tree))
      rejectExpression('chained comparisons are not supported', { expected: 'one comparison per expression' });
    if (!isOperatorNode(node) && !isParenthesisNode(node) && !isSymbolNode(node)) {
      rejectExpression('only arithmetic and one comparison are allowed');
    }
  });
  return { tree, operands };
}

/**
 * Compiles an expression, and on an error retries with the units that its metrics had in earlier releases. For example,
 * `escape.redelivery` is a daily rate that was once a count, so `escape.redelivery <= 100 msg` is still accepted and
 * limits the count per day.
 */
export function compileWithFormerUnits<Result>(
  expression: ParsedExpression,
  compile: (expression: ParsedExpression) => Result,
): Result {
  try {
    return compile(expression);
  } catch (error) {
    if (!(error instanceof BudgetParseError)) throw error;
    const operands = new Map(expression.operands);
    for (const [symbol, { text }] of expression.operands) {
      const unit = formerUnits.get(text);
      if (unit !== undefined) operands.set(symbol, { kind: 'figure', text, unit });
    }
    try {
      return compile({ ...expression, operands });
    } catch {
      // The retry failed too, so report the first error, which refers to the current units.
      throw error;
    }
  }
}

const comparisons = new Set(['<', '<=', '>', '>=', '==', '!=']);

export const isComparison = (node: MathNode): boolean => isOperatorNode(node) && comparisons.has(node.op);

const stripParentheses = (node: MathNode): MathNode =>
  isParenthesisNode(node) ? stripParentheses(node.content) : node;

/** Prints a subexpression with the original operands in place of the generated symbols. */
export function printSubexpression(node: MathNode, operands: ParsedExpression['operands']): string {
  return node.toString().replaceAll(/operand\d+/g, (symbol) => operands.get(symbol)?.text ?? symbol);
}

function parseWithMathjs(source: string): MathNode {
  try {
    return math.parse(source);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return rejectExpression(
      /end of expression/i.test(error.message) ? 'unexpected end of expression' : 'syntax error in the expression',
    );
  }
}

function resolveOperand(
  { kind, text }: ExpressionToken,
  next: ExpressionToken | undefined,
  resolve?: InputResolver,
): Operand {
  if (kind === 'quantity') return { kind, text };
  if (/^(?:and|or|xor|not)$/i.test(text)) {
    rejectExpression(`the operator "${text}" is not supported`, {
      expected: 'one comparison per expression; use two budgets to require both',
    });
  }
  if (next?.text === '(') rejectExpression(`function calls are not supported ("${text}")`);
  if (isHeadlineId(text)) return { kind: 'figure', text, unit: headlineDeclarations[text].unit };
  if (/^totals?\./i.test(text) || /^totals$/i.test(text)) return resolveTotal(text.toLowerCase(), resolve);
  if (resolve && migratePath(text) !== text) rejectExpression(`${text} is now ${migratePath(text)}`);
  const path = resolve?.(text) ?? '';
  const input = inputAt(path);
  if (input?.kind === 'quantity') return { kind: 'figure', text: path, unit: input.unit };
  const declaration = findKnownFigure(text);
  if (declaration === undefined) return rejectUnknownMetric(text);
  if (declaration.isIntermediate === true) {
    rejectExpression(`"${text}" is an intermediate formula, which can change in any release`, {
      expected: 'a metric that is computed from it',
    });
  }
  return { kind: 'figure', text, unit: declaration.unit };
}

/** The figures that have a sum. The windows of several services do not add up. */
export const summedIds: readonly HeadlineId[] = headlineIds.filter((id) => id !== 'window');

/** The figure that a name such as `totals.size` sums. Undefined for any other name. */
export const findSummedFigure = (name: string): HeadlineId | undefined =>
  summedIds.find((id) => name === `totals.${id}`);

function resolveTotal(text: string, resolve?: InputResolver): Operand {
  if (resolve) rejectExpression(`${text} is a sum over several profiles, which only a budget of check can limit`);
  const id = findSummedFigure(text);
  if (id !== undefined) return { kind: 'figure', text, unit: headlineDeclarations[id].unit };
  const names = summedIds.map((each) => `totals.${each}`);
  const isWindow = text.endsWith('.window');
  const suggestion = isWindow ? undefined : findClosestMatch(text, names);
  return rejectExpression(
    isWindow ? 'windows do not add up; limit window in each profile' : `unknown total "${text}"`,
    {
      expected: `one of ${names.join(', ')}`,
      example: 'totals.size <= 2 TB',
      ...(suggestion !== undefined && { suggestion }),
    },
  );
}

function rejectUnknownMetric(text: string): never {
  if (/^baseline\b/.test(text)) {
    rejectExpression('an expression cannot refer to the baseline', {
      expected: 'the field baseline, under budgets in a profile or in the file of --budgets',
      example: '- { expression: size, baseline: +10% }',
    });
  }
  const suggestion = suggestMetric(text, listPublicIds());
  const isInput = inputAt(resolveKey(text)) !== undefined;
  return rejectExpression(isInput ? `"${text}" is an input, not a metric` : `unknown metric "${text}"`, {
    expected: expectedMetric,
    ...(suggestion === undefined ? {} : { suggestion }),
  });
}
