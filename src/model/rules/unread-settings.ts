import { isTyped, type Profile } from '../inputs/profile.ts';
import { placeholder } from '../inputs/template.ts';
import { listRecords } from '../schema/declared-table.ts';
import type { Found, Rule } from './rule.ts';

/** An entry of `practices.unread`. */
export type UnreadEntry = Readonly<Partial<Record<'setting' | 'at' | 'reason' | 'input', string>>>;

/** The entries that no value from the user settles. */
export const listUnread = ({ inputs }: Profile): readonly UnreadEntry[] =>
  listRecords(inputs.get('practices.unread')?.value).filter(({ input = '' }) => !isTyped(inputs.get<string>(input)));

export const listSettlingInputs = (entries: readonly UnreadEntry[]): readonly string[] => [
  ...new Set(entries.flatMap(({ input }) => input ?? [])),
];

/** A name in braces would be a placeholder in a template. */
const sanitize = (text: string): string => text.replaceAll(/\p{C}/gu, '').replaceAll(placeholder, '($1)');

export const nameUnread = ({ setting = '', at }: UnreadEntry): string =>
  sanitize(at === undefined ? setting : `${setting} (${at})`);

const id = 'settings.not-read';
const mostNamed = 3;

export function describeUnread(entries: readonly UnreadEntry[]): Found {
  const rest = entries.length - mostNamed;
  const names = entries.slice(0, mostNamed).map(nameUnread).join(', ');
  const more = rest > 0 ? ` and ${rest} more, which the settings command lists` : '';
  const reason = entries.length === 1 ? entries[0]?.reason : undefined;
  const settle = entries.every(({ input }) => input !== undefined)
    ? `set ${listSettlingInputs(entries).join(' and ')}`
    : `add ${id} and a reason under accept in the profile`;
  return {
    message: sanitize(`Not read: ${names}${more}${reason === undefined ? '' : `; ${reason}`}.`),
    advice: sanitize(`Check the effect on delays and acknowledgements, then ${settle}.`),
  };
}

export const unreadRule: Rule = {
  id,
  level: 'warning',
  when: 'A setting about retention, retries, delays, timeouts or acknowledgement was not read, or a reference or file could not be.',
  why: 'It can lengthen a delay beyond the dedup window, or lose messages, without changing the plan.',
  check: ({ profile }) => {
    const entries = listUnread(profile);
    return entries.length === 0 ? undefined : describeUnread(entries);
  },
};
