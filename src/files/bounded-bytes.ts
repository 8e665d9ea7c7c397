import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

/** A file that this tool declines to read, although the operating system permits it. The message is the reason. */
export class UnreadableFileError extends Error {
  override readonly name = 'Unreadable';
}

/**
 * Reads a file or a pipe. Returns at most `maxBytes + 1` bytes, so that the caller can detect input that exceeds the
 * limit.
 * @throws UnreadableFileError for a directory or a device. Operating system errors pass through.
 */
export function readBoundedBytes(path: string, maxBytes: number): Buffer {
  const descriptor = openSync(path, 'r');
  try {
    // Keep `bigint`: after a non-bigint stat of a pipe, Node.js stops resolving symbolic links in later imports.
    const stats = fstatSync(descriptor, { bigint: true });
    if (stats.isDirectory()) throw new UnreadableFileError('it is a directory');
    // Reject devices, because a terminal or /dev/zero never ends. A pipe, such as the shell's `<(…)`, does end.
    if (stats.isCharacterDevice() || stats.isBlockDevice()) throw new UnreadableFileError('it is a device');
    // Size the buffer to the file, so that reading many small files does not allocate `maxBytes` for each.
    // A pipe has no size and needs the full buffer.
    const size = stats.isFile() && stats.size > 0 ? Math.min(Number(stats.size), maxBytes) : maxBytes;
    const bytes = Buffer.allocUnsafe(size + 1);
    let length = 0;
    for (let bytesRead = -1; bytesRead !== 0 && length < bytes.length; length += bytesRead)
      bytesRead = readSync(descriptor, bytes, length, bytes.length - length, null);
    return bytes.subarray(0, length);
  } finally {
    closeSync(descriptor);
  }
}

/** Concatenates a stream, and stops after the chunk that takes it beyond `maxBytes`. */
export async function readBoundedStream(stream: AsyncIterable<Uint8Array>, maxBytes: number): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of stream) {
    chunks.push(chunk);
    length += chunk.length;
    if (length > maxBytes) break;
  }
  return Buffer.concat(chunks);
}
