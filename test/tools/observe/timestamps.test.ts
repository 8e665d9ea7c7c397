import { expect, test } from 'vitest';
import { listLiteral } from '../../../src/tools/observe/duckdb/session.ts';
import { addTimestamp, zoneNamesStatement } from '../../../src/tools/observe/duckdb/timestamps.ts';
import { queryDuckDb } from './reference-log.ts';

async function expectParsed(texts: readonly string[], instant: string | null, zone?: string): Promise<void> {
  const relation = addTimestamp(`(SELECT unnest(${listLiteral(texts)}) AS raw_time)`, 'VARCHAR', { zone });
  const rows = await queryDuckDb(`${zoneNamesStatement}; SELECT raw_time, t FROM ${relation}`);
  const parsed = rows.map(({ raw_time: text, t }) => [text, t === null ? null : new Date(Number(t)).toISOString()]);
  expect(Object.fromEntries(parsed)).toEqual(Object.fromEntries(texts.map((text) => [text, instant])));
}

test('keeps milliseconds in every notation', () =>
  expectParsed(
    [
      '2025-07-03T14:05:09.123Z',
      '2025-07-03T14:05:09.123456789Z',
      '2025-07-03 16:05:09.123+02',
      '2025-07-03T19:35:09.123+0530',
      '2025-07-03 14:05:09,123',
      '2025-07-03 10:35:09.123 -0330',
      '2025-07-03 14:05:09.123 +0000 UTC m=+0.5',
      '2025-07-03T16:05:09.123+02:00[Europe/Berlin]',
      '2025-07-03 15:05:09.123 Europe/London',
      '2025/07/03 14:05:09.123',
      '2025-07-03 07:05:09.123 PDT',
      '2025-07-03 06:05:09.123 PST',
      '2025-07-03 16:05:09.123 CEST',
      'Jul 3, 2025 @ 14:05:09.123',
      'July 3rd 2025, 14:05:09.123',
      '20250703140509123',
      '20250703T140509.123Z',
      '1751551509.123',
      '1751551509,123',
      '1751551509123',
      '1751551509123999',
      '1751551509123000000',
      '1.751551509123E12',
      '1,751,551,509,123',
      '638871483091230000',
    ],
    '2025-07-03T14:05:09.123Z',
  ));

test('reads notations without fractions or seconds', () =>
  expectParsed(
    [
      '2025-07-03T14:05Z',
      '2025-07-03T16:05+02:00',
      '20250703140500',
      '202507031405',
      '1751551500',
      'Thu, 03 Jul 2025 14:05:00 GMT',
      'Thu Jul  3 14:05:00 UTC 2025',
      'Thu Jul 03 2025 16:05:00 GMT+0200 (Central European Summer Time)',
      '[03/Jul/2025:14:05:00 +0000]',
      'Jul 3, 2025, 2:05:00\u202FPM',
      '2025-07-03 2:05 pm',
      '2025-07-03, 2:05:00 p.m.',
      '2025. 07. 03. 14:05:00',
      '03-JUL-25 02.05.00.000000 PM',
      '03-JUL-25 04.05.00.000000 PM +02:00',
      '03-JUL-25 03.05.00.000000 PM EUROPE/LONDON',
      '2025-07-03-14.05.00.000000',
      '2025-07-03 10:05:00 US/Eastern',
      '2025-07-03 19:35:00 Asia/Kolkata',
      '2025-07-03 23:05:00 Japan',
    ],
    '2025-07-03T14:05:00.000Z',
  ));

test('reads each abbreviation of September', () =>
  expectParsed(
    ['14 Sept 2026, 08:00:00', 'Sept. 14th, 2026 8:00 AM', '14 Sep 2026 08:00', '14 September 2026 at 08:00:00'],
    '2026-09-14T08:00:00.000Z',
  ));

test.each([
  ['Europe/London', ['2025-07-03 11:00:00 BST', '2025-07-03 11:00:00', '20250703110000', '2025-07-03T10:00:00Z']],
  ['Asia/Dhaka', ['2025-07-03 16:00:00 BST']],
  ['Asia/Kolkata', ['2025-07-03 15:30:00 IST']],
  ['America/Chicago', ['2025-07-03 04:00:00 CST', '2025-07-03 05:00:00 CDT']],
  ['Asia/Bangkok', ['2025-07-03 17:00:00 ICT']],
])('applies --zone %s', (zone, texts) => expectParsed(texts, '2025-07-03T10:00:00.000Z', zone));

test('does not guess at truncated, invalid or ambiguous values', () =>
  expectParsed(
    [
      '2025-07-03',
      '2025-07-03T14:0',
      '2025-07-03T14:05:0',
      '2025-02-30T10:00:00Z',
      '2025-07-03 14:05:09 BST',
      '2025-07-03 14:05:09 No/Where',
      '03/07/2025 14:05',
      '1.75155E+12',
      '20251399140500',
      'infinity',
    ],
    null,
  ));
