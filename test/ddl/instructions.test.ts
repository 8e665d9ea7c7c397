import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runInMemory } from '../cli/program.ts';
import { writeFiles } from './write-files.ts';

// The comments of a script must fit the profile that it was printed for.

async function print(flags: string): Promise<string> {
  const { code, stdout, stderr } = await runInMemory(['ddl', ...flags.split(' ')]);
  if (code !== 0) throw new Error(stderr);
  return stdout.replaceAll(/\n(?:--|\/\/| )+/g, ' ');
}

const sqs = '--source sqs --throughput 0.1/s --design inbox-table';

test.each([
  ['', 5],
  ['--set consumer.workTime=40ms', 5],
  ['--set consumer.workTime=8s', 16],
  ['--set consumer.workTime=1s..8s', 16],
  ['--set consumer.workTime=1s --set consumer.slowTime=12s', 24],
  ['--set consumer.workTime=1s --set consumer.batch=10', 20],
])('the idle limit with "%s" is %i s', async (flags, seconds) => {
  expect(await print(`${sqs} --database postgres ${flags}`.trim())).toContain(`_timeout = '${seconds * 1000}ms'`);
  expect(await print(`${sqs} --database mysql ${flags}`.trim())).toContain(`idle_transaction_timeout = ${seconds} `);
});

describe.each(['postgres', 'mysql', 'redis', 'mongodb', 'dynamodb', 'steps', 'postgres --short'])(
  '--for %s',
  (target) => {
    test('says how the unique columns of the profile become the key', async () => {
      expect(await print(`--preset webhook-ledger --for ${target}`)).toContain('[provider, event_id] as message_key');
    });

    test.each([
      ['[event_id,received_at]', 'Pass event_id as message_key.'],
      ['[message_key]', undefined],
    ])('leaves the arrival time and its own names out of %s', async (columns, expected) => {
      const script = await print(`${sqs} --for ${target} --set inbox.uniqueColumns=${columns}`);
      expect(/Pass [\w, ]+ as message_key\./.exec(script)?.[0]).toBe(expected);
    });

    test.each([
      ['shopify', 'return HTTP 200'],
      ['celery', 'Celery acknowledges a task that returns or fails'],
    ])('says what an acknowledgement is for %s', async (source, words) => {
      expect(await print(`--source ${source} --throughput 1/s --design inbox-table --for ${target}`)).toContain(words);
    });
  },
);

test.each([
  '--source stripe --database postgres --throughput 1/s',
  '--source github --database mysql --throughput 1/s --set effect.kind=external-call',
  '--source shopify --database postgres --throughput 1/s --design time-partitioned-inbox',
  '--preset small-webhooks',
  '--preset webhook-ledger',
])('the cleanup of %s takes the current time', async (flags) => {
  const script = await print(flags);
  expect(script).toContain('Pass the current time.');
  expect(script).not.toContain('has yet to acknowledge');
});

test.each(['stored-offsets', 'inbox-table', 'time-partitioned-inbox', 'claim', 'stored-offsets --for steps'])(
  'progress on Kafka is measured against the high watermark with --design %s',
  async (design) => {
    expect(await print(`--preset payments-ledger --design ${design}`)).toMatch(
      /high watermark.*? Use Admin\.listOffsets/,
    );
  },
);

test("a dedup table's window that is too short under a TTL is a failure only in the code for a store with a TTL", async () => {
  const flags = '--preset payments-ledger --set inbox.shortWindow.length=15min';
  const { stderr, stdout } = await runInMemory(['ddl', ...flags.split(' '), '--for', 'mongodb']);
  for (const text of [stderr, stdout]) expect(text).toContain('Failure (window.resend-not-covered)');
  expect(await print(flags)).not.toContain('Failure');
});

// "dedup:", a name of 12 characters and a colon are 19 bytes.
test.each([
  ['--set inbox.key.type=text', 30 + 19],
  ['--set inbox.key.type=uuid', 36 + 19],
  ['--set inbox.key.length=40B', 40],
])('with %s, the plan and the script have Redis keys of %i bytes', async (key, bytes) => {
  const flags = `--source sqs --database redis --throughput 10/s ${key}`;
  expect(await print(flags)).toContain(`dedup keys of ${bytes} bytes, including the prefix`);
  const size = async (more: string): Promise<string> =>
    (await runInMemory(['explain', 'inbox.bytes', ...more.split(' ')])).stdout.split('\n')[0] ?? '';
  expect(await size(flags)).toMatch(/\d [MG]B/);
  expect(await size(flags)).toBe(
    await size(`--source sqs --database redis --throughput 10/s --set inbox.key.length=${bytes}B`),
  );
});

test.each([
  '--preset redis-dedup-set',
  '--preset small-webhooks --for redis',
  '--preset sqs-fifo-to-dynamodb --for redis',
])('the scripts of %s require noeviction', async (flags) => {
  expect((await print(flags)).match(/noeviction/g)).toHaveLength(1);
});

test.each(['postgres', 'mysql --short', 'mongodb'])(
  '--for %s omits the noeviction requirement of Redis',
  async (target) => {
    expect(await print(`--preset redis-dedup-set --for ${target}`)).not.toContain('noeviction');
  },
);

describe.each(['inbox-table', 'time-partitioned-inbox', 'inbox-table --for steps'])('the cleanup of %s', (design) => {
  test.each([
    ['sqs sqs-fifo celery-sqs', 'ApproximateAgeOfOldestMessage'],
    ['pubsub pubsub-exactly-once', 'oldest_unacked_message_age'],
    ['service-bus event-hubs', 'EnqueuedTime'],
    ['service-bus', 'first active message'],
    ['jetstream', 'ack_floor.stream_seq'],
    ['jetstream', 'If num_pending and num_ack_pending are both 0'],
    ['pulsar', 'earliestMsgPublishTimeInBacklog'],
    ['redis-streams', 'XPENDING'],
    ['kinesis dynamodb-streams', "each shard's checkpoint"],
    ['kafka kafkajs rabbitmq-stream log', 'that the group has not committed'],
    ['kafka-share-group', 'start offset'],
    ['rabbitmq celery queue', 'publish a marker message'],
    ['eventbridge-classic eventbridge-custom-bus', /Pass the current time\.|back from the current time/],
  ])('on %s names the source of its time', async (sources, words) => {
    for (const source of sources.split(' '))
      expect(await print(`--source ${source} --database postgres --throughput 1/s --design ${design}`)).toMatch(words);
  });
});

// SQS can keep a dead letter for 14 d.
test.each([
  ['17d', 'safe while consumer lag stays below 3 d'],
  ['14d', 'Do not use the current time during a backlog'],
  ['7d', 'Do not use the current time during a backlog'],
])('a window of %s says whether cleanup may use the wall clock', async (window, words) => {
  expect(await print(`${sqs} --database postgres --window ${window}`)).toContain(words);
});

test.each([
  ['--design stored-offsets', 'only the partitions of this shard'],
  ['--design inbox-table', 'Run every 1 min on every shard'],
  ['--design inbox-table --short', 'every duplicate of it to the same shard'],
])('%s covers shards', async (design, words) => {
  expect(await print(`--preset payments-ledger --set provision.shards=4 ${design}`)).toContain(words);
  expect(await print(`--preset payments-ledger ${design}`)).not.toContain(words);
});

test.each([
  ['consumer', `${sqs} --database mysql`, ['begin', 'insert_inbox_key', 'commit']],
  ['consumer', '--preset payments-ledger', ['begin', 'limit_idle', 'advance_offset']],
  ['consumer', '--preset sqs-to-postgres', ['begin', 'limit_idle', 'insert_inbox_key']],
  ['consumer', '--preset sqs-to-postgres --design claim', ['claim_key', 'complete_claim']],
  ['producer', '--preset outbox-to-broker', ['write_event']],
])('the queries of the %s start with its transaction: %s', async (side, flags, names) => {
  const [, ...blocks] = (await writeFiles(flags)).read(`${side}.queries.sql`).split('\n\n');
  expect(blocks.slice(0, names.length).map((block) => /^-- name: (\w+)/.exec(block)?.[1])).toEqual(names);
});

test('the queries of a batch say how to avoid a deadlock', async () => {
  const { read } = await writeFiles(`${sqs} --database postgres --set inbox.messagesPerTransaction=50`);
  expect(read('consumer.queries.sql').replaceAll('\n-- ', ' ')).toContain('Write your rows in a fixed order');
});

describe.each(['postgres', 'mysql', 'mongodb', 'dynamodb', 'steps'])('stored offsets --for %s', (target) => {
  test.each([
    ['kafka', "Use the group's committed offset minus 1."],
    ['kinesis', 'Use the sequence number of their checkpoint unchanged.'],
    ['event-hubs', 'Use the offset of the last record that they processed.'],
  ])('on %s say where a running service starts, and when to stop', async (source, offset) => {
    const script = await print(
      `--source ${source} --database postgres --throughput 500/s --design stored-offsets --for ${target}`,
    );
    expect(script).toContain('register a partition only if the group has never consumed it');
    expect(script).toContain(`${offset} `);
    expect(script).toContain('has consumed a partition that has no stored offset, stop');
  });
});

describe.each(['postgres', 'mysql', 'mongodb', 'dynamodb', 'steps'])('transaction markers with --for %s', (target) => {
  const printOffsets = (flags: string) => print(`${flags} --database postgres --throughput 500/s --for ${target}`);
  const passes = /if every fetched record of the partition is committed, compare the consumer's position minus 1/;

  test.each(['kafka', 'librdkafka', 'spring-kafka', 'sarama'])(
    'are passed by the stored offset on %s',
    async (source) => {
      for (const design of ['stored-offsets', 'stored-offsets-only'])
        expect(await printOffsets(`--source ${source} --design ${design}`)).toMatch(passes);
    },
  );

  test.each([
    '--source kinesis --design stored-offsets',
    '--source event-hubs --design stored-offsets',
    '--source kafka --design inbox-table',
    '--source kafka --design stored-offsets --set consumer.framework=lambda',
  ])('are not mentioned with %s', async (flags) => {
    expect(await printOffsets(flags)).not.toContain('marker');
  });

  test('are not passed on KafkaJS, whose script names no call that this client lacks', async () => {
    const script = await printOffsets('--source kafkajs --design stored-offsets');
    expect(script).toContain('do not advance the offset past a marker');
    expect(script).toContain('pass the cluster id and a number');
    expect(script).toContain('call consumer.pause before the first await');
    expect(script).not.toMatch(passes);
    expect(script).not.toMatch(/Admin\.|isolation\.level|Read the log id/);
  });
});

test.each(['stored-offsets', 'inbox-table', 'claim'])(
  'KafkaJS has a substitute for the high watermark with --design %s',
  async (design) => {
    const script = await print(`--source kafkajs --database postgres --throughput 500/s --design ${design}`);
    expect(script).toMatch(/admin\.fetchTopicOffsets.*subtract the longest transaction timeout/);
    expect(script).not.toContain('Admin.');
  },
);

test('the queries of stored offsets say how to pass a marker, and name a section of the runbook', async () => {
  const queries = (await writeFiles('--preset payments-ledger')).read('consumer.queries.sql').replaceAll('\n-- ', ' ');
  expect(queries).toContain("compare the consumer's position minus 1");
  const section = /"([^"]+)" in the dedup-planner manual\. After a reset/.exec(queries)?.[1];
  expect(readFileSync('docs/runbook.md', 'utf8')).toContain(`\n## ${section}\n`);
});

// A partition is due one window after its end.
test.each([
  ['--window 7d', 'every day, counted from 00:00 UTC'],
  ['--window 174h', 'every day, counted from 06:00 UTC'],
  ['--window 6030min --partition-interval 1h', 'every 1 h, counted from 00:30 UTC'],
])('with %s, the script says when a dump must not start', async (flags, words) => {
  const script = await print(
    `--source sqs --database postgres --throughput 1/s --design time-partitioned-inbox ${flags}`,
  );
  expect(script).toContain('A pg_dump that starts during a drop can fail');
  expect(script).toContain(`A partition expires ${words}`);
});

test.each(['postgres', 'mysql --upgrade', 'redis', 'mongodb', 'dynamodb', 'steps'])(
  '--for %s names the page on adoption by its title',
  async (target) => {
    const title = /^# (.+)/.exec(readFileSync('docs/adoption.md', 'utf8'))?.[1];
    expect(await print(`${sqs} --for ${target}`)).toContain(`"${title}" in the dedup-planner manual`);
  },
);
