import { comment, joinBlocks } from './comments.ts';
import type { ApplicationStatement, DdlScript } from './script.ts';

/** The stand-in for the user's writes. It names a table that no schema creates. */
const isEffect = ({ name }: ApplicationStatement): boolean => name === 'effect';

/** What a query returns, in the words of sqlc. */
function classify({ sql, hasResult, hasRows }: ApplicationStatement): string {
  if (/^(?:INSERT|UPDATE|DELETE)\b/.test(sql)) return ':execrows';
  if (hasRows === true || (hasResult !== true && /\bLIMIT\b/.test(sql))) return ':many';
  return hasResult === true || /^SELECT\b.*\b(?:AS|FROM)\b/s.test(sql) ? ':one' : ':exec';
}

/** Gives each distinct statement a unique name. One that several transactions use is listed once. */
function nameQueries(statements: readonly ApplicationStatement[]): ReadonlyMap<string, ApplicationStatement> {
  const queries = new Map<string, ApplicationStatement>();
  for (const statement of statements) {
    if ([...queries.values()].some(({ sql }) => sql === statement.sql)) continue;
    const name = statement.query ?? statement.name.replaceAll(' ', '_');
    queries.set(queries.has(name) ? `${name}_${queries.size + 1}` : name, statement);
  }
  return queries;
}

/**
 * The application's statements as named queries. The guide comes first, because loaders take everything up to the next
 * name for a part of the query.
 */
export function printQueries({ title, parts }: DdlScript): string {
  const queries = [...nameQueries(parts.flatMap(({ application }) => application.filter((each) => !isEffect(each))))];
  const findName = (statement: ApplicationStatement): string =>
    queries.find(([, { sql }]) => sql === statement.sql)?.[0] ?? '(your effect)';
  const guide = parts
    .filter(({ application }) => application.length > 0)
    // The notes of a part with tables or routines are in the schema.
    .map((part) => [
      `${part.title}: ${part.application.map(findName).join(', ')}`,
      ...(part.setup.length === 0 ? part.notes : []),
    ]);
  const named = queries.map(([name, statement]) => [
    `-- name: ${name} ${classify(statement)}`,
    ...(statement.parameters.length === 0
      ? []
      : [`-- Parameters: ${statement.parameters.map((parameter) => parameter.name).join(', ')}`]),
    ...comment(statement.notes),
    `${statement.sql};`,
  ]);
  const head = [title, 'Each query lists its parameters in the order of its placeholders.'];
  return joinBlocks([...[head, ...guide].map((paragraphs) => comment(paragraphs)), ...named]);
}
