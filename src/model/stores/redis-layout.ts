import { type DerivedInput, type Profile, text } from '../inputs/profile.ts';

/** The memory layouts of a key, each named after the first version that has it. */
type Layout = 'redis-7.0' | 'redis-7.2' | 'redis-8.2' | 'valkey-8.1' | 'valkey-9.1';

/** A version without a minor number means the newest of its series. */
function findLayout(profile: Profile): Layout {
  const isValkey = /valkey/i.test(text(profile, 'inbox.store') ?? '');
  const version = text(profile, 'inbox.storeVersion');
  if (version === undefined) return isValkey ? 'valkey-9.1' : 'redis-7.0';
  const [major = 0, minor = Infinity] = version.split('.').map(Number);
  const isAtLeast = (series: number, release: number): boolean =>
    major > series || (major === series && minor >= release);
  if (isValkey && isAtLeast(9, 1)) return 'valkey-9.1';
  // Redis has no 8.1, but YAML reads an unquoted 8.10 as that.
  if (isAtLeast(8, 1)) return isValkey ? 'valkey-8.1' : 'redis-8.2';
  return isAtLeast(7, 2) ? 'redis-7.2' : 'redis-7.0';
}

const declareFeature = (label: string, versions: string, layouts: readonly Layout[]): DerivedInput => ({
  label,
  unit: '1',
  note: `1 for ${versions}, otherwise 0.`,
  from: ['inbox.store', 'inbox.storeVersion'],
  value: (profile) => Number(layouts.includes(findLayout(profile))),
});

/** What differs between versions of Redis and Valkey, as numbers for the formulas. */
export const layoutInputs = {
  'redis.packsSets': declareFeature('small sets are listpacks', 'Redis 7.2+ and Valkey', [
    'redis-7.2',
    'redis-8.2',
    'valkey-8.1',
    'valkey-9.1',
  ]),
  'redis.embedsKeys': declareFeature('keys are embedded in their objects', 'Redis 8.2+ and Valkey 8.1+', [
    'redis-8.2',
    'valkey-8.1',
    'valkey-9.1',
  ]),
  'redis.usesBuckets': declareFeature('hash tables use 64-byte buckets', 'Valkey 8.1+', ['valkey-8.1', 'valkey-9.1']),
  'redis.reusesPointer': declareFeature('an embedded value replaces its pointer', 'Valkey 9.1+', ['valkey-9.1']),
} as const satisfies Record<string, DerivedInput>;
