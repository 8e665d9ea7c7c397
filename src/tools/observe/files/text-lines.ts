import { InputError } from '../../../errors/input-error.ts';
import { detectBomEncoding } from '../../../files/unicode.ts';
import { maxRecordBytes, readBytes, type StoredFile } from './file-content.ts';

export const lineBreak = /\r\n?|\n/;

/** Text without a byte order mark that is not valid UTF-8 is assumed to be Windows-1252, as Excel saves it. */
export function detectEncoding(head: Buffer): string {
  const encoding = detectBomEncoding(head);
  if (encoding !== 'utf-8') return encoding;
  try {
    new TextDecoder(encoding, { fatal: true }).decode(head, { stream: true });
    return encoding;
  } catch {
    return 'windows-1252';
  }
}

export interface TextFile extends StoredFile {
  readonly encoding: string;
}

/** Decodes a file, converts its line endings to LF and removes byte order marks. */
export async function* normalizeText(file: TextFile, signal: AbortSignal): AsyncIterable<string> {
  const decoder = new TextDecoder(file.encoding);
  let endsWithReturn = false;
  for await (const chunk of readBytes(file, signal)) {
    const text = decoder.decode(chunk, { stream: true }).replaceAll('\uFEFF', '');
    // A CRLF can straddle two chunks.
    yield (endsWithReturn ? text.replace(/^\n/, '') : text).replaceAll(/\r\n?/g, '\n');
    endsWithReturn = text.endsWith('\r');
  }
  yield decoder.decode();
}

/** Streams the lines of a file in batches. */
export async function* readLines(file: TextFile, signal: AbortSignal): AsyncIterable<readonly string[]> {
  let partial = '';
  for await (const text of normalizeText(file, signal)) {
    const lines = text.split('\n');
    lines[0] = partial + (lines[0] ?? '');
    partial = lines.pop() ?? '';
    if (partial.length > maxRecordBytes) {
      throw new InputError([
        { place: file.name, message: 'a line is longer than 16 MiB', expected: 'one event per line' },
      ]);
    }
    yield lines;
  }
  yield [partial];
}
