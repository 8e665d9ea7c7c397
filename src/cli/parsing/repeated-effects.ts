import { classifyWord, splitEffectText } from '../../profile/effect-list.ts';
import type { FlagValue } from '../../profile/index.ts';
import { findShortName } from '../../profile/short-names.ts';

const isEffect = ({ path }: FlagValue): boolean => findShortName(path)?.name === 'effect';

/**
 * Joins repeated `--effect` flags into one list. A write and a call add up, in their order. Any other flag overrides
 * those that state the same class of effect, and takes their place in the list.
 * @param onOverride receives each flag that overrides others, with those others
 */
export function joinEffects(
  flags: readonly FlagValue[],
  onOverride: (last: FlagValue, dropped: readonly FlagValue[]) => void,
): readonly FlagValue[] {
  const last = flags.findLast(isEffect);
  let effects: readonly FlagValue[] = [];
  for (const flag of flags.filter(isEffect)) {
    const items = splitEffectText(flag.text).map((text) => ({ ...flag, text }));
    const kind = items.length === 1 ? classifyWord(items[0]?.text ?? '') : undefined;
    const isKept = ({ text }: FlagValue): boolean =>
      kind !== undefined && classifyWord(text) !== undefined && classifyWord(text) !== kind;
    const place = effects.findIndex((each) => !isKept(each));
    const dropped = effects.filter((each) => !isKept(each) && items.every(({ text }) => text !== each.text));
    if (dropped.length > 0) onOverride(flag, dropped);
    effects = effects.filter(isKept).toSpliced(place < 0 ? effects.length : place, 0, ...items);
  }
  const text = effects.map((each) => each.text).join();
  return flags.flatMap((flag) => (flag === last ? { ...flag, text } : isEffect(flag) ? [] : flag));
}
