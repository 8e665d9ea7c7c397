import { memoizeBy } from '../inputs/memoize.ts';
import { isOpen, precedenceOf, type Profile, quantity, type TableSection } from '../inputs/profile.ts';
import { contentLength, type Layout, type LayoutColumn, sumOf } from '../schema/layout.ts';
import { isVariable } from '../schema/sql-types.ts';
import { storeOf } from '../stores/index.ts';

/** The smallest table whose measured size is used. Below it, empty pages and reserved extents outweigh the rows. */
const leastMeasuredBytes = 10e6;

/**
 * Whether the row size is computed from `inbox.measured`. A row size from a flag or the API overrides a measurement
 * from a file, because the user is then asking what a table with other rows would need.
 */
export function usesMeasuredSize(profile: Profile): boolean {
  const isOverride = (path: string): boolean =>
    ['flag', 'program'].includes(profile.inputs.get(path)?.origin.kind ?? '');
  if (isOverride('inbox.rowSize') && !isOverride('inbox.measured.bytes')) return false;
  return (
    profile.inputs.has('inbox.measured.rows') && (quantity(profile, 'inbox.measured.bytes') ?? 0) >= leastMeasuredBytes
  );
}

/** Where `inbox.bytesPerRow` comes from. A row size from a preset or the default is an assumption. */
export function rowSizeBasis(profile: Profile): 'measured' | 'stated' | 'modelled' | 'assumed' {
  if (usesMeasuredSize(profile)) return 'measured';
  if (storeOf(profile).model !== undefined && !hasFlatRowSize(profile)) return 'modelled';
  const origin = profile.inputs.get('inbox.rowSize')?.origin;
  if (origin?.kind === 'file' && origin.measured !== undefined) return 'measured';
  return origin === undefined || ['default', 'preset', 'system'].includes(origin.kind) ? 'assumed' : 'stated';
}

/** The inputs, under `inbox.` or `outbox.`, that describe the shape of a table: its key, columns and indexes. */
const shapeKeys = [
  'key.type',
  'key.length',
  'key.columns',
  'key.order',
  'key.groups',
  'columns',
  'responseSize',
  'indexes',
  'table.columns',
];

const listPaths = (section: TableSection): { readonly rowSize: string; readonly shape: readonly string[] } => ({
  rowSize: `${section}.rowSize`,
  shape: shapeKeys.map((key) => `${section}.${key}`),
});

/** Built once, because every evaluation reads these paths for each table. */
const paths = { inbox: listPaths('inbox'), outbox: listPaths('outbox') };

export const shapePaths: readonly string[] = [...paths.inbox.shape, ...paths.outbox.shape];

/** Whether key, columns or indexes come from a more specific source than the row size, such as a file over a preset. */
export function shapeOverridesRowSize(profile: Profile, table: TableSection = 'inbox'): boolean {
  const weight = precedenceOf(profile, paths[table].rowSize);
  return paths[table].shape.some((path) => precedenceOf(profile, path) > weight);
}

/** Whether a stated row size is used instead of the model of the store. */
export const hasFlatRowSize = (profile: Profile, table: TableSection = 'inbox'): boolean => isFlat(profile, table);

const isFlat = memoizeBy(
  (profile, table: TableSection) => !isOpen(profile, paths[table].rowSize) && !shapeOverridesRowSize(profile, table),
);

/** What the default row size of 120 B leaves for a header, a timestamp and an index entry next to a key of 30 B. */
const usualOverhead = 90;

export const countBytes = (column: LayoutColumn): number =>
  isVariable(column) ? contentLength(column) : column.type === 'uuid' ? 16 : 8;

/** The smallest plausible row size in bytes: the key and the extra columns, plus `usualOverhead`. */
export function findLeastRowSize({ columns }: Layout): number {
  const declared = columns.filter(({ use }) => use === 'key' || use === 'extra');
  return usualOverhead + sumOf(declared, countBytes);
}
