import { lacksCleanup, type LibraryTable } from '../inputs/library.ts';
import { readOptionalChoice, findOwningLibrary, type Profile, quantity, type TableSection } from '../inputs/profile.ts';

type Fields = Readonly<Record<string, string>>;

const fold = (name = ''): string => name.toLowerCase().replaceAll('_', '');

/** A database or a naming convention can change the case and the underscores of a library's names. */
export const isSameName = (one: string | undefined, other: string | undefined): boolean => fold(one) === fold(other);

/** Whether the columns come from the record of a library, and not from the user's own table. */
export const hasLibraryLayout = ({ inputs }: Profile, section: TableSection): boolean =>
  inputs.get(`${section}.table.columns`)?.origin.kind === 'system';

/** What a library stores in a column, which no definition of the table shows. */
export function describeContent(profile: Profile, section: TableSection, name: string | undefined): Fields {
  const table = findOwningLibrary(profile, section)?.table;
  const known = table?.columns.find((column) => isSameName(column['name'], name));
  const size = known && isSameName(name, table?.body) ? quantity(profile, 'source.messageSize') : undefined;
  return { ...known, ...(size !== undefined && { length: String(Math.round(size)) }) };
}

export const hasAgeColumn = ({ age }: LibraryTable, columns: readonly Fields[]): boolean =>
  columns.some(({ name }) => isSameName(name, age.column));

export const hasAgeIndex = ({ age }: LibraryTable, indexes: readonly Fields[]): boolean =>
  indexes.some(({ kind, columns }) => kind !== 'hash' && isSameName(columns?.split(',')[0], age.column));

/** The index on the age of a row, and its column. They come with a cleanup job of the user's, or with stated indexes. */
export function listAdditions(
  profile: Profile,
  section: TableSection,
): Record<'columns' | 'indexes', readonly Fields[]> {
  const library = hasLibraryLayout(profile, section) ? findOwningLibrary(profile, section) : undefined;
  const table = library?.table;
  const hasJob =
    library !== undefined && lacksCleanup(library) && readOptionalChoice(profile, 'practices.expiry') !== 'none';
  if (table === undefined || hasAgeIndex(table, table.indexes) || !(hasJob || profile.inputs.has(`${section}.indexes`)))
    return { columns: [], indexes: [] };
  const { column: name } = table.age;
  return {
    columns: hasAgeColumn(table, table.columns) ? [] : [{ name, type: 'timestamptz' }],
    indexes: [{ columns: name }],
  };
}
