import { InputError } from '../errors/input-error.ts';
import { cleanupOf, designOf, hasDedupTable, type Plan, publishesOnly } from '../model/index.ts';
import { describeAdoption } from './adoption.ts';
import { builders, checkSteps, type ScriptContext } from './builders.ts';
import { describeChoice } from './choice.ts';
import { describeDeployment, describeDesign, keysOwnRow, listSpecs, printTitle } from './design.ts';
import { type Dialect, lockTimeoutSeconds } from './dialect.ts';
import { describeDefaultInterval } from './interval.ts';
import { describeLog } from './log.ts';
import { buildVersionedWrite } from './repeatable-writes.ts';
import { describeAcknowledgement } from './replies.ts';
import { buildResponses } from './responses.ts';
import { buildUniqueRow } from './row-sql.ts';
import { pauseLimit, scheduleKeys, type SqlTable } from './schedule.ts';
import type { ScriptOptions } from './schema.ts';
import { type DdlPart, type DdlScript, describeEpochs, isCompound } from './script.ts';
import { buildShortScript, suggestShortScript } from './short.ts';
import { layOutTable } from './table.ts';
import { buildKeyChecks, buildLayoutCheck, buildNoTablesCheck } from './upgrade.ts';
import { buildWindowCheck, statesWindow } from './upgrade-window.ts';

const describeUpgrade = ({ encloseUpgrade }: Dialect): readonly string[] => [
  'This script adds what the tables of an earlier release lack, and keeps their rows. Run it, and then deploy the new statements.',
  encloseUpgrade === undefined
    ? 'It cannot be rolled back, so run it with a client that stops at the first error.'
    : 'It is one statement: after an error, nothing has changed.',
  `Each change fails after waiting ${lockTimeoutSeconds} s for a lock. If that happens, run the script again.`,
  'If the tables are from 0.1.0, or an inbox gains claims, first stop everything that uses them: the old statements do not fit the new tables.',
];

/** The design that the profile names, or else the recommended one, in the SQL of one database. */
export function buildScript(
  plan: Plan,
  sql: Dialect,
  options: ScriptOptions,
  steps: readonly string[] = [],
): DdlScript {
  const { selected } = plan;
  if (plan.review?.verdict === 'impossible') {
    throw new InputError([{ place: 'design', message: `${selected.name} is not possible with this profile` }]);
  }
  const isShort = options.short === true && options.side !== 'producer';
  const script = isShort ? buildShortScript(plan, sql, steps) : buildFullScript(plan, sql, options, steps);
  checkSteps(sql, script);
  return script;
}

function buildFullScript(plan: Plan, sql: Dialect, options: ScriptOptions, steps: readonly string[]): DdlScript {
  const { upgrade = false, side, handlerSeconds } = options;
  const { selected, profile } = plan;
  const hasConsumer = side !== 'producer' && !publishesOnly(profile);
  const design = designOf(selected);
  const tables = listSpecs(plan, side)
    .map((spec) => layOutTable(profile, spec, sql.store))
    .map((table) => (upgrade ? { ...table, keepsWindow: !statesWindow(table) } : table));
  const offsets = tables.find(({ spec }) => spec.role === 'offsets');
  const keys = tables.flatMap((table) => builders[table.spec.role].schedule?.(plan, table) ?? []);
  const context = { plan, sql, log: offsets && describeLog(offsets), keys, pause: pauseLimit(plan, handlerSeconds) };
  const outboxes = tables.filter(({ spec }) => spec.role === 'outbox');
  const consumerTables = tables.filter((table) => !outboxes.includes(table));
  const consumer = hasConsumer ? buildConsumer(context, consumerTables, upgrade) : [];
  const parts = [...consumer, ...buildTables(context, outboxes)].map((part) =>
    upgrade ? { ...part, setup: part.upgrade ?? [] } : part,
  );
  const notes = [
    ...describeDesign(plan),
    ...describeChoice(plan, options),
    ...(hasConsumer ? describeDefaultInterval(plan) : []),
    ...steps,
  ];
  if (consumerTables.some(({ spec }) => cleanupOf(profile, spec) === 'ttl'))
    notes.push('This database has no TTL, so keys are deleted in batches.');
  if (consumer.length === 0 && hasConsumer) {
    notes.push(
      `This design keeps no dedup state in a SQL database: ${parts.length === 0 ? 'there is no SQL to run' : 'only the outbox follows'}.`,
    );
    if (hasDedupTable(design))
      notes.push("Keep the dedup keys in a state store that commits with the broker's transaction.");
  }
  if (parts.length > 0) {
    notes.push(
      ...(hasConsumer ? [...describeDeployment(plan), ...describeAcknowledgement(plan)] : []),
      ...(hasConsumer && !upgrade ? describeAdoption(plan) : []),
      ...describeUse(sql, parts, options),
      ...(upgrade && consumer.length > 0 && outboxes.length > 0
        ? ['If the outbox is in another database, use --directory, which writes a script for each.']
        : []),
      ...(upgrade ? [] : suggestShortScript(plan, tables)),
    );
  }
  return {
    title: printTitle(plan, `SQL for ${sql.name}`),
    notes,
    tables,
    parts,
    enclose: upgrade && parts.some(({ setup }) => setup.length > 0) ? sql.encloseUpgrade : undefined,
  };
}

const describeUse = (sql: Dialect, parts: readonly DdlPart[], { upgrade, side }: ScriptOptions): readonly string[] => [
  ...(upgrade === true ? describeUpgrade(sql) : []),
  ...(side === undefined
    ? ['Run this script once. The indented comments are statements for your application.', ...describeEpochs(parts)]
    : [`Run this script once in the ${side}'s database. The application's statements are in ${side}.queries.sql.`]),
  ...(upgrade !== true && parts.some(({ setup }) => setup.some(isCompound)) ? sql.notes.routines : []),
];

const buildTables = (context: ScriptContext, tables: readonly SqlTable[]): readonly DdlPart[] =>
  tables.flatMap((table) => builders[table.spec.role].build(context, table));

function buildConsumer(context: ScriptContext, tables: readonly SqlTable[], upgrade: boolean): readonly DdlPart[] {
  const { plan, sql, log, keys } = context;
  // A user who names the unique key can still have a dedup table, as during the first window after adopting it.
  if (keysOwnRow(plan))
    return [
      ...(upgrade && plan.review === undefined ? [buildNoTablesCheck(sql)] : []),
      ...buildUniqueRow(sql, plan),
      ...buildTables(context, tables),
    ];
  const calls = tables.filter(({ spec }) => spec.role === 'call-results').map((table) => scheduleKeys(plan, table));
  return [
    ...(upgrade && tables.length > 0 ? [buildLayoutCheck(sql, [...keys, ...calls], log)] : []),
    ...(upgrade ? buildWindowCheck(sql, [...keys, ...calls]) : []),
    ...buildTables(context, tables),
    ...keys.flatMap((table) => buildResponses(sql, plan, table)),
    ...(upgrade ? buildKeyChecks(sql, [...keys, ...calls]) : []),
    // The versioned write has an example table in place of the user's own data, so that table is not in `tables`.
    ...(designOf(plan.selected).hasIdempotentEffect === true ? [buildVersionedWrite(sql)] : []),
  ];
}
