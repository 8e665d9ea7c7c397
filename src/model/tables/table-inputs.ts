// Derives the numbers that the size and load formulas need from a table's declaration, such as its updates per row. The
// `table.*` names are resolved to separate ids for each table. A section is the part of the profile that describes the
// table: `inbox` or `outbox`.
import { effectPaths } from '../delivery/effects.ts';
import { markedBy, publishesOnly } from '../delivery/relay.ts';
import { isInputPath } from '../inputs/ids.ts';
import type { InputPath } from '../inputs/index.ts';
import type { Library } from '../inputs/library.ts';
import { memoize } from '../inputs/memoize.ts';
import {
  choice,
  readOptionalChoice,
  type DerivedInput,
  findOwningLibrary,
  type Profile,
  quantity,
} from '../inputs/profile.ts';
import { findInsertOrder, listDeclaredPaths } from '../schema/declared-table.ts';
import { findCleanupIndex, findSizedShape } from '../schema/layout.ts';
import { storeOf, stores, writeJoinsCompletion } from '../stores/index.ts';
import { findClusteredIndex } from '../stores/mysql-layout.ts';
import { findUniqueIndex } from '../stores/postgres-layout.ts';
import type { LayoutInput, SizeModel } from '../stores/store.ts';
import { isOutbox } from '../stores/store.ts';
import { countShards } from './load-settings.ts';
import { findLeastRowSize, hasFlatRowSize } from './row-size-basis.ts';
import { labelFor, resolveName } from './scope.ts';
import { addsNoCommit, placeTable, sectionOf, stepWrites, type TableContext, type TableSpec } from './table.ts';
import { uncleanedPaths } from './uncleaned.ts';

interface TableInput extends Omit<DerivedInput, 'from' | 'value'> {
  /** Inputs that `value` reads besides the common ones, relative to the section: `rowSize` for `inbox.rowSize`. */
  readonly keys?: readonly string[];
  /** Like `keys`, but as full input paths. */
  readonly paths?: readonly InputPath[];
  readonly value: (context: TableContext, table: TableSpec) => number;
}

/** The store's row size model. Undefined if a stated row size is used instead. */
const findUsedModel = ({ profile, store, section }: TableContext, { role }: TableSpec): SizeModel | undefined =>
  role !== 'consumer-outbox' && hasFlatRowSize(profile, section) ? undefined : store.model;

/**
 * The updates and extra commits per message of the library that owns the table, if any, adjusted for the profile. An
 * outbox that deletes published rows saves the update that would mark them. A dedup key that is written outside the
 * effect's transaction needs at least one commit of its own.
 */
function findLibraryWrites({ profile, section }: TableContext, { role }: TableSpec): Library['writes'] | undefined {
  const writes =
    role === 'offsets' || role === 'consumer-outbox' ? undefined : findOwningLibrary(profile, section)?.writes;
  if (writes === undefined) return undefined;
  if (section === 'outbox') return { ...writes, updates: writes.updates - Number(markedBy(profile) === 'delete') };
  const isApart = (readOptionalChoice(profile, 'practices.marker') ?? 'same-transaction') !== 'same-transaction';
  return { ...writes, ownCommits: Math.max(writes.ownCommits, Number(isApart)) };
}

const tableInputs: Readonly<Record<string, TableInput>> = {
  'table.updatesPerRow': {
    label: 'updates per row',
    unit: '1',
    note: 'The number of steps that update the row, or the updates of the library that owns the table.',
    paths: ['library'],
    value: (context, table) =>
      findLibraryWrites(context, table)?.updates ??
      context.steps.filter((step) => stepWrites[step] === 'update').length,
  },
  'table.ownCommits': {
    label: 'commits of its own per batch',
    unit: '1',
    note: "0 if its writes join the effect's transaction, otherwise one for each step. A completion that commits with a later write is not counted.",
    paths: [...effectPaths, 'effect.transactional', 'practices.marker'],
    value: (context, table) =>
      findLibraryWrites(context, table)?.ownCommits ??
      (isOutbox(table.role) || addsNoCommit(context.profile, table)
        ? 0
        : context.steps.length - Number(writeJoinsCompletion(context.profile))),
  },
  'table.shards': {
    label: 'shards',
    unit: '1',
    note: 'provision.shards, or 1. The outbox that feeds a consumer is in another database, which is not sharded.',
    paths: ['provision.shards', 'effect.kind'],
    value: ({ profile, section }) => countShards(profile, section),
  },
  'table.walLimit': {
    label: 'log size that forces a checkpoint, over all shards',
    unit: 'B',
    note: 'inbox.maxWalSize times the shards. Absent if it is not set.',
    paths: ['inbox.maxWalSize', 'provision.shards', 'effect.kind'],
    value: ({ profile, section }) =>
      (section === 'inbox' || publishesOnly(profile)
        ? (quantity(profile, 'inbox.maxWalSize') ?? Number.NaN)
        : Number.NaN) * countShards(profile),
  },
  'table.deletesRows': {
    label: 'rows are deleted',
    unit: '1',
    note: '1 if rows are deleted, 0 with partitions or TTL.',
    value: ({ cleanup }) => Number(cleanup === 'delete'),
  },
  'table.expires': {
    label: 'rows expire by TTL',
    unit: '1',
    note: '1 if the store expires the rows, otherwise 0.',
    value: ({ cleanup }) => Number(cleanup === 'ttl'),
  },
  'table.ttlLag': {
    label: 'TTL lag',
    unit: 's',
    note: 'inbox.retention.expiryLag, or the typical time that the store takes to remove an expired row. Absent without a TTL.',
    keys: ['retention.expiryLag'],
    value: ({ profile, section, store, cleanup }) => {
      const stated = section === 'inbox' ? quantity(profile, 'inbox.retention.expiryLag') : undefined;
      return cleanup === 'ttl' ? (stated ?? store.ttl?.lag ?? 0) : Number.NaN;
    },
  },
  'table.droppedPartition': {
    label: 'partition length',
    unit: 's',
    note: 'As stated, or the longest of 1 d, 1 h, 10 min and 1 min that fits three times in the window. Absent without partitions.',
    value: (context) => context.partitionLength,
  },
  'table.waitsForVacuum': {
    label: 'dead rows wait for autovacuum',
    unit: '1',
    note: '0 with a vacuum after each batch, otherwise 1.',
    keys: ['retention.vacuum'],
    value: ({ profile, section }) => Number(choice(profile, `${section}.retention.vacuum`) !== 'after-batch'),
  },
  'table.vacuumLag': {
    label: 'dead row fraction that triggers a vacuum',
    unit: 'share',
    note: 'The vacuum scale factor, or 0 with a vacuum after each batch.',
    keys: ['retention.vacuum', 'retention.vacuumScaleFactor'],
    value: ({ profile, section }) => quantity(profile, `${section}.retention.vacuumScaleFactor`) ?? 0,
  },
  'table.rowSizeIncludesExpired': {
    label: 'the row size includes expired rows',
    unit: '1',
    note: '1 if the store model spreads the rows that await deletion over the live rows, otherwise 0.',
    keys: ['rowSize', 'key.length', 'key.groups', 'responseSize'],
    value: (context, table) => {
      const modelled = findUsedModel(context, table)?.figures['table.dueShare'];
      return Number(context.cleanup === 'delete' && modelled !== undefined && !table.figures?.['table.dueShare']);
    },
  },
  'table.spaceFactor': {
    label: 'space needed ÷ data',
    unit: '1',
    note: 'Room for a rehash in Redis or a compaction in RocksDB. It is 1 for other stores and for a stated row size.',
    keys: ['rowSize', 'key.length', 'key.groups', 'responseSize'],
    value: (context, table) => findUsedModel(context, table)?.spaceFactor ?? 1,
  },
};

const layoutInputs: Readonly<Record<string, LayoutInput>> = {
  'table.hasRandomKeys': {
    label: 'keys arrive in random order',
    unit: '1',
    note: '1 if inserts land on random pages of the unique or clustered index, otherwise 0.',
    value: (layout, profile, section) => {
      const find = storeOf(profile, section).isClustered ? findClusteredIndex : findUniqueIndex;
      return Number(findInsertOrder(find(findSizedShape(layout))?.columns ?? []) === 'random');
    },
  },
  'table.leastRowSize': {
    label: 'least row size for the declared columns',
    unit: 'B/row',
    note: 'The key and the extra columns, plus 90 B.',
    value: findLeastRowSize,
  },
  'table.lacksTimeIndex': {
    label: 'cleanup needs its own index',
    unit: '1',
    note: '1 if rows are deleted and the profile declares no timestamp index, otherwise 0.',
    value: (layout) => Number(findCleanupIndex(layout) !== undefined),
  },
  ...Object.fromEntries(stores.flatMap(({ model }) => Object.entries(model?.derived ?? {}))),
};

/** The numbers that the formulas read from the declaration of a table, by id. */
export function listTableInputs(table: TableSpec): readonly (readonly [string, DerivedInput])[] {
  const section = sectionOf(table);
  const toPaths = (keys: readonly string[] = []): InputPath[] =>
    keys.map((key) => `${section}.${key}`).filter(isInputPath);
  const own = [...toPaths(['store', 'retention.kind']), ...uncleanedPaths, ...table.from];
  const layoutKeys = toPaths(['key.type', 'key.columns', 'key.groups', 'columns', 'responseSize', 'indexes']);
  const ofLayout = [...own, ...layoutKeys, ...listDeclaredPaths(section), 'workload.handlers' as const];
  const layOut = memoize((profile) => table.layOut(placeTable(profile, table)));
  const inputs: [string, DerivedInput][] = [];
  const add = (name: string, { label, unit, note, from, value }: DerivedInput): void =>
    void inputs.push([
      resolveName(table, name),
      { label: labelFor(table, label), unit, note, from, through: table.partitionLength, value },
    ]);
  for (const [name, input] of Object.entries(tableInputs)) {
    const value = (profile: Profile): number => input.value(placeTable(profile, table), table);
    if (!table.figures?.[name])
      add(name, { from: [...own, ...toPaths(input.keys), ...(input.paths ?? [])], ...input, value });
  }
  for (const [name, input] of Object.entries(layoutInputs)) {
    add(name, {
      from: ofLayout,
      ...input,
      value: (profile) => input.value(layOut(profile), profile, section),
    });
  }
  return inputs;
}
