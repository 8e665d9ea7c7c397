import { readProfile } from '../../../files/profile-files.ts';
import { InputError, isProfile, type ProfileSources, readStatedInputs } from '../../../profile/index.ts';

/** The names of the files that these profiles use as `cost.prices`. The profiles need not be valid. */
export function listPriceFiles(profiles: readonly string[], sources: ProfileSources, cwd: string): readonly string[] {
  return profiles.flatMap((name) => {
    try {
      const path = readStatedInputs({ profile: readProfile(name, cwd) }, sources).get('cost.prices');
      if (path?.origin.kind !== 'file') return [];
      const prices = sources.file(path.written, path.origin.file);
      // A profile that is named as a price file by mistake must still be checked.
      return isProfile(prices) ? [] : prices.name;
    } catch (error) {
      // The row of the profile reports it.
      if (error instanceof InputError) return [];
      throw error;
    }
  });
}
