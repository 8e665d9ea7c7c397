import { bindValues, type DdlScript } from '../../src/ddl/script.ts';
import { errorCode } from './error-code.ts';
import type { Connection, Result, Row } from './servers.ts';

const defaults = {
  consumer_group: 'ledger',
  topic: 'payments',
  partition_number: 0,
  shard_id: 'shardId-000000000000',
  log_id: 'log-1',
  first_offset: 0,
  end_offset: 1_000_000,
  record_key: null,
  payload: null,
} as const;

const toEpoch = (time: unknown): number | null => (typeof time === 'string' ? Date.parse(`${time}Z`) / 1000 : null);

/** A connection that runs the statements which a script gives to the application. */
export class Session {
  readonly connection: Connection;
  readonly #script: DdlScript;

  constructor(connection: Connection, script: DdlScript) {
    this.connection = connection;
    this.#script = script;
  }

  has(name: string): boolean {
    return this.#script.parts.some(({ application }) => application.some((statement) => statement.name === name));
  }

  /** The comments of a statement. */
  readNotes(name: string): string {
    return (
      this.#script.parts
        .flatMap(({ application }) => application)
        .find((each) => each.name === name)
        ?.notes.join(' ') ?? ''
    );
  }

  execute(name: string, parameters: Row = {}): Promise<Result> {
    const statement = this.#script.parts.flatMap(({ application }) => application).find((each) => each.name === name);
    if (statement === undefined) throw new Error(`The script has no statement "${name}"`);
    const { sql, values } = bindValues(statement, {
      ...defaults,
      event_time_epoch: toEpoch(parameters['event_time']),
      consumed_until_epoch: toEpoch(parameters['consumed_until']),
      ...parameters,
    });
    return this.connection.query(sql, values);
  }

  async rows(name: string, parameters?: Row): Promise<readonly Row[]> {
    return (await this.execute(name, parameters)).rows;
  }

  async run(sql: string): Promise<void> {
    await this.connection.query(sql);
  }

  /** The first column of a query. */
  async numbers(sql: string): Promise<readonly number[]> {
    return (await this.connection.query(sql)).rows.map((row) => Number(Object.values(row)[0]));
  }

  /** Starts a transaction without the idle timeout, which a loaded machine could trigger. */
  async begin(): Promise<void> {
    await this.execute('begin');
  }

  commit(): Promise<void> {
    return this.run('COMMIT');
  }

  rollback(): Promise<void> {
    return this.run('ROLLBACK');
  }

  crash(): void {
    this.connection.crash();
  }

  async remember(
    eventTime: string | null,
    key: string,
    handler?: string,
  ): Promise<'new' | 'duplicate' | 'no-partition'> {
    try {
      const { changed } = await this.execute('remember', { event_time: eventTime, message_key: key, handler });
      return changed === 1 ? 'new' : 'duplicate';
    } catch (error) {
      if (errorCode(error) === '1062') return 'duplicate';
      const constraint = error instanceof Error && 'constraint' in error ? error.constraint : undefined;
      if (['23514', '1526'].includes(errorCode(error)) && constraint === undefined) return 'no-partition';
      throw error;
    }
  }

  async ensure(eventTime: string | null): Promise<unknown> {
    return (await this.rows('ensure', { event_time: eventTime }))[0]?.['state'];
  }

  /** One delivery to an inbox, handled as the script's comments prescribe. */
  async handle(eventTime: string, key: string): Promise<'applied' | 'duplicate' | 'expired'> {
    await this.begin();
    const result = await this.remember(eventTime, key);
    if (result === 'new') {
      await this.effect(10);
      await this.commit();
      return 'applied';
    }
    await this.rollback();
    if (result === 'duplicate') return result;
    return (await this.ensure(eventTime)) === 'expired' ? 'expired' : this.handle(eventTime, key);
  }

  async effect(amount: number, account = 1): Promise<void> {
    await this.execute('effect', { amount, account });
  }

  async advance(offset: number | string, previous: number | string, partition?: Row): Promise<boolean> {
    return (await this.execute('advance', { ...partition, offset, previous })).changed === 1;
  }

  async resume(partition?: Row): Promise<number> {
    return Number((await this.rows('resume', partition))[0]?.['applied_offset']);
  }

  makePartitions(moment: string): Promise<void> {
    const make = this.#script.parts.flatMap(({ application }) => application).find(({ name }) => name === 'make');
    if (make === undefined) throw new Error('The script has no partitions');
    return this.run(make.sql.replace(/\(.*\)/, `('${moment}')`));
  }

  async dropPartitions(consumedUntil: string | null): Promise<void> {
    await this.execute('drop', { consumed_until: consumedUntil });
  }
}
