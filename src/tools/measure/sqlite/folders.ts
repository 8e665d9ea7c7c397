import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { mayBeRunning, type RunOwner } from '../../connections/run-owner.ts';
import { isSpaceName, markerText, type SpaceName } from '../../connections/scratch-name.ts';

/**
 * The files that a run may create in its directory: the marker that identifies the owning process, the database, and
 * SQLite's journal files. They are deleted in reverse order, so the marker goes last.
 */
const ownFiles = ['marker.json', 'marker.json.draft', 'inbox.db', 'inbox.db-journal', 'inbox.db-wal', 'inbox.db-shm'];
const lockFolder = 'inbox.db.lock';

/**
 * The scratch directories of `measure`, one per run. They are created next to the file in `--store sqlite:FILE`, which
 * is itself never opened.
 */
export interface Folders {
  /** The path of the run's database file. */
  readonly database: (name: SpaceName) => string;
  readonly create: (name: SpaceName) => void;
  readonly list: () => readonly SpaceName[];
  /** Whether the directory belongs to another process that may still be running. */
  readonly isAlive: (name: SpaceName) => boolean;
  readonly remove: (name: SpaceName) => void;
}

export function locateScratchFolders(file: string): Folders {
  const parent = dirname(resolve(file));
  const folder = (name: SpaceName): string => join(parent, name);
  const markerOf = (name: SpaceName): RunOwner | undefined => readMarker(join(folder(name), 'marker.json'), name);
  return {
    database: (name) => join(folder(name), 'inbox.db'),
    create: (name) => {
      mkdirSync(folder(name));
      const draft = join(folder(name), 'marker.json.draft');
      writeFileSync(draft, JSON.stringify({ marker: markerText(name), process: process.pid, host: hostname() }));
      renameSync(draft, join(folder(name), 'marker.json'));
    },
    list: () =>
      readdirSync(parent, { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map((entry) => entry.name)
        .filter(isSpaceName)
        .filter((name) => markerOf(name) !== undefined || isUnfinished(folder(name)))
        .toSorted(),
    isAlive: (name) => {
      const marker = markerOf(name);
      return marker !== undefined && marker.process !== process.pid && mayBeRunning(marker);
    },
    remove: (name) => {
      if (!existsSync(folder(name))) return;
      if (markerOf(name) === undefined && !isUnfinished(folder(name))) return;
      const lock = join(folder(name), lockFolder);
      if (existsSync(lock)) rmdirSync(lock);
      for (const ownFile of ownFiles.toReversed()) rmSync(join(folder(name), ownFile), { force: true });
      // Not recursive, so this fails instead of deleting files that the run did not create.
      rmdirSync(folder(name));
    },
  };
}

function readMarker(path: string, name: SpaceName): RunOwner | undefined {
  let content: unknown;
  try {
    content = JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return undefined;
  }
  if (typeof content !== 'object' || content === null || !('marker' in content)) return undefined;
  if (content.marker !== markerText(name) || !('process' in content) || !('host' in content)) return undefined;
  return { process: Number(content.process), host: String(content.host) };
}

/** Whether the run was killed before it wrote its marker: the directory is empty or has only the marker's draft. */
const isUnfinished = (folder: string): boolean => readdirSync(folder).every((entry) => entry === 'marker.json.draft');
