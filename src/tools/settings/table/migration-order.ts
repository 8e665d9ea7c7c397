export interface SqlFile {
  readonly name: string;
  readonly text: string;
}

const undoFile = /(?:^|\/)U\d[\d._]*__[^/]*$|(?:^|[/.])(?:down|undo|rollback)\.sql$|(?:^|\/)(?:revert|rollback)\//i;
/** goose, dbmate, sql-migrate, MyBatis, node-pg-migrate, Play and tern keep both directions in one file. */
const undoMarker =
  /^(?:--|# ?---)[ \t-]*(?:\+goose down|migrate:down|\+migrate down|\/\/ ?@undo|down(?: migration)?[ \t]*$|!downs|create above \/ drop below)/i;
const forwardMarker = /^(?:--|# ?---)[ \t-]*(?:\+goose up|migrate:up|\+migrate up|up(?: migration)?[ \t]*$|!ups)/i;
const collator = new Intl.Collator('en', { numeric: true });

export const readFlywayVersion = ({ name }: SqlFile): string | undefined =>
  /(?:^|\/)[VB](\d+(?:[._]\d+)*)__[^/]*$/.exec(name)?.[1]?.replaceAll('_', '.');

/** Blanks the lines that do not run forward, so that line numbers stay. */
function keepForward(text: string): string {
  // Play ignores everything before its first marker.
  let isForward = !/^(?:--|#)[ \t-]*!ups/im.test(text);
  return text
    .split(/\r\n?|\n/)
    .map((line) => {
      if (forwardMarker.test(line)) isForward = true;
      else if (undoMarker.test(line)) isForward = false;
      else if (isForward) return line;
      return '';
    })
    .join('\n');
}

/** Flyway orders by version across subdirectories, and runs repeatable migrations last. */
function toSortKey(file: SqlFile): string {
  const [{ name }, version] = [file, readFlywayVersion(file)];
  if (version !== undefined) return `b ${version}`;
  return `${/(?:^|\/)R__[^/]*$/.test(name) ? 'c' : 'a'} ${name}`;
}

/** The forward migrations in the order in which they run. */
export const orderMigrations = (files: readonly SqlFile[]): SqlFile[] =>
  files
    .filter(({ name }) => !undoFile.test(name))
    .map(({ name, text }) => ({ name, text: keepForward(text) }))
    .toSorted((a, b) => collator.compare(toSortKey(a), toSortKey(b)));
