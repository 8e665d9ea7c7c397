import { expect, test } from 'vitest';
import { quantity } from '../../../src/model/inputs/profile.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { nothing } from '../../model/given.ts';
import { readSettings } from './read-settings.ts';

type Files = Readonly<Record<string, string>>;

const definitions = (queue: object, vhost: object = {}, others: object = {}): Files => ({
  'definitions.json': JSON.stringify({
    vhosts: [
      { name: 'other', default_queue_type: 'quorum' },
      { name: '/', ...vhost },
    ],
    queues: [{ name: 'orders', vhost: '/', ...queue }],
    ...others,
  }),
});
const typed = (type: string): object => ({ arguments: { 'x-queue-type': type } });
const limited = (target: string): object => ({
  policies: [{ name: 'limit', vhost: '/', pattern: '.*', 'apply-to': target, definition: { 'delivery-limit': 4 } }],
});
const byDefault = { default_queue_type: 'quorum' };
const server = { 'rabbitmq.conf': 'default_queue_type = quorum\n' };
const binding = 'spring.cloud.stream.rabbit.bindings.orders-in-0.consumer.quorum';

/** The order of precedence is that of https://www.rabbitmq.com/docs/vhosts: queue, virtual host, node, classic. */
test.each<[name: string, files: Files, type: string | undefined, deliveries: number | undefined]>([
  ['no type', definitions({}), undefined, undefined],
  ['an argument', definitions(typed('quorum')), 'quorum', 21],
  ['a type field', definitions({ type: 'quorum' }), 'quorum', 21],
  ['a stream', definitions(typed('stream'), byDefault), undefined, undefined],
  ['a quorum queue before 4.0', definitions(typed('quorum'), {}, { rabbit_version: '3.13.7' }), 'quorum', undefined],
  ['a virtual host', definitions({}, byDefault), 'quorum', 21],
  ['the metadata of a virtual host', definitions({}, { metadata: byDefault }), 'quorum', 21],
  ['a virtual host and a policy', definitions({}, byDefault, limited('quorum_queues')), 'quorum', 5],
  ['a queue over its virtual host', definitions(typed('classic'), byDefault), 'classic', undefined],
  ['a classic queue under a policy', definitions(typed('classic'), {}, limited('queues')), 'classic', undefined],
  ['a node', { ...server, ...definitions({}) }, 'quorum', 21],
  ['a queue over its node', { ...server, ...definitions(typed('classic')) }, 'classic', undefined],
  ['a binding', { 'application.properties': `${binding}.enabled=true\n${binding}.delivery-limit=3\n` }, 'quorum', 4],
])('the RabbitMQ queue type and delivery limit of %s', async (_name, files, type, deliveries) => {
  const { variants } = await readSettings(
    Object.entries(files).map(([name, text]) => ({ name, bytes: new TextEncoder().encode(text) })),
  );
  expect(variants).toHaveLength(1);
  const profile = loadProfile(
    { values: { workload: { throughput: 1 } }, settings: variants[0]?.layer ?? new Map() },
    nothing,
  );
  expect(profile.inputs.get('source.queueType')?.value).toBe(type);
  expect(quantity(profile, 'source.deliveries')).toBe(deliveries);
});
