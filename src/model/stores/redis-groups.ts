import type { FigureDeclaration } from '../formula/figure.ts';
import { choice, type DerivedInput } from '../inputs/profile.ts';
import { allocated } from './redis-allocator.ts';

/** What the records are that hold several ids, as numbers. */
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

/** What a key group takes, and an id in it. */
export const groupBytes = {
  'redis.idsPerGroup': {
    label: 'ids per key group',
    unit: '1',
    expression: 'inbox.rows / inbox.key.groups',
    note: 'Members of one set, hash or sorted set.',
    source: 'ids ÷ groups',
  },
  'redis.groupBytes': {
    label: 'overhead of a key group',
    unit: 'B/row',
    expression:
      'redis.tables * (redis.entry + redisSlotBytes * powerOfTwoAbove(inbox.key.groups / oneRow) * oneRow / inbox.key.groups) + redis.keyString + redisObjectBytes',
    note: 'The key of the group, assumed to be as long as an id, and its hash table entries.',
    source: grouped,
  },
  'redis.packedGroups': {
    label: 'groups are listpacks',
    unit: '1',
    expression:
      'redis.hashGroups > 0 ? 1 : redis.idsPerGroup > 128 ? 0 : redis.keyLength > 64 * oneByte ? 0 : redis.packsSets',
    note: 'Hashes are assumed to be small. From Redis 7.2, a set of up to 128 members of up to 64 characters is a listpack too.',
    source: 'set-max-listpack-entries and set-max-listpack-value; measured on Redis 7.4, Redis 8.8 and Valkey 9.1',
  },
  'redis.packedSize': {
    label: 'listpack size, before rounding',
    unit: 'B/row',
    expression: 'redis.idsPerGroup * (redis.keyLength + (2 + 2 * redis.hashGroups) * oneByte) + 7 * oneByte',
    note: 'A listpack stores its members in one allocation.',
    source: 'the listpack format of Redis',
  },
  'redis.sortedMemberBytes': {
    label: 'bytes per id in a sorted set',
    unit: 'B/row',
    expression:
      'redis.entry + redis.keyString + (redis.bundledAllocator > 0 ? redisNodeBundled : redisNodeSystem) + (redisSlotBytes * powerOfTwoAbove(redis.idsPerGroup) + redisSortedSetBytes) / redis.idsPerGroup',
    note: 'A hash table entry, a string and a skip list node.',
    source:
      'measured on Redis 7.0 with both allocators, 200 to 250,000 members of 30 to 43 characters, within 1%; sorted sets of up to 128 members are listpacks and use less',
  },
  'redis.memberBytes': {
    label: 'bytes per id in a key group',
    unit: 'B/row',
    expression: `redis.sortedGroups > 0 ? redis.sortedMemberBytes : redis.packedGroups > 0 ? ${allocated('redis.packedSize')} / redis.idsPerGroup : redis.entry + redis.keyString + 1.5 * redisSlotBytes * powerOfTwoAbove(redis.idsPerGroup) / redis.idsPerGroup + redisSetBytes / redis.idsPerGroup`,
    note: 'In a hash table, each id needs an entry, a string and bucket space. In a listpack it needs little more than its characters.',
    source: grouped,
  },
} as const satisfies Record<string, FigureDeclaration>;
