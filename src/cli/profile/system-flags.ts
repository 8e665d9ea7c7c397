import { InputError } from '../../errors/input-error.ts';
import type { FlagValue } from '../../profile/index.ts';

/** @throws InputError if `--source` or `--database` has a URL, as `drill` takes. It may contain a password, so it is not repeated. */
export function rejectSystemUrl({ flag, text }: FlagValue): void {
  if ((flag !== '--source' && flag !== '--database') || !text.includes('://')) return;
  const example = flag === '--source' ? '--source kafka' : '--database postgres';
  throw new InputError([{ place: flag, message: 'takes the name of a system here, not a URL', example }]);
}
