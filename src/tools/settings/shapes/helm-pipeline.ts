// Evaluates the pipeline of one Helm action from the chart's values. It knows only functions whose result is exact.
import {
  entriesOf,
  isNull,
  type Node,
  type Place,
  scalar,
  type SettingEntry,
  type SettingScalar,
  traceUnresolved,
  unresolved,
} from '../tree.ts';
import { inheritDefaults, listDefaults, markDefault } from '../variables/defaults.ts';

/** Returns the value at a path below `.Values`, as if it stood at `place`. A value that is not set is null. */
export type ValueFinder = (path: string, place: Place) => Node;

const reportUnset = (path: string, place: Place): Node =>
  unresolved(`.Values.${path} is not set in these files`, place, [path]);

/** @param values undefined if the chart is not among the files */
export function createValueFinder(values: Node | undefined): ValueFinder {
  const indexes = new Map<Node, ReadonlyMap<string, SettingEntry>>();
  return (path, place) => {
    if (values === undefined) return reportUnset(path, place);
    let [node, from]: [Node, Place | undefined] = [values, undefined];
    for (const key of path.split('.')) {
      if (node.kind === 'unresolved') break;
      const index = indexes.get(node) ?? new Map(entriesOf(node).map((entry) => [entry.key, entry]));
      indexes.set(node, index);
      [node, from] = [index.get(key)?.value ?? scalar(null, place), index.get(key)?.place];
    }
    return node.kind === 'scalar' ? markDefault(scalar(node.value, place, from), 'helm', path) : { ...node, place };
  };
}

/** Helm reads YAML 1.1, where these words are booleans unless they are quoted. The tree does not record quotes. */
const [mayBeFalse, mayBeBoolean] = [/^(?:no?|off)$/i, /^(?:no?|off|y|yes|on)$/i];

/** Whether `if` takes a value for true, and `default` keeps it. Undefined if that is unknown. */
export function isTrue(node: Node | undefined): boolean | undefined {
  if (node?.kind === 'list') return node.items.length > 0;
  if (node?.kind === 'mapping') {
    // Helm removes a key whose value is null, but only if it overrides another.
    const isSet = ({ value }: SettingEntry): boolean => value.kind !== 'unresolved' && !isNull(value);
    return node.entries.length > 0 && (node.entries.some(isSet) || undefined);
  }
  return node?.kind !== 'scalar' || mayBeFalse.test(String(node.value)) ? undefined : Boolean(node.value);
}

/** A template function. An undefined operand or result is unknown. */
type TemplateFunction = (operands: readonly (Node | undefined)[]) => Node | undefined;

/** A function of one scalar, which is its last operand. An unresolved value passes through with its reason. */
const convert =
  (change: (value: SettingScalar['value']) => SettingScalar['value'] | undefined): TemplateFunction =>
  (operands) => {
    const node = operands.at(-1);
    if (node?.kind !== 'scalar') return node?.kind === 'unresolved' ? node : undefined;
    const value = change(node.value);
    return value === undefined ? undefined : { ...node, value };
  };

const convertText = (change: (text: string) => string): TemplateFunction =>
  convert((value) => (typeof value === 'string' ? change(value) : undefined));

/** A value that is not set stays null, so that it is reported instead of being read as 0. */
const convertNumber = (change: (value: number) => number): TemplateFunction =>
  convert((value) => {
    if (value === null) return null;
    return typeof value === 'number' || /^(?:0|-?[1-9]\d{0,14})$/.test(String(value))
      ? change(Number(value))
      : undefined;
  });

const quote = convert((value) => (value === null ? null : `"${value}"`));
const serialize = convert((value) => (value === null ? undefined : `"${value}"`));

/** `and` returns its first false operand, and `or` its first true one. Otherwise they return the last. */
const chooseFirst =
  (decisive: boolean): TemplateFunction =>
  (operands) => {
    const index = operands.findIndex((node) => isTrue(node) !== !decisive);
    const node = operands.at(index);
    return node === undefined || (index >= 0 && isTrue(node) === undefined)
      ? undefined
      : inheritDefaults(node, operands);
  };

const negate: TemplateFunction = ([node]) => {
  const truth = isTrue(node);
  return node === undefined || truth === undefined ? undefined : inheritDefaults(scalar(!truth, node.place), [node]);
};

const compare: TemplateFunction = (operands) => {
  const [left, right] = operands;
  if (operands.length !== 2 || left?.kind !== 'scalar' || right?.kind !== 'scalar') return undefined;
  const isExact = ({ value }: SettingScalar): boolean =>
    !mayBeBoolean.test(String(value)) && !String(value).includes('"');
  return typeof left.value === typeof right.value && isExact(left) && isExact(right)
    ? inheritDefaults(scalar(left.value === right.value, left.place), operands)
    : undefined;
};

const applyDefault: TemplateFunction = ([fallback, node]) => {
  if (node === undefined || node.kind === 'unresolved' || isTrue(node) === true) return node;
  return fallback === undefined || isTrue(node) === undefined
    ? undefined
    : listDefaults(node).reduce((result, { name }) => markDefault(result, 'helm', name), fallback);
};

const functions: ReadonlyMap<string, TemplateFunction> = new Map([
  ['default', applyDefault],
  ['required', convert((value) => (value === null || value === '' ? undefined : value))],
  ['int', convertNumber(Math.trunc)],
  ['int64', convertNumber(Math.trunc)],
  ['float64', convertNumber(Number)],
  ['quote', quote],
  ['squote', quote],
  ['toJson', serialize],
  ['toYaml', serialize],
  // Go prints a million and more with an exponent, which `int` does not read back.
  ['toString', convert((value) => (value === null ? undefined : Number(value) >= 1e6 ? `"${value}"` : String(value)))],
  ['trim', convertText((text) => text.trim())],
  ['lower', convertText((text) => text.toLowerCase())],
  ['upper', convertText((text) => text.toUpperCase())],
  ['not', negate],
  ['empty', negate],
  ['and', chooseFirst(false)],
  ['or', chooseFirst(true)],
  ['eq', compare],
  ['ne', (operands) => negate([compare(operands)])],
]);

/** In characters. A longer action is unknown, which also limits the depth of parentheses. */
const maxActionLength = 500;

/** Returns the value of a pipeline, or undefined if only Helm can evaluate it. */
export function evaluatePipeline(source: string, findValue: ValueFinder, place: Place): Node | undefined {
  if (source.length > maxActionLength) return undefined;
  const tokens = source.match(/"(?:[^"\\]|\\.)*"|`[^`]*`|\)\.[\w.]*|[()|]|[^\s()|]+/g) ?? [];
  const readOperand = (): Node | undefined => {
    const token = tokens.shift() ?? '';
    if (token === '(') {
      const inner = readPipeline();
      return tokens.shift() === ')' ? inner : undefined;
    }
    const path = /^\$?\.Values\.([\w.]+)$/.exec(token)?.[1];
    if (path !== undefined) return findValue(path, place);
    if (/^"[^\\]*"$/.test(token)) return scalar(token.slice(1, -1), place);
    if (/^-?(?:0|[1-9]\d*)(?:\.\d+)?$/.test(token)) return scalar(Number(token), place);
    return token === 'true' || token === 'false' ? scalar(token === 'true', place) : undefined;
  };
  const readCommand = (piped: readonly (Node | undefined)[]): Node | undefined => {
    const apply = functions.get(tokens[0] ?? '');
    if (apply !== undefined) tokens.shift();
    const operands: (Node | undefined)[] = [];
    while (!/^[|)]/.test(tokens[0] ?? '|')) operands.push(readOperand());
    operands.push(...piped);
    if (apply !== undefined) return apply(operands);
    return operands.length === 1 && piped.length === 0 ? operands[0] : undefined;
  };
  const readPipeline = (): Node | undefined => {
    let result = readCommand([]);
    while (tokens[0] === '|') {
      tokens.shift();
      result = readCommand([result]);
    }
    return result;
  };
  const result = readPipeline();
  return tokens.length === 0 ? result : undefined;
}

/** An unresolved value with the action and the values that it names, so that a baseline comparison detects edits. */
export const traceAction = (result: Node, action: string, findValue: ValueFinder, others: readonly Node[] = []): Node =>
  traceUnresolved(result, [
    scalar(action, result.place),
    ...[...action.matchAll(/\.Values\.([\w.]+)/g)].map(([, path = '']) => findValue(path, result.place)),
    ...others,
  ]);

export const onlyHelm = 'a template expression that only Helm can evaluate';

/** The YAML value that an action prints. */
export function evaluateAction(action: string, findValue: ValueFinder, place: Place): Node {
  const result = evaluatePipeline(action, findValue, place);
  if (result?.kind === 'unresolved') return traceAction(result, action, findValue);
  if (result?.kind !== 'scalar') return traceAction(unresolved(onlyHelm, place), action, findValue);
  if (result.value === null)
    return traceAction(reportUnset(result.defaults?.[0]?.name ?? '', place), action, findValue);
  return typeof result.value === 'string' ? { ...result, value: result.value.replace(/^"(.*)"$/s, '$1') } : result;
}
