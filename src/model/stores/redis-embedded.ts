import { cite, step } from '../formula/figure.ts';
import { expressAllocatedSize, expressSizeClassStep, expressStringSize } from './redis-allocator.ts';

const source = 'measured on Redis 8.8, Valkey 9.0 and Valkey 9.1 with the bundled allocator';

/** P(X > count) for a Poisson variable X, with the series in Horner form. */
function poissonTail(mean: string, count: number): string {
  let series = `1 + ${mean} / ${count}`;
  for (let term = count - 1; term >= 1; term -= 1) series = `1 + ${mean} / ${term} * (${series})`;
  return `1 - (${series}) / exp(${mean})`;
}

/** Redis 8.2+ and Valkey 8.1+ store the key, its expiry time and a short value in one allocation. */
export const embeddedBytes = cite(source, {
  'table.redis.objectSize': {
    label: 'object with embedded key, before rounding',
    unit: 'B/row',
    expression:
      'redisObjectBytes + oneByte + table.redis.keySize + (table.redis.keyLength >= 128 * oneByte ? 1 : table.expires) * 8 * oneByte',
    note: 'Redis 8.2+ and Valkey 8.1+: header, key and expiry time. Long keys always reserve space for the expiry time.',
  },
  'table.redis.objectWithValueSize': {
    label: 'object with embedded key and value, before rounding',
    unit: 'B/row',
    expression: 'table.redis.objectSize + table.redis.valueLength + (4 - when(redis.reusesPointer, 8)) * oneByte',
    note: 'Adds the value with its string header and terminator.',
  },
  'table.redis.embedsValue': {
    label: 'the value fits into the object',
    unit: '1',
    expression:
      'redis.usesBuckets ? table.redis.objectWithValueSize <= (redis.reusesPointer ? 128 : 64) * oneByte : table.redis.keyLength + table.redis.valueLength <= 41 * oneByte',
    note: 'Valkey limits the object to 64 B, or 128 B from 9.1. Redis 8.2+ limits key and value to 41 characters together.',
  },
  'table.redis.separateValueSize': {
    label: 'separate value string, before rounding',
    unit: 'B/row',
    expression: expressStringSize('table.redis.valueLength'),
    note: 'A value that does not fit into the object has its own allocation.',
  },
  'table.redis.objectStep': step('size class of the object', 'B/row', expressSizeClassStep('table.redis.objectSize')),
  'table.redis.keyObject': {
    label: 'object with embedded key',
    unit: 'B/row',
    expression: expressAllocatedSize('table.redis.objectSize', 'table.redis.objectStep'),
    note: 'Rounded up to an allocator size class. An integer value needs no extra space.',
  },
  'table.redis.jointStep': step(
    'size class of the object with its value',
    'B/row',
    expressSizeClassStep('table.redis.objectWithValueSize'),
  ),
  'table.redis.jointBytes': step(
    'key and value in one allocation',
    'B/row',
    expressAllocatedSize('table.redis.objectWithValueSize', 'table.redis.jointStep'),
  ),
  'table.redis.separateStep': step(
    'size class of a separate value',
    'B/row',
    expressSizeClassStep('table.redis.separateValueSize'),
  ),
  'table.redis.separateBytes': step(
    'key and value in two allocations',
    'B/row',
    `table.redis.keyObject + ${expressAllocatedSize('table.redis.separateValueSize', 'table.redis.separateStep')}`,
  ),
  'table.redis.embeddedBytes': {
    label: 'key and value, with embedded keys',
    unit: 'B/row',
    expression:
      'table.redis.valueLength > 0 * oneByte ? (table.redis.embedsValue ? table.redis.jointBytes : table.redis.separateBytes) : table.redis.keyObject',
    note: 'All allocations of one key in Redis 8.2+ and Valkey 8.1+, excluding the hash tables.',
  },
  'table.redis.loadFactor': {
    label: 'keys per hash table bucket',
    unit: '1',
    expression: 'table.sizedRows / oneRow / powerOfTwoAbove(table.sizedRows / oneRow / (redis.usesBuckets ? 7 : 1))',
    note: 'A table doubles at one key per bucket, or at seven in Valkey 8.1+.',
  },
  'table.redis.chainedTableBytes': {
    label: 'hash table bytes per key in Redis 8.2+',
    unit: 'B/row',
    expression:
      'redisSlotBytes / table.redis.loadFactor + 2 * redisSlotBytes * (1 - (1 - 1 / exp(table.redis.loadFactor)) / table.redis.loadFactor)',
    note: 'One pointer per bucket, plus a two-pointer entry for each key that collides with an earlier one.',
  },
  'table.redis.overflowShare': step(
    'buckets with more than seven keys',
    'share',
    poissonTail('table.redis.loadFactor', 7),
  ),
  'table.redis.bucketTableBytes': {
    label: 'hash table bytes per key in Valkey 8.1+',
    unit: 'B/row',
    expression: '64 * oneByte * (1 + table.redis.overflowShare) / table.redis.loadFactor',
    note: 'A 64-byte bucket holds seven keys. The keys of a bucket have a Poisson distribution, and more need an overflow bucket.',
  },
});
