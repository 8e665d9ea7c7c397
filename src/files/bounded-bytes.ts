import { closeSync, constants, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { hasCode } from './system-error.ts';

/** A file that this tool declines to read, although the operating system permits it. The message is the reason. */
export class UnreadableFileError extends Error {
  override readonly name = 'Unreadable';
}

/**
 * Reads a file or a pipe with a size limit and an idle timeout. Returns at most `maxBytes + 1` bytes, so that the
 * caller can detect input that exceeds the limit.
 * @throws UnreadableFileError for a directory, a device or a pipe that times out. Operating system errors pass through.
 */
export function readBoundedBytes(path: string, maxBytes: number): Buffer {
  // Keep `bigint`: after a non-bigint stat of a pipe, Node.js stops resolving symbolic links in later imports.
  const isPipe = statSync(path, { bigint: true }).isFIFO();
  // Without O_NONBLOCK, opening a pipe blocks until a writer opens it.
  const descriptor = openSync(path, isPipe ? constants.O_RDONLY | constants.O_NONBLOCK : constants.O_RDONLY);
  try {
    const stats = fstatSync(descriptor, { bigint: true });
    if (stats.isDirectory()) throw new UnreadableFileError('it is a directory');
    // Reject devices, because a terminal or /dev/zero never ends. A pipe, such as the shell's `<(…)`, does end.
    if (stats.isCharacterDevice() || stats.isBlockDevice()) throw new UnreadableFileError('it is a device');
    // Size the buffer to the file, so that reading many small files does not allocate `maxBytes` for each.
    // A pipe has no size and needs the full buffer.
    const size = stats.isFile() && stats.size > 0 ? Math.min(Number(stats.size), maxBytes) : maxBytes;
    const bytes = Buffer.allocUnsafe(size + 1);
    const read = isPipe ? createPipeReader() : readSync;
    let length = 0;
    for (let bytesRead = -1; bytesRead !== 0 && length < bytes.length; length += bytesRead)
      bytesRead = read(descriptor, bytes, length, bytes.length - length, null);
    return bytes.subarray(0, length);
  } finally {
    closeSync(descriptor);
  }
}

type Read = (descriptor: number, bytes: Buffer, offset: number, length: number, position: null) => number;

/** Idle timeouts in seconds: `unopened` while the pipe has no writer, `silent` while its writer sends nothing. */
const timeoutSeconds = { unopened: 5, silent: 60 };

/** Returns a replacement for `readSync` that polls a non-blocking pipe every 20 ms, and throws after a timeout. */
function createPipeReader(): Read {
  const sleepCell = new Int32Array(new SharedArrayBuffer(4));
  let hasReceivedData = false;
  return (descriptor, bytes, offset, length, position) => {
    for (let waitedSeconds = 0; ; waitedSeconds += 0.02) {
      const bytesRead = tryRead(() => readSync(descriptor, bytes, offset, length, position));
      hasReceivedData ||= (bytesRead ?? 0) > 0;
      // A read of 0 bytes means end of file only after some data. Before that, it means that there is no writer yet.
      if (bytesRead !== undefined && (bytesRead > 0 || hasReceivedData)) return bytesRead;
      if (waitedSeconds > (bytesRead === 0 ? timeoutSeconds.unopened : timeoutSeconds.silent)) {
        throw new UnreadableFileError('it is a pipe with no data');
      }
      // A synchronous sleep: nothing ever notifies this cell.
      Atomics.wait(sleepCell, 0, 0, 20);
    }
  };
}

/** Returns the number of bytes read, or undefined if the pipe has a writer but no data yet. */
function tryRead(read: () => number): number | undefined {
  try {
    return read();
  } catch (error) {
    if (hasCode(error, 'EAGAIN')) return undefined;
    throw error;
  }
}
