import { createHash, randomBytes } from 'node:crypto';

/**
 * The name of a scratch space: the schema, database, directory or key namespace that holds one run's temporary data.
 * The format is `dedup_planner_<second>_<random>_<checksum>`, in lower case because some servers fold names. The
 * checksum keeps a user's object with a similar name from being mistaken for a scratch space. It also identifies a
 * space that has just been created and has no marker yet.
 */
export type SpaceName = string & { readonly [brand]: true };

declare const brand: unique symbol;

const pattern = /^dedup_planner_([0-9a-z]{7})_([0-9a-f]{10})_([0-9a-f]{8})$/;

/** The prefix of every name, for searching a server's catalogue or keys. */
export const spacePrefix = 'dedup_planner_';

/** Generates a unique name that contains its creation time, in base-36 seconds since 1970. */
export function newSpaceName(now: Date = new Date()): SpaceName {
  const second = Math.floor(now.getTime() / 1000)
    .toString(36)
    .padStart(7, '0');
  const random = randomBytes(5).toString('hex');
  const name = `dedup_planner_${second}_${random}_${computeChecksum(second, random)}`;
  if (!isSpaceName(name)) throw new Error(`${name} is not a name of its own kind`);
  return name;
}

/** Whether a name was made by `newSpaceName`. */
export function isSpaceName(name: string): name is SpaceName {
  const [, second = '', random = '', checksum] = pattern.exec(name) ?? [];
  return checksum !== undefined && checksum === computeChecksum(second, random);
}

/** The creation time that a name contains. */
export function createdAt(name: SpaceName): Date {
  return new Date(Number.parseInt(pattern.exec(name)?.[1] ?? '0', 36) * 1000);
}

/** The random part of a name, for a key prefix that must be short. */
export function randomPart(name: SpaceName): string {
  return pattern.exec(name)?.[2] ?? '';
}

/**
 * The marker that is stored with a scratch space, for example as a schema comment. Cleanup checks it in addition to the
 * name.
 */
export function markerText(name: SpaceName): string {
  return JSON.stringify({ tool: 'dedup-planner', space: name, created: createdAt(name).toISOString() });
}

function computeChecksum(second: string, random: string): string {
  return createHash('sha256').update(`dedup-planner space ${second} ${random}`).digest('hex').slice(0, 8);
}
