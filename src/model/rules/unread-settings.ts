import { parseQuantity } from '../../units/index.ts';
import { inputDelays, listDelayInputs } from '../delivery/delays.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { isUserEntered, type Profile } from '../inputs/profile.ts';
import { placeholder } from '../inputs/template.ts';
import { listRecords } from '../schema/declared-table.ts';
import { missesEndlessReplay } from './endless-delays.ts';
import { detectsAnyAge, needsOrder } from './harmless.ts';
import { type RuleResult, isHarmful, type Rule, type RuleContext } from './rule.ts';

/** An entry of `practices.unread`. */
export type UnreadEntry = Readonly<
  Partial<Record<'setting' | 'at' | 'reason' | 'input' | 'default' | 'belowWindow' | 'only', string>>
>;

/** A written profile repeats the default that was read, which does not show that anybody checked it. */
function isSettled({ inputs }: Profile, entry: UnreadEntry): boolean {
  const stated = inputs.get<string>(entry.input ?? '');
  const isCopied = entry.default !== undefined && stated?.origin.kind === 'file' && stated.written === entry.default;
  return isUserEntered(stated) && !isCopied;
}

function isNegligible({ value }: DesignContext, { belowWindow }: UnreadEntry): boolean {
  if (belowWindow === undefined) return false;
  const limit = parseQuantity(belowWindow, 's');
  return limit.ok && (value('window.effective') ?? 0) >= limit.value;
}

/** Whether a design covers the only consequence that an unread setting can have. */
const coversConsequence = {
  replay: (context, design) => detectsAnyAge(context, design, ['redelivery']),
  // A late retry can also overtake a newer message.
  duplicates: (context, design) =>
    !needsOrder(context) && detectsAnyAge(context, design, ['redelivery', 'producerRetry', 'upstreamResend']),
  // It also removes all but the last record of a key, which only a write of the whole state can do without.
  compaction: (context, design) =>
    toleratesDuplicates(context.profile) && detectsAnyAge(context, design, ['redelivery']),
} satisfies Record<string, (context: DesignContext, design: Design) => boolean>;

/** All that a setting can do, if it is known to lose no message that the consumer needs. */
export type UnreadConsequence = keyof typeof coversConsequence;

const isCovered = (context: DesignContext, design: Design, { only }: UnreadEntry): boolean =>
  Object.entries(coversConsequence).some(([name, covers]) => name === only && covers(context, design));

/** The entries that matter for the window, and that no value from the user settles. */
const listUnsettled = (context: DesignContext): readonly UnreadEntry[] =>
  listRecords(context.profile.inputs.get('practices.unread')?.value).filter(
    (entry) => !isSettled(context.profile, entry) && !isNegligible(context, entry),
  );

/** Those of them that can harm a design. */
export const listUnread = (context: DesignContext, design: Design): readonly UnreadEntry[] =>
  listUnsettled(context).filter((entry) => isHarmful(context.profile) && !isCovered(context, design, entry));

const delayInputs: ReadonlySet<string> = new Set(inputDelays.flatMap(listDelayInputs));

/** Those that can lengthen a delay. An entry without an input, such as a file, can hold any setting. */
export const listUnreadDelays = (context: DesignContext, design: Design): readonly UnreadEntry[] =>
  listUnread(context, design).filter(({ input }) => input === undefined || delayInputs.has(input));

const isHarmless = (context: RuleContext): boolean => listUnread(context, context.choice().selected).length === 0;

export const listSettlingInputs = (entries: readonly UnreadEntry[]): readonly string[] => [
  ...new Set(entries.flatMap(({ input }) => input ?? [])),
];

/** A name in braces would be a placeholder in a template. */
export const sanitize = (text: string): string => text.replaceAll(/\p{C}/gu, '').replaceAll(placeholder, '($1)');

export const nameUnread = ({ setting = '', at }: UnreadEntry): string =>
  sanitize(at === undefined ? setting : `${setting} (${at})`);

const id = 'settings.not-read';
const mostNamed = 3;

export function describeUnread(entries: readonly UnreadEntry[]): RuleResult {
  const rest = entries.length - mostNamed;
  const names = entries.slice(0, mostNamed).map(nameUnread).join(', ');
  const more = rest > 0 ? ` and ${rest} more, which the settings command lists` : '';
  const reason = entries.length === 1 ? entries[0]?.reason : undefined;
  const accept = `add ${id} and a reason under accept in the profile`;
  const inputs = listSettlingInputs(entries).join(' and ');
  const settle = entries.every(({ input }) => input !== undefined) ? `set ${inputs}` : accept;
  const advice = entries.every((entry) => entry.default !== undefined)
    ? `Set ${inputs} to what is deployed. If that is the default, confirm it with --set.`
    : `Check the effect on delays and acknowledgements, then ${settle}.`;
  return {
    message: sanitize(`Not read: ${names}${more}${reason === undefined ? '' : `; ${reason}`}.`),
    advice: sanitize(advice),
  };
}

export const unreadRule: Rule = {
  id,
  level: 'warning',
  when: 'A setting about retention, retries, delays, timeouts or acknowledgement was not read, or a reference or file could not be. It is a note if the setting can only add duplicates that do no harm to the design.',
  why: 'It can lengthen a delay beyond the dedup window, or lose messages, without changing the plan.',
  harmless: (context) =>
    isHarmful(context.profile) && isHarmless(context) ? 'The design is safe with duplicates of any age.' : undefined,
  check: (context) => {
    const entries = listUnsettled(context);
    if (entries.length === 0) return undefined;
    // The window then has a failure of its own, with the same fix.
    if (entries.every(({ input }) => input === 'horizons.replay') && missesEndlessReplay(context)) return undefined;
    return describeUnread(isHarmless(context) ? entries : listUnread(context, context.choice().selected));
  },
};
