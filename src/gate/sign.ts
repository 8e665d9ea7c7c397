import { isOperatorNode, isSymbolNode, type MathNode } from 'mathjs/number';
import { type ParsedExpression, printSubexpression } from './expression.ts';
import { rejectExpression } from './problem.ts';
import { canBeNegative } from './signed-figures.ts';

/** Rejects a comparison of a negative constant with something that is never negative: no plan could change its result. */
export function rejectNegativeLimit(
  { tree, operands }: ParsedExpression,
  quantities: ReadonlyMap<string, number>,
): void {
  const findFigures = (node: MathNode): string[] =>
    node.filter(isSymbolNode).flatMap((symbol) => {
      const operand = operands.get(symbol.toString());
      return operand?.kind === 'figure' ? [operand.text] : [];
    });
  const sides = isOperatorNode(tree) ? tree.args : [];
  const limit = sides.find((side) => findFigures(side).length === 0);
  const measured = sides.find((side) => findFigures(side).length > 0);
  if (limit === undefined || measured === undefined) return;
  const subtracts = measured.filter((node) => isOperatorNode(node) && node.op === '-').length > 0;
  if (subtracts || findFigures(measured).some(canBeNegative)) return;
  if (Number(limit.evaluate(new Map(quantities))) < 0) {
    rejectExpression(
      `the limit ${printSubexpression(limit, operands)} is negative, but ${printSubexpression(measured, operands)} is never below zero`,
      {
        expected: 'a limit of zero or more',
      },
    );
  }
}
