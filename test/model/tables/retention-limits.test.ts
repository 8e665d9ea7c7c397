import { describe, expect, test } from 'vitest';
import { type Given, planOf } from '../given.ts';

const valueOf = (given: Given, id: string): number => planOf(given).figures.get(id)?.value ?? Number.NaN;
const rulesOf = (given: Given): readonly string[] => planOf(given).findings.map(({ rule }) => rule);

const [hour, day] = [3600, 86_400];

describe('a set that is cleared when it is full', () => {
  const full: Given = {
    'workload.throughput': '1,000/day',
    'inbox.countLimit': '100,000 msg',
    'inbox.forgets': 'all',
    'horizons.replay': '30 d',
  };

  test('guarantees no window, and is cleared every 100 days', () => {
    expect(valueOf(full, 'window.effective')).toBe(0);
    expect(valueOf(full, 'memory.longest') / day).toBeCloseTo(100, 9);
    expect(valueOf(full, 'window.mean') / day).toBeCloseTo(50, 9);
    expect(rulesOf(full)).toContain('inbox.set-expires-as-a-whole');
  });

  test('misses 30 % of repeats that come 30 days late', () => {
    expect(valueOf(full, 'memory.missedShare')).toBeCloseTo(0.3, 9);
  });

  test('lets 15 % of a replay of 30 days through on average, and all of it at worst', () => {
    expect(valueOf(full, 'escape.replayMean') / 30_000).toBeCloseTo(0.15, 9);
    expect(valueOf(full, 'escape.replay')).toBeCloseTo(30_000, 6);
  });

  test('guarantees half of its count limit if only half of it is cleared', () => {
    const half = { ...full, 'inbox.forgets': 'half', 'workload.peakFactor': '2' };
    expect(valueOf(half, 'window.effective') / day).toBeCloseTo(25, 9);
    expect(valueOf(half, 'window.mean') / day).toBeCloseTo(75, 9);
  });
});

test.each<[string, number, Given]>([
  ['generations', 1e6, { 'inbox.generations': '2', 'inbox.generationPeriod': '12 h' }],
  ['a set cleared by count', 3e6, { 'inbox.countLimit': '3M msg', 'inbox.forgets': 'all' }],
])(
  '%s without a stated window are planned with the window that they imply, not with seven days',
  (_about, keys, ends) => {
    const given = { 'workload.throughput': '1,000,000/day', ...ends };
    expect(valueOf(given, 'window.requested') / day).toBeCloseTo(keys / 1e6, 9);
    for (const rows of ['inbox.rows', 'memory.rows']) expect(valueOf(given, rows) / keys, rows).toBeCloseTo(1, 9);
    // What somebody states stands.
    expect(valueOf({ ...given, 'inbox.window': '2 d' }, 'window.requested')).toBe(2 * day);
  },
);

describe('rotating generations', () => {
  const filters: Given = {
    'workload.throughput': '1,000,000/day',
    'inbox.generations': '2',
    'inbox.generationPeriod': '12 h',
    'horizons.redelivery': '20 h',
  };

  test('two filters of 12 h guarantee 12 h, which a redelivery delay of 20 h exceeds, with at most a million keys', () => {
    expect(valueOf(filters, 'window.effective')).toBe(12 * hour);
    expect(rulesOf(filters)).toContain('window.not-covered');
    expect(valueOf(filters, 'memory.rows')).toBeCloseTo(1e6, 3);
  });

  test('need their period: a window of 24 h with two of them can mean 12 to 24 h, or 24 to 48 h', () => {
    const { 'inbox.generationPeriod': _, ...unsaid }: Given = { ...filters, 'inbox.window': '24 h' };
    expect(rulesOf(unsaid)).toContain('inbox.generation-period-unknown');
    expect([valueOf(unsaid, 'window.effective'), valueOf(unsaid, 'memory.longest')]).toEqual([12 * hour, 24 * hour]);
    const slow = { ...unsaid, 'inbox.generationPeriod': '24 h' };
    expect([valueOf(slow, 'window.effective'), valueOf(slow, 'memory.longest')]).toEqual([24 * hour, 48 * hour]);
  });

  test('a single generation is a set that expires as a whole', () => {
    const one = { ...filters, 'inbox.generations': '1' };
    expect(valueOf(one, 'window.effective')).toBe(0);
    const { 'inbox.generations': _, 'inbox.generationPeriod': __, ...plain } = filters;
    const whole = { ...plain, 'inbox.window': '24 h', 'practices.expiry': 'whole-set' };
    expect([valueOf(whole, 'window.effective'), valueOf(whole, 'window.mean')]).toEqual([0, 12 * hour]);
  });
});

test('ids kept by count are guaranteed at the peak rate: 6,000 s at the mean are 1,500 s at four times that', () => {
  const given = { 'workload.throughput': '100/s', 'workload.peakFactor': '4', 'inbox.countLimit': '600,000 msg' };
  expect([valueOf(given, 'window.effective'), valueOf(given, 'window.mean')]).toEqual([1500, 6000]);
});

test('a size limit ends the window at its bytes ÷ bytes per second', () => {
  const given = { 'workload.throughput': '100/s', 'inbox.rowSize': '100 B', 'inbox.sizeLimit': '36 MB' };
  expect(valueOf(given, 'window.effective')).toBe(hour);
});

test('allowed lateness retains state for longer, but does not lengthen the window', () => {
  const given = { 'workload.throughput': '100/s', 'inbox.window': '1 h', 'inbox.lateness': '10 min' };
  expect(valueOf(given, 'window.effective')).toBe(hour);
  expect(valueOf(given, 'memory.rows')).toBe(100 * 70 * 60);
});

describe('a memory limit', () => {
  /** 360 MB at 100 B a key and 1,000 keys a second: an hour. */
  const limited: Given = {
    'workload.throughput': '1,000/s',
    'inbox.rowSize': '100 B',
    'inbox.window': '24 h',
    'inbox.memory': '360 MB',
    'horizons.replay': '2 h',
  };

  test.each([
    ['volatile-ttl', 0.6],
    ['allkeys-lru', 0.6],
    ['volatile-lru', 0.6],
    ['allkeys-lfu', 0],
    ['allkeys-random', 0],
  ])('with %s guarantees %d of what fits', (policy, share) => {
    const given = { ...limited, 'inbox.eviction': policy };
    expect(valueOf(given, 'window.effective')).toBeCloseTo(share * hour, 6);
    expect(valueOf(given, 'window.mean')).toBeCloseTo(hour, 6);
    expect(rulesOf(given)).toContain('window.eviction-first');
  });

  test('with random eviction misses 1 − e^(−delay ÷ what fits) of the repeats', () => {
    const given = { ...limited, 'inbox.eviction': 'allkeys-random' };
    expect(valueOf(given, 'memory.missedShare')).toBeCloseTo(1 - Math.exp(-2), 9);
  });

  test('evicts nothing where the window fits at peak', () => {
    const given = {
      ...limited,
      'inbox.eviction': 'allkeys-random',
      'inbox.window': '30 min',
      'horizons.replay': '20 min',
    };
    expect(valueOf(given, 'window.effective')).toBe(hour / 2);
    expect(valueOf({ ...given, 'workload.peakFactor': '3' }, 'window.effective')).toBe(0);
  });

  test('counts only the fraction of memory that these keys may use', () => {
    const given = { ...limited, 'inbox.eviction': 'volatile-ttl', 'inbox.memoryShare': '50%' };
    expect(valueOf(given, 'window.mean')).toBeCloseTo(hour / 2, 6);
  });

  test('without eviction rejects writes, and says so', () => {
    const given = { ...limited, 'inbox.eviction': 'noeviction' };
    expect(valueOf(given, 'window.effective')).toBe(24 * hour);
    // Room for one hour of keys that stay for 24.
    expect(valueOf(given, 'memory.refusedShare')).toBeCloseTo(23 / 24, 9);
    expect(rulesOf(given)).toContain('inbox.refuses-writes');
  });
});

describe('a filter in place of keys', () => {
  test('of a given size has a false positive rate that follows from its number of keys', () => {
    // A public report: 2 GiB, 20 functions and 597,453,122 keys give 1.0e-6.
    const given = {
      'workload.throughput': '597,453,122/day',
      'inbox.window': '1 d',
      'inbox.bloom.bytes': '2 GiB',
      'inbox.bloom.hashes': '20',
    };
    expect(valueOf(given, 'bloom.errorRate')).toBeCloseTo(1e-6, 7);
    expect(valueOf(given, 'bloom.lostPerDay')).toBeCloseTo(597, -1);
    expect(valueOf({ ...given, 'inbox.rowsToday': '1,200,000,000' }, 'bloom.errorRate')).toBeGreaterThan(1e-4);
    const counted = { ...given, 'observed.unique': '1,000,000 msg' };
    expect(rulesOf({ ...counted, 'observed.falsePositives': '4 msg' })).toContain('bloom.more-false-positives');
    expect(rulesOf({ ...counted, 'observed.falsePositives': '2 msg' })).not.toContain('bloom.more-false-positives');
  });

  test('of the cuckoo kind has a false positive rate of at most 8 ÷ 2^f per generation', () => {
    const given = { 'workload.throughput': '8,192/day', 'inbox.cuckoo.fingerprint': '16' };
    expect(valueOf(given, 'cuckoo.errorRate')).toBeCloseTo(8 / 65_536, 12);
    expect(valueOf(given, 'cuckoo.lostPerDay')).toBeCloseTo(1, 9);
    const two = { ...given, 'inbox.generations': '2', 'inbox.generationPeriod': '1 d' };
    expect(valueOf(two, 'cuckoo.lostPerDay')).toBeCloseTo(2, 9);
    expect(rulesOf(two)).toContain('bloom.loses-messages');
  });
});
