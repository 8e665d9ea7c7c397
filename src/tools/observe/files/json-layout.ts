import { parse } from 'jsonc-parser';
import { InputError } from '../../../errors/input-error.ts';
import { type Columns, findRootColumn, listFields } from '../columns.ts';
import { quoteForShell } from '../../../errors/shell-word.ts';

export interface JsonLayout {
  readonly format: 'json';
  /**
   * Named as in DuckDB's `format` option: `unstructured` is a sequence of documents that span lines. `text` is logfmt or
   * prefixed JSON.
   */
  readonly framing: 'newline_delimited' | 'array' | 'unstructured' | 'text';
  /** The path of the event list in an API response. */
  readonly envelope?: string | undefined;
}

/**
 * The paths at which API responses hold their events: those of CloudWatch Logs and Logs Insights, Elasticsearch,
 * Kinesis and Lambda, SQS, Pub/Sub, and generic APIs.
 */
const envelopes = ['events', 'logEvents', 'results', 'hits.hits', 'Records', 'Messages', 'receivedMessages', 'data'];

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Parses as much as possible, since a preview can end in the middle of a document. */
function parsePrefix(text: string): unknown {
  try {
    return parse(text);
  } catch (error) {
    // Nested too deeply to preview.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/**
 * Whether the text starts a JSON array of objects, in which other values may precede the first object. A leading
 * bracket is not enough, because a log line can start with one, as in `[main] {…}`.
 */
function isArrayOfRecords(text: string): boolean {
  if (!/^\s*\[/.test(text)) return false;
  if (/^\s*\[\s*(?:\{|\]\s*$|\[\s*\{)/.test(text)) return true;
  const items = /^\s*\[\s*(?:["[]|[\w.-]+\s*,)/.test(text) ? parsePrefix(text) : undefined;
  return Array.isArray(items) && items.flat().some(isObject);
}

/** Recognizes JSON from the first lines of a file. Lines of plain text may come first. */
export function detectJsonLayout(lines: readonly string[], columns: Columns, file: string): JsonLayout | undefined {
  const text = lines.join('\n');
  if (isArrayOfRecords(text)) return { format: 'json', framing: 'array' };
  // In CSV, JSON inside a multi-line cell has doubled quotes and does not match.
  const firstObject = lines.find((line) => /^\s*\{\s*"[^"]/.test(line));
  const isIndented = /^\s*\{[ \t]*\n|^\s*\{.*[[,]\n\s/.test(text);
  if (!isIndented && firstObject === undefined) return undefined;
  const envelope = findEnvelope(parsePrefix(isIndented ? text : (firstObject ?? '')), columns, file);
  return {
    format: 'json',
    framing: isIndented || envelope !== undefined ? 'unstructured' : 'newline_delimited',
    envelope,
  };
}

function findEnvelope(document: unknown, columns: Columns, file: string): string | undefined {
  if (!isObject(document)) return undefined;
  const names = Object.keys(document);
  if (listFields(columns, names).some(({ path }) => findRootColumn(path, names) !== undefined)) return undefined;
  const envelope = envelopes.find((path) => {
    const list = path
      .split('.')
      .reduce<unknown>((value, name) => (isObject(value) ? value[name] : undefined), document);
    return Array.isArray(list) && (list.length === 0 || list.some((item) => typeof item === 'object'));
  });
  if (envelope === undefined) rejectNestedRecords(document, columns, file);
  return envelope;
}

const flattenAttributes = '.attributes |= (. // [] | map(.value |= first(.[], null)) | from_entries)';

/** jq filters for exports that also wrap each value in its type: DynamoDB and OpenTelemetry. */
const typedLists: ReadonlyMap<string, string> = new Map([
  ['Items', '.Items[] | map_values(.S // .N // .)'],
  ['resourceLogs', `.resourceLogs[].scopeLogs[].logRecords[] | ${flattenAttributes}`],
  ['resourceSpans', `.resourceSpans[].scopeSpans[].spans[] | ${flattenAttributes}`],
]);

/** @throws InputError with a jq command if the events are in a list that is not read directly. */
function rejectNestedRecords(document: Readonly<Record<string, unknown>>, columns: Columns, file: string): void {
  for (const [name, list] of Object.entries(document)) {
    const first: unknown = Array.isArray(list) ? list[0] : undefined;
    if (!isObject(first) || !/^[a-z_]\w*$/i.test(name)) continue;
    const names = Object.keys(first);
    const hasFields = listFields(columns, names).every(({ path }) => findRootColumn(path, names) !== undefined);
    const isTyped = name === 'Items' ? Object.values(first).every(isObject) : typedLists.has(name);
    if (!isTyped && !hasFields) continue;
    throw new InputError([
      {
        place: file,
        message: `the records are nested in "${name}"`,
        expected: 'one record per line; flatten the export first',
        example: `jq -c ${quoteForShell((isTyped ? typedLists.get(name) : undefined) ?? `.${name}[]`)} FILE | dedup-planner observe -`,
      },
    ]);
  }
}

/** Parses JSON inside a string, possibly after a prefix or in base64, where an object starts with `ey` or `ew`. */
function parseEmbedded(value: string): unknown {
  const text = /^e[wy][\w+/-]+=*$/.test(value) ? Buffer.from(value, 'base64').toString() : value;
  return parsePrefix(text.startsWith('[') ? text : text.replace(/^[^{]*/, ''));
}

const maxListedDepth = 3;

/** The dotted paths inside a value, for error messages. Names that look like IDs are omitted. */
export function listJsonPaths(value: unknown, parent = '', depth = 0): readonly string[] {
  if (depth === maxListedDepth) return [];
  const parsed = typeof value === 'string' ? parseEmbedded(value) : value;
  const members = listMembers(parsed, parent).filter(([name]) => !/\d{4}|.{64}/.test(name));
  return [
    ...members.map(([name]) => name),
    ...members.flatMap(([name, member]) => listJsonPaths(member, name, depth + 1).map((path) => `${name}.${path}`)),
  ];
}

/**
 * The name-value pairs of an object, or of an array of pairs. In `headers`, an item has a `key` or `name`, or names and
 * values alternate. In any other array, an item has a `field`.
 */
function listMembers(value: unknown, parent: string): readonly (readonly [string, unknown])[] {
  if (isObject(value)) return Object.entries(value);
  if (!Array.isArray(value)) return [];
  return value.flatMap((item: unknown, index): [string, unknown][] => {
    if (typeof item === 'string') return parent === 'headers' && index % 2 === 0 ? [[item, undefined]] : [];
    if (!isObject(item)) return [];
    const name = parent === 'headers' ? (item['key'] ?? item['name']) : item['field'];
    return typeof name === 'string' ? [[name, item['value']]] : [];
  });
}
