import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DuckDBInstance } from '@duckdb/node-api';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import type { ObserveDocument } from '../../../src/tools/observe/document.ts';
import { folderWith } from '../../cli/folder.ts';
import { type Outcome, runInMemory } from '../../cli/program.ts';
import { csvOf, eventsOf } from './events.ts';
import { generateLog, trueDuplicates } from './generated-log.ts';
import { allowRounding } from '../../allow-rounding.ts';

const shape = {
  seed: 3,
  days: 4,
  rate: 0.05,
  retries: { share: 0.02, mean: 5 },
  deadLetters: { perDay: 2, batch: 5 },
  dailyJobs: 4,
};
const csv = csvOf(eventsOf(generateLog(shape)));
const columns = ['--key', 'event_id', '--time', 'received_at', '--partition', 'part', '--offset', 'position'];

async function run(cwd: string, ...argv: readonly string[]): Promise<Outcome> {
  const outcome = await runInMemory(['observe', ...argv], { cwd });
  expect(outcome).toMatchObject({ code: 0 });
  return outcome;
}

const read = ({ stdout }: Outcome): ObserveDocument => JSON.parse(stdout);

test('renders every format, and the JSON matches its schema', async () => {
  const cwd = folderWith({ 'events.csv': csv });
  const all = await run(cwd, 'events.csv', ...columns, '--window', '2h', '--format', 'json');
  const document = read(all);
  const schema: object = JSON.parse((await runInMemory(['schema', 'observe'])).stdout);
  const validate = new Ajv2020({ strict: false }).compile(schema);
  expect(validate(document), JSON.stringify(validate.errors)).toBe(true);
  expect(document.windows.map(({ seconds }) => seconds)).toEqual([60, 300, 600, 3600, 7200, 21_600, 86_400, 259_200]);
  expect(document.smallestWindows.map(({ caught }) => caught)).toEqual([0.99, 0.999, 0.9999]);
  expect(document.key).toMatchObject({ bytes: 36, type: 'uuid', order: 'random' });
  expect(document.beyondLongestDelay).toBeGreaterThan(0);
  // Four jobs on four days.
  expect(document.reused.likely * document.throughput.mean * 4 * 86_400).toBeCloseTo(12, 0);
  const { low, high } = document.duplicates.share;
  const truth = trueDuplicates(shape, 0, 4 * 86_400);
  expect(low).toBeLessThan(truth);
  expect(high).toBeGreaterThan(truth);

  const text = await run(cwd, 'events.csv', ...columns, '--window', '2h');
  for (const words of ['▲ your window', '2 h (yours)', 'smallest window']) expect(text.stdout).toContain(words);
  const markdown = await run(cwd, 'events.csv', ...columns, '--format', 'markdown');
  expect(markdown.stdout).toContain('### Dedup window');
});

test.each([60, 80, 120])('keeps to a width of %d columns', async (width) => {
  const cwd = folderWith({ 'events.csv': csv });
  const { stdout } = await run(cwd, 'events.csv', ...columns, '--window', '2h', '--width', String(width));
  expect(stdout.split('\n').filter((line) => line.length > width)).toEqual([]);
});

test('charts delays below one second', async () => {
  const lines = Array.from({ length: 400 }, (_, index) => {
    const time = Date.UTC(2026, 10, 1) + (index >> 1) * 60_000 + (index % 2) * 200;
    return `${index >> 1},${new Date(time).toISOString()}\n`;
  });
  const cwd = folderWith({ 'events.csv': `k,t\n${lines.join('')}` });
  const { stdout } = await run(cwd, 'events.csv', '--key', 'k', '--time', 't', '--format', 'html');
  const drawing = stdout.split('<figure>').find((part) => part.includes('by delay')) ?? '';
  expect(drawing).toMatch(/<rect\s+class="column"/);
});

test('gives the same report from the printed query as from the files', async () => {
  const cwd = folderWith({ 'events.csv': csv });
  const direct = await run(cwd, 'events.csv', ...columns, '--window', '2h', '--format', 'json');
  const { stdout: query } = await run(cwd, '--sql', 'duckdb', '--table', 'events', ...columns, '--window', '2h');
  const connection = await (await DuckDBInstance.create(':memory:')).connect();
  await connection.run(`CREATE TABLE events AS SELECT * FROM read_csv('${join(cwd, 'events.csv')}')`);
  await connection.run(`COPY (${query}) TO '${join(cwd, 'summary.csv')}' (HEADER)`);
  expect(read(await run(cwd, '--summary', 'summary.csv', '--format', 'json'))).toEqual(read(direct));

  const summary = readFileSync(join(cwd, 'summary.csv'), 'utf8');
  // As PowerShell writes what psql prints, and as ClickHouse does in its format JSON.
  writeFileSync(join(cwd, 'utf-16.csv'), `\uFEFF${summary}`, 'utf16le');
  const [heading = '', ...lines] = summary.trim().split('\n');
  const names = heading.split(',');
  const rows = lines.map((line) => Object.fromEntries(line.split(',').map((value, at) => [names[at], value || null])));
  writeFileSync(join(cwd, 'summary.json'), JSON.stringify({ meta: names, data: rows }, undefined, 2));
  for (const file of ['utf-16.csv', 'summary.json']) {
    expect(read(await run(cwd, '--summary', file, '--format', 'json'))).toEqual(read(direct));
  }

  writeFileSync(join(cwd, 'cut.csv'), summary.split('\n').slice(0, 1000).join('\n'));
  writeFileSync(join(cwd, 'payload.csv'), 'part,"secret" key\n');
  for (const file of ['cut.csv', 'payload.csv']) {
    const { code, stdout, stderr } = await runInMemory(['observe', '--summary', file], { cwd });
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toContain('invalid summary');
    expect(stderr).not.toContain('secret');
  }
});

test('writes a profile whose plan cites the log', async () => {
  const profile = 'workload:\n  # from the dashboard\n  throughput: 5 msg/day # a guess\ninbox: {window: 7 d}\n';
  const cwd = folderWith({ 'events.csv': csv, 'service.yaml': profile });
  await run(cwd, 'events.csv', ...columns, '--write', 'service.yaml');
  const written = readFileSync(join(cwd, 'service.yaml'), 'utf8');
  expect(written).toMatch(/retryRate: \S+\.\.\S+\.\.\S+ # observe, [\d,]+ events, 2026-11-01 to 2026-11-04/);
  expect(written).toMatch(/# from the dashboard\n  # a guess\n  throughput: /);
  const { code, stdout } = await runInMemory(['plan', 'service.yaml', '--samples=100', '--format', 'json'], { cwd });
  expect(code).toBe(0);
  expect(stdout).toMatch(/"counted": "observe, [\d,]+ events, 2026-11-01 to 2026-11-04"/);
  const text = await runInMemory(['plan', 'service.yaml', '--samples=100'], { cwd });
  expect(text.stdout.replaceAll(/\s+/g, ' ')).toMatch(
    /Measured \d inputs by observe, [\d,]+ events, 2026-11-01 to 2026-11-04/,
  );
});

test('writes a likely retry rate of zero for a log without duplicates', async () => {
  const cwd = folderWith({ 'events.csv': 'k,t\n1,2026-11-01T00:00:00Z\n2,2026-11-01T01:00:00Z\n' });
  await run(cwd, 'events.csv', '--key', 'k', '--time', 't', '--write', 'service.yaml');
  expect(readFileSync(join(cwd, 'service.yaml'), 'utf8')).toMatch(/retryRate: 0%\.\.0%\.\.\d/);
  const { stdout } = await runInMemory(['plan', 'service.yaml', '--samples=100', '--format', 'json'], { cwd });
  expect(JSON.parse(stdout)).toMatchObject({ figures: { 'duplicates.producerRetry': { value: 0 } } });
});

test('writes a valid retry rate when duplicates outnumber messages', async () => {
  const copies = ['a', 'a', 'a', 'b', 'b', 'b', 'c'].map((key, second) => `${key},2026-11-01T00:00:0${second}Z\n`);
  const cwd = folderWith({ 'events.csv': `k,t\n${copies.join('')}` });
  await run(cwd, 'events.csv', '--key', 'k', '--time', 't', '--write', 'service.yaml');
  expect(await runInMemory(['plan', 'service.yaml', '--samples=100'], { cwd })).toMatchObject({ code: 0, stderr: '' });
});

test.each([
  ['a table and a file', ['postgres:///shop', 'events.csv', '--table', 'events']],
  ['nothing', []],
])('rejects %s as the source', async (_name, argv) => {
  const { code, stderr } = await runInMemory(['observe', ...argv, ...columns]);
  expect(code).toBe(2);
  expect(stderr).toContain('expected one source');
});

test('a sample estimates the same rate with a wider interval', async () => {
  const cwd = folderWith({ 'events.csv': csv });
  const all = read(await run(cwd, 'events.csv', ...columns, '--format', 'json'));
  const some = read(await run(cwd, 'events.csv', ...columns, '--sample', '1/4', '--format', 'json'));
  expect(some).toMatchObject({ sample: 4, events: all.events });
  const width = ({ duplicates: { share } }: ObserveDocument): number => share.high - share.low;
  expect(width(some)).toBeGreaterThan(1.2 * width(all));
  expect(some.duplicates.share.low).toBeLessThan(all.duplicates.share.likely);
  expect(some.duplicates.share.high).toBeGreaterThan(all.duplicates.share.likely);
});

// The fixtures are the summary and the report that release a67adf6 produced for one generated log.
test('reads a summary saved by the previous release and reports the same numbers', async () => {
  const cwd = join(import.meta.dirname, 'released');
  const {
    notes: _notes,
    version: _version,
    ...expected
  } = JSON.parse(readFileSync(join(cwd, 'report.json'), 'utf8'), allowRounding);
  const document = read(await run(cwd, '--summary', 'summary.csv', '--format', 'json'));
  expect(document).toMatchObject({ ...expected, skipped: [{ reason: 'no-key-or-time', count: 1 }] });
});

test('does not write a retry delay when duplicates keep the original timestamp', async () => {
  const cwd = folderWith({ 'events.csv': 'k,t\na,1796292000\na,1796292000\nb,1796292060\n' });
  await run(cwd, 'events.csv', '--key', 'k', '--time', 't', '--write', 'service.yaml');
  expect(readFileSync(join(cwd, 'service.yaml'), 'utf8')).not.toContain('upstreamHorizon');
});
