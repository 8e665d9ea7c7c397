import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { gzipSync } from 'node:zlib';
import { join } from 'node:path';
import { DuckDBInstance } from '@duckdb/node-api';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { ObserveDocument } from '../../../src/tools/observe/document.ts';
import { folderWith } from '../../cli/folder.ts';
import { type Outcome, runInMemory } from '../../cli/program.ts';
import { sampleCases } from '../../sample-cases.ts';

const start = Date.UTC(2026, 10, 1, 8);
const minute = 60_000;

/** Three hours with an event a minute; every tenth comes again five seconds later. */
const events = Array.from({ length: 180 }, (_, index) => ({
  key: `secret-${1000 + index}`,
  time: start + index * minute,
})).flatMap((event, index) => (index % 10 === 0 ? [event, { ...event, time: event.time + 5000 }] : [event]));
const iso = (time: number): string => new Date(time).toISOString();
const csv = (time: (milliseconds: number) => string = iso, head = 'event_id,received_at'): string =>
  `${head}\n${events.map((event) => `${event.key},${time(event.time)}`).join('\n')}\n`;

const observe = (cwd: string, ...more: readonly string[]): Promise<Outcome> => {
  const columns = more.includes('--key') ? [] : ['--key', 'event_id'];
  const operands = more[0]?.startsWith('--') === false ? [] : ['.'];
  return runInMemory(['observe', ...operands, ...more, ...columns, '--time', 'received_at', '--format', 'json'], {
    cwd,
  });
};

async function observed(files: Readonly<Record<string, string>>, ...more: readonly string[]): Promise<ObserveDocument> {
  const { code, stdout, stderr } = await observe(folderWith(files), ...more);
  expect(stderr).toBe('');
  expect(code).toBe(0);
  return JSON.parse(stdout);
}

// Other runs on this machine have their folders in the usual place.
const temporary = mkdtempSync(join(tmpdir(), 'dedup-planner-'));
beforeAll(() => vi.stubEnv('TMPDIR', temporary));
afterAll(() => {
  vi.unstubAllEnvs();
  const leftBehind = readdirSync(temporary);
  rmSync(temporary, { recursive: true });
  expect(leftBehind).toEqual([]);
});

const right = { events: 198, from: iso(start), duplicates: { share: { likely: expect.closeTo(0.1, 2) } } };

const layouts = [
  ['CSV', { 'a.csv': csv() }],
  ['tabs', { 'a.tsv': csv().replaceAll(',', '\t') }],
  [
    'NDJSON',
    { 'a.ndjson': events.map(({ key, time }) => JSON.stringify({ event_id: key, received_at: iso(time) })).join('\n') },
  ],
  [
    'a list in JSON',
    { 'a.json': JSON.stringify(events.map(({ key, time }) => ({ event_id: key, received_at: iso(time) }))) },
  ],
  ['lines that end in two ways', { 'a.csv': csv().replaceAll(/(:00.000Z)\n/g, '$1\r\n') }],
  ['many files, columns in another order', halves()],
  ['an empty file beside others', { '0.csv': '', '1.csv': csv() }],
  [
    'files of which some have quotes',
    {
      '1.csv': csv().split('\n').slice(0, 100).join('\n'),
      '2.csv': csv()
        .replaceAll(/^(secret.*),(.*)$/gm, '"$1","$2"')
        .split('\n')
        .filter((_, line) => line === 0 || line >= 100)
        .join('\n'),
    },
  ],
] as const;

test.each(sampleCases(layouts, 3))('reads %s', async (_name, files) => {
  expect(await observed(files)).toMatchObject(right);
});

function halves(): Record<string, string> {
  const [head = '', ...lines] = csv().trim().split('\n');
  const turned = lines.slice(99).map((line) => line.split(',').toReversed().join());
  return {
    '1.csv': [head, ...lines.slice(0, 99)].join('\n'),
    'below/2.csv': ['received_at,event_id', ...turned].join('\n'),
  };
}

test.each([
  ['one event', 1],
  ['events that all came at once', 100],
])('reports no duplicates for a log of %s', async (_name, count) => {
  const lines = Array.from({ length: count }, (_, index) => `${index},${iso(start)}\n`);
  expect(await observed({ 'a.csv': `event_id,received_at\n${lines.join('')}` })).toMatchObject({
    events: count,
    to: iso(start),
    duplicates: { share: { likely: 0 } },
  });
});

test('reads a file and its compressed copy only once', async () => {
  const cwd = folderWith({ 'a.csv': csv() });
  writeFileSync(join(cwd, 'a.csv.gz'), gzipSync(csv()));
  const { stdout } = await observe(cwd);
  expect(JSON.parse(stdout)).toMatchObject({
    ...right,
    notes: expect.arrayContaining([expect.stringMatching('copy')]),
  });
});

test('reads CSV in UTF-16 of either byte order', async () => {
  const cwd = folderWith({});
  const text = Buffer.from(`\uFEFF${csv()}`, 'utf16le');
  writeFileSync(join(cwd, 'a.csv'), text);
  writeFileSync(join(cwd, 'turned.csv'), text.swap16());
  for (const files of ['a.csv', 'turned.csv']) {
    expect(JSON.parse((await observe(cwd, files)).stdout)).toMatchObject(right);
  }
});

test('reads compressed files', async () => {
  const cwd = folderWith({ 'a.csv': csv() });
  mkdirSync(join(cwd, 'logs'));
  writeFileSync(join(cwd, 'logs', 'a.csv.gz'), gzipSync(csv()));
  const connection = await (await DuckDBInstance.create(':memory:')).connect();
  await connection.run(`COPY (FROM read_csv('${join(cwd, 'a.csv')}', all_varchar = true))
    TO '${join(cwd, 'a.csv.zst')}' (HEADER, COMPRESSION zstd)`);
  for (const file of ['logs/*.gz', 'a.csv.zst']) {
    expect(JSON.parse((await observe(cwd, file)).stdout)).toMatchObject(right);
  }
});

test('skips every event without a key, at any position in a long log', async () => {
  // Every other of them, so that one also begins each of the pieces in which a log is read.
  const lines = Array.from(
    { length: 10_000 },
    (_, index) => `${index % 2 === 0 ? '' : index},${iso(start + index * 1000)}`,
  );
  const { events: counted, notes } = await observed({ 'a.csv': `event_id,received_at\n${lines.join('\n')}\n` });
  expect(counted).toBe(5000);
  expect(notes.join(' ')).toContain('Skipped 5,000 events (50%): no key.');
});

const notable = [
  ['times without a zone', { 'a.csv': csv((time) => iso(time).slice(0, 19)) }, 'were read as UTC'],
  ['numbers as times', { 'a.csv': csv(String) }, 'read as milliseconds since 1970'],
  ['the same file twice', { 'a.csv': csv(), 'copy.csv': csv() }, 'Skipped copy.csv: it is a copy of a.csv.'],
  ['a last line that is cut off', { 'a.csv': `${csv()}secret-1` }, 'The first malformed line is a.csv:200.'],
  [
    'keys that a database wrote as absent',
    {
      'a.csv': csv()
        .replaceAll(/^secret-10.0/gm, 'NULL')
        .replaceAll(/^secret-11.0/gm, '\\N'),
    },
    'Skipped 36 events (18%): no key.',
  ],
  ['events without a key', { 'a.csv': `${csv()},${iso(start)}\n` }, 'Skipped 1 event (0.5%): no key.'],
  [
    'keys that are numbers and texts',
    {
      'a.ndjson': events
        .map(({ time }, index) => JSON.stringify({ event_id: index % 2 ? index : `x${index}`, received_at: iso(time) }))
        .join('\n'),
    },
    'the same key',
  ],
  [
    'one timestamp without the offset that the others have',
    { 'a.csv': csv((time) => iso(time).slice(0, time > start + 178 * minute ? 19 : 24)) },
    'has no UTC offset although the others do',
  ],
  ['a number that is no time', { 'a.csv': `${csv(String)}late,1e300\n` }, 'unreadable timestamp'],
  ['a first time that is none', { 'a.csv': csv((time) => (time === start ? '-' : iso(time))) }, 'unreadable timestamp'],
  [
    'two exports of the same events',
    { '1.csv': csv(), '2.csv': csv().replaceAll(/^(.*),(.*)$/gm, '$2,$1') },
    'exports overlap',
  ],
  [
    'a key that names no message',
    {
      'a.csv': csv()
        .replaceAll(/^secret-1[01]/gm, 'unknown,')
        .replaceAll(/^unknown,\d+/gm, 'unknown'),
    },
    '--key identifies a single message',
  ],
  ['one single hour', { 'a.csv': csv().split('\n').slice(0, 50).join('\n') }, 'shorter than a day'],
  [
    'a straggler of another year',
    { 'a.csv': `${csv()}late,2024-01-01T00:00:00Z\n` },
    'Excluded 1 event from the rates',
  ],
  [
    'a clock that jumps back',
    { 'a.csv': csv((time) => iso(time > start + 90 * minute ? time - 60 * minute : time)) },
    'jump back',
  ],
] as const;

test.each(sampleCases(notable, 3))('adds a note for %s', async (_name, files, note) => {
  const { notes } = await observed(files);
  expect(notes.join(' ')).toContain(note);
});

test('keeps the order of a sorted log that is large enough to be read in parallel', async () => {
  const lines = Array.from({ length: 700_000 }, (_, index) => `secret-${index},${iso(start + index * 200)}`);
  const { events: count, notes } = await observed({ 'a.csv': `event_id,received_at\n${lines.join('\n')}\n` });
  expect(count).toBe(lines.length);
  expect(notes.join(' ')).not.toContain('jump back');
});

test.each([
  ['a missing column', { 'a.csv': csv(iso, 'event_idd,received_at') }, [], 'there is no column "event_id"'],
  ['an ambiguous date', { 'a.csv': csv(() => '01/02/2026 10:00') }, [], 'the dates are ambiguous'],
  ['text that is not a timestamp', { 'a.csv': csv(() => 'yesterday') }, [], 'unreadable timestamp'],
  [
    'keys that a spreadsheet rounded',
    { 'a.csv': csv().replaceAll(/^secret-1\d+/gm, '1.76E+17') },
    [],
    'that a spreadsheet has rounded',
  ],
  ['a day without a time', { 'a.csv': csv((time) => iso(time).slice(0, 10)) }, [], 'without a time of day'],
  [
    'some zones',
    { 'a.csv': csv((time) => iso(time).slice(0, time % 120_000 === 0 ? 19 : 24)) },
    [],
    'have no UTC offset, but the others do',
  ],
  ['no time at all', { 'a.csv': csv(() => '') }, [], 'no usable events'],
  ['a file without a heading', { 'a.csv': csv().replace(/.*\n/, '') }, [], 'a header line with column names'],
  ['an empty file', { 'a.csv': 'event_id,received_at\n' }, [], 'the log is empty'],
  ['a folder without a log', { 'readme.txt': '' }, [], 'no event files found'],
  ['a glob without a match', { 'a.csv': csv() }, ['logs/*.csv'], 'no event files found'],
  ['half a Parquet file', { 'a.parquet': 'PAR1 and nothing' }, [], 'is truncated or is not valid Parquet'],
  ['files of two forms', { 'a.csv': csv(), 'b.ndjson': '{}' }, [], 'files of one format'],
])('rejects %s without printing a key', async (_name, files, more, message) => {
  const { code, stdout, stderr } = await observe(folderWith(files), ...more);
  expect(stderr).toContain(message);
  expect(stderr).not.toContain('secret-');
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
});

const withKeys = (keyOf: (index: number) => string): Promise<ObserveDocument> =>
  observed({
    'a.csv': `event_id,received_at\n${events.map(({ time }, index) => `${keyOf(index)},${iso(time)}\n`).join('')}`,
  });

test('a timestamp from an unset clock does not shift the start of the log', async () => {
  const hour = 60 * minute;
  const lines = Array.from({ length: 1000 }, (_, index) => `k${index},${iso(start + (index * hour) / 5)}\n`);
  const { from, events: count } = await observed({
    'a.csv': `event_id,received_at\nearly,2000-01-01T00:00:07Z\n${lines.join('')}`,
  });
  expect({ from, count }).toEqual({ from: iso(start), count: 1001 });
});

test('treats 7 and 007 as different keys', async () => {
  const { copies } = await withKeys((index) => `${index % 2 ? '7' : '007'}${index >> 1}`);
  expect(copies).toEqual([{ copies: 1, keys: events.length }]);
});

test.each([
  ['7', 'int'],
  ['7000000000000000', 'bigint'],
  ['007', 'text'],
  ['order-', 'text'],
])('keys that begin with %s are inferred as type %s', async (beginning, type) => {
  const { key } = await withKeys((index) => `${beginning}${100 + index}`);
  expect(key.type).toBe(type);
});

test('lists the columns when --key and --time are missing', async () => {
  const { code, stderr } = await runInMemory(['observe', '.'], { cwd: folderWith({ 'a.csv': csv() }) });
  expect(code).toBe(2);
  for (const flag of ['--key', '--time']) {
    expect(stderr).toContain(`${flag}: is required\n  expected one of event_id, received_at\n`);
  }
});

test('quotes column and file names', async () => {
  const name = `k"); DROP TABLE events; --'`;
  const text = csv(iso, `"${name.replaceAll('"', '""')}",received_at`);
  expect(await observed({ "it's a log.csv": text }, '--key', name)).toMatchObject(right);
});
