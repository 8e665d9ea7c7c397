import type { Plan } from '../model/index.ts';
import { mysqlScript } from './mysql.ts';
import { postgresScript } from './postgres.ts';
import type { DdlOptions } from './schema.ts';
import { printScript } from './script.ts';

/** The databases whose SQL is known. */
const dialects = {
  postgres: { build: postgresScript, separator: undefined },
  mysql: { build: mysqlScript, separator: '//' },
} as const;

export type DdlDialect = keyof typeof dialects;

export const isDialect = (word: string): word is DdlDialect => Object.hasOwn(dialects, word);

export const ddlDialects: readonly DdlDialect[] = Object.keys(dialects).filter(isDialect);

/**
 * The design of a plan as a script for `psql` or `mysql`.
 * @param problems the plan's findings, which are printed first
 */
export function renderDdl(
  plan: Plan,
  dialect: DdlDialect,
  options: DdlOptions = {},
  problems: readonly string[] = [],
): string {
  const { build, separator } = dialects[dialect];
  const script = build(plan, options);
  return printScript({ ...script, notes: [...problems, ...script.notes] }, separator);
}
