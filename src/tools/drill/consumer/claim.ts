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
  /** `performance.now()` just before the claiming statement, so that the age of the claim is never underestimated. */
  readonly since: number;
}

/**
 * Claims the key, or takes over an expired claim. While another worker holds the claim, this polls instead of returning
 * the message to the broker, because polling works on every broker. Undefined if the claim is already complete.
 */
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

/**
 * Blocks at the crash point, where the drill injects its fault, until the drill releases the worker (false) or another
 * worker takes over its claim (true).
 */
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
  // 'marker stands' is the outcome for a duplicate: the key is already recorded.
  if (holding === undefined) return 'marker stands';
  const { isTakeover, since } = holding;
  if (isTakeover) {
    record('taken over');
    // Pauses for half the expiry time, so that the stalled worker resumes while the claim is still incomplete. That
    // tests the claim's fencing token: a completed claim would reject the stalled worker even without the token.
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
