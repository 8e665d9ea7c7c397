import { type Document, isMap, isPair, isScalar, isSeq, type Pair, parseDocument, type YAMLMap } from 'yaml';
import { InputError } from '../errors/input-error.ts';
import { findFormerPath } from './migration.ts';
import { findShortNameOf, resolveKey, type SourceKind } from './short-names.ts';
import { firstWord, sections } from './keys.ts';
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
  readonly kind: string;
}

/**
 * Returns the profile text with one value and its comment set. The text is edited in place instead of being serialized
 * again, so all other formatting and comments are preserved.
 * @throws InputError if the text is not a valid YAML or JSON mapping.
 */
export function writeValue(file: string, text: string, written: WrittenValue, kind?: SourceKind): string {
  return findPlaces(parseDocument(text), written, kind).reduce(
    (sofar, words) => writeAt(file, sofar, words, written),
    text,
  );
}

/**
 * The keys to write, each as a list of nested key names. An input can be set by short name, dotted path or nested keys,
 * and two conflicting keys are an error, so every existing one is updated. If there is none, returns a new key in the
 * style of the file.
 */
function findPlaces(
  document: Document,
  { path, value }: WrittenValue,
  kind: SourceKind,
): readonly (readonly string[])[] {
  const pairs = isMap(document.contents) ? document.contents.items : [];
  const flat = pairs
    .map((pair) => ({
      path: String(pair.key),
      text: isScalar(pair.value) && pair.value.value !== null ? String(pair.value) : '',
    }))
    .filter(({ path: key, text }) => resolveKey(key).includes('.') && !(sections.has(key) && text === ''));
  // A key may already imply the value: `source: queue` sets `source.kind`, and `window: forever` sets
  // `practices.expiry`.
  const implied = flat.map(resolveAssignment).some((each) => each.path === path && each.text === value);
  const stated = [
    ...flat.filter((each) => resolveKey(each.path, kind) === path).map((each) => [each.path]),
    ...[findFormerPath(path) ?? [], path]
      .flat()
      .map((each) => each.split('.'))
      .filter((words) => document.hasIn(words)),
  ];
  // Keep a product or client name, such as `kafkajs`, instead of overwriting it with its system, such as `kafka`.
  const namesProduct = (words: readonly string[]): boolean => {
    const { text, alias } = resolveAssignment({ path, text: String(document.getIn(words)) });
    return (alias !== undefined && text === value) || findSystem(text)?.clientOf === value;
  };
  if (stated.length > 0 || implied) return stated.filter((words) => !namesProduct(words));
  if (flat.length === 0 || isMap(document.get(firstWord(path)))) return [path.split('.')];
  // Avoid the short name `window`, because it can also set the dedup table's window.
  return [[path === 'inbox.window' ? path : (findShortNameOf(path, kind)?.name ?? path)]];
}

function writeAt(file: string, text: string, words: readonly string[], written: WrittenValue): string {
  const document = parseDocument(text, { prettyErrors: false });
  const root = document.contents;
  if (document.errors.length > 0 || (root !== null && !isMap(root))) {
    throw new InputError([
      { place: `--write ${file}`, message: 'not a valid profile', expected: 'a YAML or JSON mapping' },
    ]);
  }
  if (root === null) return appended(text, words, written);
  let map: YAMLMap = root;
  let belowHeading = 0;
  for (const [depth, word] of words.entries()) {
    const rest = words.slice(depth);
    const pair = pairNamed(map, word);
    if (pair === undefined) {
      if (map === root && map.flow !== true) return appended(text, words, written);
      return inserted(text, map, belowHeading, rest, written);
    }
    const { key, value } = pair;
    if (rest.length === 1 && isScalar(value) && value.range && value.value !== null) {
      return replaced(text, value.range[0], value.range[1], map, written);
    }
    if (rest.length === 1 && isSeq(value) && value.range && isScalar(key) && key.range) {
      // A block list starts on its own line, so everything after the colon is replaced.
      const head = `${text.slice(0, text.indexOf(':', key.range[1]) + 1)} `;
      const tail = text.slice(text.slice(0, value.range[1]).trimEnd().length);
      return replaced(head + tail, head.length, head.length, map, written);
    }
    if (isMap(value)) {
      map = value;
      belowHeading = text.indexOf('\n', isScalar(key) && key.range ? key.range[1] : 0) + 1;
      continue;
    }
    // The key exists, but has no value.
    const at = isScalar(key) && key.range ? text.indexOf(':', key.range[0]) + 1 : text.length;
    const indent = isScalar(key) && key.range ? indentAt(text, key.range[0]) + 2 : 2;
    const below = rest.length === 1 ? ` ${lineOf(written)}` : `\n${linesOf(rest.slice(1), written, indent)}`;
    return text.slice(0, at) + below + text.slice(at);
  }
  throw new InputError([
    {
      place: `--write ${file}`,
      message: `cannot write ${written.path}: the file has a mapping at that key`,
      expected: 'a single value',
    },
  ]);
}

const lineOf = ({ value, comment }: WrittenValue): string => `${value} # ${comment}`;

/** Prints nested keys on successively indented lines, with the value after the last key. */
function linesOf(words: readonly string[], written: WrittenValue, indent: number): string {
  return words
    .map((word, depth) => {
      const isLast = depth === words.length - 1;
      return `${' '.repeat(indent + 2 * depth)}${word}:${isLast ? ` ${lineOf(written)}` : ''}`;
    })
    .join('\n');
}

function appended(text: string, words: readonly string[], written: WrittenValue): string {
  return `${text.replace(/\n*$/, text.trim() === '' ? '' : '\n')}${linesOf(words, written, 0)}\n`;
}

function inserted(
  text: string,
  map: YAMLMap,
  belowHeading: number,
  words: readonly string[],
  written: WrittenValue,
): string {
  const [start = 0] = map.range ?? [];
  if (map.flow === true) {
    // A file with quoted keys is JSON, so the new key and value need quotes too.
    const quote = /^\{\s*(?:"|\})/.test(text.slice(start)) && text.trimStart().startsWith('{') ? '"' : '';
    const entry = words.reduceRight(
      (inner, word, depth) => `${quote}${word}${quote}: ${depth === words.length - 1 ? inner : `{${inner}}`}`,
      written.value.startsWith('[{') ? written.value : `${quote}${written.value}${quote}`,
    );
    return `${text.slice(0, start + 1)}${entry}${map.items.length > 0 ? ', ' : ''}${text.slice(start + 1)}`;
  }
  const indent = start - (text.lastIndexOf('\n', start) + 1);
  // Insert directly below the section's own key, so that the first entry is not separated from its comment.
  return `${text.slice(0, belowHeading)}${linesOf(words, written, indent)}\n${text.slice(belowHeading)}`;
}

/**
 * Replaces the value between the offsets `from` and `to`, and its trailing comment. A comment that the user wrote is
 * moved to the line above.
 */
function replaced(text: string, from: number, to: number, map: YAMLMap, written: WrittenValue): string {
  if (map.flow === true) {
    const quote = text[from] === '"' ? '"' : '';
    return text.slice(0, from) + quote + written.value + quote + text.slice(to);
  }
  const lineEnd = text.indexOf('\n', to) === -1 ? text.length : text.indexOf('\n', to);
  const comment = text.slice(to, lineEnd).trim();
  const start = text.lastIndexOf('\n', from - 1) + 1;
  const isOurs = comment === '' || comment.startsWith(`# ${written.kind}`);
  const above = isOurs ? '' : `${' '.repeat(indentAt(text, from))}${comment}\n`;
  return `${text.slice(0, start)}${above}${text.slice(start, from)}${lineOf(written)}${text.slice(lineEnd)}`;
}

function indentAt(text: string, offset: number): number {
  const start = text.lastIndexOf('\n', offset - 1) + 1;
  return /^ */.exec(text.slice(start))?.[0].length ?? 0;
}

const pairNamed = (map: YAMLMap, name: string): Pair | undefined =>
  map.items.find((pair) => isPair(pair) && isScalar(pair.key) && pair.key.value === name);
