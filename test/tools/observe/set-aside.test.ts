import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ObserveDocument } from '../../../src/tools/observe/document.ts';
import { folderWith } from '../../cli/folder.ts';
import { type Outcome, runInMemory } from '../../cli/program.ts';
import { type Recurrence, recurringLog } from './recurring-log.ts';
import { queryDuckDb } from './reference-log.ts';
import { sampleCases } from '../../sample-cases.ts';

const log = 'log.csv --key id --time ts';
const folderOf = (recurrence: Recurrence): string => folderWith({ 'log.csv': recurringLog(recurrence) });
const run = (cwd: string, flags: string): Promise<Outcome> => runInMemory(['observe', ...flags.split(' ')], { cwd });

async function observe(cwd: string, flags: string): Promise<ObserveDocument & { readonly code: number }> {
  const { code, stdout } = await run(cwd, `${flags} --format json`);
  return { ...JSON.parse(stdout), code };
}

const listRules = ({ findings }: ObserveDocument): readonly string[] =>
  findings.map(({ level, rule }) => `${level} ${rule}`);

describe('60,000 keys over 30 d, of which 300 recur, with a 7 d window', () => {
  const check = `${log} --window 7d --fail-on failure`;

  test.each(sampleCases(['text', 'markdown', 'html'], 3))('the %s report says what it set aside', async (format) => {
    const { code, stdout } = await run(folderOf({ after: [10] }), `${log} --window 7d --format ${format}`);
    const text = stdout.replaceAll(/\s+/g, ' ');
    expect(code).toBe(0);
    expect(text).not.toMatch(/No duplicates found|The true rate/);
    expect(text).toContain('300 repeats were set aside');
    expect(text.match(/a whole number of days apart/g)).toHaveLength(1);
    expect(text).toContain('exclude what was set aside');
    expect(text).toContain('add --count-repeats');
    expect(text).toContain('the 7 d window misses 300');
  });

  const recurrences: readonly (Recurrence & { reason: string; count: number })[] = [
    { after: [10], reason: 'whole-days', count: 300 },
    // No gap exceeds the window, but the second repeat is 10 d after the first occurrence.
    { after: [5, 10], reason: 'scheduled', count: 600 },
    { after: [20.3], areLast: true, reason: 'stray-repeat', count: 300 },
  ];

  test.each(sampleCases(recurrences, 3))(
    'repeats after $after d fail the window check, whether set aside as $reason or counted',
    async (recurrence) => {
      const { reason, count } = recurrence;
      const cwd = folderOf(recurrence);
      expect(await observe(cwd, check)).toMatchObject({
        code: 1,
        setAside: [{ reason, count }],
        duplicates: { share: { likely: 0 } },
        findings: [{ rule: 'set-aside-beyond-window', message: expect.stringContaining('misses 300 ') }],
      });
      const counted = await observe(cwd, `${check} --count-repeats`);
      expect(counted).toMatchObject({
        code: 1,
        setAside: [],
        reused: { likely: 0 },
        findings: [{ rule: 'missed-duplicates', message: expect.stringMatching(/^300 duplicates/) }],
      });
      // 300 of all keys, or of the 40,000 that have 10 d of log after them.
      expect(counted.windows.at(-1)?.escaping.likely).toBeCloseTo(recurrence.areLast ? 0.005 : 0.0075, 3);
      expect(counted.hours.reduce((sum, { messages }) => sum + messages, 0)).toBe(60_000);
    },
  );

  test('repeats after 2 d are a warning when set aside, and caught when counted', async () => {
    const cwd = folderOf({ after: [2] });
    const found = await observe(cwd, check);
    expect(found).toMatchObject({ code: 0, setAside: [{ reason: 'whole-days', count: 300 }] });
    expect(listRules(found)).toEqual(['warning set-aside-within-window']);
    expect(found.hours.filter(({ duplicates }) => duplicates !== 0)).toEqual([]);
    expect(await run(cwd, `${log} --window 7d --fail-on warning`)).toMatchObject({ code: 1 });
    const counted = await observe(cwd, `${log} --window 7d --fail-on warning --count-repeats`);
    expect(counted).toMatchObject({ code: 0, findings: [] });
    expect(counted.windows.at(-1)?.caught.likely).toBeCloseTo(300 / 56_000, 4);
  });

  test('duplicates after 10.3 d change the exit code only with --fail-on', async () => {
    const cwd = folderOf({ after: [10.3] });
    expect(await run(cwd, check)).toMatchObject({
      code: 1,
      stderr: 'Findings at or above --fail-on failure: missed-duplicates\n',
    });
    expect(await run(cwd, `${log} --window 7d`)).toMatchObject({ code: 0, stderr: '' });
    expect(await run(cwd, `${log} --window 7d --fail-on never`)).toMatchObject({ code: 0, stderr: '' });
  });

  test('--write says what it left out, and saves the counted repeats even if the run fails', async () => {
    const cwd = folderOf({ after: [10] });
    expect((await run(cwd, `${log} --write a.yaml`)).stderr).toContain('does not cover it: 300 set-aside repeats');
    expect(await run(cwd, `${check} --count-repeats --write a.yaml`)).toMatchObject({ code: 1 });
    const profile = readFileSync(join(cwd, 'a.yaml'), 'utf8');
    expect(profile).toMatch(/upstreamRetryRate: \S+\.\.0\.7\d+%\.\./);
    expect(profile).toMatch(/upstreamHorizon: 10 d/);
  });
});

const keys = 6000;

describe('repeats that were set aside after 2 d, beside duplicates after 1 min', () => {
  const quick = Array.from({ length: 50 }, (_, key) =>
    [0, 60].map((second) => `q${key},${1_762_000_000 + key * 9000 + second}000\n`),
  );
  const files = { 'log.csv': recurringLog({ after: [2], keys }) + quick.flat().join('') };

  test.each(['text', 'markdown', 'html'])('are not reported as covered in the %s report', async (format) => {
    const { stdout } = await run(folderWith(files), `${log} --format ${format}`);
    const text = stdout.replaceAll(/<[^>]*>|\|/g, ' ').replaceAll(/\s+/g, ' ');
    expect(text).toMatch(/Every counted duplicate came within 1 min\..* 30 set-aside repeats came up to 2\.\d+ d late/);
    expect(text).toMatch(/ 1 d \S+ set aside 3 d \S+ none seen/);
  });

  test('are not reported as covered by --write', async () => {
    const { stderr } = await run(folderWith(files), `${log} --write a.yaml`);
    expect(stderr).not.toContain('within the assumed');
    expect(stderr).toMatch(/30 set-aside repeats.* --count-repeats/s);
  });
});

test('the delay of a scheduled key runs from its first event, as a dedup window does', async () => {
  const { longestSetAsideDelay } = await observe(folderOf({ after: [1, 2, 3], keys }), log);
  expect(longestSetAsideDelay).toBe(3 * 86_400);
});

test.each([
  [[], []],
  [[7], []],
  [[7 + 1 / 86_400_000], ['failure missed-duplicates']],
])('a 7 d window is judged to the millisecond for delays of %j d', async (after, rules) => {
  expect(listRules(await observe(folderOf({ after, keys }), `${log} --window 7d --count-repeats`))).toEqual(rules);
});

test('a log without repeats or skipped input reports "No duplicates found"', async () => {
  const { code, stdout } = await run(folderOf({ after: [], keys }), `${log} --window 7d --fail-on warning`);
  expect(code).toBe(0);
  expect(stdout).toContain('No duplicates found.');
  expect(stdout).not.toMatch(/set aside/i);
});

test('a late duplicate of a scheduled key fails the window check, even if the previous run is within the window', async () => {
  const found = await observe(folderOf({ after: [1, 2, 8.3], keys }), `${log} --window 7d`);
  expect(listRules(found)).toEqual(['failure set-aside-beyond-window']);
});

test('counts a repeat whose original has a wrong year', async () => {
  const cwd = folderWith({ 'log.csv': `${recurringLog({ after: [], keys })}k9,${Date.UTC(2001, 0, 1)}\n` });
  expect((await observe(cwd, log)).setAside).toMatchObject([
    { reason: 'stray-repeat', count: 1 },
    { reason: 'stray-time', count: 1 },
  ]);
  const { duplicates, longestDelay } = await observe(cwd, `${log} --count-repeats`);
  expect(duplicates.share.likely).toBeCloseTo(1 / keys, 6);
  expect((longestDelay ?? 0) / (365 * 86_400)).toSatisfy((years: number) => years > 24.8 && years < 24.9 * 1.1);
});

const plain = recurringLog({ after: [], keys });

const omissions: readonly [reason: string, files: Record<string, string>, flags: string, rules: readonly string[]][] = [
  ['no-time', { 'log.csv': `${plain}k1,soon\n` }, log, ['warning unchecked-input']],
  ['filtered', { 'log.csv': plain }, `${log} --where id!=k1`, []],
  ['file-copy', { 'a.csv': plain, 'b.csv': plain }, '. --key id --time ts', []],
  [
    'file-extension',
    { 'a.csv': plain, 'a.csv.1': 'id,ts\nk1,1762000000\n', _SUCCESS: '', '.a.crc': 'x', 'b.log': 'id,ts\n' },
    '. b.log --key id --time ts',
    ['warning unchecked-input'],
  ],
];

test.each(sampleCases(omissions, 2))(
  'does not say "No duplicates found" after leaving out input as %s',
  async (reason, files, flags, rules) => {
    const cwd = folderWith(files);
    const found = await observe(cwd, `${flags} --window 7d`);
    expect(found.setAside).toMatchObject([{ reason, count: 1 }]);
    expect(listRules(found)).toEqual(rules);
    expect((await run(cwd, flags)).stdout).toContain('No duplicates counted, but part of the input was set aside.');
  },
);

test('lists the events outside a sample', async () => {
  const found = await observe(folderWith({ 'log.csv': plain }), `${log} --sample 1/4 --window 7d`);
  const unsampled = found.setAside.find(({ reason }) => reason === 'unsampled');
  expect((unsampled?.count ?? 0) / keys).toBeCloseTo(0.75, 1);
  expect(listRules(found)).toEqual(['warning unchecked-input']);
});

const coverages = [
  ['45d', [], ['failure log-too-short']],
  ['30d', [], ['failure log-too-short']],
  ['20d', [], ['warning log-too-short']],
  ['15d', [], []],
  ['7d', [0], ['warning delays-unknown']],
] as const;

test.each(sampleCases(coverages, 2))(
  'says whether a 30 d log can judge a %s window with delays of %j',
  async (window, after, rules) => {
    expect(listRules(await observe(folderOf({ after, keys }), `${log} --window ${window}`))).toEqual(rules);
  },
);

test.each([
  [`${log} --fail-on failure`, 'requires --window'],
  ['--sql trino --table t --key id --time ts --window 7d --fail-on failure', 'does not apply to --sql'],
  ['--sql trino --table t --key id --time ts --count-repeats', 'does not apply to --sql'],
])('rejects %s', async (flags, message) => {
  expect(await run(folderWith(), flags)).toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining(message),
  });
});

describe('a summary', () => {
  async function summarize(window: string): Promise<string> {
    const cwd = folderOf({ after: [5, 10], keys });
    const { stdout: query } = await run(cwd, `--sql duckdb --table events --key id --time ts --window ${window}`);
    await queryDuckDb(`CREATE TABLE events AS FROM '${join(cwd, 'log.csv')}';
      COPY (${query}) TO '${join(cwd, 'summary.csv')}' (HEADER)`);
    return cwd;
  }

  test.each(['--fail-on failure', '--fail-on failure --count-repeats'])(
    'agrees with the files for %s',
    async (flags) => {
      const cwd = await summarize('7d');
      const { notes: _notes, ...direct } = await observe(cwd, `${log} --window 7d ${flags}`);
      expect(await observe(cwd, `--summary summary.csv ${flags}`)).toMatchObject({ ...direct, code: 1 });
    },
  );

  test('needs --window for --fail-on if its query has only the standard windows', async () => {
    expect(await run(await summarize('24h'), '--summary summary.csv --fail-on failure')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('requires --window'),
    });
  });

  test.each(['late', 'reused'])('is rejected without its %s rows', async (part) => {
    const cwd = await summarize('7d');
    const lines = readFileSync(join(cwd, 'summary.csv'), 'utf8').split('\n');
    writeFileSync(join(cwd, 'cut.csv'), lines.filter((line) => !line.startsWith(`${part},`)).join('\n'));
    expect(await run(cwd, '--summary cut.csv')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('truncated'),
    });
  });
});

// Both summaries are of 31 keys a day apart, with --window 7d. The first six recur after 10 d, or after 5 d and 10 d.
describe('a summary from the previous release', () => {
  const cwd = join(import.meta.dirname, 'released');

  test('can count keys that occur twice', async () => {
    expect((await observe(cwd, '--summary recurs-once.csv')).setAside).toMatchObject([
      { reason: 'whole-days', count: 6 },
    ]);
    expect(await observe(cwd, '--summary recurs-once.csv --count-repeats --fail-on failure')).toMatchObject({
      code: 1,
      findings: [{ rule: 'missed-duplicates', message: expect.stringMatching(/^6 duplicates/) }],
    });
  });

  test('with scheduled keys is readable, but fails --fail-on and rejects --count-repeats', async () => {
    const summary = '--summary recurs-twice.csv';
    expect(await observe(cwd, summary)).toMatchObject({ code: 0, setAside: [{ reason: 'scheduled', count: 12 }] });
    expect(await run(cwd, `${summary} --fail-on failure`)).toMatchObject({ code: 1 });
    expect(await run(cwd, `${summary} --count-repeats`)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('print the query again'),
    });
  });

  test('is rejected without its late rows', async () => {
    const text = readFileSync(join(cwd, 'recurs-once.csv'), 'utf8').replaceAll(/^late,.*\n/gm, '');
    expect(await run(folderWith({ 'cut.csv': text }), '--summary cut.csv')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('it covers 0 of 6 repeats'),
    });
  });
});
