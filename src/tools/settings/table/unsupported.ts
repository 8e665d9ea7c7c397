import type { Fault } from '../../../errors/input-error.ts';
import { recognizeTable } from '../../../systems/libraries.ts';
import { dialectTitles } from './dialect.ts';
import type { SqlFile } from './migration-order.ts';
import { isInboxName } from './select-tables.ts';

export interface UnsupportedSql {
  readonly fault: Fault;
  /** Whether the file seems to create an inbox or an outbox. */
  readonly hasTable: boolean;
}

/** Without a parser for the dialect, every word of a statement counts as a possible column. */
const listTables = ({
  name: file,
  text,
}: SqlFile): { file: string; name: string; library: ReturnType<typeof recognizeTable> }[] =>
  text
    .replaceAll(/--.*/g, '')
    .split(/\bcreate\s+table\s+/i)
    .slice(1)
    .map((statement) => {
      const name = statement.split('(', 1)[0]?.match(/\w+/g)?.at(-1) ?? '';
      return { file, name, library: recognizeTable(name, statement.match(/\w+/g) ?? []) };
    });

/**
 * Reports migrations in an unsupported dialect. The error points to the file that creates the inbox or outbox, or else
 * to `first`, the first file in which the dialect was recognized.
 */
export function reportUnsupported(database: string, first: string, files: readonly SqlFile[]): UnsupportedSql {
  const tables = files.flatMap(listTables);
  const table =
    tables.find(({ library }) => library) ?? tables.find(({ name }) => isInboxName(name) || /outbox/i.test(name));
  const advice =
    table?.library === undefined
      ? 'Plan without this file: set --database, and --row-size or inbox.table.columns'
      : `This file has the table of ${table.library.name}. Plan without it: set --database and --library ${table.library.id}`;
  const message = `${database} SQL is not supported, only ${Object.values(dialectTitles).join(' and ')}. ${advice}`;
  return { fault: { place: table?.file ?? first, message }, hasTable: table !== undefined };
}
