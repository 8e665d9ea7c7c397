import { getSystemErrorMap } from 'node:util';

/** Where the words of Node.js are less clear, or it has none. */
const reasons: Readonly<Record<string, string>> = {
  ENOTDIR: 'a path component is not a directory',
  EISDIR: 'it is a directory',
  EPERM: 'permission denied',
  EROFS: 'the file system is read-only',
  EDQUOT: 'disk quota exceeded',
  EIO: 'input/output error',
  ENAMETOOLONG: 'the name is too long',
  ELOOP: 'too many levels of symbolic links',
  ETXTBSY: 'it is a running program',
  ERR_INVALID_ARG_VALUE: 'the file name contains invalid characters',
};

/**
 * Describes an operating system error for a message: `permission denied`. An unknown code is returned as it is.
 * @throws the error itself if it is not an operating system error.
 */
export function describeSystemError(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? String(error.code) : undefined;
  if (code === undefined || !(code in reasons || /^E[A-Z0-9]+$/.test(code))) throw error;
  return reasons[code] ?? new Map(getSystemErrorMap().values()).get(code) ?? code;
}

/** Whether `error` is a Node.js system error with this code, such as `ENOENT`. */
export const hasCode = (error: unknown, code: string): boolean =>
  error instanceof Error && 'code' in error && error.code === code;
