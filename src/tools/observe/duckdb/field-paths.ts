import { literal } from '../dialects.ts';
import { addColumns } from './session.ts';

/** The JSON Pointer (RFC 6901) of a top-level member. */
export const toPointer = (name: string): string => `/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`;

/** A JSON object within other text. */
export const objectPattern = String.raw`(?s)\{\s*".*\}`;

/** `a.b.c` gives `a`, `a.b` and `a.b.c`. */
export const listPrefixes = (path: string): readonly string[] =>
  path.split('.').map((_, index, steps) => steps.slice(0, index + 1).join('.'));

/**
 * SQL for a member of JSON text. An object may follow other text, as in a Lambda log line. A list is searched by index, as
 * alternating names and values (kcat), or as name-value objects (Kafka clients, Logs Insights). As with Kafka headers, the
 * last entry of a name wins.
 */
export function selectMember(json: string, name: string): string {
  const pointer = literal(toPointer(name));
  const items = `json_extract_string(${json}, '$[*]')`;
  const pairs = `list_filter(json_extract(${json}, '$[*]'),
    lambda item: COALESCE(item ->> 'key', item ->> 'name', item ->> 'field') = ${literal(name)})`;
  const position = `list_max(list_transform(${items}, lambda item, i: CASE WHEN i % 2 = 1 AND item = ${literal(name)} THEN i END))`;
  const object = `regexp_extract(${json}, ${literal(objectPattern)})`;
  return `CASE
    WHEN NOT json_valid(${json}) THEN CASE WHEN json_valid(${object}) THEN json_extract_string(${object}, ${pointer}) END
    WHEN starts_with(${json}, '[') THEN COALESCE(${items}[${position} + 1], ${pairs}[-1] ->> 'value', json_extract_string(${json}, ${pointer}))
    ELSE json_extract_string(${json}, ${pointer}) END`;
}

/** Pub/Sub and Kinesis encode payloads in base64, where an object starts with `ey` or `ew`. Either alphabet is read. */
function decodeObject(text: string): string {
  const padded = `translate(${text}, '-_', '+/') || repeat('=', (4 - strlen(${text}) % 4) % 4)`;
  return `CASE WHEN prefix(${text}, 'ey') OR prefix(${text}, 'ew') THEN COALESCE(TRY(decode(from_base64(${padded}))), ${text}) ELSE ${text} END`;
}

/**
 * Adds the column `alias` with the value at a dotted path. Names may contain dots themselves, so each prefix of the path is
 * looked up as a column and then inside every shorter prefix. This happens per row, because rows differ in shape.
 * @param selectColumn SQL for a top-level column as text, or undefined if there is none
 */
export function addPathColumn(
  relation: string,
  path: string,
  alias: string,
  selectColumn: (name: string) => string | undefined,
): string {
  const prefixes = listPrefixes(path);
  return prefixes.reduce((inner, prefix, index) => {
    const nested = prefixes
      .slice(0, index)
      .map((parent, level) => selectMember(`${alias}_${level}`, prefix.slice(parent.length + 1)));
    const values = [selectColumn(prefix) ?? 'CAST(NULL AS VARCHAR)', ...nested.toReversed()];
    const value = `COALESCE(${values.join(', ')})`;
    if (prefix === path) return addColumns(inner, [`${value} AS ${alias}`]);
    const parent = `${alias}_${index}`;
    return addColumns(inner, [`${value} AS ${parent}_raw`, `${decodeObject(`${parent}_raw`)} AS ${parent}`]);
  }, relation);
}
