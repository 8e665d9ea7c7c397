import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { unaryVocabulary } from '../../src/model/formula/vocabulary.ts';
import {
  agree,
  completeInputs,
  evaluated,
  type Inputs,
  partialInputs,
  statedSheet,
  withOverrides,
} from './random-inputs.ts';
import { derive } from './second-derivation.ts';

const ids = statedSheet.figures.flatMap(({ id, isStep }) => (isStep ? [] : id));

const at = (figures: Inputs, id: string): number => figures[id] ?? Number.NaN;

const differing = (inputs: Inputs): readonly string[] => {
  const [ours, theirs] = [derive(inputs), evaluated(inputs)];
  return ids.filter((id) => !agree(at(theirs, id), at(ours, id)));
};

describe('the formulas and their independent second derivation', () => {
  test('have the same metrics', () => {
    // The sheet omits table metrics that nothing reads, and loads that need a store model. The lists below pin those it has.
    const optional =
      /^\w+Table\.|^outbox\.(?:itemSize|shortfallBytes|throughput)|^design\..*\.(?:(?!writes)\w+PerSecond|pagesPerInsert)$/;
    const derived = Object.keys(derive({})).filter((id) => ids.includes(id) || !optional.test(id));
    expect(derived.toSorted()).toEqual(ids.toSorted());
  });

  test('agree at any inputs, and on what is absent', () => {
    fc.assert(
      fc.property(fc.oneof(partialInputs(), completeInputs()), (inputs) => {
        expect(differing(inputs)).toEqual([]);
      }),
      // The same inputs each time: what differs once in ten thousand runs would fail somebody else's change.
      { numRuns: 500, seed: 1 },
    );
  });

  test('agree on tables without cleanup', () => {
    expect(fc.sample(withOverrides(), { seed: 1, numRuns: 200 }).flatMap(differing)).toEqual([]);
  });

  test('have no metric that the random inputs never produce', () => {
    const samples = [partialInputs(), withOverrides()]
      .flatMap((inputs) => fc.sample(inputs, { seed: 1, numRuns: 100 }))
      .map(derive);
    expect(ids.filter((id) => samples.every((figures) => Number.isNaN(figures[id])))).toEqual([]);
  });

  test('agree on the writes of the dedup table if a maximum delay is zero', () => {
    const inputs = {
      ...example,
      'producer.upstreamHorizon': 600,
      'producer.upstreamShare': 0.2,
      'outbox.restartTime': 0,
      'shortTable.deletesRows': 0,
      'shortTable.updatesPerRow': 0,
    };
    expect(evaluated(inputs)['narrowCheck.writesPerSecond']).toBe(derive(inputs)['narrowCheck.writesPerSecond']);
  });

  test('have no values without inputs, except the default window, measured constants and the zeros of designs', () => {
    const {
      'window.default': usual,
      'window.configured': configured,
      'window.requested': requested,
      ...others
    } = evaluated({});
    expect([usual, configured, requested]).toEqual([604_800, 604_800, 604_800]);
    const present = Object.entries(others).filter(([id, value]) => ids.includes(id) && !Number.isNaN(value));
    const measured = /^(?:(?:design\.\w+|inbox|\w+Table)\.throughput|overhead\.\w+)(?:Low|High)$|^load\.flushTime$/;
    expect(present.filter(([id, value]) => !measured.test(id) && (value !== 0 || !id.startsWith('design.')))).toEqual(
      [],
    );
  });
});

describe('the functions of the load formulas', () => {
  const { firstTouches, lambertW } = unaryVocabulary;

  test.each([0, 1e-300, 1e-9, 0.01, 0.5, 1, 3, 25, 160, 700])('lambertW inverts w × exp(w) at w = %d', (w) => {
    expect(agree(lambertW(w * Math.exp(w)), w, 1e-14)).toBe(true);
  });

  // A page with k keys has one first key, and k follows a Poisson distribution.
  test.each([0, 1e-20, 1e-9, 0.3, 1, 8, 40])('firstTouches is the sum over pages at %d keys per page', (mean) => {
    let [sum, pagesPerKey] = [0, Math.exp(-mean)];
    for (let keys = 1; keys < 200; keys++) {
      sum += pagesPerKey;
      pagesPerKey *= mean / (keys + 1);
    }
    expect(agree(firstTouches(mean), sum, 1e-14)).toBe(true);
  });

  test('an absent argument gives an absent result', () => {
    expect([firstTouches(Number.NaN), lambertW(Number.NaN)]).toEqual([Number.NaN, Number.NaN]);
  });
});

/** The profile of the worked example, with the defaults written out. */
const example: Inputs = {
  'workload.throughput': 2000,
  'workload.peakFactor': 1,
  'workload.handlers': 1,
  'producer.repeats': 0.0005,
  'producer.storedShare': 1,
  'producer.removesRetries': 0,
  'producer.upstreamRepeats': 0,
  'producer.upstreamShare': 1,
  'outbox.restartRate': 0,
  'outbox.batch': 100,
  'source.partitions': 24,
  'consumer.commitInterval': 5,
  'consumer.rebalanceRate': 20,
  'consumer.gracefulShare': 0,
  'commit.interval': 5,
  'rebalance.movedShare': 1,
  'rebalance.movedShareWorst': 1,
  'rebalance.gracefulReplay': 0,
  'inbox.rowSize': 120,
  'inbox.window': 604_800,
  'memory.windowSaid': 1,
  'memory.expiresKeys': 1,
  'plainTable.updatesPerRow': 0,
  'plainTable.deletesRows': 1,
  'partitionedTable.droppedPartition': 86_400,
  'partitionedTable.updatesPerRow': 0,
  'partitionedTable.deletesRows': 0,
  'inbox.spaceFactor': 1,
  'inbox.updatesPerRow': 0,
  'inbox.deletesRows': 1,
};
const dayWindow: Inputs = { ...example, 'inbox.window': 86_400 };
const dropped: Inputs = { ...example, 'inbox.deletesRows': 0, 'inbox.droppedPartition': 86_400 };

describe.each([
  ['sheet', evaluated],
  ['second derivation', derive],
])('the worked example in the %s', (_, figuresAt) => {
  test.each<[id: string, value: number, what: string, inputs: Inputs]>([
    ['traffic.perDay', 172_800_000, 'messages a day', example],
    ['duplicates.hop1', 86_400, 'hop-1 duplicates a day, at most', example],
    ['duplicates.producerRetry', 86_400, 'all of them producer retries', example],
    ['rebalance.replayMean', 5000, 'replayed by one rebalance, mean', example],
    ['rebalance.replayWorst', 10_000, 'replayed by one rebalance, worst', example],
    ['duplicates.hop2', 100_000, 'hop-2 duplicates a day, mean', example],
    ['duplicates.total', 186_400, 'duplicates a day', example],
    ['inbox.rows', 172_800_000, 'inbox rows at 24 h', dayWindow],
    ['inbox.rows', 1_209_600_000, 'inbox rows at 7 d', example],
    ['inbox.bytes', 20.736e9, 'inbox bytes at 24 h', dayWindow],
    ['inbox.bytes', 145.152e9, 'inbox bytes at 7 d', example],
    ['inbox.dayRows', 172_800_000, 'inbox rows at 24 h beside 7 d', example],
    ['inbox.dayBytes', 20.736e9, 'inbox bytes at 24 h beside 7 d', example],
    ['inbox.insertsPerSecond', 2000, 'extra inserts a second', example],
    ['inbox.deletesPerSecond', 2000, 'extra deletes a second', example],
    ['design.keyedInbox.writesPerSecond', 4000, 'extra inserts and deletes a second', example],
    ['inbox.deletesPerSecond', 0, 'deletes with daily partitions dropped', dropped],
    ['design.keyedInboxPartitioned.writesPerSecond', 2000, 'writes with daily partitions dropped', dropped],
    ['inbox.peakRows', 1_382_400_000, 'rows at peak with daily partitions', dropped],
    ['inbox.peakBytes', 165.888e9, 'bytes at peak with daily partitions', dropped],
    ['inbox.partitionedPeakRows', 1_382_400_000, 'rows at peak, were partitions dropped', example],
    ['inbox.partitionedPeakBytes', 165.888e9, 'bytes at peak, were partitions dropped', example],
    ['position.rows', 24, 'position rows', example],
    ['position.updatesPerSecond', 2000, 'position updates a second', example],
    ['position.batchedUpdatesPerSecond', 4.8, 'the same when each commit writes once a partition', example],
    ['design.atLeastOnce.hop2Left', 100_000, 'duplicates that the position removes', example],
    ['design.storedPosition.hop2Left', 0, 'duplicates of the delivery hop that a position leaves', example],
    ['design.storedPosition.hop1Left', 86_400, 'duplicates left for the producer side', example],
  ])('%s is %d: %s', (id, value, _what, inputs) => {
    expect(figuresAt(inputs)[id]).toBeCloseTo(value, 6);
  });

  test.each<[days: number, what: string, delays: Inputs]>([
    [7, 'no known delay', {}],
    [7, 'a replay of 1 h', { 'horizons.replay': 3600 }],
    [30, 'a replay of 30 d', { 'horizons.replay': 30 * 86_400 }],
    [31, 'a replay of 30 d and 1 s', { 'horizons.replay': 30 * 86_400 + 1 }],
    [
      7,
      'a backlog that never drains',
      { 'horizons.outage': 30 * 86_400, 'consumer.drainRate': 2000, 'consumer.commitInterval': Number.NaN },
    ],
  ])('the chosen window is %d d with %s', (days, _what, delays) => {
    const inputs = { ...dayWindow, 'memory.windowSaid': Number.NaN, ...delays };
    expect(figuresAt(inputs)['window.configured']).toBe(days * 86_400);
  });

  test('duplicates are 0.108 % of unique messages', () => {
    expect(figuresAt(example)['duplicates.shareOfUnique']).toBeCloseTo(0.00108, 5);
  });

  test('the required window, coverage and dedup table are absent if no maximum delay is set', () => {
    const figures = figuresAt(example);
    expect(figures['window.effective']).toBe(604_800);
    for (const id of ['window.required', 'window.coverage', 'window.escaping', 'narrowCheck.rows']) {
      expect(figures[id], id).toBeNaN();
    }
  });
});

/** The words of a text; `a.{b,c}` stands for `a.b a.c`. */
function words(text: string): readonly string[] {
  return text
    .trim()
    .split(/\s+/)
    .flatMap((word) => {
      const braces = /^(.*?)\{(.*?)\}(.*)$/.exec(word);
      if (braces === null) return [word];
      const [, before = '', choices = '', after = ''] = braces;
      return choices.split(',').flatMap((choice) => words(before + choice + after));
    });
}

/** Twice the throughput, twice the number: while causes that do not follow the throughput are absent. */
const linear = words(`
  {plain,partitioned,expiring,calls,claims}Table.{maxBytes,updatesPerSecond,deletesPerSecond,writesPerSecond,growthPerSecond}
  {inbox,plainTable,partitionedTable,expiringTable,claimsTable}.shortfallBytes
  {partitioned,expiring,calls,claims}Table.bytes claim.takenOverPerDay
  design.claim.{hop1Left,rows,bytes,writesPerSecond} design.outboxAlone.{hop1Left,hop2Left,rows,bytes,writesPerSecond}
  {plain,calls,claims}Table.{peakRows,peakBytes} {inbox,outbox}.{bytesBeforeCleanup,writesPerSecond}
  outbox.{peakRows,backlogRows,growthPerSecond} offsetsTable.writesPerSecond shortTable.{sizedRows,updatesPerSecond}
  traffic.{perSecond,peakPerSecond,perDay} rebalance.{replayMean,replayWorst}
  duplicates.{producerRetry,producerRetryWorst,upstreamResend,upstreamResendWorst,rebalance,rebalanceWorst}
  duplicates.{leaseExpiry,leaseExpiryWorst,hop1,hop2,total,worst} loss.atMostOnce
  inbox.{rows,bytes,dayRows,dayBytes,insertsPerSecond,peakInsertsPerSecond,deletesPerSecond,peakRows,peakBytes}
  inbox.{partitionedPeakRows,partitionedPeakBytes,growthPerSecond,deadRows,straddlingDuplicates}
  position.{updatesPerSecond,deadRows,busyShare} comparison.{rowsRatio,bytesRatio}
  narrowCheck.{rows,bytes,peakRows,peakBytes,insertsPerSecond,deletesPerSecond,writesPerSecond}
  cleanup.{rowsPerRun,utilisation,insertsPerDay,outageRows,outageBytes} {bloom,cuckoo}.{bytes,lostPerDay}
  {memory,broker}.bytes memory.rows broker.{ids,load} inbox.lostHandlings effect.rowsPerDay retention.lostByOutage
  window.escaping keys.escaping escape.{producerRetry,upstream,redelivery,outage,replay,deadLetter} outage.unsettled
  inbox.{updatesPerSecond,plainBytes,expiringPeakRows,expiringPeakBytes} narrowCheck.{rowsPerMinute,bytesPerMinute}
  {inbox,outbox}.{maxRows,weekdayBytes} {plain,partitioned,expiring,calls,claims,short}Table.{maxRows,weekdayBytes}
  inbox.backlogRows {plain,partitioned,expiring,calls,claims}Table.backlogRows
  narrowCheck.{backlogRows,outageBytes} outage.inboxGrowth uniqueKey.{monthBytes,bytes} warehouse.monthBytes
  uniqueKey.{rows,totalBytes}
  inbox.{coveringRows,coveringBytes} narrowCheck.limit consumer.instanceRate lease.deadLetteredPerDay
  outbox.{backlog,restartBacklog,rows,bytes,peakBytes,insertsPerSecond,updatesPerSecond,deletesPerSecond}
  outbox.{deadRows,deadEntries,replayMean,replayWorst,copiedPerDay} duplicates.outboxRelayWorst
  outbox.cleanup.{rowsPerRun,rowsAfterRestart,utilisation} outage.atRisk observed.duplicatesPerDay
  design.atMostOnce.lost design.brokerDedup.{rows,bytes} design.reconcileBrokerDedup.bytes
  design.{atLeastOnce,brokerDedup,idempotentProducer}.{hop1Left,hop2Left}
  design.{reconcile,reconcileIdempotentProducer,reconcileBrokerDedup,externalIdempotencyKey}.{hop1Left,hop2Left}
  design.{brokerTransactions,storedPosition}.hop1Left
  design.{keyedInbox,keyedInboxPartitioned,keyedInboxExpiring}.{hop1Left,hop2Left,rows,bytes,writesPerSecond}
  design.keyedInbox{BrokerDedup,IdempotentProducer}.{hop1Left,hop2Left,rows,bytes,writesPerSecond}
  design.keyedInboxExpiring{BrokerDedup,IdempotentProducer}.{hop1Left,hop2Left,rows,bytes,writesPerSecond}
  design.{outboxKeyedInbox,externalKeyStoredResults}.{hop1Left,hop2Left,rows,bytes,writesPerSecond}
  design.{reconcileProviderKey,providerKeyIdempotentProducer}.{hop1Left,hop2Left,rows,bytes,writesPerSecond}
  design.providerKeyBrokerDedup.{hop1Left,hop2Left,rows,bytes,writesPerSecond}
  design.brokerTransactionsNarrow.{rows,bytes,writesPerSecond} shortTable.growthPerSecond
  design.{storedPosition,storedPositionNarrow,outboxStoredPosition}.writesPerSecond
  design.{storedPositionUnnumbered,outboxStoredPositionUnnumbered}.writesPerSecond design.reconcileBrokerDedup.rows
  design.storedPositionIdempotentProducer.{hop1Left,writesPerSecond} design.sinkPosition.hop1Left
`);

/** Twice the throughput, the same number. */
const unmoved = words(`
  {plain,partitioned,expiring,calls,claims,short}Table.{bytesPerRow,itemSize} outbox.{statedBytesPerRow,batchTime}
  run.{time,started,attemptTime,retries,ceiling} retry.{count,ceiling,delay} error.{repeated,repeatedWorst}
  lease.{held,heldAtMost} crash.inProgress claim.expiry design.claim.lost
  {plain,partitioned,expiring,offsets,short}Table.throughput{Low,High} inbox.throughput{Low,High}
  {inbox,outbox}.heldDays {plain,partitioned,expiring,calls,claims,short}Table.heldDays
  offsetsTable.{bytesPerRow,peakBytes,maxBytes,insertsPerSecond,deletesPerSecond,dueShare,pagesPerInsert}
  shortTable.{dueShare,droppedPartition} design.{storedPosition,storedPositionIdempotentProducer}.pagesPerInsert
  lease.{copies,atOnce,overlap,slack,roundsInTime,safePrefetch,repeatsIfVaried} consumer.{meanWorkTime,busyTime}
  crash.redeliveredAfter duplicates.{shareOfUnique,shareOfDeliveries} inbox.{bytesPerRow,bytesToday,impliedThroughput}
  measured.{bytesPerRow,indexBytesPerRow,rowSizeRatio} position.{rows,bytes,batchedUpdatesPerSecond,batchedBusyShare,ceiling}
  load.flushTime position.flushCeiling
  cleanup.{batchesPerRun,fullRunTime,ceilingBackToBack,ceiling,speedNeeded}
  cleanup.{left,leftShare,runRatio,stillToCome,lastRate} bloom.{bitsPerItem,hashFunctions,errorRate} cuckoo.errorRate
  outbox.{bytesPerRow,claimsABatch,copies,refusedSend} outbox.slot.{walPerSecond,held,timeToFull}
  outbox.cleanup.{batchesPerRun,fullRunTime,ceilingBackToBack,ceiling}
  horizon.{producerRetry,upstream,outbox,redelivery,outage,replay,deadLetter} outage.redeliveryDelay redelivery.oneTimeout
  assumed.{replay,deadLetter,redelivery} window.{advised,leastTtl}
  window.{default,configured,requested,effective,mean,required,coverage,shortfall,byGenerations} keys.{window,coverage} broker.{window,required}
  memory.{period,surest,longest,missedShare,replayWithin} effect.{dedupWindow,repeatedByLostAnswer} retention.{effective,longestOutage}
  overhead.{transactionTime,inboxLow,inboxHigh,offsetLow,offsetHigh} inbox.itemSize outbox.relayCapacity
  position.{rowsPerPartition,bytesPerPartition} narrowCheck.{window,bytesPerRow}
  narrowCheck.{relayDelay,transitDelay,leastWindow,required,safeWindow,otherWindow} uniqueKey.bytesPerRow
  inbox.{atRiskPerCrash,atRiskPerDay} claim.{atOnce,lastRetry} observed.{rowsStored,falsePositiveRatio}
  repeats.{perDay,acceptedPerDay,droppedPerDay} observed.{duplicateCount,shareOfUnique,shareOfDeliveries}
  design.{atLeastOnce,brokerDedup,idempotentProducer,brokerTransactions,brokerTransactionsNarrow}.lost
  design.{keyedInbox,keyedInboxPartitioned,keyedInboxExpiring,keyedInboxBrokerDedup}.lost
  design.{keyedInboxIdempotentProducer,keyedInboxExpiringBrokerDedup,keyedInboxExpiringIdempotentProducer}.lost
  design.{outboxKeyedInbox,storedPosition,storedPositionNarrow,outboxStoredPosition}.lost
  design.{externalIdempotencyKey,externalKeyStoredResults,naturalIdempotence,idempotentUpsert,uniqueRow,reconcile}.lost
  design.{reconcileIdempotentProducer,reconcileBrokerDedup,reconcileProviderKey}.lost
  design.{providerKeyIdempotentProducer,providerKeyBrokerDedup,outboxAlone}.lost
  design.{atMostOnce,brokerTransactions,storedPosition}.hop2Left design.storedPosition.{rows,bytes}
  design.{brokerTransactionsNarrow,storedPositionNarrow,outboxStoredPosition}.{hop1Left,hop2Left}
  design.{naturalIdempotence,idempotentUpsert,uniqueRow}.{hop1Left,hop2Left} narrowCheck.share
  design.storedPositionIdempotentProducer.{hop2Left,lost,rows,bytes} design.sinkPosition.{hop2Left,lost}
  design.{atMostOnce,atLeastOnce,naturalIdempotence,keyedInbox,keyedInboxPartitioned}.{throughputLow,throughputHigh}
  design.{keyedInboxBrokerDedup,keyedInboxIdempotentProducer,outboxKeyedInbox}.{throughputLow,throughputHigh}
  design.{storedPosition,storedPositionIdempotentProducer}.{throughputLow,throughputHigh}
  design.{storedPositionNarrow,outboxStoredPosition}.{throughputLow,throughputHigh}
  design.{storedPositionUnnumbered,outboxStoredPositionUnnumbered}.{hop1Left,hop2Left,lost,throughputLow,throughputHigh}
`);

/** Neither: a difference, a sum of both kinds, an inverse, a least number, or absent without the inputs taken away. */
const neither = words(`
  window.{uncleaned,withoutExpiry} shortTable.timeToFull inbox.surplusRows uniqueKey.limit
  warehouse.mergeBytes
  position.batchedCeiling outbox.{backlogPerHour,timeToFull} {plain,partitioned,expiring,calls,claims}Table.timeToFull
  duplicates.{lateRun,lateRunWorst,handlerError,handlerErrorWorst} error.failuresPerDay
  lease.{backlog,bufferTime} duplicates.fullBufferWorst claim.{interruptedPerDay,retriedPerDay,repeatedPerDay} design.claim.hop2Left
  cleanup.{backlog,drainTime,outageDrainTime,cycleTime} inbox.timeToFull
  design.{storedPositionNarrow,outboxStoredPosition}.{rows,bytes} outbox.{pollsPerSecond,commitsPerSecond} design.outboxAlone.commitsPerSecond
  design.{storedPositionUnnumbered,outboxStoredPositionUnnumbered}.{rows,bytes}
  duplicates.{outboxRelay,consumerCrash,consumerCrashWorst}
  rebalance.{replayWhileCatchingUp,replayWhileCatchingUpMean} outage.drainTime {window,broker}.countLimitRate broker.ceiling
  outage.recoveryTime {horizon,escape}.delayedResend sender.retryTime loss.{outage,notRetried}
  window.{byCount,bySize,byEviction} memory.{fits,evictsAfter,refusedShare} bloom.items escape.{outbox,replayMean}
  refused.{replayLeast,replayMost}
  consumer.{capacity,utilisation,peakUtilisation,handlersNeeded,backlogPerHour,peakBacklogPerHour} drain.rate
  lease.{firstLateShare,lateShare,leasesOfBuffer,bufferCopies,bufferCopiesLeast,bufferRepeats}
  duplicates.{bufferExpiry,ceiling} outage.bufferRepeats crash.{running,redelivered,redeliveredWorst,unsettled,duplicates,duplicatesWorst}
  commit.{every,counted,countFrom,fetched,ofBacklog,ofUsualFetch,ofFetch} rebalance.{otherRate,abruptRate}
`);

/** What brings in numbers that do not follow the throughput: counted commits, crashes, limits by count or bytes, capacities. */
const apart: Inputs = Object.fromEntries(
  words(
    `consumer.{commitEvery,commitBytes,crashRate,noCrashes,drainRate,atWork,buffer} commit.{count,fetch,ofInvocation} producer.connectionCuts
     run.{lateShare,lateShareWorst} consumer.errorRate outbox.restartRate producer.{brokerCountLimit,ceiling,batchedCeiling}
     inbox.{countLimit,sizeLimit,availableMemory,bloom.bytes,refusingPartition} effect.dedupBlocks source.{retentionCount,retentionBytes}`,
  ).map((name) => [name, Number.NaN]),
);

/** The ids whose number became less than it was. */
const shrunk = (before: Inputs, after: Inputs, watched: readonly string[]): readonly string[] =>
  watched.filter((id) => at(after, id) < at(before, id));

describe('the formulas when an input changes', () => {
  test('classify every metric once: linear in the throughput, independent of it, or neither', () => {
    expect([...linear, ...unmoved, ...neither].toSorted()).toEqual(ids.toSorted());
  });

  test('double the linear metrics when the throughput doubles, and leave the independent ones unchanged', () => {
    fc.assert(
      fc.property(completeInputs(), (complete) => {
        const inputs = { ...complete, ...apart };
        const once = evaluated(inputs);
        const twice = evaluated({
          ...inputs,
          'workload.throughput': 2 * (inputs['workload.throughput'] ?? Number.NaN),
        });
        expect(linear.filter((id) => Number.isNaN(at(once, id)))).toEqual([]);
        expect(linear.filter((id) => !agree(at(twice, id), 2 * at(once, id)))).toEqual([]);
        expect(unmoved.filter((id) => !agree(at(twice, id), at(once, id)))).toEqual([]);
      }),
    );
  });

  test('double the repeats of overruns and errors with the throughput, if no handlers limit them', () => {
    const watched = words('duplicates.{lateRun,handlerError}{,Worst} error.failuresPerDay');
    const unlimited = Object.fromEntries(
      words('consumer.atWork source.{partitions,retentionCount,retentionBytes}').map((name) => [name, Number.NaN]),
    );
    fc.assert(
      fc.property(completeInputs(), (complete) => {
        const inputs = { ...complete, ...unlimited };
        const once = evaluated(inputs);
        const twice = evaluated({ ...inputs, 'workload.throughput': 2 * at(inputs, 'workload.throughput') });
        expect(watched.filter((id) => Number.isNaN(at(once, id)))).toEqual([]);
        expect(watched.filter((id) => !agree(at(twice, id), 2 * at(once, id)))).toEqual([]);
      }),
    );
  });

  test('never give fewer duplicates at a higher retry rate', () => {
    const watched = words(
      'duplicates.producerRetry duplicates.producerRetryWorst duplicates.hop1 duplicates.total duplicates.worst duplicates.shareOfUnique design.atLeastOnce.hop1Left design.brokerDedup.hop1Left design.keyedInbox.hop1Left design.storedPosition.hop1Left',
    );
    fc.assert(
      fc.property(completeInputs(), fc.double({ min: 0, max: 1, noNaN: true }), (inputs, step) => {
        const rate = inputs['producer.repeats'] ?? Number.NaN;
        const after = evaluated({ ...inputs, 'producer.repeats': rate + step });
        expect(shrunk(evaluated(inputs), after, watched)).toEqual([]);
      }),
    );
  });

  test('never give fewer rows or more missed duplicates with a longer window', () => {
    // But for a full memory that evicts: a longer window fills it.
    const roomy: Inputs = { 'memory.leastKept': Number.NaN };
    const more = words(
      'inbox.rows inbox.bytes inbox.peakRows inbox.peakBytes inbox.partitionedPeakRows window.effective window.coverage design.keyedInbox.rows design.keyedInboxPartitioned.rows comparison.rowsRatio',
    );
    const less = words('window.escaping escape.replay design.keyedInbox.hop1Left design.keyedInbox.hop2Left');
    fc.assert(
      fc.property(partialInputs(), fc.double({ min: 1, max: 1000, noNaN: true }), (any, times) => {
        const inputs = { ...any, ...roomy };
        const before = evaluated(inputs);
        const after = evaluated({ ...inputs, 'inbox.window': (inputs['inbox.window'] ?? Number.NaN) * times });
        expect(shrunk(before, after, more)).toEqual([]);
        expect(shrunk(after, before, less)).toEqual([]);
      }),
    );
  });
});
