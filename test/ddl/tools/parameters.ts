import type { DdlDialect } from '../../../src/ddl/index.ts';
import type { Value } from './java.ts';

/** What differs between the calls of a query. */
export interface Message {
  readonly key?: number;
  readonly batch?: readonly number[];
  readonly offset?: number;
  readonly previous?: number;
  readonly version?: number;
}

export type Parameters = Readonly<Record<string, Value>>;

const create =
  (type: string) =>
  (text: string | number): Value => ({ type, text: String(text) });
const [string, long, bytes] = [create('String'), create('Long'), create('byte[]')];
const array = (items: readonly Value[]): Value => ({ type: 'array', items });
const printUuid = (key: number): string => `6f1c2a9e-0b7d-4c35-8e42-${String(key).padStart(12, '0')}`;

const now = new Date();
const epoch = Math.floor(now.getTime() / 1000);
const time = create('OffsetDateTime')(now.toISOString());

/** The Java object for each parameter name. */
export function listParameters(dialect: DdlDialect, flags: string, message: Message): Parameters {
  const { key = 1, batch = [], offset = 10, previous = 9, version = 2 } = message;
  // MySQL stores a UUID as binary(16), and neither driver converts it.
  const uuid = create(dialect === 'postgres' ? 'UUID' : 'UUID as byte[]');
  // pgjdbc sends a String as varchar, which PostgreSQL does not assign to jsonb.
  const json = (dialect === 'postgres' ? create('OTHER') : string)('{"paid": true}');
  const toOffset = flags.includes('kinesis') ? string : long;
  const toKey = (id: number): Value => {
    if (flags.includes('--key-type uuid')) return uuid(printUuid(id));
    if (flags.includes('--key-type bigint')) return long(id);
    return (flags.includes('--key-type bytes') ? bytes : string)(`order-${id}`);
  };
  const messages = string(
    JSON.stringify(
      batch.map(toKey).map(({ type, text = '' }) => ({
        handler: 'invoice',
        message_key: type === 'byte[]' ? Buffer.from(text).toString('hex') : text,
        event_time_epoch: epoch,
      })),
    ),
  );
  return {
    consumer_group: string('billing'),
    topic: string('orders'),
    handler: string('invoice'),
    partition_number: create('Integer')(0),
    shard_id: string('shardId-000000000000'),
    log_id: string('first-log'),
    offset: toOffset(offset),
    record_offset: toOffset(offset),
    previous: toOffset(previous),
    first_record_offset: toOffset(previous + 1),
    first_offset: long(0),
    end_offset: long(100),
    message_key: toKey(key),
    idempotency_key: toKey(key),
    event_id: toKey(key),
    entity_id: toKey(key),
    record_key: string('customer-1'),
    claim_token: uuid(printUuid(0)),
    reason: string('invalid amount'),
    amount: long(5),
    version: long(version),
    payload: bytes('body'),
    response: bytes('body'),
    result: json,
    state: json,
    event_time: time,
    consumed_until: time,
    event_time_epoch: long(epoch),
    consumed_until_epoch: long(epoch),
    handlers: array(batch.map(() => string('invoice'))),
    message_keys: array(batch.map(toKey)),
    // pgjdbc has no mapping for OffsetDateTime[].
    event_times: array(batch.map(() => string(now.toISOString()))),
    messages,
    new_messages: messages,
  };
}
