import { describe, expect, it } from 'vitest';
import { isMap, isPair, LineCounter, parseDocument, visit } from 'yaml';
import { inputPaths } from '../../src/model/inputs/index.ts';
import { plan } from '../../src/model/plan/plan.ts';
import type { Profile } from '../../src/model/inputs/profile.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { presets, presetSources } from './presets.ts';
import { sampleCases } from '../sample-cases.ts';

const byName = presets.map(({ name, text }): [string, string] => [name, text]);
const load = (preset: string): ReadonlyMap<string, unknown> => {
  const { inputs } = loadProfile({ preset }, presetSources);
  return new Map([...inputs].map(([path, { value }]) => [path, value]));
};

/** The lines of a preset on which a value is given without a reason behind it. */
function linesWithoutReason(text: string): string[] {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter });
  const lines = text.split('\n');
  const bare: string[] = [];
  visit(document, {
    Pair: (_key, pair) => {
      if (!isPair(pair) || isMap(pair.value)) return;
      const { value } = pair;
      const offset = typeof value === 'object' && value !== null && 'range' in value ? value.range : undefined;
      const line = lines[lineCounter.linePos(Array.isArray(offset) ? Number(offset[0]) : 0).line - 1] ?? '';
      if (!/\s# \S+/.test(line)) bare.push(line);
    },
  });
  return bare;
}

/** What nobody sets: it follows from the broker and the client. */
const behaviour: ReadonlySet<string> = new Set([
  'source.singleOwner',
  'source.leaseMaximum',
  'source.lateAcknowledgement',
  'source.deliveries',
  'source.deadLetterAge',
  'consumer.receive',
  'consumer.prefetch',
  'consumer.leaseRenewal',
  'consumer.renewsFrom',
  'consumer.commitBy',
  'consumer.fetch',
  'consumer.assignment',
]);

/** These are only compared with stated values, and change no figure. */
const brokerLimits = /^source\.(?:\w+IdExpiration|offsetsRetention|transactionMaximum|segmentTime|segmentBytes)$/;

describe('presets', () => {
  it('have the expected names', () => {
    expect(presets.map(({ name }) => name)).toEqual([
      'analytics-read-model',
      'flink-to-kafka',
      'iot-ingest',
      'jetstream-to-postgres',
      'kafka-to-kafka',
      'kafka-to-postgres',
      'kafka-to-warehouse',
      'notifications',
      'order-receipt',
      'outbox-relay',
      'outbox-to-broker',
      'payments-ledger',
      'payments-ledger-queue',
      'pubsub-to-payment-api',
      'rabbitmq-to-postgres',
      'redis-dedup-set',
      'service-bus-to-sql',
      'small-webhooks',
      'sqs-fifo-to-dynamodb',
      'sqs-to-postgres',
      'telemetry',
      'webhook-ledger',
    ]);
  });

  it.each(byName)('%s loads under its own name, with a description', (name) => {
    const profile = loadProfile({ preset: name }, presetSources);
    expect(profile.name).toBe(name);
    expect(profile.description).toMatch(/^[A-Z].+\.$/);
  });

  it.each(byName)('%s starts with a comment that says who it is for', (_name, text) => {
    expect(text.split('\n')[0]).toMatch(/^# For (?:a|the) .+[.:?]/);
  });

  it.each(byName)('%s gives a reason with every value', (_name, text) => {
    expect(linesWithoutReason(text)).toEqual([]);
  });

  it.each(byName)('%s takes only client behaviour and broker limits from system defaults', (name) => {
    const { inputs } = loadProfile({ preset: name }, presetSources);
    const filled = [...inputs.values()].filter(
      ({ path, origin }) => origin.kind === 'system' && !behaviour.has(path) && !brokerLimits.test(path),
    );
    // That interval has to follow the processing guarantee.
    expect(filled.map(({ path }) => path)).toEqual(name === 'kafka-to-kafka' ? ['consumer.commitInterval'] : []);
  });

  it.each(sampleCases(byName, 3))(
    '%s has no new findings when copied to a profile file, except for what a preset may assume',
    (name, text) => {
      // Only the inputs of a profile are examined for their use.
      const found = (profile: Profile) =>
        plan(profile).findings.flatMap(({ rule }) => (rule === 'inputs.not-used' ? [] : rule));
      const own = loadProfile({ profile: { name: 'service.yaml', text } }, presetSources);
      const fresh = found(own).filter((rule) => !found(loadProfile({ preset: name }, presetSources)).includes(rule));
      const expected: Readonly<Record<string, readonly string[]>> = {
        'payments-ledger': ['producer.idempotence-off'],
        'iot-ingest': ['producer.idempotence-off'],
        // These have a rate of resends, and leave their delay to the user.
        'kafka-to-kafka': ['window.resend-delay-unknown'],
        'kafka-to-postgres': ['window.resend-delay-unknown'],
      };
      expect(fresh).toEqual(expected[name] ?? []);
    },
  );

  it.each(byName)('%s has a window that covers its maximum delays', (name) => {
    const values = load(name);
    const horizons = ['producerRetry', 'redelivery', 'replay', 'deadLetter'].map((key) =>
      values.get(`horizons.${key}`),
    );
    const longest = Math.max(...horizons.filter((seconds) => typeof seconds === 'number'));
    // A preset that states no window gets the one that the planner chooses.
    const { profile } = plan(loadProfile({ preset: name }, presetSources), { details: false });
    expect(profile.inputs.get('inbox.window')?.value).toBeGreaterThanOrEqual(longest);
  });
});

describe('payments-ledger', () => {
  it('has exactly the inputs of the worked example', () => {
    expect(Object.fromEntries(load('payments-ledger'))).toMatchObject({
      'workload.throughput': 2000,
      'workload.peakFactor': 1,
      'workload.handlers': 1,
      'source.kind': 'log',
      'source.partitions': 24,
      'consumer.commitInterval': 5,
      'consumer.rebalanceRate': 20,
      'consumer.movedShare': 1,
      'consumer.gracefulShare': 0,
      'consumer.drainRate': 6000,
      'producer.retryRate': 0.0005,
      'producer.storedShare': 1,
      'producer.idempotent': false,
      'producer.upstreamShare': 1,
      'producer.upstreamHorizon': 600,
      'inbox.rowSize': 120,
      'inbox.window': 604_800,
      'inbox.retention.kind': 'delete',
      'effect.kind': 'relative',
      'effect.harm': 'financial',
      'effect.transactional': true,
      'horizons.producerRetry': 120,
      'horizons.outage': 7200,
      'horizons.replay': 604_800,
    });
    expect(load('payments-ledger').has('horizons.deadLetter')).toBe(false);
    expect(load('payments-ledger').has('producer.upstreamRetryRate')).toBe(false);
  });

  it('differs from payments-ledger-queue only in queue-related inputs and its event time', () => {
    const log = load('payments-ledger');
    const queue = load('payments-ledger-queue');
    const differing = inputPaths.filter(
      (path) =>
        !behaviour.has(path) &&
        !brokerLimits.test(path) &&
        JSON.stringify(log.get(path)) !== JSON.stringify(queue.get(path)),
    );
    expect(differing).toEqual([
      'producer.stableEventTime',
      'source.system',
      'source.kind',
      'source.lease',
      'source.order',
      'consumer.slowShare',
      'consumer.slowTime',
      'consumer.crashRate',
      'consumer.unacked',
      'inbox.key.order',
      'horizons.deadLetter',
    ]);
  });
});

describe('presets based on reference cases', () => {
  it.each([
    ['webhook-ledger', 'workload.throughput', 1_160_000 / 86_400],
    ['webhook-ledger', 'inbox.window', 30 * 86_400],
    ['webhook-ledger', 'inbox.rowSize', 350],
    ['webhook-ledger', 'inbox.retention.batch', 5000],
    ['iot-ingest', 'workload.throughput', 4_000_000 / 60],
    ['iot-ingest', 'source.partitions', 60],
    ['small-webhooks', 'workload.throughput', 1_000_000 / (365 * 86_400)],
    ['small-webhooks', 'horizons.redelivery', 8 * 3600],
  ])('%s: %s matches the published value', (name, path, value) => {
    expect(load(name).get(path)).toBeCloseTo(value, 6);
  });
});
