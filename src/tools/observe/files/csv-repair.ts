import { parse } from 'csv-parse/sync';
import { stringify } from 'csv-stringify/sync';
import { type CsvLayout, isUsableRecord, parseRecord, separatorLine } from './csv-layout.ts';
import { maxRecordBytes } from './file-content.ts';

/** Receives each skipped line with its 1-based number. */
export type SkipListener = (reason: 'preamble' | 'malformed', line: number) => void;

/**
 * Rewrites irregular CSV as strict RFC 4180. DuckDB's lenient modes are no substitute: after an unbalanced quote they drop
 * lines without reporting them.
 */
export async function* repairCsv(
  batches: AsyncIterable<readonly string[]>,
  layout: CsvLayout,
  onSkip: SkipListener,
): AsyncIterable<string> {
  const { delimiter, names, used } = layout;
  const collector = new RecordCollector(layout, onSkip);
  const keepUsed = (cells: readonly string[]): unknown[] =>
    names.map((_, index) => (used.includes(index) ? cells[index] : ''));
  const drain = (): string => stringify(collector.records.splice(0).map(keepUsed), { delimiter });
  yield stringify([[...names]], { delimiter });
  for await (const lines of batches) {
    const parsed = parseQuotedLines(lines, delimiter);
    for (const line of lines) collector.addLine(line, parsed.get(line));
    yield drain();
  }
  collector.splitPending();
  yield drain();
}

const hasBalancedQuotes = (line: string): boolean => line.split('"').length % 2 === 1;

/** Setting up a parser costs more than parsing a line, so a batch is parsed at once. Empty if any line is invalid. */
function parseQuotedLines(
  lines: readonly string[],
  delimiter: string,
): ReadonlyMap<string, readonly string[] | undefined> {
  const quoted = lines.filter((line) => line.includes('"') && hasBalancedQuotes(line));
  const records: string[][] = parse(quoted.join('\n'), {
    delimiter,
    relax_column_count: true,
    skip_records_with_error: true,
  });
  return new Map(records.length === quoted.length ? quoted.map((line, index) => [line, records[index]]) : []);
}

/** Groups lines into records, so that a broken quote costs one line rather than the rest of the file. */
class RecordCollector {
  readonly records: (readonly string[])[] = [];
  readonly #layout: CsvLayout;
  readonly #onSkip: SkipListener;
  #lineNumber = 0;
  /** The lines since a quoted cell was left open. */
  #pending: { readonly start: number; readonly lines: string[]; length: number } | undefined;

  constructor(layout: CsvLayout, onSkip: SkipListener) {
    this.#layout = layout;
    this.#onSkip = onSkip;
  }

  addLine(line: string, parsed: readonly string[] | undefined): void {
    const { headerLine, delimiter } = this.#layout;
    const number = ++this.#lineNumber;
    if (number <= headerLine && line.trim() !== '' && !separatorLine.test(line)) this.#onSkip('preamble', number);
    if (number <= headerLine + 1 || this.#continuePending(line) || line.trim() === '') return;
    const cells = parsed ?? parseRecord(line, delimiter);
    if (cells === undefined) this.#pending = { start: number, lines: [line], length: line.length };
    else this.#addRecord(cells, number);
  }

  /** Gives up on an open quote and reads the lines after it one by one. */
  splitPending(): void {
    const { start = 0, lines = [] } = this.#pending ?? {};
    this.#pending = undefined;
    for (const [index, line] of lines.entries()) {
      if (line.trim() !== '') this.#addRecord(parseRecord(line, this.#layout.delimiter), start + index);
    }
  }

  /** Returns whether the line belongs to the pending record. */
  #continuePending(line: string): boolean {
    const pending = this.#pending;
    if (pending === undefined) return false;
    if (hasBalancedQuotes(line) && pending.length < maxRecordBytes) {
      pending.lines.push(line);
      pending.length += line.length + 1;
      return true;
    }
    const cells = parseRecord([...pending.lines, line].join('\n'), this.#layout.delimiter, false);
    if (cells === undefined || !isUsableRecord(cells, this.#layout)) {
      this.splitPending();
      return false;
    }
    this.records.push(cells);
    this.#pending = undefined;
    return true;
  }

  #addRecord(cells: readonly string[] | undefined, line: number): void {
    if (cells !== undefined && isUsableRecord(cells, this.#layout)) this.records.push(cells);
    else this.#onSkip('malformed', line);
  }
}
