// Builds the `ddl` output for a service whose inbox or outbox table is created by a third-party messaging library: the
// settings to change, and the cleanup index and cleanup job if they are missing.
import type { RuleId } from '../generated/ids.ts';
import {
  type Fields,
  findStore,
  hasAgeColumn,
  hasAgeIndex,
  outboxTable,
  placeTable,
  type Plan,
  statedInbox,
  consumerOutboxTable,
  hasSecondEffect,
} from '../model/index.ts';
import {
  describeSetting,
  isStated,
  lacksCleanup,
  type Library,
  type LibraryTable,
  listRecords,
} from '../model/inputs.ts';
import { printEstimate, printQuantity } from '../units/index.ts';
import { buildConsumerOutbox } from './consumer-outbox.ts';
import { printTitle } from './design.ts';
import type { Dialect } from './dialect.ts';
import { recordLaterCall } from './effects.ts';
import { describeProgress, hidesBacklog } from './progress.ts';
import { dayInSeconds, deletes, readMetric } from './schedule.ts';
import { type DdlPart, type DdlScript, describeEpochs } from './script.ts';
import { longestName, layOutTable } from './table.ts';

/** A library's table in one database. Without an SQL dialect, the changes are described in prose only. */
interface Subject {
  readonly plan: Plan;
  readonly library: Library;
  readonly table: LibraryTable;
  readonly sql: Dialect | undefined;
}

const findCorrection = ({ corrected }: Plan, path: string): number | string | undefined =>
  corrected?.changes.find(({ input }) => input === path)?.value;

/** The settings that a fix changes or the profile states. */
function buildSettings(plan: Plan, { settings = {} }: Library): DdlPart {
  const { profile } = plan;
  const changes = Object.entries(settings).flatMap(([path, { name }]) => {
    const value = findCorrection(plan, path) ?? (isStated(profile, path) ? profile.inputs.get(path)?.value : undefined);
    const isSet = typeof value === 'number' || typeof value === 'string';
    return isSet ? `Set ${describeSetting(profile, path, value) ?? name}.` : [];
  });
  return {
    title: 'Settings',
    notes: changes.length > 0 ? changes : ['No setting needs to change.'],
    setup: [],
    application: [],
  };
}

/** The name of a table that was read from migrations or a database, after its schema if it has one. */
function readImportedName({ plan, library }: Subject): readonly string[] | undefined {
  const origin = plan.profile.inputs.get(`${library.section}.table.columns`)?.origin;
  return origin?.kind === 'setting' ? /^table (.+)/.exec(origin.setting)?.[1]?.split('.') : undefined;
}

const quoteName = ({ sql }: Subject, name: string): string => sql?.quote(name) ?? name;

/** The table's name for use in SQL. A schema given with `--schema` replaces the table's own schema. */
function nameTable(subject: Subject): string {
  const { table, sql } = subject;
  const path =
    readImportedName(subject)?.map((part) => quoteName(subject, part)) ?? [table.schema ?? [], table.name].flat();
  const name = path.at(-1) ?? table.name;
  const qualified = sql?.qualify(name) ?? name;
  return qualified === name ? path.join('.') : qualified;
}

/** The columns or indexes of the user's own table, if the profile describes it. */
function readOwn({ plan: { profile }, library: { section } }: Subject, part: 'columns' | 'indexes'): readonly Fields[] {
  const input = profile.inputs.get(`${section}.table.${part}`);
  return input?.origin.kind === 'system' ? [] : listRecords(input?.value);
}

/**
 * The name of the timestamp column by which rows expire. The spelling in the user's own table takes precedence, because
 * a naming convention can change the library's spelling.
 */
function nameAgeColumn(subject: Subject): string {
  const own = readOwn(subject, 'columns').find((column) => hasAgeColumn(subject.table, [column]))?.['name'];
  return own === undefined ? subject.table.age.column : quoteName(subject, own);
}

function buildIndex(subject: Subject): readonly DdlPart[] {
  const { plan, library, table, sql } = subject;
  const [columns, indexes] = [readOwn(subject, 'columns'), readOwn(subject, 'indexes')];
  const isIndexed = hasAgeIndex(table, columns.length > 0 ? indexes : [...table.indexes, ...indexes]);
  if (isIndexed || plan.profile.inputs.has(`${library.section}.indexes`)) return [];
  const column = nameAgeColumn(subject);
  const isNew = !hasAgeColumn(table, columns.length > 0 ? columns : table.columns);
  const notes = [
    ...(isNew
      ? [`Add the column ${column}, with the time of the insert as its default. Existing rows get the present time.`]
      : []),
    `Cleanup needs an index on ${column}, or it scans the whole table.`,
    library.findings?.['table.no-cleanup-index' satisfies RuleId]?.advice ?? [],
    sql?.migration.notes.addIndex ?? [],
  ].flat();
  const setup = sql?.migration.addIndex({
    table: nameTable(subject),
    columns: isNew ? [`${column} ${sql.migration.insertTime}`] : [],
    kind: 'INDEX',
    name: `${readImportedName(subject)?.at(-1) ?? table.name}_${table.age.column}`
      .toLowerCase()
      .replaceAll(/\W|^\d/g, '_')
      .slice(0, longestName),
    key: column,
  });
  return [{ title: 'Missing index', notes, setup: setup ?? [], application: [] }];
}

/** Whether a row can be the key of a duplicate that waits in a backlog, so that it must not expire by the clock. */
const followsProgress = ({ plan, library }: Subject): boolean =>
  library.section === 'inbox' && !hidesBacklog(plan.profile);

/** The SQL condition that selects the rows to delete: those that are `seconds` older than the progress or the clock. */
function printExpiredCondition(subject: Subject, seconds: number, sql: Dialect): string {
  const { age } = subject.table;
  const { utc, local } = followsProgress(subject) ? sql.progress : { utc: sql.now, local: 'current_timestamp' };
  const cutoff = age.isEpochMillis
    ? `(${sql.health.epoch(utc)} - ${seconds}) * 1000`
    : `${local} - interval '${seconds}' second`;
  return [`${nameAgeColumn(subject)} < ${cutoff}`, age.where ?? []].flat().join(' AND ');
}

function buildCleanup(subject: Subject): DdlPart {
  const { plan, library, table, sql } = subject;
  const [spec, window] =
    library.section === 'inbox'
      ? [statedInbox, findCorrection(plan, 'inbox.window') ?? plan.figures.get('window.configured')?.value]
      : [outboxTable, readMetric(plan, outboxTable, 'window')];
  const seconds = Math.ceil(Number(window ?? dayInSeconds));
  const { batch, intervalSeconds, rowsDue } = deletes(
    placeTable(plan.profile, spec),
    readMetric(plan, spec, 'insertsPerSecond') ?? 0,
  );
  const rows = printQuantity(batch, 'row');
  const waits = followsProgress(subject);
  const notes = [
    `${library.name} removes no rows. Every ${printQuantity(intervalSeconds, 's')}, delete those whose ${table.age.column}${table.age.isEpochMillis ? ', in milliseconds since 1970,' : ''} is more than ${printQuantity(seconds, 's')} ${waits ? 'before the time that you pass' : 'old'}, ${rows} at a time.`,
    waits ? describeProgress(plan, { windowSeconds: seconds, followsOffsets: false }) : [],
    `Commit each batch, and repeat until one is smaller.${rowsDue >= 1 ? ` About ${printEstimate(rowsDue, 'row')} are due per run.` : ''} The first run also deletes the backlog. That frees space for new rows, but does not shrink the files.`,
    table.age.note ?? [],
  ].flat();
  const statement = sql?.deleteBatch(
    nameTable(subject),
    printExpiredCondition(subject, seconds, sql),
    nameAgeColumn(subject),
    batch,
  );
  const application = sql && statement ? sql.bind([{ name: 'clean', sql: statement, notes: [] }]) : [];
  return { title: 'Cleanup job', notes, setup: [], application };
}

/** The outbox for the handler's second effect, which the library's inbox does not know about. */
function buildSecondEffect(plan: Plan, sql: Dialect | undefined): readonly DdlPart[] {
  const record = sql && hasSecondEffect(plan.profile) ? recordLaterCall(sql, plan) : [];
  if (sql === undefined || record.length === 0) return [];
  return [
    { title: 'Second effect', notes: [], setup: [], application: sql.bind(record) },
    ...buildConsumerOutbox(sql, plan, layOutTable(plan.profile, consumerOutboxTable, sql.store)),
  ];
}

/** What to change around the table of a library, which creates that table itself. */
export function buildLibraryScript(plan: Plan, library: Library, sql: Dialect | undefined): DdlScript {
  const { name, version, table, store } = library;
  const subject = table && { plan, library, table, sql };
  const work = subject ? [...buildIndex(subject), ...(lacksCleanup(library) ? [buildCleanup(subject)] : [])] : [];
  return {
    title: printTitle(plan, `Changes for ${name}`),
    notes: [
      library.summary,
      `${name} owns its table, so this does not create it. The facts are for ${name} ${version} on ${findStore(store)?.name}.`,
      ...(subject && work.length > 0
        ? [`If your table is not ${nameTable(subject)}, use --schema or edit the name.`]
        : []),
      ...describeEpochs(work),
    ],
    tables: [],
    parts: [
      buildSettings(plan, library),
      ...work,
      ...(library.section === 'inbox' ? buildSecondEffect(plan, sql) : []),
    ],
  };
}
