import { findStore, storeNames } from '../model/index.ts';
import { findSystem, type Role, systemIds } from '../systems/index.ts';

export const systemRoles: readonly Role[] = ['producer', 'source', 'effect'];

/** Everyday names that are neither a spelling of an id nor the alias of a store. */
const aliases: ReadonlyMap<string, string> = new Map([
  ['sqs', 'sqs-standard'],
  ['msk', 'kafka'],
  ['nats', 'jetstream'],
  ['natsjetstream', 'jetstream'],
  ['rabbit', 'rabbitmq'],
  ['redis', 'redis-streams'],
  ['eventhub', 'event-hubs'],
  ['eventbridge', 'eventbridge-classic'],
  ['flink', 'flink-kafka-sink'],
  ['pg', 'postgres'],
  ['dynamo', 'dynamodb'],
  ['dynamodb', 'dynamodb-streams'],
  ['dynamodbstream', 'dynamodb-streams'],
  ['kinesisdatastreams', 'kinesis'],
  ['celeryredis', 'celery'],
  ['webhooks', 'webhook'],
  ['deltalake', 'delta'],
]);

/** A name without its case, separators and vendor: `Azure Service Bus` is `servicebus`. */
export const simplifyName = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/^(?:amazon|aws|azure|microsoft|google(?:[ -]cloud)?|gcp|apache)[ _-]/, '')
    .replaceAll(/[ _./-]/g, '');

/** The ids that a name can mean. `redis` is a different system as a source and as a database. */
export function listSystemsNamed(name: string): readonly string[] {
  const simple = simplifyName(name);
  const store = findStore(simple);
  const meant = [...(store === undefined ? [] : storeNames(store)), aliases.get(simple)];
  return [
    ...systemIds.filter((id) => simplifyName(id) === simple),
    ...meant.flatMap((id) => findSystem(id ?? '')?.id ?? []),
  ];
}

/** An input and the text of its value. */
export interface Assignment {
  readonly path: string;
  readonly text: string;
}

/** Replaces the alias of a system with its id. `log` and `queue` name only the kind of source. Anything else is unchanged. */
export function resolveSystemAlias({ path, text }: Assignment): Assignment {
  const role = systemRoles.find((each) => path === `${each}.system`);
  if (role === undefined) return { path, text };
  const name = text.trim();
  if (role === 'source' && /^(?:log|queue)$/i.test(name)) return { path: 'source.kind', text: name.toLowerCase() };
  const ids = listSystemsNamed(name);
  return { path, text: ids.find((id) => findSystem(id)?.roles.includes(role)) ?? ids[0] ?? text };
}
