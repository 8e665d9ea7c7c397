import { codeOf, messageOf } from '../../connections/driver.ts';
import type { Broker } from '../brokers/broker.ts';
import type { Database, Session } from '../databases/database.ts';
import type { BrokerConnection, EmbeddedRequest, EmbeddedResponse } from './protocol.ts';

/** Answers the requests of one consumer process to the embedded broker and database. */
export class EmbeddedHost {
  readonly #broker: Broker;
  readonly #database: Database;
  readonly #sessions = new Map<number, Session>();
  #connection: BrokerConnection | undefined;

  constructor(broker: Broker, database: Database) {
    this.#broker = broker;
    this.#database = database;
  }

  async handle(request: EmbeddedRequest): Promise<EmbeddedResponse> {
    if (request.method !== 'query') return (this.#connection ??= this.#broker.accept?.())?.handle(request) ?? {};
    const session = this.#sessions.get(request.session) ?? this.#database.accept?.();
    if (session === undefined) throw new Error('the database is not embedded');
    this.#sessions.set(request.session, session);
    try {
      return { result: await session.query(request.sql, request.values) };
    } catch (error) {
      return { error: { message: messageOf(error), code: codeOf(error) } };
    }
  }

  disconnectBroker(): void {
    this.#connection?.close();
    this.#connection = undefined;
  }

  async close(): Promise<void> {
    this.disconnectBroker();
    await Promise.all([...this.#sessions.values()].map((session) => session.close()));
  }
}
