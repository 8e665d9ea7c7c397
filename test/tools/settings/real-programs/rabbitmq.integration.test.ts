// Lets messages fail on a real RabbitMQ 4, and compares what becomes of them with what was read from the broker's own
// export, and from the same topology in the other formats. A value must equal the broker's or be reported as not read.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ConfirmChannel, connect } from 'amqplib';
import fc from 'fast-check';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { readSettings, selectReading } from '../../../../src/library/settings.ts';
import { folderWith } from '../../../cli/folder.ts';
import { services } from '../../../services.ts';
import { formats, type Policy, toDefinitions, type Topology } from '../topologies.ts';
import type { Files } from '../write-files.ts';

const day = 86_400_000;
/** The TTL of the retry queue, in ms. */
const pause = 20;
/** More deliveries than any generated limit allows. */
const endless = 25;
const keepers = ['one', 'two', 'three'];

const pick = fc.constantFrom;
const maybe = <Value>(value: fc.Arbitrary<Value>) => fc.option(value, { nil: undefined, freq: 2 });
/** Each key is left out half of the time. */
const some = (values: Readonly<Record<string, fc.Arbitrary<string | number>>>) =>
  fc
    .tuple(...Object.entries(values).map(([key, value]) => maybe(value.map((each) => [key, each] as const))))
    .map((entries) => Object.fromEntries(entries.filter((entry) => entry !== undefined)));

const ownKey = pick('a', 'a.b', 'source', 'one', '#');
const bindingKey = pick('#', '#', 'a', 'a.b', 'a.*', 'a.#', '*', 'source', '');
const deadLetterExchange = pick('failed', 'failed', 'failed', 'failed', 'failed', 'later', 'events', '', 'missing');
const limit = pick(-1, 0, 2, 3);
const days = pick(day, 2 * day, 3 * day, 4 * day);
const exchangeType = pick('direct', 'topic', 'topic', 'fanout', 'fanout', 'headers');

const policy = (pattern: fc.Arbitrary<string>, definition: fc.Arbitrary<Policy['definition']>) =>
  fc.record({
    pattern,
    definition: definition.filter((each) => Object.keys(each).length > 0),
    priority: fc.integer({ min: 0, max: 5 }),
    applyTo: pick('all', 'queues', 'queues', 'classic_queues', 'quorum_queues'),
  });
/** Adds a key that only some types of queue support. */
const withOddKey = (definition: fc.Arbitrary<Policy['definition']>) =>
  fc
    .tuple(
      definition,
      pick<Policy['definition']>(
        {},
        {},
        {},
        { 'queue-mode': 'lazy' },
        { 'dead-letter-strategy': 'at-most-once' },
        { 'max-age': '30D' },
        { 'delivery-limit': 4 },
      ),
    )
    .map(([own, odd]) => ({ ...own, ...odd }));
const keeperNames = pick('^one$', '^t', '^(one|two|three)$');

const topologies = fc
  .record({
    isQuorum: fc.boolean(),
    own: some({ 'x-dead-letter-routing-key': ownKey }),
    exchange: fc.option(deadLetterExchange, { nil: undefined, freq: 4 }),
    limit: some({ 'x-delivery-limit': limit }),
    feeds: fc.uniqueArray(pick('a', 'a.b', 'a.*', '#'), { maxLength: 2 }),
    types: fc.tuple(pick('direct', 'topic', 'topic', 'fanout'), exchangeType, exchangeType),
    keeperTypes: fc.tuple(pick('classic', 'quorum'), pick('classic', 'quorum')),
    retry: fc.tuple(pick('', '', 'events', 'next'), maybe(pick('source', 'source', 'a'))),
    hasAlternate: fc.boolean(),
    bindings: fc.array(
      fc.oneof(
        { weight: 4, arbitrary: fc.tuple(pick('failed', 'failed', 'next'), pick(...keepers), bindingKey) },
        fc.tuple(pick('failed'), pick('next', 'pause', 'source'), bindingKey),
      ),
      { minLength: 1, maxLength: 4 },
    ),
    header: pick('source', 'other'),
    policies: fc.array(
      fc.oneof(
        policy(
          pick('^source$', 'our'),
          withOddKey(some({ 'dead-letter-exchange': deadLetterExchange, 'delivery-limit': limit })),
        ),
        policy(keeperNames, withOddKey(some({ 'message-ttl': days }))),
      ),
      { maxLength: 4 },
    ),
    operatorPolicies: fc.array(
      fc.oneof(
        policy(pick('^source$'), some({ 'delivery-limit': limit })),
        policy(keeperNames, some({ 'message-ttl': days, 'delivery-limit': limit })),
      ),
      { maxLength: 2 },
    ),
  })
  .map((each): Topology => {
    const [events, failed, next] = each.types;
    const [retryExchange, retryKey] = each.retry;
    const headers = { 'x-match': 'all-with-x', 'x-first-death-queue': each.header };
    return {
      queues: {
        source: {
          arguments: {
            ...(each.isQuorum ? { 'x-queue-type': 'quorum', ...each.limit } : { 'x-queue-type': 'classic' }),
            ...(each.exchange !== undefined && { 'x-dead-letter-exchange': each.exchange, ...each.own }),
          },
        },
        pause: {
          arguments: {
            'x-queue-type': 'classic',
            'x-message-ttl': pause,
            'x-dead-letter-exchange': retryExchange,
            ...(retryKey !== undefined && { 'x-dead-letter-routing-key': retryKey }),
          },
        },
        one: { arguments: { 'x-queue-type': each.keeperTypes[0] } },
        two: { arguments: { 'x-queue-type': each.keeperTypes[1], 'x-message-ttl': 2 * day } },
        three: { arguments: { 'x-queue-type': 'classic', 'x-message-ttl': 3 * day } },
      },
      exchanges: {
        events: { type: events },
        later: { type: 'fanout' },
        failed: { type: failed, arguments: each.hasAlternate ? { 'alternate-exchange': 'next' } : {} },
        next: { type: next },
      },
      bindings: [
        ['later', 'pause', ''],
        ...each.feeds.map((key) => ['events', 'source', key] as const),
        ...each.bindings.map(([from, to, key]) =>
          (from === 'failed' ? failed : next) === 'headers'
            ? ([from, to, key, headers] as const)
            : ([from, to, key] as const),
        ),
      ],
      policies: Object.fromEntries(
        [...each.policies, ...each.operatorPolicies.map((own) => ({ ...own, isOperators: true }))].map((own, index) => [
          `p${index}`,
          own,
        ]),
      ),
    };
  });

async function callApi(method: string, path: string, body?: object): Promise<string> {
  const response = await fetch(`${services.rabbitmq4.api}/${path}`, {
    method,
    headers: { authorization: `Basic ${btoa('guest:guest')}`, 'content-type': 'application/json' },
    ...(body && { body: JSON.stringify(body) }),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path}: ${text}`);
  return text;
}

/** Enough keys to tell the generated patterns apart. */
const messageKeys = ['', 'a', 'c', 'a.b', 'a.c', 'c.c', 'a.*', 'a.c.c', '#', 'source', 'one'];

/** Takes every message out of a queue, and returns their ids. */
async function drain(channel: ConfirmChannel, queue: string): Promise<readonly string[]> {
  const message = await channel.get(queue, { noAck: true });
  return message === false ? [] : [message.content.toString(), ...(await drain(channel, queue))];
}

/**
 * Requeues each message until the delivery limit takes it. Without a limit, it is rejected once, and acknowledged if it
 * comes back.
 */
async function failMessages(channel: ConfirmChannel) {
  const deliveries = new Map<string, number>();
  const returned = new Set<string>();
  // Dead letters move asynchronously, so the queue must stay empty for several times the TTL of the retry queue.
  for (let idle = 0; idle < 8; idle += 1) {
    const message = await channel.get('source');
    if (message === false) {
      await sleep(pause);
      await channel.checkQueue('pause');
      continue;
    }
    idle = 0;
    const id = message.content.toString();
    if (message.properties.headers?.['x-death'] === undefined) {
      deliveries.set(id, (deliveries.get(id) ?? 0) + 1);
      channel.reject(message, deliveries.get(id) !== endless);
    } else {
      returned.add(id);
      channel.ack(message);
    }
  }
  return { deliveries, returned };
}

const queueState = v.object({
  arguments: v.record(v.string(), v.unknown()),
  effective_policy_definition: v.optional(v.record(v.string(), v.unknown()), {}),
});

/** Days cannot be waited for, so this is the lower of the argument and the policy that the broker says it applies. */
async function askTtl(vhost: string, queue: string): Promise<number> {
  const state = v.parse(queueState, JSON.parse(await callApi('GET', `queues/${vhost}/${queue}?disable_stats=true`)));
  const values = [state.arguments['x-message-ttl'], state.effective_policy_definition['message-ttl']];
  return Math.min(...values.filter((value) => typeof value === 'number')) / 1000;
}

async function observe(topology: Topology) {
  const vhost = `v${randomUUID().slice(0, 8)}`;
  await callApi('PUT', `vhosts/${vhost}`, {});
  // The other bindings follow later, so that a message reaches the other queues only as a dead letter.
  const feeds = topology.bindings?.filter(([, to]) => to === 'source') ?? [];
  await callApi('POST', 'definitions', toDefinitions({ ...topology, bindings: feeds }, vhost));
  const connection = await connect(`${services.rabbitmq4.amqp}/${vhost}`, { noDelay: true });
  try {
    const channel = await connection.createConfirmChannel();
    for (const [from, , , headers] of feeds)
      for (const key of messageKeys) channel.publish(from, key, Buffer.from(randomUUID()), { headers });
    if (feeds.length === 0) channel.sendToQueue('source', Buffer.from(randomUUID()));
    await channel.waitForConfirms();
    await callApi('POST', 'definitions', toDefinitions(topology, vhost));
    const { deliveries, returned } = await failMessages(channel);
    const [kept, ttls] = [new Set(returned), [0]];
    for (const queue of [...keepers, 'pause']) {
      const ids = await drain(channel, queue);
      for (const id of ids) kept.add(id);
      if (ids.length > 0) ttls.push(await askTtl(vhost, queue));
    }
    const most = Math.max(...deliveries.values());
    return {
      exported: await callApi('GET', 'definitions'),
      deliveries: most === endless ? undefined : most,
      keepsAll: [...deliveries.keys()].every((id) => kept.has(id)),
      retention: Math.max(...ttls),
    };
  } finally {
    await connection.close();
    await callApi('DELETE', `vhosts/${vhost}`);
  }
}

/** A retry queue that returns nothing keeps dead letters too briefly to see, so this asks again with a longer TTL. */
async function waitsInRetryQueue({ queues, ...rest }: Topology): Promise<boolean> {
  const slower = { arguments: { ...queues['pause']?.arguments, 'x-message-ttl': day } };
  const { keepsAll, retention } = await observe({ ...rest, queues: { ...queues, pause: slower } });
  return keepsAll && retention === day / 1000;
}

type Outcome = 'exact' | 'not read' | `wrong: ${string}`;

async function compare(
  files: Files,
  topology: Topology,
  broker: Awaited<ReturnType<typeof observe>>,
): Promise<Outcome> {
  const settings = await readSettings('infra#source', { cwd: folderWith(files) });
  // The document leaves out most defaults.
  const { layer } = selectReading(settings, new Map());
  const read = (input: string): unknown => layer.get(input)?.value;
  const { findings } = settings.document;
  const unread = findings.filter(({ rule }) => rule === 'settings.not-read').map(({ message }) => message);
  const isUnread = (pattern: RegExp): boolean => unread.some((message) => pattern.test(message));
  if (isUnread(/a policy/)) return 'not read';
  const [deliveries, deadLetters, retention] = ['deliveries', 'deadLetters', 'deadLetterRetention'].map((name) =>
    read(`source.${name}`),
  );
  // Files that show no policy for the queue may lack one, so no default is taken from them.
  const isLimitOpen = deliveries === undefined && !('infra/definitions.json' in files) && broker.deliveries === 21;
  if (!isLimitOpen && deliveries !== broker.deliveries) return `wrong: ${String(deliveries)} deliveries`;
  const isRouteUnread = isUnread(/dead-letter-exchange/);
  if (!isRouteUnread && deadLetters === true && retention === pause / 1000 && broker.retention === 0) {
    if (isUnread(/message-ttl/)) return 'not read';
    return (await waitsInRetryQueue(topology)) ? 'exact' : 'wrong: kept in the retry queue';
  }
  // Without an exchange, nothing is claimed about a message that the consumer rejects.
  if (!isRouteUnread && (deadLetters ?? false) !== broker.keepsAll) return `wrong: dead letters ${String(deadLetters)}`;
  if (isRouteUnread || isUnread(/message-ttl/)) return 'not read';
  // A dead letter that only waits for its retry has no retention.
  const longest = broker.retention === 0 || broker.retention === Infinity ? undefined : broker.retention;
  if (deadLetters === true && retention !== longest) return `wrong: retention ${String(retention)}`;
  return 'exact';
}

test('what is read of a topology is what RabbitMQ does', { timeout: 1_200_000 }, async () => {
  const numRuns = process.env['TEST_EXHAUSTIVE'] === '1' ? 150 : 40;
  const counts: Record<string, Record<string, number>> = {};
  const [wrong, seen] = [new Array<string>(), new Set<string>()];
  for (const topology of fc.sample(topologies, { seed: 7, numRuns })) {
    const broker = await observe(topology);
    const { exported, ...facts } = broker;
    const inputs = [
      ['the export', { 'infra/definitions.json': exported }] as const,
      ...formats.map(([name, write]) => [name, write(topology)] as const),
    ];
    for (const [format, files] of inputs) {
      const outcome = await compare(files, topology, broker);
      counts[format] = { ...counts[format], [outcome]: (counts[format]?.[outcome] ?? 0) + 1 };
      if (outcome.startsWith('wrong')) wrong.push(`${format}, ${outcome}: ${JSON.stringify([facts, topology])}`);
      if (outcome === 'exact')
        seen.add(`${broker.keepsAll ? 'kept' : 'dropped'} ${broker.deliveries ? 'at the limit' : 'when rejected'}`);
    }
  }
  console.table(counts);
  expect(wrong).toEqual([]);
  expect([...seen].toSorted()).toEqual([
    'dropped at the limit',
    'dropped when rejected',
    'kept at the limit',
    'kept when rejected',
  ]);
  // Reporting everything as not read would satisfy the law too.
  expect(counts['the export']?.['exact']).toBeGreaterThan(numRuns / 2);
});
