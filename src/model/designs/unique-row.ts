import { findLaterCall } from '../delivery/effects.ts';
import { missesOnlyTimeouts } from '../delivery/unknown-delays.ts';
import { cite, step } from '../formula/figure.ts';
import { sections } from '../formula/sections.ts';
import type { QuantityPath } from '../inputs/index.ts';
import { choice, type DerivedInput, flag, type Profile, quantity } from '../inputs/profile.ts';
import type { Condition } from '../results/design.ts';
import { listDeclaredPaths } from '../schema/declared-table.ts';
import { sumOf } from '../schema/layout.ts';
import { keysAreSeparate, storeOf } from '../stores/index.ts';
import { countBytes } from '../tables/row-size-basis.ts';
import { nameKey, readColumns } from '../tables/stated-columns.ts';
import { because, businessKey, duplicateIsAcknowledged, supportsDesign, uniqueAtCommit, unless } from './condition.ts';
import { letsThrough } from './coverage.ts';
import { type Design, type DesignContext, type Rationale, describeInbox, describeOtherEffects } from './design.ts';
import { listClientSettings } from './log-conditions.ts';
import { memoizeContext } from './memoize-context.ts';

const keyPaths = ['inbox.key.type', 'inbox.key.columns', ...listDeclaredPaths('inbox')] as const;

const measureKey = (profile: Profile): number =>
  sumOf(nameKey(readColumns({ profile, section: 'inbox' }).key, 'key', 'key'), countBytes);

export const uniqueKeyInputs = {
  'uniqueKey.length': {
    label: 'length of the dedup key',
    unit: 'B/row',
    note: 'All that is counted for a key that gets no index of its own, as in a warehouse or as the id of a document.',
    from: keyPaths,
    value: measureKey,
  },
  'uniqueKey.keyBytes': {
    label: 'key length in the inserted row',
    unit: 'B/row',
    note: 'Absent unless the effect is an insert, and in a store where the dedup key becomes the id of the row.',
    from: ['effect.kind', 'inbox.store', ...keyPaths],
    value: (profile) =>
      choice(profile, 'effect.kind') === 'append' && storeOf(profile).rowId === undefined
        ? measureKey(profile)
        : Number.NaN,
  },
} as const satisfies Record<string, DerivedInput>;

/** What a unique key adds to the user's own table. */
export const uniqueKeyFigures = cite(sections.uniqueKey, {
  'uniqueKey.bytesPerRow': {
    label: 'unique key: bytes per row',
    unit: 'B/row',
    expression: 'uniqueKey.keyBytes + (uniqueKey.keyBytes + indexEntryOverhead) / randomIndexFill',
    note: 'The key column, and its entry in a B-tree with random keys.',
    isIntermediate: true,
  },
  'uniqueKey.rows': {
    label: 'rows with a dedup key',
    unit: 'row',
    expression: 'inbox.insertsPerSecond * either(inbox.rowRetention, oneYear)',
    note: 'Your own rows, if each stores its key. Without a row retention, one year is counted, as for a table without cleanup.',
    isIntermediate: true,
  },
  'uniqueKey.totalBytes': {
    label: 'unique key: size',
    unit: 'B',
    expression: 'uniqueKey.rows * uniqueKey.bytesPerRow',
    note: 'The column and its index in those rows.',
    isIntermediate: true,
  },
  'uniqueKey.monthBytes': {
    label: 'unique key: growth in 30 days',
    unit: 'B',
    expression: 'inbox.insertsPerSecond * 30 * oneDay * uniqueKey.bytesPerRow',
    note: 'The column and its index grow for as long as the rows are kept.',
  },
  'uniqueKey.bytes': {
    label: 'unique key: compared size',
    unit: 'B',
    expression: 'either(inbox.insertsPerSecond * inbox.rowRetention * uniqueKey.bytesPerRow, uniqueKey.monthBytes)',
    note: 'Only for the choice of design: the size for the stated row retention, or else the growth in 30 days.',
    isIntermediate: true,
  },
  'uniqueKey.isOnLog': step('the source has partitions', '1', 'either(ifGiven(source.partitions, 1), 0)'),
  'uniqueKey.smallBytes': step('size of a small unique key', 'B', 'shortest(inbox.small.bytes, smallUniqueKey)'),
  'uniqueKey.slowBytes': step(
    'size after 30 days of slow inserts',
    'B',
    'shortest(inbox.small.insertRate, smallUniqueKeyRate) * 30 * oneDay * uniqueKey.bytesPerRow',
  ),
  // On a log the rival is stored offsets, so the size of an inbox allows nothing.
  'uniqueKey.inboxBytes': step(
    'size of the inbox that it replaces',
    'B',
    'unless(uniqueKey.isOnLog, shortest(inbox.coveringBytes, inbox.plainBytes * usualWindow / window.requested))',
  ),
  'uniqueKey.limit': {
    label: 'unique key: largest size that is preferred to a dedup table',
    unit: 'B',
    expression:
      'ifGiven(uniqueKey.keyBytes, shortest(inbox.availableDisk, longest(uniqueKey.smallBytes, uniqueKey.slowBytes, uniqueKey.inboxBytes)))',
    note: 'The size limit, or 30 days at the insert limit, within the free disk. These limits are lower than those of a small inbox, because the keys never expire. A queue has no offsets to store, so there a larger inbox raises the limit, by at most its size for 7 d.',
    isIntermediate: true,
  },
});

/**
 * How long a row rejects duplicates: the shorter of the row retention and the sender's key lifetime, with the input
 * that sets it. Infinity if neither is set.
 */
export function findRowLifetime(profile: Profile): { readonly input: QuantityPath; readonly seconds: number } {
  const read = (path: QuantityPath): number => quantity(profile, path) ?? Infinity;
  const input =
    read('producer.keyLifetime') < read('inbox.rowRetention') ? 'producer.keyLifetime' : 'inbox.rowRetention';
  return { input, seconds: read(input) };
}

/**
 * The condition that rows are kept longer than any duplicate is delayed. A short lifetime fails it. A long one leaves
 * it unverified, because some delays are nearly always unknown.
 */
function rowsOutlastDuplicates({ profile, value }: DesignContext): Condition {
  const { input, seconds } = findRowLifetime(profile);
  const isShort = seconds < (value('window.required') ?? 0) && !missesOnlyTimeouts(value, seconds);
  return {
    id: 'rows-outlast-duplicates',
    step: 'correct',
    text: 'A row and its key last longer than the longest duplicate delay.',
    input,
    ...(profile.inputs.has(input)
      ? { limit: `No duplicate comes more than {${input}} late` }
      : {
          limit:
            'Keep the inserted rows for as long as a duplicate or a redrive can come, and for at least {window.default}',
          isAction: true,
        }),
    ...(isShort ? unless(`${because(input)}, and that delay is {window.required}`) : { holds: undefined }),
  };
}

function insertsOneRow({ profile }: DesignContext): Condition {
  const call = findLaterCall(profile);
  const text = `Each message inserts one row and changes no other`;
  return {
    id: 'effect-is-one-insert',
    text: `${text}.`,
    limit: `${text}. Otherwise, use an inbox table (--effect update${call === undefined ? '' : `,${call}`})`,
    holds: undefined,
  };
}

function explainUniqueRow(context: DesignContext): Rationale {
  const { profile } = context;
  return {
    reason: `It needs no table of ids and no job to clean it, but grows with your rows. An inbox table would stop growing, and would ${describeInbox(context)}.`,
    reasons: [
      'A duplicate finds its row already written, for as long as that row exists.',
      'The key and its index add {uniqueKey.bytesPerRow} to your table.',
      'It rejects {duplicates.total} as duplicates.',
    ],
    uncovered: [describeOtherEffects(profile), 'Duplicates that arrive after their row was deleted or archived.'],
  };
}

/** Whether the effect is an insert into a database that can enforce a unique key, and the profile keeps no keys elsewhere. */
export function insertsRow(context: Pick<DesignContext, 'profile'>): boolean {
  const { profile } = context;
  return (
    choice(profile, 'effect.kind') === 'append' &&
    flag(profile, 'effect.transactional') === true &&
    storeOf(profile).transactions &&
    !keysAreSeparate(profile) &&
    supportsDesign(context, 'effect', 'natural-idempotence') !== false
  );
}

export const uniqueRow: Design = {
  id: 'natural-idempotence',
  parts: ['unique-key'],
  key: 'uniqueRow',
  name: 'unique key on the inserted row',
  summary: 'The row that the handler inserts has the dedup key under a unique constraint, which rejects a duplicate.',
  passes: letsThrough({ producerRetry: 'none', upstreamResend: 'none', outboxRelay: 'none', redelivery: 'none' }),
  tables: [],
  hasUniqueRow: true,
  uncovered: "the handler's other calls, messages and counters",
  conditions: memoizeContext((context) => [
    insertsOneRow(context),
    rowsOutlastDuplicates(context),
    uniqueAtCommit(context),
    duplicateIsAcknowledged(context),
    ...listClientSettings(context, false, findRowLifetime(context.profile).seconds),
    businessKey(context),
  ]),
  drawback: () => 'Needs a dedup key in every inserted row.',
  explain: explainUniqueRow,
  crossings: () => [{ input: 'workload.throughput', larger: 'uniqueKey.bytes', smaller: 'uniqueKey.limit' }],
  combinesWhen: insertsRow,
};
