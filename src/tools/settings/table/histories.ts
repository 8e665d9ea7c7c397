// Splits SQL migration files into histories. A history is the ordered list of migrations that builds one database.
import { groupBy } from '../../../report/group-by.ts';
import { findDatabaseInPath } from './dialect.ts';
import { readFlywayVersion, type SqlFile } from './migration-order.ts';

/**
 * The directory by which a file is grouped. Path segments that name a version, a date or a kind of migration, such as
 * `v2` or `tables`, are dropped, so that their files are grouped with the parent directory.
 */
const findDirectory = ({ name }: SqlFile): string =>
  name
    .split('/')
    .slice(0, -1)
    .filter((part) => !/^v?\d|^(?:tables|indexes|constraints|repeatable|versioned)$/i.test(part))
    .map((part) => `${part}/`)
    .join('');

/** The enclosing `migration`, `migrations` or `flyway` directory, or else the parent directory. */
const findRoot = (directory: string): string =>
  /^(?:.*\/)?(?:migrations?|flyway)\//i.exec(directory)?.[0] ?? directory.replace(/[^/]*\/$/, '');

/** A directory of migrations, with the Flyway version numbers of its files. */
interface MigrationDirectory {
  readonly directory: string;
  readonly versions: Set<string>;
}

/**
 * Whether two directories belong to one Flyway location. Flyway reads a location with all its subdirectories and allows
 * each version only once, so directories that share a version are separate histories.
 */
const isSameLocation = (a: MigrationDirectory, b: MigrationDirectory): boolean =>
  a.versions.size > 0 &&
  b.versions.size > 0 &&
  (findRoot(a.directory) === findRoot(b.directory) ||
    findRoot(a.directory) === b.directory ||
    findRoot(b.directory) === a.directory) &&
  findDatabaseInPath(a.directory) === findDatabaseInPath(b.directory) &&
  ![...b.versions].some((version) => a.versions.has(version));

/**
 * Splits a history whose paths name several database products, such as MySQL and PostgreSQL, into one history per
 * product. A file that names no product is included in all of them.
 */
function splitByDatabase(files: readonly SqlFile[]): (readonly SqlFile[])[] {
  const named = new Set(files.flatMap(({ name }) => findDatabaseInPath(name) ?? []));
  if (named.size < 2) return [files];
  return [...named].map((database) => files.filter(({ name }) => (findDatabaseInPath(name) ?? database) === database));
}

/** Groups migrations by the database that they build, and keeps their order. */
export function listHistories(files: readonly SqlFile[]): (readonly SqlFile[])[] {
  const locations = new Map<string, MigrationDirectory>();
  for (const group of groupBy(files, findDirectory)) {
    const versions = new Set(group.flatMap((file) => readFlywayVersion(file) ?? []));
    const own = { directory: findDirectory(group[0]), versions };
    const location = [...new Set(locations.values())].find((other) => isSameLocation(other, own)) ?? own;
    for (const version of versions) location.versions.add(version);
    locations.set(own.directory, location);
  }
  return groupBy(files, (file) => locations.get(findDirectory(file))?.directory).flatMap(splitByDatabase);
}

/** A path or glob that reads this history and, where possible, no other. */
export function describePath(history: readonly SqlFile[], all: readonly SqlFile[]): string {
  const [first = '', ...others] = history.map(({ name }) => name);
  if (others.length === 0) return first;
  let directory = first.replace(/[^/]*$/, '');
  while (!others.every((name) => name.startsWith(directory))) directory = directory.replace(/[^/]*\/$/, '');
  const below = all.filter(({ name }) => name.startsWith(directory));
  if (below.length === history.length) return directory || '.';
  const own = below.filter(({ name }) => !name.includes('/', directory.length));
  if (own.length === history.length && own.every((file) => history.includes(file))) return `${directory}*.sql`;
  return `${directory}{${history.map(({ name }) => name.slice(directory.length)).join(',')}}`;
}
