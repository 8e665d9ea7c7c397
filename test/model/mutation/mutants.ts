import {
  ConstantNode,
  FunctionNode,
  isConstantNode,
  isFunctionNode,
  isOperatorNode,
  isParenthesisNode,
  type MathNode,
  OperatorNode,
  parse,
  SymbolNode,
} from 'mathjs/number';
import { pathOf } from '../../../scripts/generate/translate.ts';
import { constants } from '../../../src/model/formula/constants.ts';

const operators = {
  '*': 'multiply',
  '/': 'divide',
  '+': 'add',
  '-': 'subtract',
  '<': 'smaller',
  '>': 'larger',
  '<=': 'smallerEq',
  '>=': 'largerEq',
} as const;

const otherOperators: Readonly<Record<string, readonly (keyof typeof operators)[]>> = {
  '*': ['/'],
  '/': ['*'],
  '+': ['-'],
  '-': ['+'],
  '<': ['<=', '>'],
  '>': ['>=', '<'],
  '<=': ['<', '>='],
  '>=': ['>', '<='],
};

const otherFunctions: Readonly<Record<string, readonly string[]>> = {
  total: ['either', 'longest'],
  either: ['total', 'longest', 'shortest'],
  longest: ['shortest', 'total'],
  shortest: ['longest', 'either'],
  atMost: ['longest'],
  when: ['unless'],
  unless: ['when'],
  floor: ['ceil'],
  ceil: ['floor'],
};

const isArithmetic = (operator: string): boolean => '*/+-'.includes(operator);

/** The other trees that one node may become, names aside. */
function listChanges(node: MathNode): readonly MathNode[] {
  if (pathOf(node) === 'absent') return [new ConstantNode(0)];
  if (isConstantNode(node)) return [new ConstantNode(node.value + 1)];
  if (isOperatorNode(node)) {
    if (node.args.length === 1) return node.args;
    const others = (otherOperators[node.op] ?? []).map((other) => new OperatorNode(other, operators[other], node.args));
    return isArithmetic(node.op) ? [...others, ...node.args] : others;
  }
  if (!isFunctionNode(node)) return [];
  const { args, fn } = node;
  const others = (otherFunctions[fn.name] ?? []).map((other) => new FunctionNode(other, args));
  const fewer = args.length > 2 ? args.map((_, at) => new FunctionNode(fn, args.toSpliced(at, 1))) : args;
  return [...others, ...fewer, ...(fn.name === 'either' ? [new FunctionNode(fn, args.toReversed())] : [])];
}

export interface Mutant {
  /** The comparison, operation or function around the change, an arrow, and what it became. */
  readonly change: string;
  readonly tree: MathNode;
  /** The name that `placeholder` replaces. Such a mutant is tried with every other name of the same unit. */
  readonly replaces: string | undefined;
}

export const placeholder = 'replaced';

const isComparison = (node: MathNode): boolean => isOperatorNode(node) && !isArithmetic(node.op);

/** In `0 * oneRow` the constant only gives the zero a unit, and any other of that unit would do. */
const isUnitOfZero = (name: string, parent: MathNode | undefined): boolean =>
  name in constants &&
  isOperatorNode(parent) &&
  parent.op === '*' &&
  parent.args.some((side) => isConstantNode(side) && side.value === 0);

/** A step that `ifGiven` only asks for. It is mutated where its value is read, and here only left out. */
const isOnlyNeeded = (node: MathNode, parent: MathNode | undefined): boolean =>
  isFunctionNode(parent) && parent.fn.name === 'ifGiven' && parent.args.at(-1) !== node;

const print = (node: MathNode): string => node.toString({ parenthesis: 'auto' });

/** Dotted names as single symbols, which mathjs prints much faster. */
const flatten = (node: MathNode): MathNode => {
  const path = pathOf(node);
  return path === undefined ? node.map(flatten) : new SymbolNode(path);
};

/** Each formula that differs from the expression in one place. */
export function listMutants(expression: string): readonly Mutant[] {
  const root = flatten(parse(expression));
  const mutants: Mutant[] = [];
  const visit = (node: MathNode, around: MathNode, ancestors: readonly MathNode[]): void => {
    const replaces = pathOf(node) === 'absent' ? undefined : pathOf(node);
    if (replaces !== undefined && isUnitOfZero(replaces, ancestors.at(-1))) return;
    if (replaces === undefined && isOnlyNeeded(node, ancestors.at(-1))) return;
    const shown = pathOf(node) !== undefined || isConstantNode(node) || isComparison(around) ? around : node;
    for (const other of replaces === undefined ? listChanges(node) : [new SymbolNode(placeholder)]) {
      const apply = (any: MathNode): MathNode =>
        any === node ? other : ancestors.includes(any) ? any.map(apply) : any;
      mutants.push({ change: `${print(shown)} → ${print(apply(shown))}`, tree: apply(root), replaces });
    }
    const next = isComparison(around) || isParenthesisNode(node) ? around : node;
    (isFunctionNode(node) ? node.args : node).forEach((child) => visit(child, next, [...ancestors, node]));
  };
  visit(root, root, []);
  return mutants;
}
