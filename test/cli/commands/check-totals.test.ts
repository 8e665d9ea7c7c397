import { join } from 'node:path';
import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { type CheckDocument, checkSchema } from '../../../src/documents/check.ts';
import { check, loadProfile, plan } from '../../../src/index.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

type Files = Readonly<Record<string, string>>;

/** A service that stores `rate` × 86,400 rows, and writes each row twice: an insert and a delete. */
const service = (rate: number, more = ''): string =>
  `source: kafka\ndatabase: postgres\ndesign: inbox-table\nwindow: 1 d\nreplay: 1 h\nresend-delay: 1 h\nthroughput: ${rate}/s\n${more}`;

const two = { 's/a.yaml': service(100), 's/b.yaml': service(50) };
const growth = { 'budgets.yaml': '- { expression: totals.writes, baseline: +10% }\n' };
const accept = 'accept:\n  - { rule: baseline.growth, reason: a new market }\n';

const inBase = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`.base/${name}`, text]));

async function judge(
  files: Files,
  ...args: string[]
): Promise<{ code: number; totals: NonNullable<CheckDocument['totalBudgets']> }> {
  const { code, stdout } = await runInMemory(['check', 's', '--json', ...args], { cwd: folderWith(files) });
  return { code, totals: v.parse(checkSchema, JSON.parse(stdout)).totalBudgets ?? [] };
}

const compare = (base: Files, head: Files): ReturnType<typeof judge> =>
  judge({ ...inBase(base), ...head, ...growth }, '--budgets', 'budgets.yaml', '--baseline', '.base');

test.each([
  ['totals.writes <= 300/s', 'met', 0],
  ['totals.writes <= 299/s', 'broken', 1],
])('%s is judged once, on the sum', async (budget, outcome, exit) => {
  const { code, totals } = await judge(two, '--budget', budget);
  expect(code).toBe(exit);
  expect(totals).toMatchObject([
    {
      outcome,
      measured: { value: 300 },
      contributors: [
        { profile: 's/a.yaml', value: 200 },
        { profile: 's/b.yaml', value: 100 },
      ],
    },
  ]);
});

test('every shard counts', async () => {
  const cwd = folderWith({ 's/a.yaml': service(100, 'provision.shards: 4\n') });
  const { stdout } = await runInMemory(['check', 's', '--json', '--budget', 'totals.disk <= 1 TB'], { cwd });
  const { profiles, totalBudgets } = v.parse(checkSchema, JSON.parse(stdout));
  expect((totalBudgets?.[0]?.measured?.value ?? 0) / (profiles[0]?.summary.disk ?? 0)).toBeCloseTo(4);
});

test('an inherited total covers the profiles that have it from the same file', async () => {
  const limit = 'budgets:\n  - totals.writes <= 250/s\n';
  const { totals } = await judge({
    'one.yaml': limit,
    'other.yaml': limit,
    's/a.yaml': service(100, 'extends: ../one.yaml\n'),
    's/b.yaml': service(50, 'extends: ../one.yaml\n'),
    's/c.yaml': service(100, 'extends: ../other.yaml\n'),
    's/d.yaml': service(900),
    's/e.yaml': service(70, limit),
    's/f.yaml': service(70, limit),
  });
  expect(totals.map(({ sharedFile, measured, outcome }) => [sharedFile, measured?.value, outcome])).toEqual([
    ['one.yaml', 300, 'broken'],
    ['other.yaml', 200, 'met'],
    [undefined, 280, 'broken'],
  ]);
});

test.each([
  ['is invalid', 'throughput: fast\n', 2],
  ['has no throughput', 'source: kafka\ndatabase: postgres\ndesign: inbox-table\n', 1],
])('a total is undecided if a profile %s, unless the others exceed it', async (_name, text, exit) => {
  const budgets = ['<= 1000/s', '<= 299/s', '>= 1000/s'].flatMap((limit) => ['--budget', `totals.writes ${limit}`]);
  const { code, totals } = await judge({ ...two, 's/c.yaml': text }, ...budgets);
  expect([code, ...totals.map(({ outcome }) => outcome)]).toEqual([exit, 'unknown', 'broken', 'unknown']);
  for (const total of totals) expect(total.text).toContain('s/c.yaml');
});

test.each<[string, Files, Files, string, number | undefined]>([
  ['growth within the limit', two, { ...two, 's/b.yaml': service(65) }, 'met', 300],
  ['growth beyond it', two, { ...two, 's/b.yaml': service(66) }, 'broken', 300],
  ['a new profile', two, { ...two, 's/c.yaml': service(16) }, 'broken', 300],
  ['traffic taken over from a removed profile', two, { 's/a.yaml': service(150) }, 'met', 300],
  ['an unreadable baseline', { ...two, 's/b.yaml': 'throughput: fast\n' }, two, 'unknown', undefined],
  ['an unreadable removed profile', { ...two, 's/c.yaml': service(9, 'peak: high\n') }, two, 'unknown', undefined],
  ['accepted growth', two, { ...two, 's/b.yaml': service(90, accept) }, 'met', 300],
  ['a new profile that accepts its growth', two, { ...two, 's/c.yaml': service(90, accept) }, 'met', 300],
  [
    'an entry of an earlier change',
    { ...two, 's/b.yaml': service(50, accept) },
    { ...two, 's/b.yaml': service(90, accept) },
    'broken',
    300,
  ],
])('against a baseline: %s', async (_name, base, head, outcome, before) => {
  const { code, totals } = await compare(base, head);
  expect([code, totals[0]?.outcome, totals[0]?.baseline?.value]).toEqual([Number(outcome !== 'met'), outcome, before]);
});

test('a service that joins a shared database is growth of that database', async () => {
  const base = {
    ...two,
    'db.yaml': `budgets:\n  ${growth['budgets.yaml']}`,
    's/a.yaml': service(100, 'extends: ../db.yaml\n'),
  };
  const head = { ...base, 's/b.yaml': service(50, 'extends: ../db.yaml\n') };
  const { totals } = await judge({ ...inBase(base), ...head }, '--baseline', '.base');
  expect(totals).toMatchObject([
    { outcome: 'broken', baseline: { value: 200 }, contributors: [{ profile: 's/b.yaml', value: 100 }] },
  ]);
});

test.each([
  ['warning', 'failure', 0],
  ['warning', 'warning', 1],
  ['failure', 'budget', 1],
  ['failure', 'never', 0],
])('level %s with --fail-on %s exits with %d', async (level, failOn, exit) => {
  const files = { ...two, 'b.yaml': `- { expression: totals.writes <= 1/s, level: ${level} }\n` };
  expect((await judge(files, '--budgets', 'b.yaml', '--fail-on', failOn)).code).toBe(exit);
});

test.each([
  ['text', /^2 profiles checked: 2 passed; budgets on totals: 1 failed\n[^]*✗ totals\.writes <= 1\/s/],
  ['markdown', /^## .*budgets on totals: 1 failed\n[^]*✗ `totals\.writes <= 1\/s`/],
  ['csv', /\ntotals,totals\.writes <= 1\/s,failure,false,/],
  ['junit', /<testsuite name="totals" tests="1" failures="1"/],
  ['sarif', /"level": "error",\s+"message": {\s+"text": "totals\.writes/],
  ['github', /^::error file=s\/a\.yaml,.*::totals\.writes <= 1\/s: actual 300/],
])('%s shows a failed total, also if no plan changed', async (format, pattern) => {
  const args = ['check', 's', '--baseline', '.base', '--budget', 'totals.writes <= 1/s', '--format', format];
  const { code, stdout } = await runInMemory(args, { cwd: folderWith({ ...two, ...inBase(two) }) });
  expect(code).toBe(1);
  expect(stdout).toMatch(pattern);
});

test.each([
  ['totals.window <= 1 d', 'windows do not add up'],
  ['totals.size <= size * 2', 'mixes a total with size'],
  ['total.size <= 1 TB', 'did you mean totals.size?'],
])('%s is rejected', async (budget, message) => {
  const { code, stderr } = await runInMemory(['check', 's', '--budget', budget], { cwd: folderWith(two) });
  expect(code).toBe(2);
  expect(stderr).toContain(message);
});

test('plan and the library leave a total alone, and a saved profile keeps it', async () => {
  const cwd = folderWith({ 'a.yaml': service(100, 'budgets:\n  - totals.size <= 1 B\n') });
  const { code, stdout } = await runInMemory(['plan', 'a.yaml', '--json'], { cwd });
  expect(code).toBe(0);
  expect(JSON.parse(stdout)).not.toHaveProperty('budgets');
  await runInMemory(['plan', 'a.yaml', '-o', 'b.yaml'], { cwd });
  expect(readFileSync(join(cwd, 'b.yaml'), 'utf8')).toContain('- totals.size <= 1 B');
  const result = await check(plan(loadProfile({ preset: 'payments-ledger' })), { budgets: ['totals.size <= 1 B'] });
  expect([result.passes, result.budgets]).toEqual([true, []]);
});
