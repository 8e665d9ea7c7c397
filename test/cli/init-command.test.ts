import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { questions } from '../../src/cli/questions.ts';
import { plan } from '../../src/model/index.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { profileSources } from '../../src/files/profile-files.ts';
import { folderWith } from './folder.ts';
import { paste } from './paste.ts';
import { runInMemory } from './program.ts';

const down = '\u001B[B';

/** A person who answers each question once it is asked: with the text for its path, or by pressing enter. */
function person(answers: Readonly<Record<string, string>>) {
  const input = new PassThrough();
  const output = new PassThrough();
  // A terminal stays open after a question, as standard error does.
  output.end = () => output;
  const open = [...questions];
  let said = '';
  output.on('data', (piece: Buffer) => {
    said += stripVTControlCharacters(piece.toString());
    const asked = open.findIndex(({ asks }) => said.includes(asks));
    if (asked < 0) return;
    const [question] = open.splice(asked, 1);
    setTimeout(() => input.write(`${answers[question?.path ?? ''] ?? ''}\r`), 20);
  });
  return { conversation: { input, output }, said: () => said };
}

test('init asks, says what each answer changes, and writes a profile that plan finds by itself', async () => {
  const cwd = folderWith({});
  const { conversation, said } = person({
    'workload.throughput': '2000/s',
    'producer.retryRate': '0.05%',
    'inbox.window': '3 d',
  });
  expect(await runInMemory(['init', '--preset', 'payments-ledger-queue'], { cwd, conversation })).toMatchObject({
    code: 0,
    stdout: '',
  });
  expect(said()).toContain('inbox size');
  const text = readFileSync(join(cwd, 'dedup-planner.yaml'), 'utf8');
  expect(text).toContain('extends: payments-ledger-queue');
  expect(text).toMatch(/ {2}window: 3 d # \S/);
  const { code, stdout, stderr } = await runInMemory(['plan'], { cwd });
  expect([code, stderr]).toEqual([0, 'Using dedup-planner.yaml from the current directory\n']);
  expect(stdout).toMatch(/window of 3 d |Dedup window: (. )?3 d /);
});

test('init says in a pipe what to do instead', async () => {
  const { code, stdout, stderr } = await runInMemory(['init'], { cwd: folderWith({}) });
  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toContain('presets show payments-ledger > dedup-planner.yaml');
});

test('init ends at Ctrl-C without a file, and without calling itself a defect', async () => {
  const cwd = folderWith({});
  const { conversation } = person({ 'effect.system': '\u0003' });
  const { code, stderr } = await runInMemory(['init'], { cwd, conversation });
  expect([code, stderr.trim()]).toEqual([130, 'Cancelled; no profile was written.']);
  expect(readdirSync(cwd)).toEqual([]);
});

test('a source that is not on the list is asked for its kind, and a queue is asked no partitions', async () => {
  const cwd = folderWith({});
  // The last of the list is a step up from the first.
  const up = '\u001B[A';
  const { conversation, said } = person({ 'source.system': up, 'source.kind': down });
  expect(await runInMemory(['init'], { cwd, conversation })).toMatchObject({ code: 0 });
  expect(said()).toContain('Is it a log or a queue?');
  expect(said()).not.toContain('How many partitions?');
  const text = readFileSync(join(cwd, 'dedup-planner.yaml'), 'utf8');
  expect(text).toMatch(/ {2}# system: \S+ # .*\n {2}kind: queue # /);
});

test('init replaces no file unless it is told to', async () => {
  const cwd = folderWith({ 'dedup-planner.yaml': 'name: mine\n' });
  const { code, stderr } = await runInMemory(['init'], { cwd, conversation: person({}).conversation });
  expect(code).toBe(2);
  expect(stderr).toContain('--force');
  expect(readFileSync(join(cwd, 'dedup-planner.yaml'), 'utf8')).toBe('name: mine\n');
});

test('a profile that is named wins over the one in the folder', async () => {
  const cwd = folderWith({ 'dedup-planner.yaml': 'name: mine\nworkload: {throughput: 1/s}\n' });
  const { stdout, stderr } = await runInMemory(['plan', '--preset', 'payments-ledger'], { cwd });
  expect(stderr).toBe('');
  expect(stdout).toMatch(/^payments-ledger: 2,000 msg\/s/);
});

test('Kafka to PostgreSQL ends in a sized plan, and in a command that prints it', async () => {
  const cwd = folderWith({});
  const { conversation } = person({
    'workload.throughput': '800/s',
    'consumer.rebalanceRate': '20',
    'producer.retryRate': '0.1',
    'inbox.rowSize': '120',
    'producer.upstreamHorizon': '10 min',
  });
  const { stderr } = await runInMemory(['init', "Ann's orders.yaml"], { cwd, conversation });
  const text = readFileSync(join(cwd, "Ann's orders.yaml"), 'utf8');
  for (const line of [
    'system: kafka',
    'system: postgres',
    'retryRate: 0.1%',
    'rebalanceRate: 20/day',
    'rowSize: 120 B',
  ])
    expect(text).toContain(`\n  ${line} #`);
  const next = stderr.split('Next: ')[1]?.trim();
  const { code, stdout } = await paste(`${next} --cost aws --budget 'cost.monthly <= 100 USD'`, cwd);
  expect(code).toBe(0);
  // 800/s × 86,400 s × 0.1%
  expect(stdout).toContain('69,120');
  expect(stdout).toMatch(/^Monthly cost: \$/m);
});

test('a webhook that calls a provider is asked for the key retention and for a store', async () => {
  const cwd = folderWith({});
  const { conversation, said } = person({
    'source.system': down.repeat(5),
    'effect.kind': down.repeat(4),
    'effect.idempotencyKeyWindow': '24 h',
    'workload.throughput': '5/s',
  });
  expect(await runInMemory(['init'], { cwd, conversation })).toMatchObject({ code: 0 });
  const text = readFileSync(join(cwd, 'dedup-planner.yaml'), 'utf8');
  for (const line of ['system: webhook', 'kind: external-call', 'idempotencyKeyWindow: 24 h', 'store: postgres'])
    expect(text).toContain(`\n  ${line} #`);
  expect(said()).toContain('Celery');
  expect(said()).not.toContain('can the application resend');
});

const planOf = (answers: Readonly<Record<string, string>>) =>
  plan(
    loadProfile(
      { flags: Object.entries(answers).map(([path, text]) => ({ flag: path, path, text })) },
      profileSources('.'),
    ),
    { comparison: false },
  );

const offered = (path: string, answers?: Readonly<Record<string, string>>): readonly string[] =>
  Object.keys(questions.find((each) => each.path === path)?.choices?.(answers && planOf(answers).profile) ?? {}).filter(
    Boolean,
  );

const pipelines: readonly Readonly<Record<string, string>>[] = [
  { 'source.kind': 'log' },
  { 'source.kind': 'queue' },
  ...offered('source.system').map((source) => ({ 'source.system': source, 'effect.system': 'postgres' })),
  ...['relative', 'external-call', 'broker-write'].flatMap((kind) =>
    offered('effect.system', { 'effect.kind': kind }).map((system) => ({
      'source.system': 'kafka',
      'effect.kind': kind,
      'effect.system': system,
    })),
  ),
];

test.each(pipelines)('%j has a size once the missing inputs that init asks for are set', (pipeline) => {
  const known = { ...pipeline, 'workload.throughput': '800/s' };
  const sizing = { 'horizons.producerRetry': '2 min', 'producer.upstreamHorizon': '10 min' };
  const before = planOf(known);
  const asked = Object.entries(sizing).filter(
    ([path]) =>
      before.missing.some(({ input }) => input === path) && questions.some((question) => question.path === path),
  );
  const { figures } = asked.length === 0 ? before : planOf({ ...known, ...Object.fromEntries(asked) });
  expect(figures.get('provision.dataBytes')?.value).toBeGreaterThanOrEqual(0);
  expect([...figures.values()].filter(({ id, bound }) => id.startsWith('provision.') && bound)).toEqual([]);
});
