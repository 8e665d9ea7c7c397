import { InputError } from '../errors/input-error.ts';
import type { Plan } from '../model/index.ts';
import { adoptionPage } from './adoption.ts';
import { describeChoice } from './choice.ts';
import { listSides } from './design.ts';
import { buildScript } from './design-script.ts';
import type { Dialect } from './dialect.ts';
import { type Alert, listAlerts } from './health/alerts.ts';
import { buildHealthQuery, printAlertRules } from './health/print.ts';
import { buildLibraryScript } from './library.ts';
import { createDialect as createMysql } from './mysql.ts';
import { createDialect as createPostgres } from './postgres.ts';
import { printQueries } from './queries.ts';
import { type DdlOptions, type Preface, quoteSchema, type ScriptOptions, type Side } from './schema.ts';
import { type DdlScript, printScript } from './script.ts';
import { printShortScript } from './short.ts';
import { printSteps } from './steps.ts';
import { dynamodbCode } from './stores/dynamodb.ts';
import { mongodbCode } from './stores/mongodb.ts';
import { printStoreFiles, printStoreScript } from './stores/print.ts';
import { redisCode } from './stores/redis.ts';
import { chooseTarget, type DdlTarget, isDialect } from './targets.ts';

/**
 * The supported SQL dialects. `quote` encloses identifiers, and `separator` is the DELIMITER for statements that
 * contain semicolons.
 */
const dialects = {
  postgres: { create: createPostgres, quote: '"', separator: undefined },
  mysql: { create: createMysql, quote: '`', separator: '//' },
} as const;

/** The stores for which application code is generated instead of SQL. */
const stores = { redis: redisCode, mongodb: mongodbCode, dynamodb: dynamodbCode } as const;

export type DdlDialect = keyof typeof dialects;

/** One of the files that `ddl --directory` writes. */
export interface DdlFile {
  readonly name: string;
  readonly text: string;
}

function createSql(dialect: DdlDialect, options: DdlOptions): Dialect {
  const { create, quote } = dialects[dialect];
  return create(quoteSchema(options, quote));
}

const chooseSeparator = (dialect: DdlDialect, { delimiter }: DdlOptions): string | undefined =>
  delimiter === false ? undefined : dialects[dialect].separator;

function buildSql(plan: Plan, dialect: DdlDialect, options: ScriptOptions, preface: Preface): DdlScript {
  const steps = preface.describeSteps(listSides(plan).length > 1 ? options.side : undefined);
  const script = buildScript(plan, createSql(dialect, options), options, steps);
  return { ...script, notes: [...preface.problems, ...script.notes] };
}

function checkOptions(targets: readonly DdlTarget[], { schema, upgrade, short }: DdlOptions): void {
  const reject = (place: string, message: string, example?: string): never => {
    throw new InputError([{ place, message, ...(example !== undefined && { example }) }]);
  };
  if (short === true && upgrade === true) reject('--short', 'cannot be combined with --upgrade');
  if (short === true && !targets.slice(0, 1).some(isDialect))
    reject('--short', 'applies only to PostgreSQL and MySQL', '--for postgres');
  if (targets.some(isDialect)) return;
  if (schema !== undefined) reject('--schema', 'applies only to PostgreSQL and MySQL', '--for postgres');
  if (upgrade === true && !targets.includes('redis'))
    reject(
      '--upgrade',
      `applies only to PostgreSQL, MySQL and Redis. The keys of other stores need no upgrade. To change the design, see ${adoptionPage}. Otherwise print the code again, and name the design in the first lines of your deployed code`,
      '--design inbox-table',
    );
}

const noPreface: Preface = { problems: [], describeSteps: () => [] };

/** Renders the selected design of a plan as one script: SQL, code for a store such as Redis, or steps in prose. */
export function renderDdl(plan: Plan, requested?: DdlTarget, options: DdlOptions = {}, preface = noPreface): string {
  const target = chooseTarget(plan, requested, 'consumer');
  checkOptions([target], options);
  if (isDialect(target)) {
    const script = buildSql(plan, target, options, preface);
    return options.short === true ? printShortScript(script) : printScript(script, chooseSeparator(target, options));
  }
  if (target === 'steps') return printSteps(plan, listSides(plan), preface);
  return printStoreScript(plan, stores[target], options, preface);
}

/**
 * Renders the changes to make to the inbox or outbox library that the profile names, if any. They are SQL for
 * PostgreSQL and MySQL, and prose for other stores.
 */
export function renderLibraryFiles(
  plan: Plan,
  requested: DdlTarget | undefined,
  options: DdlOptions,
  { problems, describeSteps }: Preface = noPreface,
): readonly DdlFile[] {
  const { library } = plan.profile;
  if (library === undefined) return [];
  const target = chooseTarget(plan, requested, 'consumer');
  const sql = isDialect(target) ? createSql(target, options) : undefined;
  const script = buildLibraryScript(plan, library, sql);
  const text = printScript({ ...script, notes: [...problems, ...script.notes, ...describeSteps()] });
  return [sql ? { name: 'library.sql', text } : { name: 'library.txt', text: text.replaceAll(/^-- (?:-+\n)?/gm, '') }];
}

/** The files for the consumer's or the producer's database, and the alerts that its health query feeds. */
interface SideFiles {
  readonly files: readonly DdlFile[];
  readonly alerts?: readonly Alert[];
}

function printSqlFiles(plan: Plan, script: DdlScript, dialect: DdlDialect, side: Side, options: DdlOptions): SideFiles {
  const parts = script.parts.filter(({ setup }) => setup.length > 0).map((part) => ({ ...part, application: [] }));
  const schema = printScript({ ...script, parts }, chooseSeparator(dialect, options));
  const sql = createSql(dialect, options);
  const alerts = listAlerts(plan, sql, side, script.tables);
  const health = alerts.length === 0 ? [] : [buildHealthQuery(sql, alerts)];
  const files = [
    { name: `${side}.${options.upgrade === true ? 'upgrade' : 'schema'}.sql`, text: schema },
    { name: `${side}.queries.sql`, text: printQueries(sql, script, health, describeChoice(plan, options)) },
  ];
  return { files, alerts };
}

/**
 * Renders the selected design as separate files for the consumer's database and, if there is an outbox, the producer's.
 * The alert rules of both are in the last file.
 */
export function renderDdlFiles(
  plan: Plan,
  requested?: DdlTarget,
  options: DdlOptions = {},
  preface = noPreface,
): readonly DdlFile[] {
  const sides = listSides(plan);
  if (sides.length === 0) return [];
  checkOptions(
    sides.map((side) => chooseTarget(plan, requested, side)),
    options,
  );
  const sideFiles = sides.map((side): SideFiles => {
    const target = chooseTarget(plan, requested, side);
    if (isDialect(target)) {
      const script = buildSql(plan, target, { ...options, side }, preface);
      if (script.parts.length > 0) return printSqlFiles(plan, script, target, side, options);
    } else if (target !== 'steps') return { files: printStoreFiles(plan, stores[target], options, preface) };
    return { files: [{ name: `${side}.steps.txt`, text: printSteps(plan, [side], preface) }] };
  });
  const alerts = sideFiles.flatMap((side) => side.alerts ?? []);
  const rules = alerts.length === 0 ? [] : [{ name: 'alerts.yaml', text: printAlertRules(plan, alerts) }];
  return [...sideFiles.flatMap(({ files }) => files), ...rules];
}
