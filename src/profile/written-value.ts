import { type Document, isMap, isPair, isScalar, isSeq, type Pair, parseDocument, type YAMLMap } from 'yaml';
import { InputError } from '../errors/input-error.ts';
import { spellClearly } from '../model/inputs.ts';
import { findFormerPath } from './migration.ts';
import { findShortNameOf, resolveKey, type SourceKind } from './short-names.ts';
import { firstSegment, sections } from './keys.ts';
import { resolveAssignment } from './short-values.ts';
import { findSystem } from '../systems/index.ts';

/** A value to write into an existing profile file. */
export interface WrittenValue {
  /** The dotted path of the input, such as `inbox.rowSize`. */
  readonly path: string;
  readonly value: string;
  /** A trailing comment that says where the value comes from. It is omitted in JSON and in `{...}` mappings. */
  readonly comment: string;
  /** The prefix of the comments that this command writes. An old comment with it is replaced, and any other is kept. */
  readonly commentPrefix: string;
}

/**
 * Returns the profile text with one value and its comment set. The text is edited in place instead of being serialized
 * again, so all other formatting and comments are preserved.
 * @throws InputError if the text is not a valid YAML or JSON mapping, or if saving it would lose an invalid byte.
 */
export function writeValue(file: string, text: string, update: WrittenValue, sourceKind?: SourceKind): string {
  const invalid = text.indexOf('\uFFFD');
  if (invalid >= 0) {
    const message = `line ${text.slice(0, invalid).split('\n').length} is not valid UTF-8`;
    throw new InputError([{ place: `--write ${file}`, message, expected: 'a profile saved as UTF-8' }]);
  }
  const value = spellClearly(update.path, update.value);
  return findKeysToWrite(parseDocument(text), update, sourceKind).reduce(
    (current, keys) => writeAt(file, current, keys, { ...update, value }),
    text,
  );
}

/**
 * The keys to write, each as a list of nested key names. An input can be set by short name, dotted path or nested keys,
 * and two conflicting keys are an error, so every existing one is updated. If there is none, returns a new key in the
 * style of the file.
 */
function findKeysToWrite(
  document: Document,
  { path, value }: WrittenValue,
  sourceKind: SourceKind,
): readonly (readonly string[])[] {
  const pairs = isMap(document.contents) ? document.contents.items : [];
  const topLevelAssignments = pairs
    .map((pair) => ({
      path: String(pair.key),
      text: isScalar(pair.value) && pair.value.value !== null ? String(pair.value) : '',
    }))
    .filter(({ path: key, text }) => resolveKey(key).includes('.') && !(sections.has(key) && text === ''));
  // A key may already imply the value: `source: queue` sets `source.kind`, and `window: forever` sets
  // `practices.expiry`.
  const isImplied = topLevelAssignments
    .map(resolveAssignment)
    .some((each) => each.path === path && each.text === value);
  const existingKeys = [
    ...topLevelAssignments.filter((each) => resolveKey(each.path, sourceKind) === path).map((each) => [each.path]),
    ...[findFormerPath(path) ?? [], path]
      .flat()
      .map((each) => each.split('.'))
      .filter((keys) => document.hasIn(keys)),
  ];
  // Keep a product or client name, such as `kafkajs`, instead of overwriting it with its system, such as `kafka`.
  const namesProduct = (keys: readonly string[]): boolean => {
    const { text, alias } = resolveAssignment({ path, text: String(document.getIn(keys)) });
    return (alias !== undefined && text === value) || findSystem(text)?.clientOf === value;
  };
  if (existingKeys.length > 0 || isImplied) return existingKeys.filter((keys) => !namesProduct(keys));
  if (topLevelAssignments.length === 0 || isMap(document.get(firstSegment(path)))) return [path.split('.')];
  // Avoid the short name `window`, because it can also set the dedup table's window.
  return [[path === 'inbox.window' ? path : (findShortNameOf(path, sourceKind)?.name ?? path)]];
}

function writeAt(file: string, text: string, keys: readonly string[], update: WrittenValue): string {
  const document = parseDocument(text, { prettyErrors: false });
  const root = document.contents;
  if (document.errors.length > 0 || (root !== null && !isMap(root))) {
    throw new InputError([
      { place: `--write ${file}`, message: 'not a valid profile', expected: 'a YAML or JSON mapping' },
    ]);
  }
  if (root === null) return appendKeys(text, keys, update);
  let map: YAMLMap = root;
  let sectionStart = 0;
  for (const [depth, keyName] of keys.entries()) {
    const rest = keys.slice(depth);
    const pair = findPair(map, keyName);
    if (pair === undefined) {
      if (map === root && map.flow !== true) return appendKeys(text, keys, update);
      return insertKeys(text, map, sectionStart, rest, update);
    }
    const { key, value } = pair;
    if (rest.length === 1 && isScalar(value) && value.range && value.value !== null) {
      return replaceValue(text, value.range[0], value.range[1], map, update);
    }
    if (rest.length === 1 && isSeq(value) && value.range && isScalar(key) && key.range) {
      // A block list starts on its own line, so everything after the colon is replaced.
      const head = `${text.slice(0, text.indexOf(':', key.range[1]) + 1)} `;
      const tail = text.slice(text.slice(0, value.range[1]).trimEnd().length);
      return replaceValue(head + tail, head.length, head.length, map, update);
    }
    if (isMap(value)) {
      map = value;
      sectionStart = text.indexOf('\n', isScalar(key) && key.range ? key.range[1] : 0) + 1;
      continue;
    }
    // The key exists, but has no value, or a spelled-out null that must go.
    const at = isScalar(key) && key.range ? text.indexOf(':', key.range[0]) + 1 : text.length;
    const after = text.slice(at).replace(/^ *(?:null|Null|NULL|~)/, '');
    if (map.flow === true && isScalar(value) && value.value === null)
      return writeAt(file, `${text.slice(0, at)} ${rest.length > 1 ? '{}' : '""'}${after}`, keys, update);
    const indent = isScalar(key) && key.range ? indentAt(text, key.range[0]) + 2 : 2;
    const below =
      rest.length === 1 ? ` ${printValueWithComment(update)}` : `\n${printNestedKeys(rest.slice(1), update, indent)}`;
    return text.slice(0, at) + below + after;
  }
  throw new InputError([
    {
      place: `--write ${file}`,
      message: `cannot write ${update.path}: the file has a mapping at that key`,
      expected: 'a single value',
    },
  ]);
}

const printValueWithComment = ({ value, comment }: WrittenValue): string => `${value} # ${comment}`;

/** Prints nested keys on successively indented lines, with the value after the last key. */
function printNestedKeys(keys: readonly string[], update: WrittenValue, indent: number): string {
  return keys
    .map((keyName, depth) => {
      const isLast = depth === keys.length - 1;
      return `${' '.repeat(indent + 2 * depth)}${keyName}:${isLast ? ` ${printValueWithComment(update)}` : ''}`;
    })
    .join('\n');
}

function appendKeys(text: string, keys: readonly string[], update: WrittenValue): string {
  return `${text.replace(/\n*$/, text.trim() === '' ? '' : '\n')}${printNestedKeys(keys, update, 0)}\n`;
}

function insertKeys(
  text: string,
  map: YAMLMap,
  sectionStart: number,
  keys: readonly string[],
  update: WrittenValue,
): string {
  const [start = 0] = map.range ?? [];
  if (map.flow === true) {
    // A file with quoted keys is JSON, so the new key and value need quotes too.
    const quote = /^\{\s*(?:"|\})/.test(text.slice(start)) && text.trimStart().startsWith('{') ? '"' : '';
    const entry = keys.reduceRight(
      (inner, keyName, depth) => `${quote}${keyName}${quote}: ${depth === keys.length - 1 ? inner : `{${inner}}`}`,
      update.value.startsWith('[{') ? update.value : `${quote}${update.value}${quote}`,
    );
    return `${text.slice(0, start + 1)}${entry}${map.items.length > 0 ? ', ' : ''}${text.slice(start + 1)}`;
  }
  const indent = start - (text.lastIndexOf('\n', start) + 1);
  // Insert directly below the section's own key, so that the first entry is not separated from its comment.
  return `${text.slice(0, sectionStart)}${printNestedKeys(keys, update, indent)}\n${text.slice(sectionStart)}`;
}

/**
 * Replaces the value between the offsets `from` and `to`, and its trailing comment. A comment that the user wrote is
 * moved to the line above.
 */
function replaceValue(text: string, from: number, to: number, map: YAMLMap, update: WrittenValue): string {
  if (map.flow === true) {
    const quote = text[from] === '"' ? '"' : '';
    return text.slice(0, from) + quote + update.value + quote + text.slice(to);
  }
  const lineEnd = text.indexOf('\n', to) === -1 ? text.length : text.indexOf('\n', to);
  const comment = text.slice(to, lineEnd).trim();
  const start = text.lastIndexOf('\n', from - 1) + 1;
  const isOurs = comment === '' || comment.startsWith(`# ${update.commentPrefix}`);
  const above = isOurs ? '' : `${' '.repeat(indentAt(text, from))}${comment}\n`;
  return `${text.slice(0, start)}${above}${text.slice(start, from)}${printValueWithComment(update)}${text.slice(lineEnd)}`;
}

function indentAt(text: string, offset: number): number {
  const start = text.lastIndexOf('\n', offset - 1) + 1;
  return /^ */.exec(text.slice(start))?.[0].length ?? 0;
}

const findPair = (map: YAMLMap, name: string): Pair | undefined =>
  map.items.find((pair) => isPair(pair) && isScalar(pair.key) && pair.key.value === name);
