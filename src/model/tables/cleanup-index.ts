import { lacksCleanup } from '../inputs/library.ts';
import {
  readOptionalChoice,
  type DerivedInput,
  findOwningLibrary,
  type Profile,
  quantity,
  type TableSection,
} from '../inputs/profile.ts';
import { isNamedLike } from '../schema/column-names.ts';
import { type Fields, findDeclaredTable, listRecords } from '../schema/declared-table.ts';
import { isSameName } from '../schema/library-table.ts';
import type { DeclaredTable, TableColumn } from '../schema/shape.ts';
import { storeOf } from '../stores/index.ts';
import { isUncleaned, keepsKeysForever } from './uncleaned.ts';

/** An index on a time column that cleanup needs and a table lacks. */
interface MissingIndex {
  /** The column to index. Undefined if the table has no time column either. */
  readonly time: TableColumn | undefined;
}

const isTime = (column: TableColumn): boolean =>
  column.sqlType.isTime ||
  (column.type === 'bigint' && (isNamedLike('arrival', column) || /expir|time/i.test(column.name)));

/** The index that a table lacks for deleting rows by age. */
export function findMissingIndex(
  profile: Profile,
  section: TableSection,
  { columns, indexes, arrival }: DeclaredTable,
): MissingIndex | undefined {
  if (readOptionalChoice(profile, `${section}.retention.kind`) === 'drop-partitions') return undefined;
  const leading = indexes
    .filter(({ kind, rows }) => kind !== 'hash' && rows > 0)
    .flatMap((index) => index.columns.find((column) => isTime(column) || column.values !== 'few') ?? []);
  const owner = findOwningLibrary(profile, section);
  const known = (owner ?? profile.likelyLibrary)?.table;
  const age = columns.find(({ name }) => isSameName(name, known?.age.column));
  // A library's own cleanup filters on one column, whereas the user's job can use any time.
  const isPrescribed = age !== undefined && owner !== undefined && !lacksCleanup(owner);
  if (isPrescribed ? leading.includes(age) : leading.some(isTime)) return undefined;
  return { time: age ?? arrival ?? columns.find(isTime) };
}

/**
 * The index to create along with a new cleanup job, if the table lacks one and the store has no TTL. Both the advice
 * text and the corrected plan use this function, so that they agree.
 */
export function findJobIndex(profile: Profile, section: TableSection): MissingIndex | undefined {
  const table = storeOf(profile, section).ttl === undefined ? findDeclaredTable(profile, section) : undefined;
  return table && findMissingIndex(profile, section, table);
}

function append(profile: Profile, section: TableSection, part: 'columns' | 'indexes', record: Fields): Profile {
  const path = `${section}.table.${part}` as const;
  const given = profile.inputs.get(path);
  const value = [...listRecords(given?.value), record];
  // Keep the origin of the list. It decides whether the declared columns and indexes override a stated row size, and
  // whether the table counts as a library's.
  const origin = given?.origin ?? { kind: 'program' };
  const inputs = new Map(profile.inputs).set(path, { path, value, written: JSON.stringify(value), origin });
  return { ...profile, inputs };
}

function addIndex(profile: Profile, section: TableSection): Profile {
  const missing = findJobIndex(profile, section);
  if (missing === undefined) return profile;
  const name = missing.time?.name ?? findOwningLibrary(profile, section)?.table?.age.column ?? 'cleanup_time';
  const timed = missing.time ? profile : append(profile, section, 'columns', { name, type: 'timestamptz' });
  return append(timed, section, 'indexes', { columns: name });
}

/** Adds the missing index to each declared table that has gained a cleanup job. */
export function addJobIndexes(before: Profile, after: Profile): Profile {
  const profile = keepsKeysForever(before) && !keepsKeysForever(after) ? addIndex(after, 'inbox') : after;
  const hasOutboxJob = !isUncleaned(after, 'outbox') && quantity(after, 'outbox.rowRetention') !== undefined;
  return isUncleaned(before, 'outbox') && hasOutboxJob ? addIndex(profile, 'outbox') : profile;
}

export const cleanupIndexInputs = {
  'measured.addedBytesPerRow': {
    label: 'bytes per row that a fix adds to the measured table',
    unit: 'B/row',
    note: 'The index of a new cleanup job, and its column if that is new. It is 0 before the fix.',
    from: ['inbox.table.indexes'],
    value: ({ addedBytesPerRow = 0 }) => addedBytesPerRow,
  },
} as const satisfies Record<string, DerivedInput>;
