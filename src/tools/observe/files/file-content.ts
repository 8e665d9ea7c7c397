import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { Decompress } from 'fzstd';
import { InputError } from '../../../errors/input-error.ts';
import type { InputFile } from './find-files.ts';

export interface StoredFile extends InputFile {
  /** Named as in DuckDB's `compression` option. */
  readonly compression: 'uncompressed' | 'gzip' | 'zstd';
}

/** The size and both ends of a file's uncompressed content. */
export interface FilePreview {
  readonly size: number;
  readonly head: Buffer;
  readonly tail: Buffer;
}

const headBytes = 256 * 1024;
const tailBytes = 16 * 1024;

/** The limit for one CSV record or JSON document. */
export const maxRecordBytes = 16 * 1024 * 1024;

/**
 * Detects compression and previews the content. An archive is decompressed to its end, because DuckDB stops at a
 * truncation without reporting it.
 * @throws InputError for a truncated or corrupt archive.
 */
export async function previewFile(
  input: InputFile,
  signal: AbortSignal,
): Promise<{ file: StoredFile; preview: FilePreview }> {
  const stored = await readEnds(input.path);
  const file = { ...input, compression: detectCompression(stored.head) };
  if (file.compression === 'uncompressed') return { file, preview: stored };
  let [size, head, tail] = [0, Buffer.alloc(0), Buffer.alloc(0)];
  try {
    for await (const chunk of readBytes(file, signal)) {
      size += chunk.length;
      if (head.length < headBytes) head = Buffer.concat([head, chunk]).subarray(0, headBytes);
      tail = Buffer.concat([tail, chunk.subarray(-tailBytes)]).subarray(-tailBytes);
    }
  } catch {
    signal.throwIfAborted();
    throw new InputError([
      {
        place: file.name,
        message: `the ${file.compression} archive is truncated or corrupt`,
        expected: 'a complete archive; to use only the intact part, decompress it to standard input',
        example: `${file.compression} -dc FILE | dedup-planner observe - --key event_id --time received_at`,
      },
    ]);
  }
  return { file, preview: { size, head, tail } };
}

function detectCompression(head: Buffer): StoredFile['compression'] {
  const magic = head.toString('hex', 0, 4);
  if (magic.startsWith('1f8b')) return 'gzip';
  // pzstd starts with a skippable frame.
  return /^(?:28b52ffd|5.2a4d18)$/.test(magic) ? 'zstd' : 'uncompressed';
}

async function readEnds(path: string): Promise<FilePreview> {
  const handle = await open(path);
  try {
    const { size } = await handle.stat();
    const read = async (position: number, length: number): Promise<Buffer> =>
      (await handle.read({ buffer: Buffer.alloc(Math.min(size, length)), position })).buffer;
    return { size, head: await read(0, headBytes), tail: await read(Math.max(0, size - tailBytes), tailBytes) };
  } finally {
    await handle.close();
  }
}

/** Streams the uncompressed content. */
export function readBytes({ path, compression }: StoredFile, signal: AbortSignal): AsyncIterable<Uint8Array> {
  const stream = createReadStream(path, { signal });
  // Errors reach the consumer through the returned stream.
  if (compression === 'gzip') return pipeline(stream, createGunzip({ chunkSize: headBytes }), () => undefined);
  return compression === 'zstd' ? decompressZstd(stream) : stream;
}

/** The decoder is synchronous, so small inputs bound the output that highly compressed data produces at once. */
const zstdInputBytes = 4096;

async function* decompressZstd(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  const output: Uint8Array[] = [];
  const decoder = new Decompress((data) => output.push(data));
  for await (const chunk of chunks) {
    for (let start = 0; start < chunk.length; start += zstdInputBytes) {
      decoder.push(chunk.subarray(start, start + zstdInputBytes));
      yield* output.splice(0);
    }
  }
  decoder.push(new Uint8Array(), true);
  yield* output;
}
