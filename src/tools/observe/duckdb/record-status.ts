/** The outcome for each record: the kind of timestamp it was read with, or why it cannot be used. */
export const recordStatus = {
  // A timestamp with a time zone or UTC offset, and one without.
  zoned: 0,
  local: 1,
  // Epoch times, by unit.
  seconds: 2,
  milliseconds: 3,
  microseconds: 4,
  nanoseconds: 5,
  // .NET ticks: units of 100 ns since the year 1.
  ticks: 6,
  // Records with this or a higher status cannot be used.
  malformed: 7,
  noKey: 8,
  noTime: 9,
  implausibleTime: 10,
  ambiguousZone: 11,
  // Excluded by --where.
  filtered: 12,
} as const;

/** SQL that is true for records with a key and a usable timestamp. */
export const isReadable = `status < ${recordStatus.malformed}`;
