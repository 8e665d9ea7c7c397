import type { Fault } from '../../../errors/input-error.ts';

/** Tools whose schema is not SQL: the paths of their files, and how each exports SQL. */
const tools: readonly (readonly [tool: string, path: RegExp, command: string])[] = [
  ['Rails migrations', /\/db\/(?:schema|migrate\/\d\w+)\.rb$/, 'pg_dump --schema-only or mysqldump --no-data'],
  [
    'EF Core migrations',
    /\/migrations\/(?:.+\/)?(?:\d{14}_[\w.]+|\w+ModelSnapshot)\.cs$/i,
    'dotnet ef migrations script',
  ],
  ['Alembic migrations', /\/(?:alembic|migrations?)\/versions\/[^/]+\.py$/, 'alembic upgrade head --sql'],
  ['Django migrations', /\/migrations\/\d{4}_\w+\.py$/, 'manage.py sqlmigrate'],
  [
    'Liquibase changelogs other than SQL',
    /\/(?:(?:db\/changelogs?|liquibase)\/.+|[^/]*(?:db[.-]?changelog|changelog[.-](?:master|root))[^/]*)\.(?:xml|ya?ml|json)$|\/changelog\.xml$/i,
    'liquibase update-sql',
  ],
  ['Prisma models', /\/schema\.prisma$/, 'prisma migrate diff --script'],
  [
    'migrations in code',
    /\/(?:migrations?|migrate)\/(?:[^/]+\/)?(?:V|Version|m)?\d[^/]*\.(?:[cm]?[jt]s|java|kt|scala|go|rs|php|exs|py|rb|cs)$/i,
    'pg_dump --schema-only or mysqldump --no-data',
  ],
];

const findTool = (path: string): (typeof tools)[number] | undefined =>
  tools.find(([, pattern]) => pattern.test(`/${path.replaceAll('\\', '/')}`));

export const isCodeMigration = (path: string): boolean => findTool(path) !== undefined;

/** Names the first file of each tool, and how to get its tables. */
export function reportCodeMigrations(names: readonly string[]): Fault[] {
  return [...new Set(names.map(findTool))].flatMap((entry) => {
    const [file, ...others] = names.filter((name) => findTool(name) === entry);
    if (entry === undefined || file === undefined) return [];
    const [tool, , command] = entry;
    const more = others.length === 0 ? '' : ` (this file and ${others.length} more)`;
    return {
      place: file,
      message: `${tool} are not read${more}. Use a SQL export (${command}) or a postgres:// or mysql:// URL`,
    };
  });
}
