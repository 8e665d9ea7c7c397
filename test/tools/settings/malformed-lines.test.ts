import { expect, test } from 'vitest';
import type { SettingsReading } from '../../../src/tools/settings/index.ts';
import { runInMemory } from '../../cli/program.ts';
import { readSettings } from './read-settings.ts';

const read = (name: string, text: string): Promise<SettingsReading> =>
  readSettings([{ name, bytes: new TextEncoder().encode(text) }]);

const listUnread = ({ findings }: SettingsReading): readonly string[] =>
  findings.filter(({ rule }) => rule === 'settings.not-read').map(({ setting, line }) => `${line} ${setting}`);

const variable = 'SPRING_KAFKA_CONSUMER_MAX_POLL_RECORDS';
const property = 'spring.kafka.consumer.max-poll-records';
const spring = 'spring:\n  kafka:\n    consumer:';
const compose = 'services:\n  a:\n    image: a\n    environment:\n      ';
const queue = 'Resources:\n  Q:\n    Type: AWS::SQS::Queue\n    Properties:\n      ';

test.each([
  ['application.yml', `${spring}\n      max-poll-records:1200\n`, `4 ${property}`],
  ['application.yml', `${spring}\n      max-poll-records=1200\n`, `4 ${property}`],
  ['application.yml', `${spring} {group-id: a, max-poll-records:1200}\n`, `3 ${property}`],
  ['client.yml', 'max.poll.records:1200\n', '1 max.poll.records'],
  ['stack.yml', `${queue}VisibilityTimeout:300\n`, '5 VisibilityTimeout'],
  ['compose.yml', `${compose}${variable}:1200\n`, `5 ${variable}`],
  ['compose.yml', `${compose}- ${variable}:1200\n`, `5 ${variable}`],
  ['compose.yml', `${compose}- ${variable}: 1200\n`, `5 ${variable}`],
  ['.env', `declare -x ${variable}="1200"\n`, `1 ${variable}`],
  ['.env', `export APP=orders ${variable}=1200\n`, `1 ${variable}`],
  ['.env', `A="two\nlines"\nB=1; ${variable}=1200\n`, `3 ${variable}`],
  ['.env', `${variable}=5\nsetenv ${variable} 1200\n`, `2 ${variable}`],
  ['consumer.properties', 'group.id=a max.poll.records=1200\n', '1 max.poll.records'],
  ['consumer.properties', 'group.id=a\nexport max.poll.records=1200\n', '2 max.poll.records'],
  ['client.ini', '[consumer]\ngroup.id=a\nclient.id=a\nmax.poll.interval.ms 1000\n', '4 max.poll.interval.ms'],
])('a line of %s that assigns nothing is reported: %j', async (name, text, unread) => {
  expect(listUnread(await read(name, text))).toEqual([unread]);
});

test.each([
  ['redis.conf', 'appendonly yes\nmaxmemory-policy=allkeys-lru\n', 'inbox.eviction'],
  ['postgresql.conf', 'shared_buffers = 1GB\ncheckpoint_timeout: 30min\n', 'inbox.checkpointInterval'],
])('a malformed line of %s is an open question', async (name, text, input) => {
  expect((await read(name, text)).questions).toMatchObject([{ input, place: { line: 2 } }]);
});

test.each([
  ['consumer.properties', 'group.id=a\nmax.poll.records=1.000\n', '2 max.poll.records'],
  ['consumer.properties', 'group.id=a\nmax.poll.interval.ms=300.000\n', '2 max.poll.interval.ms'],
  ['application.yml', `${spring}\n      max-poll-records: 1.000\n`, `4 ${property}`],
  ['client.json', '{"group.id": "a", "max.poll.interval.ms": 300.000}', '1 max.poll.interval.ms'],
  ['stack.yml', `${queue}MessageRetentionPeriod: 86.400\n`, '5 MessageRetentionPeriod'],
  ['.env', `${variable}=1.000\n`, `1 ${variable}`],
])('a dot that may separate thousands in %s is not read: %j', async (name, text, unread) => {
  expect(listUnread(await read(name, text))).toEqual([unread]);
});

test.each(['max.poll.interval.ms=300.000', 'max.poll.interval.ms=300.000ms', 'max.poll.records=1.000'])(
  '--set %s is rejected',
  async (setting) => {
    const { code, stderr } = await runInMemory(['plan', '--source', 'kafka', '--throughput', '5/s', '--set', setting]);
    expect(code).toBe(2);
    expect(stderr).toContain('if the dot separates thousands, remove it');
  },
);

test.each([
  ['consumer.properties', 'group.id=a\nmax.poll.records=5\n#---\nmax.poll.records=1200\n'],
  ['consumer.properties', 'group.id=a\nmax.poll.records=1200.0\n'],
  ['application.properties', `${property}=1200\n#---\nspring.config.activate.on-profile=dev\n${property}=5\n`],
  ['application.yml', `${spring}\n      bootstrap-servers:\n        kafka:9092\n      max-poll-records: 1200\n`],
  ['.env', `${variable}=1200 # was ${variable}=5\nNOTE="not ${variable}=7"\nexport ${variable} # for the JVM\n`],
])('a valid %s is read in full: %j', async (name, text) => {
  const reading = await read(name, text);
  expect(reading.layer.get('consumer.fetch')?.value).toBe(1200);
  expect([...reading.conflicts, ...listUnread(reading)]).toEqual([]);
});
