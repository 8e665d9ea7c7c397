import type { SpaceName } from '../../connections/scratch-name.ts';
import type { Delivery } from '../brokers/message.ts';
import type { Session } from '../databases/database.ts';
import type { ClaimEvent, SkipReason } from '../ledger.ts';

const batchMilliseconds = 50;

/**
 * Writes deliveries, skipped messages and claim events to the ledger: the tables from which a drill counts its results.
 * It writes in batches on its own connection, so that handlers do not wait. `lane` is the number of the queue or topic
 * that a message came from.
 */
export class LedgerWriter {
  readonly #session: Session;
  readonly #schema: SpaceName;
  readonly #deliveries: string[] = [];
  readonly #skips: string[] = [];
  readonly #claimEvents: string[] = [];
  #writing: Promise<void> = Promise.resolve();

  constructor(session: Session, schema: SpaceName, onError: (error: unknown) => void) {
    this.#session = session;
    this.#schema = schema;
    setInterval(() => void this.flush().catch(onError), batchMilliseconds);
  }

  addDelivery(lane: number, { message, redelivered }: Delivery): void {
    this.#deliveries.push(`(${lane}, ${message}, ${Number(redelivered)})`);
  }

  addSkip(lane: number, { message }: Delivery, reason: SkipReason): void {
    this.#skips.push(`(${lane}, ${message}, '${reason}')`);
  }

  addClaimEvent(lane: number, { message }: Delivery, event: ClaimEvent): void {
    this.#claimEvents.push(`(${lane}, ${message}, '${event}')`);
  }

  /** Whether any consumer has recorded a takeover of this message. */
  async hasTakeover({ message }: Delivery): Promise<boolean> {
    const { rows } = await this.#session.query(
      `SELECT 1 FROM ${this.#schema}.drill_claim WHERE message = ${message} AND kind = 'taken over'`,
    );
    return rows.length > 0;
  }

  flush(): Promise<void> {
    this.#writing = this.#writing
      .then(() => this.#insert('drill_delivery (lane, message, redelivered)', this.#deliveries))
      .then(() => this.#insert('drill_refusal (lane, message, reason)', this.#skips))
      .then(() => this.#insert('drill_claim (lane, message, kind)', this.#claimEvents));
    return this.#writing;
  }

  async #insert(target: string, rows: string[]): Promise<void> {
    if (rows.length > 0)
      await this.#session.query(`INSERT INTO ${this.#schema}.${target} VALUES ${rows.splice(0).join(', ')}`);
  }
}
