/**
 * The parts of the query of `observe` that differ between SQL engines. Unless noted otherwise, each function takes SQL
 * expressions and returns one.
 */
export interface QueryDialect {
  readonly name: string;
  /** The identifier quote character. */
  readonly quote: '"' | '`';
  /** Quotes inside identifiers are escaped with a backslash instead of being doubled. */
  readonly escapes?: true;
  /** Names that were created without quotes are stored in capitals. */
  readonly folds?: 'upper';
  /** Quotes a plain string as a literal, in engines where a backslash can be an escape character. */
  readonly literal?: (text: string) => string;
  /** The name of the double-precision type. */
  readonly double: string;
  /** Casts a value to text. */
  readonly text: (expression: string) => string;
  /** The 64-bit integer type, if it is not BIGINT. */
  readonly bigint?: string;
  /** Converts numeric text to a double, if CAST cannot be used. */
  readonly number?: (text: string) => string;
  /** The expression for a column name, if it is not simply the quoted name. */
  readonly column?: (name: string) => string;
  /**
   * Epoch milliseconds of a timestamp column, which is passed both cast to `text` and as its raw `value`. The column
   * type is unknown when a query is printed, so the expression must also compile for a numeric column. Most engines
   * allow that only with `text`.
   */
  readonly milliseconds: (text: string, value: string) => string;
  /** The ASCII unit separator, which joins a composite key, if it is not CHR(31). */
  readonly separator?: string;
  /** The length of a text in bytes. */
  readonly bytes: (text: string) => string;
  /** Tests a text against a regular expression, which is passed unquoted. */
  readonly matches: (text: string, pattern: string) => string;
  /** A non-negative integer hash, used to sample keys. */
  readonly hash: (text: string) => string;
  /**
   * Replaces LAG (negative `distance`) and LEAD over the event time `t`, partitioned by the key `k`. `orderBy` is the
   * ORDER BY list.
   */
  readonly neighbour?: (distance: number, orderBy: string) => string;
  /** Makes a text sort by its bytes, in engines whose default collation may not. */
  readonly byBytes?: (text: string) => string;
  /** Clauses appended to the query. */
  readonly settings?: readonly string[];
}

const cast = (type: string) => (expression: string) => `CAST(${expression} AS ${type})`;

const matches = (name: string) => (text: string, pattern: string) => `${name}(${text}, '${pattern}')`;

/** A standard SQL string literal. */
export const literal = (text: string): string => `'${text.replaceAll("'", "''")}'`;

const backslashLiteral = (text: string): string => `'${text.replaceAll(/['\\]/g, String.raw`\$&`)}'`;

/** Matches a timestamp with a time zone or UTC offset. Any other is read as UTC, not in the session's time zone. */
const zonePattern = '^.*:[0-9.]+ ?[A-Z+-].*$';

/** Every engine whose query can be printed, by the name that `--sql` takes. */
export const dialects = {
  trino: {
    name: 'Trino',
    quote: '"',
    double: 'DOUBLE',
    text: cast('VARCHAR'),
    // Epoch seconds in a double are accurate to a quarter of a microsecond. Adding half a microsecond keeps FLOOR from
    // returning the previous millisecond.
    milliseconds: (text) =>
      `FLOOR(TO_UNIXTIME(COALESCE(TRY_CAST(${text} AS TIMESTAMP(6) WITH TIME ZONE), TRY(FROM_ISO8601_TIMESTAMP(${text})))) * 1000 + 0.0005)`,
    bytes: (text) => `LENGTH(TO_UTF8(${text}))`,
    matches: matches('REGEXP_LIKE'),
    hash: (text) => `ABS(FROM_BIG_ENDIAN_64(XXHASH64(TO_UTF8(${text}))) % 1000003)`,
  },
  spark: {
    name: 'Spark',
    literal: backslashLiteral,
    quote: '`',
    double: 'DOUBLE',
    text: cast('STRING'),
    milliseconds: (_text, value) => `UNIX_MILLIS(TRY_CAST(${value} AS TIMESTAMP))`,
    bytes: (text) => `OCTET_LENGTH(${text})`,
    matches: (text, pattern) => `${text} RLIKE '${pattern}'`,
    hash: (text) => `ABS(XXHASH64(${text}) % 1000003)`,
  },
  bigquery: {
    name: 'BigQuery',
    literal: backslashLiteral,
    quote: '`',
    escapes: true,
    double: 'FLOAT64',
    bigint: 'INT64',
    text: cast('STRING'),
    milliseconds: (text) => `UNIX_MILLIS(SAFE_CAST(${text} AS TIMESTAMP))`,
    bytes: (text) => `BYTE_LENGTH(${text})`,
    matches: matches('REGEXP_CONTAINS'),
    hash: (text) => `ABS(MOD(FARM_FINGERPRINT(${text}), 1000003))`,
  },
  snowflake: {
    name: 'Snowflake',
    literal: backslashLiteral,
    quote: '"',
    folds: 'upper',
    double: 'DOUBLE',
    text: cast('VARCHAR'),
    milliseconds: (text) =>
      `CASE WHEN REGEXP_LIKE(${text}, '${zonePattern}') THEN DATE_PART(EPOCH_MILLISECOND, TRY_TO_TIMESTAMP_TZ(${text})) ` +
      `ELSE DATE_PART(EPOCH_MILLISECOND, TRY_TO_TIMESTAMP_NTZ(${text})) END`,
    bytes: (text) => `OCTET_LENGTH(${text})`,
    matches: matches('REGEXP_LIKE'),
    hash: (text) => `ABS(MOD(HASH(${text}), 1000003))`,
  },
  clickhouse: {
    name: 'ClickHouse',
    literal: backslashLiteral,
    quote: '`',
    escapes: true,
    double: 'Float64',
    bigint: 'Int64',
    separator: 'char(31)',
    number: (text) => `toFloat64OrNull(${text})`,
    text: (expression) => `toString(${expression})`,
    milliseconds: (_text, value) => `toFloat64(toUnixTimestamp64Milli(toDateTime64(${value}, 3)))`,
    bytes: (text) => `length(${text})`,
    matches: matches('match'),
    hash: (text) => `cityHash64(${text})`,
    neighbour: (distance, orderBy) =>
      `${distance < 0 ? 'lagInFrame' : 'leadInFrame'}(toNullable(t), ${Math.abs(distance)}) OVER ` +
      `(PARTITION BY k ORDER BY ${orderBy} ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING)`,
    settings: ['SETTINGS group_by_use_nulls = 1'],
  },
  postgres: {
    name: 'PostgreSQL',
    // An E string means the same whatever standard_conforming_strings is.
    literal: (text) => `E${literal(text.replaceAll('\\', '\\\\'))}`,
    quote: '"',
    double: 'DOUBLE PRECISION',
    text: cast('TEXT'),
    milliseconds: (text) =>
      `FLOOR(1000 * CASE WHEN ${text} ~ '${zonePattern}' THEN EXTRACT(EPOCH FROM CAST(${text} AS TIMESTAMPTZ)) ` +
      `WHEN ${text} LIKE '%:%' THEN EXTRACT(EPOCH FROM CAST(${text} AS TIMESTAMP)) END)`,
    bytes: (text) => `OCTET_LENGTH(${text})`,
    matches: (text, pattern) => `${text} ~ '${pattern}'`,
    hash: (text) => `ABS(HASHTEXT(${text})::BIGINT)`,
    byBytes: (text) => `${text} COLLATE "C"`,
  },
  duckdb: {
    name: 'DuckDB',
    quote: '"',
    double: 'DOUBLE',
    text: cast('VARCHAR'),
    milliseconds: (text) =>
      `CASE WHEN REGEXP_MATCHES(${text}, '${zonePattern}') THEN EPOCH_MS(TRY_CAST(${text} AS TIMESTAMPTZ)) ` +
      `ELSE EPOCH_MS(TRY_CAST(${text} AS TIMESTAMP)) END`,
    bytes: (text) => `STRLEN(${text})`,
    matches: matches('REGEXP_MATCHES'),
    hash: (text) => `HASH(${text})`,
  },
} as const satisfies Record<string, QueryDialect>;

/** The values of `--sql`, in the order in which the help lists them. */
export const dialectNames = Object.keys(dialects);

export const findQueryDialect = (name: string): QueryDialect | undefined =>
  Object.entries(dialects).find(([known]) => known === name)?.[1];

/** Quotes an identifier. */
export function quoteIdentifier(name: string, { quote, escapes, folds }: QueryDialect): string {
  const storedName = folds === 'upper' && /^[a-z_][a-z0-9_]*$/i.test(name) ? name.toUpperCase() : name;
  const escapedName = escapes
    ? storedName.replaceAll(/[\\`]/g, (character) => `\\${character}`)
    : storedName.replaceAll(quote, quote + quote);
  return `${quote}${escapedName}${quote}`;
}

/** Quotes a qualified table name. A part that contains a dot must be given in double quotes. */
export function quoteTableName(name: string, dialect: QueryDialect): string {
  const parts = name.match(/"(?:[^"]|"")*"|[^."]+/g) ?? [name];
  const unquote = (part: string): string => (part.startsWith('"') ? part.slice(1, -1).replaceAll('""', '"') : part);
  return parts.map((part) => quoteIdentifier(unquote(part), dialect)).join('.');
}
