import { cite, type FigureDeclaration, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import { type DerivedInput, type Profile, quantity } from '../inputs/profile.ts';

const handlerColumn =
  /handler|consumer|group|subscri|listener|endpoint|destination|receiver|service|application|module|queue|worker/i;

export function uniqueColumns(profile: Profile): readonly string[] {
  const value = profile.inputs.get('inbox.uniqueColumns')?.value;
  return typeof value === 'object' ? value.filter((item) => typeof item === 'string') : [];
}

function sharesOneKey(profile: Profile): boolean {
  const columns = uniqueColumns(profile);
  if ((quantity(profile, 'workload.handlers') ?? 1) < 2) return false;
  return columns.length > 0 && !columns.some((column) => handlerColumn.test(column));
}

export const sharedKeyInputs = {
  'inbox.sharedKeys': {
    label: 'all handlers share one key',
    unit: '1',
    note: '1 if there are several handlers and no unique column identifies the handler, otherwise absent.',
    from: ['inbox.uniqueColumns', 'workload.handlers'],
    value: (profile) => (sharesOneKey(profile) ? 1 : Number.NaN),
  },
} as const satisfies Record<string, DerivedInput>;

/** Keys that several handlers share. */
export const sharedKeys = {
  'inbox.lostHandlings': {
    label: 'handler runs lost to a shared key',
    unit: 'msg/day',
    expression: 'when(inbox.sharedKeys, (workload.handlers - 1) * traffic.perDay)',
    note: 'The first handler writes the key, and the others skip the message as a duplicate.',
    source: sections.limits,
  },
} as const satisfies Record<string, FigureDeclaration>;

/** The limits on the retention of a dedup store, each as a window. The shortest one applies. */
export const retentionLimits = cite(sections.limits, {
  'window.byCount': {
    label: 'window allowed by the count limit',
    unit: 's',
    expression: 'either(memory.keptByClear, 1) * inbox.countLimit / traffic.peakPerSecond',
    note: 'The guaranteed retention at the peak rate. It is zero if the whole set is cleared at the limit.',
  },
  'memory.period': {
    label: 'length of a generation',
    unit: 's',
    expression: 'ifGiven(memory.generations, either(inbox.generationPeriod, window.configured / memory.generations))',
    note: 'After this time a new filter or set is started and the oldest is dropped.',
  },
  'window.byGenerations': {
    label: 'window allowed by rotation',
    unit: 's',
    expression: '(memory.generations - 1) * memory.period',
    note: 'The last key added to a generation is retained for one period less than the full cycle.',
  },
  'window.bySize': {
    label: 'window allowed by the size limit',
    unit: 's',
    expression: 'inbox.sizeLimit / (inbox.peakInsertsPerSecond * inbox.bytesPerRow)',
    note: 'The guaranteed retention at the peak rate.',
  },
  'memory.fillsUp': step(
    'full memory evicts or refuses keys',
    '1',
    'either(ifGiven(memory.leastKept, 1), memory.refuses)',
  ),
  'memory.fits': {
    label: 'time to reach the memory limit',
    unit: 's',
    expression: 'when(memory.fillsUp, inbox.availableMemory / (inbox.insertsPerSecond * inbox.bytesPerRow))',
    note: 'How long the mean traffic takes to fill the available memory.',
  },
  'memory.evictsAfter': {
    label: 'mean age of evicted keys',
    unit: 's',
    expression:
      'memory.fits < window.requested * workload.peakFactor ? ifGiven(memory.leastKept, memory.fits) : absent',
    note: 'Absent if the whole window fits in memory at the peak rate.',
  },
  'window.byEviction': {
    label: 'window allowed by eviction',
    unit: 's',
    expression: 'memory.leastKept * memory.evictsAfter / workload.peakFactor',
    note: 'Sampling policies also evict some newer keys. Random policies can evict any key.',
  },
  'memory.refusedShare': {
    label: 'writes rejected at the memory limit',
    unit: 'share',
    expression: 'when(memory.refuses, positive(1 - memory.fits / window.requested))',
    note: 'Without eviction, a new key fits only after an old one expires.',
  },
  'window.byAge': step(
    'age at which keys expire',
    's',
    'either(window.withoutExpiry, when(memory.expiresKeys, window.configured))',
  ),
  'window.effective': {
    label: 'effective window',
    unit: 's',
    expression:
      'shortest(window.byAge, inbox.rowRetention, window.byCount, window.byGenerations, window.bySize, window.byEviction, producer.keyLifetime)',
    note: 'How long a key is guaranteed to be retained at the peak rate. It is the shortest of all store limits and the key lifetime of the sender.',
  },
  'window.meanByCount': step(
    'mean life of a key under the count limit',
    's',
    '(1 + either(memory.keptByClear, 1)) / 2 * inbox.countLimit / workload.throughput',
  ),
  'window.meanBySize': step(
    'mean life of a key under the size limit',
    's',
    'inbox.sizeLimit / (inbox.insertsPerSecond * inbox.bytesPerRow)',
  ),
  'window.mean': {
    label: 'mean window',
    unit: 's',
    expression:
      'shortest(window.byAge, inbox.rowRetention, window.meanByCount, (memory.generations - 0.5) * memory.period, window.meanBySize, memory.evictsAfter, producer.keyLifetime)',
    note: 'How long a key is retained on average, at the mean rate.',
  },
  'memory.expiresAfter': step(
    'age at which keys are removed',
    's',
    'either(when(inbox.isUncleaned, window.uncleaned), when(memory.expiresKeys, total(window.configured, inbox.lateness)))',
  ),
  'memory.keptFor': step(
    'time that a key is kept',
    's',
    'shortest(memory.expiresAfter, inbox.rowRetention, memory.generations * memory.period, memory.fits)',
  ),
  'memory.rows': {
    label: 'maximum keys retained',
    unit: 'row',
    expression:
      'shortest(inbox.insertsPerSecond * memory.keptFor, inbox.countLimit * rowPerMessage, inbox.sizeLimit / inbox.bytesPerRow)',
    note: 'The key count at the mean rate, with allowed lateness and all generations full.',
  },
  'memory.bytes': {
    label: 'maximum dedup store size',
    unit: 'B',
    expression: 'either(bloom.bytes, cuckoo.bytes, memory.rows * inbox.bytesPerRow)',
    note: 'The size of the retained keys, or of the filter, per replica.',
  },
  'memory.surest': {
    label: 'minimum key lifetime',
    unit: 's',
    expression:
      'either(window.byGenerations, memory.keptByClear * inbox.countLimit / workload.throughput, memory.leastKept * memory.evictsAfter)',
    note: 'The earliest age at which clearing, rotation or eviction removes a key, at the mean rate.',
  },
  'memory.longest': {
    label: 'maximum key lifetime',
    unit: 's',
    expression:
      'either(memory.generations * memory.period, window.ofCount, (2 - memory.leastKept) * memory.evictsAfter)',
    note: 'The age by which clearing, rotation or eviction has removed a key.',
  },
  'memory.clearedShare': step(
    'keys cleared before the longest delay',
    'share',
    'capped(positive(window.required - memory.surest) / (memory.longest - memory.surest))',
  ),
  'memory.evictedShare': step(
    'keys evicted before the longest delay',
    'share',
    '1 - exp(-window.required / memory.evictsAfter)',
  ),
  'memory.missedShare': {
    label: 'miss rate at the longest delay',
    unit: 'share',
    expression:
      'window.required > window.byAge ? 1 : memory.leastKept <= 0 ? memory.evictedShare : either(memory.clearedShare, window.required <= window.effective ? 0 : absent)',
    note: 'The probability that the key is gone when a duplicate arrives after the required window.',
  },
});
