import * as fc from 'fast-check';
import { commonFigures } from '../../../src/model/evaluation/common-figures.ts';
import { sheetWith } from '../../../src/model/evaluation/sheet.ts';
import type { Sheet, SheetFigure } from '../../../src/model/formula/compile.ts';
import { postgres } from '../../../src/model/stores/postgres.ts';
import {
  completeInputs,
  everyAbsence,
  type Inputs,
  partialInputs,
  sampleInputs,
  statedSheet,
  unitOfInput,
  withOverrides,
} from '../random-inputs.ts';
import { derive, deriveWith } from '../second-derivation.ts';
import { findDerivation } from '../stores/derivations/index.ts';
import { layoutValueOf } from '../stores/random-layouts.ts';
import { withoutSteps } from '../without-steps.ts';
import { commonEquivalences } from './common-equivalences.ts';
import { testMutants } from './judge.ts';

const withOnePartition = completeInputs().map((inputs): Inputs => ({
  ...inputs,
  'source.partitions': 1,
  'consumer.unacked': Number.NaN,
}));

const withEmptyDedupTable = completeInputs().map((inputs): Inputs => ({
  ...inputs,
  'producer.upstreamShare': 0,
  'narrowCheck.checksAll': Number.NaN,
  'shortTable.ttlLag': Number.NaN,
}));

const fullBuffer: Inputs = {
  'consumer.handlers': 1,
  'consumer.slowShare': Number.NaN,
  'lease.beginsAtHandler': 0,
  'source.deliveries': 5,
};

/** Values at a limit or next to it, which independent draws rarely give. */
const corners: readonly Inputs[] = [
  { 'workload.throughput': 64, 'consumer.drainRate': 64 },
  { 'inbox.claim.held': 25, 'inbox.claim.expiry': Number.NaN, 'lease.waits': 10 },
  // The last buffered message is done at its timeout: exactly, and but for a rounding error.
  { ...fullBuffer, 'consumer.buffer': 4, 'consumer.workTime': 2, 'lease.inBuffer': 8 },
  { ...fullBuffer, 'consumer.buffer': 3, 'consumer.workTime': 0.1, 'lease.inBuffer': 0.3, 'lease.refusesLate': 1 },
  // Keys expire after the chosen window, before their generation is dropped, and no other limit hides the difference.
  {
    'memory.windowSaid': Number.NaN,
    'memory.generations': 2,
    'inbox.generationPeriod': 1e9,
    'inbox.lateness': 60,
    'inbox.rowRetention': Number.NaN,
    'inbox.countLimit': Number.NaN,
    'inbox.sizeLimit': Number.NaN,
    'inbox.availableMemory': Number.NaN,
  },
  // A backlog that never drains leaves the chosen window to each other delay in turn.
  ...[
    'horizons.producerRetry',
    'producer.upstreamHorizon',
    'outbox.outage',
    'horizons.redelivery',
    'horizons.replay',
    'horizons.deadLetter',
    'source.segmentTime',
    'deadLetter.longestRetention',
  ].flatMap((delay) =>
    [1, Number.NaN].map((followsRetries) => ({
      'memory.windowSaid': Number.NaN,
      'workload.throughput': 64,
      'consumer.drainRate': 64,
      'consumer.commitInterval': Number.NaN,
      'consumer.commitEvery': Number.NaN,
      'memory.hasTtl': Number.NaN,
      'sender.drops': Number.NaN,
      'horizons.maximumAge': Number.NaN,
      'horizons.outage': 60,
      'deadLetter.followsRetries': followsRetries,
      [delay]: 1e11,
    })),
  ),
  // Endless redelivery leaves it to a long outage.
  {
    'memory.windowSaid': Number.NaN,
    'memory.hasTtl': Number.NaN,
    'sender.drops': Number.NaN,
    'horizons.redelivery': Infinity,
    'horizons.outage': 1e11,
  },
  // One handler whose acknowledgements lag, so that the mean of a crash is not below its worst case.
  {
    'workload.throughput': 10,
    'consumer.instances': 1,
    'consumer.atWork': Number.NaN,
    'consumer.crashRate': 2,
    'consumer.unacked': Number.NaN,
    'consumer.acknowledgeInterval': Number.NaN,
    'consumer.settledTogether': Number.NaN,
    'consumer.settledAfter': 1,
    'crash.mostRunning': 1,
    'inbox.messagesPerTransaction': 1,
    'crash.repeatedShare': 1,
    'source.deliveries': 5,
  },
  // A timeout that is renewed without end, on a queue without limits.
  {
    'lease.lastWait': Infinity,
    'lease.waits': Number.NaN,
    'source.retention': Number.NaN,
    'source.retentionCount': Number.NaN,
    'source.retentionBytes': Number.NaN,
  },
  // A backlog that the handlers cannot drain in a day.
  {
    ...fullBuffer,
    'workload.throughput': 0.001,
    'consumer.buffer': 20,
    'consumer.workTime': 10,
    'consumer.atWork': 1,
    'consumer.drainRate': Number.NaN,
    'consumer.receivesWhole': 0,
    'lease.inBuffer': 60,
    'horizons.outage': 1e8,
    'sender.drops': Number.NaN,
  },
];

const samples = [
  ...fc
    .sample(completeInputs(), { seed: 6, numRuns: 5 })
    .flatMap((inputs) => corners.map((corner) => ({ ...inputs, ...corner }))),
  ...fc.sample(withEmptyDedupTable, { seed: 5, numRuns: 3 }),
  ...everyAbsence(1, 3),
  ...fc.sample(withOnePartition, { seed: 4, numRuns: 10 }),
  ...fc.sample(partialInputs(), { seed: 2, numRuns: 2000 }),
  ...fc.sample(withOverrides(), { seed: 7, numRuns: 1000 }),
];

/** Only a stated row size is known without partitions, which the formulas of the dedup table guard against. */
const basisOf = (key: string) => (key === 'shortTable' ? 'stated' : 'model');

const stated = withoutSteps(statedSheet);
const modelled = withoutSteps(sheetWith(({ key }) => [postgres, basisOf(key)]));

// Many designs share a formula. The first stands for all, and second-derivation.test.ts compares each of them.
const listShared = ({ figures }: Pick<Sheet, 'figures'>): readonly SheetFigure[] =>
  figures
    .filter(({ id }) => id in commonFigures || id.startsWith('design.'))
    .filter((figure, _, all) => all.find(({ expression }) => expression === figure.expression) === figure);

/** Without a store model, all tables have the same row size and no WAL or cache misses, which would hide a wrong table. */
const needsModel = ({ id }: SheetFigure): boolean =>
  /^(?:position|narrowCheck)\.bytesPer|^design\..*\.(?:(?!writes)\w+PerSecond|pagesPerInsert|throughput)/.test(id);

const isOfOutbox = (name: string): boolean => name.startsWith('consumerOutbox.');

testMutants(
  [
    {
      name: 'common',
      sheet: stated,
      mutated: listShared(stated).filter((figure) => !needsModel(figure)),
      unitOfInput,
      samples,
      derive,
    },
    {
      name: 'common, on PostgreSQL',
      sheet: modelled,
      // Only this sheet has the consumer's outbox.
      mutated: listShared(modelled).filter((figure) => needsModel(figure) || figure.reads.some(isOfOutbox)),
      unitOfInput,
      samples: sampleInputs(modelled.inputs, 100, layoutValueOf),
      derive: (inputs) =>
        deriveWith(inputs, (key, role) => ({ basis: basisOf(key), model: findDerivation('postgres', role) })),
    },
  ],
  commonEquivalences,
);
