import { type DelayCheck, type Plan, type DedupTableWindow, storeOf } from '../../model/index.ts';
import { printEstimate } from '../../units/index.ts';
import type { Inline } from '../content.ts';
import { templateText } from '../template.ts';
import { markFor } from './findings.ts';

const mechanisms: Readonly<Record<DelayCheck['removedBy'], string>> = {
  window: 'covered',
  offsets: 'removed by offsets',
  'idempotent-producer': 'removed by broker',
  'dead-letters': 'key kept until redrive',
};

/** How the selected design deals with one delay. An assumed delay gets no tick. */
export function describeDelayCheck({ assumed }: DedupTableWindow, { id, covered, removedBy }: DelayCheck): string {
  if (covered === undefined) return removedBy === 'window' ? 'covered as assumed' : 'not checked';
  if (!covered) return '✗ not covered';
  const isAssumed = assumed.includes('horizons.outage')
    ? removedBy === 'window'
    : id === 'outbox' && assumed.includes('outbox.outage');
  return isAssumed ? 'covered as assumed' : `✓ ${mechanisms[removedBy]}`;
}

function describeCoverage(plan: Plan, { delays, covered, assumed }: DedupTableWindow): string {
  const missed = delays.find((delay) => delay.covered === false);
  if (missed !== undefined) return `{narrowCheck.window} does not cover ${missed.label} ({${missed.figure}}).`;
  const causes = delays.filter(({ id, removedBy }) => removedBy === 'window' && id !== 'deadLetter');
  const [window = 0, required = 0] = ['narrowCheck.window', 'narrowCheck.required'].map(
    (id) => plan.figures.get(id)?.value,
  );
  const isLagged =
    assumed.includes('horizons.outage') ||
    (storeOf(plan.profile).ttl !== undefined && plan.figures.has('outage.recoveryTime'));
  const isDrained = (plan.figures.get('outage.drainTime')?.value ?? 0) > 0;
  const lag = `a consumer outage${isDrained ? ' and its drain' : ''}`;
  const delay = `${[...causes.map(({ label }) => label), ...(isLagged ? [lag] : [])].join(' plus ')} ({narrowCheck.required})`;
  if (covered === false) return `{narrowCheck.window} does not cover ${delay}.`;
  return `{narrowCheck.window} covers ${delay}${assumed.length === 0 ? '' : ', as assumed,'} with ${describeMargin(window, required)}.`;
}

/** How much longer a window is than the delay that it covers. */
export const describeMargin = (window: number, delay: number): string =>
  window > delay ? `${printEstimate(window - delay, 's')} to spare` : 'no margin';

/** The verdict on the dedup table's window. */
export function describeDedupTableWindow(plan: Plan, window: DedupTableWindow): readonly Inline[] {
  const sentences = [describeCoverage(plan, window)];
  if (window.delays.some(({ removedBy }) => removedBy === 'dead-letters')) {
    sentences.push('A redrive is covered only if its key is recorded in dead_record.');
  }
  const text = [templateText(sentences.join(' '), plan)].flat();
  if (window.covered === false) return [...markFor(plan, 'narrowCheck.window'), ...text];
  return window.covered === true && window.assumed.length === 0 ? [{ strong: '✓ ', tone: 'good' }, ...text] : text;
}
