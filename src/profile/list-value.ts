import {
  type Column,
  columnTypes,
  inputAt,
  isVariable,
  parseSqlType,
  type QuantityListInput,
  type RecordListInput,
} from '../model/inputs.ts';
import { ruleCatalogue, type SqlType } from '../model/index.ts';
import { nearest } from '../units/index.ts';
import { suggestPaths } from './suggestions.ts';
import {
  accepted,
  at,
  expectedQuantity,
  readQuantity,
  readSingle,
  readText,
  refused,
  suggest,
  type ValueProblem,
  type ValueReading,
} from './single-value.ts';
import { type Entry, type Mapping, type Scalar, shapeName, type Tree, written } from './tree.ts';
import { resolveKey } from './short-names.ts';
import { nameKey } from './input-names.ts';

export function readQuantities({ unit }: QuantityListInput, tree: Tree): ValueReading<number[]> {
  const expected = expectedQuantity(unit);
  return readList(tree, `a list, each item ${expected}`, (item) =>
    readSingle(item, expected, (given) => readQuantity({ unit }, given)),
  );
}

export function readTexts(tree: Tree): ValueReading<string[]> {
  return readList(tree, 'a list of strings', (item) => readSingle(item, 'a string', (given) => readText({}, given)));
}

export function readColumns(tree: Tree): ValueReading<Column[]> {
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
  readField: (key: string, given: Scalar) => ValueReading<string> = (_key, given) => readText({}, given),
): ValueReading<Records> {
  const expected = `a mapping with the keys ${fields.join(', ')}`;
  return readList(tree, `a list, each item ${expected}`, (item) => {
    if (item.kind !== 'mapping') return refused(wrongShape(item, expected));
    const problems: ValueProblem[] = unknownKeys(item, fields);
    const record = new Map<string, string>();
    for (const { key, value } of item.entries.filter((entry) => fields.includes(entry.key))) {
      const reading = readSingle(value, 'a string', (given) => readField(key, given));
      if (reading.ok) record.set(key, reading.value);
      else problems.push(...within(`.${key}`, reading.problems));
    }
    for (const field of required.filter((key) => entryOf(item, key) === undefined)) {
      problems.push({ ...at(item), message: `has no ${field}`, expected });
    }
    return problems.length > 0 ? refused(...problems) : accepted(Object.fromEntries(record), written(item));
  });
}

/** Parses `budgets`. A plain string is short for `{expression: ...}`. */
export function readBudgets(declaration: RecordListInput, tree: Tree): ValueReading<Records> {
  const expand = (value: Tree): Tree =>
    value.kind === 'scalar' ? { kind: 'mapping', entries: [{ key: 'expression', value }], ...at(value) } : value;
  return readRecords(declaration, tree.kind === 'list' ? { ...tree, items: tree.items.map(expand) } : tree);
}

/**
 * Parses `accept`, which lists the rules whose findings the user accepts, each with a reason. The list may be empty, so
 * that a profile can drop the entries that it inherits.
 */
export function readAcceptances(declaration: RecordListInput, tree: Tree): ValueReading<Records> {
  if (tree.kind === 'list' && tree.items.length === 0) return accepted([], written(tree));
  return readRecords(declaration, tree, declaration.fields, (key, given) =>
    key === 'rule' ? readRuleId(given) : readText({}, given),
  );
}

function readRuleId(given: Scalar): ValueReading<string> {
  const reading = readText({}, given);
  const ids = ruleCatalogue.map(({ id }) => id);
  if (!reading.ok || ids.includes(reading.value)) return reading;
  return refused({
    ...at(given),
    given: reading.value,
    message: `unknown rule "${reading.value}"`,
    expected: 'a rule id, as listed by dedup-planner rules',
    ...suggest(nearest(reading.value, ids)),
  });
}

const COLUMN_KEYS = ['type', 'length'];
const COLUMN = `a column such as {type: text, length: 12}; the types are ${columnTypes.join(', ')}`;

function readColumn(tree: Tree): ValueReading<Column> {
  if (tree.kind !== 'mapping') return refused(wrongShape(tree, COLUMN));
  const problems: ValueProblem[] = unknownKeys(tree, COLUMN_KEYS);
  const type = entryOf(tree, 'type');
  const length = entryOf(tree, 'length');
  if (type === undefined) return refused(...problems, { ...at(tree), message: 'has no type', expected: COLUMN });

  const typeRead = readSingle(type.value, COLUMN, (given): ValueReading<SqlType> => {
    const known = parseSqlType(String(given.value));
    if (known !== undefined) return accepted(known, known.name);
    const word = String(given.value);
    const message = `unknown column type "${word}"`;
    return refused({ ...at(given), given: word, message, expected: COLUMN, ...suggest(nearest(word, columnTypes)) });
  });
  if (!typeRead.ok) return refused(...problems, ...within('.type', typeRead.problems));

  const column: { type: Column['type']; length?: number } = { type: typeRead.value.base };
  if (typeRead.value.length !== undefined) column.length = typeRead.value.length;
  if (length !== undefined) {
    const lengthRead = readSingle(length.value, 'a size above zero', (given) =>
      readQuantity({ unit: 'B', positive: true, whole: true }, given, 'B'),
    );
    if (!lengthRead.ok) problems.push(...within('.length', lengthRead.problems));
    else if (!isVariable(column)) {
      const message = `cannot be set for a column of type ${column.type}`;
      const problem = { ...at(length.value), message, expected: 'a length for text, bytes and jsonb only' };
      problems.push(...within('.length', [problem]));
    } else column.length = lengthRead.value;
  }
  return problems.length > 0 ? refused(...problems) : accepted(column, written(tree));
}

/** Parses every item of a list and collects all errors. An empty list is an error. */
function readList<Item>(
  tree: Tree,
  expected: string,
  readItem: (item: Tree) => ValueReading<Item>,
): ValueReading<Item[]> {
  if (tree.kind !== 'list') return refused(wrongShape(tree, expected));
  if (tree.items.length === 0) return refused({ ...at(tree), message: 'is an empty list', expected });
  const values: Item[] = [];
  const problems: ValueProblem[] = [];
  for (const [index, item] of tree.items.entries()) {
    const reading = readItem(item);
    if (reading.ok) values.push(reading.value);
    else problems.push(...within(`[${index + 1}]`, reading.problems));
  }
  return problems.length > 0 ? refused(...problems) : accepted(values, written(tree));
}

/** The error for the wrong kind of node, such as a list where a mapping is expected. */
function wrongShape(tree: Tree, expected: string): ValueProblem {
  if (tree.kind === 'empty') return { ...at(tree), message: 'has no value', expected };
  return { ...at(tree), given: written(tree), message: `is ${shapeName(tree)}`, expected };
}

function unknownKeys(mapping: Mapping, known: readonly string[]): ValueProblem[] {
  return mapping.entries
    .filter(({ key }) => !known.includes(key))
    .map(({ key, keyPosition }) => ({
      ...(keyPosition && { position: keyPosition }),
      given: key,
      message: `unknown key "${key}"`,
      expected: `one of ${known.join(', ')}`,
      ...suggest(nearest(key, known)),
    }));
}

const entryOf = (mapping: Mapping, key: string): Entry | undefined =>
  mapping.entries.find((entry) => entry.key === key);

/** Prefixes the location of each problem with the enclosing item or field, such as `[2]` or `.type`. */
function within(part: string, problems: readonly ValueProblem[]): ValueProblem[] {
  return problems.map((problem) => ({ ...problem, within: `${part}${problem.within ?? ''}` }));
}

/** Describes the valid values of `ties`, for an error message. */
export const tiesExpected =
  'a list of groups of two or more correlated inputs; prefix a key with - for an inverse correlation';

const TIE = 'a list of two or more inputs, such as [peak, retry-rate]';
const PATH = 'a numeric input such as retry-rate; prefix it with - for an inverse correlation';

/**
 * Parses `ties`: groups of inputs whose ranges are correlated when they are sampled. An input may appear only once
 * across all groups.
 */
export function readTies(tree: Tree): ValueReading<string[][]> {
  const seen = new Set<string>();
  return readList(tree, tiesExpected, (item): ValueReading<string[]> => {
    if (item.kind !== 'list') return refused(wrongShape(item, TIE));
    if (item.items.length < 2)
      return refused({ ...at(item), message: 'a tie needs at least two inputs', expected: TIE });
    return readList(item, TIE, (path) => readPath(path, seen));
  });
}

function readPath(tree: Tree, seen: Set<string>): ValueReading<string> {
  return readSingle(tree, PATH, (given) => {
    const words = readText({}, given);
    if (!words.ok) return words;
    const isReversed = words.value.startsWith('-');
    const key = words.value.replace(/^-\s*/, '');
    // A short name such as `batch-size` means a different input on a log than on a queue, so it is ambiguous here.
    const [path, onLog] = [resolveKey(key), resolveKey(key, 'log')];
    const problem =
      path === onLog
        ? problemWith(path, seen)
        : { message: `a tie needs the path of ${key}: ${path} on a queue, or ${onLog} on a log` };
    if (problem !== undefined) return refused({ ...at(given), given: path, expected: PATH, ...problem });
    seen.add(path);
    const text = `${isReversed ? '-' : ''}${path}`;
    return accepted(text, text);
  });
}

function problemWith(
  path: string,
  seen: ReadonlySet<string>,
): Pick<ValueProblem, 'message' | 'suggestion'> | undefined {
  const declaration = inputAt(path);
  if (declaration === undefined) {
    const quantities = suggestPaths(path).filter((candidate) => inputAt(resolveKey(candidate))?.kind === 'quantity');
    const suggestion =
      quantities.length === 0 ? {} : { suggestion: quantities.map((each) => nameKey(each)).join(' or ') };
    return { message: `"${path}" is not an input`, ...suggestion };
  }
  if (declaration.kind !== 'quantity') return { message: `${path} is not numeric, so it cannot have a range` };
  return seen.has(path) ? { message: `${path} is tied twice; put all correlated inputs in one list` } : undefined;
}
