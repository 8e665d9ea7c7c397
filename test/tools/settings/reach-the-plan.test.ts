import { describe, expect, test } from 'vitest';
import { inputAt } from '../../../src/model/inputs/index.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import type { InputValue, Profile, ResolvedInput } from '../../../src/model/inputs/profile.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { normalizeSettingName } from '../../../src/tools/settings/tree.ts';
import type { Setting, SettingsKind } from '../../../src/systems/setting.ts';
import { settingsKinds } from '../../../src/systems/settings-registry.ts';
import { type Given, nothing, profileOf } from '../../model/given.ts';
import { sampleCases } from '../../sample-cases.ts';
import { readSettings } from './read-settings.ts';

const numbers = ['0', '1', '2', '5', '90', '7000', '100000'];
const words = [
  'all read_committed earliest consumer range true poll initial required exactly_once_v2 record auto MANUAL none',
  'allkeys-lru everysec enabled EXACTLY_ONCE RETAIN_ON_CANCELLATION at-least-once drop-head messageGroup Basic',
  'perMessageGroupId MessageGroup ReceiveAndDelete quorum ignore dead-letter-queue arn:aws:s3:::b app-${random.uuid}',
  'LogAndContinueExceptionHandler',
].flatMap((line) => line.split(' '));

/** Texts that a setting of a measure may have; one of them means something for each input that it fills. */
const textsOf = ({ measure }: Setting): readonly string[] => {
  if (measure === 'switch') return ['true', 'false'];
  if (measure === 'word' || measure === 'words') return words;
  return measure === 'share' ? ['0.3'] : measure.startsWith('times') ? ['5000000000'] : ['-1', ...numbers];
};

/** What has to stand beside a section of a kind before its settings mean something. */
const beside: Readonly<Record<string, string>> = {
  'sqs-queue': `
resource "aws_sqs_queue" "source" {
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.it.arn, maxReceiveCount = 3 })
}`,
  'pubsub-subscription': `
resource "google_pubsub_topic" "rest" {}
resource "google_pubsub_subscription" "source" {
  dead_letter_policy { dead_letter_topic = google_pubsub_topic.rest.id }
}`,
  'pubsub-topic': `
resource "google_pubsub_subscription" "source" {
  dead_letter_policy { dead_letter_topic = google_pubsub_topic.it.id }
}`,
  'eventbridge-archive': `
resource "aws_sqs_queue" "source" {}
resource "aws_cloudwatch_event_target" "t" { arn = aws_sqs_queue.source.arn }`,
  'sqs-redrive-policy': 'resource "aws_sqs_queue" "source" {}',
  'lambda-event-source': 'resource "aws_sqs_queue" "source" {}\nresource "aws_kinesis_stream" "log" {}',
  'lambda-function': `
resource "aws_sqs_queue" "source" {}
resource "aws_lambda_event_source_mapping" "m" {
  event_source_arn = aws_sqs_queue.source.arn
  function_name    = aws_lambda_function.it.arn
}`,
};

/** Settings of the same section that give others their effect, in each way that matters. */
const companions: Readonly<Record<string, readonly Readonly<Record<string, string>>[]>> = {
  'lambda-event-source': [
    { event_source_arn: 'aws_sqs_queue.source.arn' },
    { event_source_arn: 'aws_kinesis_stream.log.arn' },
  ],
  'pubsub-subscription': [{}, { topic: 'google_pubsub_topic.rest.id' }],
  'sqs-redrive-policy': [{ queue_url: 'aws_sqs_queue.source.id' }],
  'service-bus-entity': [{ duplicate_detection_history_time_window: 'PT5M' }, { requires_duplicate_detection: 'true' }],
  'service-bus-topic': [{ duplicate_detection_history_time_window: 'PT5M' }, { requires_duplicate_detection: 'true' }],
  'rabbitmq-queue': [{}, { 'x-delayed-retry-type': 'all' }],
  masstransit: [{ ConcurrentMessageLimit: '4' }],
  'kafka-topic': [{ partitions: '3' }],
  'jetstream-consumer': [{ ack_policy: 'explicit' }],
  'pulsar-broker': [{ brokerDeduplicationEnabled: 'true' }],
  'jetstream-stream': [{ duplicate_window: '60000000000' }],
  'jetstream-stream-in-seconds': [{ duplicate_window: '60' }],
  'spring-kafka-consumer': [{}, { 'ack-mode': 'time' }, { 'ack-mode': 'count' }],
  'spring-rabbitmq': [
    { 'simple.consumer-batch-enabled': 'true' },
    { type: 'direct', 'direct.consumer-batch-enabled': 'true' },
  ],
  'spring-cloud-stream': [{}, { 'quorum.enabled': 'true' }],
  celery: [{ CELERY_WORKER_CONCURRENCY: '4' }, { CELERY_TASK_TIME_LIMIT: '60' }],
  'kafka-producer': [{}, { acks: '1' }],
  'spring-kafka-producer': [{}, { acks: '1' }],
};

interface File {
  readonly name: string;
  readonly text: string;
}

/** A setting in the files in which people write it, in each way that its kind allows. */
function* filesWith(kind: SettingsKind, name: string, value: string): Generator<File> {
  const { id, resources = [], identifyingKeys = [], groups = [], prefixes = [] } = kind;
  const terraform = resources.find((resource) => /^[a-z]+_[a-z_]+$/.test(resource));
  const kubernetes = resources.find((resource) => /^[a-z.]+\.[a-z]+\/\w+$/.test(resource));
  for (const others of companions[id] ?? [{}]) {
    const all = Object.entries({ ...others, [name]: value });
    if (terraform !== undefined) {
      const lines = all.map(([key, text]) => {
        const written = /^(?:aws|google)_/.test(text) ? text : JSON.stringify(text);
        return key
          .split('.')
          .reduceRight((inner, part) => (inner === '' ? `${part} = ${written}` : `${part} = { ${inner} }`), '');
      });
      const text = `resource "${terraform}" "it" {\n${lines.join('\n')}\n}\n`;
      yield { name: 'main.tf', text };
      if (beside[id] !== undefined) yield { name: 'main.tf', text: `${text}${beside[id]}\n` };
    }
    if (kubernetes !== undefined) {
      const [group, type] = kubernetes.split('/');
      const place = groups[0] === undefined ? [] : groups[0].split('.');
      const spec = place.reduceRight<unknown>((inner, key) => ({ [key]: inner }), Object.fromEntries(all));
      const resource = { apiVersion: `${group}/v1`, kind: type, metadata: { name: 'it' }, spec };
      yield { name: 'it.yaml', text: JSON.stringify(resource) };
    }
    for (const group of groups.filter((each) => each.startsWith('spring.'))) {
      const lines = all.map(
        ([key, text]) =>
          `${key === 'ack-mode' ? 'spring.kafka.listener' : group.replace('*', 'orders')}.${key}=${text}`,
      );
      yield { name: 'application.properties', text: `${lines.join('\n')}\n` };
    }
    const first = identifyingKeys.at(-1) ?? '';
    yield {
      name: 'it.json',
      text: JSON.stringify({ ...(first !== name && { [first]: '' }), ...Object.fromEntries(all) }),
    };
  }
  if (id === 'rabbitmq-queue') {
    const policy = { vhost: '/', name: 'it', pattern: '.*', definition: { [name]: Number(value) } };
    yield {
      name: 'definitions.json',
      text: JSON.stringify({ queues: [{ name: 'q', vhost: '/' }], policies: [policy] }),
    };
    const source = { name: 'q', arguments: { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'dead' } };
    const own = name === 'auto_delete' ? { [name]: value === 'true' } : { arguments: { [name]: Number(value) } };
    yield {
      name: 'definitions.json',
      text: JSON.stringify({ rabbit_version: '4.0.0', queues: [source, { name: 'dead', ...own }] }),
    };
  }
  if (id === 'kafka-connector') {
    const worker = 'offset.storage.topic: offsets\nexactly.once.source.support: enabled';
    yield { name: 'it.yaml', text: `connector.class: io.debezium.It\n${name}: ${value}\n---\n${worker}\n` };
  }
  if (
    kind.settings.some(({ names, defaults }) => defaults !== undefined && names.includes(name)) &&
    terraform !== undefined
  )
    yield { name: 'main.tf', text: `resource "${terraform}" "it" {}\n` };
  for (const prefix of prefixes)
    yield { name: '.env', text: `${prefix}${name.toUpperCase().replaceAll(/\W/g, '_')}=${value}\n` };
}

/** A label may leave out what stands above a name, or say more of it. */
const isNamed = ({ names }: Setting, label: string): boolean =>
  names.some(
    (name) =>
      normalizeSettingName(label).endsWith(normalizeSettingName(name)) ||
      normalizeSettingName(name).endsWith(normalizeSettingName(label)),
  );

async function isFilled(kind: SettingsKind, setting: Setting, input: string): Promise<boolean> {
  for (const name of setting.names) {
    for (const value of textsOf(setting)) {
      for (const file of filesWith(kind, name, value)) {
        const { variants } = await readSettings([{ name: file.name, bytes: new TextEncoder().encode(file.text) }]);
        const origins = variants.map(({ layer }) => layer.get(input)?.origin);
        if (origins.some((from) => from?.kind === 'setting' && isNamed(setting, from.setting))) return true;
      }
    }
  }
  return false;
}

const filling = settingsKinds.flatMap((kind) =>
  kind.settings.flatMap((setting) =>
    (setting.reads ?? []).map(({ input }): [string, string, SettingsKind, Setting] => [
      `${kind.id}: ${setting.names[0] ?? ''}`,
      input,
      kind,
      setting,
    ]),
  ),
);

describe('each setting in a file sets its profile input', () => {
  test.each(sampleCases(filling, 4))('%s gives %s', async (_name, input, kind, setting) => {
    expect(await isFilled(kind, setting, input)).toBe(true);
  });
});

const log: Given = {
  'source.kind': 'log',
  'source.partitions': '12',
  'consumer.instances': '4',
  'consumer.rebalanceRate': '10/day',
  'consumer.workTime': '1 s',
  'source.messageSize': '1 kB',
};
const queue: Given = {
  'consumer.workTime': '5 s',
  'consumer.slowShare': '1%',
  'consumer.slowTime': '40 s',
  'consumer.crashRate': '4/day',
  'consumer.instances': '4',
};
const horizons: Given = { 'horizons.outage': '2 d', 'horizons.producerRetry': '2 min', 'producer.retryRate': '1%' };

/** Services in which an input may have its say. */
const services: readonly Given[] = [
  { 'practices.acks': 'leader' },
  { ...log, ...horizons, 'practices.readers': 'read-uncommitted', 'practices.acks': 'all' },
  { ...log, ...horizons },
  {
    ...log,
    ...horizons,
    'source.system': 'spring-kafka',
    'practices.progress': 'auto-commit',
    'practices.reliesOn': 'broker-transactions',
  },
  {
    ...log,
    ...horizons,
    'practices.streamsGuarantee': 'exactly-once',
    'producer.transactionTimeout': '10 s',
    'source.transactionMaximum': '15 min',
  },
  {
    ...log,
    'consumer.heartbeat': '3 s',
    'consumer.sessionTimeout': '45 s',
    'consumer.fetch': '500',
    'consumer.groupProtocol': 'classic',
  },
  { ...log, 'producer.idempotent': 'false', 'practices.acks': 'all', 'source.replicas': '3' },
  {
    ...log,
    'producer.idempotent': 'true',
    'practices.acks': 'all',
    'source.inSyncReplicas': '1',
    'producer.linger': '10 s',
    'producer.requestTimeout': '20 s',
    'horizons.producerRetry': '30 s',
  },
  {
    ...queue,
    ...horizons,
    'source.lease': '30 s',
    'source.deliveries': '4',
    'consumer.prefetch': '50',
    'source.retention': '4 d',
  },
  {
    ...queue,
    'source.system': 'sqs-standard',
    'source.lease': '1 min',
    'source.retention': '4 d',
    'consumer.functionTimeout': '10 s',
    'consumer.batch': '10',
    'consumer.acknowledge': 'batch',
  },
  {
    ...queue,
    'source.system': 'sqs-fifo',
    'producer.system': 'sqs-fifo',
    'source.deadLetterRetention': '4 d',
    'source.groupThroughput': 'true',
  },
  {
    ...queue,
    'source.system': 'service-bus',
    'source.duplicateDetection': 'true',
    'source.basicTier': 'true',
    'source.partitionedEntity': 'true',
  },
  {
    ...queue,
    'source.system': 'pubsub-exactly-once',
    'source.backoffLeast': '10 s',
    'source.backoffMost': '10 min',
    'source.pushes': 'true',
  },
  {
    ...queue,
    'source.system': 'rabbitmq',
    'source.retentionCount': '1000',
    'source.deadLetterStrategy': 'at-least-once',
    'source.overflow': 'drop-head',
  },
  {
    ...queue,
    ...horizons,
    'producer.brokerWindow': '5 min',
    'producer.upstreamHorizon': '1 h',
    'producer.upstreamRetryRate': '1%',
  },
  { ...queue, 'source.system': 'rabbitmq', 'workload.throughput': '1/s', 'source.messageSize': '1 kB' },
  { ...queue, 'inbox.store': 'postgres', 'inbox.retention.kind': 'delete' },
  { ...queue, 'inbox.store': 'redis', 'inbox.memory': '1 GB', 'inbox.eviction': 'allkeys-lru' },
  {
    ...queue,
    ...horizons,
    'outbox.restartRate': '4/day',
    'outbox.slotCap': '1 GB',
    'outbox.payload': '1 kB',
    'outbox.databaseWal': '10 GB/h',
    'outbox.flushInterval': '1 min',
    'practices.publishes': 'outbox',
  },
  { ...queue, 'outbox.connectorExactlyOnce': 'required', 'outbox.workerExactlyOnce': 'enabled' },
  { ...queue, 'consumer.framework': 'celery' },
];

function trialsOf(path: string): readonly InputValue[] {
  const declaration = inputAt(path);
  if (declaration?.kind === 'choice') return declaration.choices;
  if (declaration?.kind === 'switch') return [true, false];
  if (declaration?.kind === 'quantities') return [[1, 5], [600]];
  return declaration?.kind === 'text' ? ['queue', 'message group'] : [0, 0.05, 1, 3, 8, 100, 3000, 1e6, 1e9];
}

/** What a plan says, without the inputs that it repeats. */
function said(profile: Profile): string {
  const { figures, findings, recommendation, horizons: late } = plan(profile, { comparison: false });
  return JSON.stringify([[...figures].map(([id, { value }]) => [id, value]), findings, recommendation.design, late]);
}

const origin = { kind: 'setting', setting: 'it', file: 'it.conf', line: 1 } as const;

const bySetting = (input: ResolvedInput): ResolvedInput =>
  input.origin.kind === 'flag' ? { ...input, origin } : input;

const profiles = services.map(profileOf);

function changesAPlan(path: string): boolean {
  const [first = 0, ...others] = trialsOf(path);
  const checks = profiles.map(({ inputs, ...rest }) => {
    const known = new Map([...inputs].map(([key, input]) => [key, bySetting(input)]));
    const planned = (value: InputValue): string =>
      said({ ...rest, inputs: new Map([...known, [path, { path, value, written: 'it', origin }]]) });
    let answer: string | undefined;
    return (value: InputValue): boolean => planned(value) !== (answer ??= planned(first));
  });
  // The largest value is the most likely to change a plan, so every service tries it first.
  return others.toReversed().some((value) => checks.some((changes) => changes(value)));
}

const filled = [...new Set(filling.map(([, input]) => input))].toSorted();

test.each(sampleCases(filled, 16))('the input %s affects the plan', (path) => {
  // The size of a segment is read so that stored profiles open. A quiet partition closes its segment by time alone.
  expect(changesAPlan(path)).toBe(path !== 'source.segmentBytes');
});

test('the maximum age of a FIFO dead letter is the sum of the retentions of both queues', async () => {
  const text = `
resource "aws_sqs_queue" "orders" {
  fifo_queue     = true
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.failed.arn, maxReceiveCount = 3 })
}
resource "aws_sqs_queue" "failed" {
  fifo_queue                = true
  message_retention_seconds = 1209600
}
`;
  const { layer } = await readSettings([{ name: 'main.tf', bytes: new TextEncoder().encode(text) }]);
  const flags = [{ flag: '--throughput', path: 'workload.throughput', text: '5/s' }];
  const { figures } = plan(loadProfile({ flags, settings: layer }, nothing));
  // Four days by default in the source, and fourteen.
  expect(figures.get('horizon.deadLetter')?.value).toBe(18 * 86_400);
});

test('a finding of a full plan names the setting and line that caused it', async () => {
  const text = 'resource "aws_sqs_queue" "jobs" {\n  visibility_timeout_seconds = 30\n}\n';
  const { layer } = await readSettings([{ name: 'main.tf', bytes: new TextEncoder().encode(text) }]);
  const flags = [
    { flag: '--throughput', path: 'workload.throughput', text: '5/s' },
    { flag: '--set', path: 'consumer.workTime', text: '50 s' },
  ];
  const { findings } = plan(loadProfile({ flags, settings: layer }, nothing));
  const lease = findings.find(({ rule }) => rule === 'lease.shorter-than-work');
  expect(lease?.message).toContain('visibility_timeout_seconds (main.tf:2)');
});
