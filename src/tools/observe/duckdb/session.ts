import { availableParallelism } from 'node:os';
import { join, sep } from 'node:path';
import { loadDriver } from '../../connections/load-driver.ts';
import { literal } from '../dialects.ts';

export const listLiteral = (texts: readonly string[]): string => `[${texts.map(literal).join(', ')}]`;

/** DuckDB takes every path that it reads for a glob pattern, in which `[*]` matches only the character itself. */
const escapeGlob = (path: string): string => path.replaceAll(/[*?[]/g, '[$&]');

/** The argument with which a DuckDB function reads exactly these files. */
export const listFiles = (files: readonly { readonly path: string }[]): string =>
  listLiteral(files.map(({ path }) => escapeGlob(path)));

/** Wraps a relation in one subquery per step. A step is a select list, and can use the columns of earlier steps. */
export const addColumns = (relation: string, steps: readonly string[]): string =>
  steps.reduce((inner, columns) => `(SELECT *, ${columns} FROM ${inner})`, relation);

export interface SessionOptions {
  /** The memory target for the whole process, in bytes. */
  readonly memory: number;
  /** The only files that DuckDB may read outside `folder`. */
  readonly paths: readonly string[];
  /** The run's temporary directory, where DuckDB may read, write and spill to disk. */
  readonly folder: string;
  readonly signal: AbortSignal;
}

export interface Session {
  readonly query: (
    sql: string,
    onProgress?: (fraction: number) => void,
  ) => Promise<readonly Readonly<Record<string, unknown>>[]>;
  readonly close: () => void;
}

/**
 * The fraction of the memory target that is DuckDB's limit. The rest is for Node and for allocations that the limit
 * does not cover.
 */
const bufferFraction = 0.4;

/** Limits the number of threads by memory, because each needs its own read and sort buffers. */
const bytesPerThread = 250e6;

/**
 * Opens an in-memory DuckDB that can access only the event log's files and the temporary directory.
 * @throws StoreError if DuckDB is not installed.
 */
export async function openSession({ memory, paths, folder, signal }: SessionOptions): Promise<Session> {
  const { DuckDBInstance } = await loadDriver('@duckdb/node-api', () => import('@duckdb/node-api'));
  const instance = await DuckDBInstance.create(':memory:', {
    memory_limit: `${Math.round((memory * bufferFraction) / 1e6)}MB`,
    temp_directory: join(folder, 'spill'),
    // Otherwise DuckDB would download extensions on demand.
    autoinstall_known_extensions: 'false',
    autoload_known_extensions: 'false',
    threads: String(Math.min(availableParallelism(), Math.floor(memory / bytesPerThread))),
  });
  const connection = await instance.connect();
  // Access is checked for the pattern, and again for the file that it matches.
  const allow = (allowed: readonly string[]): string => listLiteral([...allowed, ...allowed.map(escapeGlob)]);
  // DuckDB tracks progress only while its progress bar is enabled.
  await connection.run(`SET enable_progress_bar = true;
    SET enable_progress_bar_print = false;
    SET enable_external_file_cache = false;
    SET TimeZone = 'UTC';
    SET allowed_paths = ${allow(paths)};
    SET allowed_directories = ${allow([folder + sep])};
    SET enable_external_access = false`);
  return {
    query: async (sql, onProgress) => {
      signal.throwIfAborted();
      // The abort signal is polled, because DuckDB loses an interrupt that arrives before the statement starts.
      const timer = setInterval(() => {
        if (signal.aborted) connection.interrupt();
        onProgress?.(Math.max(connection.progress.percentage, 0) / 100);
      }, 100);
      try {
        return (await connection.runAndReadAll(sql)).getRowObjectsJS();
      } finally {
        clearInterval(timer);
      }
    },
    close: () => {
      connection.closeSync();
      instance.closeSync();
    },
  };
}
