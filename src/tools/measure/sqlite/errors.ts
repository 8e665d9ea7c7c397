import { codeOf, messageOf, StoreError, type StoreErrorKind, createErrorTranslator } from '../../connections/driver.ts';

const problems: readonly (readonly [pattern: RegExp, kind: StoreErrorKind, problem: string])[] = [
  [/ENOSPC|disk is full/i, 'full', 'is out of disk space'],
  [/EACCES|EPERM|EROFS|readonly/i, 'privilege', 'is in a directory that is not writable'],
  [/ENOENT|ENOTDIR|unable to open/i, 'not-found', 'is in a directory that does not exist'],
  [/locked/i, 'in-use', 'is locked'],
];

/**
 * Given a database's label, returns a function that runs an action and rethrows SQLite and file system errors as
 * StoreErrors.
 */
export const translateSqliteErrors = createErrorTranslator((error, label: string) => {
  const message = messageOf(error);
  const match = problems.find(([pattern]) => pattern.test(`${codeOf(error)} ${message}`));
  if (match === undefined) return new StoreError('failed', `${label}: ${message}`);
  return new StoreError(match[1], `${label} ${match[2]}: ${message}`);
});
