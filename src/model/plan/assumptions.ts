import { designFigure } from '../designs/design-figures.ts';
import { type Design, type DesignContext, hasTable, usesWindow } from '../designs/design.ts';
import { evaluateWith } from '../evaluation/evaluation.ts';
import type { InputPath, QuantityPath } from '../inputs/index.ts';
import { isOpen, quantity } from '../inputs/profile.ts';
import type { Plan } from '../results/plan.ts';
import { withUsedDefaults } from './used-inputs.ts';

/** Something that a plan takes for granted about the service. */
export interface Assumption {
  /** The inputs that state it, the main one first. */
  readonly inputs: readonly InputPath[];
  /** A template: a sentence without its period. */
  readonly text: string;
  /** How much another value changes the answer: 1 if it doubles a result. */
  readonly weight: number;
}

/** The quantities that an answer can rest on, each in words. A value is assumed unless the user stated it. */
const quantities: readonly (readonly [QuantityPath, string])[] = [
  ['producer.upstreamHorizon', 'Callers resend for up to {producer.upstreamHorizon}'],
  ['horizons.producerRetry', 'The producer retries for up to {horizons.producerRetry}'],
  ['outbox.outage', 'The relay is down for up to {outbox.outage}'],
  ['horizons.outage', 'Consumers are down for up to {horizons.outage}'],
  ['horizons.replay', 'A replay goes back {horizons.replay}'],
  ['horizons.deadLetter', 'Dead letters are redriven within {horizons.deadLetter}'],
  ['horizons.redelivery', 'Redeliveries end after {horizons.redelivery}'],
  ['source.retention', 'The source retains messages for {source.retention}'],
  ['effect.idempotencyKeyWindow', 'The provider retains a key for {effect.idempotencyKeyWindow}'],
  ['inbox.rowSize', 'A row takes {inbox.rowSize}'],
  ['inbox.key.length', 'A key has {inbox.key.length}'],
  ['workload.peakFactor', 'The peak is {workload.peakFactor} times the mean'],
  ['consumer.commitInterval', 'Offsets are committed every {consumer.commitInterval}'],
  ['consumer.rebalanceRate', 'Rebalances happen at {consumer.rebalanceRate}'],
  ['consumer.crashRate', 'Consumers crash at {consumer.crashRate}'],
  ['producer.retryRate', 'The producer retries {producer.retryRate} of its sends'],
  ['producer.upstreamRetryRate', 'Callers resend {producer.upstreamRetryRate} of messages'],
];

/** Of the values that a system supplies, the user can have changed only its settings. */
function isAssumed({ profile }: Plan, path: QuantityPath): boolean {
  const kind = profile.inputs.get(path)?.origin.kind;
  return kind === 'default' || kind === 'preset' || (kind === 'system' && /^(?:source|consumer)\./.test(path));
}

/** Below this, a database does not notice the load. */
const noticeableVcpus = 0.1;

/** The results that an answer gives, each with the importance of its doubling. */
function listResults({ figures }: Plan, design: Design): readonly (readonly [id: string, importance: number])[] {
  const hasLoad = (figures.get('provision.vcpusHigh')?.value ?? 0) >= noticeableVcpus;
  return [
    [designFigure(design, 'bytes'), 1],
    ['duplicates.total', 0.6],
    ['traffic.peakPerSecond', hasLoad || figures.has('provision.peakWriteUnits') ? 0.5 : 0],
  ];
}

/** The largest relative change of a result, or the fraction by which a window becomes too short. */
function weigh(plan: Plan, design: Design, { value }: DesignContext): number {
  const before = (id: string): number => plan.figures.get(id)?.value ?? Number.NaN;
  const changes = listResults(plan, design).map(
    ([id, importance]) => importance * Math.abs((value(id) ?? Number.NaN) / before(id) - 1),
  );
  const windows = [...(usesWindow(design) ? ['window.effective'] : []), 'keys.window'];
  const shortfalls = windows.map(
    (id) => (value('window.required') ?? 0) / Math.max(before(id), before('window.required')) - 1,
  );
  return Math.max(0, ...[...changes, ...shortfalls].filter(Number.isFinite));
}

function listQuantities(plan: Plan, design: Design): readonly Assumption[] {
  const used = withUsedDefaults(plan);
  return quantities.flatMap(([input, words]) => {
    const decision = plan.decisions.find((each) => each.input === input && each.kind === 'assumed');
    const value = decision?.value ?? (isAssumed(plan, input) ? quantity(used, input) : undefined);
    if (typeof value !== 'number' || value === 0) return [];
    const isFlat = input === 'workload.peakFactor' && value === 1;
    const text = isFlat ? 'The peak equals the mean' : (decision?.text.slice(0, -1) ?? words);
    // The retention of a log is already named as the replay that it allows.
    const isRepeated = input === 'source.retention' && plan.decisions.some((each) => each.input === 'horizons.replay');
    const weight = isRepeated ? 0 : weigh(plan, design, evaluateWith(plan.profile, { [input]: 2 * value }));
    return { inputs: [input], text, weight };
  });
}

/** These decide between designs, so they outweigh any quantity. */
function listChoices({ profile, decisions }: Plan, design: Design): readonly Assumption[] {
  const [isKindOpen, isHarmOpen] = [isOpen(profile, 'effect.kind'), isOpen(profile, 'effect.harm')];
  const retries = decisions.find(({ input }) => input === 'consumer.retryScope');
  const effect: Assumption = isKindOpen
    ? { inputs: ['effect.kind'], text: 'Each message changes a value such as a balance', weight: 3 }
    : { inputs: ['effect.harm'], text: 'A duplicate costs money', weight: 0.25 };
  const hasState = design.tables.length > 0;
  return [
    ...((isKindOpen && design.id !== 'at-least-once') || (isHarmOpen && hasState) ? [effect] : []),
    ...(retries ? [{ inputs: ['consumer.retryScope'], text: retries.text.slice(0, -1), weight: 2 } as const] : []),
    ...(decisions.some(({ input }) => input === 'source.partitions') && !hasTable(design, 'offsets')
      ? [{ inputs: ['source.partitions'], text: 'The log has one partition', weight: 2 } as const]
      : []),
  ];
}

/** Smaller changes are within the accuracy of the model. */
const leastWeight = 0.1;

/**
 * What the answer for a design rests on, the most influential first. A quantity is weighed by evaluating the plan with
 * twice its value.
 */
export function rankAssumptions(plan: Plan, design: Design): readonly Assumption[] {
  return [...listChoices(plan, design), ...listQuantities(plan, design)]
    .filter(({ weight }) => weight >= leastWeight)
    .toSorted((one, other) => Math.round(20 * other.weight) - Math.round(20 * one.weight));
}
