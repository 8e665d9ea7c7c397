import type { Plan, RoleSteps, Step, TableRole } from '../model/index.ts';
import { readBatchSize } from './batch/size.ts';
import { buildBatchTransaction } from './batch/transaction.ts';
import { buildClaimStatements, scheduleClaims } from './claims.ts';
import { buildConsumerOutbox } from './consumer-outbox.ts';
import type { Dialect } from './dialect.ts';
import { buildInbox } from './inbox.ts';
import { describeLog, type Log } from './log.ts';
import { buildStoredOffsets } from './offsets.ts';
import { buildOutbox } from './outbox.ts';
import { buildCallResults } from './repeatable-writes.ts';
import { type KeyTable, type PauseLimit, scheduleKeys, scheduleDedupTable, type SqlTable } from './schedule.ts';
import type { DdlPart, DdlScript } from './script.ts';
import { buildSources } from './sources.ts';
import { buildInboxTransaction } from './transactions.ts';

/** What the tables of one script share. */
export interface ScriptContext {
  readonly plan: Plan;
  readonly sql: Dialect;
  /** The source log whose offsets are stored. Undefined if the design has no stored offsets. */
  readonly log: Log | undefined;
  /** The tables of keys that the handler writes to. */
  readonly keys: readonly KeyTable[];
  /** How long a stalled consumer may hold its locks. */
  readonly pause: PauseLimit;
}

/** Generates the SQL for the tables of one role. A step is an operation on such a table, such as `insert-key`. */
interface Builder<Printed extends Step> {
  /** For each step, the name of the generated statement that performs it. */
  readonly statements: Readonly<Record<Printed, string>>;
  /** The tables of keys that a table of this role adds to the handler. */
  readonly schedule?: (plan: Plan, table: SqlTable) => readonly KeyTable[];
  readonly build: (context: ScriptContext, table: SqlTable) => readonly DdlPart[];
}

const outboxStatements = { 'write-event': 'write event', 'lease-event': 'lease event', 'mark-event': 'mark event' };

export const builders: { readonly [Role in TableRole]: Builder<RoleSteps[Role]> } = {
  keys: {
    statements: { 'insert-key': 'remember', 'claim-key': 'claim', 'complete-claim': 'remember' },
    schedule: (plan, table) => [scheduleKeys(plan, table)],
    build: buildKeys,
  },
  'dedup-table': {
    statements: { 'insert-key': 'remember' },
    schedule: scheduleDedupTable,
    build: buildKeys,
  },
  offsets: {
    statements: { 'advance-offset': 'advance' },
    build: ({ plan, sql, keys, pause }, table) =>
      buildStoredOffsets(sql, plan, { log: describeLog(table), tables: keys, pause }),
  },
  'call-results': {
    statements: { 'record-call': 'claim', 'store-result': 'answer' },
    build: ({ plan, sql }, table) => [buildCallResults(sql, plan, scheduleKeys(plan, table))],
  },
  claims: {
    statements: { 'claim-key': 'claim', 'complete-claim': 'complete' },
    schedule: (plan, table) => [scheduleClaims(plan, table)],
    build: ({ plan, sql }, table) => {
      const claims = scheduleClaims(plan, table);
      return [buildSources(sql, claims), ...buildInbox(sql, plan, claims), ...buildClaimStatements(sql, plan, claims)];
    },
  },
  outbox: {
    statements: outboxStatements,
    build: ({ plan, sql }, table) => buildOutbox(sql, plan, table),
  },
  'consumer-outbox': {
    statements: outboxStatements,
    build: ({ plan, sql }, table) => buildConsumerOutbox(sql, plan, table),
  },
};

/**
 * Builds all key tables and the one transaction that they share. Only the call for the first key table returns
 * anything, and none does in a design with stored offsets, where the `offsets` builder generates this SQL.
 */
function buildKeys({ plan, sql, log, keys, pause }: ScriptContext, { spec }: SqlTable): readonly DdlPart[] {
  const [first] = keys;
  if (log !== undefined || first?.spec !== spec) return [];
  return [
    buildSources(sql, first),
    ...keys.flatMap((table) => buildInbox(sql, plan, table)),
    ...buildInboxTransaction(sql, plan, keys, pause),
    ...(readBatchSize(plan) === undefined ? [] : [buildBatchTransaction(sql, plan, { tables: keys, pause })]),
  ];
}

/**
 * Throws unless the script has a statement for every step of every table. The type checker cannot catch a builder that
 * hard-codes a table name, or that omits a step when a design combines several roles.
 */
export function checkSteps(sql: Dialect, { tables, parts }: DdlScript): void {
  const printed = parts.flatMap(({ application }) => application);
  for (const { table, spec, context } of tables) {
    const names: Partial<Record<Step, string>> = builders[spec.role].statements;
    const missing = context.steps.find(
      (step) => !printed.some((each) => each.name === names[step] && each.sql.includes(` ${sql.qualify(table)} `)),
    );
    if (missing !== undefined) throw new Error(`the role ${spec.role} prints no SQL for ${missing} on ${table}`);
  }
}
