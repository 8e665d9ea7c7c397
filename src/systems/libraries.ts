import { libraries } from '../generated/libraries.ts';
import type { Library } from '../model/inputs.ts';

export { libraries };

const fold = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[^a-z\d]/g, '');

/** Finds a library by its id or name, in any spelling. */
export const findLibrary = (name: string | undefined): Library | undefined =>
  name === undefined ? undefined : libraries.find((each) => [each.id, each.name].map(fold).includes(fold(name)));

/** Other releases add or lack a few columns. */
const leastSharedColumns = 0.75;

/**
 * The library that creates a table like this. Under another name, it must have exactly the library's columns.
 * @param name may have a schema or a prefix
 */
export function recognizeTable(name: string, columns: readonly string[]): Library | undefined {
  const found = new Set(columns.map(fold));
  return libraries.find(({ table }) => {
    if (table === undefined) return false;
    const shared = table.columns.filter((column) => found.has(fold(column['name'] ?? ''))).length;
    return fold(name).endsWith(fold(table.name))
      ? shared >= leastSharedColumns * table.columns.length
      : shared === table.columns.length && shared === found.size;
  });
}
