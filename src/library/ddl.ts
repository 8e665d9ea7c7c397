import { type DdlDialect, ddlDialects, renderDdl as renderScript } from '../ddl/index.ts';
import type { DdlOptions } from '../ddl/schema.ts';
import { InputError } from '../errors/input-error.ts';
import type { Plan } from '../model/index.ts';
import { listDesignProblems } from '../report/design-problems.ts';
import { fillRounded } from '../report/template.ts';
import { requireOneOf } from './arguments.ts';

/**
 * Returns the plan's design as a script for `psql` or `mysql`.
 * @throws InputError for an unknown dialect, an invalid schema name or a design that this workload cannot use.
 */
export function renderDdl(plan: Plan, dialect: DdlDialect, options: DdlOptions = {}): string {
  requireOneOf('dialect', dialect, ddlDialects);
  const { possible, headline } = plan.selected;
  if (!possible) throw new InputError([{ place: 'design', message: fillRounded(headline, plan) }]);
  return renderScript(plan, dialect, options, listDesignProblems(plan));
}
