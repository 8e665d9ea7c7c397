import { type DuplicateCause, duplicateCauses, listCountedDelays } from '../delivery/delays.ts';
import { type Declarations, type FigureDeclaration, step } from '../formula/figure.ts';

/** For each cause, the duplicates that a design lets through to the effect. */
export type Coverage = Readonly<Record<DuplicateCause, Passage>>;

/**
 * Which duplicates of one cause reach the effect: all, none, or those that arrive after every window in `within`, which
 * lists the metric ids of the dedup windows.
 */
export type Passage = 'all' | 'none' | { readonly within: readonly string[] };

/** Builds the formula for the maximum delay of the duplicates that the daily count of a cause includes. */
function expressDelay(cause: DuplicateCause): string {
  const metrics = listCountedDelays(cause).map(({ id, metric }) =>
    id === 'redelivery' ? `either(redelivery.oneTimeout, ${metric})` : metric,
  );
  if (cause === 'redelivery') metrics.push('consumer.commitInterval', 'consumer.slowTime');
  return `longest(${metrics.join(', ')}, noTime)`;
}

const causes = ['producerRetry', 'upstreamResend', 'outboxRelay', 'redelivery'] as const;

const forEachCause = (passageOf: (cause: keyof Coverage) => Passage): Coverage => ({
  producerRetry: passageOf('producerRetry'),
  upstreamResend: passageOf('upstreamResend'),
  outboxRelay: passageOf('outboxRelay'),
  redelivery: passageOf('redelivery'),
});

export const listPassages = (coverage: Coverage): readonly Passage[] => Object.values(coverage);

/** A coverage that lets all duplicates through, except for the causes in `removed`. */
export const letsThrough = (removed: Partial<Coverage>): Coverage => forEachCause((cause) => removed[cause] ?? 'all');

export const coversWithin = (...within: readonly string[]): Coverage => forEachCause(() => ({ within }));

/** Combines two parts of a design. A duplicate is removed if either part removes it. */
export const combineCoverage = (one: Coverage, other: Coverage): Coverage =>
  forEachCause((cause) => narrower(one[cause], other[cause]));

function narrower(one: Passage, other: Passage): Passage {
  if (one === 'none' || other === 'none') return 'none';
  if (one === 'all') return other;
  if (other === 'all') return one;
  return { within: [...new Set([...one.within, ...other.within])] };
}

/**
 * Builds the formulas for the duplicates per day that reach the effect: producer-side (hop1) and consumer-side (hop2).
 */
export function expressRemainingDuplicates(passing: Coverage): {
  readonly hop1Left: string;
  readonly hop2Left: string;
} {
  const { producerRetry, upstreamResend, outboxRelay } = passing;
  const publish = [producerRetry, upstreamResend, outboxRelay];
  return {
    hop1Left: publish.every((passage) => passage === 'all')
      ? 'duplicates.hop1'
      : sum([
          expressRemaining('producerRetry', passing),
          expressRemaining('upstreamResend', passing),
          expressRemaining('outboxRelay', passing),
        ]),
    hop2Left: expressRemaining('redelivery', passing),
  };
}

/**
 * Builds the formula for the duplicates per day of one cause that reach the effect. All of them count if their maximum
 * delay exceeds the longest window. An unknown delay is assumed to be within that window.
 */
function expressRemaining(cause: keyof Coverage, passing: Coverage): string {
  const passage = passing[cause];
  if (passage === 'all') return duplicateCauses[cause].count;
  if (passage === 'none') return '0';
  return nameMissed(cause, passage.within);
}

/** The owners of the usual windows, which give the steps shorter ids. */
const windowOwners: Readonly<Record<string, string>> = {
  'window.effective': 'inbox',
  'keys.window': 'provider',
  'broker.window': 'broker',
};

const nameMissed = (cause: DuplicateCause, within: readonly string[]): string =>
  `missed.${cause}.after.${within.map((id) => windowOwners[id] ?? id).join('.')}`;

/** The steps that `expressRemainingDuplicates` reads for these coverages: the duplicates of a cause that come late. */
export function declareMissed(coverages: readonly Coverage[]): Declarations {
  const steps: Record<string, FigureDeclaration> = {};
  for (const cause of causes) {
    const { words, count } = duplicateCauses[cause];
    const delay = `missed.${cause}Delay`;
    steps[delay] = step(`longest known delay of ${words}`, 's', expressDelay(cause));
    for (const { [cause]: passage } of coverages) {
      if (typeof passage === 'string') continue;
      const window = passage.within.length === 1 ? passage.within.join() : `longest(${passage.within.join(', ')})`;
      steps[nameMissed(cause, passage.within)] = step(
        `${words} after the window`,
        'msg/day',
        `unless(${delay} <= ${window}, ${count})`,
      );
    }
  }
  return steps;
}

function sum(terms: readonly string[]): string {
  const [first = '0', ...others] = terms.filter((term) => term !== '0');
  return others.length === 0 ? first : `total(${[first, ...others].join(', ')})`;
}
