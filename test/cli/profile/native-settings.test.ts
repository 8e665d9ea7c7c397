import { expect, test } from 'vitest';
import { folderWith } from '../folder.ts';
import { type Outcome, runInMemory } from '../program.ts';

/** Words without dashes in front are the arguments of `--set`. */
const toFlags = (line: string): readonly string[] =>
  line.split(' ').map((word) => (word.startsWith('--') ? word : `--set=${word}`));

const runPlan = (line: string): Promise<Outcome> => runInMemory(['plan', '--throughput=100/s', ...toFlags(line)]);

async function explain(path: string, line: string, cwd = process.cwd()): Promise<string> {
  const { stdout, stderr } = await runInMemory(['explain', path, '--throughput=100/s', ...toFlags(line)], { cwd });
  return stdout + stderr;
}

test.each([
  ['max.poll.interval.ms=300000 --source=kafka', 'max.poll.interval.ms=300000 read as consumer.pollInterval = 5 min'],
  ['VisibilityTimeout=30', 'VisibilityTimeout=30 read as ack-timeout = 30 s; implies source = sqs-standard'],
  ['VisibilityTimeout=5min --source=sqs', 'VisibilityTimeout=5min read as ack-timeout = 5 min'],
  ['VisibilityTimeout=30..120 --source=sqs', 'VisibilityTimeout=30..120 read as ack-timeout = 30 s..2 min'],
  ['linger.ms=1..2s --source=kafka', 'linger.ms=1..2s read as producer.linger = 1 s..2 s'],
  ['ack_wait=30 --source=nats', 'ack_wait=30 read as ack-timeout = 30 s'],
  ['ack_wait=30000000000 --source=nats', 'ack_wait=30000000000 read as ack-timeout = 30 s'],
  ['BatchSize=10 --source=sqs', 'BatchSize=10 read as consumer.batch = 10 msg; implies consumer.framework = lambda'],
  [
    'BatchSize=10 --source=kinesis',
    'BatchSize=10 read as consumer.fetch = 10 msg; implies consumer.framework = lambda',
  ],
  ['BatchSize=10 --source=kafka', 'BatchSize=10 read as consumer.fetch = 10 msg'],
  ['maxmemory=2gb --database=redis', 'maxmemory=2gb read as inbox.memory = 2.15 GB'],
  ['concurrency=4', 'concurrency=4 read as consumer.concurrency = 4'],
  ['retention.ms=-1 --source=kafka', 'retention.ms=-1 read as no limit for source-retention'],
  ['FifoQueue=true --source=sqs', 'FifoQueue=true implies source = sqs-fifo'],
  ['FifoQueue=true --source=sqs-fifo-high-throughput', 'FifoQueue=true sets no input'],
])('%s prints a one-line note on how it was read', async (line, note) => {
  expect(await runPlan(line)).toMatchObject({ code: 0, stderr: `${note}\n` });
});

test.each([
  ['source.lease', 'VisibilityTimeout=30', 'Set to 30 s by --set VisibilityTimeout.'],
  ['source.lease', 'VisibilityTimeout=30 visibility_timeout_seconds=30', 'Set to 30 s by'],
  ['source.deliveries', 'RedrivePolicy={"maxReceiveCount":4}', 'Set to 4 by --set RedrivePolicy.'],
  ['source.retention', 'KAFKA_LOG_RETENTION_HOURS=48', 'Set to 2 d by'],
  ['consumer.fetch', 'spring.kafka.consumer.max-poll-records=50', 'Set to 50 msg by'],
  ['consumer.fetch', 'SPRING_KAFKA_CONSUMER_MAX_POLL_RECORDS=50', 'Set to 50 msg by'],
  ['source.system', 'max.poll.records=50 ack-mode=BATCH', 'Set to spring-kafka by --set ack-mode.'],
  ['source.system', 'replicas=3 max_age=1h', 'Set to jetstream by --set max_age.'],
  ['source.system', 'VisibilityTimeout=30 --source=queue', 'Not set.'],
  ['source.system', 'VisibilityTimeout=30 source.kind=queue', 'Set to sqs-standard by'],
  ['inbox.store', 'maxmemory=4gb', 'Set to redis by --set maxmemory.'],
  [
    'consumer.commitInterval',
    'auto.commit.interval.ms=100 enable.auto.commit=false',
    'has no effect because of enable.auto.commit',
  ],
  ['consumer.commitBy', 'enable.auto.commit=false', 'leaves consumer.commitBy unknown'],
])('explain %s with %s prints: %s', async (path, line, text) => {
  expect(await explain(path, line)).toContain(text);
});

test.each([
  ['source.lease', 'VisibilityTimeout=30 source.lease=1min', '--set source.lease', '--set VisibilityTimeout=30'],
  ['source.lease', '--ack-timeout=1min VisibilityTimeout=30', '--set VisibilityTimeout', '--ack-timeout 1min'],
  [
    'source.lease',
    'VisibilityTimeout=30 VisibilityTimeout=60',
    '--set VisibilityTimeout',
    '--set VisibilityTimeout=30',
  ],
  ['consumer.fetch', 'max.poll.records=5 MAX_POLL_RECORDS=7', '--set MAX_POLL_RECORDS', '--set max.poll.records=5'],
  ['consumer.fetch', 'max.poll.records=5 --batch-size=7', '--batch-size', '--set max.poll.records=5'],
  ['consumer.fetch', '--batch-size=7 max.poll.records=5', '--set max.poll.records', '--batch-size 7'],
  ['consumer.batch', '--source=sqs consumer.batch=3 --batch-size=7', '--batch-size', '--set consumer.batch=3'],
])('%s after %s is set by %s', async (path, line, winner, loser) => {
  const text = await explain(path, line);
  expect(text).toContain(` by ${winner}.`);
  expect(text.match(/(?<= overrides ).*/g)).toEqual([loser]);
});

test('a setting without a limit removes the value of the profile and the default of the system', async () => {
  const cwd = folderWith({ 'dedup-planner.yaml': 'source: {system: kafka, retention: 3 d}' });
  expect(await explain('source.retention', 'max.poll.records=5', cwd)).toContain('Set to 3 d');
  expect(await explain('source.retention', 'retention.ms=-1', cwd)).not.toMatch(/Set to|The default/);
});

test('a setting overrides the same one in a configuration file', async () => {
  const cwd = folderWith({ 'consumer.properties': 'max.poll.records=100\n' });
  expect(await explain('consumer.fetch', '--from=consumer.properties max.poll.records=7', cwd)).toContain(
    'Set to 7 msg',
  );
});

test.each([
  ['VisibilityTimeout=30 --source=kafka', /SQS queue.*source is kafka.*--set ack-timeout='30 s'/s],
  ['VisibilityTimeout=30 --source=log', /source.kind is log/],
  ['VisibilityTimeout=30 max.poll.records=5', /belongs to another system/],
  ['acks=all --source=sqs', /Kafka producer.*producer.system=kafka/s],
  ['maxmemory=1gb --database=postgres', /--set store=redis/],
  ['replicas=3', /ambiguous.*source=kafka.*source=jetstream/s],
  ['ttl=7d --source=kafka', /did you mean window\?/],
  ['batch.size=16384 --source=kafka', /does not affect a plan/],
  ['VisibiltyTimeout=30', /did you mean VisibilityTimeout\?/],
  ['max.poll.record=5', /did you mean max.poll.records\?/],
  ['VisibilityTimeout=soon', /"soon" is not a valid duration/],
  ['VisibilityTimeout=30..soon', /not a valid duration/],
  ['VisibilityTimeout=', /has no value/],
  ['FifoQueue=maybe', /not a valid value/],
  ['acks=most', /not a valid value/],
  ['max.poll.records=0', /--set max.poll.records: is zero/],
  ['VisibilityTimeout=30 --source=homegrown', /unknown system "homegrown"/],
])('%s is rejected', async (line, message) => {
  expect(await runPlan(line)).toMatchObject({ code: 2, stdout: '', stderr: expect.stringMatching(message) });
});

test.each([
  ['ddl', '--preset=payments-ledger'],
  ['sweep', '--preset=payments-ledger', '--vary=inbox.window=1h..2h', '--steps=2'],
  ['solve', 'inbox.window', '--preset=payments-ledger', '--such-that=inbox.bytes <= 50 GB'],
  ['sensitivity', '--preset=payments-ledger', '--window=1d..7d'],
  ['check', 'preset:payments-ledger', 'preset:payments-ledger'],
])('%s takes a native name', async (...args) => {
  expect(await runInMemory([...args, '--set=auto.commit.interval.ms=1000'])).toMatchObject({
    code: 0,
    stderr: 'auto.commit.interval.ms=1000 read as commit-interval = 1 s\n',
  });
});

test.each([
  'VisibilityTimeout=30 maxReceiveCount=5 MessageRetentionPeriod=345600 --database=postgres --window=7d',
  'max.poll.records=500 max.poll.interval.ms=300000 acks=all --database=postgres --window=7d',
])('the summary for %s fits 45 lines', async (line) => {
  const { code, stdout } = await runPlan(line);
  expect(code).toBe(0);
  expect(stdout.trimEnd().split('\n').length).toBeLessThanOrEqual(45);
});

test.each([
  ['acks=1 linger.ms=5', 'producer.idempotence-lost-silently'],
  ['enable.idempotence=false', 'producer.idempotence-off'],
  ['max.in.flight.requests.per.connection=6', 'producer.in-flight-without-asking'],
  ['group.protocol=consumer session.timeout.ms=45000', 'consumer.session-of-the-broker'],
])('%s raises %s, as it does in a file', async (line, rule) => {
  const cwd = folderWith({ 'client.properties': `bootstrap.servers=kafka:9092 ${line}`.replaceAll(' ', '\n') });
  const fromFile = await runInMemory(['plan', '--throughput=100/s', '--from=client.properties', '--full'], { cwd });
  expect(fromFile.stdout).toContain(rule);
  expect((await runPlan(`${line} --full`)).stdout).toContain(rule);
});

test.each([
  ['--source=sqs visibility_timeout_seconds=30 consumer.workTime=45s', /Set visibility_timeout_seconds to \d+ \(/],
  ['--source=servicebus autoRenewTimeout=00:05:00 consumer.workTime=350s', /Set autoRenewTimeout to \d+ min/],
  ['--source=rabbit x-consumer-timeout=900000 prefetch_count=1 consumer.workTime=23min', /Set x-consumer-timeout to/],
  ['spring.kafka.consumer.max-poll-records=500 consumer.workTime=2s', /Set spring.kafka.consumer.max-poll-records to/],
])('the advice for %s keeps the typed name', async (line, advice) => {
  expect((await runPlan(line)).stdout.replaceAll(/\s+/g, ' ')).toMatch(advice);
});
