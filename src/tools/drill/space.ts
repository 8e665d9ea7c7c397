import { messageOf, StoreError } from '../connections/driver.ts';
import { newSpaceName } from '../connections/scratch-name.ts';
import type { Broker, QueueSettings } from './brokers/broker.ts';
import { removeDrill } from './cleanup.ts';
import type { Database } from './databases/database.ts';
import { type Lanes, Ledger } from './ledger.ts';
import { type Connections, type Servers, useConnections } from './servers.ts';

/** The schema and queues of one drill, all under one random name. */
export class DrillSpace {
  readonly name = newSpaceName();
  readonly servers: Servers;
  readonly broker: Broker;
  readonly database: Database;
  readonly ledger: Ledger;
  readonly #queues: string[] = [];
  #messages = 0;

  private constructor(servers: Servers, { broker, database }: Connections) {
    this.servers = servers;
    this.broker = broker;
    this.database = database;
    this.ledger = new Ledger(database, this.name);
  }

  /** Creates a space for `work` and removes it afterwards, also after an error. */
  static use<Result>(
    servers: Servers,
    work: (space: DrillSpace) => Promise<Result>,
    signal?: AbortSignal,
  ): Promise<Result> {
    return useConnections(servers, (connections) => new DrillSpace(servers, connections).#run(work), signal);
  }

  /**
   * Creates `count` lanes and registers them in the ledger, the tables that record what happens to each message. A lane
   * is a queue or topic with its own messages, and gives one sample of an injected fault.
   */
  async createLanes(count: number, messagesPerLane: number, settings: QueueSettings): Promise<Lanes> {
    const first = this.#queues.length;
    const queues = Array.from({ length: count }, (_, index) => `${this.name}_${first + index}`);
    const lanes = { first, queues, firstMessage: this.#messages, messagesPerLane };
    this.#queues.push(...queues);
    this.#messages += count * messagesPerLane;
    await this.ledger.addLanes(lanes);
    await this.broker.create(queues, settings);
    return lanes;
  }

  async #run<Result>(work: (space: DrillSpace) => Promise<Result>): Promise<Result> {
    let failure: StoreError | undefined;
    try {
      await this.database.createSchema(this.name);
      await this.broker.markActive?.(this.name);
      await this.ledger.createTables();
      return await work(this);
    } catch (error) {
      if (error instanceof StoreError) failure = error;
      throw error;
    } finally {
      await this.#remove(failure);
    }
  }

  /** @param failure the error that ended the run, which a failed cleanup must not hide */
  async #remove(failure: StoreError | undefined): Promise<void> {
    try {
      await removeDrill(this.servers, this, this.name, this.#queues);
    } catch (error) {
      const problem = `Objects named ${this.name} may remain: ${messageOf(error)}`;
      const advice = 'Run dedup-planner drill --clean with the same --broker and --database.';
      throw new StoreError(
        'left-behind',
        failure === undefined ? problem : `${failure.message}. ${problem}`,
        failure?.advice === undefined ? advice : `${advice} For the first error: ${failure.advice}`,
      );
    }
  }
}
