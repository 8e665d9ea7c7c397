import { inputAt } from '../inputs/index.ts';
import { applies, chosen, type Profile } from '../inputs/profile.ts';
import type { HorizonVerdict, WindowLimit } from '../results/plan.ts';
import { findWindowInput, judgeCleanup } from '../tables/measured-window.ts';
import { evictionProviso } from '../tables/retention-inputs.ts';
import { evaluateProfile, type Evaluation, type FigureReader } from './evaluation.ts';
import { derivedFrom } from './input-values.ts';

export const horizonWords = {
  producerRetry: 'a producer retry',
  upstream: 'an upstream resend',
  outbox: 'a restart of the outbox relay',
  redelivery: 'a redelivery',
  outage: 'a redelivery after an outage',
  replay: 'a manual replay',
  deadLetter: 'a dead-letter resubmission',
} as const;

/**
 * Holds each horizon that there is against the effective window, in seconds.
 * @param read the value of a figure before unbounded ones are dropped: a drain that never ends is Infinity
 * @param open the practice that leaves every duplicate open, where there is one
 */
export function judgeHorizons(read: FigureReader, open?: string): readonly HorizonVerdict[] {
  const effective = read('window.effective');
  return Object.entries(horizonWords).flatMap(([id, label]): readonly HorizonVerdict[] => {
    const figure = `horizon.${id}`;
    const seconds = read(figure);
    // What does not happen here has no latest moment.
    if (Number.isNaN(seconds) || seconds === 0) return [];
    const verdict = { id, label, figure, escapes: `escape.${id}`, seconds, covered: seconds <= effective };
    return [open === undefined ? verdict : { ...verdict, covered: false, unprotectedBy: open }];
  });
}

/** A key that is stored after its effect, or only looked up before it, is not there when a second delivery asks. */
export function unprotectedBy(profile: Profile): string | undefined {
  if (chosen(profile, 'practices.marker') === 'after-effect') return 'practices.marker';
  return chosen(profile, 'practices.uniqueness') === 'read-before-write' ? 'practices.uniqueness' : undefined;
}

/** All inputs that the horizons rest on and that nobody stated. */
export const assumedBy = (horizons: readonly HorizonVerdict[]): readonly string[] => [
  ...new Set(horizons.flatMap(({ assumed = [] }) => assumed)),
];

/**
 * The same verdicts with what each rests on that nobody stated. The catalogue fills in more than counts, so each input is
 * tried at half and at twice its value: one that moves the horizon is an assumption.
 */
export function withAssumptions(
  horizons: readonly HorizonVerdict[],
  profile: Profile,
  { figures, vary }: Evaluation,
): readonly HorizonVerdict[] {
  const isShorter = findWindowInput(profile) === 'inbox.window' && judgeCleanup(profile) === 'shorter';
  const proviso = evictionProviso(profile) ?? (isShorter ? 'the table, which holds less, is still filling' : undefined);
  return horizons.map((horizon) => {
    const moves = (path: string, value: number): boolean =>
      [value / 2, value * 2].some((other) => vary([path])(other)(horizon.figure) !== horizon.seconds);
    const assumed = inputsBehind(figures, horizon.figure).filter((path) => {
      const input = applies(profile, path) ? profile.inputs.get(path) : undefined;
      return input?.origin.kind === 'system' && typeof input.value === 'number' && moves(path, input.value);
    });
    return { ...horizon, ...(assumed.length > 0 && { assumed }), ...(proviso !== undefined && { proviso }) };
  });
}

/** A choice only says which lengths and limits count. */
const isLength = (path: string): boolean => inputAt(path)?.kind.startsWith('quantit') === true;

const behind = new WeakMap<Evaluation['figures'], Map<string, readonly string[]>>();

/** The paths of all inputs that a figure reads, directly or through others. */
function inputsBehind(figures: Evaluation['figures'], figure: string): readonly string[] {
  const known = behind.get(figures) ?? new Map<string, readonly string[]>();
  behind.set(figures, known);
  const found = known.get(figure);
  if (found !== undefined) return found;
  const names = new Set([figure]);
  // What a figure reads stands before it.
  for (const { id, reads } of figures.toReversed()) if (names.has(id)) for (const name of reads) names.add(name);
  const paths = [...new Set([...names].flatMap((name) => derivedFrom(name)))].filter(isLength);
  known.set(figure, paths);
  return paths;
}

/** What a keyed inbox with another window would take and miss; a number that does not apply is undefined. */
export interface WindowPoint {
  /** The window asked for, in seconds. */
  readonly window: number;
  /** `inbox.bytes` at this window. */
  readonly bytes: number | undefined;
  /** `window.escaping` at this window: what a replay of the longest horizon would apply twice. */
  readonly escaping: number | undefined;
}

/** The plan's numbers at other windows, everything else as it is. */
export function windowCurve(profile: Profile, windows: readonly number[]): WindowPoint[] {
  const at = evaluateProfile(profile).vary(['inbox.window']);
  return windows.map((window) => {
    const read = at(window);
    return { window, bytes: finite(read('inbox.bytes')), escaping: finite(read('window.escaping')) };
  });
}

const finite = (value: number): number | undefined => (Number.isFinite(value) ? value : undefined);

/** A limit of a window: the input that sets it, its words, and its length in seconds; NaN where it does not apply. */
type Limit = readonly [limitedBy: string, label: string, seconds: number];

const forgottenBySender = (read: FigureReader): Limit => [
  'producer.keyLifetime',
  'the lifetime of the key at the sender',
  read('producer.keyLifetime'),
];

/** Names what ends the window of the inbox: of the limits that apply the shortest, the first of equals. */
export function inboxWindowLimit(read: FigureReader): WindowLimit | undefined {
  const takesTurns = read('memory.generations') > 1;
  const limits: readonly Limit[] = [
    ['inbox.window', 'the configured window', read('inbox.window') * read('memory.expiresKeys')],
    ['inbox.rowRetention', 'the row retention', read('inbox.rowRetention')],
    ['inbox.countLimit', 'the count limit', read('window.byCount')],
    takesTurns
      ? ['inbox.generations', 'the rotation of generations', read('window.byGenerations')]
      : ['practices.expiry', 'the expiry of the whole set', read('window.byGenerations')],
    ['inbox.sizeLimit', 'the size limit', read('window.bySize')],
    ['inbox.eviction', 'eviction under memory pressure', read('window.byEviction')],
    forgottenBySender(read),
  ];
  return shortest(limits, 'window.effective');
}

/** Names what ends the window of the broker. */
export function brokerWindowLimit(read: FigureReader): WindowLimit | undefined {
  if (Number.isNaN(read('broker.window'))) return undefined;
  const limits: readonly Limit[] = [
    ['producer.brokerWindow', "the broker's dedup window", read('producer.brokerWindow')],
    [
      'producer.brokerCountLimit',
      "the broker's count limit",
      read('producer.brokerCountLimit') / read('traffic.peakPerSecond'),
    ],
    forgottenBySender(read),
  ];
  return shortest(limits, 'broker.window');
}

function shortest(limits: readonly Limit[], figure: string): WindowLimit | undefined {
  const [first] = limits.filter(([, , seconds]) => !Number.isNaN(seconds)).toSorted((a, b) => a[2] - b[2]);
  if (first === undefined) return undefined;
  const [limitedBy, label] = first;
  return { limitedBy, label, figure };
}
