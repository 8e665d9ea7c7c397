import type { Database } from 'node-sqlite3-wasm';
import { replyText, StoreError } from '../../connections/driver.ts';
import { loadDriver } from '../../connections/load-driver.ts';
import type { StoreAddress } from '../../connections/store-url.ts';
import type { RowSource } from '../row-source.ts';
import type { SpaceName } from '../../connections/scratch-name.ts';
import type { Space, Store } from '../store.ts';
import { translateSqliteErrors } from './errors.ts';
import { type Folders, locateScratchFolders } from './folders.ts';
import { createTable, createSqliteSpace } from './space.ts';

/**
 * Opens an in-process SQLite store. Each run creates its database in a scratch directory next to the file in `address`,
 * and never opens that file.
 */
export async function openSqlite(address: StoreAddress): Promise<Store> {
  const sqlite = await loadDriver('node-sqlite3-wasm', async () => {
    // The package is CommonJS, so its classes are properties of the default export.
    const { default: library } = await import('node-sqlite3-wasm');
    return library;
  });
  const translate = translateSqliteErrors(address.label);
  const folders = locateScratchFolders(address.url);
  const memory = new sqlite.Database();
  const version = replyText(memory.get('SELECT sqlite_version() AS version')?.['version']);
  memory.close();
  const open: { database?: Database } = {};
  const close = (): void => {
    open.database?.close();
    delete open.database;
  };
  return {
    server: `SQLite ${version}`,
    batchRows: 20_000,
    create: (name, source) =>
      translate(() => {
        folders.create(name);
        open.database = new sqlite.Database(folders.database(name));
        return createSpace(open.database, source, translate);
      }),
    leftovers: () => translate(() => folders.list().map((name) => ({ name, inUse: folders.isAlive(name) }))),
    drop: (name) => translate(() => drop(folders, name, close)),
    close: () => Promise.resolve(close()),
  };
}

function createSpace(
  database: Database,
  source: RowSource,
  translate: ReturnType<typeof translateSqliteErrors>,
): Space {
  // Only sizes are measured, so commits need not wait for the disk.
  database.exec('PRAGMA synchronous = OFF; PRAGMA locking_mode = EXCLUSIVE');
  for (const statement of createTable(source)) database.exec(statement);
  return createSqliteSpace(database, source, translate);
}

function drop(folders: Folders, name: SpaceName, close: () => void): void {
  if (folders.isAlive(name)) {
    throw new StoreError('in-use', `directory ${name} is in use by a running measurement`);
  }
  close();
  folders.remove(name);
}
