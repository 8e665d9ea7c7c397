import type { Session } from '../databases/database.ts';
import { Semaphore } from '../semaphore.ts';

/** A fixed number of database connections. */
export class Pool {
  readonly #connect: () => Promise<Session>;
  readonly #idle: Session[];
  readonly #available: Semaphore;

  private constructor(connect: () => Promise<Session>, sessions: Session[]) {
    this.#connect = connect;
    this.#idle = sessions;
    this.#available = new Semaphore(sessions.length);
  }

  static async open(connect: () => Promise<Session>, size: number): Promise<Pool> {
    return new Pool(connect, await Promise.all(Array.from({ length: size }, connect)));
  }

  /** A connection is replaced after an error, because its transaction state is unknown. */
  use<Result>(work: (session: Session) => Promise<Result>): Promise<Result> {
    return this.#available.run(async () => {
      const session = this.#idle.pop() ?? (await this.#connect());
      try {
        const result = await work(session);
        this.#idle.push(session);
        return result;
      } catch (error) {
        await session.close();
        throw error;
      }
    });
  }
}
