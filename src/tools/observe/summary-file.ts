import { CsvError, parse } from 'csv-parse/sync';
import { InputError } from '../../errors/input-error.ts';
import { NoSummary, type Summary, summaryColumns, buildSummary, type SummaryRow } from './summary.ts';

/** How SQL clients print NULL, in lower case. */
const nullMarkers = new Set(['', 'null', '\\n', '<null>', 'none']);

/**
 * Parses the saved result of the query that `observe --sql` prints. The file is JSON, or CSV with any common separator
 * and an optional header.
 * @throws InputError if the file has another format or the result is incomplete.
 */
export function readSummary(file: string, text: string): Summary {
  try {
    return buildSummary(parseRows(text));
  } catch (error) {
    if (!(error instanceof NoSummary) && !(error instanceof SyntaxError) && !(error instanceof CsvError)) throw error;
    const message = error instanceof NoSummary ? error.message : 'the file is neither CSV nor JSON';
    throw new InputError([
      {
        place: `--summary ${file}`,
        message: `invalid summary: ${message}`,
        expected: 'the complete result of the --sql query, as CSV or JSON',
        example: 'psql --csv -f query.sql > summary.csv',
      },
    ]);
  }
}

function parseRows(text: string): readonly SummaryRow[] {
  const start = text.trimStart().slice(0, 1);
  if (start === '[' || start === '{') return parseJsonRows(text);
  // Clients may print a banner above the header, or no header at all.
  const lines = text.trimStart().split(/\r\n?|\n/);
  const rows = lines.slice(
    Math.max(
      0,
      lines.findIndex((line) => /\bpart\b/i.test(line) && /\bslot\b/i.test(line)),
    ),
  );
  const delimiter = [',', '\t', ';', '|'].find((separator) => rows[0]?.includes(separator)) ?? ',';
  const records: string[][] = parse(rows.join('\n'), {
    delimiter,
    bom: true,
    relax_column_count: true,
    skip_empty_lines: true,
    trim: true,
  });
  const header = records[0]?.map((word) => word.toLowerCase()) ?? [];
  const hasHeader = header.includes('part') && header.includes('slot');
  const names: readonly string[] = hasHeader ? header : summaryColumns;
  return records.slice(hasHeader ? 1 : 0).map((record) => buildRow((column) => record[names.indexOf(column)]));
}

/** Accepts a JSON array of rows, an object with the rows under `data` (ClickHouse), or one JSON row per line. */
function parseJsonRows(text: string): readonly SummaryRow[] {
  const [first = ''] = text.trimStart().split('\n', 1);
  const json: unknown = /^\{.*\}\s*$/.test(first)
    ? text
        .split('\n')
        .filter((line) => line.trim() !== '')
        .map((line): unknown => JSON.parse(line))
    : JSON.parse(text);
  const parsed = typeof json === 'object' && json !== null && 'data' in json ? json.data : json;
  if (!Array.isArray(parsed)) throw new NoSummary('the JSON is not an array of rows');
  return parsed.map((row: unknown) => {
    if (typeof row !== 'object' || row === null) throw new NoSummary('the JSON is not an array of rows');
    const values = new Map(Object.entries(row).map(([name, value]) => [name.toLowerCase(), value as unknown]));
    return buildRow((column) => values.get(column));
  });
}

function buildRow(valueOf: (column: string) => unknown): SummaryRow {
  const entries = summaryColumns.map((column): [string, unknown] => {
    const value = valueOf(column) ?? null;
    return [column, typeof value === 'string' && nullMarkers.has(value.toLowerCase()) ? null : value];
  });
  return Object.fromEntries(entries);
}
