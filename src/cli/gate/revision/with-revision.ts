import { existsSync } from 'node:fs';
import { isAbsolute, resolve } from 'node:path';
import type { Io } from '../../io.ts';
import type { Revision } from './revision.ts';

/** An existing path takes precedence. No ref starts with a dot or is a URL. */
export const mayBeRevision = (operand: string, { cwd }: Io): boolean =>
  !/^(?:-?$|\.|preset:)|:\/\//.test(operand) && !isAbsolute(operand) && !existsSync(resolve(cwd, operand));

/**
 * Calls `use` with the git revision that an operand names, if it names one. Its files exist only during that call.
 * @param flag the flag whose value the operand is, for error messages
 * @throws InputError if the revision is unknown, or has not been fetched completely.
 */
export async function withRevision<Result>(
  operand: string | undefined,
  flag: string | undefined,
  io: Io,
  use: (revision: Revision | undefined) => Promise<Result>,
): Promise<Result> {
  if (operand === undefined || !mayBeRevision(operand, io)) return use(undefined);
  const place = flag === undefined ? operand : `${flag} ${operand}`;
  return (await import('./temporary-checkout.ts')).withTemporaryCheckout(operand, place, io, use);
}
