import { type Fault, InputError } from '../../errors/input-error.ts';
import { type ValueLocation, locationOf } from '../../profile/provenance.ts';
import type { SettingsReading, SettingsVariant, ShownQuestion } from './index.ts';
import { findSharedVariant } from './shared-variant.ts';

/**
 * Returns the variant to use for a single plan. A variant is the settings of one queue and its clients, and
 * configuration files can describe several. Related variants, such as those of one Terraform block, are merged.
 * @param key the location of the profile's `from` key, for error messages. Absent if `--from` named the files.
 * @throws InputError if the files describe several unrelated queues or consumers and none is selected.
 */
export function selectVariant({ questions, variants }: SettingsReading, key?: ValueLocation): SettingsVariant {
  const choices = questions.filter(({ among }) => among !== undefined);
  const [variant, rival] = variants.filter(({ isSecondary }) => isSecondary !== true);
  // The user need not choose if all variants but one are secondary: their consumers have no settings of their own.
  const isClear = choices.length === 0 || (rival === undefined && variants.length > 1);
  const selected = isClear ? variant : findSharedVariant(variants);
  if (selected === undefined) throw new InputError(choices.map((choice) => describeMissingChoice(choice, key)));
  return selected;
}

const describeMissingChoice = (
  { place, among = [], example }: ShownQuestion,
  key: ValueLocation | undefined,
): Fault => ({
  ...(key ? locationOf(key) : { place: `--from ${place.file}` }),
  message: `describes several queues or clients: ${among.join(', ')}`,
  expected: 'one of these names, appended to the path as #NAME',
  ...(example !== undefined && key === undefined && { example }),
});
