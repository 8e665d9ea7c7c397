/** The outcome for each record: the kind of timestamp it was read with, or why it cannot be used. */
export const recordStatus = {
  zoned: 0,
  local: 1,
  seconds: 2,
  milliseconds: 3,
  microseconds: 4,
  nanoseconds: 5,
  ticks: 6,
  malformed: 7,
  noKey: 8,
  noTime: 9,
  implausibleTime: 10,
  ambiguousZone: 11,
  filtered: 12,
} as const;

/** SQL that is true for records with a key and a usable timestamp. */
export const isReadable = `status < ${recordStatus.malformed}`;
