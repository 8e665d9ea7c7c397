import {
  chmodSync,
  createWriteStream,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { codeOf, StoreError } from '../../connections/driver.ts';
import { mayBeRunning } from '../../connections/run-owner.ts';
import { isSpaceName, newSpaceName } from '../../connections/scratch-name.ts';

/** The file in a run's directory that records the process id and host of its owner. */
const markerFile = 'observe.json';

/** A private temporary directory for one run. */
export interface Workspace {
  readonly folder: string;
  /** Returns an unused path in the directory, without creating a file. */
  readonly createPath: () => string;
  /** Writes a new file and returns its path. */
  readonly write: (content: AsyncIterable<string | Uint8Array>) => Promise<string>;
  readonly remove: () => void;
}

/**
 * Creates the run's directory in `parent`, and removes the directories that killed runs left there.
 * @throws StoreError if `parent` is not writable or its disk is full.
 */
export function openWorkspace(parent: string, signal: AbortSignal): Workspace {
  const folder = join(parent, newSpaceName());
  try {
    for (const name of readdirSync(parent)) {
      if (isSpaceName(name) && isAbandoned(join(parent, name))) removeFolder(join(parent, name));
    }
    // The directory holds copies of the log, which other users must not read.
    mkdirSync(folder, { mode: 0o700 });
    chmodSync(folder, 0o700);
    writeFileSync(join(folder, markerFile), JSON.stringify({ process: process.pid, host: hostname() }));
  } catch (error) {
    removeFolder(folder);
    if (codeOf(error) === 'ENOSPC') throw createDiskFullError();
    throw new StoreError(
      'refused',
      `cannot write to the temporary directory ${parent}`,
      'set TMPDIR to a writable directory',
    );
  }
  let files = 0;
  const createPath = (): string => join(folder, `part-${files++}`);
  const write: Workspace['write'] = async (content) => {
    const path = createPath();
    await pipeline(content, createWriteStream(path), { signal });
    return path;
  };
  return { folder, createPath, write, remove: () => removeFolder(folder) };
}

export const createDiskFullError = (): StoreError =>
  new StoreError(
    'full',
    `the disk is full: cannot write temporary files to ${tmpdir()}`,
    'set TMPDIR to a directory on a larger disk, or use --sample 1/64',
  );

const removeFolder = (folder: string): void => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });

/**
 * Whether a directory belongs to a run of this user whose process has ended. A matching name is not enough: it must be
 * a real directory, not a symbolic link, and contain the marker file.
 */
function isAbandoned(folder: string): boolean {
  try {
    const status = lstatSync(folder);
    if (!status.isDirectory() || status.uid !== process.getuid?.()) return false;
    const owner: unknown = JSON.parse(readFileSync(join(folder, markerFile), 'utf8'));
    if (typeof owner !== 'object' || owner === null || !('process' in owner) || !('host' in owner)) return false;
    return !mayBeRunning({ process: Number(owner.process), host: String(owner.host) });
  } catch {
    return false;
  }
}
