import { readFileSync } from 'node:fs';

/** The first SQL block under a heading of the manual. */
export function readSqlBlock(page: string, heading: string): string {
  const section = readFileSync(new URL(`../../docs/${page}`, import.meta.url), 'utf8').split(`# ${heading}\n`)[1];
  const sql = /```sql\n(.*?)```/s.exec(section ?? '')?.[1];
  if (sql === undefined) throw new Error(`docs/${page} has no SQL under "${heading}"`);
  return sql;
}
