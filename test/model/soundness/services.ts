import { SplitMix64 } from '../../../src/model/explore/draws.ts';
import type { Given } from '../given.ts';

export class Dice {
  readonly #generator: SplitMix64;

  constructor(seed: number) {
    this.#generator = new SplitMix64(seed);
  }

  next(): number {
    return this.#generator.next();
  }

  pick<Item>(items: readonly Item[]): Item {
    const item = items[Math.floor(this.next() * items.length)];
    if (item === undefined) throw new Error('there is nothing to pick');
    return item;
  }

  /** Each order of magnitude is equally likely. The result has two digits. */
  between(low: number, high: number): number {
    return Number((low * (high / low) ** this.next()).toPrecision(2));
  }

  shuffle<Item>(items: readonly Item[]): Item[] {
    return items
      .map((item) => ({ item, place: this.next() }))
      .toSorted((a, b) => a.place - b.place)
      .map(({ item }) => item);
  }
}

const logs = ['kafka', 'kafka', 'kafka', 'spring-kafka', 'kinesis', 'event-hubs'];
const queues = ['sqs-standard', 'sqs-standard', 'sqs-fifo', 'rabbitmq', 'pubsub', 'service-bus', 'jetstream'];
const webhooks = ['stripe', 'shopify', 'webhook'];

const effects: readonly Given[] = [
  { 'effect.system': 'postgres' },
  { 'effect.system': 'postgres' },
  { 'effect.system': 'postgres', 'effect.kind': 'append' },
  { 'effect.system': 'mysql' },
  { 'effect.system': 'mysql', 'effect.kind': 'versioned' },
  { 'effect.system': 'dynamodb' },
  { 'effect.system': 'mongodb' },
  { 'effect.system': 'sqlserver' },
  { 'effect.system': 'postgres', 'inbox.store': 'redis' },
  { 'effect.system': 'stripe' },
  { 'effect.system': 'clickhouse' },
  { 'effect.kind': 'external-call', 'inbox.store': 'redis' },
  { 'effect.kind': 'external-call', 'inbox.store': 'postgres' },
];

const servicesByStore: Readonly<Record<string, readonly string[]>> = {
  postgres: ['aws-rds', 'aws-aurora', 'gcp-cloud-sql'],
  mysql: ['aws-rds', 'aws-aurora-io-optimized', 'gcp-cloud-sql'],
  dynamodb: ['aws-dynamodb', 'aws-dynamodb-provisioned'],
  redis: ['aws-elasticache', 'aws-elasticache', 'aws-elasticache-serverless', 'gcp-memorystore'],
};

/** The cloud services that run the dedup store; undefined if none does. */
export const listServices = (given: Given): readonly string[] | undefined =>
  servicesByStore[given['inbox.store'] ?? given['effect.system'] ?? ''];

/** The inputs that a team would know, with values that it might have. Some of them are mistakes. */
function listOptions(dice: Dice, source: string, rate: number, effect: Given): readonly Given[] {
  const one = (path: string, ...values: string[]): Given => ({ [path]: dice.pick(values) });
  const work = dice.between(0.002, 20);
  // From too few handlers to many.
  const instances = Math.ceil(rate * work * dice.between(0.5, 8));
  const common = [
    one('workload.peakFactor', '1.5', '2', '5'),
    one('inbox.window', '10min', '1h', '24h', '3d', '14d', '30d'),
    one('effect.harm', 'financial', 'internal', 'none'),
    one('producer.retryRate', '0.01%', '0.1%', '1%'),
    one('producer.upstreamHorizon', 'none', '10min', '1h', '24h'),
    one('producer.upstreamRetryRate', '0.01%', '0.5%'),
    one('horizons.outage', '15min', '2h', '8h'),
    one('horizons.replay', 'none', '1d', '14d'),
    one('horizons.deadLetter', 'none', '3d', '14d'),
    one('inbox.key.length', '16B', '36B', '64B'),
    one('inbox.key.order', 'random', 'time-ordered'),
    one('inbox.messagesPerTransaction', '1', '10', '40'),
    { 'consumer.workTime': `${work}s`, 'consumer.instances': String(instances) },
    { 'outbox.relays': dice.pick(['1', '2']), 'outbox.claim': dice.pick(['none', 'skip-locked']) },
  ];
  const ofLog = [
    one('source.partitions', '3', '12', '48', '400'),
    one('source.partitions', String(Math.ceil(rate / 200) + 2)),
    one('consumer.rebalanceRate', '1/day', '10/day', '100/day'),
    one('consumer.commitInterval', '1s', '5s', '30s'),
    one('effect.transactionTime', '2ms', '10ms', '40ms'),
    one('source.retention', '1d', '7d', '30d'),
    one('producer.idempotent', 'true', 'false'),
  ];
  const ofQueue = [
    one('source.lease', '10s', '60s', '5min'),
    one('source.deliveries', '5', '10'),
    one('consumer.functionTimeout', '15s', '1min'),
    one('consumer.prefetch', '10', '250'),
    { 'consumer.batch': '10', 'consumer.errorRate': dice.pick(['0.1%', '1%']) },
    { 'consumer.slowShare': '0.1%', 'consumer.slowTime': dice.pick(['40s', '3min']) },
    one('consumer.crashRate', '1/day', '20/day'),
  ];
  const store = effect['inbox.store'] ?? effect['effect.system'] ?? '';
  const priced = ['postgres', 'mysql', 'dynamodb', 'redis'].includes(store) ? [{ 'cost.service': 'aws' }] : [];
  const ofServer = ['postgres', 'mysql'].includes(store)
    ? [one('provision.existing.vcpus', '2', '8', '32'), one('inbox.freeDisk', '50GB', '1TB')]
    : [];
  const ofSource = logs.includes(source) ? ofLog : queues.includes(source) ? ofQueue : [];
  return [...common, ...ofSource, ...ofSource, ...priced, ...priced, ...priced, ...ofServer];
}

export interface Service {
  /** A source, an effect and a throughput. */
  readonly bare: Given;
  /** The same with further inputs, 4 to 12 in all. */
  readonly given: Given;
}

/** The same seed gives the same service. */
export function drawService(seed: number): Service {
  const dice = new Dice(seed);
  const source = dice.pick([...logs, ...queues, ...webhooks]);
  const rate = dice.between(dice.next() < 0.2 ? 1 / 86_400 : 1, webhooks.includes(source) ? 500 : 500_000);
  const effect = dice.pick(effects);
  const bare = { 'source.system': source, ...effect, 'workload.throughput': `${rate}/s` };
  const count = 4 + Math.floor(dice.next() * 9);
  let given: Given = bare;
  for (const option of dice.shuffle(listOptions(dice, source, rate, effect))) {
    const more = { ...option, ...given };
    if (Object.keys(more).length <= count) given = more;
  }
  return { bare, given };
}
