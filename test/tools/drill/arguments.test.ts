import { expect, test } from 'vitest';
import { keepPossible } from '../../../src/cli/commands/drill/drill-arguments.ts';
import { writeRepeatCommand } from '../../../src/cli/commands/drill/drill-repeat.ts';
import { parseBroker } from '../../../src/tools/drill/brokers/address.ts';
import { runInMemory } from '../../cli/program.ts';

test.each([
  'kafkas://host',
  'kafka+ssl://host',
  'kafka://u:p@host?security.protocol=SASL_SSL',
  'kafka://host?ssl.ca.location=ca.pem',
  'tls://host',
  'nats://host?tls=true',
  'amqps://host',
  'amqp://host?cacertfile=ca.pem',
  'rediss://host',
  'valkey://host?ssl=1',
])('%s asks for verified TLS', (url) => {
  expect(parseBroker(url).tls?.mode).toBe('verify-full');
});

test.each([
  ['kafkas://host?security.protocol=PLAINTEXT', 'both enables and disables'],
  ['kafka://host?security.protocl=SSL', 'unsupported parameter'],
  ['nats://host?security.protocol=SSL', 'unsupported parameter'],
  ['kafka://u:p@host?sasl.mechanism=GSSAPI', 'unsupported sasl.mechanism'],
  ['kafka://host?sasl.mechanism=PLAIN', 'requires a user name'],
  ['kafka://host?session.timeout.ms=6s', 'invalid session.timeout.ms'],
  ['nats://a,b', 'invalid URL'],
  ['kafka://a,', 'invalid URL'],
  ['kafka://a,b:port', 'invalid URL'],
  ['kafka://u:1,2/3@a', 'invalid URL'],
  ['kafka://a,kafkas://b', 'invalid'],
  ['kafka://u:p@a,u:p@b', 'invalid bootstrap list'],
  ['nats://host?tls=maybe', 'unsupported value'],
  ['amqp://host/vhost&ssl=true', 'must start with'],
  ['amqp://user:100%@host', 'percent-encoding'],
])('%s is rejected', (url, message) => {
  expect(() => parseBroker(url)).toThrow(message);
});

test('the repeat command keeps TLS and the order of inputs, and drops credentials', () => {
  const args = {
    givenFlags: [
      { name: 'window', text: '7d' },
      { name: 'set', text: 'window=1d' },
      { name: 'broker', text: 'nats://TOKEN@host?tls=true' },
      { name: 'from', text: 'my config' },
    ],
    broker: 'nats://TOKEN@host?tls=true',
    database: 'postgres://u:SECRET@db/app?sslmode=require&password=SECRET',
  };
  expect(writeRepeatCommand(args, { crashes: 2, seed: 7 })).toBe(
    "dedup-planner drill --window 7d --set window=1d --from 'my config' --crashes 2 --seed 7 --broker 'nats://host?tls=true' --database 'postgres://db/app?sslmode=require&password=***'",
  );
});

test.each([
  ['payments-ledger --cause kil', 'did you mean kill'],
  ['rabbitmq-to-postgres --cause replay', 'replay needs a log'],
  ['payments-ledger --broker amqp://broker.invalid', 'the profile reads a log'],
  ['flink-to-kafka', 'no database transaction'],
  ['payments-ledger --design at-least-once', 'no database transaction'],
  ['rabbitmq-to-postgres --design stored-offsets', 'design: '],
])('drill --preset %s is an input error', async (words, message) => {
  const { code, stderr } = await runInMemory(['drill', '--preset', ...words.split(' ')]);
  expect(code).toBe(2);
  expect(stderr.replaceAll(/\s+/g, ' ').toLowerCase()).toContain(message);
});

test.each(['a:1,b,[::1]:3', 'a:1, b, [::1]:3', 'a:1,kafkas://b,kafkas://[::1]:3'])(
  'reads the bootstrap list %s',
  (hosts) => {
    const broker = `kafkas://u:p,w@${hosts}?sasl.mechanism=PLAIN`;
    expect(parseBroker(broker)).toMatchObject({
      password: 'p,w',
      label: 'kafkas://a:1,b,[::1]:3',
      servers: [
        { host: 'a', port: 1 },
        { host: 'b', port: 9093 },
        { host: '::1', port: 3 },
      ],
    });
    expect(writeRepeatCommand({ broker }, { crashes: 2, seed: 7 })).toContain(
      "'kafkas://a:1,b,[::1]:3?sasl.mechanism=PLAIN'",
    );
  },
);

test('on Windows, the cause that pauses a consumer is skipped with its reason, or rejected if it is the only one', () => {
  const notes: string[] = [];
  const stderr = { write: (text: string) => void notes.push(text), isTTY: false, columns: undefined };
  expect(keepPossible(['kill', 'zombie'], { stderr }, 'linux')).toEqual(['kill', 'zombie']);
  expect(keepPossible(['kill', 'zombie'], { stderr }, 'win32')).toEqual(['kill']);
  expect(notes).toEqual([expect.stringMatching(/^Skipped: the cause zombie .+ Windows/)]);
  expect(() => keepPossible(['zombie'], { stderr }, 'win32')).toThrow('Windows');
});
