import { longestOf } from '../../absence.ts';
import type { Reader, StoreDerivation } from '../../tables/derivation.ts';
import { addUpRow, growBy } from './row-parts.ts';

const [pointer, objectHeader] = [8, 16];

const nextPowerOfTwo = (count: number): number => 2 ** Math.ceil(Math.log2(count));

/** A hash table has a power of two of pointers. */
const slotsPerEntry = (entries: number): number => (pointer * nextPowerOfTwo(entries)) / entries;

/** A header of 1, 3 or 5 bytes, the characters and a terminator. */
const sizeString = (length: number): number => (length > 255 ? 5 : length > 31 ? 3 : 1) + length + 1;

/** jemalloc has four size classes per doubling, but none finer than its quantum. */
function describeServer(of: Reader) {
  const isBundled = of('redis.bundledAllocator') === 1;
  const quantum = isBundled ? 8 : 16;
  const step = (bytes: number): number => longestOf(quantum, nextPowerOfTwo(bytes) / 2 / 4);
  const allocate = (bytes: number): number => step(bytes) * Math.ceil(bytes / step(bytes) - 1e-9);
  const [entry, key] = [allocate(3 * pointer), allocate(sizeString(of('redis.keyLength')))];
  return {
    quantum,
    step,
    allocate,
    entry,
    key,
    sortedMember: entry + key + (isBundled ? 45.8 : 53.3),
    tables: of('expires') + 1,
  };
}

type Server = ReturnType<typeof describeServer>;

/** Before Redis 8.2, up to 44 characters share an allocation with their object, and small integers are shared. */
function deriveValue(of: Reader, { step, allocate }: Server) {
  const length = of('redis.valueLength');
  const [size, separate] = length > 44 ? [sizeString(length), objectHeader] : [objectHeader + 3 + length + 1, 0];
  const integer = objectHeader * longestOf(of('redis.numberValue'), of('redis.ownNumbers'));
  return {
    'redis.valueSize': size,
    'redis.valueStep': step(size),
    'redis.value': length >= 1 ? allocate(size) + separate : integer,
  };
}

/** The Poisson probability of more than seven keys in a bucket. */
function findOverflowRate(mean: number): number {
  let [probability, remaining] = [Math.exp(-mean), 1];
  for (let keys = 0; keys <= 7; keys++) {
    remaining -= probability;
    probability *= mean / (keys + 1);
  }
  return remaining;
}

/** Redis 8.2+ and Valkey 8.1+ keep the key, its expiry time and a short value in one object. */
function deriveEmbedded(of: Reader, { allocate }: Server) {
  const [key, value, keys] = [of('redis.keyLength'), of('redis.valueLength'), of('sizedRows')];
  const isValkey = of('redis.usesBuckets') === 1;
  const object = objectHeader + 1 + sizeString(key) + (key > 127 ? 8 : 8 * of('expires'));
  const withValue = object + 3 + value + 1 - pointer * of('redis.reusesPointer');
  const fits = isValkey ? withValue <= (of('redis.reusesPointer') === 1 ? 128 : 64) : key + value < 42;
  const withString = fits ? allocate(withValue) : allocate(object) + allocate(sizeString(value));
  const buckets = nextPowerOfTwo(isValkey ? keys / 7 : keys);
  const collisions = keys - buckets * (1 - Math.exp(-keys / buckets));
  return {
    'redis.objectSize': object,
    'redis.objectWithValueSize': withValue,
    'redis.embedsValue': Number(fits),
    'redis.separateValueSize': sizeString(value),
    'redis.keyObject': allocate(object),
    'redis.embeddedBytes': value >= 1 ? withString : allocate(object),
    'redis.loadFactor': keys / buckets,
    'redis.chainedTableBytes': (pointer * (buckets + 2 * collisions)) / keys,
    'redis.bucketTableBytes': (64 * (buckets + buckets * findOverflowRate(keys / buckets))) / keys,
  };
}

/** Ids as members of hashes, sets or sorted sets. */
function deriveGroups(of: Reader, { allocate, entry, key, sortedMember, tables }: Server) {
  const members = of('sizedRows') / of('key.groups');
  const isLarge = members > 128 || of('redis.keyLength') > 64;
  const packed = of('redis.hashGroups') === 1 ? 1 : isLarge ? 0 : of('redis.packsSets');
  // An element has two bytes of lengths, and the value of a hash field is one more element.
  const listpack = 7 + members * (of('redis.keyLength') + 2) + members * 2 * of('redis.hashGroups');
  const sorted = sortedMember + slotsPerEntry(members) + 750 / members;
  const unsorted =
    packed === 1 ? allocate(listpack) / members : entry + key + 1.5 * slotsPerEntry(members) + 64 / members;
  return {
    'redis.idsPerGroup': members,
    'redis.groupBytes': key + objectHeader + tables * entry + tables * slotsPerEntry(of('key.groups')),
    'redis.packedGroups': packed,
    'redis.packedSize': listpack,
    'redis.sortedMemberBytes': sorted,
    'redis.memberBytes': of('redis.sortedGroups') === 1 ? sorted : unsorted,
  };
}

export const redis: StoreDerivation = {
  size(table) {
    const { of } = table;
    const server = describeServer(of);
    const { entry, key, tables } = server;
    const [value, embedded, groups] = [deriveValue(of, server), deriveEmbedded(of, server), deriveGroups(of, server)];
    const slots = slotsPerEntry(of('sizedRows'));
    let [data, lookup] = [tables * entry + key + value['redis.value'], tables * slots];
    if (of('key.groups') > 0) {
      [data, lookup] = [groups['redis.memberBytes'] + groups['redis.groupBytes'] / groups['redis.idsPerGroup'], 0];
    } else if (of('redis.embedsKeys') === 1) {
      data = embedded['redis.embeddedBytes'];
      lookup = tables * embedded[of('redis.usesBuckets') === 1 ? 'redis.bucketTableBytes' : 'redis.chainedTableBytes'];
    }
    const sortedSets = (server.sortedMember + slots) * of('redis.indexes');
    return {
      ...addUpRow(table, { heap: growBy(data, 1), unique: growBy(lookup, 1), secondary: growBy(sortedSets, 1) }),
      ...value,
      ...embedded,
      ...groups,
      'redis.leastStep': server.quantum,
      'redis.entry': entry,
      'redis.tables': tables,
      'redis.keySize': sizeString(of('redis.keyLength')),
      'redis.keyStep': server.step(sizeString(of('redis.keyLength'))),
      'redis.keyString': key,
    };
  },
};

/** An offset is in no group of ids. */
export const redisOffsets: StoreDerivation = {
  size: (table) => redis.size({ ...table, of: (name) => (name === 'key.groups' ? Number.NaN : table.of(name)) }),
};
