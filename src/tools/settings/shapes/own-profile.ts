import { inputAt } from '../../../model/inputs.ts';
import { isHeading } from '../../../profile/keys.ts';
import { entriesOf, type Node } from '../tree.ts';

/**
 * Whether a document is a profile of this program, as --write leaves it beside the settings: its keys are those of a
 * plan, some of which brokers know too, and its values would be read twice.
 */
export const isOwnProfile = (document: Node): boolean =>
  areInputs(
    entriesOf(document).filter(({ key }) => !isHeading(key)),
    '',
  );

const areInputs = (entries: ReturnType<typeof entriesOf>, above: string): boolean =>
  entries.length > 0 &&
  entries.every(
    ({ key, value }) => inputAt(`${above}${key}`) !== undefined || areInputs(entriesOf(value), `${above}${key}.`),
  );
