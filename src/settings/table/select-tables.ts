import { InputError } from '../../errors/input-error.ts';
import { type TableSection, toSnakeCase } from '../../model/inputs.ts';
import { nearest } from '../../units/index.ts';
import type { Place } from '../tree.ts';
import { qualifyName, type TableName } from './definition.ts';

type Candidate = TableName & { readonly place?: Place };

/** The role that a table's name suggests. */
export function guessRole(name: string): TableSection | undefined {
  const words = toSnakeCase(name);
  if (/_(?:archive|history|old|backup|locks?|seq|watermark|partitions?)$|outbox_state/.test(words)) return undefined;
  if (/outbox|outgoing_(?:env|mes|ev)|event_publication|(?:^|[._])published$/.test(words)) return 'outbox';
  const inbox =
    /inbox|idempoten|dedup|(?:processed|consumed|received|handled|seen|incoming)_?(?:\w+_)?(?:ev|mes|msg|env|com|req|web|key|id)|message_?processed|webhook_events|(?:^|[._])received$/;
  return inbox.test(words) ? 'inbox' : undefined;
}

function reject(message: string, candidates: readonly Candidate[], suggestion?: string): InputError {
  const names = candidates.map((table) => `${qualifyName(table)}${table.place ? ` (${table.place.file})` : ''}`);
  const list = `${names.slice(0, 8).join(', ')}${names.length > 8 ? ` and ${names.length - 8} more` : ''}`;
  return new InputError([
    {
      place: '--table',
      message: `${message}: ${list || 'none'}`,
      ...(candidates[0] && { example: `--table ${qualifyName(candidates[0])}` }),
      ...(suggestion !== undefined && { suggestion }),
    },
  ]);
}

function findRequested<Table extends Candidate>(tables: readonly Table[], request: string): [TableSection, Table] {
  const name = request.replace(/^(?:in|out)box=/, '').replaceAll(/["`]/g, '');
  const match = (fold: (text: string) => string): Table[] =>
    tables.filter((table) => [table.name, `${table.schema ?? 'public'}.${table.name}`].map(fold).includes(fold(name)));
  const exact = match(String);
  const [table, ...others] = exact.length > 0 ? exact : match((text) => text.toLowerCase());
  if (table === undefined)
    throw reject(
      `there is no table "${name}". Tables found`,
      tables,
      nearest(
        name,
        tables.map((each) => each.name),
      ),
    );
  if (others.length > 0)
    throw reject(`"${name}" is ambiguous. Add the schema or read only one directory`, [table, ...others]);
  const stated = (['inbox', 'outbox'] as const).find((role) => request.startsWith(`${role}=`));
  return [stated ?? guessRole(table.name) ?? 'inbox', table];
}

/**
 * Selects the inbox and the outbox: the requested tables, or else the only ones with such a name.
 * @throws InputError that lists the candidates.
 */
export function selectTables<Table extends Candidate>(
  tables: readonly Table[],
  requests: readonly string[],
): ReadonlyMap<TableSection, Table> {
  const requested = requests.map((request) => findRequested(tables, request));
  const selected = new Map(requested);
  if (selected.size < requested.length) {
    throw reject(
      'a plan has one inbox and one outbox. Mark the outbox as outbox=NAME',
      requested.map(([, table]) => table),
    );
  }
  for (const role of ['inbox', 'outbox'] as const) {
    const candidates = tables.filter(
      (table) => guessRole(table.name) === role && ![...selected.values()].includes(table),
    );
    if (selected.has(role) || candidates[0] === undefined) continue;
    if (candidates.length === 1) selected.set(role, candidates[0]);
    else if (requests.length === 0)
      throw reject(`several tables could be the ${role}. Select one with --table`, candidates);
  }
  if (selected.size === 0) throw reject('no table is named like an inbox or an outbox. Tables found', tables);
  return selected;
}

/** Whether a table is the short-window dedup table that `ddl` prints next to stored offsets. */
export const isNextToOffsets = (table: TableName, all: readonly TableName[]): boolean =>
  /^(?:retried_)?inbox$/.test(table.name) &&
  all.some(({ schema, name }) => schema === table.schema && name === 'consumer_position');
