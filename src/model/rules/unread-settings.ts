// The rule for settings that were found in the configuration files, but whose value or meaning could not be read.
import { parseQuantity } from '../../units/index.ts';
import { inputDelays, listDelayInputs } from '../delivery/delays.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import { toleratesDuplicates } from '../designs/stateless.ts';
import { isOpen, isUserEntered, type Profile } from '../inputs/profile.ts';
import { placeholder } from '../inputs/template.ts';
import { listRecords } from '../schema/declared-table.ts';
import { missesEndlessReplay } from './endless-delays.ts';
import { detectsAnyAge, needsOrder } from './harmless.ts';
import { type RuleResult, isHarmful, type Rule, type RuleContext } from './rule.ts';

/**
 * One unread setting, as recorded in the input `practices.unread`.
 * - `at`: its file and line.
 * - `input`: the input whose deployed value is unknown as a result.
 * - `default`: the default that was read for that input in place of the deployed value.
 * - `belowWindow`: a duration. The setting matters only if the dedup window is shorter.
 * - `only`: the `UnreadConsequence` of the setting. Absent if it may also lose messages.
 */
export type UnreadEntry = Readonly<
  Partial<Record<'setting' | 'at' | 'reason' | 'input' | 'default' | 'belowWindow' | 'only', string>>
>;

/**
 * Whether the user has supplied the input of an unread setting. A profile value that equals the entry's default does
 * not count, because a generated profile copies that default without anybody checking it.
 */
function isSettled({ inputs }: Profile, entry: UnreadEntry): boolean {
  const stated = inputs.get<string>(entry.input ?? '');
  const isCopied = entry.default !== undefined && stated?.origin.kind === 'file' && stated.written === entry.default;
  return isUserEntered(stated) && !isCopied;
}

function isNegligible({ profile, value }: DesignContext, { input, belowWindow }: UnreadEntry): boolean {
  // The life of a segment only lengthens a window that the planner chooses for an assumed replay.
  if (input === 'source.segmentTime') return !isOpen(profile, 'inbox.window') || profile.inputs.has('horizons.replay');
  if (input === 'source.segmentBytes') return true;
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
  // Compaction also removes all but the last record of a key, which is safe only if each message writes the whole
  // state.
  compaction: (context, design) =>
    toleratesDuplicates(context.profile) && detectsAnyAge(context, design, ['redelivery']),
} satisfies Record<string, (context: DesignContext, design: Design) => boolean>;

/** The only consequence that an unread setting can have, if it is known to lose no message that the consumer needs. */
export type UnreadConsequence = keyof typeof coversConsequence;

const isCovered = (context: DesignContext, design: Design, { only }: UnreadEntry): boolean =>
  Object.entries(coversConsequence).some(([name, covers]) => name === only && covers(context, design));

/** The unread settings that matter at the planned window, and whose input the user has not supplied. */
const listUnsettled = (context: DesignContext): readonly UnreadEntry[] =>
  listRecords(context.profile.inputs.get('practices.unread')?.value).filter(
    (entry) => !isSettled(context.profile, entry) && !isNegligible(context, entry),
  );

/** The unread settings that remain a risk with this design. */
export const listUnread = (context: DesignContext, design: Design): readonly UnreadEntry[] =>
  listUnsettled(context).filter((entry) => isHarmful(context.profile) && !isCovered(context, design, entry));

const delayInputs: ReadonlySet<string> = new Set(inputDelays.flatMap(listDelayInputs));

/**
 * The results of `listUnread` that can lengthen a delay. An entry without an input, such as a whole file, always can.
 */
export const listUnreadDelays = (context: DesignContext, design: Design): readonly UnreadEntry[] =>
  listUnread(context, design).filter(({ input }) => input === undefined || delayInputs.has(input));

const isHarmless = (context: RuleContext): boolean => listUnread(context, context.choice().selected).length === 0;

export const listSettlingInputs = (entries: readonly UnreadEntry[]): readonly string[] => [
  ...new Set(entries.flatMap(({ input }) => input ?? [])),
];

/** Removes control characters, and turns `{name}` into `(name)` so that a message template does not expand it. */
export const sanitize = (text: string): string => text.replaceAll(/\p{C}/gu, '').replaceAll(placeholder, '($1)');

export const nameUnread = ({ setting = '', at }: UnreadEntry): string =>
  sanitize(at === undefined ? setting : `${setting} (${at})`);

/** An entry comes from a chart if it needs Helm, or if it is in a values file or may be set in one. */
const isInChart = ({ at = '', reason = '' }: UnreadEntry): boolean =>
  /\bHelm (?:can|default)\b|\.Values\.|(?:^|[/ ])values[^/ ]*\.ya?ml:/.test(`${at} ${reason}`);

/** How to have the entries read, if one of them comes from a Helm chart. */
export const adviseRendering = (entries: readonly UnreadEntry[]): readonly string[] =>
  entries.some(isInChart)
    ? ['Pass the output of helm template instead of the chart. See "Helm charts" in the manual.']
    : [];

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
    advice: sanitize([...adviseRendering(entries), advice].join(' ')),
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
    // Another rule already fails the window for not covering a replay of an unlimited log, and has the same fix.
    if (entries.every(({ input }) => input === 'horizons.replay') && missesEndlessReplay(context)) return undefined;
    return describeUnread(isHarmless(context) ? entries : listUnread(context, context.choice().selected));
  },
};
