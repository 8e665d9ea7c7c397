// Evaluates the control runs of a drill: runs without dedup, which test whether a fault causes as many duplicates as
// the plan predicts. Each lane (a queue or topic with its own load) gives one sample.
import type { DrillControl, DrillDocument } from './document.ts';
import type { CauseName, Expectation } from './causes.ts';
import { predictRepeats } from './prediction.ts';
import type { Outcome, Scenario } from './scenario.ts';
import { estimateMean, judgePrediction } from './statistics.ts';

type Verdict = DrillDocument['verdict'];

/** The plan assumes a steady state, which a consumer with more lag than this is not in. */
const maxLagSeconds = 0.5;

/** Compares a run without dedup with the plan. */
export function compareWithPlan(
  cause: CauseName,
  expectation: Expectation | undefined,
  scenario: Scenario,
  outcome: Outcome,
): DrillControl {
  // A client may drop its buffer when it finds its connection closed, so a redelivered message is not always applied twice.
  const counted = expectation?.figure.startsWith('crash.redelivered') === true ? 'redelivered' : 'appliedTwice';
  const counts = outcome.lanes.map((lane) => lane[counted]);
  const interval = estimateMean(counts);
  const planned = expectation && predictRepeats(expectation, scenario, outcome);
  const agreement = planned === undefined ? 'not-planned' : judgePrediction(interval, planned);
  return {
    cause,
    counted,
    samples: counts.length,
    redelivered: interval,
    worst: Math.max(...counts),
    ...(planned !== undefined && { planned }),
    verdict: outcome.isUnfinished || outcome.lag > maxLagSeconds ? 'fell-behind' : agreement,
  };
}

const verdictsByPriority: readonly Verdict[] = ['above', 'below', 'inconclusive', 'within', 'fell-behind'];

/** The mean over all causes, and the verdict with the highest priority. */
export function summarizeControls(controls: readonly DrillControl[]): Pick<DrillDocument, 'control' | 'verdict'> {
  const average = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
  const mean = average(controls.map(({ redelivered }) => redelivered.mean));
  // The causes are independent, so their margins add in quadrature.
  const margin = Math.hypot(...controls.map(({ redelivered: { low, high } }) => (high - low) / 2)) / controls.length;
  const planned = controls.flatMap((control) => control.planned ?? []);
  return {
    control: {
      redelivered: { mean, low: mean - margin, high: mean + margin },
      worst: Math.max(...controls.map(({ worst }) => worst)),
      ...(planned.length === controls.length && { planned: average(planned) }),
      causes: [...controls],
    },
    verdict:
      verdictsByPriority.find((verdict) => controls.some((control) => control.verdict === verdict)) ?? 'not-planned',
  };
}
