import { inputAt } from '../../../model/inputs.ts';
import { isMetadataKey } from '../../../profile/keys.ts';
import { entriesOf, type Node } from '../tree.ts';

/**
 * Whether a document is a dedup-planner profile, such as one that `settings --write` saved next to the configuration
 * files. Profiles must be skipped: some of their keys are also broker settings, so those values would be read twice.
 */
export const isOwnProfile = (document: Node): boolean =>
  areInputs(
    entriesOf(document).filter(({ key }) => !isMetadataKey(key)),
    '',
  );

/** Whether every entry is a profile input, or a non-empty block that contains only inputs. */
const areInputs = (entries: ReturnType<typeof entriesOf>, pathPrefix: string): boolean =>
  entries.length > 0 &&
  entries.every(
    ({ key, value }) =>
      inputAt(`${pathPrefix}${key}`) !== undefined || areInputs(entriesOf(value), `${pathPrefix}${key}.`),
  );
