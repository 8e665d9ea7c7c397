import {
  type DelayCheck,
  designOf,
  assumeDelay,
  contextOf,
  hasDedupTable,
  type HorizonVerdict,
  measureDesign,
  type Plan,
  publishesOnly,
  reliesOnWindow,
  type DedupTableWindow,
  usesWindow,
} from '../../model/index.ts';
import { sentenceCase } from '../../model/inputs.ts';
import { printEstimate, printQuantity } from '../../units/index.ts';
import type { FullAnswer } from '../answer/index.ts';
import { type Amount, amountOf, type Text, type Tone } from '../content.ts';
import { printHeadline } from '../headline.ts';
import { describeDelayCheck } from '../sections/dedup-table-window.ts';
import { describeWindow } from '../sections/window-verdict.ts';
import { omitUndefined } from '../template.ts';
import { renderBar, scaleLogarithmically, toPercent } from './bar.ts';
import { linkFields } from './field-links.ts';
import { type Html, html, textHtml } from './markup.ts';

/** One bar on the time axis: a window or a duplicate delay. */
interface Span {
  readonly label: string;
  readonly seconds: number;
  readonly text: Text;
  /** The CSS class. `apart` is a delay that the window need not cover, such as one that stored offsets handle. */
  readonly style: Tone | 'window' | 'apart';
}

const day = 86_400;
const ticks = [0.001, 1, 60, 3600, day, 30 * day, 3650 * day];

/** The windows that are not in the user's store. */
const foreignWindows = [
  { figure: 'broker.window', label: 'Window at the broker' },
  { figure: 'keys.window', label: 'Window at the provider' },
] as const;

/**
 * Draws the dedup window of the design that the summary describes (`key`) and every duplicate delay on one logarithmic
 * axis. Empty without a window. `stated` is the plan before its fixes, and `plan` the one after them.
 */
export function renderTimeline(stated: Plan, { plan, key }: Pick<FullAnswer, 'plan' | 'key'>): Html {
  const design = designOf({ key });
  const { window } = measureDesign(plan, design);
  if (publishesOnly(plan.profile)) return html``;
  const dedupTableWindow = hasDedupTable(design) ? plan.dedupTableWindow : undefined;
  const own = dedupTableWindow !== undefined || usesWindow(design) ? window : undefined;
  const before = own && key === stated.selected.key ? measureDesign(stated, design).window : undefined;
  const windows = omitUndefined<Span>([
    own && {
      label: stated.corrected === undefined ? 'Window' : 'Window, with the fix',
      seconds: own.grows ? Infinity : own.value,
      text: printHeadline(own),
      style: 'window',
    },
    before && own && before.value < own.value
      ? { label: 'Window as stated', seconds: before.value, text: printEstimate(before.value, 's'), style: 'failure' }
      : undefined,
    ...foreignWindows.map(({ figure, label }): Span | undefined => {
      const length = reliesOnWindow(design, figure) ? amountOf(plan, figure) : undefined;
      return length && { label, seconds: length.value, text: length, style: 'window' };
    }),
  ]);
  const delays = dedupTableWindow
    ? listCheckedDelays(plan, dedupTableWindow)
    : plan.horizons.map((horizon) => describeDelay(plan, horizon, own !== undefined));
  if (windows.length === 0) return html``;
  const verdict = key === plan.selected.key ? describeWindow(plan) : undefined;
  return html`${renderSpans(plan, [...windows, ...delays.toSorted((a, b) => a.seconds - b.seconds)])}
  ${verdict && html`<p>${linkFields(plan, verdict)}</p>`}`;
}

/** @param spans the first is the window, whose end is drawn through the delays that it has to cover */
function renderSpans(plan: Plan, spans: readonly Span[]): Html {
  const lengths = spans.map(({ seconds }) => seconds).filter((seconds) => seconds > 0 && Number.isFinite(seconds));
  const [from, to] = [Math.min(60, ...lengths) / 4, Math.max(day, ...lengths) * 3];
  const scale = scaleLogarithmically(from, to);
  const at = (seconds: number): string => toPercent(scale(seconds));
  const end = at(spans[0]?.seconds ?? 0);
  const limit = html`<line class="limit" x1="${end}" x2="${end}" y2="100%" />`;
  const render = ({ label, seconds, text, style }: Span): Html =>
    html`<div class="span ${style}">
      <span>${label}</span> <span class="length">${textHtml(plan, text)}</span>
      ${seconds > 0 ? renderBar(scale(seconds), style === 'apart' ? undefined : limit) : undefined}
    </div>`;
  const apart = spans.filter(({ style }) => style === 'apart');
  return html`${spans.filter(({ style }) => style !== 'apart').map(render)}
    ${
      apart.length === 0
        ? undefined
        : html`<div class="windowless">
            <h3>These need no window</h3>
            ${apart.map(render)}
          </div>`
    }
    <svg class="time-axis" aria-hidden="true">
      ${ticks
        .filter((tick) => tick >= 2 * from && tick <= to / 2)
        .map(
          (tick) =>
            html`<line x1="${at(tick)}" x2="${at(tick)}" y2="4" /><text x="${at(tick)}" y="1.3em"
                >${printQuantity(tick, 's')}</text
              >`,
        )}
    </svg>`;
}

const nameCause = (label: string): string => sentenceCase(label.replace(/^an? /, ''));

const assumeResendDelay = ({ profile }: Plan): Amount => ({
  value: assumeDelay(contextOf(profile), 'producer.upstreamHorizon'),
  unit: 's',
});

function describeCheckedDelay(plan: Plan, window: DedupTableWindow, delay: DelayCheck): Span {
  const { id, figure, covered, removedBy } = delay;
  const length = amountOf(plan, figure) ?? (id === 'upstream' ? assumeResendDelay(plan) : undefined);
  const tone = covered === undefined ? 'warning' : covered ? 'good' : 'failure';
  return {
    label: nameCause(delay.label),
    seconds: length?.value ?? 0,
    text:
      length === undefined
        ? 'unknown'
        : [length, covered === undefined ? ', assumed' : ` ${describeDelayCheck(window, delay)}`],
    style: removedBy === 'window' ? tone : 'apart',
  };
}

/** The delays of one resend add up, so a window can cover each of them and still be too short. */
function listCheckedDelays(plan: Plan, window: DedupTableWindow): readonly Span[] {
  const delays = window.delays.map((delay) => describeCheckedDelay(plan, window, delay));
  const total = amountOf(plan, 'narrowCheck.required');
  if (!total?.value || delays.some(({ seconds, style }) => style !== 'apart' && seconds >= total.value)) return delays;
  const isMissed = total.value > (plan.figures.get('narrowCheck.window')?.value ?? 0);
  const text = [total, isMissed ? ' ✗ not covered' : ''];
  return [...delays, { label: 'Delays added up', seconds: total.value, text, style: isMissed ? 'failure' : 'info' }];
}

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
