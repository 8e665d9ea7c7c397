// The store-independent parts of the generated code for a design without an inbox, in which the dedup key is a unique
// key of the row that the handler inserts.
import { designOf, type Plan, plainTable, type Store, findLaterCall } from '../model/index.ts';
import { printQuantity } from '../units/index.ts';
import { describeFilling, readStatedBatch } from './batch/size.ts';
import { type KeyTable, scheduleKeys } from './schedule.ts';
import { layOutTable } from './table.ts';

/** Lays out `your_table`, a placeholder for the user's business table, with only the key columns of an inbox. */
export function layOutRow(plan: Plan, store: Store): KeyTable {
  const inbox = layOutTable(plan.profile, plainTable, store);
  const { primaryKey } = inbox.layout;
  const layout = { ...inbox.layout, columns: primaryKey, indexes: [] };
  return scheduleKeys(plan, { ...inbox, table: 'your_table', layout });
}

/** Notes on the conditions under which a unique key on the inserted row removes duplicates. */
export function listRowConditions({ figures, profile, selected }: Plan, { keyColumns }: KeyTable): readonly string[] {
  const window = figures.get('window.default')?.value;
  const retention = window === undefined ? 'as long as a duplicate can come' : `at least ${printQuantity(window, 's')}`;
  const call = findLaterCall(profile);
  const effects = call === undefined ? 'update' : `update,${call}`;
  const otherwise = designOf(selected).hasUniqueRow ? ` Otherwise, use a dedup table (--effect ${effects}).` : '';
  return [
    `Each message must insert one row and change ${call === undefined ? 'nothing else' : 'no other'}.${otherwise}`,
    `Keep each row for ${retention}. Once it is deleted, a duplicate inserts it again.`,
    keyColumns.some(({ use }) => use === 'handler')
      ? 'Pass a fixed name as handler, so that handlers can share a table. Acknowledge after all have finished.'
      : 'Dedup keys must be unique across everything that writes to this table.',
    'Older rows have no dedup key. If you have a dedup table, keep using it for one more window.',
  ];
}

/**
 * @param method how the store inserts several rows
 * @param isShort whether to omit the note on how long a batch takes to fill, to keep the script short
 */
export function describeRowBatch(plan: Plan, method: string, isShort = false): readonly string[] {
  const size = readStatedBatch(plan);
  return size === undefined
    ? []
    : [
        `For a batch of up to ${size} messages (inbox.messagesPerTransaction), ${method}`,
        ...(isShort ? [] : describeFilling(plan)),
      ];
}
