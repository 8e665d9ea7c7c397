import { type Design, hasShortWindow, hasTable, type Plan, usesWindow } from '../../model/index.ts';
import { amountOf } from '../content.ts';

/** The inputs that state a delay, by the id of its horizon. */
const delayInputs: Readonly<Record<string, readonly string[]>> = {
  producerRetry: ['horizons.producerRetry'],
  upstream: ['producer.upstreamHorizon'],
  outbox: ['outbox.outage'],
  redelivery: ['horizons.redelivery', 'source.retention'],
  replay: ['horizons.replay', 'source.retention'],
  deadLetter: ['horizons.deadLetter', 'source.retention'],
};

const resendInputs = ['producer.upstreamHorizon', 'horizons.producerRetry', 'outbox.outage', 'horizons.outage'];

/** A clause on the longest delay, against a window. The length is left out where the summary gives it as assumed. */
function describeDelay({ horizons, figures }: Plan, window: number, assumed: ReadonlySet<string>): string | undefined {
  const [longest] = horizons.toSorted((one, other) => other.seconds - one.seconds);
  if (longest === undefined || longest.seconds === 0) return undefined;
  const { id, label, figure, seconds } = longest;
  if (!figures.has(figure)) return `, but ${label} can come at any time`;
  if (seconds > window) return `, but ${label} can come {${figure}} late`;
  if (seconds === window) return `, because ${label} can come that late`;
  const isShown = delayInputs[id]?.some((input) => assumed.has(input)) === true;
  if (isShown) return `, which covers ${label}`;
  return `, which covers ${label} ${label.includes(' after ') ? `({${figure}})` : `after {${figure}}`}`;
}

function describeShortWindow({ figures, shortWindow }: Plan, assumed: ReadonlySet<string>): string {
  const [window, required] = ['narrowCheck.window', 'narrowCheck.required'].map((id) => figures.get(id)?.value);
  const opening = 'Keep keys for {narrowCheck.window}';
  if (window === undefined) return '';
  if (required === undefined || required === 0) return `${opening}.`;
  if (required > window) return `${opening}, but a resend can come {narrowCheck.required} late.`;
  if (resendInputs.some((input) => assumed.has(input))) return `${opening}.`;
  const link = (shortWindow?.assumed.length ?? 0) > 0 ? 'assuming that' : 'because';
  return `${opening}, ${link} a resend can come ${required === window ? 'that' : '{narrowCheck.required}'} late.`;
}

/** The provider's keys are the window that a repeated call depends on, whatever the stored results add. */
function describeProviderWindow(plan: Plan, design: Design, window: number, assumed: ReadonlySet<string>): string {
  const results = hasTable(design, 'call-results') ? 'Keep results for {window.effective}. ' : '';
  const length = assumed.has('effect.idempotencyKeyWindow') ? '' : ' of {keys.window}';
  const delay = describeDelay(plan, window, assumed)
    ?.replace(', which covers', ' covers')
    .replace(/^, because (.*) can come that late$/, ' covers $1 with no margin')
    .replace(', but', ' is too short:');
  if (delay !== undefined) return `${results}The provider's key retention${length}${delay}.`;
  return length === '' ? results.trim() : `${results}The provider retains a key for {keys.window}.`;
}

/**
 * A template: how long a design keeps its keys, and why. Empty if it keeps none.
 * @param assumed the inputs whose values the summary gives as assumptions
 */
export function describeRetention(plan: Plan, design: Design, assumed: ReadonlySet<string>): string {
  if (hasShortWindow(design)) return describeShortWindow(plan, assumed);
  const provider = amountOf(plan, 'keys.window');
  if (provider !== undefined && (design.id === 'external-idempotency-key' || hasTable(design, 'call-results')))
    return describeProviderWindow(plan, design, provider.value, assumed);
  const [window, requested] = [amountOf(plan, 'window.effective'), amountOf(plan, 'window.requested')];
  if (window === undefined || !usesWindow(design)) return '';
  const delay = describeDelay(plan, window.value, assumed) ?? '';
  return requested === undefined || requested.value === window.value
    ? `Keep keys for {window.effective}${delay}.`
    : `Keys last {window.effective} instead of {window.requested} (${plan.window?.label ?? 'a limit'})${delay.replace(', because', ', and')}.`;
}
