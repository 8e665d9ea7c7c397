import { isOperatorNode, isParenthesisNode, isRelationalNode, isSymbolNode, type MathNode, parse } from 'mathjs/number';
import { inputAt } from '../model/inputs.ts';
import { headlineDeclarations, isHeadlineId, listKnownFigures, listPublicIds } from '../model/index.ts';
import type { Unit } from '../units/index.ts';
import { formerUnits } from '../profile/migration.ts';
import { BudgetRefusal, refuse } from './problem.ts';
import { type ExpressionPiece, piecesOf } from './tokens.ts';
import { expectedMetric, suggestMetric } from '../profile/metric-suggestions.ts';
import { resolveKey } from '../profile/short-names.ts';

/** What a symbol of the parsed tree stands for. */
export type Operand =
  | { readonly kind: 'figure'; readonly text: string; readonly unit: Unit }
  | { readonly kind: 'quantity'; readonly text: string };

/** Finds the path of an input by its key. A budget has none, because a saved plan has only figures. */
export type InputResolver = (key: string) => string;

/** An expression parsed by mathjs: every operand is one of our own symbols, whatever stood in the text. */
export interface ParsedExpression {
  readonly tree: MathNode;
  /** By symbol. */
  readonly operands: ReadonlyMap<string, Operand>;
}

/**
 * Parses the expression of a budget or a condition. Only symbols that are made here and the signs of arithmetic and comparison reach
 * the parser, and of the tree only operators, brackets and symbols are accepted: nothing can be called or assigned.
 */
export function parseExpression(expression: string, resolve?: InputResolver): ParsedExpression {
  const operands = new Map<string, Operand>();
  const source = piecesOf(expression).map((piece, index, pieces) => {
    if (piece.kind === 'operator') return piece.text;
    const symbol = `operand${index}`;
    operands.set(symbol, operandOf(piece, pieces[index + 1], resolve));
    return symbol;
  });
  const tree = withoutBrackets(parsed(source.join(' ')));
  tree.traverse((node) => {
    if (isOperatorNode(node) && node.implicit) refuse(`missing operator between two values`);
    if (isRelationalNode(node) || (isComparison(node) && node !== tree))
      refuse('chained comparisons are not supported', { expected: 'one comparison per expression' });
    if (!isOperatorNode(node) && !isParenthesisNode(node) && !isSymbolNode(node)) {
      refuse('only arithmetic and one comparison are allowed');
    }
  });
  return { tree, operands };
}

/**
 * Compiles an expression, falling back to the units of earlier releases: `escape.redelivery <= 100 msg` was valid before
 * that metric became a daily rate, and now limits the count per day.
 */
export function compileWithFormerUnits<Result>(
  expression: ParsedExpression,
  compile: (expression: ParsedExpression) => Result,
): Result {
  try {
    return compile(expression);
  } catch (error) {
    if (!(error instanceof BudgetRefusal)) throw error;
    const operands = new Map(expression.operands);
    for (const [symbol, { text }] of expression.operands) {
      const unit = formerUnits.get(text);
      if (unit !== undefined) operands.set(symbol, { kind: 'figure', text, unit });
    }
    try {
      return compile({ ...expression, operands });
    } catch {
      // Report the problem in today's units.
      throw error;
    }
  }
}

const comparisons = new Set(['<', '<=', '>', '>=', '==', '!=']);

/** Whether the tree compares its two sides. */
export const isComparison = (node: MathNode): boolean => isOperatorNode(node) && comparisons.has(node.op);

const withoutBrackets = (node: MathNode): MathNode => (isParenthesisNode(node) ? withoutBrackets(node.content) : node);

/** A part of the tree in the words of the author. */
export function textOf(node: MathNode, operands: ParsedExpression['operands']): string {
  return node.toString().replaceAll(/operand\d+/g, (symbol) => operands.get(symbol)?.text ?? symbol);
}

function parsed(source: string): MathNode {
  try {
    return parse(source);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return refuse(
      /end of expression/i.test(error.message) ? 'unexpected end of expression' : 'syntax error in the expression',
    );
  }
}

function operandOf(
  { kind, text }: ExpressionPiece,
  next: ExpressionPiece | undefined,
  resolve?: InputResolver,
): Operand {
  if (kind === 'quantity') return { kind, text };
  if (/^(?:and|or|xor|not)$/i.test(text)) {
    refuse(`the operator "${text}" is not supported`, {
      expected: 'one comparison per expression; use two budgets to require both',
    });
  }
  if (next?.text === '(') refuse(`function calls are not supported ("${text}")`);
  if (isHeadlineId(text)) return { kind: 'figure', text, unit: headlineDeclarations[text].unit };
  const declaration = listKnownFigures().get(text);
  const path = resolve?.(text) ?? '';
  const input = inputAt(path);
  if (input?.kind === 'quantity') return { kind: 'figure', text: path, unit: input.unit };
  if (declaration === undefined) return unknownFigure(text);
  if (declaration.isIntermediate === true) {
    refuse(`"${text}" is an intermediate formula, which can change in any release`, {
      expected: 'a metric that is computed from it',
    });
  }
  return { kind: 'figure', text, unit: declaration.unit };
}

function unknownFigure(text: string): never {
  if (/^baseline\b/.test(text)) {
    refuse('an expression cannot refer to the baseline', {
      expected: 'the field baseline, under budgets in a profile or in the file of --budgets',
      example: '- { expression: size, baseline: +10% }',
    });
  }
  const meant = suggestMetric(text, listPublicIds());
  const isInput = inputAt(resolveKey(text)) !== undefined;
  return refuse(isInput ? `"${text}" is an input, not a metric` : `unknown metric "${text}"`, {
    expected: expectedMetric,
    ...(meant === undefined ? {} : { suggestion: meant }),
  });
}
