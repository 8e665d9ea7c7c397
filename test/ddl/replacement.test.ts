import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import { readSignature } from '../../src/cli/output/signature.ts';
import { renderDdl as printDesign } from '../../src/ddl/index.ts';
import { readPrintedDesign } from '../../src/ddl/printed-design.ts';
import { ddlTargets, isDialect } from '../../src/ddl/targets.ts';
import { loadProfile, plan, renderDdl } from '../../src/index.ts';
import { allDesigns, findKeyTable, partitionedTable } from '../../src/model/index.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { planWith, workloadFor } from '../model/agreement/combinations.ts';
import { locateRelease } from '../released/releases.ts';
import { sampleCases } from '../sample-cases.ts';

const run = (line: string, cwd: string) => runInMemory(`ddl ${line}`.split(' '), { cwd });
const readAll = (cwd: string) =>
  globSync('**', { cwd })
    .toSorted()
    .map((name) => [name, readFileSync(join(cwd, name), 'utf8')]);
const readAdvice = (stderr: string, verb: string): string =>
  new RegExp(`To ${verb} .*use: (.+)`).exec(stderr)?.[1] ?? '';

const queue = '--source sqs --database postgres --throughput 50/s';
const partitioned = '--design time-partitioned-inbox --window 7d';
const log = '--source kafka --database postgres --throughput 2000/s';

describe.each(['--directory dedup', '--output dedup'])('%s', (output) => {
  test.each([
    // What earlier releases chose for these services.
    ['--source sqs --database postgres --throughput 100/s --peak 5', `${partitioned} --partition-interval 1d`],
    [queue, '--design time-partitioned-inbox --window 2d --partition-interval 1h'],
    ['--source kafka --database postgres --throughput 20/s', '--design stored-offsets --resend-window 1d'],
    [`${queue} --effect insert`, '--design inbox-table --window 7d'],
    ['--source sqs --database mongodb --throughput 50/s --effect insert', '--design inbox-table --window 7d'],
    [
      '--source kinesis --database dynamodb --throughput 6000/s --partitions 48',
      '--design stored-offsets --resend-window 1.44h',
    ],
    [log, '--design stored-offsets --resend-window 12min'],
    // Arguments that a user forgot to repeat.
    [`${queue} --design time-partitioned-inbox`, `${partitioned} --partition-interval 1h`],
    [log, '--design stored-offsets --resend-window 6h --set inbox.shortWindow.retention=drop-partitions'],
    [`${queue} --for mysql --design time-partitioned-inbox`, `${partitioned} --partition-interval 6h`],
    [`${queue} --short --schema app`, '--design inbox-table --window 21d'],
    [`${queue} --effect call --for redis`, '--design claim --window 10d'],
    ['--source sqs --set effect.system=stripe --throughput 5/s --for mysql', '--design provider-key --window 10d'],
    [log, '--design stored-offsets-only'],
    ['--source kafka --database redis --throughput 2000/s --resend-delay none', '--design inbox-table --window 7d'],
    ['--source kafka --database redis --throughput 2000/s', '--design stored-offsets --resend-window 6h'],
  ])('%s does not replace the files of %s', async (service, installed) => {
    const cwd = folderWith();
    const line = `${service} ${output}`;
    expect(await run(`${line} ${installed}`, cwd)).toMatchObject({ code: 0 });
    const before = readAll(cwd);
    const { code, stderr } = await run(line, cwd);
    expect([code, readAdvice(stderr, 'keep'), readAll(cwd)]).toEqual([2, installed, before]);
    expect([(await run(`${line} ${installed}`, cwd)).code, readAll(cwd)]).toEqual([0, before]);
    expect(await run(`${line} ${readAdvice(stderr, 'replace')}`, cwd)).toMatchObject({ code: 0 });
    expect(readAll(cwd)).not.toEqual(before);
    expect(await run(line, cwd)).toMatchObject({ code: 0 });
  });

  test.each([
    ['--window 21d', '--window 5d', 0],
    ['--window 21d', '--force', 0],
    ['--window 21d', '--upgrade', 0],
    ['--peak 1', '--peak 2', 0],
    ['--window 21d', '--design time-partitioned-inbox', 2],
    ['--design time-partitioned-inbox', '--design keyed-inbox', 2],
    ['--design time-partitioned-inbox', '--upgrade', 2],
    ['--design time-partitioned-inbox', '--design time-partitioned-inbox --partition-interval 1h', 0],
    ['--design time-partitioned-inbox', '--design time-partitioned-inbox --window 21d', 0],
    // A window of 2 d has hourly partitions by default.
    ['--design time-partitioned-inbox', '--design time-partitioned-inbox --window 2d', 2],
    ['--design time-partitioned-inbox', '--design time-partitioned-inbox --window 2d --upgrade', 2],
    ['--design time-partitioned-inbox', '--design time-partitioned-inbox --window 2d --partition-interval 1d', 0],
  ])('after %s, %s exits with %i', async (first, second, code) => {
    const cwd = folderWith();
    await run(`${queue} ${output} ${first}`, cwd);
    expect(await run(`${queue} ${output} ${second}`, cwd)).toMatchObject({ code });
  });
});

test.each([
  ['', '--upgrade'],
  ['--upgrade', ''],
])('the queries of a directory follow its latest script, printed with "%s"', async (latest, earlier) => {
  const cwd = folderWith();
  const print = (flags: string) => run(`${queue} --directory dedup ${flags}`.trim(), cwd);
  await print(earlier);
  expect(await print(`--design time-partitioned-inbox ${latest}`)).toMatchObject({ code: 0 });
  const before = readAll(cwd);
  expect([(await print(earlier)).code, readAll(cwd)]).toEqual([2, before]);
});

test('a dedup table does not lose its partitions while its window is stated', async () => {
  const cwd = folderWith();
  const line = `${log} --design stored-offsets --resend-window 1h --output dedup.sql`;
  await run(`${line} --set inbox.shortWindow.retention=drop-partitions`, cwd);
  const { code, stderr } = await run(line, cwd);
  expect([code, readAdvice(stderr, 'replace')]).toEqual([
    2,
    '--design stored-offsets --resend-window 1h --set inbox.shortWindow.retention=delete',
  ]);
});

test('the window of a preset does not replace another', async () => {
  const cwd = folderWith();
  const line = '--preset payments-ledger-queue --design inbox-table --output dedup.sql';
  await run(`${line} --window 20d`, cwd);
  const { code, stderr } = await run(line, cwd);
  expect([code, readAdvice(stderr, 'keep')]).toEqual([2, '--design inbox-table --window 20d']);
});

test('the directory of 0.3.0 keeps its window of 12 min', async () => {
  const cwd = folderWith();
  cpSync(join(locateRelease('26f382f'), 'sql/batched-directory'), cwd, { recursive: true });
  const { code, stderr } = await run(`${log} --directory .`, cwd);
  expect([code, readAdvice(stderr, 'keep')]).toEqual([2, '--design stored-offsets --resend-window 12min']);
});

test('a file that the new design lacks is named, and not deleted', async () => {
  const cwd = folderWith();
  await run(`${queue} --directory dedup`, cwd);
  const { stderr } = await run(`${queue} --directory dedup --effect insert --design natural-idempotence`, cwd);
  expect(stderr).toBe('dedup/alerts.yaml is not part of this output. Delete it if you no longer use it.\n');
  expect(readAll(cwd)).toHaveLength(3);
});

test.each(sampleCases(globSync(['*/sql/*.*', '*/sql/*/consumer.schema.sql'], { cwd: locateRelease('.') }), 3))(
  'the released %s has a design, and the window that its code uses',
  (file) => {
    const { state, body } = readSignature(readFileSync(locateRelease(file), 'utf8'));
    const { design, windows = [] } = readPrintedDesign(body) ?? {};
    expect(state).toMatch(/intact|unchecked/);
    expect(windows.length > 0).toBe(design && findKeyTable(design) !== undefined);
    expect(windows.filter((seconds) => !new RegExp(`\\b${seconds}\\b`).test(body))).toEqual([]);
  },
);

test.each(allDesigns)('every script for $name has its design and window', (design) => {
  const planned = planWith({ ...workloadFor(design, 'postgres', 'delete'), 'inbox.shortWindow.length': '1 d' });
  const selected = { ...planned.selected, key: design.key, name: design.name, possible: true };
  for (const target of ddlTargets) {
    const printed = readPrintedDesign(printDesign({ ...planned, selected }, target));
    const windows = findKeyTable(design) ? [86_400] : [];
    const interval = isDialect(target) && design.tables.includes(partitionedTable) ? 3600 : undefined;
    expect(printed, target).toEqual({ name: design.name, design, windows, interval, isSql: isDialect(target) });
  }
});

test.each(ddlTargets)('a stated window is not called an assumption for %s', (target) => {
  const print = (inbox: { shortWindow?: { length: string } }): string => {
    const values = {
      source: { system: 'kafka' },
      effect: { system: 'postgres' },
      workload: { throughput: 500 },
      design: 'stored-offsets',
      inbox,
    } as const;
    return renderDdl(plan(loadProfile({ values })), target);
  };
  expect(print({})).toContain('This window is an assumption');
  expect(print({ shortWindow: { length: '2 d' } })).not.toContain('This window is an assumption');
});
