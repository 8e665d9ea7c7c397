import { type Columns, listFields } from '../columns.ts';
import { InputError } from '../../../errors/input-error.ts';
import { quoteForShell } from '../../../errors/shell-word.ts';

/** One logfmt pair. DuckDB uses the same pattern. */
export const pairPattern = String.raw`(?:^|\s)([\w.@/-]+)=("(?:[^"\\]|\\.)*"|\S*)`;

const listPairs = (line: string): readonly RegExpMatchArray[] => [...line.matchAll(new RegExp(pairPattern, 'g'))];

/** Whether a JSON object follows other text, such as the pod name that kubectl prints. */
export const hasPrefixedObject = (line: string): boolean => /^[^{]+\{\s*"[^"]/.test(line.trimStart());

export const findPairValue = (line: string, name: string): string | undefined =>
  listPairs(line).find((pair) => pair[1] === name)?.[2];

/**
 * Whether the lines are logfmt, or JSON objects after a prefix. If the first line is neither and contains a CSV
 * delimiter, it may be a mistyped CSV header. The file then counts as a text log only if its records contain every
 * field that the user asked for.
 */
export function isTextLog(lines: readonly string[], columns: Columns): boolean {
  const isRecord = (line: string): boolean => hasPrefixedObject(line) || listPairs(line).length > 1;
  const filled = lines.filter((line) => line.trim() !== '');
  const [first = ''] = filled;
  const records = filled.filter(isRecord).join('\n');
  if (records === '') return false;
  // `_time` need not occur in the text: it is the name that the reader gives to the timestamp of the line itself.
  const isNamed = (name: string): boolean =>
    name === '_time' || records.includes(`"${name}"`) || records.includes(`${name}=`);
  return (
    isRecord(first) ||
    !/[,\t;|]/.test(first) ||
    listFields(columns, []).every(({ path }) => path !== '' && isNamed(path.split('.')[0] ?? ''))
  );
}

/** A time of day, followed by words that no CSV delimiter separates from it. A zone or AM/PM alone is part of the time. */
const timeInProse = /\d:\d\d:\d\d(?:,\d+)?[^\s,;|"]*(?: +[^\s,;|"]+){3}/;

/** Takes an ISO timestamp, and the word after `ID:`. */
const extraction = String.raw`s/.*([0-9-]{10}[ T][0-9:]{8}).*ID: ([^ ]+).*/time="\1" key=\2/p`;

/** @throws InputError with a command that extracts two fields, if the lines are messages for people to read. */
export function rejectFreeText(lines: readonly string[], file: string): void {
  const [first = ''] = lines.filter((line) => line.trim() !== '');
  const mayBeHeader = /[,\t;|]/.test(first) && !timeInProse.test(first);
  const timed = lines.filter((line) => /\d:\d\d:\d\d/.test(line));
  if (mayBeHeader || 2 * timed.filter((line) => timeInProse.test(line)).length <= timed.length) return;
  throw new InputError([
    {
      place: file,
      message: 'free-text logs are not supported',
      expected:
        'CSV with a header line, JSON, logfmt or Parquet; extract the key and the time with a pattern for your lines',
      example: `sed -nE ${quoteForShell(extraction)} FILE | dedup-planner observe - --key key --time time`,
    },
  ]);
}
