/** What loggers, spreadsheets, data frames and dumps write for a missing value, in lower case. */
const markers = [
  '',
  '-',
  'null',
  '(null)',
  '<null>',
  '(empty)',
  'none',
  'nil',
  '<nil>',
  'undefined',
  'n/a',
  '#n/a',
  '<na>',
  'nan',
  'nat',
  String.raw`\n`,
  // The nil UUID is an unset ID in .NET and Go.
  '00000000-0000-0000-0000-000000000000',
  '0'.repeat(32),
];

/**
 * The texts that count as a missing value, in lower case.
 * @param parts the number of columns that form the value. R writes `NA`, which as a part of a key can be a region.
 */
export const listMissingMarkers = (parts = 1): readonly string[] => (parts > 1 ? markers : [...markers, 'na']);

/** Epoch milliseconds. Anything outside is a placeholder (0, -1, year 1 or 9999), a truncated number or a wrong unit. */
const plausibleTimes = { from: Date.UTC(2000, 0, 1), to: Date.UTC(2100, 0, 1) - 1 } as const;

/** SQL that tests whether epoch milliseconds are plausible. */
export const isPlausibleTime = (milliseconds: string): string =>
  `${milliseconds} BETWEEN ${plausibleTimes.from} AND ${plausibleTimes.to}`;

/**
 * SQL that converts a double in epoch seconds, milliseconds, microseconds or nanoseconds to whole milliseconds. The
 * magnitude identifies the unit. Half a microsecond is added because a double can fall just below its millisecond.
 */
export const convertEpoch = (number: string): string =>
  `FLOOR(CASE WHEN ${number} < 0 THEN 0 WHEN ${number} < 1e11 THEN ${number} * 1000 ` +
  `WHEN ${number} < 1e14 THEN ${number} WHEN ${number} < 1e17 THEN ${number} / 1000 ` +
  `WHEN ${number} < 1e20 THEN ${number} / 1000000 END + 0.0005)`;
