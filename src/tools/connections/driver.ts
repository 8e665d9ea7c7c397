import { EnvironmentError } from '../../errors/environment-error.ts';

/** The category of a StoreError, by which callers and tests distinguish errors. */
export type StoreErrorKind =
  | 'driver-missing'
  /** Test rows cannot be generated for the table, for example because its key is too short. */
  | 'shape'
  /** The server is unreachable, does not accept the connection, or is unsuitable for a test run. */
  | 'refused'
  | 'not-found'
  | 'authentication'
  | 'privilege'
  /** The disk or memory is full. */
  | 'full'
  | 'timeout'
  /** The connection was lost. */
  | 'lost'
  /** The data is locked, or belongs to a run that is still active. */
  | 'in-use'
  /** The test data could not be removed. */
  | 'left-behind'
  /** Any other error. */
  | 'failed';

/**
 * An error from a database, a broker or its driver. `message` and `advice` are safe to print: they name the server
 * without credentials, and any text from the driver has been redacted.
 */
export class StoreError extends EnvironmentError {
  override readonly name = 'StoreError';
  readonly kind: StoreErrorKind;

  constructor(kind: StoreErrorKind, message: string, advice?: string) {
    super(message, advice);
    this.kind = kind;
  }
}

/** Thrown when the user cancels a run. The run removes its temporary data as this error propagates. */
export class Cancelled extends Error {
  override readonly name = 'Cancelled';
}

/** The `code` of a Node or driver error, such as `ECONNREFUSED` or `28P01`. Empty if it has none. */
export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

/**
 * The message of an error. If a connection fails on every address of a host, Node throws an AggregateError without a
 * message, so the messages of its inner errors are joined.
 */
export function messageOf(error: unknown): string {
  if (error instanceof AggregateError && error.message === '') return error.errors.map(messageOf).join('; ');
  // Some drivers throw errors without a message.
  return error instanceof Error ? error.message || error.constructor.name : String(error);
}

/**
 * Given an error converter and then a server address, returns a function that runs an action and rethrows its errors as
 * StoreErrors.
 */
export function createErrorTranslator<Address>(translate: (error: unknown, address: Address) => StoreError) {
  return (address: Address) =>
    async <Result>(action: () => Result | Promise<Result>): Promise<Result> => {
      try {
        return await action();
      } catch (error) {
        if (error instanceof StoreError) throw error;
        throw translate(error, address);
      }
    };
}

/** Sets up a new connection. If that fails, the connection is closed here, because the caller never receives it. */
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

/** Converts a string, number or Buffer from a driver to a string. Any other value gives an empty string. */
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
  condition: () => Promise<boolean>,
  { seconds = 6, pauseMilliseconds = 200 }: { seconds?: number; pauseMilliseconds?: number } = {},
): Promise<boolean> {
  const { setTimeout: sleep } = await import('node:timers/promises');
  const deadline = performance.now() + seconds * 1000;
  for (;;) {
    if (await condition()) return true;
    if (performance.now() >= deadline) return false;
    await sleep(pauseMilliseconds);
  }
}

/** The timeouts for connecting to a server and for each statement. */
export interface Limits {
  readonly connectMilliseconds: number;
  readonly statementMilliseconds: number;
}

export const defaultLimits: Limits = { connectMilliseconds: 10_000, statementMilliseconds: 120_000 };
