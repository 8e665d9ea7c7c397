// The laws say that two verdicts are equal. These examples say what the verdict is.
import { describe, expect, test } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import type { Given } from '../given.ts';
import { listProblems, listRegressions, planQuickly } from '../soundness/matrix.ts';
import { planWith } from './consumers.ts';

async function run(line: string, files: Record<string, string> = {}) {
  const { code, stdout, stderr } = await runInMemory(line.split(' '), { cwd: folderWith(files) });
  return { code, text: (stderr + stdout).replaceAll(/\s+/g, ' ') };
}

const late = 'task_acks_late=true';
const partitionedKeys = 'source=kafka design=offsets window=1d inbox.shortWindow.retention=drop-partitions';

test.each([
  [`source=rabbitmq ${late}`, ''],
  [`source=rabbitmq ${late} source.deadLetters=true consumer.errorRate=1%`, 'warning consumer.skips-failed-messages'],
  [`source=rabbitmq ${late} practices.dropsFailedRecords=false consumer.errorRate=1%`, ''],
  ['source=rabbitmq worker_concurrency=4', 'warning progress.on-receipt'],
  [`source=celery ${late} task_reject_on_worker_lost=false`, 'warning design.requirement-broken'],
  ['source=queue window=23h', 'warning window.resend-not-covered'],
  ['source=queue window=1d', ''],
  ['source=queue window=9min resend-delay=5min', ''],
  ['source=queue window=9min resend-delay=none', ''],
  ['source=kafka effect=upsert', ''],
  ['source=kafka effect=upsert redrive=4d', 'warning effect.order-without-version'],
  ['source=kinesis effect=upsert resend-delay=1h', 'warning effect.order-without-version'],
  ['source=kafka effect=upsert redrive=4d source.order=none', ''],
  ['source=jetstream max-deliveries=1', 'warning delivery.not-retried'],
  ['source=kafka-share-group max-deliveries=1', 'warning delivery.not-retried'],
  ['source=jetstream max-deliveries=1 redrive=1d', ''],
  ['source=queue library=pg-transactional-outbox window=forever', 'failure inbox.set-never-expires'],
  ['source=rabbitmq library=masstransit window=1h max-deliveries=5 resend-delay=none', ''],
  ['source=rabbitmq library=masstransit window=20min max-deliveries=5', 'failure window.not-covered'],
  ['source=rabbitmq consumer.errorRate=0.5%', 'warning consumer.errors-repeat-work'],
  ['source=rabbitmq consumer.errorRate=0.5% source.queueType=quorum', ''],
  [
    'source=pubsub max-deliveries=5 redrive=1h window=1d retain_acked_messages=true',
    'warning broker.keeps-acknowledged',
  ],
  [
    'source=kafka source-retention=21d outage=9d auto.offset.reset=latest',
    'failure broker.forgets-offsets, warning consumer.offset-reset-latest',
  ],
  ['source=kafka producer.transactionTimeout=1h', 'failure transaction.timeout-above-broker'],
  [`${partitionedKeys} producer.stableEventTime=false`, 'failure design.unsuitable'],
  ['source=sqs effect=call practices.marker=same-transaction', 'warning reliance.call-outside-the-inbox'],
  ['source=sqs effect=call practices.marker=claim', ''],
  ['source=rabbitmq effect=call effect.idempotencyKeyWindow=1h max-deliveries=5', ''],
])('%s: %j', async (assignments, problems) => {
  expect(
    listProblems(await planWith(assignments))
      .map(({ level, rule }) => `${level} ${rule}`)
      .join(', '),
  ).toBe(problems);
});

test.each<[Given, Given, number]>([
  [{ window: '7d' }, { window: '7min' }, 1],
  [{ window: '7min' }, { window: '1min' }, 1],
  [{ window: '7d' }, { window: '10min' }, 1],
  [{ window: '7d' }, { window: '1d' }, 0],
  [{ window: '5min' }, { window: '7min' }, 0],
  [{ window: '7min', 'resend-delay': 'none' }, { window: '7min' }, 0],
  [{ window: '7min' }, { window: '7min', 'resend-delay': '8min' }, 1],
])('the change from %j to %j has %i regressions', (before, after, count) => {
  const service = { source: 'jetstream', database: 'postgres', throughput: '20/s', design: 'inbox' };
  expect(listRegressions(planQuickly({ ...service, ...before }), planQuickly({ ...service, ...after }))).toHaveLength(
    count,
  );
});

test.each([
  ['--window 1d --set consumer.offsetReset=earliest', /✓.*retains records for at most 1 d/, /Harmless/],
  ['--source kafka --database delta --window 1d --set auto.offset.reset=earliest', /✓.*batch's oldest event/, /! /],
  [
    '--source kafka --database snowflake --window 1h',
    /if an event that is published again comes within 1 h.*reset=none or earliest/,
    /oldest event alone/,
  ],
  ['--window 10s', /Keys last 10 s.*Delete ids in batches, after 10 s/, /or earliest|✓/],
  [
    '--source kafka --database delta --window 1h --replay 3d --resend-delay 30min',
    /covers your resends \(30 min\) and replays \(3 d\)\./,
    /auto\.offset\.reset/,
  ],
  ['--source kafka --database paypal --redrive 2d', /6 h for orders/, /covers your/],
  ['--source kafka --database mongodb --design offsets --redrive 3d', /--resend-window 4d/, /Saving/],
  [
    '--source sqs --effect call --store dynamodb --set practices.marker=before-effect',
    /yours: inbox.*marker=claim/,
    /same-transaction/,
  ],
  // 0.001% of 4,320,000 messages are delivered once more.
  [
    '--source sqs --database postgres --processing-time 20ms --set consumer.slowShare=0.001% --set consumer.slowTime=40s',
    /removes 43.2 duplicates/,
    /✗|10 times/,
  ],
  // Half of 5 s at 50 msg/s, 20 times a day.
  ['--source kafkajs --commit-interval 5s --rebalance-rate 20/day', /2,500 per day/, /Ignored/],
  ['--source kafka-streams --effect publish --rebalance-rate 30/day', /100 ms with the fix, and 30 s without it/, /✓/],
  // Nine retries of 43,200 messages.
  ['--source sqs --store redis --effect call --set consumer.errorRate=1%', /is retried, .* up to 388,800/, /At risk/],
  [
    '--database postgres --effect none --window 7d --message-size 5kB',
    /outbox.rowRetention.*outbox.payload/,
    /retentionBytes/,
  ],
  [
    '--source kafka --instances 5 --set observed.unique=2000 --set observed.deliveries=10000',
    /do not share one consumer group/,
    /only causes/,
  ],
  [
    '--source kafka --instances 5 --set observed.unique=2000 --set observed.deliveries=6000',
    /Possible causes/,
    /do not share/,
  ],
])('the summary of %s', async (flags, has, lacks) => {
  const { text } = await run(`plan --throughput 50/s ${flags}`);
  expect(text).toMatch(has);
  expect(text).not.toMatch(lacks);
});

describe('a channel next to a topology', () => {
  const declared = 'mp.messaging.incoming.orders.connector=smallrye-kafka\nkafka-streams.commit.interval.ms=1000\n';
  // A channel without settings has auto.offset.reset=latest.
  const accept = 'accept: [{ rule: consumer.offset-reset-latest, reason: Old orders are void. }]';
  const service = { 'service.yaml': `throughput: 20/s\ndatabase: postgres\n${accept}` };
  const gate = (command: string, more = '') =>
    run(`${command} service.yaml --from app.properties --fail-on warning`, {
      ...service,
      'app.properties': declared + more,
    });

  test.each(['plan', 'check'])('is named by %s, and passes with its defaults', async (command) => {
    expect(await gate(command)).toEqual({ code: 0, text: expect.stringContaining('orders') });
  });

  test.each([
    ['one', 'two'],
    ['two', 'one'],
  ])('is no regression of the topology from %s to %s consumers', async (base, head) => {
    const topology = 'kafka-streams.auto.offset.reset=latest';
    const root = folderWith({
      'one/app.properties': topology,
      'two/app.properties': `${declared}mp.messaging.incoming.orders.auto.offset.reset=none\n${topology}`,
      'one/service.yaml': service['service.yaml'],
      'two/service.yaml': service['service.yaml'],
    });
    const line = `check service.yaml --from app.properties --baseline ../${base}`;
    expect(await runInMemory(line.split(' '), { cwd: `${root}/${head}` })).toMatchObject({ code: 0 });
  });

  test.each([
    ['ignore', 1],
    ['dead-letter-queue', 0],
  ])('with failure-strategy=%s exits with %i', async (strategy, code) => {
    expect(await gate('check', `mp.messaging.incoming.orders.failure-strategy=${strategy}`)).toMatchObject({ code });
  });
});

test.each([
  ['', 1],
  ['# Written by dedup-planner plan. Inputs that are not set here remain defaults or assumptions.\n', 0],
])(
  "at-least-once next to short keys is a provider's key only in a profile that 0.5.0 copied: %j",
  async (heading, code) => {
    const text = `${heading}source: sqs\ndatabase: stripe\nthroughput: 50/s\ndesign: at-least-once\nwindow: 7d`;
    expect(await run('plan a.yaml --fail-on failure', { 'a.yaml': text })).toMatchObject({ code });
  },
);

test.each([
  ['check --from a.properties --fail-on warning', 'CELERY_BROKER_URL=amqp://mq', 1, 'progress.on-receipt'],
  [
    'check --from a.properties --fail-on warning',
    'CELERY_TASK_ACKS_LATE=true\nCELERY_TASK_REJECT_ON_WORKER_LOST=false',
    1,
    'Set task_reject_on_worker_lost=true',
  ],
  [
    'plan s.yaml --from a.properties',
    'application.id=a\nauto.offset.reset=none\nsession.timeout.ms=45000',
    0,
    'Kafka Streams',
  ],
  // With the default of 500 records, a poll would outlast its interval.
  [
    'check s.yaml --from a.properties --fail-on failure',
    'kafka.max.poll.records=5\nmp.messaging.incoming.a.topic=a\nmp.messaging.incoming.b.topic=b',
    0,
    's.yaml#b',
  ],
  [
    'plan s.yaml --from a.properties',
    ['kafka.binder.configuration.max.poll.records=5', 'bindings.a-in-0.group=a', 'bindings.b-in-0.group=b']
      .map((line) => `spring.cloud.stream.${line}`)
      .join('\n'),
    0,
    'of their own: b-in-0',
  ],
])('%s with %j', async (line, text, code, words) => {
  const files = { 'a.properties': text, 's.yaml': 'throughput: 1/min\nprocessing-time: 1s' };
  expect(await run(line, files)).toEqual({ code, text: expect.stringContaining(words) });
});
