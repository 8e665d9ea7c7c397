import { describe, expect, it } from 'vitest';
import { runInMemory } from '../../cli/program.ts';
import { readHeadline, readPart, readSummary } from './summary-parts.ts';

const run = async (command: string, line: string) => (await runInMemory([command, ...line.split(' ')])).stdout;
const flatten = (text: string) => text.replaceAll(/^(?:\s*(?:--|\/\/))+ ?/gm, '').replaceAll(/\s+/g, ' ');
const readSteps = async (line: string) => readSummary(await run('plan', line)).steps.join(' ');

describe('the headline', () => {
  it.each([
    ['--source kafka --database postgres --throughput 2000/s', /, if a resend \(.* again\) comes within 1 d\. Offsets/],
    [
      '--source sqs --database mysql --throughput 20/s',
      /, if every duplicate comes within 14 d, .* dead letter .*--redrive/,
    ],
    ['--source kafka --database postgres --throughput 20/s --effect insert', /, if each message inserts one row/],
    ['--source kafka --database postgres --throughput 20/s --effect upsert', /, if order does not matter/],
    ['--source sqs --database postgres --throughput 5/s --effect call', /\. A crash or a timeout can repeat the call/],
    ['--source sqs --database stripe --throughput 5/s', /outlasts the provider's key can repeat the call/],
    [
      '--source rabbitmq --database postgres --throughput 40/s --effect update,call --redrive 14d',
      /within 14 d, the longest delay of a dead-letter redrive \(--redrive\).* can repeat the call/,
    ],
    ['--source http --database postgres --throughput 5/s', /, if a caller retries within 1 d/],
    ['--source sqs --database postgres --throughput 5/s --design inbox', /It is safe if every duplicate comes/],
  ])('of %s has what the design stands on, and "Safe if" does not repeat it', async (line, condition) => {
    const text = await run('plan', line);
    expect(readHeadline(text)).toMatch(condition);
    const [, words = ''] = /(?:, if|safe if|\.) (.{25})/.exec(readHeadline(text)) ?? [];
    expect(readPart(text, 'Safe if').toLowerCase()).not.toContain(words.toLowerCase());
  });
});

describe.each(['stored-offsets --resend-delay 10min', 'stored-offsets-only --resend-delay none'])(
  '%s in Redis',
  (design) => {
    const line = `--source kafka --database redis --design ${design}`;

    it('has the steps of a script, which cannot roll back', async () => {
      const steps = await readSteps(`${line} --throughput 2000/s`);
      expect(steps).toMatch(
        /same hash tag.*noeviction.*appendonly.*cannot roll back.*Set the offset last.*failover or a restore/,
      );
      expect(steps).not.toMatch(/transaction|rollback/);
    });

    it('has no transaction and no batch in the steps of ddl', async () => {
      const text = await run('ddl', `${line} --throughput 2000/s --set inbox.messagesPerTransaction=50 --for steps`);
      expect(flatten(text)).toContain('Run one script per record');
      expect(flatten(text)).not.toMatch(/(?:a|same|one) transaction(?! marker)|batch/);
    });

    it('names its shards and the hash tag in the headline, if it needs several', async () => {
      const readAt = async (rate: string) => readHeadline(await run('plan', `${line} --throughput ${rate}`));
      expect(await readAt('200000/s')).toMatch(/Its \d+ Redis shards need at least as many partitions.*one hash tag/);
      expect(await readAt('2000/s')).not.toContain('shards');
    });
  },
);

describe('the steps agree with the code of ddl', () => {
  it.each([
    [
      '--source sqs --database postgres --throughput 10000/s --window 7d --stable-event-time',
      [
        ['Make (event hour, event id) the primary key', /PRIMARY KEY \(event_slot, message_key\).* \/ 3600\) \* 3600/],
        ['Take both from the payload', /Take the time from the payload/],
        ['keep its unique id and its time', /event time must be identical in every resend/],
        ['Commit 50 messages per transaction', /Process up to 50 messages in one transaction/],
        ['Retry a failed batch one by one', /retry the batch one message at a time/],
        ['Drop each after 7 d', /Dedup window: 7 d/],
        ['Create partitions of 1 h ahead', /make_inbox_partitions/],
        ['aside for review', /'expired': .* Dead-letter it\. If a review shows/],
      ],
    ],
    [
      '--source rabbitmq --database mysql --throughput 40/s --window 3d',
      [
        ['id the primary key', /PRIMARY KEY \(message_key\)/],
        ['only once it is committed or skipped', /Acknowledge only after the commit/],
        ['Delete ids in batches, after 3 d', /Dedup window: 3 d/],
        ['plus any consumer lag', /oldest message that any handler has yet to acknowledge/],
      ],
    ],
    [
      '--source kafka --database postgres --throughput 2000/s --partitions 24',
      [
        ['roll back unless it was that of the previous record', /0 rows: another consumer moved the offset/],
        ['After an assignment or a rollback, seek', /call resume_partition again/],
        ['make your writes only if it was new', /0 rows: a duplicate\. Skip your writes and COMMIT/],
        ['after 1 d plus any consumer lag', /Dedup window: 1 d .* While any partition lags/],
        ['Start only a new service at the first offset', /Before you start a new group, commit the first offset/],
      ],
    ],
    [
      '--source sqs --database postgres --throughput 3/s --effect email',
      [
        ["Finish within the claim's 1 min", /completed_at IS NULL AND received_at < .*'60'/],
        ['complete the claim if it still has your token', /SET completed_at = .* claim_token = /],
        ['not after a timeout', /After a timeout .* let the claim expire instead/],
        ['within VisibilityTimeout (30 s)', /visibility timeout/],
      ],
    ],
  ] as const)('for %s', async (line, pairs) => {
    const [steps, code] = [await readSteps(line), flatten(await run('ddl', line))];
    expect(pairs.filter(([step]) => !steps.includes(step)).map(([step]) => step)).toEqual([]);
    expect(pairs.filter(([, statement]) => !statement.test(code)).map(([step]) => step)).toEqual([]);
  });
});

describe('advice for a runtime', () => {
  it.each([
    ['--source sqs', '--source sqs --set consumer.framework=lambda', 'ReportBatchItemFailures'],
    ['--source kinesis', '--source kcl', 'processRecords'],
    ['--source pubsub', '--source pubsub --set consumer.functionTimeout=1min', 'Cloud Function'],
  ])('is a step only if the profile names it: %s', async (plain, named, words) => {
    const service = '--database postgres --throughput 20/s';
    expect(flatten(await run('plan', `${plain} ${service}`))).not.toContain(words);
    expect(flatten(await run('plan', `${plain} ${service} --full`))).toContain(words);
    expect(await readSteps(`${named} ${service}`)).toContain(words);
  });
});

it('a FIFO queue removes producer retries itself, by the id that a step sets', async () => {
  const text = await run('plan', '--preset sqs-fifo-to-dynamodb');
  expect(text).toMatch(/producer retries .* the broker$/m);
  expect(readSummary(text).steps.join(' ')).toContain('MessageDeduplicationId');
  expect(await run('plan', '--preset sqs-to-postgres')).toMatch(/producer retries .* inbox table$/m);
});

it.each(['mosquitto', 'redis-streams'])(
  '%s has no dead letters, so its summary speaks of no redrive',
  async (source) => {
    expect(await run('plan', `--source ${source} --database postgres --throughput 10/s`)).not.toMatch(/redrive/i);
  },
);

it.each(['5/s', '11/s', '0.5/s'])('no mean is printed above its worst case at %s', async (rate) => {
  const text = await run('plan', `--source sqs --throughput ${rate} --retry-rate 0.01% --crash-rate 70/day`);
  const rows = [...text.matchAll(/^ {2}\D+?(?:\(.*\))? +([\d.,]+) +([\d.,]+)/gm)];
  const read = (cell = '') => Number(cell.replaceAll(',', ''));
  expect(rows.length).toBeGreaterThan(1);
  expect(rows.filter(([, mean, worst]) => read(mean) > read(worst))).toEqual([]);
});

describe('a step that is taken literally loses no message', () => {
  it.each(['kafka', 'sarama', 'kafkajs', 'librdkafka', 'spring-kafka', 'kinesis', 'event-hubs'])(
    '%s commits nothing past a failed record',
    async (source) => {
      const line = `--source ${source} --database postgres --throughput 20/s --design inbox-table`;
      expect(await readSteps(line)).toMatch(
        /Never (?:commit an offset|checkpoint) past an unfinished record: retry it/,
      );
    },
  );

  it.each(['kinesis --design inbox-table', 'kinesis --design stored-offsets', 'event-hubs --design stored-offsets'])(
    'a new consumer of %s skips no backlog',
    async (source) => {
      const steps = await readSteps(`--source ${source} --database postgres --throughput 20/s`);
      expect(steps).toContain('Start a new service at the oldest record.');
    },
  );

  it('a script sets the id after the writes', async () => {
    expect(await readSteps('--source sqs --database redis --throughput 200/s')).toMatch(
      /Stop if the id exists\. Then make your writes, and set the id last\./,
    );
  });

  it.each(['sqs', 'rabbitmq', 'pubsub'])(
    '%s has no replay, so the headline states what Redis loses',
    async (source) => {
      const [ofRedis = '', ofMemoryDb = ''] = await Promise.all(
        ['redis', 'memorydb'].map((name) => run('plan', `--source ${source} --database ${name} --throughput 200/s`)),
      );
      expect(readHeadline(ofRedis)).toContain('failover of Redis can lose recent writes');
      expect(readSummary(ofRedis).steps.join(' ')).not.toContain('replay');
      expect(ofMemoryDb).not.toContain('failover');
    },
  );

  it.each(['--source kafka --design inbox-table', '--source pubsub --set source.retainsAcknowledged=true'])(
    '%s can replay what Redis loses',
    async (source) => {
      const text = await run('plan', `${source} --database redis --throughput 5/s`);
      expect(readHeadline(text)).not.toContain('failover');
      expect(readSummary(text).steps.join(' ')).toContain('After a Redis failover, replay');
    },
  );

  it.each([
    ['rabbitmq', 'keep the delivery for 1 min'],
    ['sqs', 'visibility timeout or redelivery delay to 1 min'],
    ['service-bus', 'keep it locked for'],
    ['kafka', 'Pause the partition'],
  ])('a held claim on %s waits until it expires', async (source, how) => {
    const steps = await readSteps(`--source ${source} --database postgres --effect call,insert --throughput 5/s`);
    expect(steps).toContain('retry only after it expires');
    expect(steps).toContain(how);
  });
});

it.each([
  '--source kafka --database postgres --throughput 2000/s',
  '--source kafka --database mysql --throughput 20/s --effect insert',
  '--source kafka --database redis --throughput 2000/s',
  '--source sqs --database dynamodb --throughput 20/s',
  '--source sqs --database mongodb --throughput 20/s --effect call',
  '--source rabbitmq --database postgres --throughput 20/s --effect update,call',
  '--source rabbitmq --database sqlserver --throughput 20/s',
  '--source sqs --library nservicebus --database postgres --throughput 20/s',
  '--source stripe --database mysql --throughput 5/s',
])('the summary, the note and ddl have the same steps for %s', async (line) => {
  const { steps } = readSummary(await run('plan', line));
  const tasks = [...(await run('plan', `${line} --format md`)).matchAll(/^- \[ \] \*\*(\w+):\*\* (.*)/gm)];
  const ofNote = [...new Set(tasks.map(([, owner]) => owner))].map((owner) =>
    [`${owner}:`, ...tasks.flatMap(([, each, text]) => (each === owner ? text : []))]
      .join(' ')
      .replaceAll(/[`\\]/g, ''),
  );
  expect(steps.length).toBeGreaterThan(2);
  expect(ofNote).toEqual(steps);
  expect(flatten(await run('ddl', line))).toContain(`To build it: ${steps.join(' ')}`);
});

it.each([
  ['redis', 'mysql', 'In one transaction: insert the id unless it exists'],
  ['postgres', 'redis', 'Run one script per message'],
  ['mysql', 'postgres', 'insert the id with ON CONFLICT DO NOTHING'],
])('the script of a plan on %s for %s has the steps of that store', async (database, target, step) => {
  const line = `--source sqs --database ${database} --throughput 20/s --for ${target}`;
  expect(flatten(await run('ddl', line))).toContain(step);
});
