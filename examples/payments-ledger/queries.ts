import { readFileSync } from 'node:fs';
import type { Client, QueryResult } from 'pg';

type Row = Readonly<Record<string, unknown>>;
export type RunQuery = (name: string, values?: Row) => Promise<QueryResult<Row>>;

/** Returns a function that runs the named queries of a file, with their parameters by name. */
export function loadQueries(file: URL, client: Client): RunQuery {
  const blocks = readFileSync(file, 'utf8')
    .split(/^-- name: /m)
    .slice(1);
  return (name, values = {}) => {
    const block = blocks.find((text) => text.startsWith(`${name} `));
    if (block === undefined) throw new Error(`${file.pathname} has no query ${name}`);
    const parameters = /^-- Parameters: (.+)$/m.exec(block)?.[1]?.split(', ') ?? [];
    const missing = parameters.find((parameter) => !(parameter in values));
    if (missing !== undefined) throw new Error(`${name} needs ${missing}`);
    return client.query(
      block.slice(block.indexOf('\n')),
      parameters.map((parameter) => values[parameter]),
    );
  };
}
