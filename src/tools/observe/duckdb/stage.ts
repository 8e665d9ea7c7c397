import type { Columns } from '../columns.ts';
import { literal } from '../dialects.ts';
import { type CsvLayout, isUsableRecord, parseRecord } from '../files/csv-layout.ts';
import { repairCsv } from '../files/csv-repair.ts';
import type { FileGroup } from '../files/prepare-files.ts';
import { readLines } from '../files/text-lines.ts';
import type { Workspace } from '../files/workspace.ts';
import { isContentError, translateError } from './errors.ts';
import { type EventRelation, selectEvents } from './events.ts';
import { isReadable, recordStatus } from './record-status.ts';
import { maxRejects } from './scan.ts';
import type { Session } from './session.ts';

export interface Staging {
  readonly session: Session;
  readonly workspace: Workspace;
  readonly columns: Columns;
  /** One in this many keys is kept, with all its events. */
  readonly sample: number;
  readonly zone?: string | undefined;
  readonly signal: AbortSignal;
  readonly onProgress: (fraction: number) => void;
}

/**
 * The records of a group of log files, copied to a Parquet file with only the needed columns, so that the log is parsed
 * only once.
 */
export interface StagedGroup extends EventRelation {
  /**
   * Has the columns of `relation` with keys hashed and `unreadable_time` for `raw_time`, and `b` (key bytes). `k` and `b`
   * are NULL outside the sample.
   */
  readonly path: string;
  /** Lines that did not become records. */
  readonly skippedLines: { readonly preamble: number; readonly malformed: number };
}

export const isSampled = (key: string, sample: number): string =>
  sample === 1 ? 'true' : `hash(${key}) % ${sample} = 0`;

/** @throws InputError if the files cannot be read. */
export async function stageGroup(group: FileGroup, staging: Staging): Promise<StagedGroup> {
  const { layout } = group;
  try {
    if (layout.format !== 'csv') return await copyEvents(group, staging);
    return (await stageRegularCsv(group, layout, staging)) ?? (await stageRepairedCsv(group, layout, staging));
  } catch (error) {
    throw translateError(error, group);
  }
}

async function copyEvents(
  group: FileGroup,
  { session, workspace, columns, sample, zone, onProgress }: Staging,
): Promise<StagedGroup> {
  const events = await selectEvents(session, group, columns, zone);
  const path = workspace.createPath();
  // Integer offsets keep their order, which breaks ties between equal timestamps. Other offsets only need equality.
  const offset = `CASE WHEN regexp_full_match(o, '[0-9]{1,19}') THEN CAST(o AS UBIGINT) WHEN o IS NOT NULL THEN hash(o) END`;
  const values = {
    k: 'hash(k)',
    b: 'CAST(strlen(k) AS INTEGER)',
    ...(columns.position && { p: 'hash(p)', o: offset }),
  };
  const selected = Object.entries(values).map(([name, sql]) => `CASE WHEN is_kept THEN ${sql} END AS ${name}`);
  // Only text with a time of day is kept for a message, since a wrong --time could name a column of secrets.
  const unreadable = String.raw`CASE WHEN status = ${recordStatus.noTime}
    THEN NULLIF(regexp_extract(CAST(raw_time AS VARCHAR), '^\PC{0,40}\d:\d\d\PC{0,30}$'), '') END AS unreadable_time`;
  await session.query('DROP TABLE IF EXISTS reject_errors; DROP TABLE IF EXISTS reject_scans');
  await session.query(
    `COPY (SELECT status, CASE WHEN ${isReadable} THEN t END AS t, ${unreadable}, ${selected.join(', ')}
       FROM (SELECT *, ${isReadable} AND ${isSampled('k', sample)} AS is_kept FROM ${events.relation}))
     TO ${literal(path)} (FORMAT parquet, COMPRESSION uncompressed, DICTIONARY_SIZE_LIMIT 256)`,
    onProgress,
  );
  return { ...events, path, skippedLines: { preamble: 0, malformed: 0 } };
}

/** Reads CSV directly. Returns undefined if a repair could recover lines, or if rejected lines cannot be counted exactly. */
async function stageRegularCsv(
  group: FileGroup,
  layout: CsvLayout,
  staging: Staging,
): Promise<StagedGroup | undefined> {
  if (layout.headerLine > 0) return undefined;
  const staged = await copyEvents(group, staging).catch((error: unknown) => {
    if (isContentError(error)) return undefined;
    throw error;
  });
  if (staged === undefined) return undefined;
  const rejects = await readRejects(staging.session);
  const isBeyondRepair = ({ text }: Reject): boolean =>
    /^[^\r\n]{1,5000}$/.test(text) && !isUsableRecord(parseRecord(text, layout.delimiter) ?? [], layout);
  if (rejects.length >= maxRejects || !rejects.every(isBeyondRepair)) return undefined;
  const [first] = rejects;
  const place = first && `${group.files[first.file]?.name}:${first.line}`;
  return addSkippedLines(staged, { preamble: 0, malformed: countLines(rejects) }, place);
}

async function stageRepairedCsv(group: FileGroup, layout: CsvLayout, staging: Staging): Promise<StagedGroup> {
  const skipped = { preamble: 0, malformed: 0 };
  let place: string | undefined;
  const files = [];
  for (const file of group.files) {
    const repaired = repairCsv(readLines(file, staging.signal), layout, (reason, line) => {
      skipped[reason] += 1;
      if (reason === 'malformed') place ??= `${file.name}:${line}`;
    });
    files.push({ ...file, path: await staging.workspace.write(repaired) });
  }
  const staged = await copyEvents({ ...group, files, compression: 'uncompressed' }, staging);
  // Only oversized records can still be rejected.
  skipped.malformed += countLines(await readRejects(staging.session));
  return addSkippedLines(staged, skipped, place);
}

const addSkippedLines = (
  staged: StagedGroup,
  skippedLines: StagedGroup['skippedLines'],
  place: string | undefined,
): StagedGroup => ({
  ...staged,
  skippedLines,
  notes: place === undefined ? staged.notes : [...staged.notes, `The first malformed line is ${place}.`],
});

/** One error in a CSV line. DuckDB reports each missing cell separately, and shortens long lines. */
interface Reject {
  readonly file: number;
  readonly line: number;
  readonly text: string;
}

async function readRejects(session: Session): Promise<readonly Reject[]> {
  const rows = await session.query('SELECT file_id, line, csv_line FROM reject_errors ORDER BY file_id, line');
  return rows.map((row) => ({
    file: Number(row['file_id']),
    line: Number(row['line']),
    text: String(row['csv_line']).trim(),
  }));
}

const countLines = (rejects: readonly Reject[]): number =>
  new Set(rejects.map(({ file, line }) => `${file}:${line}`)).size;
