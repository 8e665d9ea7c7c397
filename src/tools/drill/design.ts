import { keysOwnRow } from '../../ddl/design.ts';
import type { Dialect } from '../../ddl/dialect.ts';
import { applyEffect, commit } from '../../ddl/effects.ts';
import { describeLog } from '../../ddl/log.ts';
import { createDialect as createMysql, mysqlScript } from '../../ddl/mysql.ts';
import { createDialect as createPostgres, postgresScript } from '../../ddl/postgres.ts';
import { layOutRow } from '../../ddl/row.ts';
import { pauseLimit } from '../../ddl/schedule.ts';
import { type ApplicationStatement, toNumberedPlaceholders, toPositionalPlaceholders } from '../../ddl/script.ts';
import type { Plan } from '../../model/index.ts';
import { withValues } from '../../model/inputs.ts';
import { claimSeconds, shortenClaims } from './claims.ts';
import type { Application, Claims } from './consumer/config.ts';
import type { SqlDialect } from './databases/database.ts';
import { listDeviations } from './practices.ts';

/** The SQL that `ddl` prints for a design. */
export interface DesignSql {
  readonly setup: readonly string[];
  /** The statements that a consumer runs for each message. `transaction` is empty if the design has none. */
  readonly application: Application;
}

/** Takes the statements of the plan's selected design, with every name qualified by the schema. */
export function extractDesign(stated: Plan, dialect: SqlDialect, schema: string): DesignSql {
  // The handler of a drill has one effect. Its report lists a second one as not drilled.
  const plan = { ...stated, profile: withValues(stated.profile, { 'effect.then': undefined }) };
  // The lock timeouts must not follow the profile's processing time: a drill's handler is quick, and a paused one must
  // lose its locks before the run ends.
  const options = { schema, handlerSeconds: 0 };
  const { parts, tables } = (dialect === 'postgres' ? postgresScript : mysqlScript)(shortenClaims(plan), options);
  const findPart = (statement: string): readonly ApplicationStatement[] =>
    parts.find(({ application }) => application.some(({ name }) => name === statement))?.application ?? [];
  const find = (wanted: string): ApplicationStatement | undefined =>
    findPart(wanted).find(({ name }) => name === wanted);
  // A drill reads several topics at once. Their dedup keys never overlap, so all can use one scope (key namespace).
  const start = ['declare source', 'start'].flatMap((name) => find(name) ?? []);
  const [resume, ensure] = [find('resume'), find('ensure')];
  const offsets = tables.find(({ spec }) => spec.role === 'offsets');
  const claims = tables.some(({ spec }) => spec.role === 'claims') ? collectClaims(find) : undefined;
  const sql = (dialect === 'postgres' ? createPostgres : createMysql)(schema);
  const row = keysOwnRow(plan) ? layOutRow(plan, sql.store) : undefined;
  // `remember` is the statement that inserts the dedup key.
  const insert = row && find('remember');
  const keyColumns = (row ? [row] : tables)
    .filter(({ context }) => context.section === 'inbox')
    .flatMap(({ layout }) => layout.primaryKey);
  return {
    setup: parts.flatMap(({ setup }) => setup),
    application: {
      // `remember other` is an alternative insert for messages that are never resent. A drill can resend any message.
      transaction: findPart('effect').filter(({ name }) => name !== 'remember other'),
      ...(insert && { transaction: countInsert(sql, plan, insert) }),
      ...(claims && { claims, transaction: createBaseline(dialect, schema).transaction }),
      ...(resume && offsets && { offsets: { start, resume, isNumeric: describeLog(offsets).isNumeric } }),
      ...(ensure !== undefined && { ensure }),
      key: Object.fromEntries(keyColumns.filter(({ use }) => use === 'key').map((column) => [column.name, column])),
      deviations: listDeviations(plan.profile),
    },
  };
}

/**
 * The transaction for a unique key on the user's own row, where the insert is the whole effect. A drill finds
 * duplicates in the balances of its `account` table, so each inserted row also updates a balance.
 */
const countInsert = (sql: Dialect, plan: Plan, insert: ApplicationStatement): readonly ApplicationStatement[] => [
  ...sql.bind(sql.begin(pauseLimit(plan, 0).seconds)),
  insert,
  ...sql.bind([applyEffect(sql), commit]),
];

function collectClaims(find: (name: string) => ApplicationStatement | undefined): Claims {
  const get = (name: string): ApplicationStatement => {
    const statement = find(name);
    if (statement === undefined) throw new Error(`the script has no statement "${name}"`);
    return statement;
  };
  return {
    claim: get('claim'),
    takeOver: get('take over'),
    lookup: get('lookup'),
    complete: get('complete'),
    release: get('release'),
    expiry: claimSeconds,
  };
}

/** The effect alone, without dedup. */
export function createBaseline(dialect: SqlDialect, schema: string): Application {
  const sql = `UPDATE ${schema}.account SET balance = balance + :amount WHERE id = :account`;
  const bind = dialect === 'postgres' ? toNumberedPlaceholders : toPositionalPlaceholders;
  return { transaction: bind([{ name: 'effect', sql, notes: [] }]), key: {}, deviations: [] };
}
