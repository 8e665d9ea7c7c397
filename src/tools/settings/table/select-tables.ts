import { quoteForShell } from '../../../errors/shell-word.ts';
import { type Fault, InputError } from '../../../errors/input-error.ts';
import { type TableSection, toSnakeCase } from '../../../model/inputs.ts';
import { libraries, recognizeTable } from '../../../systems/libraries.ts';
import { findClosestMatch } from '../../../units/index.ts';
import type { Place } from '../tree.ts';
import { qualifyName, type TableName, type TableReading } from './definition.ts';

type Candidate = TableName & {
  readonly place?: Place;
  readonly columns?: readonly { readonly name: string }[];
  /** A `--from` path that contains this table, but no other table with the same name. */
  readonly path?: string;
};

const inboxWords =
  /inbox|idempoten|dedup|(?:processed|consumed|received|handled|seen|incoming)_?(?:\w+_)?(?:ev|mes|msg|env|com|req|web|key|id)|message_?processed|webhook_?events?(?:$|_)|(?:^|[._])received$/;

export const isInboxName = (name: string): boolean => inboxWords.test(toSnakeCase(name));

/**
 * Whether a table is the inbox of a known library. The name must match, and so must the columns if they are known. The
 * tables of a live database are listed without their columns.
 */
function isLibraryInbox({ name, columns }: Candidate): boolean {
  const named = libraries.filter(
    ({ section, table }) => section === 'inbox' && table && name.toLowerCase().endsWith(table.name.toLowerCase()),
  );
  const recognized =
    columns &&
    recognizeTable(
      name,
      columns.map((column) => column.name),
    );
  return named.some((library) => columns === undefined || library === recognized);
}

/** The role that a table's name suggests. */
function guessRole(table: Candidate, all: readonly TableName[]): TableSection | undefined {
  if (findPrintedDesign(table, all) !== undefined) return 'inbox';
  const words = toSnakeCase(table.name);
  if (/_(?:archive|history|old|backup|locks?|seq|watermark|partitions?)$|outbox_state/.test(words)) return undefined;
  if (isLibraryInbox(table)) return 'inbox';
  if (/outbox|outgoing_(?:env|mes|ev)|event_publication|(?:^|[._])published$/.test(words)) return 'outbox';
  return isInboxName(table.name) ? 'inbox' : undefined;
}

const listSpellings = ({ schema = 'public', name }: TableName): string[] => [name, `${schema}.${name}`];

/** Arguments that select the first candidate. */
function suggestArguments([first, ...others]: readonly Candidate[]): string | undefined {
  if (first === undefined) return undefined;
  const name = [qualifyName(first), ...listSpellings(first)].find((each) =>
    others.every((other) => !listSpellings(other).includes(each)),
  );
  const path = name === undefined && first.path !== undefined ? `--from ${quoteForShell(first.path)} ` : '';
  return `${path}--table ${quoteForShell(name ?? qualifyName(first))}`;
}

function reject(
  message: string,
  candidates: readonly Candidate[],
  hint: Pick<Fault, 'example' | 'suggestion'>,
): InputError {
  const names = candidates.map((table) => `${qualifyName(table)}${table.place ? ` (${table.place.file})` : ''}`);
  const list = `${names.slice(0, 8).join(', ')}${names.length > 8 ? ` and ${names.length - 8} more` : ''}`;
  return new InputError([{ place: '--table', message: `${message}: ${list || 'none'}`, ...hint }]);
}

function rejectChoice(message: string, candidates: readonly Candidate[]): InputError {
  const example = suggestArguments(candidates);
  return reject(message, candidates, example === undefined ? {} : { example });
}

/** @param place the files or the database that were searched */
export const reportNoInbox = (place: string): Fault => ({
  place,
  message: 'no inbox table was found. If you have one, name it with --table',
});

function findRequested<Table extends Candidate>(tables: readonly Table[], request: string): [TableSection, Table] {
  const name = request.replace(/^(?:in|out)box=/, '').replaceAll(/["`]/g, '');
  const match = (fold: (text: string) => string): Table[] =>
    tables.filter((table) => listSpellings(table).map(fold).includes(fold(name)));
  const exact = match(String);
  const [table, ...others] = exact.length > 0 ? exact : match((text) => text.toLowerCase());
  if (table === undefined) {
    const suggestion = findClosestMatch(
      name,
      tables.map((each) => each.name),
    );
    throw reject(`there is no table "${name}". Tables found`, tables, suggestion === undefined ? {} : { suggestion });
  }
  if (others.length > 0)
    throw rejectChoice(`"${name}" is ambiguous. Add the schema or read only one directory`, [table, ...others]);
  const stated = (['inbox', 'outbox'] as const).find((role) => request.startsWith(`${role}=`));
  return [stated ?? guessRole(table, tables) ?? 'inbox', table];
}

/**
 * Selects the inbox and the outbox: the tables requested with `--table`, or else the only table whose name suggests
 * that role, if any.
 * @throws InputError that lists the candidates.
 */
export function selectTables<Table extends Candidate>(
  tables: readonly Table[],
  requests: readonly string[],
): ReadonlyMap<TableSection, Table> {
  const requested = requests.map((request) => findRequested(tables, request));
  const selected = new Map(requested);
  if (selected.size < requested.length) {
    throw rejectChoice(
      'a plan has one inbox and one outbox. Mark the outbox as outbox=NAME',
      requested.map(([, table]) => table),
    );
  }
  for (const role of ['inbox', 'outbox'] as const) {
    const candidates = tables.filter(
      (table) => guessRole(table, tables) === role && ![...selected.values()].includes(table),
    );
    if (selected.has(role) || candidates[0] === undefined) continue;
    if (candidates.length === 1) selected.set(role, candidates[0]);
    else if (requests.length === 0)
      throw rejectChoice(
        `several tables could be the ${role}. Select one with --table, or read only its files`,
        candidates,
      );
  }
  return selected;
}

/** Recognizes the dedup table and the claim table that `ddl` prints, by the tables next to them. */
export function findPrintedDesign(table: TableName, all: readonly TableName[]): TableReading['design'] {
  const has = (other: string): boolean => all.some(({ schema, name }) => schema === table.schema && name === other);
  if (table.name === 'claim' && has('consumer_source')) return 'claim';
  return /^(?:retried_)?inbox$/.test(table.name) && has('consumer_position') ? 'stored-position' : undefined;
}
