import { type FigureDeclaration, step } from '../formula/figure.ts';
import { choice, type DerivedInput } from '../inputs/profile.ts';
import { expressAllocatedSize, expressSizeClassStep } from './redis-allocator.ts';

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
  'table.redis.groupSlot': step(
    'hash table slots per group',
    'B/row',
    'redisSlotBytes * powerOfTwoAbove(table.key.groups / oneRow) * oneRow / table.key.groups',
  ),
  'table.redis.groupBytes': {
    label: 'overhead of a key group',
    unit: 'B/row',
    expression:
      'table.redis.tables * (table.redis.entry + table.redis.groupSlot) + table.redis.keyString + redisObjectBytes',
    note: 'The key of the group, assumed to be as long as an id, and its hash table entries.',
    source: grouped,
  },
  'table.redis.packedGroups': {
    label: 'groups are listpacks',
    unit: '1',
    expression:
      'redis.hashGroups ? 1 : table.redis.idsPerGroup > 128 ? 0 : table.redis.keyLength > 64 * oneByte ? 0 : redis.packsSets',
    note: 'Hashes are assumed to be small. From Redis 7.2, a set of up to 128 members of up to 64 characters is a listpack too.',
    source: 'set-max-listpack-entries and set-max-listpack-value; measured on Redis 7.4, Redis 8.8 and Valkey 9.1',
  },
  'table.redis.packedSize': {
    label: 'listpack size, before rounding',
    unit: 'B/row',
    expression:
      'table.redis.idsPerGroup * (table.redis.keyLength + (2 + when(redis.hashGroups, 2)) * oneByte) + 7 * oneByte',
    note: 'A listpack stores its members in one allocation.',
    source: 'the listpack format of Redis',
  },
  'table.redis.sortedEntry': step(
    'entry of a sorted set',
    'B/row',
    'table.redis.entry + table.redis.keyString + (redis.bundledAllocator ? redisNodeBundled : redisNodeSystem)',
  ),
  'table.redis.sortedMemberBytes': {
    label: 'bytes per id in a sorted set',
    unit: 'B/row',
    expression:
      'table.redis.sortedEntry + (redisSlotBytes * powerOfTwoAbove(table.redis.idsPerGroup) + redisSortedSetBytes) / table.redis.idsPerGroup',
    note: 'A hash table entry, a string and a skip list node.',
    source:
      'measured on Redis 7.0 with both allocators, 200 to 250,000 members of 30 to 43 characters, within 1%; sorted sets of up to 128 members are listpacks and use less',
  },
  'table.redis.packedStep': step(
    'size class of a packed group',
    'B/row',
    expressSizeClassStep('table.redis.packedSize'),
  ),
  'table.redis.packedMember': step(
    'id in a packed group',
    'B/row',
    `${expressAllocatedSize('table.redis.packedSize', 'table.redis.packedStep')} / table.redis.idsPerGroup`,
  ),
  'table.redis.memberSlot': step(
    'hash table slots per id of a set',
    'B/row',
    '1.5 * redisSlotBytes * powerOfTwoAbove(table.redis.idsPerGroup) / table.redis.idsPerGroup',
  ),
  'table.redis.hashedMember': step(
    'id in a set with a hash table',
    'B/row',
    'table.redis.entry + table.redis.keyString + table.redis.memberSlot + redisSetBytes / table.redis.idsPerGroup',
  ),
  'table.redis.memberBytes': {
    label: 'bytes per id in a key group',
    unit: 'B/row',
    expression:
      'redis.sortedGroups ? table.redis.sortedMemberBytes : table.redis.packedGroups ? table.redis.packedMember : table.redis.hashedMember',
    note: 'In a hash table, each id needs an entry, a string and bucket space. In a listpack it needs little more than its characters.',
    source: grouped,
  },
} as const satisfies Record<string, FigureDeclaration>;
