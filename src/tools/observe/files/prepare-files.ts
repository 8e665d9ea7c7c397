import { createHash } from 'node:crypto';
import { InputError } from '../../../errors/input-error.ts';
import { decodeText } from '../../../files/text.ts';
import type { Columns } from '../columns.ts';
import { printCount } from '../notes.ts';
import { convertConsoleOutput, countConsoleFields } from './console-consumer.ts';
import { type CsvLayout, detectCsvLayout, parseRecord } from './csv-layout.ts';
import { type FilePreview, previewFile, readBytes, type StoredFile } from './file-content.ts';
import type { InputFile } from './find-files.ts';
import { detectJsonLayout, type JsonLayout } from './json-layout.ts';
import { checkEncoding, chooseEncoding, lineBreak, normalizeText, readLines, type TextFile } from './text-lines.ts';
import { findPairValue, hasPrefixedObject, isTextLog, rejectFreeText } from './text-log.ts';
import type { Workspace } from './workspace.ts';

type Layout = CsvLayout | JsonLayout | { readonly format: 'parquet' };

interface EventFile extends TextFile {
  readonly layout: Layout;
  readonly truncatedTime?: string | undefined;
}

/** Files that one DuckDB scan can read. */
export interface FileGroup {
  readonly name: string;
  readonly layout: Layout;
  readonly compression: StoredFile['compression'];
  readonly files: readonly EventFile[];
}

interface Preparation {
  readonly columns: Columns;
  /** The encoding of text without a byte order mark. */
  readonly encoding: string;
  readonly workspace: Workspace;
  readonly signal: AbortSignal;
}

const maxFileNotes = 5;

/**
 * Detects each file's format from its content, and drops empty and repeated files.
 * @throws InputError if a file is unreadable, formats differ, or no file has content.
 */
export async function prepareFiles(
  inputs: readonly InputFile[],
  preparation: Preparation,
): Promise<{
  readonly groups: readonly FileGroup[];
  readonly notes: readonly string[];
  readonly estimatedLines: number;
  /** Files that were dropped as copies of another. */
  readonly copies: number;
}> {
  const seen = new Map<string, InputFile>();
  const files: EventFile[] = [];
  const notes: string[] = [];
  const truncations: string[] = [];
  let estimatedLines = 0;
  let copies = 0;
  for (const input of inputs) {
    preparation.signal.throwIfAborted();
    const { file, preview } = await previewFile(input, preparation.signal);
    const { size, head, tail } = preview;
    const fingerprint = createHash('sha256').update(`${size} `).update(head).update(tail).digest('hex');
    const original = seen.get(fingerprint);
    if (size === head.length && decodeText(head, preparation.encoding).trim() === '') {
      notes.push(`Skipped ${file.name}: the file is empty.`);
    } else if (original === undefined) {
      seen.set(fingerprint, file);
      estimatedLines += ((head.filter((byte) => byte === 0x0a).length + 1) * size) / head.length;
      const prepared = await prepareFile(file, preview, preparation);
      files.push(prepared);
      if (prepared.truncatedTime !== undefined)
        truncations.push(`${file.name} appears to be truncated: its last line ends in the middle of a timestamp.`);
    } else if (original.path === file.path) notes.push(`${file.name} was given more than once and was read once.`);
    else {
      copies += 1;
      notes.push(`Skipped ${file.name}: it is a copy of ${original.name}.`);
    }
  }
  if (files.length === 0) {
    throw new InputError(
      inputs.map(({ name }) => ({ place: name, message: 'is empty', expected: 'at least one event' })),
    );
  }
  const more = notes.splice(maxFileNotes).length;
  if (more > 0) notes.push(`Skipped ${printCount(more, 'more empty or repeated file')}.`);
  return { groups: groupFiles(files), notes: [...truncations, ...notes], estimatedLines, copies };
}

async function prepareFile(
  stored: StoredFile,
  { head, tail }: FilePreview,
  { columns, encoding, workspace, signal }: Preparation,
): Promise<EventFile> {
  const file = { ...stored, encoding: chooseEncoding(head, encoding) };
  const rewrite = async (content: AsyncIterable<string | Uint8Array>, layout: Layout): Promise<EventFile> => ({
    name: file.name,
    path: await workspace.write(content),
    compression: 'uncompressed',
    encoding: 'utf-8',
    layout,
  });
  if (head.subarray(0, 4).equals(Buffer.from('PAR1'))) {
    const layout: Layout = { format: 'parquet' };
    return file.compression === 'uncompressed' ? { ...file, layout } : rewrite(readBytes(file, signal), layout);
  }
  const text = decodeText(head, file.encoding);
  const lines = text.split(lineBreak);
  if (lines[0]?.includes('\0') === true || ['BZh', 'PK\u0003'].some((magic) => text.startsWith(magic))) {
    const expected =
      'Parquet, CSV or JSON, plain or compressed with gzip or zstd. UTF-16 without a byte order mark needs --encoding utf-16le';
    throw new InputError([{ place: file.name, message: 'unsupported binary format', expected }]);
  }
  await checkEncoding(file, signal);
  const ending = decodeText(tail, file.encoding);
  const consoleFields = countConsoleFields(lines);
  const ndjson: JsonLayout = { format: 'json', framing: 'newline_delimited' };
  if (consoleFields !== undefined) return rewrite(convertConsoleOutput(readLines(file, signal), consoleFields), ndjson);
  const isPlainText = file.encoding === 'utf-8' && !/\r[^\n]/.test(text);
  const json =
    detectJsonLayout(lines, columns, file.name) ??
    (/\.(?:ndjson|jsonl)(?:\.\w+)?$/i.test(file.name) ? ndjson : undefined);
  const readAsText = async (): Promise<EventFile> => ({
    // DuckDB's line reader rejects mixed line endings.
    ...(await rewrite(normalizeText(file, signal), { format: 'json', framing: 'text' })),
    truncatedTime: findTruncatedTime(ending, (line) => findPairValue(line, columns.time.join())),
  });
  if (json?.framing === 'newline_delimited' && lines.some(hasPrefixedObject)) return readAsText();
  if (json !== undefined) {
    const hasByteOrderMark = head.toString('hex', 0, 3) === 'efbbbf';
    return isPlainText && !hasByteOrderMark ? { ...file, layout: json } : rewrite(normalizeText(file, signal), json);
  }
  let layout: CsvLayout;
  try {
    layout = detectCsvLayout(lines, columns, file.name);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    if (isTextLog(lines, columns)) return readAsText();
    rejectFreeText(lines, file.name);
    throw error;
  }
  const timeIndex = layout.names.indexOf(columns.time.join());
  const truncatedTime = findTruncatedTime(ending, (line) => parseRecord(line, layout.delimiter)?.[timeIndex]?.trim());
  return {
    ...(isPlainText ? { ...file, layout } : await rewrite(normalizeText(file, signal), layout)),
    truncatedTime,
  };
}

function groupFiles(files: readonly EventFile[]): readonly FileGroup[] {
  const groups = new Map<string, FileGroup & { readonly files: EventFile[] }>();
  for (const file of files) {
    const { name, layout, compression } = file;
    const [first = file] = files;
    // A second format in a directory is usually a conversion of the same events, or unrelated metadata.
    if (layout.format !== first.layout.format) {
      const message = `its format is ${layout.format}, but that of ${first.name} is ${first.layout.format}`;
      throw new InputError([
        { place: name, message, expected: 'files of one format', example: "dedup-planner observe 'events/*.csv'" },
      ]);
    }
    const id = JSON.stringify([layout, compression]);
    const group = groups.get(id) ?? { name, layout, compression, files: [] };
    group.files.push(file);
    groups.set(id, group);
  }
  return [...groups.values()].map((group) =>
    group.files.length === 1
      ? group
      : { ...group, name: `${group.name} and ${printCount(group.files.length - 1, 'other file')}` },
  );
}

const toShape = (text: string): string => text.replaceAll(/\d/g, '0');

/**
 * The timestamp that a file ends with, if it is only the start of the notation in the lines before. It would otherwise
 * pass as another notation: a time without its offset as local time, or epoch milliseconds as seconds.
 * @param findTime the timestamp of a line, as it is written
 */
function findTruncatedTime(tail: string, findTime: (line: string) => string | undefined): string | undefined {
  // The first line is a header or incomplete.
  const lines = tail.trimEnd().split(lineBreak).slice(1);
  const lastLine = lines.pop() ?? '';
  const time = findTime(lastLine) ?? '';
  if (time === '' || !lastLine.endsWith(time) || /[\r\n]$/.test(tail)) return undefined;
  const shapes = lines.map((line) => toShape(findTime(line) ?? ''));
  const shape = toShape(time);
  return !shapes.includes(shape) && shapes.some((other) => other.startsWith(shape)) ? time : undefined;
}
