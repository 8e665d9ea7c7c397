import { describe, expect, test } from 'vitest';
import { evaluateProfile } from '../../src/model/evaluation/evaluation.ts';
import { runInMemory } from '../cli/program.ts';
import { type Given, withoutKind } from '../model/given.ts';

const [hour, day] = [3600, 86_400];

async function summarize(source: string, ...settings: readonly string[]): Promise<string> {
  const flags = settings.flatMap((setting) => ['--set', setting]);
  const { stdout, stderr } = await runInMemory([
    'plan',
    '--source',
    source,
    '--database',
    'postgres',
    '--throughput',
    '1/s',
    ...flags,
  ]);
  expect(stdout, stderr).not.toBe('');
  return stdout.replaceAll(/\s+/g, ' ');
}

describe('a dead letter that is retained for 7 d', () => {
  const attempts = { 'source.lease': '600 s', 'source.deliveries': '100' };

  test.each<[string, Given, number]>([
    // The client extends each deadline for an hour.
    ['pubsub', attempts, 7 * day + 100 * hour],
    ['pubsub', { ...attempts, 'source.backoffMost': '5 min' }, 7 * day + 100 * hour + 99 * 300],
    ['pubsub', { ...attempts, 'source.backoffLeast': '10 s' }, 7 * day + 100 * hour + 99 * 600],
    ['pubsub-exactly-once', attempts, 7 * day + 100 * hour],
    ['rabbitmq', { 'source.queueType': 'quorum' }, 7 * day + 21 * 31 * 60],
    ['service-bus', {}, 7 * day + 10 * 300],
    ['sqs-standard', attempts, 7 * day],
    ['celery-sqs', {}, 7 * day],
    ['sqs-fifo', attempts, 7 * day + 4 * day],
    ['pubsub', { ...attempts, 'horizons.deadLetter': '7 d' }, 7 * day],
  ])('on %s with %o comes back up to %d s late', (system, given, seconds) => {
    const profile = withoutKind({ 'source.system': system, 'source.deadLetterRetention': '7 d', ...given });
    expect(evaluateProfile(profile).read('horizon.deadLetter')).toBe(seconds);
  });

  test('is not covered by a window of 7 d on Pub/Sub', async () => {
    const settings = ['source.lease=600s', 'source.deliveries=100', 'source.deadLetterRetention=7d', 'inbox.window=7d'];
    expect(await summarize('pubsub', ...settings)).not.toContain('✓');
  });
});

describe('the delivery limit of a quorum queue', () => {
  const quorum = ['source.queueType=quorum', 'inbox.window=12h'];

  test('bounds redeliveries only before RabbitMQ 4.3', async () => {
    expect(await summarize('rabbitmq', ...quorum)).toMatch(
      /up to 10 h 51 min late only if [^.]* \(before RabbitMQ 4\.3\)/,
    );
    expect(await summarize('rabbitmq', ...quorum, 'consumer.slowTime=40min', 'effect=call')).toContain(
      '21 times. Since RabbitMQ 4.3',
    );
  });

  test.each(['horizons.redelivery=11h', 'source.retention=11h'])(
    'needs no caveat about the RabbitMQ version with %s',
    async (bound) => {
      expect(await summarize('rabbitmq', ...quorum, bound)).not.toContain('RabbitMQ 4.3');
    },
  );

  test('comes with advice that it counts basic.reject but not basic.nack', async () => {
    const errors = ['consumer.errorRate=1%', 'consumer.batch=10', 'consumer.retryScope=batch'];
    expect(await summarize('rabbitmq', ...errors)).toContain('counts basic.reject but not basic.nack');
  });
});

test('a longer AMQP heartbeat is advised for both the client and the server', async () => {
  expect(await summarize('rabbitmq', 'heartbeat=60', 'consumer.slowTime=4min')).toContain(
    'set heartbeat to 300 (5 min) on both the client and the server',
  );
});

describe.each(['sqs', 'sqs-fifo', 'kinesis', 'dynamodb-streams'])('Lambda on %s', (source) => {
  const advise = (time: string): Promise<string> =>
    summarize(source, 'consumer.functionTimeout=5min', 'consumer.batch=1', `consumer.slowTime=${time}`);

  test('is advised to use Managed Instances for a job of 20 min', async () => {
    expect(await advise('20min')).toMatch(
      /Timeout to 3600 \(1 h\) on Lambda Managed Instances.* Or put the message on your own job queue/,
    );
  });

  test.each(['10min', '100min'])('is not advised to use Managed Instances for a job of %s', async (time) => {
    expect(await advise(time)).not.toContain('Managed Instances');
  });
});
