import { crc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { derivedInputs } from '../../src/model/evaluation/derived.ts';
import type { Sheet } from '../../src/model/formula/compile.ts';
import { inputAt } from '../../src/model/inputs/index.ts';
import { sheetWith } from '../../src/model/evaluation/sheet.ts';
import { unnamedStore } from '../../src/model/stores/index.ts';
import type { Unit } from '../../src/units/index.ts';

export type Inputs = Readonly<Record<string, number>>;

/** The formulas without a store model, for a handler with one effect. */
export const statedSheet = sheetWith(({ isOptional }) => [unnamedStore, isOptional ? 'inbox' : 'stated']);

const overrides = ['inbox.isUncleaned', 'narrowCheck.isUncleaned', 'outbox.isUncleaned', 'claim.endsWithRun'];

/** The unit of an input of the sheet; a switch is a plain 1 or 0. */
export function unitOfInput(name: string): Unit {
  const declaration = derivedInputs.get(name) ?? inputAt(name);
  return declaration !== undefined && 'unit' in declaration ? declaration.unit : '1';
}

/**
 * Values at even steps of a logarithmic scale. Steps keep differences of two values far from the size of a rounding
 * error: they are zero or more than a percent.
 */
export const scale = (least: number, greatest: number): fc.Arbitrary<number> =>
  fc.noBias(fc.integer({ min: 0, max: 1000 })).map((step) => least * (greatest / least) ** (step / 1000));

/** Durations that people write, so that horizons and windows are often equal. */
const roundDurations = fc.constantFrom(1, 60, 3600, 86_400, 604_800);

const sensible: Readonly<Partial<Record<Unit, fc.Arbitrary<number>>>> = {
  'msg/s': scale(0.01, 1e6),
  msg: scale(1, 1e7),
  'msg/day': scale(0.01, 1e9),
  'msg/partition': scale(1, 1e5),
  'row/s': scale(0.01, 1e6),
  row: scale(1, 1e10),
  'page/s': scale(0.01, 1e6),
  partition: fc.integer({ min: 1, max: 1000 }),
  '1/day': scale(0.01, 1e4),
  s: fc.oneof(roundDurations, scale(0.01, 1e7)),
  B: scale(1, 1e13),
  'B/row': scale(10, 1e5),
  'B/s': scale(1, 1e10),
  share: fc.oneof(fc.constant(1), scale(1e-5, 1)),
  '1': fc.integer({ min: 1, max: 100 }),
};

/** The only values that a choice gives; absent is one of them for most, and comes in by itself. */
const ofChoices: ReadonlyMap<string, readonly number[]> = new Map([
  ['memory.windowSaid', [1]],
  // These would hide other branches, so only `withOverrides` sets them.
  ...overrides.map((name): [string, number[]] => [name, [Number.NaN]]),
  ['memory.expiresKeys', [1]],
  ['memory.refuses', [1]],
  ['memory.hasTtl', [1]],
  ['memory.assumesOutage', [1]],
  ['overhead.isMeasured', [1]],
  ['memory.keptByClear', [0, 0.5]],
  ['memory.leastKept', [0, 0.6]],
  ['effect.messagesPerToken', [0, 1, 100]],
  ['effect.cutsAnew', [1]],
  ['effect.keepsRepeats', [0, 1]],
  ['inbox.sharedKeys', [1]],
  ['consumer.receivesWhole', [0, 1]],
  ['consumer.skipsBacklog', [0, 1]],
  ['lease.refusesLate', [0, 1]],
  ['lease.beginsAtHandler', [0, 1]],
  ['lease.withoutLimit', [1]],
  ['redelivery.follows', [1]],
  ['warehouse.storesKeys', [1]],
  ['warehouse.merges', [1]],
  ['lease.hasOnlyTimeouts', [1]],
  ['claim.applies', [1]],
  ['sender.drops', [1]],
  ['loss.countsErrors', [1]],
  ['sender.deliversOnce', [1]],
  ['run.isInterrupted', [0, 1]],
  ['load.isScripted', [0, 1]],
  ['run.keepsProgress', [1, 2]],
  ['run.blocksLog', [1]],
  ['error.blocksLog', [1]],
  ['retry.ownEffect', [0, 1]],
  ['outbox.publishesAlone', [0, 1]],
  ['outbox.relayPolls', [0, 1]],
  ['outbox.deletesAtOnce', [0, 1]],
  ['outbox.leasesRows', [0, 1]],
  ['consumerOutbox.leasesRows', [0, 1]],
  // Added to durations that can be as long as a window: what is left must be more than a rounding error.
  ['lease.lastWait', [60, 3600]],
  ['lease.backoffs', [60, 3600]],
  ['deadLetter.before', [0, 86_400]],
  ['deadLetter.followsRetries', [1]],
]);
const yesOrNo = [
  'rebalance.statesGracefulShare',
  'producer.removesRetries',
  'outbox.unclaimed',
  'inbox.separateStore',
  'narrowCheck.checksRetries',
];

/** Inputs that each table has for itself. */
const ofTables: readonly (readonly [RegExp, fc.Arbitrary<number>])[] = [
  [/\.(?:deletesRows|expires|rowSizeIncludesExpired)$/, fc.constantFrom(0, 1)],
  [/\.updatesPerRow$/, fc.constantFrom(0, 1, 2)],
  [/\.spaceFactor$/, fc.constantFrom(1, 1.28, 2)],
];

const oftenZero = (values: fc.Arbitrary<number>): fc.Arbitrary<number> =>
  fc.oneof({ weight: 4, arbitrary: values }, { weight: 1, arbitrary: fc.constant(0) });

/** Inputs with a branch at a value that their unit would rarely give. */
const withBranches: Readonly<Record<string, fc.Arbitrary<number>>> = {
  'run.lateShare': oftenZero(scale(1e-5, 1)),
  'crash.repeatedShare': oftenZero(scale(1e-5, 1)),
  'run.lateShareWorst': oftenZero(scale(1e-5, 1)),
  'load.addedMessages': oftenZero(fc.integer({ min: 1, max: 499 })),
  'retry.size': fc.oneof(fc.constant(1), fc.integer({ min: 2, max: 10 }), fc.integer({ min: 2, max: 10_000 })),
  'retry.limit': fc.oneof(fc.constantFrom(0, 1, 100), fc.integer({ min: 1, max: 100 })),
  'retry.unlimited': fc.constantFrom(100, 1000),
  'source.deliveries': fc.oneof(
    fc.constantFrom(1, 2),
    fc.integer({ min: 1, max: 100 }),
    fc.integer({ min: 1, max: 100 }),
  ),
};

/** A sensible value of an input of the sheet, 0 now and then where 0 makes sense. */
export function valueOf(name: string, unit = unitOfInput(name)): fc.Arbitrary<number> {
  const declaration = inputAt(name);
  if (declaration?.kind === 'switch' || yesOrNo.includes(name)) return fc.constantFrom(0, 1);
  if (['outbox.present', 'outbox.slotted', 'narrowCheck.checksAll'].includes(name)) return fc.constant(1);
  const chosen = ofChoices.get(name);
  if (chosen !== undefined) return fc.constantFrom(...chosen);
  const values = withBranches[name] ?? ofTables.find(([names]) => names.test(name))?.[1] ?? sensible[unit];
  if (values === undefined) throw new Error(`no sensible values for ${name}`);
  if (declaration?.kind !== 'quantity' || declaration.positive === true) return values;
  return fc.oneof({ weight: 6, arbitrary: values }, { weight: 1, arbitrary: fc.constant(0) });
}

/** The finalizer of MurmurHash3. */
function mix(value: number): number {
  const first = Math.imul(value ^ (value >>> 16), 0x85_eb_ca_6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2_b2_ae_35);
  return (second ^ (second >>> 16)) >>> 0;
}

const poolSize = 200;

/** Each input draws from a pool seeded by its name, so adding an input leaves the values of all others unchanged. */
function createPool(name: string, arbitrary: fc.Arbitrary<number>) {
  const seed = crc32(name);
  const values = fc.sample(fc.noBias(arbitrary), { seed, numRuns: poolSize });
  return { name, seed, values, isDuration: unitOfInput(name) === 's' };
}

type Pool = ReturnType<typeof createPool>;

/** @param absentOneIn one in this many inputs is absent */
function drawInputs(
  pools: readonly Pool[],
  run: number,
  absentOneIn = Infinity,
  durations?: readonly number[],
): Inputs {
  const inputs: Record<string, number> = {};
  for (const { name, seed, values, isDuration } of pools) {
    const draw = mix(run ^ seed);
    const value = mix(draw) % absentOneIn === 0 ? Number.NaN : (values[draw % poolSize] ?? Number.NaN);
    const isReplaced = durations !== undefined && value > 0 && isDuration;
    inputs[name] = isReplaced ? (durations[draw % durations.length] ?? value) : value;
  }
  return inputs;
}

/** Seeded values for the inputs of any sheet. The samples range from complete to half absent. */
export function sampleInputs(
  names: readonly string[],
  count: number,
  valuesOf: (name: string) => fc.Arbitrary<number>,
): readonly Inputs[] {
  const pools = names.map((name) => createPool(name, valuesOf(name)));
  const absences = [Infinity, 30, 12, 6, 2];
  return Array.from({ length: count }, (_, run) => drawInputs(pools, mix(run + 1), absences[run % absences.length]));
}

const statedPools = statedSheet.inputs.map((name) => createPool(name, valueOf(name)));

const record = (absentOneIn?: number, durations?: readonly number[]): fc.Arbitrary<Inputs> =>
  fc.noBias(fc.noShrink(fc.integer())).map((run) => drawInputs(statedPools, run, absentOneIn, durations));

/** Every input of the sheet with a sensible value. */
export const completeInputs = (): fc.Arbitrary<Inputs> => record();

/** Horizons and memories; each is given by any one of its inputs, and is absent only when all of them are. */
const alternatives: readonly (readonly string[])[] = [
  ['horizons.producerRetry', 'horizons.retryTotal', 'horizons.backoffTotal', 'horizons.maximumAge'],
  [
    'horizons.redelivery',
    'redelivery.follows',
    'run.blocksLog',
    'error.blocksLog',
    'horizons.outage',
    'consumer.commitInterval',
    'consumer.slowTime',
  ],
  // The planner chooses a window if none is set, so the effective window is absent only if keys do not expire by age.
  ['inbox.window', 'memory.expiresKeys', 'inbox.rowRetention', 'inbox.countLimit'],
  ['producer.brokerWindow', 'producer.brokerCountLimit'],
  ['keys.retention'],
  ['producer.upstreamHorizon', 'inbox.shortWindow.length'],
  ['outbox.restartTime', 'outbox.claimEnds', 'outbox.outage'],
];

/** What ends a memory beside the age of its keys. */
const ends = [
  'inbox.rowRetention',
  'inbox.countLimit',
  'memory.generations',
  'inbox.sizeLimit',
  'memory.leastKept',
  'producer.keyLifetime',
];

function without(inputs: Inputs, names: readonly string[]): Inputs {
  // A loop copies hundreds of keys faster than a spread.
  const copy: Record<string, number> = {};
  for (const name of Object.keys(inputs)) copy[name] = inputs[name] ?? Number.NaN;
  for (const name of names) copy[name] = Number.NaN;
  return copy;
}

/** Complete inputs without some of the horizons and memories, each combination of them as often as asked for. */
export function everyAbsence(seed: number, times: number): readonly Inputs[] {
  const combinations = alternatives.reduce<readonly (readonly string[])[]>(
    (sofar, names) => [...sofar, ...sofar.map((others) => [...others, ...names])],
    [[]],
  );
  const complete = fc.sample(completeInputs(), { seed, numRuns: times * combinations.length });
  // One of the ends of a memory at a time, or the shortest of many would hide the others.
  return complete.map((inputs, at) => {
    const kept = at % (ends.length + 1);
    const others = ends.filter((_, end) => end !== kept);
    return without(inputs, [...others, ...(combinations[at % combinations.length] ?? [])]);
  });
}

/** One input in six absent, and some horizons and memories as a whole. */
const withoutAlternatives = (): fc.Arbitrary<Inputs> =>
  fc.tuple(record(6), fc.subarray([...alternatives])).map(([inputs, groups]) => without(inputs, groups.flat()));

/** One input in six absent, and durations of one size: many are equal, or between another one and its double. */
const withCloseDurations = (): fc.Arbitrary<Inputs> => record(6, [60, 90, 100]);

/** Durations as short as one database statement. */
const withTinyDurations = (): fc.Arbitrary<Inputs> => record(2, [2 ** -16, 2 ** -12, 2 ** -8]);

/** Inputs with one such end, or none: the shortest of many would hide the others. */
const withOneEnd = (inputs: fc.Arbitrary<Inputs>): fc.Arbitrary<Inputs> =>
  fc.tuple(inputs, fc.constantFrom(undefined, ...ends)).map(([complete, kept]) =>
    without(
      complete,
      ends.filter((end) => end !== kept),
    ),
  );

/** A memory that holds a part of what the window needs and evicts at random, and a replay that reaches beyond both. */
const withTightMemory = (): fc.Arbitrary<Inputs> =>
  fc
    .tuple(completeInputs(), fc.constantFrom(0.3, 0.6, 0.9), fc.constantFrom(0.95, 1.5, 3))
    .map(([inputs, part, times]) => {
      const of = (name: string): number => inputs[name] ?? Number.NaN;
      const needed = of('workload.throughput') * of('workload.handlers') * of('inbox.rowSize') * of('inbox.window');
      return {
        ...without(inputs, [...ends, 'inbox.refusingPartition']),
        'memory.leastKept': 0,
        'inbox.availableMemory': part * needed,
        'horizons.replay': times * of('inbox.window'),
      };
    });

/** Generations that take turns, and a replay that ends where some keys are gone and others are not. */
const withinATurn = (): fc.Arbitrary<Inputs> =>
  fc
    .tuple(completeInputs(), fc.constantFrom(0.2, 0.7), fc.constantFrom(1, Number.NaN))
    .map(([inputs, part, expires]) => {
      const turns = inputs['memory.generations'] ?? Number.NaN;
      const period = inputs['inbox.generationPeriod'] ?? Number.NaN;
      return {
        ...without(inputs, [...ends, 'inbox.refusingPartition']),
        'memory.expiresKeys': expires,
        'inbox.window': (turns - 1 + part / 2) * period,
        'memory.generations': turns,
        'horizons.replay': (turns - 1 + part) * period,
      };
    });

/** A sender that forgets its keys before the provider does, and no way known in which a delivery comes late. */
const withForgetfulSender = (): fc.Arbitrary<Inputs> =>
  fc
    .tuple(completeInputs(), fc.constantFrom(2 ** -16, 60), fc.constantFrom(...alternatives))
    .map(([inputs, lifetime, absent]) => ({
      ...without(inputs, [...(alternatives[1] ?? []), ...absent]),
      'producer.keyLifetime': lifetime,
      'keys.retention': 3600,
    }));

/** A relay whose delay is a single duration, so that it can equal the window or be the shortest delay. */
const withPollingRelay = (): fc.Arbitrary<Inputs> =>
  record(Infinity, [60, 90, 100]).map((inputs) =>
    without(inputs, [...ends, 'inbox.refusingPartition', 'outbox.flushInterval', 'outbox.claimEnds', 'outbox.outage']),
  );

/** Runs that are retried to the limit, claims without a stated expiry, and no longer delay that would hide theirs. */
const withRetries = (): fc.Arbitrary<Inputs> =>
  fc
    .tuple(fc.oneof(record(12), record(12, [10, 20, 45, 60, 100])), fc.subarray([...hidingRetries]))
    .map(([inputs, groups]) => without(inputs, ['run.keepsProgress', 'inbox.claim.expiry', ...groups.flat()]));

const hidingRetries: readonly (readonly string[])[] = [
  ['horizons.redelivery', 'run.blocksLog'],
  ['error.blocksLog'],
  ['source.retention', 'source.retentionCount', 'source.retentionBytes'],
  ['inbox.claim.held', 'retry.limit'],
  ['horizons.outage'],
];

/** The same with some inputs absent (NaN): one in six, every other one, or also all of a horizon or a memory. */
export const partialInputs = (): fc.Arbitrary<Inputs> =>
  fc.oneof(
    record(6),
    record(2),
    withoutAlternatives(),
    withCloseDurations(),
    withOneEnd(completeInputs()),
    withOneEnd(record(6)),
    withOneEnd(withCloseDurations()),
    withTinyDurations(),
    withTightMemory(),
    withForgetfulSender(),
    withinATurn(),
    withPollingRelay(),
    withRetries(),
  );

/** Tables without cleanup, delays on both sides of the year for which they are sized, and claims of a library. */
export const withOverrides = (): fc.Arbitrary<Inputs> =>
  fc
    .tuple(
      fc.oneof(partialInputs(), withOneEnd(record(6, [60, 2e7, 5e7, 1e9]))),
      fc.subarray(overrides, { minLength: 1 }),
    )
    .map(([inputs, names]) => ({ ...inputs, ...Object.fromEntries(names.map((name) => [name, 1])) }));

/** Every metric and step of the sheet at these inputs. */
export const evaluated = (inputs: Inputs): Inputs => evaluatedBy(statedSheet, inputs);

export function evaluatedBy({ inputs: names, figures, evaluate }: Sheet, inputs: Inputs): Inputs {
  const values = new Float64Array(figures.length);
  evaluate(
    names.map((name) => inputs[name] ?? Number.NaN),
    values,
  );
  return Object.fromEntries(figures.map(({ id }, at) => [id, values[at] ?? Number.NaN]));
}

/** Whether two numbers are the same but for rounding. Absent is the same as absent only, endless as endless only. */
export function agree(one: number, other: number, tolerance = 1e-9): boolean {
  if (one === other) return true;
  if (!Number.isFinite(one) || !Number.isFinite(other)) return Number.isNaN(one) && Number.isNaN(other);
  return Math.abs(one - other) <= tolerance * Math.max(Math.abs(one), Math.abs(other));
}

/** The figures of a sheet that a derivation lacks or disagrees with. It has steps of its own. */
export function listDifferences(sheet: Sheet, inputs: Inputs, derived: Inputs): readonly string[] {
  const values = evaluatedBy(sheet, inputs);
  return sheet.figures.flatMap(({ id, isStep }) => {
    const value = values[id] ?? Number.NaN;
    return isStep || (derived[id] !== undefined && agree(value, derived[id]))
      ? []
      : `${id} is ${value}, derived ${derived[id]}`;
  });
}
