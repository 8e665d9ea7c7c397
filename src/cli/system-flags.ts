import { InputError } from '../errors/input-error.ts';
import { findStore, storeNames } from '../model/index.ts';
import type { FlagValue } from '../profile/index.ts';
import { findSystem } from '../systems/index.ts';

/** Accepts everyday names for `--source` and `--database`, such as queue, sqs or postgresql. Other flags pass through. */
export function resolveSystemFlag(given: FlagValue): FlagValue {
  const { flag, text } = given;
  if (flag !== '--source' && flag !== '--database') return given;
  if (text.includes('://')) {
    // drill takes a URL in --database. It may contain a password, so it is not repeated here.
    const example = flag === '--source' ? '--source kafka' : '--database postgres';
    throw new InputError([{ place: flag, message: 'takes the name of a system here, not a URL', example }]);
  }
  if (findSystem(text) !== undefined) return given;
  if (flag === '--database') {
    const store = findStore(text);
    return { ...given, text: (store && storeNames(store).find((id) => findSystem(id) !== undefined)) ?? text };
  }
  if (text === 'log' || text === 'queue') return { ...given, path: 'source.kind' };
  return text === 'sqs' ? { ...given, text: 'sqs-standard' } : given;
}
