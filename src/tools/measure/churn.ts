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
export const rowsNeeded = (rows: number, churn: Churn | undefined): number =>
  rows + (churn === undefined ? 0 : steps(rows, churn) * batchOf(rows, churn));

const batchOf = (rows: number, { batchShare }: Churn): number => Math.max(1, Math.round(rows * batchShare));

const steps = (rows: number, churn: Churn): number => Math.ceil((churn.windows * rows) / batchOf(rows, churn));

/**
 * Repeatedly inserts a batch of new rows and deletes the oldest batch, vacuuming as `churn` specifies.
 * @param insert inserts the rows numbered `from` (inclusive) to `to` (exclusive)
 */
export async function turnOver(
  space: Space,
  rows: number,
  churn: Churn,
  insert: (from: number, to: number) => Promise<void>,
  removeMost: number,
): Promise<void> {
  const batch = batchOf(rows, churn);
  let dead = 0;
  for (let step = 0; step < steps(rows, churn); step += 1) {
    const from = step * batch;
    await insert(rows + from, rows + from + batch);
    for (let start = from; start < from + batch; start += removeMost) {
      await space.remove(start, Math.min(start + removeMost, from + batch));
    }
    // Real autovacuum checks only periodically, so the emulation runs one batch after the threshold is exceeded.
    const due = churn.vacuum === 'after-batch' || dead > autovacuum.rows + autovacuum.share * rows;
    dead += batch;
    if (!due) continue;
    await space.vacuum();
    dead = 0;
  }
}
