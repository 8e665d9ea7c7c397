import { listSides } from '../ddl/design.ts';
import * as ddl from '../ddl/index.ts';
import type { DdlOptions } from '../ddl/schema.ts';
import { chooseTarget, type DdlTarget, ddlTargets } from '../ddl/targets.ts';
import { type Plan, planToBuild } from '../model/index.ts';
import { findOwningLibrary } from '../model/inputs.ts';
import { prepareScript } from '../report/steps/script-header.ts';
import { requireOneOf } from './arguments.ts';

const readTarget = (target: DdlTarget | undefined): DdlTarget | undefined =>
  target === undefined ? undefined : requireOneOf('target', target, ddlTargets);

/**
 * Returns the plan's design as one script for a store, by default the one in the profile.
 * @throws InputError for an unknown target, an invalid schema name or a design that this workload cannot use.
 */
export function renderDdl(stated: Plan, store?: DdlTarget, options: DdlOptions = {}): string {
  const target = readTarget(store);
  const plan = planToBuild(stated);
  const { printed, preface } = prepareScript(plan, target, options);
  const sides = listSides(printed);
  if (findOwningLibrary(plan.profile) !== undefined || sides.length === 0) {
    const rest = sides.length > 0 ? ['For the SQL of your own outbox, use --directory.'] : [];
    return ddl
      .renderLibraryFiles(plan, target, options, { ...preface, problems: [...preface.problems, ...rest] })
      .map(({ text }) => text)
      .join('');
  }
  // The instructions for the profile's library are prose, which cannot be appended to a JavaScript module or Lua
  // script.
  const isCode = !['postgres', 'mysql', 'steps'].includes(chooseTarget(printed, target, 'consumer'));
  const changes = isCode || options.short === true ? [] : ddl.renderLibraryFiles(plan, target, options);
  return [ddl.renderDdl(printed, target, options, preface), ...changes.map(({ text }) => text)].join('\n');
}

/**
 * Returns the files of `ddl --directory`: a schema and named queries for each database, and Prometheus alert rules.
 * @throws InputError like `renderDdl`.
 */
export function renderDdlFiles(stated: Plan, store?: DdlTarget, options: DdlOptions = {}): readonly ddl.DdlFile[] {
  const target = readTarget(store);
  const plan = planToBuild(stated);
  const { printed, preface } = prepareScript(plan, target, options);
  return [
    ...ddl.renderDdlFiles(printed, target, options, preface),
    ...ddl.renderLibraryFiles(plan, target, options, preface),
  ];
}
