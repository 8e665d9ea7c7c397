import { codeOf, StoreError } from '../../connections/driver.ts';
import { readErrno } from '../../connections/server-error.ts';
import type { QueryResult } from '../../connections/sql-connection.ts';
import { type ApplicationStatement, bindValues } from '../../../ddl/script.ts';
import type { Session } from '../databases/database.ts';
import type { SkipReason } from '../ledger.ts';
import type { Application } from './config.ts';
import type { Hooks } from './hooks.ts';
import type { Pool } from './pool.ts';

export type ApplyOutcome = 'applied' | SkipReason;
export type Values = Readonly<Record<string, unknown>>;

const mysqlErrors = { duplicateKey: 1062, noPartition: 1526, lockTimeout: 1205, deadlock: 1213 } as const;
const postgresErrors = { noPartition: '23514', transient: ['25P02', '25P03', '40001', '40P01', '55P03'] };

/** Errors that a paused consumer, or one that competes with another, must expect and retry. */
export const isTransient = (error: unknown): boolean =>
  (error instanceof StoreError && error.kind === 'lost') ||
  postgresErrors.transient.includes(codeOf(error)) ||
  readErrno(error) === mysqlErrors.lockTimeout ||
  readErrno(error) === mysqlErrors.deadlock;

export function execute(session: Session, statement: ApplicationStatement, values: Values): Promise<QueryResult> {
  const { sql, values: parameters } = bindValues(statement, values);
  return session.query(sql, parameters);
}

export async function countWrites(
  session: Session,
  statement: ApplicationStatement,
  values: Values,
): Promise<number | 'no partition'> {
  try {
    return (await execute(session, statement, values)).changed;
  } catch (error) {
    if (readErrno(error) === mysqlErrors.duplicateKey) return 0;
    if (codeOf(error) === postgresErrors.noPartition || readErrno(error) === mysqlErrors.noPartition)
      return 'no partition';
    throw error;
  }
}

/**
 * Runs the statements in order. `checked` names those that block the effect if they change no row: `remember`, which
 * inserts the dedup key, and `advance`, which updates the stored offset. 'marker stands' means that the key already
 * exists.
 */
async function runStatements(
  session: Session,
  statements: readonly ApplicationStatement[],
  values: Values,
  checked: readonly string[],
): Promise<ApplyOutcome> {
  let outcome: ApplyOutcome = 'applied';
  for (const statement of statements) {
    // A duplicate skips the effect but still commits, so that a stored offset advances.
    if (outcome !== 'applied' && statement.name === 'effect') continue;
    const written = await countWrites(session, statement, values);
    const isRejected = written === 0 && checked.includes(statement.name);
    if (written === 'no partition' || (isRejected && statement.name === 'advance')) {
      await session.query('ROLLBACK');
      return isRejected ? 'another owner' : 'no partition';
    }
    if (isRejected) outcome = 'marker stands';
  }
  return outcome;
}

/**
 * Applies one message with the transaction that `dedup-planner ddl` generates. `deviations` reproduce unsafe practices
 * that the profile states, such as committing the marker (the dedup key or offset) before or after the effect.
 * `crashPoint` is awaited where a fault does the most harm: between the two commits, or else before the transaction.
 * A killed consumer never resumes, so it leaves a duplicate only if it has committed (`holdsAfterCommit`).
 */
export async function applyMessage(
  pool: Pool,
  { transaction, ensure, deviations }: Application,
  values: Values,
  { crashPoint, holdsAfterCommit }: Hooks,
): Promise<ApplyOutcome> {
  const guards = deviations.includes('no-fence') ? ['remember'] : ['advance', 'remember'];
  const run = (statements: readonly ApplicationStatement[], checked = guards): Promise<ApplyOutcome> =>
    pool.use(async (session) => {
      const result = await runStatements(session, statements, values, checked);
      // If the inbox has no partition for the message, `ensure` creates it, and the statements run once more.
      if (result !== 'no partition' || ensure === undefined) return result;
      await execute(session, ensure, values);
      return runStatements(session, statements, values, checked);
    });
  const effect = transaction.filter(({ name }) => name === 'effect');
  const marker = transaction.filter(({ name }) => name !== 'effect');

  const looksUpFirst = deviations.includes('marker-after') || deviations.includes('read-before-write');
  if (looksUpFirst) {
    // The generated SQL has no lookup. Writing the marker and rolling back also tells whether it exists.
    const lookup = await run(marker.map((step) => (step.name === 'commit' ? { ...step, sql: 'ROLLBACK' } : step)));
    if (lookup !== 'applied') return lookup === 'marker stands' ? run(marker) : lookup;
  }
  const checked = looksUpFirst ? [] : guards;
  const splitSteps = (): readonly (readonly ApplicationStatement[])[] => {
    if (deviations.includes('marker-before')) return [marker, effect];
    if (deviations.includes('marker-after')) return [effect, marker];
    return holdsAfterCommit && !deviations.includes('early-ack') ? [transaction, []] : [[], transaction];
  };
  const [first = [], second = []] = splitSteps();
  const outcome = first.length === 0 ? 'applied' : await run(first, checked);
  if (outcome !== 'applied') return outcome;
  await crashPoint();
  return run(second, checked);
}
