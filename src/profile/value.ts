import {
  type ChoiceInput,
  inputAt,
  type InputDeclaration,
  parseSqlType,
  type QuantityInput,
  roles,
  spellChoice,
} from '../model/inputs.ts';
import { modelledStores, storeNames } from '../model/index.ts';
import { findSystem, listNames } from '../systems/index.ts';
import { libraries } from '../systems/libraries.ts';
import { parseQuantity, type Unit } from '../units/index.ts';
import {
  acceptValue,
  positionOf,
  describeExpectedQuantity,
  readChoice,
  readDate,
  readRangeOrQuantity,
  readSingle,
  readSwitch,
  readText,
  rejectValue,
  type ValueProblem,
  type ValueResult,
  listWords,
} from './single-value.ts';
import type { Scalar, Tree } from './tree.ts';
import { migrateValue } from './migration.ts';
import {
  readAcceptances,
  readBudgets,
  readColumns,
  readQuantities,
  readRecords,
  readTableParts,
  readTexts,
  readTies,
  tiesExpected,
} from './list-value.ts';
import { resolveKey } from './short-names.ts';
import { listSystemsNamed } from './system-names.ts';

/** Parses and validates a value according to the declaration of its input. Returns problems instead of throwing. */
export function readValue(path: string, declaration: InputDeclaration, tree: Tree): ValueResult {
  switch (declaration.kind) {
    case 'quantity':
      return readSingle(tree, describeExpected(declaration), (node) => readNumber(path, declaration, node));
    case 'choice':
      return readSingle(tree, describeExpected(declaration), (node) => readChoiceInput(path, declaration, node));
    case 'switch':
      return readSingle(tree, describeExpected(declaration), readSwitch);
    case 'text':
      return readSingle(tree, describeExpected(declaration), (node) =>
        DATE_INPUTS.has(path) ? readDate(node) : readText(declaration, node),
      );
    case 'quantities':
      return readQuantities(declaration, tree);
    case 'texts':
      return readTexts(tree);
    case 'columns':
      return readColumns(tree);
    case 'ties':
      return readTies(tree);
    default:
      if (path === 'budgets') return readBudgets(declaration, tree);
      if (path.includes('.table.')) return readTableParts(declaration, tree);
      return path === 'accept' ? readAcceptances(declaration, tree) : readRecords(declaration, tree);
  }
}

/** Whether `key` names an input that takes this value. */
export function acceptsValue(key: string, tree: Tree): boolean {
  const path = resolveKey(key);
  const declaration = inputAt(path);
  return declaration !== undefined && readValue(path, declaration, tree).ok;
}

/**
 * Client libraries' names for acknowledgement modes, each with the equivalent value of `practices.progress`. Users are
 * likely to give them for `consumer.acknowledge` by mistake.
 */
const acknowledgementTimes: readonly (readonly [words: RegExp, choice: string])[] = [
  [/^(?:auto(?:matic|.?ack)?|none|no.?ack|on-receipt)$/i, 'on-receipt'],
  [/^(?:manual|explicit|client|after-effect)$/i, 'after-effect'],
];

/** Recognises a value that belongs to another input, and returns the error message and the assignment to suggest. */
export function findMisplacedChoice(
  path: string,
  word: string,
): Required<Pick<ValueProblem, 'message' | 'instead'>> | undefined {
  if (path === 'design' && /outbox/i.test(word))
    return {
      message: `"${word}" is not a design for a consumer. A handler gets an outbox if its effect is a list such as insert,publish. To plan the outbox of a producer, set the effect to none`,
      instead: { path: 'effect', text: 'none' },
    };
  if (path === 'design' && /bloom/i.test(word))
    return {
      message: `"${word}" is not a design. To plan a Bloom filter in place of exact keys, set its error rate`,
      instead: { path: 'inbox.bloom.errorRate', text: '0.1%' },
    };
  const system =
    path === 'effect.kind' ? listSystemsNamed(word).find((id) => findSystem(id)?.roles.includes('effect')) : undefined;
  if (system !== undefined)
    return {
      message: `"${word}" is a system, not a kind of effect. The input database also takes a service that you call`,
      instead: { path: 'database', text: system },
    };
  const time = acknowledgementTimes.find(([pattern]) => pattern.test(word.trim()))?.[1];
  if (path !== 'consumer.acknowledge' || time === undefined) return undefined;
  return {
    message: `"${word}" is not a valid choice. practices.progress says whether a message is acknowledged before or after processing`,
    instead: { path: 'practices.progress', text: time },
  };
}

function readChoiceInput(path: string, declaration: ChoiceInput, node: Scalar): ValueResult<string> {
  const word = normalizeChoice(path, String(node.value));
  const misplaced = findMisplacedChoice(path, word);
  if (misplaced === undefined) return readChoice(declaration, { ...node, value: word });
  return rejectValue({ ...positionOf(node), given: word, expected: describeExpected(declaration), ...misplaced });
}

function readNumber(path: string, declaration: QuantityInput, node: Scalar): ValueResult<number> {
  const text = String(node.value);
  const isKeyRetention = path === 'effect.idempotencyKeyWindow';
  // Of a key retention, `never` could also mean that keys never expire.
  if (declaration.none && (isKeyRetention ? /^\s*no(?:ne)?\s*$/i : /^\s*(?:no|none|never)\s*$/i).test(text))
    return acceptValue(0, 'none');
  // No provider promises more, and a shorter retention is the safe side.
  if (isKeyRetention && /^\s*(?:forever|unlimited|permanent)\s*$/i.test(text))
    return readNumber(path, declaration, { ...node, value: '365 d' });
  const instead = UNLIMITED_ALTERNATIVES.get(path);
  if (instead !== undefined && /^\s*(?:forever|never|none|unlimited|permanent|inf(?:inite|inity)?)\s*$/i.test(text))
    return rejectValue({
      ...positionOf(node),
      given: text,
      message: `"${text}" is not a duration`,
      expected: describeExpected(declaration),
      instead,
    });
  const result = readRangeOrQuantity(declaration, node, IMPLIED_UNITS.get(path));
  if (result.ok || declaration.perSecond !== true) return result;
  const value = text.replaceAll(/ ?(?:iops|i\/?os?\/s)\b/gi, '/s');
  const rate = readRangeOrQuantity({ ...declaration, unit: 'msg/s' }, { ...node, value });
  return rate.ok ? { ...rate, written: text } : result;
}

/** Describes the valid values of an input, for an error message: `a duration above zero`, `one of log, queue`. */
export function describeExpected(declaration: InputDeclaration): string {
  switch (declaration.kind) {
    case 'quantity': {
      const expected = describeExpectedQuantity(declaration.unit);
      if (declaration.none) return `${expected}, or none`;
      return declaration.positive ? `${expected} above zero` : expected;
    }
    case 'choice':
      return `one of ${listWords(declaration).join(', ')}`;
    case 'switch':
      return 'true or false';
    case 'text':
      return 'a short string';
    case 'quantities':
      return `a list, each item ${describeExpectedQuantity(declaration.unit)}`;
    case 'texts':
      return 'a list of strings';
    case 'columns':
      return 'a list of columns, each with a type';
    case 'ties':
      return tiesExpected;
    default:
      return `a list of mappings with the keys ${declaration.fields.join(', ')}`;
  }
}

/** An example of a valid value, in profile syntax. */
export function exampleOf(declaration: InputDeclaration): string {
  switch (declaration.kind) {
    case 'choice':
      return spellChoice(declaration, declaration.default ?? declaration.choices[0] ?? '');
    case 'switch':
      return 'true';
    default:
      return declaration.example;
  }
}

const DATE_INPUTS: ReadonlySet<string> = new Set(['inbox.measured.at']);

/**
 * Input paths that do not accept `forever`, each with the assignment that expresses "no limit" instead. For example,
 * only the short name `window` accepts it, and the path `inbox.window` does not.
 */
const UNLIMITED_ALTERNATIVES: ReadonlyMap<string, ValueProblem['instead']> = new Map([
  ['inbox.window', { path: 'window', text: 'forever' }],
  ['inbox.shortWindow.length', { path: 'window', text: 'forever' }],
  ['inbox.rowRetention', { path: 'practices.expiry', text: 'none' }],
  ['outbox.rowRetention', { path: 'outbox.retention.kind', text: 'none' }],
]);

/** The implied unit of inputs that are usually written without one, as in SQL types: `length: 30` means 30 bytes. */
const IMPLIED_UNITS: ReadonlyMap<string, string> = new Map([
  ['inbox.key.length', 'B'],
  ['outbox.key.length', 'B'],
]);

/** Whether the input accepts a number without a unit. */
export function acceptsPlainNumber(path: string, unit: Unit): boolean {
  return IMPLIED_UNITS.has(path) || parseQuantity('1', unit).ok;
}

/**
 * The known values of an input, for completion and suggestions: its choices, or the names of libraries, stores or
 * systems. Some inputs, such as the store, also accept names that are not listed.
 */
export function listKnownValues(path: string): readonly string[] {
  const declaration = inputAt(path);
  if (declaration?.kind === 'choice') return listWords(declaration);
  if (declaration?.kind === 'switch') return ['true', 'false'];
  if (path === 'library') return libraries.map(({ id }) => id);
  const [section, key] = path.split('.');
  if (key === 'store') return modelledStores.flatMap(storeNames);
  const role = roles.find((each) => each === section);
  return key === 'system' && role !== undefined ? [...listNames(role).keys()] : [];
}

/** A key type may have its SQL name, such as varchar. */
function normalizeChoice(path: string, word: string): string {
  const type = path.endsWith('.key.type') ? parseSqlType(word) : undefined;
  return type !== undefined && type.modifier === undefined ? type.base : migrateValue(path, word);
}
