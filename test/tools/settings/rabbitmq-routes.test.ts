// Policies and dead-letter routes whose effect is easy to misjudge. real-programs/rabbitmq.integration.test.ts compares
// generated ones with the broker.
import { describe, expect, it } from 'vitest';
import { review } from '../../gate/laws/pull-request.ts';
import { sampleCases } from '../../sample-cases.ts';
import { formats, type Policy, type Topology } from './topologies.ts';
import { readFolder, writeDefinitions } from './write-files.ts';

type Values = Policy['definition'];

const threeDays = 259_200;
const [classic, quorum] = [{ 'x-queue-type': 'classic' }, { 'x-queue-type': 'quorum' }];
const [ttl, toDlx] = [{ 'message-ttl': threeDays * 1000 }, { 'dead-letter-exchange': 'dlx' }];
const route = (exchange: string, key?: string): Values => ({
  'x-dead-letter-exchange': exchange,
  ...(key !== undefined && { 'x-dead-letter-routing-key': key }),
});
const viaDlx = { ...classic, ...route('dlx') };
const limited = { ...quorum, 'x-delivery-limit': 2 };

/** A fanout exchange leads to a dead-letter queue, unless `rest` says otherwise. */
const build = (orders: Values, { queues, exchanges, ...rest }: Partial<Topology> = {}): Topology => ({
  queues: {
    orders: { arguments: orders },
    'orders.dlq': { arguments: { ...classic, 'x-message-ttl': threeDays * 1000 } },
    ...queues,
  },
  exchanges: { dlx: { type: 'fanout' }, ...exchanges },
  bindings: [['dlx', 'orders.dlq', '']],
  ...rest,
});
const withPolicies = (orders: Values, ...definitions: readonly Values[]): Topology =>
  build(orders, {
    policies: Object.fromEntries(
      definitions.map((definition, priority) => [`p${priority}`, { pattern: '^orders$', priority, definition }]),
    ),
  });
const keepIn = (own: Values, ...policies: readonly Omit<Policy, 'pattern'>[]): Topology =>
  build(viaDlx, {
    queues: { 'orders.dlq': { arguments: own } },
    policies: Object.fromEntries(policies.map((policy, index) => [`p${index}`, { ...policy, pattern: 'dlq$' }])),
  });
/** @param feed the type of the exchange before the queue, and the key of its binding */
const through = (type: string, key: string, feed?: readonly [string, string], orders: Values = viaDlx): Topology =>
  build(orders, {
    exchanges: { dlx: { type }, events: { type: feed?.[0] ?? 'topic' } },
    bindings: [['dlx', 'orders.dlq', key], ...(feed ? [['events', 'orders', feed[1]] as const] : [])],
  });
const pausing = (orders: Values, pause: Values, key = 'orders'): Topology =>
  build(
    { ...orders, ...route('later', key) },
    {
      queues: { pause: { arguments: { ...classic, 'x-message-ttl': 20_000, ...pause } } },
      exchanges: { later: { type: 'fanout' } },
      bindings: [['later', 'pause', '']],
    },
  );

const kept = { deadLetters: true, retention: threeDays, unread: '' };
const dropped = { deadLetters: false, retention: undefined };
const uncertain = { deadLetters: undefined, unread: expect.stringContaining('do not show that every dead letter') };
const notFound = { unread: expect.stringContaining('was not found') };

describe.each(sampleCases(formats, 3))('RabbitMQ in %s', (_format, write) => {
  it.each<[string, Topology, object]>([
    ['a policy that a classic queue supports', withPolicies(classic, toDlx), kept],
    ...[{ 'delivery-limit': 5 }, { 'dead-letter-strategy': 'at-most-once' }].map((key): [string, Topology, object] => [
      `a classic queue under a policy with ${Object.keys(key).join()}`,
      withPolicies(classic, { ...toDlx, ...key }),
      { ...dropped, ignoredFor: [...Object.keys(key), 'queue type'] },
    ]),
    ...['queue-mode', 'queue-master-locator', 'ha-mode'].map((key): [string, Topology, object] => [
      `a quorum queue under a policy with ${key}`,
      withPolicies(quorum, { 'consumer-timeout': 900_000 }, { ...toDlx, [key]: 'any' }),
      { ...dropped, ignoredFor: [key, 'queue type'] },
    ]),
    ['a skipped policy above one that applies', withPolicies(classic, toDlx, { 'delivery-limit': 5 }), kept],
    [
      'a policy that depends on an unknown type',
      withPolicies({}, { ...toDlx, 'delivery-limit': 5 }),
      { deadLetters: undefined, unread: expect.stringContaining('depends on the queue type') },
    ],
    ['a policy for any type', withPolicies({}, toDlx), kept],
    ['a TTL in a policy', keepIn(classic, { definition: ttl }), kept],
    [
      'a TTL in a skipped policy',
      keepIn(classic, { definition: { ...ttl, 'delivery-limit': 5 } }),
      { ...kept, retention: undefined },
    ],
    [
      'a TTL for a stream',
      keepIn({ 'x-queue-type': 'stream' }, { definition: ttl }),
      { ...kept, retention: undefined },
    ],
    [
      'rival policies of the dead-letter queue',
      keepIn(classic, { definition: ttl }, { definition: { 'message-ttl': 1 } }),
      { retention: undefined, unread: expect.stringContaining('either can apply') },
    ],
    [
      'an operator policy',
      keepIn(classic, { definition: ttl }, { isOperators: true, definition: { 'message-ttl': 100 } }),
      { ...kept, retention: 0.1 },
    ],
    [
      'a skipped operator policy',
      keepIn(
        classic,
        { definition: ttl },
        { isOperators: true, definition: { 'message-ttl': 1, 'delivery-limit': 1 } },
      ),
      kept,
    ],
    ['a retry queue behind a delivery limit', pausing(limited, route('', 'orders')), dropped],
    ['one behind the default limit', pausing(quorum, route('')), dropped],
    [
      'a shared retry queue without a limit',
      pausing(classic, route('')),
      { deadLetters: true, retention: undefined, unread: expect.stringContaining('retry loop') },
    ],
    [
      'a retry queue that returns them nowhere',
      pausing(classic, route(''), 'order'),
      { unread: expect.stringContaining('go on to another queue') },
    ],
    [
      'the exchange that feeds the queue',
      through('fanout', '', ['topic', 'a.*'], { ...limited, ...route('events') }),
      dropped,
    ],
    ['the default exchange without a key', build({ ...limited, ...route('') }), dropped],
    ['the same without a limit', build({ ...classic, ...route('') }), uncertain],
    ['a misspelled queue', { queues: build({ ...classic, ...route('', 'orders-dlq') }).queues }, notFound],
    ['no exchanges', { queues: build(viaDlx).queues }, notFound],
    ['the name amq.default', build({ ...classic, ...route('amq.default', 'orders.dlq') }), notFound],
    ['an exchange of unknown type', { ...through('topic', '#'), exchanges: {} }, uncertain],
    ['the name of the queue as the key', through('direct', 'orders'), kept],
    ['another key', through('direct', 'orders.dlq'), uncertain],
    ['any key and a direct exchange', through('direct', 'orders.dlq', ['fanout', '']), uncertain],
    ['any key and a catch-all binding', through('topic', '#', ['fanout', '']), kept],
    ['a binding for some of their keys', through('topic', 'a.b', ['topic', 'a.*']), uncertain],
    ['a wildcard as their key', through('topic', 'a', undefined, { ...classic, ...route('dlx', '#') }), dropped],
    [
      'a headers exchange',
      {
        ...through('headers', ''),
        bindings: [['dlx', 'orders.dlq', '', { 'x-match': 'all-with-x', 'x-first-death-queue': 'b' }]],
      },
      uncertain,
    ],
    [
      'a queue that passes them on to a parking queue',
      build(viaDlx, {
        queues: { 'orders.dlq': { arguments: { 'x-message-ttl': 1000, ...route('', 'parking') } }, parking: {} },
      }),
      { ...kept, retention: undefined },
    ],
  ])('reads %s', async (_name, topology, expected) => {
    const { values, findings, dead } = await readFolder(write(topology), 'infra#orders');
    const read = (input: string): unknown => values.find((value) => value.input === input)?.value;
    expect({
      deadLetters: read('source.deadLetters'),
      retention: read('source.deadLetterRetention'),
      unread: findings.flatMap(({ rule, message }) => (rule === 'settings.not-read' ? message : [])).join(),
      ignoredFor: dead.map(({ because }) => because),
    }).toMatchObject(expected);
  });

  const files = (topology: Topology) => ({
    'services/orders.yaml':
      'database: postgres\ndesign: inbox-table\nthroughput: 5/s\nwindow: 7 d\nfrom: ../infra#orders\n',
    ...write(topology),
  });
  const both = { ...toDlx, 'delivery-limit': 5 };
  const fanout = ['fanout', ''] as const;

  it.each<[string, Topology, Topology, number]>([
    ['a key that turns the policy off', withPolicies(classic, toDlx), withPolicies(classic, both), 1],
    ['the same if the type is not set', withPolicies({}, toDlx), withPolicies({}, both), 1],
    ['a deleted binding behind such a policy', withPolicies({}, both), { ...withPolicies({}, both), bindings: [] }, 1],
    ['a skipped policy', withPolicies(classic, toDlx), withPolicies(classic, toDlx, { 'delivery-limit': 5 }), 0],
    ['a direct exchange with another key', through('topic', '#'), through('direct', 'orders.dlq'), 1],
    ['the same behind a fanout exchange', through('topic', '#', fanout), through('direct', 'orders.dlq', fanout), 1],
    ['the way back', through('direct', 'orders.dlq', fanout), through('topic', '#', fanout), 0],
    ['the removal of an uncertain route', through('direct', 'a'), through('direct', 'a', undefined, classic), 1],
    ['a shared retry queue without its exchange', pausing(classic, route('')), pausing(classic, {}), 1],
    ['the same behind a delivery limit', pausing(limited, route('')), pausing(limited, {}), 1],
  ])('gates %s', async (_name, base, head, code) => {
    expect((await review(files(base), files(head))).code).toBe(code);
  });
});

it('reads no other parameter of an export as an operator policy', async () => {
  const value = { pattern: '.*', definition: { 'message-ttl': 100 } };
  const read = async (rest: object): Promise<readonly string[]> =>
    (await readFolder(writeDefinitions({ orders: classic }, rest))).values.map(({ input }) => input);
  expect(await read({ parameters: [{ component: 'operator_policy', value }] })).toContain('source.retention');
  expect(await read({ parameters: [{ component: 'shovel', value }] })).not.toContain('source.retention');
});

it.each([
  ['queues', ['settings.not-read']],
  ['quorum_queues', []],
])('questions a policy for %s that stands for queues of unknown type', async (target, rules) => {
  const policies = [{ name: 'p', pattern: '^orders', 'apply-to': target, definition: { 'delivery-limit': 5 } }];
  const { findings } = await readFolder(writeDefinitions({}, { policies }));
  expect(findings.map(({ rule }) => rule).filter((rule) => rule === 'settings.not-read')).toEqual(rules);
});
