import type { FigureDeclaration } from '../formula/figure.ts';
import { choice, type DerivedInput } from '../inputs/profile.ts';
import { expressAllocatedSize } from './redis-allocator.ts';

export const groupInputs = {
  'redis.hashGroups': {
    label: 'ids are grouped in hashes',
    unit: '1',
    note: '1 when inbox.key.grouping is hash, else 0.',
    from: ['inbox.key.grouping'],
    value: (profile) => (choice(profile, 'inbox.key.grouping') === 'hash' ? 1 : 0),
  },
  'redis.sortedGroups': {
    label: 'ids are grouped in sorted sets',
    unit: '1',
    note: '1 when inbox.key.grouping is sorted-set, else 0.',
    from: ['inbox.key.grouping'],
    value: (profile) => (choice(profile, 'inbox.key.grouping') === 'sorted-set' ? 1 : 0),
  },
} as const satisfies Record<string, DerivedInput>;

const grouped =
  'measured on Redis 7.0 with sets and hashes of 10 to 100 members of 16, 30 and 36 characters, within 2%';

export const groupBytes = {
  'table.redis.idsPerGroup': {
    label: 'ids per key group',
    unit: '1',
    expression: 'table.sizedRows / table.key.groups',
    note: 'Members of one set, hash or sorted set.',
    source: 'ids ÷ groups',
  },
  'table.redis.groupBytes': {
    label: 'overhead of a key group',
    unit: 'B/row',
    expression:
      'table.redis.tables * (table.redis.entry + redisSlotBytes * powerOfTwoAbove(table.key.groups / oneRow) * oneRow / table.key.groups) + table.redis.keyString + redisObjectBytes',
    note: 'The key of the group, assumed to be as long as an id, and its hash table entries.',
    source: grouped,
  },
  'table.redis.packedGroups': {
    label: 'groups are listpacks',
    unit: '1',
    expression:
      'redis.hashGroups > 0 ? 1 : table.redis.idsPerGroup > 128 ? 0 : table.redis.keyLength > 64 * oneByte ? 0 : redis.packsSets',
    note: 'Hashes are assumed to be small. From Redis 7.2, a set of up to 128 members of up to 64 characters is a listpack too.',
    source: 'set-max-listpack-entries and set-max-listpack-value; measured on Redis 7.4, Redis 8.8 and Valkey 9.1',
  },
  'table.redis.packedSize': {
    label: 'listpack size, before rounding',
    unit: 'B/row',
    expression:
      'table.redis.idsPerGroup * (table.redis.keyLength + (2 + 2 * redis.hashGroups) * oneByte) + 7 * oneByte',
    note: 'A listpack stores its members in one allocation.',
    source: 'the listpack format of Redis',
  },
  'table.redis.sortedMemberBytes': {
    label: 'bytes per id in a sorted set',
    unit: 'B/row',
    expression:
      'table.redis.entry + table.redis.keyString + (redis.bundledAllocator > 0 ? redisNodeBundled : redisNodeSystem) + (redisSlotBytes * powerOfTwoAbove(table.redis.idsPerGroup) + redisSortedSetBytes) / table.redis.idsPerGroup',
    note: 'A hash table entry, a string and a skip list node.',
    source:
      'measured on Redis 7.0 with both allocators, 200 to 250,000 members of 30 to 43 characters, within 1%; sorted sets of up to 128 members are listpacks and use less',
  },
  'table.redis.memberBytes': {
    label: 'bytes per id in a key group',
    unit: 'B/row',
    expression: `redis.sortedGroups > 0 ? table.redis.sortedMemberBytes : table.redis.packedGroups > 0 ? ${expressAllocatedSize('table.redis.packedSize')} / table.redis.idsPerGroup : table.redis.entry + table.redis.keyString + 1.5 * redisSlotBytes * powerOfTwoAbove(table.redis.idsPerGroup) / table.redis.idsPerGroup + redisSetBytes / table.redis.idsPerGroup`,
    note: 'In a hash table, each id needs an entry, a string and bucket space. In a listpack it needs little more than its characters.',
    source: grouped,
  },
} as const satisfies Record<string, FigureDeclaration>;
