import { quantity } from '../inputs/profile.ts';
import { storeOf } from '../stores/index.ts';
import { isIntegerPair } from '../stores/key-order.ts';
import { hasFlatRowSize, rowSizeBasis, shapeOverridesRowSize, usesMeasuredSize } from '../tables/row-size-basis.ts';
import { readColumns } from '../tables/stated-columns.ts';
import { keepsKeysForever } from '../tables/uncleaned.ts';
import type { Rule, RuleContext } from './rule.ts';
import { modelNames, storeNameRules } from './store-name.ts';

/** If measured rows are more than this many times a fixed row size, the table stores more than keys. */
const maxRatioToFixedSize = 3;

/**
 * The corresponding ratio for a row size from a store model. It is lower, because a model is accurate to a few percent.
 */
const maxRatioToModel = 1.5;

/** The heap or the indexes are named as a likely cause if they measure more than this many times their estimate. */
const maxPartRatio = 1.5;

/**
 * If the measured and the planned row count differ by more than this factor, the table has a different dedup window.
 */
const rowCountTolerance = 1.25;

/** An excess of fewer bytes per row than this is more likely bloat than a stored payload. */
const smallestPayload = 64;

/** Templates with the likely causes of a row size far above the estimate. */
function listLikelyCauses({ profile, value }: RuleContext): readonly string[] {
  const likelyCauses: string[] = [];
  const rowCountRatio = computeRowCountRatio(value, quantity(profile, 'workload.throughput'));
  if ((value('measured.indexRatio') ?? 0) > maxPartRatio) {
    likelyCauses.push(
      'an unused or bloated index ({measured.indexBytesPerRow} measured, {inbox.indexBytesPerRow} estimated)',
    );
  }
  if ((value('measured.heapRatio') ?? 0) > maxPartRatio) {
    likelyCauses.push(
      rowCountRatio < 1 / rowCountTolerance || (value('measured.excessBytesPerRow') ?? 0) < smallestPayload
        ? 'table bloat, since there are fewer rows than the window implies ({measured.heapBytesPerRow} measured, {inbox.heapBytesPerRow} estimated)'
        : 'a stored payload of about {measured.excessBytesPerRow}, or bloat',
    );
  }
  if (likelyCauses.length === 0 && rowCountRatio < 1 / rowCountTolerance) {
    likelyCauses.push('bloat, since the row count implies only {inbox.impliedThroughput}');
  }
  return likelyCauses;
}

/** Measured rows ÷ planned rows; 1 if unknown. */
function computeRowCountRatio(value: RuleContext['value'], throughput: number | undefined): number {
  const impliedThroughput = value('inbox.impliedThroughput');
  return impliedThroughput === undefined || throughput === undefined ? 1 : impliedThroughput / throughput;
}

const measuredStoreRules: readonly Rule[] = [
  {
    id: 'store.row-far-above-model',
    level: 'warning',
    needsConsumer: true,
    when: `The measured row size is more than ${maxRatioToModel} times the store model's estimate, or ${maxRatioToFixedSize} times a fixed row size.`,
    check: (context) => {
      const { profile, value } = context;
      const usesStoreModel = storeOf(profile).model !== undefined && !hasFlatRowSize(profile);
      if ((value('measured.rowSizeRatio') ?? 0) <= (usesStoreModel ? maxRatioToModel : maxRatioToFixedSize))
        return undefined;
      const likelyCauses = listLikelyCauses(context);
      const causeSentence = likelyCauses.length === 0 ? '' : ` Likely cause: ${likelyCauses.join('; ')}.`;
      const estimate = usesMeasuredSize(profile) ? 'inbox.leanBytesPerRow' : 'inbox.bytesPerRow';
      return {
        message: `The measured row size of {measured.bytesPerRow} is {measured.rowSizeRatio} times the estimate of {${estimate}}.${causeSentence}`,
        figures: ['measured.bytesPerRow', estimate, 'measured.rowSizeRatio'],
        advice: 'Check for payloads stored in the row, bloat after large deletes, and unused indexes.',
      };
    },
  },
  {
    id: 'store.another-window',
    level: 'info',
    needsConsumer: true,
    when: 'The measured row count implies a different dedup window.',
    check: ({ profile, value }) => {
      if (keepsKeysForever(profile)) return undefined;
      const rowCountRatio = computeRowCountRatio(value, quantity(profile, 'workload.throughput'));
      if (
        value('measured.window') === undefined ||
        (rowCountRatio <= rowCountTolerance && rowCountRatio >= 1 / rowCountTolerance)
      )
        return undefined;
      return {
        message:
          'The measured row count implies a dedup window of {measured.window}, but the plan uses {window.requested}.',
        figures: ['measured.window', 'window.requested'],
        advice:
          rowCountRatio > 1
            ? 'Check whether cleanup is lagging or retention is longer than intended.'
            : 'Check whether the table is still filling or rows expire earlier than intended.',
      };
    },
  },
  {
    id: 'store.limit-exceeded',
    level: 'warning',
    needsConsumer: true,
    when: 'The measured size of the store exceeds its size limit.',
    applies: ({ value }) => (value('measured.spaceFactor') ?? 0) > 1,
    message:
      'The store uses {inbox.measured.bytes}, which is {measured.spaceFactor} times its limit of {inbox.sizeLimit}. Compaction temporarily keeps both old and new files.',
    figures: ['measured.spaceFactor'],
    advice: 'Set the limit to half of the disk, or reserve space for the largest compaction.',
  },
];

export const storeRules: readonly Rule[] = [
  ...storeNameRules,
  {
    id: 'store.shape-unused',
    level: 'info',
    needsConsumer: true,
    when: 'The profile describes the key or columns, but names no store with a size model.',
    applies: ({ profile }) =>
      storeOf(profile).model === undefined && shapeOverridesRowSize(profile) && !usesMeasuredSize(profile),
    message:
      'Without a store model, a row is taken to be its key and columns plus 90 B: {inbox.bytesPerRow}. Indexes and key order are not counted.',
    figures: ['inbox.bytesPerRow'],
    advice: `Set inbox.rowSize, or set inbox.store to one of ${modelNames}.`,
  },
  {
    id: 'store.size-calculated',
    level: 'info',
    needsConsumer: true,
    when: 'The row size is calculated from the documentation of the store, and was not measured.',
    check: ({ profile }) => {
      const { name, model } = storeOf(profile);
      if (model?.isCalculated !== true || rowSizeBasis(profile) !== 'modelled') return undefined;
      return {
        message: `Sizes on ${name} are calculated from its manual, not measured.`,
        figures: ['inbox.bytesPerRow'],
        advice: 'Check them on a filled table. Compression, row versioning and two-byte characters change the size.',
      };
    },
  },
  {
    id: 'store.interleaved-streams',
    level: 'warning',
    needsConsumer: true,
    when: 'Interleaved ascending sequences in one key column leave PostgreSQL index pages half full.',
    applies: ({ profile }) => {
      const streams = quantity(profile, 'inbox.key.streams') ?? 1;
      const leavesPagesHalfFull =
        storeOf(profile).id === 'postgres' &&
        streams > 1 &&
        profile.inputs.get('inbox.key.order')?.value !== 'random' &&
        !isIntegerPair(readColumns({ profile, section: 'inbox' }).key);
      return leavesPagesHalfFull;
    },
    message:
      'The key interleaves {inbox.key.streams} ascending sequences, so index pages are only {postgres.leafFill} full and the index takes {inbox.freshUniqueIndexBytesPerRow}. All but the rightmost sequence split pages in the middle and never refill the left half.',
    figures: ['postgres.leafFill', 'inbox.freshUniqueIndexBytesPerRow', 'integerKey.indexBytesPerRow'],
    advice:
      'Use two integer columns, such as the partition and offset (int, bigint). The index then takes {integerKey.indexBytesPerRow}. Together with the shorter row, this saves {integerKey.savedPerRow}, or {integerKey.saved} in total.',
  },
  {
    id: 'store.expiry-lag',
    level: 'info',
    needsConsumer: true,
    concerns: 'window',
    when: 'Expired rows remain visible until the store deletes them.',
    applies: ({ value }) => (value('inbox.expiryLag') ?? 0) > 0,
    message:
      'Expired items remain visible for about {inbox.expiryLag}. The table holds up to {inbox.peakRows}, of which {inbox.rows} are within the dedup window.',
    figures: ['inbox.expiryLag', 'inbox.peakRows', 'inbox.rows'],
    advice: 'Make the put conditional on the key being absent or expired, and size storage for {inbox.peakRows}.',
  },
  {
    id: 'bloom.loses-messages',
    level: 'warning',
    needsConsumer: true,
    when: 'A Bloom or cuckoo filter is the only duplicate check.',
    risk: 'false-positives',
    check: ({ value }) => {
      const kind = value('bloom.lostPerDay') === undefined ? 'cuckoo' : 'bloom';
      return (value(`${kind}.lostPerDay`) ?? 0) > 0
        ? {
            message: `A ${kind === 'bloom' ? 'Bloom' : 'cuckoo'} filter of {${kind}.bytes} has a false positive rate of {${kind}.errorRate}, so up to {${kind}.lostPerDay} are wrongly dropped as duplicates.`,
            figures: [`${kind}.bytes`, `${kind}.errorRate`, `${kind}.lostPerDay`],
            advice: 'Use the filter only to avoid lookups, and confirm every match in an exact dedup store.',
          }
        : undefined;
    },
  },
  ...measuredStoreRules,
];
