import { type FigureDeclaration, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { storeConstants } from '../formula/store-constants.ts';
import { type DerivedInput, readOptionalChoice, quantity } from '../inputs/profile.ts';
import { countCharacters, type Layout, listKeyColumns, listValueColumns, sumOverIndexes } from '../schema/layout.ts';
import {
  allocatorFormulas,
  allocatorInputs,
  memorySource,
  expressSizeClassStep,
  sizeClassSource,
  expressStringSize,
} from './redis-allocator.ts';
import { embeddedBytes } from './redis-embedded.ts';
import { groupBytes, groupInputs } from './redis-groups.ts';
import { layoutInputs } from './redis-layout.ts';
import { rowBytes, withoutBloat } from './row-bytes.ts';
import type { LayoutInput, Store } from './store.ts';

/** Redis stores a single integer as a number, not as text. */
const isOneNumber = (layout: Layout): boolean => {
  const columns = listValueColumns(layout);
  return (
    columns.length === 1 && columns.every(({ type }) => type === 'int' || type === 'bigint' || type === 'timestamp')
  );
};

const derived = {
  'table.redis.keyLength': {
    label: 'key length',
    unit: 'B/row',
    note: 'The prefix and the columns of the key as text, joined by a separator.',
    value: (layout) => countCharacters(listKeyColumns(layout)),
  },
  'table.redis.valueLength': {
    label: 'value length',
    unit: 'B/row',
    note: 'The extra columns as text, joined by a separator. 0 if the value is an integer.',
    value: (layout) => (isOneNumber(layout) ? 0 : countCharacters(listValueColumns(layout))),
  },
  'table.redis.numberValue': {
    label: 'the value is a number',
    unit: '1',
    note: '1 if the only extra column is a number, otherwise 0.',
    value: (layout) => Number(isOneNumber(layout)),
  },
  'table.redis.indexes': {
    label: 'secondary indexes',
    unit: '1',
    note: 'Redis has no secondary indexes, so each is sized as a sorted set of the keys.',
    value: (layout) => sumOverIndexes(layout, () => 1),
  },
} as const satisfies Record<string, LayoutInput>;

const settings = {
  'redis.ownNumbers': {
    label: 'small numbers are not shared',
    unit: '1',
    note: '1 if inbox.memory is set and inbox.eviction tracks recency or frequency, so that each value needs its own object.',
    from: ['inbox.eviction', 'inbox.memory'],
    value: (profile) =>
      /-(?:lru|lrm|lfu)$/.test(readOptionalChoice(profile, 'inbox.eviction') ?? '') &&
      quantity(profile, 'inbox.memory') !== undefined
        ? 1
        : 0,
  },
  ...allocatorInputs,
  ...groupInputs,
  ...layoutInputs,
} as const satisfies Record<string, DerivedInput>;

const bytes = {
  ...groupBytes,
  ...allocatorFormulas,
  ...embeddedBytes,
  'table.redis.tables': {
    label: 'hash tables per key',
    unit: '1',
    expression: '1 + table.expires',
    note: 'A key with a TTL is also in the expiry table.',
    source: 'the keyspace, and the table of expiry times',
  },
  'table.redis.keySize': {
    label: 'key string, before rounding',
    unit: 'B/row',
    expression: expressStringSize('table.redis.keyLength'),
    note: 'The characters, a header and a terminator.',
    source: memorySource,
  },
  'table.redis.keyStep': {
    label: 'allocation step of the key string',
    unit: 'B/row',
    expression: expressSizeClassStep('table.redis.keySize'),
    note: 'Sizes are rounded up to a multiple of it.',
    source: sizeClassSource,
  },
  'table.redis.keyString': {
    label: 'key string',
    unit: 'B/row',
    expression: 'ceil(table.redis.keySize / table.redis.keyStep) * table.redis.keyStep',
    note: 'Rounded up to an allocator size class.',
    source: memorySource,
  },
  'table.redis.valueString': step(
    'value string with its header',
    'B/row',
    'table.redis.valueLength + (table.redis.valueLength < 256 * oneByte ? 4 : 6) * oneByte',
  ),
  'table.redis.valueSize': {
    label: 'value, before rounding',
    unit: 'B/row',
    expression:
      'table.redis.valueLength <= 44 * oneByte ? redisObjectBytes + table.redis.valueLength + 4 * oneByte : table.redis.valueString',
    note: 'Without embedded keys, a string of up to 44 characters shares an allocation with its object.',
    source: 'the string formats of Redis',
  },
  'table.redis.valueStep': {
    label: 'allocation step of the value',
    unit: 'B/row',
    expression: expressSizeClassStep('table.redis.valueSize'),
    note: 'Sizes are rounded up to a multiple of it.',
    source: sizeClassSource,
  },
  'table.redis.textValue': step(
    'allocations of a text value',
    'B/row',
    'ceil(table.redis.valueSize / table.redis.valueStep) * table.redis.valueStep + when(table.redis.valueLength > 44 * oneByte, redisObjectBytes)',
  ),
  'table.redis.value': {
    label: 'value',
    unit: 'B/row',
    expression:
      'table.redis.valueLength > 0 * oneByte ? table.redis.textValue : when(longest(table.redis.numberValue, redis.ownNumbers), redisObjectBytes)',
    note: 'Without embedded keys, small integers such as 1 are shared and free, unless the eviction policy tracks key usage.',
    source:
      'measured on Redis 7: a 13-digit number adds 16 B, as does the value 1 under volatile-lru with a memory limit',
  },
  'table.redis.ownKey': step(
    'id with a key of its own',
    'B/row',
    'redis.embedsKeys ? table.redis.embeddedBytes : table.redis.tables * table.redis.entry + table.redis.keyString + table.redis.value',
  ),
  'table.freshHeapBytesPerRow': {
    label: 'bytes per key: entries and strings',
    unit: 'B/row',
    expression:
      'table.key.groups > 0 * oneRow ? table.redis.groupBytes / table.redis.idsPerGroup + table.redis.memberBytes : table.redis.ownKey',
    note: 'Memory per key, excluding hash table buckets. For grouped ids, one member and its part of the group overhead.',
    source: 'measured on Redis 7.0, 7.4 and 8.8, and on Valkey 9.0 and 9.1',
  },
  'table.redis.slot': step(
    'slots of a classic hash table per key',
    'B/row',
    'redisSlotBytes * powerOfTwoAbove(table.sizedRows / oneRow) * oneRow / table.sizedRows',
  ),
  'table.redis.tableBytes': step(
    'one hash table per key',
    'B/row',
    'redis.embedsKeys ? (redis.usesBuckets ? table.redis.bucketTableBytes : table.redis.chainedTableBytes) : table.redis.slot',
  ),
  'table.freshUniqueIndexBytesPerRow': {
    label: 'bytes per key: hash tables',
    unit: 'B/row',
    expression: 'table.key.groups > 0 * oneRow ? 0 * oneByte : table.redis.tables * table.redis.tableBytes',
    note: 'Hash tables grow in powers of two. For grouped ids they are part of the group overhead.',
    source: 'measured on Redis 7.0, 7.4 and 8.8, and on Valkey 9.0 and 9.1',
  },
  'table.freshSecondaryIndexBytesPerRow': {
    label: 'bytes per key: sorted sets',
    unit: 'B/row',
    expression: 'table.redis.indexes * (table.redis.sortedEntry + table.redis.slot)',
    note: 'One member of a sorted set per secondary index.',
    source: sections.otherStores,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** An offset has a key of its own, even if ids are grouped. */
const offsetBytes = {
  'table.freshHeapBytesPerRow': { ...bytes['table.freshHeapBytesPerRow'], expression: 'table.redis.ownKey' },
  'table.freshUniqueIndexBytesPerRow': {
    ...bytes['table.freshUniqueIndexBytesPerRow'],
    expression: 'table.redis.tables * table.redis.tableBytes',
  },
};

/** Redis and Valkey: a key for each message, `SET key 1 NX EX seconds`. */
export const redis: Store = {
  id: 'redis',
  name: 'Redis',
  aliases: ['valkey', 'redis-set-nx', 'redis-set'],
  medium: 'memory',
  transactions: false,
  scripts: true,
  timePartitions: false,
  ttl: { lag: 0 },
  itemSizeLimit: 512 * 2 ** 20,
  model: {
    figures: {
      ...bytes,
      ...withoutBloat(['UniqueIndex', 'SecondaryIndex']),
      ...rowBytes(['UniqueIndex', 'SecondaryIndex']),
    },
    roles: { offsets: offsetBytes },
    derived,
    settings,
    spaceFactor: storeConstants.redisGrowth.value,
  },
};
