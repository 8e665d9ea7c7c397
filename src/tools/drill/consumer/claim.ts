import { setTimeout as sleep } from 'node:timers/promises';
import type { ApplicationStatement } from '../../../ddl/script.ts';
import type { Claims } from './config.ts';
import type { Hooks } from './hooks.ts';
import type { Pool } from './pool.ts';
import { type ApplyOutcome, countWrites, execute, type Values } from './transaction.ts';

const pollMilliseconds = 100;

const changesRow = (pool: Pool, statement: ApplicationStatement, values: Values): Promise<boolean> =>
  pool.use(async (session) => (await countWrites(session, statement, values)) === 1);

interface Holding {
  readonly isTakeover: boolean;
  /** Read before the statement, so that the claim cannot be older than this. */
  readonly since: number;
}

/** Keeps the delivery while another worker holds the claim, which works on every broker. Undefined if it is complete. */
async function acquire(pool: Pool, claims: Claims, values: Values, { record }: Hooks): Promise<Holding | undefined> {
  for (let tries = 0; ; tries += 1) {
    const since = performance.now();
    if (await changesRow(pool, claims.claim, values)) return { isTakeover: false, since };
    if (await changesRow(pool, claims.takeOver, values)) return { isTakeover: true, since };
    if ((await pool.use((session) => execute(session, claims.lookup, values))).rows.length > 0) return undefined;
    if (tries === 0) record('waited');
    await sleep(pollMilliseconds);
  }
}

/** Stops at the crash point. True if the worker continues because its claim was taken over. */
async function stall({ crashPoint, wasTakenOver }: Hooks): Promise<boolean> {
  const released = crashPoint().then(() => true);
  while (!(await Promise.race([released, sleep(pollMilliseconds, false)]))) if (await wasTakenOver()) return true;
  return false;
}

/** Claims the key, applies the effect and completes the claim. Each statement commits on its own. */
export async function applyClaimed(
  pool: Pool,
  claims: Claims,
  effect: readonly ApplicationStatement[],
  values: Values,
  hooks: Hooks,
): Promise<ApplyOutcome> {
  const { work, record, crashesBeforeEffect } = hooks;
  const run = (statement: ApplicationStatement): Promise<boolean> => changesRow(pool, statement, values);
  const holding = await acquire(pool, claims, values, hooks);
  if (holding === undefined) return 'marker stands';
  const { isTakeover, since } = holding;
  if (isTakeover) {
    record('taken over');
    // A stalled worker continues during this pause. Once the claim is complete, it would be rejected without a token too.
    await sleep((claims.expiry * 1000) / 2);
  }
  if (!(await work())) {
    await run(claims.release);
    return 'failed';
  }

  let isStale = !isTakeover && crashesBeforeEffect && (await stall(hooks));
  for (const statement of effect) await run(statement);
  if (!isTakeover && !crashesBeforeEffect) isStale = await stall(hooks);

  const hasCompleted = await run(claims.complete);
  if (performance.now() - since > claims.expiry * 1000) record('overran');
  if (isStale) record(hasCompleted || (await run(claims.release)) ? 'unfenced' : 'fenced');
  return 'applied';
}
