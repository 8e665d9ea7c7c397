import type { DateOrder } from '../columns.ts';
import { literal } from '../dialects.ts';
import { convertEpoch } from '../event-values.ts';
import { recordStatus } from './record-status.ts';
import { addColumns, listLiteral } from './session.ts';
import { knownAbbreviations, resolveAbbreviations } from './zone-abbreviations.ts';

export interface TimeOptions {
  /** Time zone for timestamps without a UTC offset. */
  readonly zone: string | undefined;
  /** The order of day, month and year in dates such as 03/12/2026. Such dates are unreadable without it. */
  readonly dateOrder?: DateOrder | undefined;
}

export const numericType = /^U?(?:TINY|SMALL|BIG|HUGE)?INT(?:EGER)?$|^(?:DOUBLE|DECIMAL.*)$/;

/**
 * DuckDB fails the whole query on an unknown zone, so names are looked up first. Its short names are abbreviations.
 * A subquery in place of the variable would become a join, which loses the order of the records.
 */
export const zoneNamesStatement = `SET VARIABLE zone_names =
  (SELECT MAP(list(upper(name)), list(name)) FROM pg_timezone_names() WHERE length(name) > 4)`;

/**
 * Parses the column `raw_time` into `t` (epoch milliseconds, or NULL) and `time_status`. The session must have run
 * `zoneNamesStatement`.
 */
export function addTimestamp(relation: string, type: string, options: TimeOptions): string {
  const { zone } = options;
  if (type === 'TIMESTAMP WITH TIME ZONE')
    return addColumns(relation, [`epoch_ms(raw_time) AS t, ${recordStatus.zoned} AS time_status`]);
  if (type.startsWith('TIMESTAMP')) {
    return addColumns(relation, [
      `${convertLocal('CAST(raw_time AS TIMESTAMP)', zone)} AS t, ${recordStatus.local} AS time_status`,
    ]);
  }
  if (numericType.test(type)) {
    return addColumns(relation, [
      'CAST(raw_time AS DOUBLE) AS number',
      `${numberStatus} AS time_status`,
      `${convertNumber(zone)} AS t`,
    ]);
  }
  return addColumns(relation, parseText(options));
}

const convertLocal = (timestamp: string, zone = 'UTC'): string =>
  zone === 'UTC' ? `epoch_ms(${timestamp})` : `epoch_ms(timezone(${literal(zone)}, ${timestamp}))`;

/** Compact dates (20261203100000) and .NET ticks lie in ranges that no plausible epoch time does. */
const numberStatus = `CASE
  WHEN number < 1e11 THEN ${recordStatus.seconds}
  WHEN number BETWEEN 2e11 AND 2.1e11 OR number BETWEEN 2e13 AND 2.1e13 OR number BETWEEN 2e16 AND 2.1e16 THEN ${recordStatus.local}
  WHEN number < 1e14 THEN ${recordStatus.milliseconds}
  WHEN number < 1e17 THEN ${recordStatus.microseconds}
  WHEN number BETWEEN 6.3e17 AND 6.7e17 THEN ${recordStatus.ticks}
  ELSE ${recordStatus.nanoseconds} END`;

const millisecondsFromYearOneToEpoch = 62_135_596_800_000;

function convertNumber(zone: string | undefined): string {
  const compact = `try_strptime(rpad(replace(CAST(raw_time AS VARCHAR), '.', ''), 17, '0'), '%Y%m%d%H%M%S%g')`;
  return `CASE time_status
    WHEN ${recordStatus.local} THEN ${convertLocal(compact, zone)}
    WHEN ${recordStatus.ticks} THEN TRY_CAST(raw_time AS BIGINT) // 10000 - ${millisecondsFromYearOneToEpoch}
    ELSE TRY_CAST(${convertEpoch('number')} AS BIGINT) END`;
}

/** Scientific notation is accepted only with enough digits to resolve seconds. */
const numberPattern = String.raw`-?\d+(\.\d+)?|\d\.\d{9,}[eE]\+?\d+`;
const groupedNumberPattern = String.raw`\d{1,3}([, .\x{a0}\x{202f}]\d{3}){3,}`;
const isoPattern = String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?`;

/** Splits a timestamp at its time of day. Unix `date` and Java print the year last. */
const partsPattern = String.raw`(?i)^\[?(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?(.+?)(?:T|[ ,@:_]+|,? at )(\d\d?:\d\d)(?:(:\d\d)(?:[.,:](\d+))?)? ?([AP]M\b|[AP]\. ?M\.)? ?([A-Z+-].*?)??( \d{4})?\]?$`;
/** A single plain space does not match, because each replacement costs a search. */
const unusualSpacePattern = String.raw`[\s\x{a0}\x{202f}]{2,}|[\t\n\f\r\x{a0}\x{202f}]`;
const basicIsoPattern = String.raw`^(\d{8})[T _-](\d\d)(\d\d)(\d\d)`;
/** Oracle, Db2 and some Nordic locales write the time of day with dots. A date must precede it. */
const dottedClockPattern = String.raw`(\d)[.,]?(?: klo| kl\.)?[ T-](\d\d?)\.(\d\d)\.(\d\d)\b`;
const offsetPattern = String.raw`^(?:GMT|UTC)? ?([+-])(\d\d?):?(\d\d)?(?:$|[ \[])`;

/** Punctuation in a date is normalized to slashes first. */
const dateFormats = ['%d/%b/%y', '%b/%d/%Y', '%B/%d/%Y', '%d/%b/%Y', '%d/%B/%Y', '%Y/%b/%d', '%Y%m%d'];

/** The formats that depend on the date order. They are tried first. */
const orderedFormats: Readonly<Record<DateOrder, readonly string[]>> = {
  dmy: ['%d/%m/%y', '%d/%m/%Y'],
  mdy: ['%m/%d/%y', '%m/%d/%Y'],
  ymd: ['%y/%m/%d', '%y/%b/%d'],
};

/**
 * Plain ISO 8601 takes a fast path. Zones are applied here rather than by a cast to TIMESTAMPTZ, which reads BST as
 * Bangladesh time and carries one row's zone over to the next row.
 */
function parseText({ zone, dateOrder }: TimeOptions): readonly string[] {
  const matches = (pattern: string): string => `regexp_full_match(raw_time, '${pattern}')`;
  const spaced = `trim(regexp_replace(raw_time, '${unusualSpacePattern}', ' ', 'g'))`;
  const normalized = [basicIsoPattern, dottedClockPattern].reduce(
    (text, pattern) => String.raw`regexp_replace(${text}, '${pattern}', '\1 \2:\3:\4')`,
    spaced,
  );
  const formats = [...(dateOrder === undefined ? [] : orderedFormats[dateOrder]), ...dateFormats];
  const abbreviations = resolveAbbreviations(zone).map(([name, hours]) => `'${name}': ${hours * 60}`);
  const offsetPart = (group: number): string => `regexp_extract(zone_text, '${offsetPattern}', ${group})`;
  const isAbbreviation = `regexp_full_match(zone_text, '[A-Z]{2,4}T')`;
  const isLocalAbbreviation =
    zone === undefined
      ? 'false'
      : `${isAbbreviation} AND NOT list_contains(${listLiteral(knownAbbreviations)}, zone_text)`;
  return [
    String.raw`CASE WHEN suffix(raw_time, 'Z') AND ${matches(`${isoPattern}Z`)} THEN 'utc' WHEN ${matches(numberPattern)} THEN 'number'
      WHEN ${matches(isoPattern)} THEN 'local' WHEN ${matches(String.raw`${isoPattern}[+-]\d\d(:?\d\d)?`)} THEN 'offset'
      WHEN ${matches(groupedNumberPattern)} THEN 'grouped' WHEN ${matches(String.raw`\d{10},\d+`)} THEN 'comma' ELSE 'other' END AS notation`,
    String.raw`TRY_CAST(CASE notation WHEN 'number' THEN raw_time WHEN 'comma' THEN replace(raw_time, ',', '.')
      WHEN 'grouped' THEN regexp_replace(raw_time, '\D', '', 'g') END AS DOUBLE) AS number,
      regexp_extract(CASE WHEN notation = 'other' THEN ${normalized} END, '${partsPattern}',
        ['date', 'clock', 'seconds', 'fraction', 'meridiem', 'zone', 'year']) AS parts`,
    String.raw`rtrim(regexp_replace(regexp_replace(parts.date || parts.year, '(\d)(?:st|nd|rd|th)|(sep)t\b', '\1\2', 'gi'), '[ ,./-]+', '/', 'g'), '/') AS date_text,
      parts.clock || rpad(':' || parts.seconds[2:], 3, '0') || '.' || rpad(parts.fraction, 3, '0') || upper(translate(parts.meridiem, '. ', '')) AS clock_text,
      split_part(parts.zone, '[', 1) AS zone_text`,
    String.raw`CASE WHEN notation IN ('utc', 'local') THEN TRY_CAST(raw_time AS TIMESTAMP) WHEN notation = 'other' THEN
        CAST(CASE WHEN regexp_matches(date_text, '^\d{4}/\d') THEN try_strptime(date_text, '%Y/%m/%d')
          ELSE try_strptime(date_text, ${listLiteral(formats)}) END AS DATE)
        + CAST(try_strptime(clock_text, ['%H:%M:%S.%g', '%I:%M:%S.%g%p']) AS TIME) END AS wall_clock,
      CASE WHEN zone_text <> '' THEN COALESCE(MAP {${abbreviations.join(', ')}}[upper(zone_text)],
        TRY_CAST(${offsetPart(1)} || '1' AS INTEGER) * (TRY_CAST(NULLIF(${offsetPart(2)}, '') AS INTEGER) * 60 + TRY_CAST('0' || ${offsetPart(3)} AS INTEGER))) END AS offset_minutes`,
    `CASE WHEN notation IN ('utc', 'offset') OR offset_minutes IS NOT NULL THEN ${recordStatus.zoned}
      WHEN number IS NOT NULL THEN ${numberStatus}
      WHEN notation = 'local' OR zone_text = '' OR ${isLocalAbbreviation} THEN ${recordStatus.local}
      WHEN wall_clock IS NOT NULL AND ${isAbbreviation} THEN ${recordStatus.ambiguousZone}
      ELSE ${recordStatus.zoned} END AS time_status`,
    `CASE WHEN notation = 'utc' THEN epoch_ms(wall_clock)
      WHEN notation = 'offset' THEN epoch_ms(TRY_CAST(raw_time AS TIMESTAMPTZ))
      WHEN number IS NOT NULL THEN ${convertNumber(zone)}
      WHEN offset_minutes IS NOT NULL THEN epoch_ms(wall_clock) - offset_minutes * 60000
      WHEN time_status = ${recordStatus.local} THEN ${convertLocal('wall_clock', zone)}
      WHEN zone_text <> '' THEN epoch_ms(timezone(getvariable('zone_names')[upper(zone_text)], wall_clock)) END AS t`,
  ];
}
