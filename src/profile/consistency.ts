import { findEngine } from '../model/index.ts';
import type { CommitRule, NamedSystem } from '../model/inputs.ts';
import { printQuantity, type Unit } from '../units/index.ts';
import type { Fault } from '../errors/input-error.ts';
import { checkEffects } from './effect-list.ts';
import { lastSegment } from './keys.ts';
import type { Layer } from './merge.ts';
import type { Statement } from './statement.ts';
import { retypeFlag, locationOf } from './provenance.ts';
import { nameKey } from './input-names.ts';

/** Two numeric inputs, by path, where `smaller` must not exceed `larger`. The error message includes `why`. */
interface OrderConstraint {
  readonly smaller: string;
  readonly larger: string;
  readonly unit: Unit;
  readonly why: string;
}

const orderConstraints: readonly OrderConstraint[] = [
  {
    smaller: 'producer.upstreamRetryRate',
    larger: 'producer.upstreamShare',
    unit: 'share',
    why: 'only messages that upstream can resend are resent',
  },
  {
    smaller: 'observed.duplicates',
    larger: 'observed.deliveries',
    unit: 'msg',
    why: 'each duplicate is a delivery',
  },
  {
    smaller: 'observed.unique',
    larger: 'observed.deliveries',
    unit: 'msg',
    why: 'each unique message was delivered',
  },
  {
    smaller: 'inbox.measured.indexBytes',
    larger: 'inbox.measured.bytes',
    unit: 'B',
    why: 'the total size includes the indexes',
  },
  {
    smaller: 'consumer.workTime',
    larger: 'consumer.slowTime',
    unit: 's',
    why: 'slow messages cannot be faster than typical ones',
  },
];

/**
 * Reports input values that are impossible or contradict each other. `layers` has the values of each source (flags,
 * files, presets), highest precedence first, and `merged` has the values that apply.
 */
export function findInconsistencies(
  merged: ReadonlyMap<string, Statement>,
  layers: readonly Layer[],
): readonly Fault[] {
  return [
    ...checkPeakFactor(merged),
    ...checkEffects(merged),
    ...orderConstraints.flatMap((order) => checkOrder(merged, order)),
    ...checkFixedTypeLength(merged, layers),
    ...checkKeyLength(merged),
  ];
}

const suggestValue = ({ origin, path, short }: Statement, text: string): string =>
  retypeFlag(origin, text) ?? `${short?.name ?? lastSegment(path)}: ${text}`;

function checkPeakFactor(merged: ReadonlyMap<string, Statement>): readonly Fault[] {
  const peak = merged.get('workload.peakFactor');
  if (peak === undefined || numberOf(peak, 'low') >= 1) return [];
  return [
    {
      ...locationOf(peak),
      given: peak.written,
      message: `a peak factor of ${peak.written} puts the peak below the mean rate`,
      expected: 'the peak rate divided by the mean rate, at least 1',
      example: suggestValue(peak, '3'),
    },
  ];
}

function checkOrder(
  merged: ReadonlyMap<string, Statement>,
  { smaller, larger, unit, why }: OrderConstraint,
): readonly Fault[] {
  const [part, whole] = [merged.get(smaller), merged.get(larger)];
  if (part === undefined || whole === undefined || numberOf(part, 'low') <= numberOf(whole, 'high')) return [];
  return [
    {
      ...locationOf(part),
      given: part.written,
      message: `${nameKey(smaller)} is above ${nameKey(larger)}, which is ${whole.written} (${whole.place})`,
      expected: `at most ${printQuantity(numberOf(whole, 'high'), unit)}: ${why}`,
      example: suggestValue(part, whole.written),
    },
  ];
}

/** The numeric value, or the given bound if the value is a range. */
function numberOf({ value, range }: Statement, end: 'low' | 'high'): number {
  return range?.[end] ?? (typeof value === 'number' ? value : Number.NaN);
}

const variableLengthTypes: readonly unknown[] = ['text', 'bytes'];

/**
 * Rejects a key length for a fixed-size type such as uuid. A length from a source with lower precedence than the type
 * is ignored instead, because it was meant for the type that has been overridden.
 */
function checkFixedTypeLength(merged: ReadonlyMap<string, Statement>, layers: readonly Layer[]): readonly Fault[] {
  const [type, length] = [merged.get('inbox.key.type'), merged.get('inbox.key.length')];
  if (type === undefined || length === undefined || variableLengthTypes.includes(type.value)) return [];
  const depth = (path: string): number => layers.findIndex((layer) => layer.has(path));
  if (length.origin.kind === 'default' || depth('inbox.key.length') > depth('inbox.key.type')) return [];
  return [
    {
      ...locationOf(length),
      given: length.written,
      message: `key-size cannot be set for a key of type ${type.written} (${type.place})`,
      expected: 'a length for text and bytes only',
      example: retypeFlag(type.origin, 'text') ?? 'key: {type: text, length: 36}',
    },
  ];
}

/** Rejects a dedup key that is longer than the store's unique index allows. */
function checkKeyLength(merged: ReadonlyMap<string, Statement>): readonly Fault[] {
  const [store, type, length] = ['inbox.store', 'inbox.key.type', 'inbox.key.length'].map((path) => merged.get(path));
  const model = findEngine(store?.value);
  const limit = model?.longestKey;
  if (store === undefined || length === undefined || limit === undefined || !variableLengthTypes.includes(type?.value))
    return [];
  if (numberOf(length, 'low') <= limit) return [];
  return [
    {
      ...locationOf(length),
      given: length.written,
      message: `a key of ${length.written} exceeds the index key limit of ${model?.name} (${store.place})`,
      expected: `at most ${printQuantity(limit, 'B')}; store a hash of longer keys`,
      example: retypeFlag(length.origin, '32B') ?? 'key: {type: bytes, length: 32}',
    },
  ];
}

/** When a log client commits offsets: periodically, every N messages, after each fetch or after each message. */
const commitRules: readonly CommitRule[] = ['timer', 'count', 'fetch', 'each'];

/** Rejects a value of `consumer.commitBy` that the source's client does not support. */
export function checkCommitRule(
  merged: ReadonlyMap<string, Statement>,
  source: NamedSystem | undefined,
): readonly Fault[] {
  const commitBy = merged.get('consumer.commitBy');
  const supportedRules = commitRules.filter((rule) => source?.commits?.[rule] !== undefined);
  if (commitBy === undefined || source === undefined || supportedRules.length === 0) return [];
  if (supportedRules.some((rule) => rule === commitBy.value)) return [];
  return [
    {
      ...locationOf(commitBy),
      given: commitBy.written,
      message: `${source.name} does not support commitBy "${commitBy.written}"`,
      expected: `one of: ${supportedRules.join(', ')}`,
      example: suggestValue(commitBy, supportedRules[0] ?? ''),
    },
  ];
}

/** Inputs that do not describe the service, and so are not enough to make a plan. */
const nonServiceInputs: ReadonlySet<string> = new Set(['budgets', 'accept', 'ties', 'cost.service', 'cost.prices']);

/**
 * Rejects a profile that states no input. No single input is required, but such a plan would show only defaults. The
 * error suggests starting with the throughput and the dedup window.
 */
export function rejectEmptyProfile(merged: ReadonlyMap<string, Statement>): readonly Fault[] {
  const hasInput = [...merged.values()].some(
    ({ path, origin }) => origin.kind !== 'default' && !nonServiceInputs.has(path),
  );
  if (hasInput) return [];
  return [
    {
      place: 'throughput',
      message: 'not set, and there are no other inputs to plan with',
      expected: 'a throughput and a dedup window, or a preset',
      example: "--throughput '2000 msg/s' --window 7d",
      suggestion: '--preset payments-ledger',
    },
  ];
}
