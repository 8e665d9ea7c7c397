import { replyText } from '../connections/driver.ts';
import type { Row } from '../connections/sql-connection.ts';
import type { SpaceName } from '../connections/scratch-name.ts';
import type { Database } from './databases/database.ts';

/**
 * Why a delivery was not applied. These strings are keys in the JSON report.
 * - marker stands: the dedup key already exists.
 * - position passed: the message's offset has already been applied.
 * - no partition: the time-partitioned inbox has no partition for the message.
 * - another owner: the stored offset is not the expected one, as when another consumer has advanced it.
 * - transaction ended: the transaction was aborted by a transient error.
 * - failed: the handler failed.
 */
export type SkipReason =
  'marker stands' | 'position passed' | 'no partition' | 'another owner' | 'transaction ended' | 'failed';

/** What happened to a worker that processed a message under a claim. */
export type ClaimEvent =
  /** The worker had to wait for another worker's claim. */
  | 'waited'
  /** The worker took over another worker's expired claim. */
  | 'taken over'
  /** By its own clock, the worker held the claim past its expiry. */
  | 'overran'
  /** The worker lost its claim in a takeover, and its attempts to complete and release the claim changed nothing. */
  | 'fenced'
  /** The worker lost its claim in a takeover, but was still able to complete or release it. */
  | 'unfenced';

/** How often each `ClaimEvent` occurred. */
export interface ClaimCount {
  readonly waited: number;
  readonly takenOver: number;
  readonly overran: number;
  readonly fenced: number;
  readonly unfenced: number;
  /** Repeated effects that takeovers explain: at most one for each takeover of the message. */
  readonly repeated: number;
}

/**
 * The lanes of one fault scenario. A lane is a queue or topic with its own messages, and gives one sample of the fault.
 * Lanes and messages are numbered consecutively across a drill.
 */
export interface Lanes {
  /** The number of the first lane. */
  readonly first: number;
  /** The queue or topic of each lane. */
  readonly queues: readonly string[];
  readonly firstMessage: number;
  readonly messagesPerLane: number;
}

/** The results of one lane, summed over its messages. */
export interface LaneCount {
  /** Deliveries of a message after its first. */
  readonly redelivered: number;
  /** Effects of a message after its first. */
  readonly appliedTwice: number;
  /** Deliveries that were not applied, by `SkipReason`. */
  readonly skipped: Readonly<Record<string, number>>;
  /** Messages that were published, but neither applied nor dead-lettered. */
  readonly missing: number;
  readonly deadLettered: number;
  readonly claims: ClaimCount;
}

const identityTypes = { postgres: 'bigint GENERATED ALWAYS AS IDENTITY', mysql: 'bigint AUTO_INCREMENT' } as const;
const rowsPerInsert = 1000;

const laneCondition = ({ first, queues }: Lanes): string => `lane >= ${first} AND lane < ${first + queues.length}`;

function countClaims(events: readonly Row[], accounts: readonly Row[]): ClaimCount {
  const select = (kind: ClaimEvent): readonly Row[] => events.filter((row) => replyText(row['kind']) === kind);
  const takeovers = select('taken over');
  const countRepeats = ({ id, balance }: Row): number =>
    Math.min(
      Math.max(0, Number(balance) - 1),
      takeovers.filter(({ message }) => Number(message) === Number(id)).length,
    );
  return {
    waited: select('waited').length,
    takenOver: takeovers.length,
    overran: select('overran').length,
    fenced: select('fenced').length,
    unfenced: select('unfenced').length,
    repeated: accounts.reduce((sum, account) => sum + countRepeats(account), 0),
  };
}

/**
 * The tables in which a drill records its results. Each message has a row in `account`, and its effect adds 1 to that
 * balance, so a balance of 2 is a duplicate and 0 is a loss. Consumers log deliveries in `drill_delivery`, skipped
 * deliveries in `drill_refusal`, and claim events in `drill_claim`.
 */
export class Ledger {
  readonly #database: Database;
  readonly #schema: SpaceName;

  constructor(database: Database, schema: SpaceName) {
    this.#database = database;
    this.#schema = schema;
  }

  async createTables(): Promise<void> {
    const event = `id ${identityTypes[this.#database.dialect]} PRIMARY KEY, lane integer NOT NULL, message integer NOT NULL`;
    for (const table of [
      'account (id integer PRIMARY KEY, balance bigint NOT NULL, lane integer NOT NULL)',
      'drill_queue (name varchar(60) PRIMARY KEY)',
      `drill_delivery (${event}, redelivered integer NOT NULL)`,
      `drill_refusal (${event}, reason varchar(40) NOT NULL)`,
      `drill_claim (${event}, kind varchar(40) NOT NULL)`,
    ]) {
      await this.#database.query(`CREATE TABLE ${this.#schema}.${table}`);
    }
  }

  /** Creates an account for each message, and records the queue names so that `--clean` can find the queues. */
  async addLanes({ first, queues, firstMessage, messagesPerLane }: Lanes): Promise<void> {
    const total = queues.length * messagesPerLane;
    const writeAccount = (index: number): string =>
      `(${firstMessage + index}, 0, ${first + Math.floor(index / messagesPerLane)})`;
    for (let from = 0; from < total; from += rowsPerInsert) {
      const rows = Array.from({ length: Math.min(rowsPerInsert, total - from) }, (_, index) =>
        writeAccount(from + index),
      );
      await this.#database.query(`INSERT INTO ${this.#schema}.account VALUES ${rows.join(', ')}`);
    }
    await this.#database.query(
      `INSERT INTO ${this.#schema}.drill_queue VALUES ${queues.map((name) => `('${name}')`).join(', ')}`,
    );
  }

  async listQueues(): Promise<readonly string[]> {
    const tables = await this.#read(
      `SELECT 1 FROM information_schema.tables WHERE table_schema = '${this.#schema}' AND table_name = 'drill_queue'`,
    );
    if (tables.length === 0) return [];
    return (await this.#read(`SELECT name FROM ${this.#schema}.drill_queue`)).map((row) => replyText(row['name']));
  }

  /** The number of distinct messages that have reached a consumer. */
  async countReceived(lanes: Lanes): Promise<number> {
    const [row] = await this.#read(
      `SELECT count(DISTINCT message) AS received FROM ${this.#schema}.drill_delivery WHERE ${laneCondition(lanes)}`,
    );
    return Number(row?.['received']);
  }

  /**
   * @param published the number of messages that were published to each lane
   * @param deadLetters the numbers of the messages that the broker dead-lettered
   */
  async countLanes(lanes: Lanes, published: number, deadLetters: ReadonlySet<number>): Promise<readonly LaneCount[]> {
    const { first, queues, firstMessage, messagesPerLane } = lanes;
    // Counting rows misses a first delivery that a killed or paused consumer never recorded. The broker's `redelivered`
    // flag reveals it, so the larger count is used.
    const repeats = 'greatest(sum(redelivered), count(*) - 1)';
    const deliveries = await this.#read(
      `SELECT lane, ${repeats} AS repeats FROM ${this.#schema}.drill_delivery WHERE ${laneCondition(lanes)}
       GROUP BY lane, message HAVING ${repeats} > 0`,
    );
    const accounts = await this.#read(
      `SELECT lane, id, balance FROM ${this.#schema}.account WHERE ${laneCondition(lanes)}
       AND balance <> 1 AND (id - ${firstMessage}) % ${messagesPerLane} < ${published}`,
    );
    const skips = await this.#read(
      `SELECT lane, reason, count(*) AS skips FROM ${this.#schema}.drill_refusal WHERE ${laneCondition(lanes)} GROUP BY lane, reason`,
    );
    const events = await this.#read(
      `SELECT lane, message, kind FROM ${this.#schema}.drill_claim WHERE ${laneCondition(lanes)}`,
    );
    return queues.map((_, index) => {
      const inLane = (row: Row): boolean => Number(row['lane']) === first + index;
      const unappliedAccounts = accounts.filter((row) => inLane(row) && Number(row['balance']) === 0);
      const deadLettered = unappliedAccounts.filter((row) => deadLetters.has(Number(row['id']))).length;
      return {
        redelivered: deliveries.filter(inLane).reduce((sum, row) => sum + Number(row['repeats']), 0),
        appliedTwice: accounts.filter(inLane).reduce((sum, row) => sum + Math.max(0, Number(row['balance']) - 1), 0),
        skipped: Object.fromEntries(
          skips.filter(inLane).map((row) => [replyText(row['reason']), Number(row['skips'])]),
        ),
        missing: unappliedAccounts.length - deadLettered,
        deadLettered,
        claims: countClaims(events.filter(inLane), accounts.filter(inLane)),
      };
    });
  }

  async #read(sql: string): Promise<readonly Row[]> {
    return (await this.#database.query(sql)).rows;
  }
}
