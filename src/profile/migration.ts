import { InputError } from '../errors/input-error.ts';
import type { InputPath } from '../model/inputs.ts';
import type { Unit } from '../units/index.ts';

interface Migration {
  readonly from: string;
  readonly to: InputPath;
  /** Choices that were renamed with the key, from old to current. */
  readonly values?: ReadonlyMap<string, string>;
}

/** Keys that stored profiles, plans and links can have. Never remove an entry. */
export const migrations: readonly Migration[] = [
  { from: 'source.commitInterval', to: 'consumer.commitInterval' },
  { from: 'source.commitEvery', to: 'consumer.commitEvery' },
  { from: 'source.rebalanceRate', to: 'consumer.rebalanceRate' },
  { from: 'source.movedShare', to: 'consumer.movedShare' },
  { from: 'source.gracefulShare', to: 'consumer.gracefulShare' },
  { from: 'source.crashRate', to: 'consumer.crashRate' },
  { from: 'source.drainRate', to: 'consumer.drainRate' },
  { from: 'source.unacked', to: 'consumer.unacked' },
  { from: 'source.leaseExceededShare', to: 'consumer.slowShare' },
  { from: 'source.workTime', to: 'consumer.slowTime' },
  { from: 'practices.relayClaim', to: 'outbox.claim', values: new Map([['single-relay', 'single']]) },
];

/** Metrics that had another unit in an earlier release. Stored budgets and saved plans still use it. */
export const formerUnits: ReadonlyMap<string, Unit> = new Map([
  ['escape.producerRetry', 'msg'],
  ['escape.upstream', 'msg'],
  ['escape.outbox', 'msg'],
  ['escape.redelivery', 'msg'],
]);

const byOldPath = new Map(migrations.map((migration) => [migration.from, migration]));
const byCurrentPath = new Map<string, Migration>(migrations.map((migration) => [migration.to, migration]));

/** Returns the current name of an input path. Any other text is returned unchanged. */
export const migratePath = (path: string): string => byOldPath.get(path)?.to ?? path;

/** Returns the current spelling of a value, given its old or current path. */
export const migrateValue = (path: string, value: string): string =>
  byCurrentPath.get(migratePath(path))?.values?.get(value.trim().toLowerCase()) ?? value;

/** Returns the name that an input had in an earlier release, if it moved. */
export const findFormerPath = (path: string): string | undefined => byCurrentPath.get(path)?.from;

/**
 * For an argument that names an input, as that of `solve` does. Only stored files and `--set` take a former path.
 * @throws InputError with the current path.
 */
export function rejectFormerPath(place: string, path: string): void {
  const current = migratePath(path);
  if (current !== path) throw new InputError([{ place, given: path, message: `${path} is now ${current}` }]);
}

/**
 * Migrates an input path listed under `ties`, the groups of inputs that vary together. A leading minus sign, which
 * makes the input vary inversely, is kept.
 */
export const migrateTie = (member: string): string => member.replace(/[^\s-]+/, migratePath);

/** An old name that the user wrote, and what to write instead. */
export interface Deprecation {
  readonly used: string;
  readonly replacement: string;
}

/** Lists what is deprecated about a path and, optionally, its value. */
export function findDeprecations(path: string, value = ''): Deprecation[] {
  const [newPath, newValue] = [migratePath(path), migrateValue(path, value)];
  if (newValue !== value) return [{ used: `${path}=${value.trim()}`, replacement: `${newPath}=${newValue}` }];
  return newPath === path ? [] : [{ used: path, replacement: newPath }];
}
