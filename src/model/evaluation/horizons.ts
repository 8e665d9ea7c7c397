// Checks whether the dedup window covers each maximum delay, and finds what limits the window.
import { allDelays } from '../delivery/delays.ts';
import { applies, readOptionalChoice, type Profile } from '../inputs/profile.ts';
import type { HorizonVerdict, WindowLimit } from '../results/plan.ts';
import { findWindowInput, judgeCleanup } from '../tables/measured-window.ts';
import { evictionProviso } from '../tables/retention-inputs.ts';
import type { Evaluation, FigureReader } from './evaluation.ts';
import { listInputsBehind } from './input-values.ts';
import { hasPartialLimit } from '../delivery/redelivery.ts';

const horizonIds = allDelays.map((delay) => ({
  ...delay,
  figure: `horizon.${delay.id}`,
  escapes: `escape.${delay.id}`,
}));

/**
 * Compares each maximum delay with the effective window. `unsafeInput` is the result of `unprotectedBy`: if it is set,
 * no delay counts as covered.
 */
export function judgeHorizons(read: FigureReader, unsafeInput?: string): readonly HorizonVerdict[] {
  const effective = read('window.effective');
  const verdicts: HorizonVerdict[] = [];
  for (const { id, label, figure, escapes, metric } of horizonIds) {
    const seconds = read(metric);
    // An event that never happens has no delay.
    if (Number.isNaN(seconds) || seconds === 0) continue;
    const verdict = { id, label, figure, escapes, seconds, covered: seconds <= effective };
    verdicts.push(unsafeInput === undefined ? verdict : { ...verdict, covered: false, unprotectedBy: unsafeInput });
  }
  return verdicts;
}

/**
 * The path of an input that makes any window ineffective, if there is one. A key that is written after the effect, or
 * checked by a read instead of a unique constraint, does not stop a concurrent delivery.
 */
export function unprotectedBy(profile: Profile): string | undefined {
  if (readOptionalChoice(profile, 'practices.marker') === 'after-effect') return 'practices.marker';
  return readOptionalChoice(profile, 'practices.uniqueness') === 'read-before-write'
    ? 'practices.uniqueness'
    : undefined;
}

export const assumedBy = (horizons: readonly HorizonVerdict[]): readonly string[] => [
  ...new Set(horizons.flatMap(({ assumed = [] }) => assumed)),
];

const partialLimitProviso = 'timeouts and nacks count towards the delivery limit (before RabbitMQ 4.3)';

/**
 * Adds to each verdict what it depends on. `assumed` lists the system defaults that change the delay when halved or
 * doubled. `proviso` is a clause that completes "the window covers the delay only if".
 */
export function withAssumptions(
  horizons: readonly HorizonVerdict[],
  profile: Profile,
  { figures, read, vary }: Evaluation,
): readonly HorizonVerdict[] {
  const isShorter = findWindowInput(profile) === 'inbox.window' && judgeCleanup(profile) === 'shorter';
  const storeProviso =
    evictionProviso(profile) ?? (isShorter ? 'the table, which holds less, is still filling' : undefined);
  // The delivery limit is irrelevant if the redelivery delay is stated, or the broker deletes messages within the
  // window.
  const isBounded =
    profile.inputs.has('horizons.redelivery') || read('retention.effective') <= read('window.effective');
  const limitProviso = hasPartialLimit(profile) && !isBounded ? partialLimitProviso : undefined;
  const [ids, trials] = [horizons.map(({ figure }) => figure), new Map<string, readonly FigureReader[]>()];
  const moves = ({ figure, seconds }: HorizonVerdict, path: string, value: number): boolean => {
    const readAt = trials.has(path) ? undefined : vary([path], ids);
    if (readAt !== undefined) trials.set(path, [readAt(value / 2), readAt(value * 2)]);
    return trials.get(path)?.some((readTrial) => readTrial(figure) !== seconds) === true;
  };
  return horizons.map((horizon) => {
    const proviso = [storeProviso, horizon.id === 'redelivery' && limitProviso].filter(Boolean).join(', and ');
    const assumed = listInputsBehind(figures, [horizon.figure]).filter((path) => {
      const input = applies(profile, path) ? profile.inputs.get(path) : undefined;
      return input?.origin.kind === 'system' && typeof input.value === 'number' && moves(horizon, path, input.value);
    });
    return { ...horizon, ...(assumed.length > 0 && { assumed }), ...(proviso !== '' && { proviso }) };
  });
}

/** A limit on a window: the path of the input that sets it, its label, and its length (NaN if it does not apply). */
type Limit = readonly [limitedBy: string, label: string, seconds: number];

const senderKeyLifetime = (read: FigureReader): Limit => [
  'producer.keyLifetime',
  'the lifetime of the key at the sender',
  read('producer.keyLifetime'),
];

/** The shortest limit on the inbox window; of equal ones, the first. */
export function inboxWindowLimit(read: FigureReader): WindowLimit | undefined {
  const takesTurns = read('memory.generations') > 1;
  const limits: readonly Limit[] = [
    read('inbox.isUncleaned') > 0
      ? ['practices.expiry', 'nothing, because keys never expire', Infinity]
      : ['inbox.window', 'the configured window', read('window.configured') * read('memory.expiresKeys')],
    ['inbox.rowRetention', 'the row retention', read('inbox.rowRetention')],
    ['inbox.countLimit', 'the count limit', read('window.byCount')],
    takesTurns
      ? ['inbox.generations', 'the rotation of generations', read('window.byGenerations')]
      : ['practices.expiry', 'the expiry of the whole set', read('window.byGenerations')],
    ['inbox.sizeLimit', 'the size limit', read('window.bySize')],
    ['inbox.eviction', 'eviction under memory pressure', read('window.byEviction')],
    senderKeyLifetime(read),
  ];
  return shortest(limits, 'window.effective');
}

function shortest(limits: readonly Limit[], figure: string): WindowLimit | undefined {
  const [first] = limits.filter(([, , seconds]) => !Number.isNaN(seconds)).toSorted((a, b) => a[2] - b[2]);
  if (first === undefined) return undefined;
  const [limitedBy, label] = first;
  return { limitedBy, label, figure };
}
