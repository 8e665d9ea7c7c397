// Translates the mathjs syntax of a formula to JavaScript. Only the project's own formulas come here: a user's
// expression is never turned into code.
import {
  isAccessorNode,
  isConditionalNode,
  isConstantNode,
  isFunctionNode,
  isOperatorNode,
  isParenthesisNode,
  isSymbolNode,
  type MathNode,
} from 'mathjs/number';
import { constants } from '../../src/model/formula/constants.ts';
import { conditions, unaryVocabulary, vocabulary } from '../../src/model/formula/vocabulary.ts';

/** Returns the JavaScript code for the input or metric with this name. */
type Reference = (name: string) => string;

const constantValues = new Map(Object.entries(constants).map(([name, { value }]) => [name, value]));
const arithmetic = new Set(['+', '-', '*', '/']);
const comparisons = new Set(['<', '>', '<=', '>=']);

/** The dotted path of a name such as `inbox.window`, or undefined for any other node. */
export function pathOf(node: MathNode): string | undefined {
  if (isSymbolNode(node)) return node.name;
  if (!isAccessorNode(node)) return undefined;
  const parent = pathOf(node.object);
  return parent === undefined || node.name === '' ? undefined : `${parent}.${node.name}`;
}

/** The inputs and metrics that an expression reads, in order of appearance. */
export function listReferencedNames(tree: MathNode): readonly string[] {
  const names = new Set<string>();
  const visit = (node: MathNode): void => {
    const path = pathOf(node);
    if (path !== undefined) {
      if (!constantValues.has(path)) names.add(path);
    } else if (isFunctionNode(node)) {
      for (const argument of node.args) visit(argument);
    } else {
      node.forEach(visit);
    }
  };
  visit(tree);
  return [...names];
}

/**
 * Returns code that computes the expression.
 * @throws Error for an unknown function or unsupported syntax.
 */
export function translateValue(node: MathNode, refer: Reference): string {
  const translate = (child: MathNode): string => translateValue(child, refer);
  const path = pathOf(node);
  if (path !== undefined) return constantValues.has(path) ? `(${constantValues.get(path)})` : refer(path);
  if (isConstantNode(node)) return String(node.value);
  if (isParenthesisNode(node)) return translate(node.content);
  if (isConditionalNode(node)) {
    return `(${translate(node.condition)} ? ${translate(node.trueExpr)} : ${translate(node.falseExpr)})`;
  }
  if (isOperatorNode(node)) {
    const [left, right] = node.args.map(translate);
    // As in mathjs, a comparison counts as 1 or 0.
    if (comparisons.has(node.op)) return `(+(${left} ${node.op} ${right}))`;
    if (arithmetic.has(node.op)) return right === undefined ? `(${node.op}${left})` : `(${left} ${node.op} ${right})`;
  }
  if (isFunctionNode(node)) {
    const name = pathOf(node.fn) ?? '';
    const operands = node.args.map(translate);
    if (name in vocabulary && operands.length > 1)
      return operands.reduce((left, right) => `${name}(${left}, ${right})`);
    if (name in unaryVocabulary && operands.length === 1) return `${name}(${operands[0]})`;
  }
  throw new Error(`Unsupported ${node.type} in a formula: ${node.toString()}`);
}

/**
 * Returns JavaScript code that tests whether the result is certain to be absent (unknown), given only which inputs and
 * metrics are absent. `isAbsent` gives that test for one name. Returns undefined if absent names alone never make the
 * result absent.
 */
export function translateAbsence(node: MathNode, isAbsent: Reference): string | undefined {
  const translate = (child: MathNode): string | undefined => translateAbsence(child, isAbsent);
  const path = pathOf(node);
  if (path === 'absent') return 'true';
  if (path !== undefined) return constantValues.has(path) ? undefined : isAbsent(path);
  if (isParenthesisNode(node)) return translate(node.content);
  if (isConditionalNode(node)) {
    // A comparison with an absent value is false, which selects the second branch.
    const condition = unwrap(node.condition);
    const operands = isOperatorNode(condition) ? condition.args : [condition];
    return joinAll([translate(node.falseExpr), joinAny([...operands, node.trueExpr].map(translate))]);
  }
  if (isOperatorNode(node)) return comparisons.has(node.op) ? undefined : joinAny(node.args.map(translate));
  if (!isFunctionNode(node)) return undefined;
  // Other functions ignore absent arguments, so their result is absent only if all arguments are.
  return ((pathOf(node.fn) ?? '') in conditions ? joinAny : joinAll)(node.args.map(translate));
}

/**
 * Encodes the structure of an expression in prefix order, so that `readSyntax` can rebuild the tree without mathjs. `_`
 * is a name or number, `?` a conditional and `~` a negation. A letter is a function call: `a` has one argument, `b`
 * two, and so on. For example, `x + max(y, 1)` becomes `+_b__`.
 */
export function encodeTree(node: MathNode): string {
  if (isParenthesisNode(node)) return encodeTree(node.content);
  if (isConditionalNode(node)) return encodeNode('?', [node.condition, node.trueExpr, node.falseExpr]);
  if (isOperatorNode(node)) return encodeNode(node.args.length === 1 ? '~' : node.op, node.args);
  return isFunctionNode(node) ? encodeNode((node.args.length + 9).toString(36), node.args) : '_';
}

const encodeNode = (code: string, operands: readonly MathNode[]): string => code + operands.map(encodeTree).join('');

const unwrap = (node: MathNode): MathNode => (isParenthesisNode(node) ? unwrap(node.content) : node);

// `&&` binds more tightly than `||`, so only its operands need parentheses. Equal tests then have equal code.
function joinAny(tests: readonly (string | undefined)[]): string | undefined {
  const possible = tests.filter((test) => test !== undefined);
  return possible.length === 0 ? undefined : possible.join(' || ');
}

function joinAll(tests: readonly (string | undefined)[]): string | undefined {
  if (tests.includes(undefined)) return undefined;
  const open = tests.filter((test) => test !== 'true');
  return open.map((test) => (open.length > 1 && test?.includes('||') ? `(${test})` : test)).join(' && ') || 'true';
}
