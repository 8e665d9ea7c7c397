import { getBOMEncoding, normalizeEncoding, TextDecoder } from '@exodus/bytes/encoding.js';
import { InputError } from '../../../errors/input-error.ts';
import { maxRecordBytes, readBytes, type StoredFile } from './file-content.ts';

export const lineBreak = /\r\n?|\n/;

export interface TextFile extends StoredFile {
  readonly encoding: string;
}

const encodingAdvice = {
  expected: 'the encoding of the log, such as windows-1252 for a CSV file from Excel, shift_jis or utf-16le',
  example: '--encoding windows-1252',
};

/** @throws InputError if `--encoding` is not a label of the WHATWG Encoding Standard. */
export function resolveEncoding(label = 'utf-8'): string {
  const encoding = normalizeEncoding(label);
  if (encoding !== null && encoding !== 'replacement') return encoding;
  throw new InputError([{ place: '--encoding', message: `unknown encoding "${label}"`, ...encodingAdvice }]);
}

/** A byte order mark wins over the stated encoding. */
export const chooseEncoding = (head: Uint8Array, stated: string): string => getBOMEncoding(head) ?? stated;

/** A replacement character for an invalid byte would merge the keys that differ in it, so the decoder throws instead. */
const createDecoder = ({ encoding }: TextFile): InstanceType<typeof TextDecoder> =>
  new TextDecoder(encoding, { fatal: true });

/**
 * Decodes the whole file, because DuckDB skips some invalid lines and does not look at others.
 * @throws InputError with the first line that is not valid in the file's encoding.
 */
export async function checkEncoding(file: TextFile, signal: AbortSignal): Promise<void> {
  const decoder = createDecoder(file);
  let validBytes = 0;
  try {
    for await (const chunk of readBytes(file, signal)) {
      decoder.decode(chunk, { stream: true });
      validBytes += chunk.length;
    }
    decoder.decode();
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    const place = `${file.name}:${await findInvalidLine(file, validBytes, signal)}`;
    const message = `is not valid ${file.encoding.toUpperCase()}`;
    throw new InputError([
      { place, message, ...encodingAdvice, expected: `--encoding with ${encodingAdvice.expected}` },
    ]);
  }
}

/** A decoder does not tell where it failed, so it gets the bytes after `validBytes` one at a time. */
async function findInvalidLine(file: TextFile, validBytes: number, signal: AbortSignal): Promise<number> {
  async function* split(): AsyncIterable<Uint8Array> {
    let offset = 0;
    for await (const chunk of readBytes(file, signal)) {
      offset += chunk.length;
      yield* offset <= validBytes ? [chunk] : Array.from(chunk, (byte) => Uint8Array.of(byte));
    }
  }
  let line = 1;
  try {
    for await (const text of decodeChunks(file, split())) line += text.split('\n').length - 1;
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
  }
  return line;
}

/** Decodes a file, converts its line endings to LF and removes byte order marks. */
export const normalizeText = (file: TextFile, signal: AbortSignal): AsyncIterable<string> =>
  decodeChunks(file, readBytes(file, signal));

async function* decodeChunks(file: TextFile, chunks: AsyncIterable<Uint8Array>): AsyncIterable<string> {
  const decoder = createDecoder(file);
  let endsWithReturn = false;
  for await (const chunk of chunks) {
    const text = decoder.decode(chunk, { stream: true }).replaceAll('\uFEFF', '');
    if (text === '') continue;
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
