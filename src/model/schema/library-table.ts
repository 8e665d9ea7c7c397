// Describes the inbox or outbox table that a messaging library creates, from the built-in catalogue of libraries.
import { lacksCleanup, type LibraryTable } from '../inputs/library.ts';
import { readOptionalChoice, findOwningLibrary, type Profile, quantity, type TableSection } from '../inputs/profile.ts';

type Fields = Readonly<Record<string, string>>;

const fold = (name = ''): string => name.toLowerCase().replaceAll('_', '');

/** A database or a naming convention can change the case and the underscores of a library's names. */
export const isSameName = (one: string | undefined, other: string | undefined): boolean => fold(one) === fold(other);

/** Whether the columns come from the catalogue entry of a library, and not from the user's own table definition. */
export const hasLibraryLayout = ({ inputs }: Profile, section: TableSection): boolean =>
  inputs.get(`${section}.table.columns`)?.origin.kind === 'system';

/**
 * The catalogue's facts about a column of a library's table, such as the length of its content, which a table
 * definition does not show. The column that holds the message takes its length from `source.messageSize`.
 */
export function describeContent(profile: Profile, section: TableSection, name: string | undefined): Fields {
  const table = findOwningLibrary(profile, section)?.table;
  const known = table?.columns.find((column) => isSameName(column['name'], name));
  const size = known && isSameName(name, table?.body) ? quantity(profile, 'source.messageSize') : undefined;
  return { ...known, ...(size !== undefined && { length: String(Math.round(size)) }) };
}

/** Whether the columns include the age column: the timestamp by which a cleanup job finds old rows. */
export const hasAgeColumn = ({ age }: LibraryTable, columns: readonly Fields[]): boolean =>
  columns.some(({ name }) => isSameName(name, age.column));

export const hasAgeIndex = ({ age }: LibraryTable, indexes: readonly Fields[]): boolean =>
  indexes.some(({ kind, columns }) => kind !== 'hash' && isSameName(columns?.split(',')[0], age.column));

/**
 * What to add to a library's table that has no index on its age column: that index, and the column if it is missing.
 * They are added only if the user has to run the cleanup job, or if the profile states indexes.
 */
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
