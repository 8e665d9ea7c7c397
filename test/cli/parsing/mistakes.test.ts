import { expect, test } from 'vitest';
import { faultsOf } from '../../profile/sources.ts';
import { runInMemory } from '../program.ts';

async function reject(line: string): Promise<string> {
  const { code, stderr } = await runInMemory(line.split(' '));
  expect(code).toBe(2);
  return stderr;
}

const findSuggestion = (stderr: string): string | undefined => /did you mean (.*)\?/.exec(stderr)?.[1];

test.each([
  ['plan --tps 5', '--throughput'],
  ['plan --broker kafka', '--source'],
  ['plan --ttl 7d', '--window'],
  ['plan --db postgres', '--database'],
  ['plan --inbox.window 7d', '--window'],
  ['plan --retention 7d', '--window or --source-retention'],
  ['plan --consumers 3', '--instances'],
  ['plan --prefetch 4', '--set consumer.prefetch=4'],
  ['plan --price aws', '--cost'],
  ['plan --out plan.md', '--output'],
  ['plan --verbose', '--full'],
  ['plan --html', '--format html'],
  ['plan --postgres', '--database postgres or --store postgres'],
  ['plan --effect emails', 'email'],
  ['plan --window 7 days', "--window '7 days'"],
  ['plan a.yaml --throughput 2000 msg/s', "--throughput '2000 msg/s'"],
  ['check --thruput 5/s', '--throughput'],
  ['plan --set outbox.instances=2', 'outbox.relays'],
  ['plan --set outbox.lock=none', 'outbox.claim'],
  ['plan --set outbox.pollInterval=5s', undefined],
  ['plan --set consumer.partitions=5', 'partitions'],
  ['plan --set consumer.replicas=3', 'instances or source.replicas or provision.replicas'],
  ['plan --window never', '--window forever'],
  ['plan --design transactional-outbox', '--effect none'],
  ['plan --effect stripe', '--database stripe'],
  ['cost', 'dedup-planner plan --cost aws'],
  ['compare', 'diff'],
  ['payments-ledger', 'dedup-planner plan --preset payments-ledger'],
  ['presets sqs-to-postgre', 'sqs-to-postgres'],
  ['presets shwo telemetry', 'show'],
  ['presets list', 'dedup-planner presets'],
  ['systems kafak', 'kafka'],
  ['explain window.not-coverd', 'window.not-covered'],
])('%s suggests %s', async (line, suggestion) => {
  expect(findSuggestion(await reject(line))).toBe(suggestion);
});

test.each([
  ['inbox: {window: forever}', 'window: forever'],
  ['effect: stripe', 'database: stripe'],
  ['effect: {kind: emial}', '"call"'],
  ['outbox: {instances: 2}', 'outbox.relays'],
])('in a profile, %s suggests %s', (text, suggestion) => {
  expect(faultsOf(text)[0]?.suggestion).toBe(suggestion);
});

test('the example for an unknown key uses the flag of the suggested one', async () => {
  expect(await reject('plan --set tps=5/s')).toContain('for example: --throughput 5/s');
});

test.each([
  ['plan --preset shared/company.yaml', 'shared/company.yaml'],
  ['ddl --preset company.JSON', 'company.JSON'],
  ['plan --preset shared\\company', 'shared\\company'],
  ['diff preset:a$b.yml preset:telemetry', 'a$b.yml'],
])('%s names the missing file, and lists no presets', async (line, file) => {
  const stderr = await reject(line);
  expect(stderr).toContain(`--preset ${file}: cannot be read: no such file`);
  expect(stderr).not.toContain('kafka-to-postgres');
});

test('solve suggests its own flag for --budget', async () => {
  expect(await reject('solve window --budget size<=5GB')).toContain('did you mean --such-that?');
});

test('a command that is suggested is not buried in the list of commands', async () => {
  expect(await reject('compare')).not.toContain('sensitivity');
  expect(await reject('zebra')).toContain('sensitivity');
});

test('the value of an unknown flag is not repeated if it is a URL', async () => {
  expect(await reject('plan --store redis://:secret@localhost')).not.toContain('secret');
});

test.each([
  ['--database', 'aurora', 'engine'],
  ['--database', 'rds', 'engine'],
  ['--database', 'cloud-sql', 'engine'],
  ['--source', 'lambda', 'trigger'],
  ['--source', 'aws-lambda', 'trigger'],
  ['--source', 'azure-functions', 'trigger'],
  ['--source', 'cloud-run', 'trigger'],
  ['--source', 'sns', 'subscription'],
])('%s %s asks for the %s, and each offered value gives a plan', async (flag, name, part) => {
  const offered = new RegExp(`expected its ${part}: (.*)`).exec(await reject(`plan ${flag} ${name}`))?.[1]?.split(', ');
  expect(offered?.length).toBeGreaterThan(1);
  for (const system of offered ?? [])
    expect(await runInMemory(['plan', '--throughput=5/s', flag, system])).toMatchObject({ code: 0 });
});
