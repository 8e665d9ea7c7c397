// Compares the route of a message in the baseline's configuration files (`base`) with that after the change (`head`).
import type { SettingEdit } from '../model/index.ts';
import type { MessageFilter, Profile, RouteStep } from '../model/inputs.ts';
import { matchesAll } from '../systems/message-filters.ts';
import { listSampleKeys, overlap } from '../systems/routing-keys.ts';
import { locateEdit } from './edit-location.ts';
import { isOtherName, isSameName } from './queue-names.ts';

const listSteps = ({ evidence }: Profile, role?: RouteStep['role']): readonly RouteStep[] =>
  (evidence?.route ?? []).filter((step) => role === undefined || step.role === role);

const declareQueue = (...profiles: readonly Profile[]): boolean =>
  profiles.every(({ evidence }) => evidence?.hasSource === true);

/** Two steps are the same if they have the same text, wherever they are. */
const identify = ({ role, excerpts }: RouteStep): string =>
  [role, ...excerpts.map(({ digest }) => digest).toSorted()].join();

/** Of several equal steps, those in a file that `others` also have one in are paired first. */
function listMissing(some: readonly RouteStep[], others: readonly RouteStep[]): readonly RouteStep[] {
  const counts = new Map<string, number>();
  for (const step of others) counts.set(identify(step), (counts.get(identify(step)) ?? 0) + 1);
  const files = new Set(others.map((step) => `${identify(step)} ${step.file}`));
  const isMoved = (step: RouteStep): number => Number(!files.has(`${identify(step)} ${step.file}`));
  return some
    .toSorted((one, other) => isMoved(one) - isMoved(other))
    .filter((step) => {
      const left = counts.get(identify(step)) ?? 0;
      counts.set(identify(step), left - 1);
      return left <= 0;
    });
}

interface RouteEdit extends SettingEdit {
  readonly role: RouteStep['role'];
  readonly hasAdded: boolean;
  readonly hasRemoved: boolean;
}

/** One edit for each kind of step that was added, removed or changed. */
export function listRouteEdits(base: Profile, head: Profile): readonly RouteEdit[] {
  if (!declareQueue(base, head)) return [];
  const [before, after] = [listSteps(base), listSteps(head)];
  const [removed, added] = [listMissing(before, after), listMissing(after, before)];
  return [...new Map([...removed, ...added].map((step) => [step.setting, step.role]))].flatMap(([setting, role]) => {
    const [was = [], is = []] = [removed, added].map((steps) => steps.filter((step) => step.setting === setting));
    const edit = locateEdit(base, head, was, is);
    return edit === undefined ? [] : { ...edit, role, hasAdded: is.length > 0, hasRemoved: was.length > 0 };
  });
}

/** Whether the change has another queue in the place of a step, which may still be the same one when deployed. */
function isRenamed({ name, setting }: RouteStep, head: Profile): boolean {
  const names = listSteps(head).flatMap((step) => (step.setting === setting && step.name ? [step.name] : []));
  return name !== undefined && names.length > 0 && !names.some((other) => isSameName(name, other));
}

/** Which messages an exchange gets is unknown, so a binding to another one cannot be judged. */
function bindsNewOrigin(base: Profile, head: Profile): boolean {
  const [before = [], after = []] = [base, head].map((side) => listFilters(side, 'feed').map(({ origin }) => origin));
  return after.some((origin) => !before.includes(origin));
}

/** The edits to the route whose effect the rules below know only in part. */
export const listOpenRouteEdits = (base: Profile, head: Profile): readonly SettingEdit[] =>
  listRouteEdits(base, head)
    .filter(({ role, setting, hasAdded }) => {
      if (role === 'reader') return hasAdded && listSteps(base, role).length > 0;
      if (role === 'feed') return bindsNewOrigin(base, head);
      return listSteps(base).some((step) => step.setting === setting && isRenamed(step, head));
    })
    .map(({ setting, file, line }) => ({ setting, file, ...(line !== undefined && { line }) }));

const listFilters = (profile: Profile, role: RouteStep['role']): readonly MessageFilter[] =>
  listSteps(profile, role).flatMap(({ filter }) => filter ?? []);

/** Whether every message that passed a filter of the baseline still passes one from the same origin. */
function keepsMessages(
  base: Profile,
  head: Profile,
  role: RouteStep['role'],
  isExempt: (filter: MessageFilter) => boolean = () => false,
): boolean {
  const after = listFilters(head, role);
  return listFilters(base, role).every((before) => {
    const wider = after.filter(
      ({ origin, conditions }) => origin === before.origin && matchesAll(conditions, before.conditions),
    );
    return (
      isExempt(before) ||
      wider.some(({ key }) => key === before.key) ||
      listSampleKeys(before.key).every((sample) => wider.some(({ key }) => overlap(key, sample)))
    );
  });
}

/** An origin that another one replaces may only have been renamed. */
function narrowsFeeds(base: Profile, head: Profile): boolean {
  const [before, after] = [base, head].map((side) => new Set(listFilters(side, 'feed').map(({ origin }) => origin)));
  const hasNewOrigin = [...(after ?? [])].some((origin) => before?.has(origin) !== true);
  return !keepsMessages(base, head, 'feed', ({ origin }) => hasNewOrigin && after?.has(origin) !== true);
}

/** Whether a queue of the baseline is gone, and one of another name is in its place. Another environment has its own. */
function replacesQueue(base: Profile, head: Profile): boolean {
  const { declared = [], scope } = head.evidence ?? {};
  const isReplaced = (step: RouteStep): boolean => {
    const { name } = step;
    if (name === undefined || !isRenamed(step, head)) return false;
    // A queue that both sides have is another one, whatever its unknown parts are.
    const known = new Set(base.evidence?.declared?.map((each) => JSON.stringify(each)));
    return declared.every(
      (other) => !isSameName(name, other) && (known.has(JSON.stringify(other)) || isOtherName(name, other)),
    );
  };
  return scope?.environment === base.evidence?.scope?.environment && listSteps(base).some(isReplaced);
}

export const losesStep = (base: Profile, head: Profile, role: RouteStep['role']): boolean =>
  declareQueue(base, head) && listSteps(base, role).length > 0 && listSteps(head, role).length === 0;

/** Reports the first break in the route. Later ones often follow from it. */
export function compareRoutes(base: Profile, head: Profile): readonly string[] {
  if (!declareQueue(base, head)) return [];
  const loses = (role: RouteStep['role']): boolean => losesStep(base, head, role);
  const known = new Set(listSteps(base).map(({ fault }) => fault));
  const breaks: readonly (readonly [boolean, string])[] = [
    [loses('feed'), 'no subscription, rule or binding delivers to the queue any more'],
    [narrowsFeeds(base, head), 'some messages that reached the queue no longer match a subscription or binding'],
    [loses('permission'), 'the queue no longer has an access policy, without which nothing is delivered to it'],
    [loses('undelivered'), 'the subscription no longer has a dead-letter queue for what it cannot deliver'],
    [
      !loses('consumer') && !keepsMessages(base, head, 'consumer'),
      'a filter now deletes messages that the function received',
    ],
    [replacesQueue(base, head), 'a queue has another name, so the old one is deleted with its messages'],
    ...listSteps(head).map(({ fault = '' }) => [fault !== '' && !known.has(fault), fault] as const),
  ];
  return breaks.flatMap(([isBroken, text]) => (isBroken ? text : [])).slice(0, 1);
}
