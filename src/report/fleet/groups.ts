import { groupBy } from '../group-by.ts';
import { type Remark, shorten } from './remarks.ts';

export function listNames(names: readonly string[], most = 3): string {
  const all = [...new Set(names)];
  const shown = all.slice(0, most).map(shorten).join(', ');
  return all.length > most ? `${shown} and ${(all.length - most).toLocaleString('en')} more` : shown;
}

/** A remark about one profile. Those with the same key differ only in their details. */
export interface ProfileRemark extends Remark {
  readonly profile: string;
  readonly key: unknown;
}

/**
 * One remark for each key, with the text of its first profile.
 * @param named how many profiles the heading names; a remark that is the same for all of them names none
 */
export function mergeRemarks(remarks: readonly ProfileRemark[], named = 0): readonly Remark[] {
  // A second remark on one profile is about something else, such as another setting.
  const numbered = groupBy(remarks, ({ profile, about, key }) => [profile, about, key]).flatMap((group) =>
    group.map((remark, at) => ({ ...remark, at })),
  );
  return groupBy(numbered, ({ about, key, at }) => [about, key, at]).map((group) => {
    const [{ about, text, profile }] = group;
    return {
      about: group.length === named ? about : `${about} in ${listNames(group.map((each) => each.profile))}`,
      text: group.every((each) => each.text === text) ? text : `${text} (Example: ${profile})`,
    };
  });
}
