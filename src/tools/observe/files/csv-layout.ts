import { CsvError, parse } from 'csv-parse/sync';
import { InputError } from '../../../errors/input-error.ts';
import { type Columns, describeMissingField, findRootColumn, listFields } from '../columns.ts';
import { listJsonPaths } from './json-layout.ts';

export interface CsvLayout {
  readonly format: 'csv';
  readonly delimiter: string;
  readonly names: readonly string[];
  /** Indexes of the columns that are read. */
  readonly used: readonly number[];
  /** Index of the header line. */
  readonly headerLine: number;
}

/** Excel's way to declare the delimiter. */
export const separatorLine = /^"?sep=(.)"?\s*$/i;

const delimiters = [',', '\t', ';', '|'];
const maxPreambleLines = 50;

/**
 * Parses one record; undefined if its quotes are invalid.
 * @param isLenient allows quotes inside unquoted cells
 */
export function parseRecord(text: string, delimiter: string, isLenient = true): readonly string[] | undefined {
  if (!text.includes('"')) return text.split(delimiter);
  try {
    const records: string[][] = parse(text, { delimiter, relax_quotes: isLenient, ltrim: delimiter !== '\t' });
    return records.length === 1 ? records[0] : undefined;
  } catch (error) {
    if (error instanceof CsvError) return undefined;
    throw error;
  }
}

/**
 * Finds the header: the first line that, split by a common delimiter, has all requested columns.
 * @throws InputError that lists the available columns if there is no such line.
 */
export function detectCsvLayout(lines: readonly string[], columns: Columns, file: string): CsvLayout {
  const declared = separatorLine.exec(lines[0] ?? '')?.[1];
  const candidates: CsvLayout[] = [];
  for (const [headerLine, line] of lines.slice(0, maxPreambleLines).entries()) {
    if (separatorLine.test(line)) continue;
    for (const delimiter of declared === undefined ? delimiters : [declared]) {
      const names = matchCase(
        (parseRecord(line, delimiter) ?? []).map((name) => name.trim()),
        columns,
      );
      const roots = listFields(columns, names).map(({ path }) => findRootColumn(path, names));
      const used = names.flatMap((name, index) => (roots.includes(name) ? [index] : []));
      const layout: CsvLayout = { format: 'csv', delimiter, names, used, headerLine };
      if (!roots.includes(undefined)) return checkUniqueNames(layout, file);
      candidates.push(layout);
    }
  }
  const header = guessHeader(candidates);
  const names = header?.names ?? [];
  const firstRow = header === undefined ? [] : parseFirstRow(lines, header);
  const nested = firstRow.flatMap((cell, index) => listJsonPaths(cell).map((path) => `${names[index]}.${path}`));
  const missing = listFields(columns, names).filter(({ path }) => findRootColumn(path, names) === undefined);
  const faults = missing.map((field) => describeMissingField(field, [...names, ...nested], file));
  // What looks like a header may be a title, so the limit is named unless a name was only left out or mistyped.
  const isAbsent = faults.every(({ given, suggestion }) => given !== undefined && suggestion === undefined);
  const mayBeBelow = lines.length > maxPreambleLines && (header === undefined || isAbsent);
  const details = [`Only the first ${maxPreambleLines} lines are searched for the header.`];
  throw new InputError(faults.map((fault, index) => (mayBeBelow && index === 0 ? { ...fault, details } : fault)));
}

/** Some warehouses export names in upper case. Without an exact match, a name takes the spelling that was requested. */
function matchCase(names: readonly string[], columns: Columns): readonly string[] {
  const unmatched = listFields(columns, names).filter(({ path }) => findRootColumn(path, names) === undefined);
  return names.map((name) => {
    const field = unmatched.find(({ path }) => findRootColumn(path.toLowerCase(), [name.toLowerCase()]) !== undefined);
    return field?.path.slice(0, name.length) ?? name;
  });
}

function parseFirstRow(lines: readonly string[], { headerLine, delimiter }: CsvLayout): readonly string[] {
  const rows: string[][] = parse(lines.slice(headerLine + 1).join('\n'), {
    delimiter,
    to: 1,
    skip_records_with_error: true,
  });
  return rows[0] ?? [];
}

function checkUniqueNames(layout: CsvLayout, file: string): CsvLayout {
  const { names, used, headerLine } = layout;
  const repeated = names.find((name, index) => used.includes(index) && names.indexOf(name) !== index);
  if (repeated === undefined) return layout;
  const message = `column "${repeated}" appears more than once in the header`;
  throw new InputError([{ place: `${file}:${headerLine + 1}`, message, expected: 'unique column names' }]);
}

/** A line with a timestamp or JSON is data. It is never listed as column names, because keys must not be printed. */
function guessHeader(candidates: readonly CsvLayout[]): CsvLayout | undefined {
  const isData = ({ names }: CsvLayout): boolean =>
    names.some((name) => /\d:\d\d|\d{8}|\d[-/.]\d+[-/.]\d|[{}]/.test(name));
  const countNames = ({ names }: CsvLayout): number => names.filter((name) => name !== '').length;
  const split = candidates.filter((candidate) => countNames(candidate) > 1);
  const firstData = split.find(isData)?.headerLine ?? 1;
  return split
    .filter(({ headerLine }) => headerLine < firstData)
    .toSorted((one, other) => countNames(other) - countNames(one))[0];
}

/** Whether the requested columns of a record can be trusted, even if it has too few or too many cells. */
export function isUsableRecord(cells: readonly string[], { names, used }: CsvLayout): boolean {
  const needed = Math.max(...used) + 1;
  if (cells.length < needed) return false;
  // An unquoted delimiter shifts all later cells, which is harmless only if the requested columns come first.
  const areLeading = needed === used.length && needed < names.length;
  return areLeading || cells.slice(names.length).every((cell) => cell.trim() === '');
}
