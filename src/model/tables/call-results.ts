import { choice } from '../inputs/profile.ts';
import { contentLength, countCharacters, defineColumn, defineIndex, type Layout } from '../schema/layout.ts';
import { isVariable } from '../schema/sql-types.ts';
import { plainTable } from './inbox.ts';
import { addStated, defineInsertTime, nameColumn, readColumns, type StatedColumn } from './stated-columns.ts';
import { chooseRowCleanup, type TableContext, type TableSpec } from './table.ts';

/** Bytes of a stored response, unless the profile has a column for it. */
const assumedResult: StatedColumn = { type: 'jsonb', length: 200 };

/** The key is sent to the provider, so it is text. The longest stated column is taken to be the response. */
function layOutCalls(context: TableContext): Layout {
  const stated = readColumns(context);
  const [result = assumedResult] = stated.extra
    .filter(isVariable)
    .toSorted((a, b) => contentLength(b) - contentLength(a));
  const text = { ...stated.key[0], type: 'text', length: countCharacters(stated.key) } as const;
  const key = nameColumn('idempotency_key', text, { use: 'name', maxLength: 255 });
  const answered = defineColumn('answered_at', 'timestamp', { nulls: 0 });
  const response = nameColumn('result', { ...result, type: 'jsonb' }, { nulls: 0 });
  return addStated(
    context,
    { ...stated, extra: stated.extra.filter((column) => column !== result) },
    {
      columns: [key, defineInsertTime('requested_at'), answered, response],
      primaryKey: [key],
      indexes: context.cleanup === 'delete' ? [defineIndex([answered], { isForCleanup: true })] : [],
    },
  );
}

/** One row per call to a provider, inserted before the call and updated with its result. */
export const callsTable: TableSpec = {
  key: 'callsTable',
  name: 'provider_call',
  label: 'call results',
  role: 'call-results',
  from: [],
  cleanup: chooseRowCleanup,
  steps: () => ['record-call', 'store-result'],
  layOut: layOutCalls,
  bindings: plainTable.bindings,
  appliesTo: (profile) => choice(profile, 'effect.kind') === 'external-call',
};
