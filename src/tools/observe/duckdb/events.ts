import { InputError } from '../../../errors/input-error.ts';
import { type Columns, type DateOrder, describeMissingField } from '../columns.ts';
import { dialects, literal } from '../dialects.ts';
import { isPlausibleTime, listMissingMarkers } from '../event-values.ts';
import type { FileGroup } from '../files/prepare-files.ts';
import { selectMatches } from '../row-filter.ts';
import { recordStatus } from './record-status.ts';
import { openScan, type Scan, type ScanField } from './scan.ts';
import { listLiteral, type Session } from './session.ts';
import { addTimestamp, numericType, zoneNamesStatement } from './timestamps.ts';

/**
 * A relation with one row per record: `k` (key), `t` (epoch milliseconds), `raw_time`, `status`, and `p` and `o`
 * (partition, offset).
 */
export interface EventRelation {
  readonly relation: string;
  readonly notes: readonly string[];
}

const nilPrefix = '00000000';
const longestWord = Math.max(...listMissingMarkers().map((text) => (text.startsWith(nilPrefix) ? 0 : text.length)));

/** @param parts the number of fields that form the value */
function selectText({ column }: ScanField, parts = 1): string {
  const text = `CAST(${column} AS VARCHAR)`;
  // The first test spares ordinary keys the slower search of the list.
  return `CASE WHEN strlen(${text}) > ${longestWord} AND NOT prefix(${text}, '${nilPrefix}') THEN ${text}
    WHEN NOT list_contains(${listLiteral(listMissingMarkers(parts))}, lower(${text})) THEN ${text} END`;
}

/** A long number as a spreadsheet saves it. */
const roundedNumber = /^\d(?:[.,]\d{1,5})?E\+\d+$/i;

/** @throws InputError if a field is missing or its values are ambiguous. */
export async function selectEvents(
  session: Session,
  group: FileGroup,
  columns: Columns,
  zone: string | undefined,
): Promise<EventRelation> {
  const scan = await openScan(session, group, columns);
  const samples = await sampleFields(session, scan, group.name);
  for (const [{ flag }, values] of samples) {
    if (values.length === 0 || !values.every((value) => roundedNumber.test(value))) continue;
    const message = 'the column contains numbers that a spreadsheet has rounded, such as 1.76E+17';
    throw new InputError([{ place: `--${flag}`, message, expected: 'the original export' }]);
  }
  const fieldsFor = (wanted: ScanField['flag']): ScanField[] => scan.fields.filter(({ flag }) => flag === wanted);
  const join = (flag: ScanField['flag']): string =>
    fieldsFor(flag)
      .map((field, _, { length }) => selectText(field, length))
      .join(' || chr(31) || ') || 'NULL';
  const isTimeOfDay = (field: ScanField): boolean => /^\d\d?:\d\d/.test(samples.get(field)?.[0] ?? '');
  const timeFields = fieldsFor('time').toSorted((one, other) => Number(isTimeOfDay(one)) - Number(isTimeOfDay(other)));
  const timeSamples = timeFields.flatMap((field) => samples.get(field) ?? []);
  const time = selectTime(timeFields, timeSamples);
  const truncated = group.files.flatMap(({ truncatedTime }) => truncatedTime ?? []);
  const isTruncated = truncated.length === 0 ? 'false' : `list_contains(${listLiteral(truncated)}, raw_time)`;
  const selectFiltered = (path: string): string =>
    `CAST(${fieldsFor('where').find((field) => field.path === path)?.column} AS VARCHAR)`;
  const matches = selectMatches(columns.where ?? [], selectFiltered, dialects.duckdb);
  const raw = `(SELECT is_malformed, ${matches} AS is_match, ${join('key')} AS k, ${time.sql} AS raw_time, ${join('partition')} AS p, ${join('offset')} AS o FROM ${scan.relation})`;
  const hasNumericDates = timeSamples.some((text) => numericDate.test(text));
  const dateOrder = hasNumericDates ? await inferDateOrder(session, raw, columns.dateOrder) : columns.dateOrder;
  await session.query(zoneNamesStatement);
  const relation = `(SELECT k, t, p, o, raw_time, CAST(CASE
      WHEN is_malformed THEN ${recordStatus.malformed}
      WHEN NOT is_match THEN ${recordStatus.filtered}
      WHEN k IS NULL THEN ${recordStatus.noKey}
      WHEN time_status = ${recordStatus.ambiguousZone} THEN time_status
      WHEN NOT ${isPlausibleTime('t')} THEN ${recordStatus.implausibleTime}
      WHEN ${isTruncated} THEN ${recordStatus.malformed}
      WHEN t IS NULL THEN ${recordStatus.noTime}
      ELSE time_status END AS UTINYINT) AS status
    FROM ${addTimestamp(raw, time.type, { zone, dateOrder })})`;
  const dateNotes = hasNumericDates && dateOrder ? [`Dates were read with the ${firstParts[dateOrder]} first.`] : [];
  return { relation, notes: [...scan.notes, ...dateNotes] };
}

/** The first values of each field, however far into the files they are. */
async function sampleFields(
  session: Session,
  scan: Scan,
  source: string,
): Promise<ReadonlyMap<ScanField, readonly string[]>> {
  const samples = new Map<ScanField, readonly string[]>();
  for (const field of scan.fields) {
    const sql = `FROM (SELECT ${selectText(field)} AS value FROM ${scan.relation}) WHERE value IS NOT NULL LIMIT 100`;
    samples.set(field, field.path === '' ? [] : (await session.query(sql)).map((row) => String(row['value'])));
  }
  const empty = scan.fields.filter((field) => samples.get(field)?.length === 0);
  const known = empty.length === 0 ? [] : await scan.listPaths();
  // A column that exists but has no values shows up in the count of skipped records.
  const missing = known.length === 0 ? [] : empty.filter(({ path }) => !known.includes(path));
  if (missing.length > 0) throw new InputError(missing.map((field) => describeMissingField(field, known, source)));
  return samples;
}

function selectTime(
  fields: readonly ScanField[],
  samples: readonly string[],
): { readonly sql: string; readonly type: string } {
  const [field] = fields;
  if (field === undefined || fields.length > 1)
    return { sql: fields.map((each) => selectText(each)).join(` || ' ' || `), type: 'VARCHAR' };
  const reject = (message: string): InputError =>
    new InputError([
      {
        place: '--time',
        message,
        expected: 'a timestamp column, or a date column and a time column',
        example: "--time 'date,time'",
      },
    ]);
  const areAll = (pattern: RegExp): boolean => samples.length > 0 && samples.every((text) => pattern.test(text));
  if (areAll(/^\d+[-/.]\d+[-/.]\d+$/)) throw reject('the column has dates without a time of day');
  if (areAll(/^\d\d?:\d\d[\d:.,]*(?: ?[AP]M|Z)?$/)) throw reject('the column has times of day without a date');
  if (!/^(?:VARCHAR|TIMESTAMP[\w ]*)$/.test(field.type) && !numericType.test(field.type))
    throw reject(`unsupported column type ${field.type}`);
  return { sql: field.column, type: field.type };
}

const numericDate = /^(\d\d?)([-/.]) ?(\d\d?)[-/.] ?(\d{4}|\d\d)\b/;

const firstParts = { dmy: 'day', mdy: 'month', ymd: 'year' } as const;

/**
 * A number above 12 anywhere in the column settles the order of day and month. Dotted dates are day-first, unless their
 * last number changes more often than their first, as in 26.09.14 and 26.09.15.
 */
async function inferDateOrder(session: Session, relation: string, stated: DateOrder | undefined): Promise<DateOrder> {
  const part = (group: number): string =>
    `NULLIF(regexp_extract(raw_time, ${literal(numericDate.source)}, ${group}), '')`;
  // With a two-digit year, 26/12/03 could also start with the year.
  const [found = {}] = await session.query(`SELECT
    bool_or(CAST(${part(1)} AS INTEGER) > 12 AND length(${part(4)}) = 4) AS day_first,
    bool_or(${part(2)} = '.') AND COUNT(DISTINCT ${part(4)}) <= COUNT(DISTINCT ${part(1)}) AS dotted,
    bool_or(CAST(${part(3)} AS INTEGER) > 12) AS month_first, bool_or(length(${part(4)}) = 4) AS year_last FROM ${relation}`);
  const [isDayFirst, isMonthFirst] = [found['day_first'] === true, found['month_first'] === true];
  const isYearLast = found['year_last'] === true;
  if (stated !== undefined) {
    const endsWithYear = stated === 'ymd' && isYearLast;
    if (!endsWithYear && !(stated === 'mdy' ? isDayFirst : isMonthFirst)) return stated;
    const message = `with ${stated}, some dates have ${endsWithYear ? 'a day of four digits' : 'a month above 12'}`;
    throw new InputError([{ place: '--date-order', message, expected: 'the order that all dates in the log use' }]);
  }
  if ((isDayFirst || found['dotted'] === true) !== isMonthFirst) return isMonthFirst ? 'mdy' : 'dmy';
  throw new InputError([
    {
      place: '--time',
      message: isYearLast
        ? 'the dates are ambiguous: 01/02/2026 can be in January or in February'
        : 'the dates are ambiguous: 26/09/14 can be in 2026 or in 2014',
      expected:
        '--date-order mdy (month first), dmy (day first) or ymd (year first), or ISO 8601 timestamps such as 2026-11-01T10:00:00Z',
      example: `--date-order ${isYearLast ? 'mdy' : 'ymd'}`,
    },
  ]);
}
