import { describe, expect, it } from 'vitest';
import { listSystems } from '../../../src/systems/index.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { readInstructions } from '../inspect.ts';
import { listRegressions, planQuickly, rateVerdict } from '../soundness/matrix.ts';
import { combine, rotateCases } from '../../sample-cases.ts';

const systems = listSystems();

const kafka = '--source kafka --database postgres --throughput 30/s';
const rabbit = '--source rabbitmq --database postgres --throughput 10/s';
const stream = '--source kafka --database kafka --effect publish --throughput 500/s';
const webhook = '--source webhook --database postgres --throughput 10/s --design inbox --window 1d';
const uncleaned = '--source stripe --database postgres --throughput 2000/day --window forever';
const powertools =
  '--library powertools --source sqs --effect call --throughput 200/s --window 7d --set event_key_jmespath=';

const providers = systems
  .filter(({ defaults }) => defaults.effect?.some(({ value }) => value === 'external-call'))
  .filter(({ designs }) => designs.includes('external-idempotency-key'));

const routes = rotateCases(combine(providers, ['sqs', 'kafka', 'rabbitmq', 'pubsub', 'service-bus']));

describe.each(providers.map(({ id }) => id))('calls to %s', (database) => {
  it.each(routes.filter(([{ id }]) => id === database).map(([, source]) => source))(
    'need their key after %s',
    (source) => {
      const service = { source, database, throughput: '1/s' };
      const planFor = (design: string) => planQuickly({ ...service, design });
      const [none, claim, key] = [planFor('none'), planFor('claim'), planFor('provider-key')];
      expect(readInstructions(planQuickly(service))).toContain("Send the event's id as the idempotency key");
      expect([none.selected.key, none.findings[0]?.level, none.findings[0]?.fix?.options[0]?.[0]?.value]).toEqual([
        'atLeastOnce',
        'failure',
        'provider-key',
      ]);
      expect(key.findings.filter(({ level }) => level !== 'info')).toEqual([]);
      for (const weaker of [none, claim]) {
        expect(rateVerdict(weaker)).toBeGreaterThan(rateVerdict(key));
        expect(listRegressions(key, weaker)).not.toEqual([]);
        expect(listRegressions(weaker, key)).toEqual([]);
      }
    },
  );
});

it.each([
  [`${kafka} --effect update --design natural-idempotence`, '✗', 'The handler must change'],
  ['--source kafka --database cassandra --throughput 700/s --effect update', '!', 'keep the last offset in the row'],
  ['--source sqs --database paypal --throughput 1/s', '→', 'the provider must retain the key for 14 d'],
  ['--source sqs --effect call --throughput 1/s --design provider-key', '✓', 'and for at least 14 d'],
  [`${stream} --resend-delay 1h`, '✓', 'state store'],
  [`${stream} --resend-delay 1h --design broker-transactions`, '✗', 'Keep dedup keys in a state store for 1 h 12 min'],
  [`${stream} --resend-delay 1h --design broker-transactions --window 2h`, '✓', 'Keep ids for 2 h'],
  [`${stream} --design broker-transactions --set practices.streamsGuarantee=at-least-once`, '✗', 'exactly_once_v2'],
  [`${stream} --resend-delay none --replay 3d`, '!', 'publish its output again'],
  ['--source sqs --database adyen --throughput 1/s --window 1h', '✓', 'Delete results in batches, after 1 h'],
  [
    '--source sqs --database paypal --throughput 1/s --set effect.idempotencyKeyWindow=1min',
    '!',
    'retains a key for 1 min',
  ],
  [
    '--source kafka --database redis --throughput 1/s --effect set --set inbox.eviction=allkeys-lru',
    '✓',
    'needs no dedup keys',
  ],
  [
    '--effect none --database redis --throughput 1/s --set inbox.appendOnly=false',
    '!',
    'events that are not published',
  ],
  [`${stream} --resend-delay 1h --store postgres`, '✗', 'do not commit with the broker transaction'],
  [
    '--source kafka --database redis --throughput 1/s --effect versioned --set inbox.appendOnly=false',
    '!',
    'lose writes',
  ],
  [
    '--source sqs --database stripe --throughput 1/s --effect insert',
    '!',
    "Send the event's id as the idempotency key",
  ],
  [`${rabbit} --window 7d --set inbox.countLimit=1000`, '✗', 'Remove the count limit'],
  [`${kafka} --set producer.resendsOnPurpose=true`, '✗', 'Give a deliberate resend a new id'],
  [`${kafka} --set inbox.table.storage=unlogged`, '!', 'SET LOGGED'],
  [`${kafka} --effect none --set outbox.store=redis`, '✗', 'shares no transaction'],
  [`${kafka} --set outbox.store=redis`, '!', 'shares no transaction'],
  [`${powertools}messageId`, '✗', 'Do not use the MessageId'],
  [`${powertools}powertools_json(body).messageId`, '✓', 'Built into Powertools'],
  [`${rabbit} --library wolverine`, '✗', 'Raise KeepAfterMessageHandling to 1 d'],
  // A timeout of 30 min that is checked once a minute.
  [`${rabbit} --library masstransit`, '✗', 'a redelivery after 31 min'],
  // 9 h + 48 h
  [`${webhook} --set source.retryDelays=[1h,1h,1h,1h,1h,1h,1h,1h,1h,1d,1d]`, '✗', 'after 2.38 d'],
  [webhook, '!', 'set source.retryDelays'],
  [webhook.replace('webhook', 'stripe'), '✗', 'retry by the sender after 3 d'],
  [`${kafka} --set auto.offset.reset=earliest`, '✓', 'Harmless'],
  [
    `${kafka} --set auto.offset.reset=earliest --design inbox --window 1d --replay none`,
    '!',
    'replays all retained records',
  ],
  [`${kafka} --design inbox --window 1d --replay none`, '✓', 'auto.offset.reset=none and isolation'],
  [`${kafka} --set producer.idempotent=false`, '✓', 'the design removes the resulting duplicates'],
  [`${uncleaned} --set inbox.freeDisk=100GB`, '✓', 'needs no cleanup'],
  [`${uncleaned} --set inbox.freeDisk=300MB`, '✗', 'never cleaned'],
  [`${rabbit} --processing-time 5ms`, '✓', 'Recommended: inbox table'],
  // One timeout is only a lower bound, so it is no reason to advise a shorter window.
  [
    `${rabbit} --set inbox.freeDisk=500MB`,
    '✗',
    'GB of free disk. Otherwise no safe design fits at this window, unless duplicates come within 1 d (--redrive, --window). →',
  ],
  // 30 min ÷ 10 s
  [`${rabbit} --processing-time 10s`, '✓', 'Keep the prefetch below 180 msg'],
  // 30 msg/s for one day, and for all eight.
  [`${kafka} --outage 8d --set auto.offset.reset=earliest`, '✗', '2,592,000 msg'],
  [`${kafka} --outage 8d --set auto.offset.reset=latest`, '✗', '20,736,000 msg'],
  [`${kafka} --outage 2d --set source.offsetsRetention=1d --set auto.offset.reset=latest`, '✗', 'skip 5,184,000 msg'],
  ['--effect none --throughput 50/s --set outbox.store=mysql', '→', 'Event ids are random text'],
])('plan %s opens with %s', async (line, mark, words) => {
  const { code, stdout } = await runInMemory(`plan ${line} --fail-on failure`.split(' '));
  expect([stdout.split('\n\n')[1]?.[0], code]).toEqual([mark, Number(mark === '✗')]);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(words);
});

it.each([
  ['natural-idempotence', 'effect: insert', 'effect: update', 1],
  ['natural-idempotence', 'effect: versioned', 'effect: insert', 1],
  ['natural-idempotence', 'effect: insert', 'effect: versioned', 1],
  ['offsets', 'resend-delay: none', 'resend-delay: 1 h', 1],
  ['offsets', 'resend-delay: none', 'resend-delay: 1 h\nwindow: 2 h', 0],
  ['offsets', 'resend-delay: 1 h', 'resend-delay: none', 1],
  ['offsets', 'resend-delay: 1 h', 'resend-delay: none\nresend-window: 72 min', 0],
])('the gate holds the parts of %s from "%s" to "%s", and exits with %i', async (design, before, after, code) => {
  const service = `source: kafka\ndatabase: postgres\nthroughput: 30/s\ndesign: ${design}\n`;
  const cwd = folderWith({ 'base.yaml': service + before, 'head.yaml': service + after });
  expect((await runInMemory(['check', 'head.yaml', '--baseline', 'base.yaml'], { cwd })).code).toBe(code);
});
