import { type SizeCurves, type SizeStep, traceSizes } from '../../model/explore.ts';
import { designOf, type Headline, measureDesign, type Plan } from '../../model/index.ts';
import { quantity, sentenceCase } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import type { FullAnswer } from '../answer/index.ts';
import { plainText } from '../content.ts';
import { printHeadline } from '../headline.ts';
import { present } from '../template.ts';
import { scaleLogarithmically, toPercent } from './bar.ts';
import { type Html, html, textHtml } from './markup.ts';

const decades = 5;

/** The period of the rate axis, and the power of ten at which it usually starts. */
const choosePeriod = (rate: number): { readonly name: string; readonly seconds: number; readonly start: number } =>
  rate < 1 ? { name: 'day', seconds: 86_400, start: 3 } : { name: 'second', seconds: 1, start: 0 };

/** The axis holds the rate and ten times as much. It moves only for that, so that it stands still under a slider. */
function listRateTicks(rate: number): readonly number[] {
  const { seconds, start } = choosePeriod(rate);
  const exponent = Math.log10(rate * seconds);
  const first = Math.max(Math.min(start, Math.floor(exponent)), Math.ceil(exponent) + 1 - decades);
  return Array.from({ length: decades + 1 }, (_, index) => 10 ** (first + index) / seconds);
}

/** Powers of ten within a range, at most six. */
function listSizeTicks([least, most]: readonly [number, number]): readonly number[] {
  const [low, high] = [Math.ceil(Math.log10(least)), Math.floor(Math.log10(most))];
  const stride = Math.ceil((high - low + 1) / 6);
  return Array.from({ length: Math.floor((high - low) / stride) + 1 }, (_, index) => 10 ** (low + index * stride));
}

function scaleTo(ticks: readonly number[], isUpward = false): (value: number) => string {
  const scale = scaleLogarithmically(Math.min(...ticks), Math.max(...ticks));
  return (value) => toPercent(isUpward ? 1 - scale(value) : scale(value));
}

const printRate = (rate: number): string => printEstimate(Number(rate.toPrecision(3)), 'msg/s');
const printTick = (rate: number): string => rate.toLocaleString('en', { notation: 'compact' }).replace('K', 'k');
const readSize = (step: SizeStep | undefined, name: string): number | undefined => step?.safe.get(name)?.size?.value;

function describeChanges({ steps: [first], changes }: SizeCurves, isFixed: boolean): string {
  const scope = isFixed ? 'With the fix, the' : 'The';
  if (changes.length === 0) return `${scope} recommendation is the same at every rate shown.`;
  const later = changes.map(({ rate, recommended }) => `to ${recommended} at about ${printRate(rate)}`);
  return `${scope} recommendation changes from ${first?.recommended ?? ''} ${later.join(', and ')}.`;
}

/**
 * What the lines assume, and why one is not whole.
 * @param covering the window of the inboxes, if it is longer than today's
 */
function describeLines(names: readonly string[], steps: readonly SizeStep[], covering?: number): readonly string[] {
  const windows = names.map((name) => new Set(steps.flatMap(({ safe }) => safe.get(name)?.window?.value ?? [])).size);
  const exception = Math.max(...windows) > 1 ? ', unless a backlog or a limit changes it' : '';
  const gaps = steps.flatMap(({ safe, overloaded }) =>
    names.filter((name) => !safe.has(name)).map((name) => overloaded.has(name)),
  );
  const reasons = present([
    gaps.includes(true) ? 'exceeds a limit' : undefined,
    gaps.includes(false) ? 'would miss duplicates' : undefined,
  ]);
  const subject =
    covering === undefined
      ? 'Each design'
      : `An inbox has ${printEstimate(covering, 's')}, which covers the replays. Each other design`;
  return present([
    windows.some(Boolean) ? `${subject} keeps today's window${exception}.` : undefined,
    reasons.length > 0 ? `Lines stop where a design ${reasons.join(' or ')}.` : undefined,
  ]);
}

/** A design in the legend, with its size at today's rate. Only a size that the plan has too opens its calculation. */
function renderEntry(plan: Plan, name: string, index: number, drawn: Headline | undefined): Html {
  const planned = [plan.assessment, ...plan.designs]
    .map((design) => measureDesign(plan, designOf(design)))
    .find(({ design }) => design === name);
  const isLonger = drawn?.window !== undefined && drawn.window.value !== planned?.window?.value;
  const size =
    drawn?.size && drawn.size.value !== planned?.size?.value ? { ...drawn.size, metrics: [] } : planned?.size;
  return html`<li class="series series-${index}">
    <svg aria-hidden="true"><line y1="50%" x2="100%" y2="50%" /></svg>
    <span>${sentenceCase(name)}${isLonger ? `, ${plainText(printHeadline(drawn.window))}` : ''}</span>
    <span>${drawn ? textHtml(plan, printHeadline(size)) : 'not at this rate'}</span>
  </li>`;
}

/** The coordinates are percentages, so that the drawing fills any width and its text keeps its size. */
function renderPlot(names: readonly string[], { steps, changes }: SizeCurves, now: SizeStep): Html {
  const [rateTicks, period] = [listRateTicks(now.rate), choosePeriod(now.rate)];
  const sizes = steps.flatMap((step) => names.flatMap((name) => readSize(step, name) ?? []));
  // The range includes a tick even if all sizes are equal.
  const range = [Math.min(...sizes) / 2, Math.max(1.5 * Math.max(...sizes), 6 * Math.min(...sizes))] as const;
  const [x, y] = [scaleTo(rateTicks), scaleTo(range, true)];
  const renderSeries = (name: string, index: number): Html => {
    const segments = steps.flatMap((step, at) => {
      const next = steps[at + 1];
      const [from, to] = [readSize(step, name), readSize(next, name)];
      if (next === undefined || from === undefined || to === undefined) return [];
      return html`<line x1="${x(step.rate)}" y1="${y(from)}" x2="${x(next.rate)}" y2="${y(to)}" />`;
    });
    const size = readSize(now, name);
    return html`<g class="series series-${index}">
      ${segments}${size && html`<circle cx="${x(now.rate)}" cy="${y(size)}" r="4" />`}
    </g>`;
  };
  // Labels of close thresholds would overlap, and the caption has them all.
  const [nearest] = changes.toSorted(
    (a, b) => Math.abs(Math.log(a.rate / now.rate)) - Math.abs(Math.log(b.rate / now.rate)),
  );
  const renderMarker = (kind: string, rate: number, height: number, label?: string): Html => {
    const place = Math.log10(rate / (rateTicks[0] ?? 1)) / decades;
    // A label points away from the other marker where it has room.
    const isRight = place > 0.52 || (place > 0.42 && rate < Math.max(now.rate, nearest?.rate ?? 0));
    return html`<g class="${kind}">
      <line x1="${x(rate)}" x2="${x(rate)}" y1="${height - 10}" y2="100%" />
      ${label && html`<text x="${x(rate)}" y="${height}" dx="${isRight ? -5 : 5}" text-anchor="${isRight ? 'end' : 'start'}">${label}</text>`}
    </g>`;
  };
  return html`<div class="plot">
    <svg role="img" aria-label="Size by throughput on logarithmic axes. The list below has the sizes at your rate.">
      ${listSizeTicks(range).map(
        (tick) =>
          html`<line class="tick" x2="100%" y1="${y(tick)}" y2="${y(tick)}" />
            <text x="-6" y="${y(tick)}" dy="0.3em" text-anchor="end">${printEstimate(tick, 'B')}</text>`,
      )}
      ${rateTicks.map((tick) => html`<text x="${x(tick)}" y="100%" dy="1.5em" text-anchor="middle">${printTick(tick * period.seconds)}</text>`)}
      <text x="50%" y="100%" dy="2.8em" text-anchor="middle">messages per ${period.name}</text>
      ${renderMarker('now', now.rate, -22, `Now: ${printEstimate(now.rate, 'msg/s')}`)}
      ${changes.map((change) => renderMarker('change', change.rate, -6, change === nearest ? `Change at ${printRate(change.rate)}` : undefined))}
      ${names.map(renderSeries)}
    </svg>
  </div>`;
}

/** The size of each safe design by throughput, with the fixes. Empty if the design of the answer stores nothing. */
export function renderSizeChart(
  stated: Plan,
  { plan, key, comparison }: Pick<FullAnswer, 'plan' | 'key' | 'comparison'>,
): Html {
  const rate = quantity(plan.profile, 'workload.throughput');
  const own = measureDesign(plan, designOf({ key }));
  if (!rate || !own.size?.value) return html``;
  const rates = listRateTicks(rate).flatMap((tick, index) => (index === 0 ? tick : [tick / 5, tick / 2, tick]));
  const ofInbox = comparison.rows.find((row) => row.values && !row.isShortened && row !== comparison.advised)?.values;
  const curves = traceSizes(
    plan.profile,
    [...new Set([...rates, rate])].toSorted((a, b) => a - b),
    ofInbox,
  );
  const now = curves.steps.find((step) => step.rate === rate);
  const drawn = new Set(curves.steps.flatMap(({ safe }) => [...safe.keys()]));
  if (now === undefined || drawn.size === 0) return html``;
  const names = [...drawn].toSorted((one, other) => Number(other === own.design) - Number(one === own.design));
  return html`${renderPlot(names, curves, now)}
    <ul class="legend">
      ${names.map((name, index) => renderEntry(plan, name, index, now.safe.get(name)))}
    </ul>
    <p>
      ${describeChanges(curves, stated.corrected !== undefined)}
      <span class="aside">${describeLines(names, curves.steps, ofInbox?.['inbox.window']).join(' ')}</span>
    </p>`;
}
