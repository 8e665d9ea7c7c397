import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { queryDuckDb } from './reference-log.ts';
import { markedCsv, markedSummary } from './missing-values.ts';
import {
  cloudWatchExport,
  events,
  expected,
  kibanaExport,
  observeFile,
  runOnFile,
  toCsv,
  toLines,
  toNdjson,
} from './small-log.ts';
import { sampleCases } from '../../sample-cases.ts';

const csv = toCsv(({ id, ts }) => ({ id, ts }));
const withNotes = toCsv(({ id, ts }) => ({ id, ts, note: 'ok' }));
const epochs = toCsv(({ id, ms }) => ({ id, ts: ms }));
const ndjson = toNdjson(({ id, ts }) => ({ id, ts }));
const multiline = toCsv(({ id, ts, index }) => ({ note: `${'x'.repeat(index ** 3)}\n"a",b\n\n`, id, ts }));
const kcat = toNdjson(({ id, ms, index }) => ({
  ts: ms,
  headers: ['kind', 'ce.id', 'ce.id', id],
  payload: JSON.stringify({ order: { id }, index }),
}));
const consoleOutput = toLines(
  ({ id, ms, index }) => `CreateTime:${ms}\tPartition:0\tOffset:${index}\ta:b,ce_id:${id}\t${id}\t{"id":"${id}"}`,
);
const position = '--key id --time ts --partition p --offset o';

const readable: readonly [name: string, content: string | Buffer, flags?: string][] = [
  ['line breaks in cells of many lengths', multiline],
  ['line breaks in cells of a file that needs repair', `sep=,\n${multiline}`],
  ["Excel's sep= line", `\uFEFFsep=;\r\n${csv.replaceAll(',', ';')}`],
  ['rows without their trailing cells', withNotes.replaceAll(':20.000Z,ok', ':20.000Z')],
  ['unquoted commas and quotes in a trailing cell', withNotes.replace(',ok', ',a 5" disk, or two')],
  ['an upper-case header', csv.replace('id,ts', 'ID,TS')],
  ['a NUL byte in another column', withNotes.replace(',ok', ',o\0k')],
  [
    'Windows-1252',
    Buffer.from(csv.replaceAll('-1,', 'é,').replaceAll('-2,', 'è,'), 'latin1'),
    '--key id --time ts --encoding windows-1252',
  ],
  ['JSON with a byte order mark', `\uFEFF${ndjson}`],
  ['JSON whose other fields vary', toNdjson(({ id, ts, index }) => ({ id, ts, [`a${index}`]: 1, [`b${index}`]: 2 }))],
  ['indented JSON documents', toLines((event) => JSON.stringify(event, undefined, 2))],
  [
    'nested and flat fields',
    toNdjson(({ id, ts, index }) => (index % 2 ? { a: { id, ts } } : { 'a.id': id, a: { id: 1, ts } })),
    '--key a.id --time a.ts',
  ],
  ['a kcat payload', kcat, '--key payload.order.id --time ts'],
  ['a kcat header', kcat, '--key headers.ce.id --time ts'],
  [
    'console consumer output',
    consoleOutput,
    '--key key,headers.ce_id,payload.id --time ts --partition partition --offset offset',
  ],
  [
    'console consumer output with another separator',
    toLines(({ id, ms }) => `LogAppendTime:${ms} | ${id} | x`),
    '--key key --time ts',
  ],
  ['a CloudWatch CSV export', cloudWatchExport, '--key @message.id --time @timestamp'],
  [
    'a CloudWatch API response',
    JSON.stringify({ events: events.map(({ id, ms }) => ({ timestamp: ms, message: JSON.stringify({ id }) })) }),
    '--key message.id --time timestamp',
  ],
  [
    'Logs Insights results',
    JSON.stringify(
      { results: events.map((event) => Object.entries(event).map(([field, value]) => ({ field, value }))) },
      undefined,
      4,
    ),
  ],
  ['JSON after a prefix', toLines(({ id, ts }) => `[pod/a-1/app] ${JSON.stringify({ id, ts })}`)],
  [
    'JSON with a prefix on some lines',
    toLines(({ id, ts, index }) => `${index % 2 ? 'app | ' : ''}${JSON.stringify({ id, ts })}`),
  ],
  ['a time in the prefix', toLines(({ id, ts }) => `${ts} stdout F {"id":"${id}"}`), '--key id --time _time'],
  ['logfmt', toLines(({ id, ts }) => `ts=${ts} level=INFO id=${id}\r\n`)],
  [
    'logfmt with quotes',
    toLines(({ id, ts, index }) => `msg="a \\"b\\", id=c" ts="${ts}" id=${index % 2 ? `"${id}"` : id} e=`),
  ],
  [
    'base64 payloads from Pub/Sub',
    JSON.stringify(
      events.map(({ id, ts, index }) => ({
        message: {
          data: Buffer.from(JSON.stringify({ id, a: '???>>>' })).toString(index % 2 ? 'base64' : 'base64url'),
          ts,
        },
      })),
    ),
    '--key message.data.id --time message.ts',
  ],
  ['a Kibana export', kibanaExport, '--key event.id --time @timestamp'],
  [
    'a composite key whose parts concatenate to the same text',
    toCsv(({ id, ts }) => ({ a: 'x'.repeat(1 + Number(id.slice(7))), b: 'x'.repeat(30 - Number(id.slice(7))), ts })),
    '--key a --key b --time ts',
  ],
  ['a column with a comma in its name', toCsv(({ id, ts }) => ({ a: 1, b: 2, 'a,b': id, ts })), '--key a,b --time ts'],
  [
    'separate date and time columns',
    toCsv(({ id, ts }) => ({ id, day: ts.slice(0, 10), clock: ts.slice(11, 19) })),
    '--key id --time day,clock',
  ],
  ['slashed dates with a day above 12', csv.replaceAll('2025-07-15T', '7/15/2025 ')],
];

test.each(sampleCases(readable, 4))('reads %s', async (_name, content, flags) => {
  expect(await observeFile(content, flags)).toMatchObject({ ...expected, skipped: [] });
});

test.each([
  ['CSV', csv],
  ['JSON', ndjson],
])('reads %s from standard input', async (_name, stdin) => {
  const { stdout } = await runInMemory(['observe', '-', '--key', 'id', '--time', 'ts', '--format', 'json'], { stdin });
  expect(JSON.parse(stdout)).toMatchObject(expected);
});

async function convertLog(select: string, name: string): Promise<Buffer> {
  const folder = folderWith({ 'log.csv': csv });
  await queryDuckDb(`COPY (SELECT ${select} FROM '${join(folder, 'log.csv')}') TO '${join(folder, name)}'`);
  return readFileSync(join(folder, name));
}

test('follows paths into Parquet structs, binary JSON and header lists', async () => {
  const select = `{id: id, ts: ts} AS meta, encode(json_object('id', id)) AS value, [{key: 'id', value: encode(id)}] AS headers`;
  expect(
    await observeFile(await convertLog(select, 'log.parquet'), '--key meta.id,value.id,headers.id --time meta.ts'),
  ).toMatchObject(expected);
});

const insertAfterHeader = (text: string, lines: string): string => text.replace('\n', `\n${lines}`);

const damaged = [
  ['placeholder keys', `${epochs}-,1752570000000\n"-",1752570000000\nnull,1752570000000\n`, 'no-key', 3],
  ['the nil UUID', epochs + '00000000-0000-0000-0000-000000000000,1752570000000\n'.repeat(4), 'no-key', 4],
  ['placeholder times', `${csv}a,0\nb,-1\nc,0001-01-01T00:00:00Z\nd,9999-12-31T23:59:59Z\n`, 'implausible-time', 4],
  ['an epoch truncated to look like seconds', `${epochs}a,1752571800`, 'malformed', 1],
  ['a time truncated before its offset', `${csv}a,2025-07-15T11:35`, 'malformed', 1],
  ['a truncated time before other columns', `${withNotes}a,2025-07-15T11:35:00`, 'malformed', 1],
  ['a truncated local time', `${csv.replaceAll('Z', '')}a,2025-07-15T11:35`, 'malformed', 1],
  ['an epoch truncated by one digit', `${epochs}a,175257180000`, 'implausible-time', 1],
  ['a banner above logfmt', `Starting a, b\n${toLines(({ id, ts }) => `id=${id} ts=${ts}`)}`, 'malformed', 1],
  ['truncated logfmt', `${toLines(({ id, ts }) => `id=${id} ts=${ts}`)}id=a ts=2025-07-15T11:35`, 'malformed', 1],
  ['a title above the header', `Orders export\n\n${csv}`, 'preamble', 1],
  ['a banner and a truncated line in JSON', `Starting up\n{"id":\n${ndjson}`, 'malformed', 2],
  [
    "the console consumer's footer",
    `${toLines(({ id, ms }) => `CreateTime:${ms}\t${id}\tx`)}Processed a total of 33 messages\n`,
    'malformed',
    1,
  ],
  ['a quote that is never closed', insertAfterHeader(withNotes, 'a,b,"open\n'), 'malformed', 1],
  [
    'a truncated line among quoted ones',
    insertAfterHeader(csv.replaceAll(/[^,\n]+/g, '"$&"'), '"a","20\n'),
    'malformed',
    1,
  ],
  ['more bad lines than DuckDB records', insertAfterHeader(csv, 'bad\n'.repeat(1500)), 'malformed', 1500],
  [
    'many lines before the first quote',
    insertAfterHeader(withNotes.replaceAll(',ok', ',"a, b"'), ',,x\n'.repeat(30_000)),
    'no-key',
    30_000,
  ],
  ['many lines before the first key', '{"heartbeat":1}\n'.repeat(30_000) + ndjson, 'no-key', 30_000],
] as const;

test.each(sampleCases(damaged, 3))('accounts for %s', async (_name, content, reason, count) => {
  const flags = content.startsWith('CreateTime') ? '--key key --time ts' : undefined;
  expect(await observeFile(content, flags)).toMatchObject({ ...expected, skipped: [{ reason, count }] });
});

test.each([
  ['Kinesis sequence numbers', (index: number) => `49${String(index).padStart(54, '0')}`],
  ['Redis entry IDs', (index: number) => `1752570000000-${index}`],
  ['missing offsets', (index: number) => (index === 0 ? '0' : '')],
])('does not mistake %s for equal offsets', async (_name, printOffset) => {
  const { duplicates } = await observeFile(
    toCsv(({ id, ts, index }) => ({ id, ts, p: 0, o: printOffset(index) })),
    position,
  );
  expect(duplicates).toMatchObject({ redelivered: 0, publishedAgain: expect.closeTo(0.1, 1) });
});

test.each<[name: string, content: string, note: string, flags?: string]>([
  [
    'mixed epoch units',
    epochs.replace('1752570000000', '1752570000'),
    'seconds (1 event) and milliseconds (32 events)',
  ],
  ['a truncated file', `${csv}a,2025-07-15T11:35`, 'export appears to be truncated'],
  ['a file given twice', csv, 'export was given more than once', 'export --key id --time ts'],
  ['dates in the future', csv.replaceAll('2025', '2095'), 'in the future (2095-07-15)'],
  ['wrong years in more than 1% of events', csv.replaceAll('1,2025', '1,2001'), 'Excluded 3 events'],
  ['a long gap', csv.replaceAll('1,2025-07', '1,2025-06'), 'a gap of 30 d'],
  [
    'resends that keep their create time',
    toCsv(({ id, ts, index }) => ({ id, ts: ts.replace(':20.', ':00.'), p: 0, o: index })),
    'this time column cannot show delays',
    position,
  ],
])('adds a note for %s', async (_name, content, note, flags) => {
  expect((await observeFile(content, flags)).notes.join(' ')).toContain(note);
});

test.each<[name: string, content: string | Buffer, message: string, flags?: string]>([
  ['an empty file', '', 'export: is empty'],
  ['an empty archive', gzipSync('\n'), 'export: is empty'],
  ['a truncated JSON array', JSON.stringify(events).slice(0, -40), 'is truncated or is not valid JSON'],
  ['a zip file', 'PK\u0003\u0004\0\0', 'unsupported binary format'],
  ['a repeated column', withNotes.replace('note', 'id'), 'export:1: column "id" appears more than once'],
  ['ambiguous dates', csv.replaceAll('2025-07-15T', '3/5/2025 '), '--date-order mdy'],
  [
    'a wrong date order',
    csv.replaceAll('2025-07-15T', '7/15/2025 '),
    'a month above 12',
    '--key id --time ts --date-order dmy',
  ],
  ['dates with a short year', csv.replaceAll('2025-07-15T', '25/07/15 '), 'ymd (year first)'],
  ['dotted dates whose last number changes', 'id,ts\na,26.09.14 08:00:00\nb,26.09.15 08:00:00\n', 'ymd (year first)'],
  [
    'a year that is not first',
    csv.replaceAll('2025-07-15T', '3/5/2025 '),
    'a day of four digits',
    '--key id --time ts --date-order ymd',
  ],
  ['60 title lines', `${'A title\n'.repeat(60)}${csv}`, 'first 50 lines'],
  ['60 title lines with commas and dates', `${'Exported 2025-07-16, by Ann\n'.repeat(60)}${csv}`, 'first 50 lines'],
  ['a DynamoDB scan', JSON.stringify({ Items: [{ id: { S: 'secret' } }] }), "jq -c '.Items[] | map_values"],
  ['OpenTelemetry logs', JSON.stringify({ resourceLogs: [{ scopeLogs: [] }] }), 'nested in "resourceLogs"'],
  ['records in another list', JSON.stringify({ rows: events }), "jq -c '.rows[]'"],
  ['an ambiguous zone', csv.replaceAll('Z', ' BST'), 'ambiguous time zone abbreviation'],
  ['a counter as the time', toCsv(({ id, index }) => ({ id, ts: index })), 'implausible timestamp'],
  ['CSV without flags', cloudWatchExport, 'one of @timestamp, @message, @message.id', ''],
  ['console output without flags', consoleOutput, 'one of ts, partition, offset, headers, key, payload', ''],
  ['a misspelled path', kcat, '--key payload.order.id?', '--key payload.order.idd --time ts'],
])('rejects %s without printing a key', async (_name, content, message, flags) => {
  const { code, stderr } = await runOnFile(content, flags);
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining(message) });
  expect(stderr).not.toContain('secret');
});

test.each(['log.csv.gz', 'log.csv.zst'])('rejects %s wherever it is truncated', async (name) => {
  const archive = await convertLog('*', name);
  for (const length of [6, archive.length >> 1, archive.length - 1]) {
    expect(await runOnFile(archive.subarray(0, length))).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('archive is truncated'),
    });
  }
});

test.each([
  ['mdy', '2025-03-05'],
  ['dmy', '2025-05-03'],
])('reads an Azure portal export with --date-order %s', async (order, day) => {
  const content = toCsv(({ id, ts }) => ({ id, ts: `3/5/2025, ${ts.slice(12, 23)} AM` }));
  const { from } = await observeFile(content, `--key id --time ts --date-order ${order}`);
  expect(from).toBe(`${day}T09:00:00.000Z`);
});

test.each([
  ['26/09/14', '26/09/16', ' --date-order ymd'],
  ['26.9.14', '26.9.16', ' --date-order ymd'],
  ['26-Sep-14', '26-Sep-16', ' --date-order ymd'],
  ['14.09.26', '16.09.26', ''],
])('reads the short years of %s and %s%s', async (first, last, flag) => {
  const content = `id,ts\na,${first} 08:00:00\nb,${last} 08:00:00\n`;
  expect(await observeFile(content, `--key id --time ts${flag}`)).toMatchObject({
    from: '2026-09-14T08:00:00.000Z',
    to: '2026-09-16T08:00:00.000Z',
  });
});

test.each(['ts', 'day,clock'])('skips markers of missing values, with the time in %s', async (time) => {
  expect(await observeFile(markedCsv, `--key id --time ${time} --partition p --offset o`)).toMatchObject({
    events: markedSummary.events,
    skipped: markedSummary.skipped,
    duplicates: { redelivered: 0 },
  });
});

test('NA is a value as a part of a composite key', async () => {
  const content = toCsv(({ id, ts }) => ({ region: 'NA', id, ts }));
  expect(await observeFile(content, '--key region,id --time ts')).toMatchObject(expected);
});
