import { type Connection, createConnection } from 'mysql2/promise';
import * as v from 'valibot';
import { mysqlScript } from '../../../src/ddl/mysql.ts';
import { readMetric } from '../../../src/ddl/schedule.ts';
import { bindValues } from '../../../src/ddl/script.ts';
import type { Plan } from '../../../src/model/index.ts';

const source = { consumer_group: 'billing', topic: 'payments', partition_number: 0, log_id: 'log' };
const callSchema = v.object({ sql: v.string(), values: v.array(v.union([v.string(), v.number()])) });

export type Call = v.InferOutput<typeof callSchema>;

/** One connection to a database that has the tables and routines that `ddl` prints. */
export interface Session {
  readonly connection: Connection;
  /** The dedup window in whole seconds, if the design deletes rows. */
  readonly deletesAfter: number | undefined;
  /** The printed statement of this name. Empty if the design has none. */
  readonly bind: (name: string, values?: Readonly<Record<string, string | number>>) => Call[];
  /** One round trip per statement. Those with parameters are prepared. */
  readonly execute: (calls: readonly Call[]) => Promise<void>;
}

export async function createSession(url: string, database: string, plan: Plan): Promise<Session> {
  const { parts, tables } = mysqlScript(plan, {});
  const connection = await createConnection({ uri: url, multipleStatements: true });
  await connection.query(`DROP DATABASE IF EXISTS ${database}; CREATE DATABASE ${database}; USE ${database}`);
  for (const sql of parts.flatMap(({ setup }) => setup)) await connection.query(sql);
  const statements = parts.flatMap(({ application }) => application);
  const find = (wanted: string) => statements.find(({ name }) => name === wanted);
  const keys = tables.find(({ spec }) => spec.role !== 'offsets');
  return {
    connection,
    deletesAfter: keys && find('clean') && Math.ceil(readMetric(plan, keys.spec, 'window') ?? Number.NaN),
    bind(name, values = {}) {
      const statement = find(name);
      return statement === undefined ? [] : [v.parse(callSchema, bindValues(statement, { ...source, ...values }))];
    },
    async execute(calls) {
      for (const { sql, values } of calls) {
        await (values.length === 0 ? connection.query(sql) : connection.execute(sql, values));
      }
    },
  };
}
