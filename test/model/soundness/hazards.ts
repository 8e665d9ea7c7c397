import { designOf, hasDedupTable, hasTable, type Plan, usesWindow } from '../../../src/model/index.ts';
import type { Given } from '../given.ts';

/** A way to lose or repeat a message, or to exceed a capacity. */
export interface Hazard {
  /** The edit that plants it in a healthy service, or undefined if that service cannot have it. */
  readonly plant: (planned: Plan) => Given | undefined;
  /** The stated delay or limit without which the planner cannot know of it. */
  readonly statedBy?: string;
}

const read = ({ figures }: Plan, id: string) => figures.get(id)?.value ?? Number.NaN;
const input = ({ profile }: Plan, path: string) => profile.inputs.get(path)?.value;
const seconds = (value: number) => `${Math.ceil(value)}s`;
const design = ({ selected }: Plan) => designOf(selected);

const isLog = (planned: Plan) => input(planned, 'source.kind') === 'log';
const isBroker = (planned: Plan) => input(planned, 'source.pushes') !== true;
const isKafka = (planned: Plan) => input(planned, 'source.system') === 'kafka';
/** These senders repeat their own id in every resend, so it is the advised key. */
const keepsOwnId = (planned: Plan) => ['stripe', 'shopify'].some((id) => input(planned, 'source.system') === id);
const hasInbox = (planned: Plan) => hasTable(design(planned), 'keys');
const hasKeys = (planned: Plan) => hasInbox(planned) || hasTable(design(planned), 'claims');
const hasOffsets = (planned: Plan) => hasTable(design(planned), 'offsets');
/** A provider's key stops a second call that the consumer's own check lets through. */
const checksAlone = (planned: Plan) => !hasTable(design(planned), 'call-results');
const isInRedis = (planned: Plan) => hasKeys(planned) && input(planned, 'inbox.store') === 'redis';
const isOnDisk = (planned: Plan) => ['postgres', 'mysql'].some((store) => input(planned, 'inbox.store') === store);

const when = (applies: (planned: Plan) => boolean, edit: Given): Hazard => ({
  plant: (planned) => (applies(planned) ? edit : undefined),
});
const always = (edit: Given): Hazard => when(() => true, edit);

/** Three times the window of an inbox or of claims. */
const lateBy = (path: string, applies: (planned: Plan) => boolean = () => true): Hazard => ({
  statedBy: path,
  plant: (planned) =>
    hasKeys(planned) && applies(planned) ? { [path]: seconds(3 * read(planned, 'window.effective')) } : undefined,
});

/** A limit that removes keys long before a stated replay. */
const cutShortBy = (path: string, value: string): Hazard => ({
  ...when((planned) => hasKeys(planned) && read(planned, 'traffic.perSecond') > 1, {
    [path]: value,
    'horizons.replay': '10min',
  }),
  statedBy: path,
});

export const hazards: Readonly<Record<string, Hazard>> = {
  'the key is stored before the effect': always({ 'practices.marker': 'before-effect' }),
  'the key is stored after the effect': when(checksAlone, { 'practices.marker': 'after-effect' }),
  'the key is read before it is written': when(checksAlone, { 'practices.uniqueness': 'read-before-write' }),
  'messages are acknowledged on receipt': always({ 'practices.progress': 'on-receipt' }),
  'auto-commit runs ahead of other threads': when(isLog, {
    'practices.progress': 'auto-commit',
    'practices.handsOff': 'true',
  }),
  'the broker assigns the key': when((planned) => !keepsOwnId(planned), { 'practices.key': 'broker-assigned' }),
  'each attempt has a new key': always({ 'practices.key': 'random-per-attempt' }),
  'the key is a hash of the content': always({ 'practices.key': 'content-hash' }),
  'keys never expire': {
    // A stated disk gets room for the bare keys of five years, because one that lasts ten needs no cleanup.
    plant: (planned) =>
      hasKeys(planned)
        ? {
            'practices.expiry': 'none',
            ...(planned.profile.inputs.has('inbox.freeDisk') && {
              'inbox.freeDisk': `${Math.ceil(5 * 365 * 16 * read(planned, 'traffic.perDay'))}B`,
            }),
          }
        : undefined,
  },
  'handlers share a key': when(hasInbox, { 'workload.handlers': '3', 'inbox.uniqueColumns': '[message_id]' }),
  'partitions follow the arrival time': when((planned) => planned.selected.key === 'keyedInboxPartitioned', {
    'inbox.retention.kind': 'drop-partitions',
    'inbox.retention.partitionBy': 'arrival-time',
  }),
  'the keys move to Redis': when((planned) => hasInbox(planned) && isOnDisk(planned), {
    'inbox.store': 'redis',
    design: 'inbox-table',
  }),
  'the design is dropped': when(hasKeys, { design: 'at-least-once' }),
  'the design is dropped with the impact': when(hasKeys, { design: 'at-least-once', 'effect.harm': 'none' }),
  'only the broker deduplicates': when(hasKeys, { design: 'broker-dedup' }),
  'a partition is processed in parallel': when(hasOffsets, { 'practices.handsOff': 'true' }),
  'consumers fail over to another cluster': when(hasOffsets, { 'source.failover': 'true' }),
  'the producer is not idempotent, and only some messages have a key': when(
    (planned) => isKafka(planned) && hasOffsets(planned) && !hasTable(design(planned), 'outbox'),
    { 'producer.idempotent': 'false', 'producer.upstreamShare': '10%' },
  ),
  'an unclean leader can be elected': when(isKafka, { 'source.uncleanElection': 'true' }),
  'events are published after the commit': always({ 'practices.publishes': 'after-commit' }),
  'the relay marks a row before it publishes it': always({
    'outbox.relays': '1',
    'practices.relayOrder': 'mark-then-publish',
  }),
  'a dead letter is redriven after the window': lateBy('horizons.deadLetter', isBroker),
  'a replay goes beyond the window': lateBy('horizons.replay'),
  'a redelivery comes after the window': lateBy('horizons.redelivery'),
  'a caller resends after the window': lateBy('producer.upstreamHorizon'),
  'the producer retries beyond the window': lateBy(
    'horizons.producerRetry',
    (planned) => isBroker(planned) && input(planned, 'producer.idempotent') !== true,
  ),
  'a caller resends after the short window': {
    statedBy: 'producer.upstreamHorizon',
    plant: (planned) =>
      hasDedupTable(design(planned))
        ? { 'producer.upstreamHorizon': seconds(3 * read(planned, 'narrowCheck.window')) }
        : undefined,
  },
  'the window is shorter than a stated replay': when((planned) => hasKeys(planned) && usesWindow(design(planned)), {
    'inbox.window': '1min',
    'horizons.replay': '1h',
  }),
  'an outage outlasts the retention or the retries': {
    statedBy: 'horizons.outage',
    plant: (planned) => {
      const end = read(planned, 'retention.effective') || read(planned, 'sender.retryTime');
      return end > 0 ? { 'horizons.outage': seconds(2 * end) } : undefined;
    },
  },
  'the handler outlasts the visibility timeout': when(
    (planned) =>
      input(planned, 'source.system') === 'sqs-standard' && !planned.profile.inputs.has('consumer.functionTimeout'),
    { 'source.lease': '30s', 'consumer.workTime': '2min', 'consumer.slowTime': '3min' },
  ),
  'a replaced consumer is not fenced out': when(hasOffsets, { 'practices.fence': 'none' }),
  'an offset reset skips the backlog': when(isKafka, { 'consumer.offsetReset': 'latest' }),
  'only the leader acknowledges': when(isKafka, { 'practices.acks': 'leader' }),
  'aborted records are read': when(isKafka, {
    'producer.transactional': 'true',
    'practices.readers': 'read-uncommitted',
  }),
  'failing messages are dropped': when((planned) => isBroker(planned) && !isLog(planned), {
    'source.deliveries': '3',
    'source.deadLetters': 'false',
  }),
  'the whole set expires at once': when(hasKeys, { 'practices.expiry': 'whole-set' }),
  'a Bloom filter is the only check': when(hasKeys, { 'inbox.bloom.errorRate': '1%' }),
  'Redis evicts keys': when(isInRedis, { 'inbox.eviction': 'allkeys-lru' }),
  'Redis does not persist its keys': when(isInRedis, { 'inbox.appendOnly': 'false' }),
  'the keys outgrow the memory': {
    ...when(isInRedis, { 'inbox.memory': '10B' }),
    statedBy: 'inbox.memory',
  },
  'a claim expires during its call': when((planned) => hasTable(design(planned), 'claims'), {
    'inbox.claim.expiry': '1s',
    'consumer.slowTime': '30s',
    'consumer.slowShare': '0.1%',
  }),
  'cleanup deletes keys early': cutShortBy('inbox.rowRetention', '10s'),
  'the store keeps only the last few keys': cutShortBy('inbox.countLimit', '10'),
  'the sender forgets a key before it resends': always({
    'producer.keyLifetime': '1s',
    'producer.upstreamHorizon': '1min',
  }),
  'there are too few handlers': {
    statedBy: 'consumer.instances',
    plant: (planned) => ({
      'consumer.instances': '1',
      // A slow message cannot be faster than the others.
      ...(planned.profile.inputs.has('consumer.slowTime') && {
        'consumer.slowTime': seconds(10 / read(planned, 'traffic.perSecond')),
      }),
      'consumer.workTime': `${(5 / read(planned, 'traffic.perSecond')).toFixed(6)}s`,
    }),
  },
  'there are too few partitions for the handler': {
    statedBy: 'consumer.workTime',
    plant: (planned) =>
      isLog(planned)
        ? { 'source.partitions': '3', 'consumer.workTime': `${(15 / read(planned, 'traffic.perSecond')).toFixed(6)}s` }
        : undefined,
  },
  'the consumers drain more slowly than messages arrive': {
    statedBy: 'consumer.drainRate',
    plant: (planned) => ({ 'consumer.drainRate': `${(read(planned, 'traffic.perDay') / 2).toFixed(4)}/day` }),
  },
  'the table outgrows the disk': {
    statedBy: 'inbox.freeDisk',
    plant: (planned) =>
      hasKeys(planned) && isOnDisk(planned)
        ? {
            'inbox.freeDisk': `${Math.ceil(read(planned, 'provision.dataBytes') / 100 / Number(input(planned, 'provision.shards') ?? 1))}B`,
          }
        : undefined,
  },
};

/** Inputs that neither cause nor cure any hazard above. */
export const unrelated: readonly Given[] = [
  { 'consumer.errorRate': '0.5%' },
  { 'consumer.errorRate': '0%' },
  { 'consumer.workTime': '0.001ms' },
  { 'consumer.crashRate': '2/day' },
  { 'consumer.rebalanceRate': '3/day' },
  { 'producer.retryRate': '0.01%' },
  { 'producer.upstreamRetryRate': '0.01%' },
  { 'consumer.slowShare': '0%' },
  { 'inbox.key.length': '24B' },
  { 'workload.growth': '10%' },
  { 'consumer.crashRate': '0/day' },
  { 'producer.retryRate': '0%' },
  { 'effect.harm': 'internal' },
  { 'horizons.deadLetter': 'none' },
];

/** Edits that make a service no less safe. */
export const harmless: readonly Given[] = [
  { name: 'renamed' },
  { description: 'Applies orders.' },
  { 'practices.key': 'business' },
  { 'practices.uniqueness': 'constraint' },
  { 'practices.duplicates': 'acknowledged' },
  { 'practices.progress': 'after-effect' },
  { 'workload.growth': '10%' },
];
