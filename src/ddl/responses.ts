import type { Plan } from '../model/index.ts';
import { hasTrait, quantity } from '../model/inputs.ts';
import type { Dialect } from './dialect.ts';
import type { KeyTable, SqlTable } from './schedule.ts';
import type { DdlPart } from './script.ts';
import { whereKey } from './transactions.ts';

/**
 * The column in which an API stores its response, so that it can return that response for a repeated request. This is
 * the first column that the profile adds to the table of dedup keys. Undefined if no response is stored.
 */
export const findResponseColumn = ({ profile }: Plan, { layout }: SqlTable): string | undefined =>
  hasTrait(profile, 'source', 'answers-callers') && quantity(profile, 'inbox.responseSize') !== 0
    ? layout.columns.find(({ use }) => use === 'extra')?.name
    : undefined;

export function buildResponses(sql: Dialect, plan: Plan, keys: KeyTable): readonly DdlPart[] {
  const column = findResponseColumn(plan, keys);
  if (column === undefined) return [];
  const [table, where] = [sql.qualify(keys.table), whereKey(sql, keys)];
  const application = sql.bind([
    {
      name: 'respond',
      query: 'store_response',
      sql: `UPDATE ${table} SET ${column} = :response ${where}`,
      notes: ['Run after your writes, before you commit or complete the claim.'],
    },
    {
      name: 'replay',
      query: 'find_response',
      sql: `SELECT ${column} FROM ${table} ${where}`,
      notes: ['Run for a duplicate, outside its transaction. Without a response, return 409.'],
    },
  ]);
  return [
    {
      title: 'Stored response',
      notes: ["Join the caller's id and the header into one key, with a separator that no id contains."],
      setup: [],
      application,
    },
  ];
}
