import {
  type Design,
  designOf,
  findDelay,
  findKeyTable,
  hasShortWindow,
  hasTable,
  inputNumber,
  isKept,
  type Plan,
  reliesOnWindow,
  resendDelays,
  usesWindow,
  usualShortHours,
} from '../../model/index.ts';
import { isOpen, isTyped } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { amountOf } from '../content.ts';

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

/** For an unknown resend delay, the reason for the window is the size of the next longer one. */
function describeChoice({ figures, profile }: Plan, window: number): string {
  const longer = usualShortHours.map((hours) => hours * hour).findLast((seconds) => seconds > window);
  if (longer === undefined || !isOpen(profile, 'inbox.shortWindow.length')) return '';
  const isLarge = longer > (figures.get('narrowCheck.smallWindow')?.value ?? 0);
  return `, because ${printEstimate(longer, 's')} would ${isLarge ? 'need more than {inbox.small.bytes}' : 'not fit your server'}`;
}

function describeShortWindow(plan: Plan, assumed: ReadonlySet<string>): string {
  const { figures, shortWindow } = plan;
  const [window, required] = ['narrowCheck.window', 'narrowCheck.required'].map((id) => figures.get(id)?.value);
  const opening = 'Keep keys for {narrowCheck.window}';
  if (window === undefined) return '';
  if (required === undefined || required === 0) return `${opening}.`;
  if (required > window) return `${opening}, but a resend can come {narrowCheck.required} late.`;
  const isLeast = window === figures.get('narrowCheck.safeWindow')?.value;
  if (figures.has('narrowCheck.smallWindow') && !(isLeast && window > hour))
    return `${opening}${describeChoice(plan, window)}.`;
  if (resendDelays.some(({ input }) => assumed.has(input)))
    return `${opening}${isLeast && (figures.get('narrowCheck.transitDelay')?.value ?? 0) > 0 ? ', which covers delays of {narrowCheck.required} with a margin' : ''}.`;
  const link = (shortWindow?.assumed.length ?? 0) > 0 ? 'assuming that' : 'because';
  return `${opening}, ${link} a resend can come ${required === window ? 'that' : '{narrowCheck.required}'} late.`;
}

/** A redrive long after the window looks unsafe unless the reason is given. */
const describeRedrive = ({ shortWindow, profile }: Plan): string =>
  isTyped(profile.inputs.get('horizons.deadLetter')) &&
  shortWindow?.delays.some(({ removedBy }) => removedBy === 'dead-letters')
    ? ' A dead letter keeps its key until it is redriven.'
    : '';

/** The provider's keys are the window that a repeated call depends on, whatever the stored results add. */
function describeProviderWindow(plan: Plan, design: Design, window: number): string {
  const results = hasTable(design, 'call-results') ? 'Keep results for {window.effective}. ' : '';
  const coverage = findCoverage(plan, window);
  const later = coverage?.fit === 'short' ? '' : ' Retry or redrive within {keys.window}, or look the call up first.';
  return `${results}The provider retains a key for {keys.window}${appendCoverage(coverage, 'and')}.${later}`;
}

/**
 * A template: how long a design keeps its keys, and why. Empty if it keeps none.
 * @param assumed the inputs whose values the summary gives as assumptions
 */
export function describeRetention(plan: Plan, design: Design, assumed: ReadonlySet<string>): string {
  if (
    findKeyTable(design) &&
    plan.figures.get(hasShortWindow(design) ? 'narrowCheck.window' : 'window.effective')?.grows
  )
    return 'As stated, keys are kept forever.';
  if (hasShortWindow(design)) return describeShortWindow(plan, assumed) + describeRedrive(plan);
  const provider = amountOf(plan, 'keys.window');
  if (provider !== undefined && reliesOnWindow(design, 'keys.window'))
    return describeProviderWindow(plan, design, provider.value);
  const [window, requested] = [amountOf(plan, 'window.effective'), amountOf(plan, 'window.requested')];
  if (window === undefined || !usesWindow(design)) return '';
  const coverage = findCoverage(plan, window.value);
  // A delay of minutes or hours is no reason for a window of days.
  if (
    plan.horizons.every(({ seconds, proviso }) => seconds < 24 * hour && proviso === undefined) &&
    plan.decisions.some(({ input, value }) => input === 'inbox.window' && value === window.value)
  )
    return 'Keep keys for {window.effective}, which leaves time to redrive failed messages.';
  return requested === undefined || requested.value === window.value
    ? `Keep keys for {window.effective}${appendCoverage(coverage, 'because')}.`
    : `Keys last {window.effective} instead of {window.requested} (${plan.window?.label ?? 'a limit'})${appendCoverage(coverage, 'and')}.`;
}

/** A template for a window that the user stated and that does not size what is built, so that it does not seem to. */
export function describeIdleWindow({ profile, assessment, figures, review, recommendation }: Plan): string | undefined {
  const design = designOf(review && isKept(review) ? assessment : recommendation);
  const window = profile.inputs.get('inbox.window');
  if (!isTyped(window) || usesWindow(design) || usesWindow(designOf(assessment))) return undefined;
  if (!hasShortWindow(design))
    return 'Your window of {inbox.window} does not apply, because this design has no inbox table.';
  return figures.get('narrowCheck.window')?.value === window?.value
    ? undefined
    : 'Your window of {inbox.window} is for an inbox; inbox.shortWindow.length sets this one.';
}
