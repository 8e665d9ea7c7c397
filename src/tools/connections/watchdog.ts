import { Cancelled, type Limits, StoreError } from './driver.ts';

export interface ConnectOptions {
  readonly limits?: Limits | undefined;
  /** Aborting closes the connection and rejects its calls with `Cancelled`. */
  readonly signal?: AbortSignal | undefined;
}

interface Watched {
  /** The message of a timeout. */
  readonly timeoutMessage: string;
  readonly signal: AbortSignal | undefined;
  readonly translate: (error: unknown) => StoreError;
  /** Closes the socket without waiting for the server. */
  readonly destroy: () => void;
}

/** Bounds every call on one connection, so that a server that stops responding cannot keep the process alive. */
export class Watchdog {
  readonly #watched: Watched;
  readonly #pending = new Set<(error: Error) => void>();
  #failure: Error | undefined;
  readonly #cancel = (): void => this.#fail(new Cancelled('cancelled'));

  constructor(watched: Watched) {
    this.#watched = watched;
    if (watched.signal?.aborted === true) this.#cancel();
    else watched.signal?.addEventListener('abort', this.#cancel);
  }

  /** Runs a driver call. A timeout closes the connection, because its protocol state is then unknown. */
  async run<Result>(milliseconds: number, call: () => Promise<Result>): Promise<Result> {
    if (this.#failure !== undefined) throw this.#failure;
    const timer = setTimeout(() => this.#fail(new StoreError('timeout', this.#watched.timeoutMessage)), milliseconds);
    try {
      return await new Promise<Result>((resolve, reject) => {
        this.#pending.add(reject);
        call()
          .finally(() => this.#pending.delete(reject))
          .then(resolve, reject);
      });
    } catch (error) {
      throw error instanceof StoreError || error instanceof Cancelled ? error : this.#watched.translate(error);
    } finally {
      clearTimeout(timer);
    }
  }

  /** Runs the call that opens the connection, and releases the socket if it fails. */
  async open<Result>(milliseconds: number, connect: () => Promise<Result>): Promise<Result> {
    try {
      return await this.run(milliseconds, connect);
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  /** Allows one second for an orderly disconnect. Never rejects. */
  async close(disconnect?: () => Promise<unknown>): Promise<void> {
    if (disconnect !== undefined) await this.run(1000, disconnect).catch(() => undefined);
    this.#fail(new StoreError('lost', 'the connection is closed'));
  }

  #fail(error: Error): void {
    if (this.#failure !== undefined) return;
    this.#failure = error;
    this.#watched.signal?.removeEventListener('abort', this.#cancel);
    for (const reject of this.#pending) reject(error);
    this.#watched.destroy();
  }
}
