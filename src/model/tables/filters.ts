import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';

/**
 * Builds the formula for the messages lost per day to false positives. Keys expire by rotating filters, one per period
 * (a generation). A lookup queries all of them, so their error rates add up.
 */
const expressLostPerDay = (errorRate: string): string =>
  `capped(either(memory.generations, 1) * ${errorRate}) * traffic.perDay`;

/** Formulas for Bloom and cuckoo filters, which are small but mistake some new messages for duplicates. */
export const filters = cite(sections.filters, {
  'bloom.bitsPerItem': {
    label: 'Bloom filter bits per key',
    unit: '1',
    expression: '-log(inbox.bloom.errorRate) / (ln2 * ln2)',
    note: 'Independent of the key length.',
  },
  'bloom.hashFunctions': {
    label: 'Bloom filter hash functions',
    unit: '1',
    expression: 'either(inbox.bloom.hashes, ceil(-log2(inbox.bloom.errorRate)))',
    note: 'The number of bits that each insert sets and each lookup reads.',
  },
  'bloom.items': {
    label: 'keys per Bloom filter',
    unit: 'row',
    expression: 'ifGiven(inbox.bloom.bytes, either(inbox.rowsToday, memory.rows / either(memory.generations, 1)))',
    note: 'The current key count, or the keys of one window or generation.',
  },
  'bloom.setShare': step(
    'fraction of bits that are set',
    'share',
    '1 - exp(-bloom.hashFunctions * bloom.items * bitBytes / inbox.bloom.bytes)',
  ),
  'bloom.errorRate': {
    label: 'Bloom filter false positive rate',
    unit: 'share',
    expression: 'either(exp(bloom.hashFunctions * log(bloom.setShare)), inbox.bloom.errorRate)',
    note: 'The fraction of new messages mistaken for duplicates. It rises with the number of keys.',
  },
  'bloom.bytes': {
    label: 'Bloom filter size',
    unit: 'B',
    expression: 'either(either(memory.generations, 1) * inbox.bloom.bytes, memory.rows * bloom.bitsPerItem * bitBytes)',
    note: 'Covers all retained keys. Keys cannot be removed, so expiry needs one filter per period.',
  },
  'bloom.lostPerDay': {
    label: 'messages lost to Bloom filter false positives',
    unit: 'msg/day',
    expression: expressLostPerDay('bloom.errorRate'),
    note: 'New messages that a full filter reports as seen. They are never processed.',
  },
  'cuckoo.errorRate': {
    label: 'cuckoo filter false positive rate',
    unit: 'share',
    expression: 'capped(8 * exp(-ln2 * inbox.cuckoo.fingerprint))',
    note: 'An upper bound for two buckets of four fingerprints.',
  },
  'cuckoo.bytes': {
    label: 'cuckoo filter size',
    unit: 'B',
    expression: 'memory.rows * inbox.cuckoo.fingerprint * bitBytes / cuckooFill',
    note: 'Covers all retained keys at a load factor of 95%.',
  },
  'cuckoo.lostPerDay': {
    label: 'messages lost to cuckoo filter false positives',
    unit: 'msg/day',
    expression: expressLostPerDay('cuckoo.errorRate'),
    note: 'New messages that the filter reports as seen. They are never processed.',
  },
  'observed.falsePositiveRatio': {
    label: 'observed ÷ expected false positives',
    unit: '1',
    expression:
      'observed.falsePositives / observed.unique / capped(either(memory.generations, 1) * either(bloom.errorRate, cuckoo.errorRate))',
    note: 'A ratio well above 1 suggests an overfilled filter or correlated hash functions.',
  },
});
