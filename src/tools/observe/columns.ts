import { quoteForShell } from '../../errors/shell-word.ts';
import type { Fault } from '../../errors/input-error.ts';
import { findClosestMatch } from '../../units/index.ts';
import type { Condition } from './row-filter.ts';

export const dateOrders = ['dmy', 'mdy', 'ymd'] as const;
export type DateOrder = (typeof dateOrders)[number];

/** The columns of an event log, as given on the command line. */
export interface Columns {
  /** Several columns form a composite key. */
  readonly key: readonly string[];
  /** One column, or a date column and a time column. */
  readonly time: readonly string[];
  /** The order of day, month and year in dates such as 03/05/2026, if it is stated. */
  readonly dateOrder?: DateOrder | undefined;
  /** A redelivery has the same partition and offset as the original. */
  readonly position?: { readonly partition: string; readonly offset: string };
  /** Selects the records that are deliveries. */
  readonly where?: readonly Condition[];
}

/** A column or dotted path, with the flag that requested it. The path is empty if the flag was not set. */
export interface RequestedField {
  readonly flag: 'key' | 'time' | 'partition' | 'offset' | 'where';
  readonly path: string;
}

/** Splits `a,b` into two columns, unless a column has exactly that name. */
export function splitColumnLists(columns: Columns, known: readonly string[] = []): Columns {
  const split = (list: string): string[] =>
    known.includes(list) ? [list] : list.split(',').map((name) => name.trim());
  return { ...columns, key: [...new Set(columns.key.flatMap(split))], time: [...new Set(columns.time.flatMap(split))] };
}

export function listFields(columns: Columns, known: readonly string[]): readonly RequestedField[] {
  const { key, time, position, where = [] } = splitColumnLists(columns, known);
  const list = (flag: RequestedField['flag'], paths: readonly string[]): RequestedField[] =>
    (paths.length === 0 ? [''] : paths).map((path) => ({ flag, path }));
  return [
    ...list('key', key),
    ...list('time', time),
    ...(position ? [...list('partition', [position.partition]), ...list('offset', [position.offset])] : []),
    ...where.map(({ path }): RequestedField => ({ flag: 'where', path })),
  ];
}

/** The column where a dotted path starts. The longest name wins, so an exact match beats a nested field. */
export const findRootColumn = (path: string, known: readonly string[]): string | undefined =>
  known
    .filter((name) => name !== '' && (path === name || path.startsWith(`${name}.`)))
    .toSorted((one, other) => other.length - one.length)[0];

const maxListed = 40;

export function describeMissingField({ flag, path }: RequestedField, known: readonly string[], source: string): Fault {
  const others = known.filter((name) => name !== '');
  // The parent of a path is never suggested: a whole payload used as the key hides duplicates.
  const candidates = others.filter((name) => !path.startsWith(`${name}.`));
  const meant =
    path === '' ? undefined : (others.find((name) => name.endsWith(`.${path}`)) ?? findClosestMatch(path, candidates));
  const more = others.length > maxListed ? ` and ${others.length - maxListed} more` : '';
  const message = `there is no column "${path}" in ${source}`;
  return {
    place: `--${flag}`,
    ...(path === '' ? { message: 'is required' } : { given: path, message }),
    expected:
      others.length === 0
        ? 'a header line with column names'
        : `one of ${others.slice(0, maxListed).join(', ')}${more}`,
    ...(meant !== undefined && { suggestion: `--${flag} ${quoteForShell(meant)}` }),
  };
}
