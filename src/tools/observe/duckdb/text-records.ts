import { literal } from '../dialects.ts';
import { maxRecordBytes } from '../files/file-content.ts';
import { pairPattern } from '../files/text-log.ts';
import { objectPattern } from './field-paths.ts';
import { addColumns } from './session.ts';

const timePattern = String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z| ?[+-]\d\d:?\d\d)?`;

/**
 * A relation with one object `json` per line of a text log. Its members are those of the line's JSON object, its logfmt
 * pairs, and `_time`: the first timestamp outside the object. A line without an object or pairs gives NULL.
 */
export function selectTextRecords(source: string): string {
  // The delimiter is one that text does not contain, so that each line is one cell.
  const lines = `(FROM read_csv(${source}, auto_detect = false, header = false, columns = {line: 'VARCHAR'},
    delim = ${literal('\u001E\u001F')}, quote = '', escape = '', strict_mode = false,
    max_line_size = ${maxRecordBytes}, buffer_size = ${maxRecordBytes}) WHERE trim(line) <> '')`;
  const value = `CASE WHEN prefix(pair_values[i], '"') AND json_valid(pair_values[i]) THEN pair_values[i]
    ELSE CAST(to_json(trim(pair_values[i], '"')) AS VARCHAR) END`;
  const parsed = addColumns(lines, [
    `regexp_extract(line, ${literal(objectPattern)}) AS candidate`,
    `CASE WHEN json_valid(candidate) THEN candidate END AS object`,
    `CASE WHEN object IS NULL THEN line ELSE replace(line, object, '') END AS rest`,
    `regexp_extract_all(rest, ${literal(pairPattern)}, 1) AS pair_names,
      regexp_extract_all(rest, ${literal(pairPattern)}, 2) AS pair_values`,
    `NULLIF(array_to_string(list_transform(pair_names, lambda name, i: '"' || name || '":' || ${value}), ','), '') AS pairs,
      '"_time":"' || NULLIF(regexp_extract(rest, ${literal(timePattern)}), '') || '"' AS line_time`,
  ]);
  return `(SELECT CASE WHEN COALESCE(object, pairs) IS NOT NULL
    THEN '{' || concat_ws(',', object[2:-2], pairs, line_time) || '}' END AS json FROM ${parsed})`;
}
