import type { Space } from './store.ts';

/**
 * How `measure` simulates steady state. After the initial load, which represents one dedup window of rows, it keeps
 * inserting new rows and deleting the oldest.
 */
export interface Churn {
  /** How many times all rows are replaced. */
  readonly windows: number;
  /** The fraction of the rows that one cleanup batch deletes. */
  readonly batchShare: number;
  /** Whether to vacuum after each batch, or only when dead rows exceed the autovacuum threshold. */
  readonly vacuum: 'after-batch' | 'autovacuum';
}

/**
 * PostgreSQL's default autovacuum threshold: 50 dead rows plus 20% of the table. Autovacuum is emulated, because its
 * real timing would make sizes vary between runs.
 */
export const autovacuum = { rows: 50, share: 0.2 };

/** The total number of rows that a run inserts: the initial load and all replacements. */
export const countRowsNeeded = (rows: number, churn: Churn | undefined): number =>
  rows + (churn === undefined ? 0 : countBatches(rows, churn) * countBatchRows(rows, churn));

const countBatchRows = (rows: number, { batchShare }: Churn): number => Math.max(1, Math.round(rows * batchShare));

const countBatches = (rows: number, churn: Churn): number =>
  Math.ceil((churn.windows * rows) / countBatchRows(rows, churn));

/**
 * Repeatedly inserts a batch of new rows and deletes the oldest batch, vacuuming as `churn` specifies.
 * @param insert inserts the rows numbered `from` (inclusive) to `to` (exclusive)
 */
export async function applyChurn(
  space: Space,
  rows: number,
  churn: Churn,
  insert: (from: number, to: number) => Promise<void>,
  maxRowsPerDelete: number,
): Promise<void> {
  const batch = countBatchRows(rows, churn);
  let deadRows = 0;
  for (let step = 0; step < countBatches(rows, churn); step += 1) {
    const from = step * batch;
    await insert(rows + from, rows + from + batch);
    for (let start = from; start < from + batch; start += maxRowsPerDelete) {
      await space.remove(start, Math.min(start + maxRowsPerDelete, from + batch));
    }
    // Real autovacuum checks only periodically, so the emulation runs one batch after the threshold is exceeded.
    const isVacuumDue = churn.vacuum === 'after-batch' || deadRows > autovacuum.rows + autovacuum.share * rows;
    deadRows += batch;
    if (!isVacuumDue) continue;
    await space.vacuum();
    deadRows = 0;
  }
}
