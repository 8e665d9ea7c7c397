import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { resolveTimeZone } from '../../../src/tools/observe/time-zone.ts';
import { observeFile, runOnFile } from './small-log.ts';

const flags = '--key id --time ts';
const writeCsv = (id: string, index: number): string => `${id},${1_772_000_000 + index},München\n`;
const writeJson = (id: string, index: number): string =>
  `{"id":"${id}","ts":${1_772_000_000 + index},"city":"München"}\n`;

/** Two keys that differ only in an accent follow more plain lines than the preview of a file holds. */
function writeLog(write: typeof writeCsv): string {
  const plain = Array.from({ length: 15_000 }, (_, index) => write(`key-${index}`, index).replace('ü', 'u'));
  const header = write === writeCsv ? 'id,ts,city\n' : '\n';
  return [header, ...plain, write('Möller', 15_000), write('Müller', 15_007)].join('');
}

test.each([
  ['CSV', Buffer.from(writeLog(writeCsv), 'latin1')],
  ['CSV with CRLF in gzip', gzipSync(Buffer.from(writeLog(writeCsv).replaceAll('\n', '\r\n'), 'latin1'))],
  ['JSON', Buffer.from(writeLog(writeJson), 'latin1')],
])('%s in Windows-1252 is rejected at its first accent, and read with --encoding', async (_format, log) => {
  const { code, stderr } = await runOnFile(log);
  expect([code, stderr]).toEqual([2, expect.stringMatching(/^export:15002: is not valid UTF-8.+--encoding/s)]);
  const read = await observeFile(log, `${flags} --encoding Windows-1252 --where city=München`);
  expect(read.events).toBe(2);
  expect(await observeFile(log, `${flags} --encoding latin1`)).toMatchObject({ copies: [{ copies: 1, keys: 15_002 }] });
});

const japanese = 'id,ts\n日本,1772000000\n東京,1772000005\n';

test.each([
  ['shift_jis', Buffer.from('id,ts\n\x93\xfa\x96\x7b,1772000000\n\x93\x8c\x8b\x9e,1772000005\n', 'latin1')],
  ['utf-16le', Buffer.from(japanese, 'utf16le')],
  ['windows-1252', Buffer.from(`\uFEFF${japanese}`)],
])('--encoding %s applies unless the log has a byte order mark', async (encoding, log) => {
  expect((await observeFile(log, `${flags} --encoding ${encoding} --where id=東京`)).events).toBe(1);
});

test('a replacement character that the log itself has is valid', async () => {
  expect((await observeFile(japanese.replace('日本', '\uFFFD'))).events).toBe(2);
});

test.each([
  [japanese, `${flags} --encoding ansi`, 'unknown encoding "ansi"'],
  [Buffer.from(`\uFEFF${japanese}\uD800x,1\n`, 'utf16le'), flags, 'export:4: is not valid UTF-16LE'],
  [Buffer.from(japanese, 'utf16le'), flags, '--encoding utf-16le'],
  ['id,ts\na,14 Wrz 2026 08:00:00\n', flags, 'The first unreadable timestamp is "14 Wrz 2026 08:00:00"'],
])('an unreadable log names the cause: %#', async (log, options, cause) => {
  const { code, stderr } = await runOnFile(log, options);
  expect([code, stderr.replaceAll(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(cause)]);
});

test.each(['14. 9. 2026 08:00:00', '14. 09. 2026. 08:00:00', '14.9.2026 klo 8.00.00', '14.09.26, 08.00.00'])(
  '%s is read day first',
  async (time) => {
    expect((await observeFile(`id;ts\na;${time}\nb;${time}\n`)).from).toBe('2026-09-14T08:00:00.000Z');
  },
);

test.each([
  ['BST', 'Europe/London'],
  ['ist', 'Asia/Kolkata'],
  ['EST', 'America/New_York'],
  ['SST', 'IANA'],
  ['+02:00', 'IANA'],
])('--zone %s is rejected with the name %s', (zone, name) => {
  expect(() => resolveTimeZone(zone)).toThrow(name);
});

test.each([
  ['europe/london', 'Europe/London'],
  ['US/Eastern', 'America/New_York'],
  ['utc', 'UTC'],
])('--zone %s is %s', (zone, name) => {
  expect(resolveTimeZone(zone)).toBe(name);
});
