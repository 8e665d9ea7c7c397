import {
  type Design,
  designOf,
  findDelay,
  findKeyTable,
  hasShortWindow,
  hasTable,
  ignoresDuplicates,
  inputDelays,
  inputNumber,
  nameBriefly,
  type Plan,
  publishesOnly,
  reliesOnWindow,
  usesWindow,
  usualShortHours,
} from '../../model/index.ts';
import { findOwner, hasTrait, isOpen, isStated, isTyped, joinWords } from '../../model/inputs.ts';
import { printEstimate, printQuantity } from '../../units/index.ts';
import { amountOf } from '../content.ts';
import { boundsMerge } from './sizes.ts';

const hour = 3600;

/** The longest delay against a window. */
interface Coverage {
  readonly fit: 'short' | 'exact' | 'ample';
  /** A template: a clause on how late a duplicate can come if the window is short, and otherwise a name of the delay. */
  readonly delay: string;
}

function findCoverage({ horizons, figures, profile }: Plan, window: number): Coverage | undefined {
  const [longest] = horizons.toSorted((one, other) => other.seconds - one.seconds);
  if (longest === undefined || longest.seconds === 0) return undefined;
  const { id, label, figure, seconds, proviso } = longest;
  if (!figures.has(figure)) return { fit: 'short', delay: `${label} can come at any time` };
  if (seconds > window) return { fit: 'short', delay: `${label} can come {${figure}} late` };
  const condition = id === 'redelivery' && proviso !== undefined ? ` only if ${proviso}` : '';
  const [before = 0, kept = 0] = ['before', 'kept'].map((name) => inputNumber(profile, `deadLetter.${name}`));
  if (id === 'deadLetter' && before > 0 && before + kept === seconds) {
    const [queue, dead] = [before, kept].map((time) => printEstimate(time, 's'));
    return { fit: 'ample', delay: `${queue} in the queue plus ${dead} as a dead letter` };
  }
  if (seconds === window && condition === '') return { fit: 'exact', delay: label };
  const length = findDelay(id)?.labelSaysWhen ? ` ({${figure}})` : ` after {${figure}}`;
  return { fit: 'ample', delay: label + length + condition };
}

/** @param link what joins a delay that is as long as the window */
function appendCoverage(coverage: Coverage | undefined, link: 'because' | 'and'): string {
  if (coverage === undefined) return '';
  const { fit, delay } = coverage;
  return { short: `, but ${delay}`, exact: `, ${link} ${delay} can come that late`, ample: `, which covers ${delay}` }[
    fit
  ];
}

/** The reason for a window that no delay explains. */
function describeOrigin({ profile }: Plan, input: 'inbox.window' | 'inbox.shortWindow.length'): string {
  if (hasTrait(profile, 'source', 'answers-callers')) return ', the limit that you promise to callers (--window)';
  if (isStated(profile, input)) return ', as you stated';
  return isOpen(profile, input)
    ? ', as a margin for late duplicates'
    : `, the default of ${findOwner(profile)?.name ?? 'this system'}`;
}

/** The next longer window, if the planner would have chosen it on a larger server. */
function findUnfitWindow({ figures }: Plan, window: number): number | undefined {
  const longest = figures.get('narrowCheck.smallWindow')?.value ?? 0;
  return usualShortHours.map((hours) => hours * hour).findLast((seconds) => seconds > window && seconds <= longest);
}

/** The delays before a short window add up, and their sum must not pass for the resend delay that the user stated. */
function describeResendDelay({ profile }: Plan, required: number): string {
  const resend = inputNumber(profile, 'narrowCheck.upstreamDelay');
  return resend > 0 && required > resend
    ? `${printEstimate(resend, 's')} plus ${printEstimate(required - resend, 's')} of other delays`
    : '{narrowCheck.required}';
}

function explainShortWindow(plan: Plan, window: number, asked: number): string {
  const { figures, profile } = plan;
  const required = figures.get('narrowCheck.required')?.value ?? 0;
  if (required > window) return ', but a resend can come {narrowCheck.required} late';
  const isChosen = isOpen(profile, 'inbox.shortWindow.length');
  const isAssumed = figures.has('narrowCheck.smallWindow');
  if (required === 0 || (isAssumed && !isChosen)) return describeOrigin(plan, 'inbox.shortWindow.length');
  const delay = describeResendDelay(plan, required);
  if (!isAssumed) return `, which covers a resend after ${delay}${isChosen ? ' with a margin' : ''}`;
  const unfit = findUnfitWindow(plan, window);
  if (unfit !== undefined) return `, because ${printEstimate(unfit, 's')} would not fit your server`;
  const isShortened = window <= asked && usualShortHours.some((hours) => hours * hour > window);
  return `, which ${isShortened ? 'saves space and covers' : 'leaves a margin over'} an assumed resend delay of ${delay}`;
}

/** A user who gave a longer window learns that it is not needed here, and how to get it anyway. */
function describeShortWindow({ profile: stated }: Plan, plan: Plan): string {
  const { figures, profile } = plan;
  const window = figures.get('narrowCheck.window')?.value;
  if (window === undefined) return '';
  const isOverridden = isTyped(stated.inputs.get('inbox.window')) && isOpen(profile, 'inbox.shortWindow.length');
  const asked = isOverridden ? inputNumber(stated, 'inbox.window') : window;
  const sentence = `Keep keys for {narrowCheck.window}${asked === window ? '' : ` (not your ${printQuantity(asked, 's')})`}${explainShortWindow(plan, window, asked)}.`;
  const isUnknown = isOpen(profile, 'producer.upstreamHorizon');
  if (asked > window)
    return `${sentence} A resend after {narrowCheck.window} is applied twice; to keep keys longer, ${isUnknown ? 'set' : 'raise'} producer.upstreamHorizon.`;
  // An unknown delay has its limit under "Safe if".
  return isUnknown || plan.shortWindow?.covered === false
    ? sentence
    : `${sentence} Beyond that window, a resend is applied twice.`;
}

/** A redrive long after the window looks unsafe unless the reason is given. */
const describeRedrive = ({ shortWindow, profile }: Plan): string =>
  isTyped(profile.inputs.get('horizons.deadLetter')) &&
  shortWindow?.delays.some(({ removedBy }) => removedBy === 'dead-letters')
    ? ' A dead letter keeps its key until it is redriven.'
    : '';

const keepResults = 'Keep results for {window.effective}, so that a duplicate needs no call.';

/** The provider's keys are the window that a repeated call depends on, whatever the stored results add. */
function describeProviderWindow(plan: Plan, design: Design, window: number): string {
  const results = hasTable(design, 'call-results') ? `${keepResults} ` : '';
  const coverage = findCoverage(plan, window);
  const later =
    coverage?.fit === 'short'
      ? results && ' That matters if a crash came before the result was stored.'
      : ' Retry or redrive within {keys.window}. After that, a call that a crash interrupted can run twice, so look it up at the provider first.';
  return `${results}The provider retains a key for {keys.window}${appendCoverage(coverage, 'and')}.${later}`;
}

/** A template: how long a design keeps its keys, and why. Empty if it keeps none. */
export function describeRetention(stated: Plan, plan: Plan, design: Design): string {
  if (
    findKeyTable(design) &&
    plan.figures.get(hasShortWindow(design) ? 'narrowCheck.window' : 'window.effective')?.grows
  )
    return 'As stated, keys are kept forever.';
  if (hasShortWindow(design)) return describeShortWindow(stated, plan) + describeRedrive(plan);
  const provider = amountOf(plan, 'keys.window');
  if (provider !== undefined && reliesOnWindow(design, 'keys.window'))
    return describeProviderWindow(plan, design, provider.value);
  const [window, requested] = [amountOf(plan, 'window.effective'), amountOf(plan, 'window.requested')];
  if (window === undefined || !usesWindow(design)) return '';
  if (hasTable(design, 'call-results')) return keepResults;
  const coverage = findCoverage(plan, window.value);
  const isUsual = plan.decisions.some(({ input, value }) => input === 'inbox.window' && value === window.value);
  // A delay of minutes or hours is no reason for a window of days.
  if (isUsual && plan.horizons.every(({ seconds, proviso }) => seconds < 24 * hour && proviso === undefined))
    return isOpen(plan.profile, 'horizons.deadLetter')
      ? 'Keep keys for {window.effective}, which leaves time to redrive failed messages.'
      : 'Keep keys for {window.effective}, as a margin for duplicates that come later than expected.';
  return requested === undefined || requested.value === window.value
    ? `Keep keys for {window.effective}${appendCoverage(coverage, 'because') || describeOrigin(plan, 'inbox.window')}.`
    : `Keys last {window.effective} instead of {window.requested} (${plan.window?.label ?? 'a limit'})${appendCoverage(coverage, 'and')}.`;
}

/** A template that names the delay for which the window of an inbox is too short. */
export function describeShortfall(plan: Plan, design: Design): string | undefined {
  const coverage = findCoverage(plan, amountOf(plan, 'window.effective')?.value ?? Infinity);
  return hasTable(design, 'keys') && coverage?.fit === 'short'
    ? `The inbox keeps keys for {window.effective}, but ${coverage.delay}.`
    : undefined;
}

/** A template for a stated window that sizes only the inbox of the comparison. */
export function describeIdleWindow(plan: Plan, design: Design): string | undefined {
  const { profile, assessment } = plan;
  const isUsed =
    boundsMerge(plan, design) || usesWindow(design) || hasShortWindow(design) || usesWindow(designOf(assessment));
  return isUsed || publishesOnly(profile) || !isTyped(profile.inputs.get('inbox.window'))
    ? undefined
    : 'Your window of {inbox.window} does not apply, because this design has no inbox table.';
}

/** A template with the delays that the user stated and that a safe plan covers, other than the reason for its window. */
export function describeCovered({ profile, horizons }: Plan, design: Design): string | undefined {
  const [longest] = horizons.toSorted((one, other) => other.seconds - one.seconds);
  const named = hasShortWindow(design) ? 'upstream' : usesWindow(design) && longest?.id;
  const covered = inputDelays
    .filter(({ id, input }) => id !== named && isTyped(profile.inputs.get(input)) && inputNumber(profile, input) > 0)
    .map((delay) => `${nameBriefly(delay)} ({${delay.input}})`);
  return covered.length === 0 || publishesOnly(profile) || ignoresDuplicates(design)
    ? undefined
    : `The design covers your ${joinWords(covered)}.`;
}
