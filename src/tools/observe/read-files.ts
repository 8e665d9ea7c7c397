import { tmpdir } from 'node:os';
import { Cancelled } from '../connections/driver.ts';
import type { Columns } from './columns.ts';
import { translateError } from './duckdb/errors.ts';
import { listFiles, openSession, type Session } from './duckdb/session.ts';
import { type StagedGroup, stageGroup } from './duckdb/stage.ts';
import { summarize } from './duckdb/summarize.ts';
import { findFiles, findOtherFiles } from './files/find-files.ts';
import { type FileGroup, prepareFiles } from './files/prepare-files.ts';
import { resolveEncoding } from './files/text-lines.ts';
import { openWorkspace } from './files/workspace.ts';
import type { QueryOptions } from './query.ts';
import type { SummaryWithNotes } from './summary.ts';

export interface FilesRequest {
  /** Files, directories, globs, or `-` for standard input. */
  readonly operands: readonly string[];
  readonly cwd: string;
  readonly openStdin: () => AsyncIterable<Uint8Array>;
  /** Receives the real path of every file that is read. */
  readonly filesRead: Set<string>;
  readonly columns: Columns;
  readonly options: QueryOptions;
  readonly zone?: string | undefined;
  /** The encoding of text files without a byte order mark. The default is UTF-8. */
  readonly encoding?: string | undefined;
  /** The memory target for the whole process, in bytes. */
  readonly memory: number;
  readonly signal: AbortSignal;
  readonly onProgress: (fraction: number, estimatedEvents: number) => void;
}

/** The part of the progress bar that stands for parsing; the rest is grouping. */
const parsingFraction = 0.6;

/**
 * Summarizes event files. Intermediate data goes to a temporary directory that is removed afterwards.
 * @throws InputError for bad files or columns, StoreError without DuckDB or disk space, Cancelled.
 */
export async function readFiles(request: FilesRequest): Promise<SummaryWithNotes> {
  const { operands, columns, options, zone, memory, signal } = request;
  const encoding = resolveEncoding(request.encoding);
  const inputs = operands.flatMap((operand) => (operand === '-' ? [] : findFiles(operand, request.cwd)));
  const paths = inputs.map(({ path }) => path);
  const otherExtensions = findOtherFiles(operands, request.cwd, paths);
  for (const path of paths) request.filesRead.add(path);
  const workspace = openWorkspace(tmpdir(), signal);
  let session: Session | undefined;
  try {
    session = await openSession({ memory, paths, folder: workspace.folder, signal });
    if (operands.includes('-'))
      inputs.push({ name: 'standard input', path: await workspace.write(request.openStdin()) });
    const {
      groups,
      notes: fileNotes,
      estimatedLines,
      copies,
    } = await prepareFiles(inputs, { columns, encoding, workspace, signal });
    const estimatedEvents =
      groups[0]?.layout.format === 'parquet' ? await countRows(session, groups[0]) : estimatedLines;
    const onProgress = (fraction: number): void => request.onProgress(fraction, estimatedEvents);
    const staged: StagedGroup[] = [];
    const onParsed = (fraction: number): void =>
      onProgress((parsingFraction * (staged.length + fraction)) / groups.length);
    for (const group of groups) {
      staged.push(
        await stageGroup(group, {
          session,
          workspace,
          columns,
          sample: options.sample,
          zone,
          signal,
          onProgress: onParsed,
        }),
      );
    }
    const { summary, notes } = await summarize(session, staged, {
      ...options,
      hasPosition: columns.position !== undefined,
      zone,
      memory,
      fileCount: inputs.length,
      onProgress: (fraction) => onProgress(parsingFraction + (1 - parsingFraction) * fraction),
    });
    return {
      summary,
      notes: [...new Set([...fileNotes, ...notes, ...staged.flatMap((group) => group.notes)])],
      unreadFiles: { copies, otherExtensions },
    };
  } catch (error) {
    throw signal.aborted ? new Cancelled('observe was cancelled') : translateError(error);
  } finally {
    session?.close();
    workspace.remove();
  }
}

async function countRows(session: Session, parquet: FileGroup): Promise<number> {
  try {
    const paths = listFiles(parquet.files);
    const [total] = await session.query(`SELECT SUM(num_rows) AS n FROM parquet_file_metadata(${paths})`);
    return Number(total?.['n']);
  } catch (error) {
    throw translateError(error, parquet);
  }
}
