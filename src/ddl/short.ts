// Builds and prints the script of `ddl --short`: the minimum SQL for one consumer, in 40 lines below its header if possible.
import { InputError } from '../errors/input-error.ts';
import { type Plan, type TableSpec, hasSecondEffect } from '../model/index.ts';
import { printQuantity } from '../units/index.ts';
import { readBatchSize } from './batch/size.ts';
import { batchEffectNote } from './batch/transaction.ts';
import { describeChoice } from './choice.ts';
import { buildClaimStatements, describeToken, scheduleClaims } from './claims.ts';
import { comment, joinBlocks, commentWidth, wrap } from './comments.ts';
import { describeDeployment, keysOwnRow, listSpecs, readClaimSeconds } from './design.ts';
import type { Dialect } from './dialect.ts';
import { describeInvalidKey, describeKeyForms, describeUniqueColumns } from './message-key.ts';
import { hidesBacklog } from './progress.ts';
import { describeAcknowledgement, describeWait } from './replies.ts';
import { buildResponses, findResponseColumn } from './responses.ts';
import { buildUniqueRow } from './row-sql.ts';
import { type KeyTable, pauseLimit, scheduleKeys, type SqlTable } from './schedule.ts';
import { type ApplicationStatement, commentOut, type DdlPart, type DdlScript } from './script.ts';
import { createTable, findTimeColumn, layOutTable } from './table.ts';
import { buildInboxTransaction } from './transactions.ts';

const mostLines = 40;

function rejectDesign({ selected }: Plan): never {
  const message = `applies only to an inbox table, claimed keys or a unique key, but the design is: ${selected.name}`;
  throw new InputError([{ place: '--short', message, example: '--short --design inbox-table' }]);
}

/** A table without the columns and indexes that the profile adds to it. */
function trimTable(plan: Plan, table: SqlTable): SqlTable {
  const columns = table.layout.columns.filter(
    ({ use, name }) => use !== 'extra' || name === findResponseColumn(plan, table),
  );
  const indexes = table.layout.indexes.filter((index) => index.name === findTimeColumn(table));
  return { ...table, layout: { ...table.layout, columns, indexes } };
}

const isKeyTable = ({ role }: TableSpec): boolean => role === 'keys' || role === 'claims';

/**
 * A note for the full script that suggests `--short`, if the design has one table and `--short` prints it unchanged.
 */
export function suggestShortScript(plan: Plan, [table, ...others]: readonly SqlTable[]): readonly string[] {
  if (hasSecondEffect(plan.profile)) return [];
  if (table === undefined || others.length > 0 || !isKeyTable(table.spec) || table.context.cleanup !== 'delete')
    return [];
  const { columns, indexes } = trimTable(plan, table).layout;
  if (columns.length < table.layout.columns.length || indexes.length < table.layout.indexes.length) return [];
  return ['If only one consumer uses the table, --short is enough.'];
}

/** Lays out the design's table of dedup keys or claims, with its cleanup schedule. Rejects any other design. */
function layOutKeys(plan: Plan, sql: Dialect): KeyTable {
  const [spec] = listSpecs(plan, 'consumer');
  if (spec === undefined || !isKeyTable(spec)) return rejectDesign(plan);
  const lean = trimTable(plan, layOutTable(plan.profile, spec, sql.store));
  return spec.role === 'claims' ? scheduleClaims(plan, lean) : scheduleKeys(plan, lean);
}

/** Short notes by statement name. The keys select the statements to take from the full script, in order of use. */
function listNotes(plan: Plan, sql: Dialect, keys: KeyTable): Readonly<Record<string, string>> {
  const invalid = [describeInvalidKey(sql, keys), ...describeKeyForms(sql, keys)].join(' ');
  const claim = (then: string): Record<string, string> => ({
    claim: `1 row: ${then}. ${sql.duplicateResult}: take over. ${invalid}`,
    'take over': `1 row: ${then}. 0 rows: look up the claim.`,
    lookup: `A row: acknowledge the duplicate. No row: do not acknowledge. ${describeWait(plan, readClaimSeconds(plan))[0] ?? ''}`,
  });
  if (keys.spec.role === 'claims') {
    return {
      ...claim(`apply the effect within ${printQuantity(readClaimSeconds(plan), 's')}`),
      complete: 'Run after the effect, then acknowledge. After an error, retry only this.',
      release: 'Run if the effect failed, but not after a timeout. Do not acknowledge.',
    };
  }
  const isClaimed = keys.context.steps.includes('claim-key');
  return {
    ...(isClaimed && claim('process the message')),
    begin: '',
    remember: isClaimed
      ? '0 rows: ROLLBACK and start again.'
      : `${sql.duplicateResult}: a duplicate. ROLLBACK and acknowledge. ${invalid}`,
    effect: 'Replace this with your own writes.',
    commit: 'Acknowledge after this.',
  };
}

function listHandlerStatements(plan: Plan, sql: Dialect, keys: KeyTable): readonly ApplicationStatement[] {
  const parts =
    keys.spec.role === 'claims'
      ? buildClaimStatements(sql, plan, keys)
      : buildInboxTransaction(sql, plan, [keys], pauseLimit(plan));
  const all = parts.flatMap(({ application }) => application);
  return Object.entries(listNotes(plan, sql, keys)).flatMap(([name, note]) =>
    all
      .filter((statement) => statement.name === name)
      .map((statement) => ({ ...statement, notes: note ? [note] : [] })),
  );
}

/**
 * Converts the handler's transaction for one message into one for a batch. The insert for one message is kept, to retry
 * a failed batch one message at a time.
 */
function batchHandler(sql: Dialect, keys: KeyTable, size: number, handler: DdlPart): readonly DdlPart[] {
  const { lookup, insert } = sql.batchKeys(keys);
  const transaction = handler.application.flatMap((statement) => {
    if (statement.name === 'remember') return sql.bind([insert]);
    return statement.name === 'effect' ? { ...statement, notes: [batchEffectNote] } : statement;
  });
  return [
    {
      title: 'Batch transaction',
      notes: [`Process up to ${size} messages in one transaction.`],
      setup: [],
      application: [...sql.bind(lookup ? [lookup] : []), ...transaction],
    },
    {
      title: 'Insert for one message',
      notes: [
        'After any error, roll back and retry the batch one message at a time, with this insert.',
        ...handler.notes,
      ],
      setup: [],
      application: handler.application.filter(({ name }) => name === 'remember'),
    },
  ];
}

function buildCleanup(plan: Plan, sql: Dialect, keys: KeyTable): readonly ApplicationStatement[] {
  const { table, windowSeconds, cleanup: by } = keys;
  if (by.kind !== 'deletes') return rejectDesign(plan);
  const time = findTimeColumn(keys);
  const usesClock = hidesBacklog(plan.profile);
  const argument = ` Pass the publish time of the oldest unacknowledged message, or now if there is none${sql.store.id === 'mysql' ? ', in epoch seconds' : ''}.`;
  const expired = `${time} < ${usesClock ? sql.now : sql.progress.utc} - INTERVAL '${windowSeconds}' SECOND`;
  return sql.bind([
    {
      name: 'clean',
      query: `clean_${table}`,
      sql: sql.deleteBatch(sql.qualify(table), expired, time, by.batch),
      notes: [
        `Keeps ${printQuantity(windowSeconds, 's')}. Every ${printQuantity(by.intervalSeconds, 's')}, repeat until it deletes 0 rows.${usesClock ? '' : argument}`,
      ],
    },
  ]);
}

/** One-sentence notes for the top of the script. They summarize what only the full script explains or contains. */
function listRemarks(plan: Plan, steps: readonly string[]): readonly string[] {
  const { selected, recommendation } = plan;
  return [
    ...describeChoice(plan, {}),
    ...(selected.key === recommendation.key ? [] : [`The plan recommends: ${recommendation.name}.`]),
    ...(listSpecs(plan, 'producer').length > 0 ? ['The outbox is in the full script.'] : []),
    ...steps,
    ...describeDeployment(plan),
  ];
}

export function buildShortScript(plan: Plan, sql: Dialect, steps: readonly string[]): DdlScript {
  if (hasSecondEffect(plan.profile))
    throw new InputError([
      { place: '--short', message: 'applies only to a handler with one effect. Omit it for the full script' },
    ]);
  const body = keysOwnRow(plan)
    ? {
        notes: [...listRemarks(plan, steps), ...describeAcknowledgement(plan)],
        tables: [],
        parts: buildUniqueRow(sql, plan, true),
      }
    : buildKeyTableScript(plan, sql, steps);
  return {
    title: `SQL for ${sql.name}, generated by dedup-planner ddl --short.`,
    ...body,
  };
}

/** An inbox or claim design for one consumer: a table, the handler's statements and one cleanup statement. */
function buildKeyTableScript(plan: Plan, sql: Dialect, steps: readonly string[]): Omit<DdlScript, 'design' | 'title'> {
  const keys = layOutKeys(plan, sql);
  const cleanup = buildCleanup(plan, sql, keys);
  const perHandler = keys.keyColumns.some(({ use }) => use === 'handler') ? ' per handler name' : '';
  const handlerNotes = [
    ...(keys.spec.role === 'claims'
      ? [`Use autocommit. The token is ${describeToken(sql)}, new for each attempt.`]
      : []),
    'After an error that is not listed, do not acknowledge.',
    ...(sql.store.id === 'mysql' ? ['Keep sql_mode strict.'] : []),
    ...describeAcknowledgement(plan),
  ];
  const handler: DdlPart = {
    title: 'Handler',
    notes: handlerNotes,
    setup: [],
    application: listHandlerStatements(plan, sql, keys),
  };
  const batch = readBatchSize(plan);
  return {
    notes: [
      `This table serves one consumer${perHandler}. Another one that shared it would lose messages.`,
      ...listRemarks(plan, steps),
      ...describeUniqueColumns(keys),
    ],
    tables: [keys],
    parts: [
      { title: 'Table', notes: [], setup: createTable(sql, keys), application: [] },
      ...(batch === undefined ? [handler] : batchHandler(sql, keys, batch, handler)),
      ...buildResponses(sql, plan, keys),
      { title: 'Cleanup', notes: [], setup: [], application: cleanup },
    ],
  };
}

const joinLines = (text: string): string => text.replaceAll(/(?<=\()\n *|\n(?=\))/g, '').replaceAll(/\n */g, ' ');

/**
 * Levels of compaction for fitting the script into `mostLines`. Each level includes the ones before it. In order, they
 * put each application statement on one line, join notes into one paragraph, remove blank lines, put each setup
 * statement, such as CREATE TABLE, on one line, and double the width of the notes.
 */
const density = { roomy: 0, statementPerLine: 1, runningNotes: 2, noGaps: 3, tablePerLine: 4, wideNotes: 5 } as const;

function printAt(level: number, parts: DdlScript['parts']): string {
  const printSql = (sql: string, limit: number): readonly string[] =>
    `${level >= limit ? joinLines(sql) : sql};`.split('\n');
  const printNotes = (paragraphs: readonly string[]): readonly string[] =>
    comment(
      level >= density.runningNotes && paragraphs.length > 0 ? [paragraphs.join(' ')] : paragraphs,
      '--',
      level >= density.wideNotes ? 2 * commentWidth : commentWidth,
    );
  const printStatement = ({
    name,
    query = name,
    parameters,
    ...statement
  }: ApplicationStatement): readonly string[] => {
    const signature = `${query}${parameters.length === 0 ? '' : `(${parameters.map((each) => each.name).join(', ')})`}`;
    const lines = printSql(statement.sql, density.statementPerLine);
    // The query of a batch is too long to read as one line.
    const isWrapped = statement.hasRows === true && level >= density.statementPerLine && level < density.tablePerLine;
    return [
      ...comment(statement.notes.map((note) => `${signature}: ${note}`)),
      ...(isWrapped ? wrap(lines.join(' '), commentWidth - 5) : lines).map((line) => `--   ${line}`),
    ];
  };
  const blocks = parts.map((part) => [
    ...printNotes(part.notes),
    ...part.setup.flatMap((statement) => printSql(statement, density.tablePerLine)),
    ...printNotes(part.alternative?.notes ?? []),
    ...(part.alternative?.statements ?? []).flatMap((sql) =>
      commentOut(level >= density.tablePerLine ? joinLines(sql) : sql),
    ),
    ...part.application.flatMap(printStatement),
  ]);
  return joinBlocks(level >= density.noGaps ? [blocks.flat()] : blocks);
}

/** Prints the header, and the rest at the lowest level of `density` that fits into `mostLines`, or else at the highest. */
export function printShortScript({ title, notes, parts }: DdlScript): string {
  const fits = (level: number): boolean => printAt(level, parts).trimEnd().split('\n').length <= mostLines;
  return `${joinBlocks([comment([title, ...notes])])}\n${printAt(Object.values(density).find(fits) ?? density.wideNotes, parts)}`;
}
