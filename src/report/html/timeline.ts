import {
  designOf,
  hasShortWindow,
  type HorizonVerdict,
  type Plan,
  reliesOnWindow,
  type ShortWindow,
} from '../../model/index.ts';
import { printQuantity } from '../../units/index.ts';
import { type Amount, amountOf, type Text, type Tone } from '../content.ts';
import { listSubjects } from '../diagram/subjects.ts';
import { describeDelayCheck } from '../sections/short-window.ts';
import { present, sentenceCase } from '../template.ts';
import { renderBar, toPercent } from './bar.ts';
import { type Html, html, textHtml } from './markup.ts';
import { describeWindow, usesInboxWindow } from '../sections/window-verdict.ts';

/** One bar on the time axis: a window or a duplicate delay. */
interface Span {
  readonly label: string;
  readonly seconds: number;
  readonly text: Text;
  readonly style: Tone | 'window';
}

const day = 86_400;
const ticks = [0.001, 1, 60, 3600, day, 30 * day, 3650 * day];

/** The windows other than that of the inbox. */
const otherWindows = [
  { figure: 'narrowCheck.window', label: 'Dedup table', isUsed: hasShortWindow },
  { figure: 'broker.window', label: 'Window: broker dedup', isUsed: reliesOnWindow },
  { figure: 'keys.window', label: 'Window: keys at the provider', isUsed: reliesOnWindow },
] as const;

/** The dedup windows and every duplicate delay on one logarithmic time axis. Empty without a window. */
export function renderTimeline(plan: Plan): Html {
  const verdict = describeWindow(plan);
  const inboxWindow = usesInboxWindow(plan) ? amountOf(plan, 'window.effective') : undefined;
  const short = inboxWindow === undefined ? plan.shortWindow : undefined;
  const window = short === undefined ? inboxWindow : amountOf(plan, 'narrowCheck.window');
  const delays =
    short === undefined
      ? plan.horizons.map((horizon) => describeDelay(plan, horizon, window !== undefined))
      : listCheckedDelays(plan, short);
  const windows = listWindows(plan, inboxWindow);
  if (windows.length === 0) return html``;
  const spans = [...windows, ...delays.toSorted((a, b) => a.seconds - b.seconds)];
  const { delayNote } = designOf(plan.assessment);
  const summary = html`<p>${verdict && textHtml(plan, verdict)}${delayNote && ` ${delayNote}`}</p>`;

  const lengths = spans.map(({ seconds }) => seconds).filter((seconds) => seconds > 0 && Number.isFinite(seconds));
  const [from, to] = [Math.min(60, ...lengths) / 4, Math.max(day, ...lengths) * 3];
  const scale = (seconds: number): number => Math.min(1, Math.max(0, Math.log(seconds / from) / Math.log(to / from)));
  const at = (seconds: number): string => toPercent(scale(seconds));
  const line = (seconds: number, style: string): Html =>
    html`<line class="${style}" x1="${at(seconds)}" x2="${at(seconds)}" y2="100%" />`;
  const marks = ticks.filter((tick) => tick >= 2 * from && tick <= to / 2);
  const overlay = html`${marks.map((tick) => line(tick, 'tick'))}${window && line(window.value, 'limit')}`;
  const rows = spans.map(
    ({ label, seconds, text, style }) =>
      html`<div class="span ${style}">
        <span>${label}</span> <span class="length">${textHtml(plan, text)}</span> ${renderBar(scale(seconds), overlay)}
      </div>`,
  );
  return html`${summary} ${rows}
    <div class="span scale" aria-hidden="true">
      <span>Logarithmic scale</span>
      <svg class="track">
        ${marks.map((tick) => html`<text x="${at(tick)}" y="16">${printQuantity(tick, 's')}</text>`)}
      </svg>
    </div>`;
}

const toWindowSpan = (label: string, length: Amount | undefined): Span | undefined =>
  length && { label, seconds: length.value, text: length, style: 'window' };

function listWindows(plan: Plan, inboxWindow: Amount | undefined): readonly Span[] {
  const designs = listSubjects(plan).map(({ verdict }) => designOf(verdict));
  return present([
    ...otherWindows
      .filter(({ figure, isUsed }) => designs.some((design) => isUsed(design, figure)))
      .map(({ label, figure }) => toWindowSpan(label, amountOf(plan, figure))),
    toWindowSpan(`Window: ${plan.windowDesign.name}`, inboxWindow),
  ]);
}

const nameCause = (label: string): string => sentenceCase(label.replace(/^an? /, ''));

const listCheckedDelays = (plan: Plan, window: ShortWindow): readonly Span[] =>
  window.delays.map((delay): Span => {
    const length = amountOf(plan, delay.figure);
    const isInWindow = delay.covered === true && delay.removedBy === 'window';
    return {
      label: nameCause(delay.label),
      seconds: length?.value ?? 0,
      text: length === undefined ? 'unknown' : [length, ` ${describeDelayCheck(window, delay)}`],
      style: delay.covered === false ? 'failure' : isInWindow ? 'good' : 'info',
    };
  });

function describeDelay(plan: Plan, horizon: HorizonVerdict, hasWindow: boolean): Span {
  const { seconds, figure, covered, assumed, proviso } = horizon;
  const span = (style: Tone, verdict: string): Span => ({
    label: nameCause(horizon.label),
    seconds,
    text: [amountOf(plan, figure) ?? 'unbounded', verdict],
    style,
  });
  if (!hasWindow) return span('info', '');
  if (!covered) return span('failure', ' ✗ not covered');
  if (proviso !== undefined) return span('warning', ', covered conditionally');
  return assumed === undefined ? span('good', ' ✓ covered') : span('info', ' (assumed), covered');
}
