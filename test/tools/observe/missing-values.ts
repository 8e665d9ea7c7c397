import { stringify } from 'csv-stringify/sync';

/** As written by Excel, pandas, R, Ruby, Python, COPY and JavaScript. */
const markers = ['n/a', 'N/A', '#N/A', 'NaN', 'NaT', '<NA>', 'NA', 'nil', 'None', String.raw`\N`, 'Null', 'undefined'];

const row = (id: string, ts: string, o = '1'): readonly string[] => [
  id,
  ts,
  ts.slice(0, 10),
  ts.slice(11) || ts,
  '0',
  o,
];
const time = '2026-09-14 08:00:00';

/**
 * The text columns id, ts, day, clock, p and o. Each marker is twice a key, once a time, and twice the offset of a key
 * that is resent.
 */
export const markedRows: readonly (readonly string[])[] = markers.flatMap((marker, index) => [
  row(marker, time),
  row(marker, time),
  row(`untimed-${index}`, marker),
  row(`resent-${index}`, time, marker),
  row(`resent-${index}`, time, marker),
]);

export const markedCsv = stringify([['id', 'ts', 'day', 'clock', 'p', 'o'], ...markedRows]);

export const markedColumns = [['ts'], ['day', 'clock']].map((names) => ({
  key: ['id'],
  time: names,
  position: { partition: 'p', offset: 'o' },
}));

export const markedSummary = {
  events: 24,
  withoutOffset: 24,
  late: [{ kind: 'late', events: 12 }],
  skipped: [
    { reason: 'no-key', count: 24 },
    { reason: 'no-time', count: 12 },
  ],
};
