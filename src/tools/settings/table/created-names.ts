import type { Token } from './statements.ts';

const name = String.raw`(?:\S+ \. )?(\S+)`;
const patterns = [
  String.raw`(?:^| )create (?:(?!table |index |on |as )\S+ ){0,16}?(?:table|view|sequence) (?:if not exists )?${name}`,
  String.raw`(?:^| )alter (?:materialized view|view|foreign table) .{1,200} rename to (\S+)`,
  String.raw` constraint (\S+) (?:check|foreign|references) `,
].map((source) => new RegExp(source, 'g'));
const selectInto = new RegExp(
  String.raw`(?<! insert| merge) into (?:global |local )?(temp |temporary )?(?:unlogged )?(?:table )?${name}`,
);

/** Joins the tokens into lower-case text for the patterns. String literals become `?`, and names lose their quotes. */
const normalizeTokens = (tokens: readonly Token[]): string =>
  tokens.map(({ text }) => (/^\w?['$]/.test(text) ? '?' : text.toLowerCase().replaceAll(/["`]/g, ''))).join(' ');

/**
 * The names of the tables, views, sequences, checks and foreign keys that a SQL statement creates. Later statements may
 * refer to them, so they are found by pattern, even in a statement that the migration reader cannot interpret.
 */
export function listCreatedNames(tokens: readonly Token[]): string[] {
  const text = normalizeTokens(tokens);
  return patterns.flatMap((pattern) => [...text.matchAll(pattern)].flatMap(([, created]) => created ?? []));
}

/** The table that PostgreSQL's SELECT INTO creates. */
export function findSelectTarget(tokens: readonly Token[]): { name: string; isTemporary: boolean } | undefined {
  if (!/^(?:select|with)$/i.test(tokens[0]?.text ?? '')) return undefined;
  const [, temporary, target] = selectInto.exec(normalizeTokens(tokens)) ?? [];
  return target === undefined ? undefined : { name: target, isTemporary: temporary !== undefined };
}
