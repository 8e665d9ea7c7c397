// Maps RabbitMQ and Spring AMQP settings to profile inputs. The fields of these tables are documented in `setting.ts`.
import {
  citeDefaults,
  disabledWhen,
  findUnlimitedDeliveries,
  endlessRedeliveryMapping,
  asNumber,
  directSetting,
  type InputMapping,
  nearZeroSeconds,
  never,
  type Setting,
  type SettingInput,
  type SettingsKind,
  type SettingValue,
  type SectionView,
  mapWords,
} from './setting.ts';
import { sources } from '../generated/sources.ts';

const least = 'least' as const;
const documentedDefault = citeDefaults(sources.rabbitmq);

/**
 * Whether the files show the queue's policy, which can set what the queue omits. An export has all policies, and only
 * one policy applies to a queue.
 */
const showsPolicy = ({ client, linked }: SectionView): boolean =>
  client === 'definitions' || linked('policy') !== undefined;

const isShownQuorumQueue = (view: SectionView): boolean => showsPolicy(view) && view.value('x-queue-type') === 'quorum';

/** The target of the relation `dead letter` if the exchange routes a dead letter to no queue. */
export const noQueue = 'no queue';

/** Its target if the files do not show whether every dead letter reaches a queue. */
export const uncertainQueue = 'uncertain queue';

const streamKeys = ['max-age', 'stream-max-segment-size-bytes', 'initial-cluster-size'];
const quorumKeys = [
  'delivery-limit',
  'dead-letter-strategy',
  'max-in-memory-length',
  'max-in-memory-bytes',
  'target-group-size',
];
const classicKeys = [
  'max-priority',
  'queue-mode',
  'queue-master-locator',
  'ha-mode',
  'ha-params',
  'ha-sync-mode',
  'ha-promote-on-shutdown',
  'ha-promote-on-failure',
];
const queueKeys = [
  'message-ttl',
  'expires',
  'max-length',
  'overflow',
  'dead-letter-exchange',
  'dead-letter-routing-key',
];

/**
 * For each type of queue and for exchanges: the values of `apply-to` that select it, and the keys that it does not
 * support. The broker skips a whole policy that has one of these keys. They are the `unsupported_policies` of 4.2.
 */
const policySubjects: Readonly<Record<PolicySubject, Record<'targets' | 'unsupported', readonly string[]>>> = {
  classic: { targets: ['all', 'queues', 'classic_queues'], unsupported: [...quorumKeys, ...streamKeys] },
  quorum: { targets: ['all', 'queues', 'quorum_queues'], unsupported: [...classicKeys, ...streamKeys] },
  stream: { targets: ['all', 'queues', 'streams'], unsupported: [...classicKeys, ...quorumKeys, ...queueKeys] },
  exchange: { targets: ['all', 'exchanges'], unsupported: [] },
};

export type PolicySubject = 'classic' | 'quorum' | 'stream' | 'exchange';

/** RabbitMQ rejects a longer name. */
const maxNameLength = 255;

/**
 * Returns undefined if the pattern is invalid, long or has nested repetition, because a pattern from an untrusted file
 * could cause catastrophic backtracking.
 */
function compilePattern(pattern: string): RegExp | undefined {
  if (pattern.length > 200 || /[+*}]\)?[+*{]|\([^)]*[+*][^)]*\)[+*{]|\[:\w+:\]/.test(pattern)) return undefined;
  try {
    return new RegExp(pattern, /\\[AZzQhK]/.test(pattern) ? 'u' : '');
  } catch {
    return undefined;
  }
}

/** Returns a function that tells whether a policy matches a name. Undefined means "not known" in all three places. */
export function compilePolicyPattern(pattern: string | undefined): (name: string | undefined) => boolean | undefined {
  const compiled = pattern === undefined ? undefined : compilePattern(pattern);
  if (/^(?:\^?\.[*+]\$?|\^|\(\?:\))$/.test(compiled?.source ?? '')) return () => true;
  return (name) => (name === undefined ? undefined : compiled?.test(name.slice(0, maxNameLength)));
}

interface Policy {
  readonly target: string;
  readonly definition: readonly { readonly name: string }[];
  /** NaN if it is not known, which counts as the highest. */
  readonly priority: number;
}

/** For each of the types that a policy selects, the key for which it skips the policy, if there is one. */
const listObstacles = ({ target, definition }: Omit<Policy, 'priority'>, types: readonly PolicySubject[]) =>
  types
    .filter((type) => policySubjects[type].targets.includes(target))
    .map((type) => policySubjects[type].unsupported.find((key) => definition.some(({ name }) => name === key)));

/** Why a policy need not apply to the queues that it selects, if their type is not known. */
export function explainSkipping(definition: Policy['definition'], target = 'all'): string | undefined {
  const key = listObstacles({ target, definition }, listQueueTypes()).find((each) => each !== undefined);
  return (
    key && `some types of queue ignore the whole policy because of ${key}. Set apply-to to a type that supports it`
  );
}

/**
 * Ranks the policies whose pattern matches a name. One of the `highest` applies. The `skipped` would, but for the key
 * that is listed with each.
 */
export function rankPolicies<Each extends Policy>(policies: readonly Each[], types: readonly PolicySubject[]) {
  const countTypes = (policy: Policy): number => listObstacles(policy, types).filter((key) => key === undefined).length;
  const rank = ({ priority }: Policy): number => (Number.isNaN(priority) ? Infinity : priority);
  const candidates = policies.filter((policy) => countTypes(policy) > 0);
  const top = candidates.reduce((most, policy) => Math.max(most, rank(policy)), -Infinity);
  const highest = candidates.filter((policy) => rank(policy) === top);
  const skipped = policies.flatMap((policy) => {
    const [key] = countTypes(policy) === 0 && rank(policy) >= top ? listObstacles(policy, types) : [];
    return key === undefined ? [] : [[policy, key] as const];
  });
  const dependsOnType = highest.some((policy) => countTypes(policy) < types.length);
  return { highest, lower: candidates.filter((policy) => rank(policy) < top), skipped, dependsOnType };
}

/**
 * The types that a queue can have. The server's default counts only if neither the queue nor its virtual host has a
 * type, for which an export has the word `undefined`.
 */
export function listQueueTypes(own = 'undefined', ofServer = ''): readonly PolicySubject[] {
  const written = own === 'undefined' ? ofServer : own;
  const type = (['classic', 'quorum', 'stream'] as const).find((each) => written.includes(each));
  return type === undefined ? ['classic', 'quorum'] : [type];
}

/**
 * Whether a queue dead-letters a message that keeps being requeued. Quorum queues do so by default from 4.0.
 * @param limits those of its arguments and policies, of which a negative one is no limit
 */
export const limitsDeliveries = (types: readonly PolicySubject[], limits: readonly number[], version = ''): boolean =>
  limits.length === 0
    ? types.join() === 'quorum' && !version.startsWith('3.')
    : types.includes('quorum') && !limits.every((limit) => limit < 0);

/** Undefined if the files do not show it. */
function keepsDeadLetters({ has, refersTo }: SectionView): boolean | undefined {
  const target = refersTo('dead letter');
  return target === uncertainQueue ? undefined : has('x-dead-letter-exchange') && target !== noQueue;
}

/** Maps a limit to one input for a source, and to another for the queue that keeps its dead letters. */
const readLimit = (
  ofSource: SettingInput,
  ofDeadLetters: SettingInput,
  drops: (view: SectionView) => boolean = () => true,
): readonly InputMapping[] => [
  { input: ofSource, convert: (value, view) => (view.linked('dead letter of') ? undefined : value) },
  {
    input: ofDeadLetters,
    convert: (value, view) => (view.linked('dead letter of') && drops(view) ? value : undefined),
  },
];

/** A full dead-letter queue loses nothing only if it rejects a message, and the source then keeps it. */
function dropsWhenFull({ value, linked }: SectionView): boolean {
  const source = linked('dead letter of');
  return (
    value('x-overflow') !== 'reject-publish' ||
    source?.value('x-dead-letter-strategy') !== 'at-least-once' ||
    source.value('x-overflow') !== 'reject-publish'
  );
}

const queueType: Omit<Setting, 'names'> = {
  measure: 'word',
  reads: [
    {
      input: 'source.queueType',
      convert: mapWords({
        classic: 'classic',
        quorum: 'quorum',
        'rabbit-classic-queue': 'classic',
        'rabbit-quorum-queue': 'quorum',
      }),
    },
  ],
  ignoredValues: /stream|^undefined$/,
  // The code that declares a queue, its virtual host and the server can each choose the type.
  defaults: [documentedDefault('classic', undefined, never)],
};

/** A retry schedule with more delays than this is replaced by its longest delay. */
const maxRetryDelays = 100;

/**
 * The delay before each retry, in seconds. From RabbitMQ 4.3, it is `x-delayed-retry-min` times the delivery count, up
 * to `x-delayed-retry-max`. The list ends at that maximum or at the delivery limit, which defaults to 20.
 */
function listRetryDelays(value: SettingValue, view: SectionView): readonly number[] | undefined {
  const minDelay = Number(value);
  if (minDelay <= 0) return undefined;
  const maxDelay = Math.max(minDelay, asNumber(view.value('x-delayed-retry-max')) ?? minDelay);
  const limit = asNumber(view.value('x-delivery-limit')) ?? 20;
  const length = Math.min(Math.ceil(maxDelay / minDelay), limit > 0 ? limit : Infinity);
  return length > maxRetryDelays
    ? [maxDelay]
    : Array.from({ length }, (_, index) => Math.min(minDelay * (index + 1), maxDelay));
}

/** The delay settings have no effect unless `x-delayed-retry-type` is enabled. Returns that key if it is not. */
const findDisabledRetry = (view: SectionView): string | undefined =>
  view.has('x-delayed-retry-type') && view.value('x-delayed-retry-type') !== 'disabled'
    ? undefined
    : 'x-delayed-retry-type';

/** Queue settings, as arguments (`x-…`) or as policy keys. If both set the same limit, the smaller one applies. */
export const rabbitmqQueueKind: SettingsKind = {
  id: 'rabbitmq-queue',
  name: 'RabbitMQ queue',
  system: 'rabbitmq',
  part: 'source',
  resources: ['rabbitmq.com/Queue', 'rabbitmq_queue'],
  identifyingKeys: [
    'x-delivery-limit',
    'x-message-ttl',
    'x-dead-letter-exchange',
    'x-queue-type',
    'delivery-limit',
    'message-ttl',
  ],
  groups: ['arguments', 'definition', 'settings.arguments', 'settings.arguments_json', 'policy.definition', 'settings'],
  settings: [
    {
      names: ['x-delivery-limit', 'delivery-limit'],
      measure: 'count',
      combine: least,
      reads: [
        // The limit counts redeliveries, so add the first delivery.
        { input: 'source.deliveries', convert: (value) => (Number(value) < 0 ? undefined : Number(value) + 1) },
        endlessRedeliveryMapping,
        {
          input: 'source.deadLetters',
          convert: (value, view) =>
            Number(value) >= 0 && showsPolicy(view) && !view.has('x-dead-letter-exchange')
              ? keepsDeadLetters(view)
              : undefined,
        },
      ],
      disabledBy: disabledWhen('x-queue-type', 'classic'),
      unlimitedInput: findUnlimitedDeliveries,
      defaults: [
        documentedDefault(
          '-1',
          'quorum queues before 4.0',
          ({ value }) => value('x-queue-type') === 'quorum' && String(value('rabbit_version')).startsWith('3.'),
        ),
        documentedDefault('20', 'quorum queues from 4.0', isShownQuorumQueue),
      ],
    },
    { ...queueType, names: ['x-queue-type', 'queue-type', 'type', 'default_queue_type'] },
    { names: ['x-delayed-retry-type', 'delayed-retry-type'], measure: 'word' },
    {
      names: ['x-delayed-retry-min', 'delayed-retry-min'],
      measure: 'ms',
      reads: [{ input: 'source.retryDelays', convert: listRetryDelays }],
      disabledBy: findDisabledRetry,
    },
    {
      names: ['x-delayed-retry-max', 'delayed-retry-max'],
      measure: 'ms',
      modifies: 'horizons.redelivery',
      disabledBy: findDisabledRetry,
    },
    { names: ['rabbit_version', 'rabbitmq_version'], measure: 'word' },
    {
      names: ['x-message-ttl', 'message-ttl'],
      measure: 'ms',
      combine: least,
      reads: readLimit('source.retention', 'source.deadLetterRetention'),
      zero: nearZeroSeconds,
    },
    {
      names: ['durable'],
      measure: 'switch',
      reads: [{ input: 'source.durable', prevails: least }],
      // RabbitMQ has no transient quorum queues or streams.
      defaults: [
        {
          value: 'false',
          of: 'topology operator and Terraform',
          appliesTo: ({ client, value }) =>
            client === 'rabbitmq-queue' && !/quorum|stream/.test(String(value('x-queue-type'))),
          source: sources.rabbitmq,
          grade: 'memory',
        },
      ],
    },
    {
      names: ['auto_delete'],
      measure: 'switch',
      reads: [{ input: 'source.durable', prevails: least, convert: (value) => (value === true ? false : undefined) }],
    },
    {
      names: ['x-expires', 'expires'],
      measure: 'ms',
      combine: least,
      reads: [
        { input: 'source.idleExpiry', convert: (value, view) => (view.linked('dead letter of') ? undefined : value) },
        // A dead-letter queue has no consumers, and a new message does not count as a use.
        { input: 'source.durable', prevails: least, convert: (_value, view) => view.linked('dead letter of') && false },
      ],
    },
    {
      names: ['x-dead-letter-exchange', 'dead-letter-exchange'],
      measure: 'word',
      fromResource: (id) => id,
      reads: [{ input: 'source.deadLetters', convert: (_value, view) => keepsDeadLetters(view) }],
      // Any name is valid, also if it is not known where it leads.
      ignoredValues: /^/,
    },
    {
      names: ['x-dead-letter-strategy', 'dead-letter-strategy'],
      measure: 'word',
      reads: [
        {
          input: 'source.deadLetterStrategy',
          convert: mapWords({ 'at-least-once': 'at-least-once', 'at-most-once': 'at-most-once' }),
        },
      ],
      defaults: [
        documentedDefault(
          'at-most-once',
          undefined,
          (view) => isShownQuorumQueue(view) && view.has('x-dead-letter-exchange'),
        ),
      ],
    },
    {
      names: ['x-overflow', 'overflow'],
      measure: 'word',
      reads: [
        {
          input: 'source.overflow',
          convert: mapWords({
            'drop-head': 'drop-head',
            'reject-publish': 'reject-publish',
            'reject-publish-dlx': 'reject-publish-dlx',
          }),
        },
      ],
      defaults: [
        {
          value: 'drop-head',
          appliesTo: (view) => showsPolicy(view) || view.value('x-dead-letter-strategy') === 'at-least-once',
          source: sources.rabbitmq,
          grade: 'memory',
        },
      ],
    },
    {
      names: ['x-max-length', 'max-length'],
      measure: 'count',
      combine: least,
      reads: readLimit('source.retentionCount', 'source.deadLetterCount', dropsWhenFull),
      zero: 1,
    },
    {
      names: ['x-max-length-bytes', 'max-length-bytes'],
      measure: 'B',
      combine: least,
      reads: readLimit('source.retentionBytes', 'source.deadLetterBytes', dropsWhenFull),
      zero: 1,
    },
    {
      names: ['x-consumer-timeout', 'consumer-timeout'],
      measure: 'ms',
      reads: [{ input: 'source.consumerTimeout' }],
      // A queue inherits the server's consumer_timeout.
      defaults: [documentedDefault('1800000', undefined, never)],
    },
  ],
  impliedInputs: () => ({ 'source.system': 'rabbitmq', 'source.kind': 'queue' }),
};

const declareTopology = (id: string, name: string, ...resources: readonly string[]): SettingsKind => ({
  id: `rabbitmq-${id}`,
  name: `RabbitMQ ${name}`,
  system: 'rabbitmq',
  part: 'link',
  resources,
  groups: ['settings', 'policy', 'metadata', 'value'],
  settings: [],
});

/** The resources that set no input themselves, but decide which settings a queue has and where its messages go. */
export const rabbitmqTopologyKinds = {
  policy: declareTopology('policy', 'policy', 'rabbitmq.com/Policy', 'rabbitmq_policy'),
  operatorPolicy: declareTopology(
    'operator-policy',
    'operator policy',
    'rabbitmq.com/OperatorPolicy',
    'rabbitmq_operator_policy',
  ),
  exchange: declareTopology('exchange', 'exchange', 'rabbitmq.com/Exchange', 'rabbitmq_exchange'),
  binding: declareTopology('binding', 'binding', 'rabbitmq.com/Binding', 'rabbitmq_binding'),
  vhost: declareTopology('vhost', 'virtual host', 'rabbitmq.com/Vhost', 'rabbitmq_vhost'),
};

export const rabbitmqServerKind: SettingsKind = {
  id: 'rabbitmq-server',
  name: 'RabbitMQ server',
  system: 'rabbitmq',
  part: 'broker',
  identifyingKeys: [
    'consumer_timeout',
    'default_queue_type',
    'vm_memory_high_watermark.relative',
    'listeners.tcp.default',
  ],
  settings: [
    { ...queueType, names: ['default_queue_type'] },
    {
      ...directSetting('consumer_timeout', 'ms', 'source.consumerTimeout'),
      defaults: [documentedDefault('1800000')],
    },
  ],
  impliedInputs: () => ({ 'source.system': 'rabbitmq', 'source.kind': 'queue' }),
};

const parseAcknowledgeMode = mapWords({ auto: 'after-effect', none: 'on-receipt' });

/**
 * The settings of one type of Spring AMQP listener container. They have no effect if the other type is selected. The
 * last two arguments name the settings for the initial and the maximum number of consumers.
 */
function defineContainerSettings(
  type: 'simple' | 'direct',
  consumersKey: string,
  maxConsumersKey: string,
): readonly Setting[] {
  const findTypeMismatch = (view: SectionView): string | undefined =>
    String(view.value('type') ?? 'simple').toLowerCase() === type ? undefined : 'type';
  const qualifyKey = (name: string): string => `${type}.${name}`;
  const countConsumers = (view: SectionView): number =>
    asNumber(view.value(qualifyKey(maxConsumersKey))) ?? asNumber(view.value(qualifyKey(consumersKey))) ?? 1;
  return [
    {
      names: [qualifyKey('acknowledge-mode')],
      measure: 'word',
      reads: [{ input: 'practices.progress', convert: parseAcknowledgeMode }],
      question: (value) =>
        String(value).toLowerCase() === 'manual'
          ? {
              input: 'practices.progress',
              why: 'manual, so the listener code determines when messages are acknowledged',
            }
          : undefined,
      disabledBy: findTypeMismatch,
      defaults: [{ value: 'auto', source: sources.springBoot, grade: 'memory' }],
    },
    { ...directSetting(qualifyKey(consumersKey), 'count', 'consumer.concurrency'), disabledBy: findTypeMismatch },
    ...(maxConsumersKey === consumersKey
      ? []
      : [{ names: [qualifyKey(maxConsumersKey)], measure: 'count', disabledBy: findTypeMismatch } satisfies Setting]),
    {
      names: [qualifyKey('prefetch')],
      measure: 'count',
      reads: [
        {
          input: 'consumer.prefetch',
          convert: (value: SettingValue, view: SectionView) => {
            const prefetch = asNumber(value);
            return prefetch === undefined ? undefined : prefetch * countConsumers(view);
          },
        },
      ],
      // Prefetch limits unacknowledged messages, so it has no effect with `acknowledge-mode: none`.
      disabledBy: (view) =>
        findTypeMismatch(view) ??
        (/^none$/i.test(String(view.value(qualifyKey('acknowledge-mode'))))
          ? qualifyKey('acknowledge-mode')
          : undefined),
      defaults: [{ value: '250', source: sources.springBoot, grade: 'memory' }],
    },
    {
      names: [qualifyKey('default-requeue-rejected')],
      measure: 'switch',
      reads: [{ input: 'consumer.retryLimit', convert: (value) => (value === false ? 0 : undefined) }],
      disabledBy: findTypeMismatch,
    },
    {
      names: [qualifyKey('batch-size')],
      measure: 'count',
      reads: [
        {
          input: 'consumer.batch',
          convert: (value, view) => (view.value(qualifyKey('consumer-batch-enabled')) === true ? value : undefined),
        },
      ],
      disabledBy: findTypeMismatch,
    },
    { names: [qualifyKey('consumer-batch-enabled')], measure: 'switch', disabledBy: findTypeMismatch },
  ];
}

/** `spring.rabbitmq.listener` of Spring Boot. */
export const springRabbitKind: SettingsKind = {
  id: 'spring-rabbitmq',
  name: 'Spring AMQP listener',
  system: 'rabbitmq',
  part: 'consumer',
  groups: ['spring.rabbitmq.listener'],
  settings: [
    { names: ['type'], measure: 'word', defaults: [{ value: 'simple', source: sources.springBoot, grade: 'memory' }] },
    ...defineContainerSettings('simple', 'concurrency', 'max-concurrency'),
    ...defineContainerSettings('direct', 'consumers-per-queue', 'consumers-per-queue'),
  ],
  impliedInputs: () => ({ 'source.system': 'rabbitmq', 'source.kind': 'queue' }),
};
