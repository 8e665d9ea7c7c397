/** MySQL's error number or PostgreSQL's SQLSTATE. */
export function errorCode(error: unknown): string {
  if (error instanceof Error && 'errno' in error && typeof error.errno === 'number') return String(error.errno);
  return error instanceof Error && 'code' in error ? String(error.code) : String(error);
}
