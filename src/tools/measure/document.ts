import * as v from 'valibot';
import {
  column,
  count,
  described,
  type DocumentOf,
  documentSchema,
  number,
  text,
  texts,
} from '../../documents/document.ts';

/** The size of one part of the table, such as its heap or an index. */
const part = v.object({
  part: text,
  modelledBytesPerRow: v.exactOptional(number),
  measuredBytesPerRow: number,
  error: v.exactOptional(described(number, 'Relative error of the estimate: estimated / measured - 1.')),
  fill: v.exactOptional(described(number, 'Fraction of page space in use.')),
});

const table = v.object({
  name: described(text, 'Its name in the output of ddl, or inbox.table for a declared table.'),
  label: text,
  columns: v.array(v.object({ name: text, type: text })),
  indexes: v.array(v.object({ kind: text, columns: texts })),
});

/** The JSON output of `measure`: bytes per row in a real store, compared with the estimate. */
export const measureSchema = documentSchema(
  'measurement/v1',
  { title: 'Measured and estimated row size', description: 'Bytes per row for the table and its indexes.' },
  {
    measuredAt: described(text, 'Date of the measurement, such as 2026-06-01.'),
    store: text,
    server: text,
    allocator: v.exactOptional(text),
    rows: count,
    table: v.exactOptional(described(table, 'The table that was loaded.')),
    // The keys arrive in `order`, in `streams` interleaved sequences, and up to `jitter` rows out of order.
    key: v.object({ columns: v.array(column), order: text, streams: number, jitter: number }),
    columns: v.array(column),
    indexes: described(v.array(column), 'The first column of each secondary index, except the cleanup index.'),
    // Present if the rows were replaced `windows` times after the initial load, in batches of the fraction
    // `batchShare`. `vacuum` is `after-batch` or `autovacuum`.
    churn: v.exactOptional(v.object({ windows: number, batchShare: number, vacuum: text })),
    parts: v.array(part),
    total: part,
    notes: texts,
  },
);

export type MeasureDocument = DocumentOf<typeof measureSchema>;
