import { InputError } from '../errors/input-error.ts';
import type { ProfileSources } from './layers.ts';

/**
 * Sources that provide no presets and no files. They suffice for a profile whose `extends` is already resolved, such as
 * the one embedded in an HTML report or in a saved plan.
 */
export const noSources: ProfileSources = {
  preset: () => undefined,
  presetNames: () => [],
  file: (path) => {
    throw new InputError([{ place: path, message: 'a page cannot read files' }]);
  },
};
