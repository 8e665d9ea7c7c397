// Infers the dedup key of a user's table from its column names and indexes.
import { isNamedLike } from './column-names.ts';
import { type DeclaredTable, isUnique, type TableColumn, type TableIndex } from './shape.ts';

/** Whether a column holds the time of the insert, which differs for a duplicate. */
export const isArrivalTime = (column: TableColumn): boolean =>
  column.default === 'clock' || isNamedLike('arrival', column);

/** The offset column of an index that identifies a record by its place in a log. */
export const findPosition = ({ columns }: TableIndex): TableColumn | undefined =>
  columns.some((column) => isNamedLike('partition', column))
    ? columns.find((column) => isNamedLike('position', column))
    : undefined;

/**
 * Finds the column that identifies a message, and the unique index that best rejects its duplicates. `nullableParts`
 * are the columns of that index in which a NULL lets a duplicate through.
 * @param keyName the name of the key column, if the user stated one
 */
export function findMessageKey(
  columns: readonly TableColumn[],
  indexes: readonly TableIndex[],
  keyName: unknown,
): Pick<DeclaredTable, 'key' | 'keyIndex' | 'nullableParts'> {
  // A natural column gets its value from the message, not from the database. A column with a generated default still
  // counts if it is the stated key or is named like one (message_id), because the insert probably overrides the
  // default.
  const isNatural = (column: TableColumn): boolean =>
    column.values !== 'sequence' &&
    (column.default !== 'generated' || column.name === keyName || isNamedLike('key', column));
  // An index that contains a generated id accepts every duplicate, so it is left out.
  const constraints = indexes
    .filter((index) => isUnique(index) && index.columns.every(isNatural))
    .toSorted((a, b) => Number(a.kind === 'primary') - Number(b.kind === 'primary'));
  const key = columns.find(({ name }) => name === keyName) ?? inferKey(columns.filter(isNatural), constraints);
  const candidates = constraints.filter((index) => index.columns.some(({ name }) => name === key?.name));
  const listNullable = (index: TableIndex): readonly TableColumn[] =>
    index.columns.filter(
      ({ name, nulls }) =>
        nulls !== undefined &&
        // A NULL in the key itself is not a flaw of the index: no table can deduplicate a message without a key.
        name !== key?.name &&
        !index.equalNulls.some((column) => column.name === name) &&
        !candidates.some(
          (other) => other.where === `${name} IS NULL` && other.columns.every((column) => column.name !== name),
        ),
    );
  // An arrival time in the index lets every duplicate through, so it outweighs a WHERE clause and nullable columns
  // together.
  const weighFlaws = (index: TableIndex): number =>
    3 * Number(index.columns.some(isArrivalTime)) +
    Number(index.where !== undefined) +
    Number(listNullable(index).length > 0);
  const [keyIndex] = candidates.toSorted(
    (a, b) => weighFlaws(a) - weighFlaws(b) || a.columns.length - b.columns.length,
  );
  return { key, keyIndex, nullableParts: keyIndex === undefined ? [] : listNullable(keyIndex) };
}

/**
 * Guesses the key column, trying the strongest evidence first. `key` matches names such as message_id, `externalKey`
 * those such as stripe_event_id, and `identifier` those such as order_id.
 */
function inferKey(natural: readonly TableColumn[], constraints: readonly TableIndex[]): TableColumn | undefined {
  const constrained = constraints
    .flatMap((index) => index.columns.toReversed())
    .filter((column) => !column.sqlType.isTime && column.default !== 'clock');
  const named = (meaning: Parameters<typeof isNamedLike>[0], among: readonly TableColumn[]): TableColumn | undefined =>
    among.find((column) => isNamedLike(meaning, column));
  // A column that is only called "key" may be the Kafka record key, which many messages share, so it is tried later.
  const specific = natural.filter(({ name }) => name.toLowerCase() !== 'key');
  return (
    named('key', constrained) ??
    constraints.flatMap((index) => findPosition(index) ?? [])[0] ??
    named('key', specific) ??
    named('externalKey', constrained) ??
    named('key', natural) ??
    constrained.find(({ values }) => values !== 'few') ??
    constrained[0] ??
    named('externalKey', natural) ??
    named('identifier', natural)
  );
}
