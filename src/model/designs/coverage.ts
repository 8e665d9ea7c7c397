import { type DuplicateCause, duplicateCauses, listCountedDelays } from '../delivery/delays.ts';

/** For each cause, the duplicates that a design lets through to the effect. */
export type Coverage = Readonly<Record<DuplicateCause, Passage>>;

/** `within` lists the metrics of the windows within which a duplicate is detected. */
export type Passage = 'all' | 'none' | { readonly within: readonly string[] };

/** How late the duplicates in the daily count of a cause can come. */
function expressDelay(cause: DuplicateCause): string {
  const metrics = listCountedDelays(cause).map(({ id, metric }) =>
    id === 'redelivery' ? `either(redelivery.oneTimeout, ${metric})` : metric,
  );
  if (cause === 'redelivery') metrics.push('consumer.commitInterval', 'consumer.slowTime');
  return metrics.length > 1 ? `longest(${metrics.join(', ')})` : metrics.join();
}

const forEachCause = (passageOf: (cause: keyof Coverage) => Passage): Coverage => ({
  producerRetry: passageOf('producerRetry'),
  upstreamResend: passageOf('upstreamResend'),
  outboxRelay: passageOf('outboxRelay'),
  redelivery: passageOf('redelivery'),
});

export const listPassages = (coverage: Coverage): readonly Passage[] => Object.values(coverage);

export const letsThrough = (removed: Partial<Coverage>): Coverage => forEachCause((cause) => removed[cause] ?? 'all');

export const coversWithin = (...within: readonly string[]): Coverage => forEachCause(() => ({ within }));

/** A duplicate is removed if either part removes it. */
export const both = (one: Coverage, other: Coverage): Coverage =>
  forEachCause((cause) => narrower(one[cause], other[cause]));

function narrower(one: Passage, other: Passage): Passage {
  if (one === 'none' || other === 'none') return 'none';
  if (one === 'all') return other;
  if (other === 'all') return one;
  return { within: [...new Set([...one.within, ...other.within])] };
}

export function leftFigures(passing: Coverage): { readonly hop1Left: string; readonly hop2Left: string } {
  const { producerRetry, upstreamResend, outboxRelay } = passing;
  const publish = [producerRetry, upstreamResend, outboxRelay];
  return {
    hop1Left: publish.every((passage) => passage === 'all')
      ? 'duplicates.hop1'
      : sum([left('producerRetry', passing), left('upstreamResend', passing), left('outboxRelay', passing)]),
    hop2Left: left('redelivery', passing),
  };
}

/** A cause counts in full if it can arrive after the longest window. An unknown delay is assumed to be within it. */
function left(cause: keyof Coverage, passing: Coverage): string {
  const passage = passing[cause];
  if (passage === 'all') return duplicateCauses[cause].count;
  if (passage === 'none') return '0';
  const [first = '', ...others] = passage.within;
  const window = others.length === 0 ? first : `longest(${passage.within.join(', ')})`;
  return `(either(${expressDelay(cause)}, ${window}) <= ${window} ? 0 : 1) * ${duplicateCauses[cause].count}`;
}

function sum(terms: readonly string[]): string {
  const [first = '0', ...others] = terms.filter((term) => term !== '0');
  return others.length === 0 ? first : `total(${[first, ...others].join(', ')})`;
}
