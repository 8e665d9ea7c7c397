import { InputError } from '../errors/input-error.ts';
import type { ProfileSources } from './layers.ts';

/** For a profile that was loaded before, as in a page or a saved plan: it extends nothing any more. */
export const noSources: ProfileSources = {
  preset: () => undefined,
  presetNames: () => [],
  file: (path) => {
    throw new InputError([{ place: path, message: 'a page cannot read files' }]);
  },
};
