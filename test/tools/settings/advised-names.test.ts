import { expect, test } from 'vitest';
import { loadWithNativeSettings } from '../../../src/cli/profile/native-settings.ts';
import { inputAt, type Profile } from '../../../src/model/inputs.ts';
import { readSetArgument } from '../../../src/profile/index.ts';
import { findSettingNames, findSystem, systemIds } from '../../../src/systems/index.ts';
import { sourcesOf } from '../../profile/sources.ts';

const load = (...settings: readonly string[]): Promise<Profile> =>
  loadWithNativeSettings(
    { flags: ['workload.throughput=1/s', ...settings].map(readSetArgument) },
    sourcesOf({}),
    () => undefined,
  );

/** A name with a space describes a setting in words. */
const advised = systemIds.flatMap((id) =>
  (findSystem(id)?.roles ?? []).flatMap((role) =>
    Object.entries(findSettingNames(id, role))
      .flatMap(([path, setting]) =>
        [setting, setting.inFunction ?? []].flat().map((each) => ({ id, role, path, ...each })),
      )
      .filter(({ name }) => !name.includes(' ')),
  ),
);

/** A value as advice prints it, and in base units. */
function sample(path: string, unit: 's' | 'ms' | undefined): readonly [text: string, value: unknown] {
  if (path === 'consumer.retryScope') return ['true', 'item'];
  if (path === 'source.backoff') return ['1 min', [60]];
  const declaration = inputAt(path);
  if (declaration?.kind !== 'quantity' || declaration.unit !== 's') return ['7', 7];
  return [unit === undefined ? '1 min' : { s: '60', ms: '60000' }[unit], 60];
}

test.each(advised)(
  '$name of $id as $role can be pasted into --set',
  async ({ id, role, path, name, unit, values = {} }) => {
    const [word] = Object.entries(values);
    const isSwitch = word?.[0] === 'true' || word?.[0] === 'false';
    const [text, value] = word ? [word[1], isSwitch ? word[0] === 'true' : word[0]] : sample(path, unit);
    const { inputs } = await load(`${role}.system=${id}`, `${name}=${text}`);
    // A function on a stream gets one fetch as its batch.
    const target = name === 'BatchSize' && !id.startsWith('sqs') ? 'consumer.fetch' : path;
    expect(inputs.get<string>(target)).toMatchObject({ value, origin: { flag: `--set ${name}` } });
    expect(inputs.get<string>(`${role}.system`)?.value).toBe(id);
  },
);

test.each([
  ['servicebus functionTimeout=00:50:00', 'consumer.functionTimeout', 3000],
  ['servicebus functionTimeout=-1', 'consumer.functionTimeout', undefined],
  ['servicebus autoRenewTimeout=01:00:00', 'consumer.leaseRenewal', 3600],
  ['webhook timeout=3s', 'source.lease', 3],
  ['stripe timeout=20', 'source.lease', 20],
  ['webhook retries=3', 'source.deliveries', 4],
  ['kafkajs sessionTimeout=90000', 'consumer.sessionTimeout', 90],
  ['rabbit prefetch_count=1', 'consumer.prefetch', 1],
  ['rabbit consumer_timeout=900000', 'source.consumerTimeout', 900],
  ['nats PullMaxMessages=1', 'consumer.prefetch', 1],
  ['redis min-idle-time=30000', 'source.lease', 30],
  ['celery task_acks_late=false', 'practices.progress', 'on-receipt'],
  ['kinesis MaximumRetryAttempts=0', 'consumer.retryLimit', 0],
  ['kinesis MaximumRetryAttempts=-1', 'consumer.retryLimit', undefined],
  ['kinesis FunctionResponseTypes=ReportBatchItemFailures', 'consumer.retryScope', 'item'],
  ['sqs ReportBatchItemFailures=true', 'consumer.acknowledge', 'each'],
  // Defaults from the vendors' manuals.
  ['celery', 'source.lease', 3600],
  ['celery-sqs', 'source.lease', 1800],
  ['nats', 'consumer.prefetch', 500],
  ['rabbit', 'source.leaseCheck', 60],
  ['spring-kafka', 'consumer.pollInterval', 300],
  ['kafka-streams', 'consumer.pollInterval', 300],
  ['gcp-pubsub', 'source.lease', 10],
  ['dynamodb', 'source.retention', 86_400],
  ['dynamodb-streams', 'consumer.batch', 100],
  ['dynamodb-streams BatchSize=5', 'consumer.batch', undefined],
  ['dynamodb-streams consumer.retryLimit=2', 'consumer.poisonBatch', undefined],
  ['kinesis', 'consumer.batch', undefined],
  ['kinesis Timeout=30', 'consumer.batch', 100],
])('source %s gives %s = %s', async (line, path, value) => {
  const { inputs } = await load(...`source.system=${line}`.split(' '));
  expect(inputs.get<string>(path)?.value).toBe(value);
});

test.each(['librdkafka', 'kafkajs'])(
  '%s is not told to set max.poll.records, even with a Java producer',
  async (id) => {
    const { systems } = await load(`source.system=${id}`, 'producer.system=kafka');
    expect(JSON.stringify([systems?.source?.settings, systems?.producer?.settings])).not.toContain('max.poll.records');
  },
);
