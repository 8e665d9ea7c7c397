import { setTimeout as sleep } from 'node:timers/promises';
import { DatabaseError } from 'pg';
import type { RunQuery } from './queries.ts';

const lockTimeout = '55P03';

/** Deletes expired keys until `stop`. Every instance may run it, because a run skips the rows of another. */
export async function cleanInbox(run: RunQuery, interval: number, stop: AbortSignal): Promise<void> {
  while (!stop.aborted) {
    try {
      await run('clean_inbox');
    } catch (error) {
      if (!(error instanceof DatabaseError && error.code === lockTimeout)) throw error;
      console.warn('Cleanup timed out waiting for a lock. The next run catches up.');
    }
    // The timer rejects only when it is aborted.
    await sleep(interval, undefined, { signal: stop }).catch(() => undefined);
  }
}
