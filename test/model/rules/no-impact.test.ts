import { expect, test } from 'vitest';
import { findRisk } from '../../../src/model/rules/catalogue.ts';
import { runInMemory } from '../../cli/program.ts';
import { profileOf } from '../given.ts';
import { plan, unprinted } from '../../../src/model/index.ts';
import { ruleCases } from './cases.ts';
import { settingsRuleCases } from './settings-cases.ts';

/** What each does besides repeating or losing single messages. */
const stillProblems: Readonly<Record<string, string>> = {
  'broker.shard-quota': 'the producer is throttled',
  'claim.shorter-than-work': 'several workers run every message',
  'consumer.poison-batch-repeats': 'a poison record blocks its shard',
  'consumer.session-timeout': 'the broker can reject the consumer',
  'inbox.duplicate-not-acknowledged': 'the dead-letter queue fills with completed messages',
  'inbox.key-without-handler': 'all handlers but one never run',
  'lease.applied-and-given-up': 'every message is processed several times',
  'lease.shorter-than-work': 'every message is processed several times',
  'outbox.slot-lost': 'the connector can fail for good',
  'producer.acks-with-idempotence': 'the client fails to start',
  'producer.too-many-in-flight': 'the client fails to start',
  'progress.unbounded-retries': 'retries add load during an incident',
  'transaction.random-id': 'an open transaction blocks consumers',
};

// A producer alone ignores the impact.
const cases = [...ruleCases, ...settingsRuleCases].filter(({ speaks }) => speaks['effect.kind'] !== 'none');

test.each(cases)('without an impact, the case of $rule fails on no loss or duplicate', ({ rule, speaks }) => {
  const { findings } = plan(profileOf({ ...speaks, 'effect.harm': 'none' }), unprinted);
  const problems = findings.filter(({ level }) => level !== 'info').map((finding) => finding.rule);
  expect(problems.filter((id) => findRisk(id) !== undefined && !(id in stillProblems))).toEqual([]);
  if (rule in stillProblems) expect(problems).toContain(rule);
  if (rule !== 'design.requirement-broken') expect(problems).not.toContain('design.requirement-broken');
});

const kafka = '--source kafka --database postgres --throughput 30/s';
const sqs = '--source sqs --database postgres --throughput 30/s';

const exitCode = async (line: string): Promise<number> =>
  (await runInMemory(`plan ${line} --fail-on warning`.split(' '))).code;

test.each([
  '--source kafka --database clickhouse --throughput 30000/s --set acks=1',
  `${kafka} --set unclean.leader.election.enable=true`,
  `${kafka} --outage 8d`,
  `${kafka} --design offsets --set practices.handsOff=true`,
  `${sqs} --design inbox --window 1h --redrive 2d`,
  `${sqs} --processing-time 10s --set consumer.shutdownTimeout=5s`,
])('%s passes only without an impact', async (line) => {
  expect([await exitCode(`${line} --impact none`), await exitCode(`${line} --impact internal`)]).toEqual([0, 1]);
});

test.each([
  ['a design that cannot run', `${sqs} --design offsets`],
  ['consumers that fall behind', `${kafka} --partitions 1 --instances 1 --processing-time 1s`],
  ['a timeout that multiplies all work', `${sqs} --ack-timeout 30s --processing-time 50s`],
])('%s remains a problem', async (_, line) => {
  expect(await exitCode(`${line} --impact none`)).toBe(1);
});

test('the summary says why a stated setting is harmless, and keeps its check mark', async () => {
  const { stdout } = await runInMemory(`plan ${kafka} --set acks=1 --impact none`.split(' '));
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(/✓ Recommended.*Harmless .* accepts duplicates and lost messages/);
});
