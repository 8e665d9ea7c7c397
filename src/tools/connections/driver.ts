import { EnvironmentError } from '../../errors/environment-error.ts';

/** What went wrong with a store; tests and callers tell errors apart by it. */
export type StoreErrorKind =
  | 'driver-missing'
  | 'shape'
  | 'refused'
  | 'not-found'
  | 'authentication'
  | 'privilege'
  | 'full'
  | 'timeout'
  | 'lost'
  | 'in-use'
  | 'left-behind'
  | 'failed';

/**
 * A store could not be measured. `message` and `advice` are ready to print: they name the store without credentials,
 * and a driver's words in them went through `redact`.
 */
export class StoreError extends EnvironmentError {
  override readonly name = 'StoreError';
  readonly kind: StoreErrorKind;

  constructor(kind: StoreErrorKind, message: string, advice?: string) {
    super(message, advice);
    this.kind = kind;
  }
}

/** The run was cancelled by the user; what it had created was removed. */
export class Cancelled extends Error {
  override readonly name = 'Cancelled';
}

/** The code that an error of Node or of a driver carries: `ECONNREFUSED`, `28P01`, `ER_ACCESS_DENIED_ERROR`. */
export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

/** The message of an error. A failed connection to several addresses has only those of its parts. */
export function messageOf(error: unknown): string {
  if (error instanceof AggregateError && error.message === '') return error.errors.map(messageOf).join('; ');
  // Some drivers throw errors without a message.
  return error instanceof Error ? error.message || error.constructor.name : String(error);
}

/** Wraps actions so that driver errors become StoreErrors. */
export function translatingBy<Address>(translated: (error: unknown, address: Address) => StoreError) {
  return (address: Address) =>
    async <Result>(action: () => Result | Promise<Result>): Promise<Result> => {
      try {
        return await action();
      } catch (error) {
        if (error instanceof StoreError) throw error;
        throw translated(error, address);
      }
    };
}

/** Sets up a new connection, and closes it if that fails: the caller does not have it yet. */
export async function closeOnError<Connection extends { readonly close: () => Promise<void> }, Result>(
  connection: Connection,
  setUp: (connection: Connection) => Promise<Result>,
): Promise<Result> {
  try {
    return await setUp(connection);
  } catch (error) {
    await connection.close();
    throw error;
  }
}

/** What a driver gives for a text or a number, as text; empty for anything else. */
export function replyText(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return value;
    case 'number':
    case 'bigint':
      return String(value);
    default:
      return Buffer.isBuffer(value) ? value.toString('utf8') : '';
  }
}

/** Polls until the condition is true. Returns false if the time runs out first. */
export async function waitFor(
  question: () => Promise<boolean>,
  { seconds = 6, pauseMilliseconds = 200 }: { seconds?: number; pauseMilliseconds?: number } = {},
): Promise<boolean> {
  const { setTimeout: sleep } = await import('node:timers/promises');
  const deadline = performance.now() + seconds * 1000;
  for (;;) {
    if (await question()) return true;
    if (performance.now() >= deadline) return false;
    await sleep(pauseMilliseconds);
  }
}

/** How long a store may keep a run waiting. */
export interface Limits {
  readonly connectMilliseconds: number;
  readonly statementMilliseconds: number;
}

/** Ten seconds to connect, two minutes for a statement. */
export const defaultLimits: Limits = { connectMilliseconds: 10_000, statementMilliseconds: 120_000 };
