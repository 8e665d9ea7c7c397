import {
  type Column,
  columnDefaults,
  columnTypes,
  indexKinds,
  inputAt,
  isVariable,
  parseSqlType,
  type QuantityListInput,
  type RecordListInput,
  valuePatterns,
} from '../model/inputs.ts';
import { ruleCatalogue, type SqlType } from '../model/index.ts';
import { findClosestMatch, findWord } from '../units/index.ts';
import { suggestPaths } from './suggestions.ts';
import {
  acceptValue,
  positionOf,
  describeExpectedQuantity,
  readQuantity,
  readSingle,
  readText,
  rejectValue,
  suggest,
  type ValueProblem,
  type ValueResult,
} from './single-value.ts';
import { type Entry, type Mapping, type Scalar, describeNodeKind, type Tree, printTree } from './tree.ts';
import { resolveKey } from './short-names.ts';
import { nameKey } from './input-names.ts';

export function readQuantities({ unit }: QuantityListInput, tree: Tree): ValueResult<number[]> {
  const expected = describeExpectedQuantity(unit);
  return readList(tree, `a list, each item ${expected}`, (item) =>
    readSingle(item, expected, (node) => readQuantity({ unit }, node)),
  );
}

export function readTexts(tree: Tree): ValueResult<string[]> {
  return readList(tree, 'a list of strings', (item) => readSingle(item, 'a string', (node) => readText({}, node)));
}

export function readColumns(tree: Tree): ValueResult<Column[]> {
  return readList(tree, 'a list of columns, each with a type', readColumn);
}

type Records = Readonly<Record<string, string>>[];

/**
 * Parses a list of mappings with string values.
 * @param required the mandatory fields; by default only the first, such as the expression of a budget
 */
export function readRecords(
  { fields }: RecordListInput,
  tree: Tree,
  required: readonly string[] = fields.slice(0, 1),
  readField: (key: string, node: Scalar) => ValueResult<string> = (_key, node) => readText({}, node),
): ValueResult<Records> {
  const expected = `a mapping with the keys ${fields.join(', ')}`;
  return readList(tree, `a list, each item ${expected}`, (item) => {
    if (item.kind !== 'mapping') return rejectValue(describeWrongShape(item, expected));
    const problems: ValueProblem[] = findUnknownKeys(item, fields);
    const record = new Map<string, string>();
    for (const { key, value } of item.entries.filter((entry) => fields.includes(entry.key))) {
      const result = readSingle(value, 'a string', (node) => readField(key, node));
      if (result.ok) record.set(key, result.value);
      else problems.push(...prefixLocation(`.${key}`, result.problems));
    }
    for (const field of required.filter((key) => entryOf(item, key) === undefined)) {
      problems.push({ ...positionOf(item), message: `has no ${field}`, expected });
    }
    return problems.length > 0 ? rejectValue(...problems) : acceptValue(Object.fromEntries(record), printTree(item));
  });
}

/** The fields of a declared column or index that take a word from a fixed list. */
export const tableFieldWords: ReadonlyMap<string, readonly string[]> = new Map<string, readonly string[]>([
  ['values', valuePatterns],
  ['default', columnDefaults],
  ['kind', indexKinds],
]);

/** Parses the columns, indexes or overrides of a declared table. `findTableFaults` validates their fields. */
export const readTableParts = (declaration: RecordListInput, tree: Tree): ValueResult<Records> =>
  readRecords(declaration, tree, undefined, (key, node) =>
    readText({}, { ...node, value: findWord(String(node.value), tableFieldWords.get(key) ?? []) ?? node.value }),
  );

/** Parses `budgets`, which may be empty. A plain string is short for `{expression: ...}`. */
export function readBudgets(declaration: RecordListInput, tree: Tree): ValueResult<Records> {
  if (tree.kind === 'list' && tree.items.length === 0) return acceptValue([], printTree(tree));
  const expand = (value: Tree): Tree =>
    value.kind === 'scalar'
      ? { kind: 'mapping', entries: [{ key: 'expression', value }], ...positionOf(value) }
      : value;
  return readRecords(declaration, tree.kind === 'list' ? { ...tree, items: tree.items.map(expand) } : tree);
}

/**
 * Parses `accept`, which lists the rules whose findings the user accepts, each with a reason. The list may be empty, so
 * that a profile can drop the entries that it inherits.
 */
export function readAcceptances(declaration: RecordListInput, tree: Tree): ValueResult<Records> {
  if (tree.kind === 'list' && tree.items.length === 0) return acceptValue([], printTree(tree));
  return readRecords(declaration, tree, declaration.fields, (key, node) =>
    key === 'rule' ? readRuleId(node) : readText({}, node),
  );
}

function readRuleId(node: Scalar): ValueResult<string> {
  const result = readText({}, node);
  const ids = ruleCatalogue.map(({ id }) => id);
  if (!result.ok) return result;
  const id = findWord(result.value, ids);
  if (id !== undefined) return acceptValue(id, id);
  return rejectValue({
    ...positionOf(node),
    given: result.value,
    message: `unknown rule "${result.value}"`,
    expected: 'a rule id, as listed by dedup-planner rules',
    ...suggest(findClosestMatch(result.value, ids)),
  });
}

const COLUMN_KEYS = ['type', 'length'];
const EXPECTED_COLUMN = `a column such as {type: text, length: 12}; the types are ${columnTypes.join(', ')}`;

function readColumn(tree: Tree): ValueResult<Column> {
  if (tree.kind !== 'mapping') return rejectValue(describeWrongShape(tree, EXPECTED_COLUMN));
  const problems: ValueProblem[] = findUnknownKeys(tree, COLUMN_KEYS);
  const type = entryOf(tree, 'type');
  const length = entryOf(tree, 'length');
  if (type === undefined)
    return rejectValue(...problems, { ...positionOf(tree), message: 'has no type', expected: EXPECTED_COLUMN });

  const typeResult = readSingle(type.value, EXPECTED_COLUMN, (node): ValueResult<SqlType> => {
    const known = parseSqlType(String(node.value));
    if (known !== undefined) return acceptValue(known, known.name);
    const word = String(node.value);
    const message = `unknown column type "${word}"`;
    return rejectValue({
      ...positionOf(node),
      given: word,
      message,
      expected: EXPECTED_COLUMN,
      ...suggest(findClosestMatch(word, columnTypes)),
    });
  });
  if (!typeResult.ok) return rejectValue(...problems, ...prefixLocation('.type', typeResult.problems));

  const column: { type: Column['type']; length?: number } = { type: typeResult.value.base };
  if (typeResult.value.length !== undefined) column.length = typeResult.value.length;
  if (length !== undefined) {
    const lengthResult = readSingle(length.value, 'a size above zero', (node) =>
      readQuantity({ unit: 'B', positive: true, whole: true }, node, 'B'),
    );
    if (!lengthResult.ok) problems.push(...prefixLocation('.length', lengthResult.problems));
    else if (!isVariable(column)) {
      const message = `cannot be set for a column of type ${column.type}`;
      const problem = { ...positionOf(length.value), message, expected: 'a length for text, bytes and jsonb only' };
      problems.push(...prefixLocation('.length', [problem]));
    } else column.length = lengthResult.value;
  }
  return problems.length > 0 ? rejectValue(...problems) : acceptValue(column, printTree(tree));
}

/** Parses every item of a list and collects all errors. An empty list is an error. */
function readList<Item>(
  tree: Tree,
  expected: string,
  readItem: (item: Tree) => ValueResult<Item>,
): ValueResult<Item[]> {
  if (tree.kind !== 'list') return rejectValue(describeWrongShape(tree, expected));
  if (tree.items.length === 0) return rejectValue({ ...positionOf(tree), message: 'is an empty list', expected });
  const values: Item[] = [];
  const problems: ValueProblem[] = [];
  for (const [index, item] of tree.items.entries()) {
    const result = readItem(item);
    if (result.ok) values.push(result.value);
    else problems.push(...prefixLocation(`[${index + 1}]`, result.problems));
  }
  return problems.length > 0 ? rejectValue(...problems) : acceptValue(values, printTree(tree));
}

/** The error for the wrong kind of node, such as a list where a mapping is expected. */
function describeWrongShape(tree: Tree, expected: string): ValueProblem {
  if (tree.kind === 'empty') return { ...positionOf(tree), message: 'has no value', expected };
  return { ...positionOf(tree), given: printTree(tree), message: `is ${describeNodeKind(tree)}`, expected };
}

function findUnknownKeys(mapping: Mapping, known: readonly string[]): ValueProblem[] {
  return mapping.entries
    .filter(({ key }) => !known.includes(key))
    .map(({ key, keyPosition }) => ({
      ...(keyPosition && { position: keyPosition }),
      given: key,
      message: `unknown key "${key}"`,
      expected: `one of ${known.join(', ')}`,
      ...suggest(findClosestMatch(key, known)),
    }));
}

const entryOf = (mapping: Mapping, key: string): Entry | undefined =>
  mapping.entries.find((entry) => entry.key === key);

/** Prefixes the location of each problem with the enclosing item or field, such as `[2]` or `.type`. */
function prefixLocation(part: string, problems: readonly ValueProblem[]): ValueProblem[] {
  return problems.map((problem) => ({ ...problem, within: `${part}${problem.within ?? ''}` }));
}

/** Describes the valid values of `ties`, for an error message. */
export const tiesExpected =
  'a list of groups of two or more correlated inputs; prefix a key with - for an inverse correlation';

const EXPECTED_TIE = 'a list of two or more inputs, such as [peak, retry-rate]';
const EXPECTED_TIED_INPUT = 'a numeric input such as retry-rate; prefix it with - for an inverse correlation';

/**
 * Parses `ties`: groups of inputs whose ranges are correlated when they are sampled. An input may appear only once
 * across all groups.
 */
export function readTies(tree: Tree): ValueResult<string[][]> {
  const tiedPaths = new Set<string>();
  return readList(tree, tiesExpected, (item): ValueResult<string[]> => {
    if (item.kind !== 'list') return rejectValue(describeWrongShape(item, EXPECTED_TIE));
    if (item.items.length < 2)
      return rejectValue({ ...positionOf(item), message: 'a tie needs at least two inputs', expected: EXPECTED_TIE });
    return readList(item, EXPECTED_TIE, (path) => readPath(path, tiedPaths));
  });
}

function readPath(tree: Tree, tiedPaths: Set<string>): ValueResult<string> {
  return readSingle(tree, EXPECTED_TIED_INPUT, (node) => {
    const textResult = readText({}, node);
    if (!textResult.ok) return textResult;
    const isReversed = textResult.value.startsWith('-');
    const key = textResult.value.replace(/^-\s*/, '');
    // A short name such as `batch-size` means a different input on a log than on a queue, so it is ambiguous here.
    const [path, onLog] = [resolveKey(key), resolveKey(key, 'log')];
    const problem =
      path === onLog
        ? checkTiedInput(path, tiedPaths)
        : { message: `a tie needs the path of ${key}: ${path} on a queue, or ${onLog} on a log` };
    if (problem !== undefined)
      return rejectValue({ ...positionOf(node), given: path, expected: EXPECTED_TIED_INPUT, ...problem });
    tiedPaths.add(path);
    const text = `${isReversed ? '-' : ''}${path}`;
    return acceptValue(text, text);
  });
}

function checkTiedInput(
  path: string,
  tiedPaths: ReadonlySet<string>,
): Pick<ValueProblem, 'message' | 'suggestion'> | undefined {
  const declaration = inputAt(path);
  if (declaration === undefined) {
    const quantities = suggestPaths(path).filter((candidate) => inputAt(resolveKey(candidate))?.kind === 'quantity');
    const suggestion =
      quantities.length === 0 ? {} : { suggestion: quantities.map((each) => nameKey(each)).join(' or ') };
    return { message: `"${path}" is not an input`, ...suggestion };
  }
  if (declaration.kind !== 'quantity') return { message: `${path} is not numeric, so it cannot have a range` };
  return tiedPaths.has(path) ? { message: `${path} is tied twice; put all correlated inputs in one list` } : undefined;
}
