// Checks the dimensions of a budget expression. In its tree, each operand is a generated symbol that represents either
// a metric (`figure`) or a literal such as `50 GB` (`quantity`).
import { isOperatorNode, isParenthesisNode, isSymbolNode, type MathNode } from 'mathjs/number';
import { parseQuantity, type Unit } from '../units/index.ts';
import { isComparison, type Operand, type ParsedExpression, printSubexpression } from './expression.ts';
import {
  describeDimension,
  type Dimension,
  dimensionOf,
  combineDimensions,
  isSameDimension,
  toBase,
  unitOf,
  unitsByLikelihood,
} from './dimension.ts';
import { rejectExpression } from './problem.ts';

/** The type of a subexpression: its dimension, such as bytes per second, and its unit. */
export interface ExpressionType {
  readonly dimension: Dimension;
  /** The unit for printing the value. Undefined if no supported unit has this dimension. */
  readonly unit: Unit | undefined;
}

/**
 * Infers the dimension of each subexpression without evaluating it, and rejects incompatible ones. It also parses the
 * literals, because their unit depends on the context: in `inbox.rows < 1000`, the literal is a number of rows.
 */
export class DimensionChecker {
  /** The value of each literal by symbol, in base units (rates are per second). `typeOf` fills this map. */
  readonly quantities = new Map<string, number>();
  readonly #operands: ParsedExpression['operands'];

  constructor(operands: ParsedExpression['operands']) {
    this.#operands = operands;
  }

  /** @param expected The unit of the value that this node is compared with or added to. */
  typeOf(node: MathNode, expected?: Unit): ExpressionType {
    if (isParenthesisNode(node)) return this.typeOf(node.content, expected);
    if (isSymbolNode(node)) return this.#typeOfOperand(node.name, expected);
    if (!isOperatorNode(node)) return rejectExpression('only arithmetic and one comparison are allowed');
    const [left, right] = node.args;
    if (left === undefined) return rejectExpression('an operator is missing its operand');
    if (right === undefined) return this.typeOf(left, expected);
    if (node.op === '*' || node.op === '/') return this.#typeOfProduct(left, right, node.op === '*' ? 1 : -1);
    return this.#unifyTypes(left, right, isComparison(node) ? 'compares' : 'adds', expected);
  }

  #typeOfOperand(symbol: string, expected: Unit | undefined): ExpressionType {
    const operand = this.#operands.get(symbol);
    if (operand === undefined) throw new Error(`no operand ${symbol}`);
    if (operand.kind === 'figure') return { dimension: dimensionOf(operand.unit), unit: operand.unit };
    const { value, unit } = readQuantity(operand, expected);
    this.quantities.set(symbol, toBase(value, unit));
    return { dimension: dimensionOf(unit), unit };
  }

  /** Infers the type of a product (`power` 1) or a quotient (`power` -1). */
  #typeOfProduct(left: MathNode, right: MathNode, power: 1 | -1): ExpressionType {
    const [first, second] = [this.typeOf(left), this.typeOf(right)];
    const dimension = combineDimensions(first.dimension, second.dimension, power);
    const isFactor = second.dimension.size === 0;
    return { dimension, unit: unitOf(dimension, isFactor ? first.unit : second.unit) };
  }

  /**
   * Infers the type of a sum, difference or comparison, whose operands must have the same dimension. The operand that
   * contains a metric goes first, because it gives the unit of the other. `verb` is for the error message.
   */
  #unifyTypes(left: MathNode, right: MathNode, verb: string, expected: Unit | undefined): ExpressionType {
    const leftFirst = this.#containsMetric(left) || !this.#containsMetric(right);
    const first = this.typeOf(leftFirst ? left : right, expected);
    const second = this.typeOf(leftFirst ? right : left, first.unit);
    if (!isSameDimension(first.dimension, second.dimension)) {
      const [one, other] = leftFirst ? [first, second] : [second, first];
      rejectExpression(`${verb} ${this.#describe(left, one)} with ${this.#describe(right, other)}`, {
        expected: 'compatible units on both sides',
      });
    }
    return first;
  }

  #containsMetric(node: MathNode): boolean {
    return node.filter((part) => isSymbolNode(part) && this.#operands.get(part.name)?.kind === 'figure').length > 0;
  }

  #describe(node: MathNode, { dimension, unit }: ExpressionType): string {
    return `${printSubexpression(node, this.#operands)} (${describeDimension(dimension, unit)})`;
  }
}

/**
 * Parses a literal. Tries the expected unit, then other units of that dimension, and then all units, so that a mismatch
 * can be reported with both dimensions.
 */
function readQuantity(operand: Operand, expected: Unit | undefined): { readonly value: number; readonly unit: Unit } {
  // Accept the units that the plan's summary prints: `3000 IOPS`, `2 vCPUs`, `4000 writes/s`.
  const text = operand.text.replace(/ ?(?:iops|vcpus?)$/i, '').replace(/\bwrites\b/, 'rows');
  const expectedDimension = dimensionOf(expected ?? '1');
  const compatibleUnits = unitsByLikelihood.filter((unit) => isSameDimension(dimensionOf(unit), expectedDimension));
  // Try no other dimension for a plain number. In `size < 50`, the error is a missing unit, not a wrong dimension.
  const fallbackUnits = parseQuantity(text, '1').ok ? [] : unitsByLikelihood;
  for (const unit of new Set([...(expected === undefined ? [] : [expected]), ...compatibleUnits, ...fallbackUnits])) {
    const result = parseQuantity(text, unit);
    if (result.ok) return { value: result.value, unit };
  }
  const failure = parseQuantity(text, expected ?? '1');
  if (failure.ok) throw new Error(`${text} reads and does not read as ${expected}`);
  const { reason, expected: expectedFormat, example, suggestion } = failure.problem;
  return rejectExpression(`invalid quantity: ${reason}`, {
    expected: expectedFormat,
    example,
    ...(suggestion === undefined ? {} : { suggestion }),
  });
}
