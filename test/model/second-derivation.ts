import {
  atLeastZero,
  atMost,
  DAY,
  firstGiven,
  type Inputs,
  longestOf,
  onlyWith,
  read,
  roundedDown,
  roundedUp,
  shortestOf,
  sumOf,
} from './absence.ts';
import { handlersOfLog, retriesOf } from './delivery/retries-derivation.ts';
import { busyOf, commitsOf, crashesOf, holdsOf, leasesOf } from './delivery/second-derivation.ts';
import { givesUpAfter, lossesOf } from './delivery/loss-derivation.ts';
import { memoriesOf, retentionOf } from './tables/retention-derivation.ts';
import { addTables, idIn, type SizingOf } from './tables/derived-tables.ts';

/**
 * The arithmetic of the planner once more, in plain statements, written from the model's description and the notes of
 * the figures, not from the expressions of the sheet. Tests hold the two against each other. Comments say
 * how the words were read where they leave a choice.
 * NaN stands for absent, in the inputs and in the result.
 */
export const derive = (inputs: Inputs): Inputs =>
  deriveWith(inputs, (key) => ({ basis: key === 'consumerOutbox' ? 'inbox' : 'stated' }));

/** The same for any store and basis of the row size. */
export function deriveWith(inputs: Inputs, sizingOf: SizingOf): Inputs {
  const traffic = trafficOf(inputs);
  const relay = relayOf(inputs, traffic);
  const busy = busyOf(inputs);
  const retries = retriesOf(inputs, busy['consumer.meanWorkTime'], retentionOf(inputs, traffic)['retention.effective']);
  const horizons = horizonsOf(inputs, traffic, busy['drain.rate'], retries['retry.delay']);
  const runnable = retries['duplicates.ceiling'];
  const leases = leasesOf(inputs, busy, horizons['outage.redeliveryDelay'], runnable);
  const crashes = crashesOf(inputs, busy, runnable);
  const commits = commitsOf(inputs, busy, runnable);
  const duplicates = duplicatesOf(inputs, traffic, { ...leases, ...crashes, ...commits, ...retries }, relay);
  const inbox = inboxOf(inputs, traffic, horizons['window.requested']);
  const figures: Record<string, number> = {};
  const add = (...sections: readonly Inputs[]): void => {
    for (const section of sections) for (const id of Object.keys(section)) figures[id] = read(section, id);
  };
  add(traffic, relay, busy, leases, crashes, commits, duplicates, horizons, inbox, overheadOf(inputs));
  add(retries, flushesOf(inputs), atRiskOf(inputs));
  add(outboxOf(inputs, traffic));
  const timeout = read(inputs, 'lease.hasOnlyTimeouts') * read(inputs, 'lease.lastWait');
  add({
    'redelivery.oneTimeout':
      leases['lease.held'] > read(inputs, 'lease.firstInterval') ? horizons['horizon.redelivery'] : timeout,
  });
  add({ 'measured.indexBytesPerRow': read(inputs, 'inbox.measured.indexBytes') / read(inputs, 'inbox.measured.rows') });
  add({ 'measured.bytesPerRow': read(inputs, 'inbox.measured.bytes') / read(inputs, 'inbox.measured.rows') });
  add(positionOf(inputs, traffic, inbox, commits, horizons));
  addTables(figures, inputs, sizingOf);
  add(memoriesOf(inputs, figures), lossesOf(inputs, figures));
  add(
    repeatsOf(inputs, figures),
    sizesOf(inputs, figures),
    slotOf(inputs, figures),
    straddlingOf(inputs, duplicates, horizons),
    cleanupOf(inputs, inbox, figures),
    runsOf(inputs, inbox, figures),
    observedOf(inputs, traffic),
    coveringOf(
      inputs,
      figures,
      horizons['window.requested'],
      longestOf(horizons['window.required'], read(inputs, 'replay.withoutEnd')),
    ),
    designsOf(inputs, duplicates, horizons, figures),
  );
  if ('consumerOutbox.rows' in figures) add(withConsumerOutbox(figures));
  add(uniqueKeyOf(inputs, figures));
  add(warehouseOf(inputs, figures));
  return figures;
}

/**
 * Never, when nothing is gained on the backlog. The sections do not say what holds with no backlog and
 * no gain; there is nothing to wait for then, and no time.
 */
function timeToDrain(backlog: number, gain: number): number {
  if (Number.isNaN(backlog) || Number.isNaN(gain)) return Number.NaN;
  if (gain > 0) return backlog / gain;
  return backlog > 0 ? Number.POSITIVE_INFINITY : Number.NaN;
}

function trafficOf(inputs: Inputs) {
  const rate = read(inputs, 'workload.throughput');
  return {
    'traffic.perSecond': rate,
    'traffic.peakPerSecond': rate * read(inputs, 'workload.peakFactor'),
    'traffic.perDay': rate * DAY,
  };
}

type Traffic = ReturnType<typeof trafficOf>;

/**
 * The publish hop and the sums. "Worst figures use the peak rate". A cut connection sends again what was in
 * flight, at any rate. A buffer that is full for good is a day at its worst.
 */
function duplicatesOf(inputs: Inputs, traffic: Traffic, delivery: Inputs, relay: ReturnType<typeof relayOf>) {
  const perDay = traffic['traffic.perDay'];
  const peakPerDay = traffic['traffic.peakPerSecond'] * DAY;
  const guarded = 1 - read(inputs, 'producer.removesRetries');
  const retried = read(inputs, 'producer.repeats');
  const cut = atMost(read(inputs, 'producer.connectionCuts') * read(inputs, 'producer.inFlight'), perDay);
  const resent = read(inputs, 'producer.upstreamRepeats');
  const restarts = read(inputs, 'outbox.restartRate');

  const causes = {
    'duplicates.producerRetry': guarded * read(inputs, 'producer.storedShare') * sumOf(retried * perDay, cut),
    'duplicates.upstreamResend': resent * perDay,
    'duplicates.outboxRelay': atMost(restarts * relay['outbox.replayMean'], perDay),
  };
  const worst = {
    'duplicates.producerRetryWorst': guarded * sumOf(retried * peakPerDay, cut),
    'duplicates.upstreamResendWorst': resent * peakPerDay,
    'duplicates.outboxRelayWorst': sumOf(
      atMost(restarts * relay['outbox.replayWorst'], perDay),
      relay['outbox.copiedPerDay'] * read(inputs, 'workload.peakFactor'),
    ),
  };
  const hop1 = sumOf(...Object.values(causes));
  const runnable = (...counts: number[]): number => atMost(sumOf(...counts), read(delivery, 'duplicates.ceiling'));
  // A failed message is lost once, however often it would have been retried.
  const lost = sumOf(
    runnable(
      ...['rebalance', 'consumerCrash', 'leaseExpiry', 'lateRun'].map((id) => read(delivery, `duplicates.${id}`)),
    ),
    read(inputs, 'loss.countsErrors') === 1 ? read(inputs, 'consumer.errorRate') * perDay : Number.NaN,
  );
  const hop2 = runnable(
    read(delivery, 'duplicates.rebalance'),
    read(delivery, 'duplicates.consumerCrash'),
    read(delivery, 'duplicates.leaseExpiry'),
    read(delivery, 'duplicates.lateRun'),
    read(delivery, 'duplicates.handlerError'),
  );
  const all = sumOf(hop1, hop2);
  return {
    ...causes,
    ...worst,
    'duplicates.hop1': hop1,
    'duplicates.hop2': hop2,
    'duplicates.total': all,
    'duplicates.worst': sumOf(
      ...Object.values(worst),
      runnable(
        read(delivery, 'duplicates.rebalanceWorst'),
        read(delivery, 'duplicates.consumerCrashWorst'),
        read(delivery, 'duplicates.leaseExpiryWorst'),
        read(delivery, 'duplicates.fullBufferWorst'),
        read(delivery, 'duplicates.lateRunWorst'),
        read(delivery, 'duplicates.handlerErrorWorst'),
      ),
    ),
    'duplicates.shareOfUnique': all / perDay,
    'duplicates.shareOfDeliveries': all / (perDay + all),
    'loss.atMostOnce': lost > perDay ? perDay : lost,
  };
}

type Duplicates = ReturnType<typeof duplicatesOf>;

/** A maximum age with no retry time beside it is an upper bound of the retry time, so it counts alone. */
function horizonsOf(inputs: Inputs, traffic: Traffic, drainRate: number, retriedFor: number) {
  const rate = traffic['traffic.perSecond'];
  const outage = read(inputs, 'horizons.outage');
  const drain = timeToDrain(outage * rate, drainRate - rate);
  const producerRetry = shortestOf(
    firstGiven(
      read(inputs, 'horizons.producerRetry'),
      read(inputs, 'horizons.retryTotal'),
      read(inputs, 'horizons.backoffTotal'),
    ),
    read(inputs, 'horizons.maximumAge'),
  );
  const givesUp = givesUpAfter(inputs, producerRetry);
  /** Nothing comes after the sender's last retry. A longer outage is reported as it is, and needs no window. */
  const whileRetried = (delay: number): number => (outage <= givesUp && delay > givesUp ? givesUp : delay);
  // The longer of what is stated and what follows, where the latter counts at all.
  const lastDelivery = longestOf(
    read(inputs, 'horizons.redelivery'),
    retriedFor,
    read(inputs, 'redelivery.follows') *
      firstGiven(
        lastWorkOf(inputs, retentionOf(inputs, traffic)['retention.effective']),
        read(inputs, 'consumer.pollInterval'),
      ),
  );
  const horizons = {
    'horizon.producerRetry': producerRetry,
    'horizon.upstream': read(inputs, 'producer.upstreamHorizon'),
    'horizon.outbox': republishedAfter(inputs),
    'horizon.redelivery': lastDelivery,
    // A log begins with what was not committed. With no drain rate the outage alone counts; with no outage there is nothing to drain.
    'horizon.outage':
      outage === 0
        ? 0
        : whileRetried(
            firstGiven(
              outage + read(inputs, 'consumer.commitInterval'),
              outage + (read(inputs, 'source.partitions') * read(inputs, 'consumer.commitEvery')) / rate,
              Number.isNaN(outage) ? Number.NaN : sumOf(outage, drain),
            ),
          ),
    'horizon.replay': firstGiven(read(inputs, 'horizons.replay'), read(inputs, 'replay.reach')),
    'horizon.deadLetter': longestOf(
      read(inputs, 'horizons.deadLetter'),
      firstGiven(read(inputs, 'deadLetter.before'), lastDelivery, 0) + read(inputs, 'deadLetter.kept'),
    ),
  };
  const lag = Number.isFinite(drain) ? outage + drain : outage;
  // The resend is published just as the outage begins, and is read last.
  const resend = longestOf(horizons['horizon.producerRetry'], horizons['horizon.upstream'], horizons['horizon.outbox']);
  const redelivered = outage > givesUp ? Number.NaN : horizons['horizon.outage'];
  const waits = read(inputs, 'memory.hasTtl') === 1 && resend > 0 && redelivered > 0;
  const delayed = waits ? resend + lag : Number.NaN;
  const delays = [delayed, ...Object.values({ ...horizons, 'horizon.outage': redelivered })];
  const required = longestOf(...delays);
  const retryDays = roundedDown(horizons['horizon.redelivery'] / DAY);
  const assumed = {
    'assumed.replay': DAY * roundedUp((read(inputs, 'source.segmentTime') + read(inputs, 'replay.reach')) / DAY),
    'assumed.deadLetter':
      firstGiven(read(inputs, 'deadLetter.before'), horizons['horizon.redelivery'], 0) +
      read(inputs, 'deadLetter.longestRetention'),
    'assumed.redelivery':
      horizons['horizon.redelivery'] < DAY
        ? Number.NaN
        : onlyWith(read(inputs, 'deadLetter.followsRetries'), (retryDays + 7) * DAY),
  };
  // A TTL that nobody states also holds the last resend while consumers are down, for an hour unless that is stated.
  const down = firstGiven(lag, onlyWith(read(inputs, 'memory.assumesOutage'), 3600));
  const leastTtl = onlyWith(read(inputs, 'memory.hasTtl'), longestOf(resend, read(inputs, 'assumed.resend')) + down);
  const chosen = chosenWindow([...delays, ...Object.values(assumed), leastTtl]);
  const configured = firstGiven(statedWindow(inputs), chosen);
  return {
    ...horizons,
    ...assumed,
    'horizon.delayedResend': delayed,
    'outage.redeliveryDelay': redelivered,
    'outage.recoveryTime': lag,
    'sender.retryTime': givesUp,
    'outage.drainTime': drain,
    'outage.atRisk': rate * read(inputs, 'producer.requestTimeout'),
    'window.leastTtl': leastTtl,
    'window.default': chosen,
    'window.configured': configured,
    'window.uncleaned': firstGiven(heldInAYear(inputs, 'inbox'), heldInAYear(inputs, 'narrowCheck')),
    'window.withoutExpiry': Math.max(heldInAYear(inputs, 'inbox'), chosen),
    'window.requested': firstGiven(heldInAYear(inputs, 'inbox'), windowAsked(inputs, rate, configured)),
    'window.required': required,
    'window.advised': longestOf(required, ...Object.values(assumed)),
  };
}

/** The seconds of traffic that a table without cleanup holds 365 days from now. */
function heldInAYear(inputs: Inputs, table: string): number {
  const today = firstGiven(read(inputs, 'inbox.measured.rows'), read(inputs, 'inbox.rowsToday'));
  const age = today / read(inputs, 'workload.handlers') / read(inputs, 'workload.throughput');
  return onlyWith(read(inputs, `${table}.isUncleaned`), 365 * DAY + firstGiven(age, 0));
}

const statedWindow = (inputs: Inputs): number =>
  onlyWith(read(inputs, 'memory.windowSaid'), read(inputs, 'inbox.window'));

/** Whole days, and at least a week. No window covers an unbounded or unknown delay, so those do not count. */
function chosenWindow(delays: readonly number[]): number {
  const days = delays.filter(Number.isFinite).map((delay) => roundedUp(delay / DAY));
  return Math.max(...days, 7) * DAY;
}

/** A memory that goes as a whole, or by turns, says itself how long it remembers at most. */
function windowAsked(inputs: Inputs, rate: number, configured: number): number {
  const byTurns = read(inputs, 'memory.generations') * read(inputs, 'inbox.generationPeriod');
  const isCleared = !Number.isNaN(read(inputs, 'memory.keptByClear'));
  const byClear = isCleared ? read(inputs, 'inbox.countLimit') / rate : Number.NaN;
  return firstGiven(statedWindow(inputs), byTurns, byClear, configured);
}

type Horizons = ReturnType<typeof horizonsOf>;

/**
 * The last delivery begins after the waits before it, and can be at work for its interval, or for
 * as long as work takes. The broker keeps no message for longer than its retention. With one delivery there is no other.
 */
function lastWorkOf(inputs: Inputs, kept: number): number {
  const begins = read(inputs, 'lease.waits');
  // If nothing ends the deliveries, all that is known is that the second one takes a timeout.
  const timeout = read(inputs, 'lease.lastWait');
  if (Number.isNaN(begins))
    return read(inputs, 'lease.withoutLimit') * firstGiven(kept, timeout < Infinity ? timeout : Number.NaN);
  const lasts = longestOf(
    read(inputs, 'lease.lastWait'),
    read(inputs, 'consumer.slowTime'),
    read(inputs, 'consumer.workTime'),
    holdsOf(inputs)['lease.held'],
  );
  return shortestOf(kept, begins + lasts + firstGiven(read(inputs, 'lease.backoffs'), 0));
}

/**
 * One id published again and again, by the notes of the figures. A fixed window ends on its own: with a repeat every p
 * seconds, the first that finds it ended is the ceil(W / p)-th. A sliding one is started anew by each repeat that comes
 * before its end. A broker without a window accepts everything.
 */
function repeatsOf(inputs: Inputs, memories: Inputs) {
  const period = read(inputs, 'producer.repeatPeriod');
  const slides = read(inputs, 'producer.windowSliding');
  const window = firstGiven(read(memories, 'broker.window'), 0);
  const perDay = DAY / period;
  const ofSliding = period < window ? 0 : perDay;
  const ofFixed = perDay / Math.max(1, roundedUp(window / period));
  const accepted = Number.isNaN(slides) ? Number.NaN : slides === 1 ? ofSliding : ofFixed;
  return {
    'repeats.perDay': perDay,
    'repeats.acceptedPerDay': Number.isNaN(perDay) ? perDay : accepted,
    'repeats.droppedPerDay': perDay - accepted,
  };
}

/** A row is kept for its retention after it waited for the relay. */
function outboxOf(inputs: Inputs, traffic: Traffic) {
  const rate = traffic['traffic.perSecond'];
  const oldest = read(inputs, 'outbox.oldestUnpublished');
  const restart = read(inputs, 'outbox.restartTime');
  const logged = rate * firstGiven(read(inputs, 'outbox.rowsPerEvent'), 1);
  const inserts = logged * read(inputs, 'outbox.present');
  const onePoll = read(inputs, 'outbox.deletesAtOnce') === 1 ? 1 : Number.NaN;
  const waits = firstGiven(longestOf(oldest, restart, read(inputs, 'outbox.outage')), onePoll);
  const rows =
    logged * sumOf(read(inputs, 'outbox.isUncleaned') === 1 ? 365 * DAY : read(inputs, 'outbox.keptFor'), waits);
  const polls = longestOf(rate / read(inputs, 'outbox.batch'), firstGiven(read(inputs, 'outbox.relays'), 1));
  const bytesPerRow =
    read(inputs, 'outbox.present') * sumOf(read(inputs, 'outbox.rowSize'), read(inputs, 'outbox.payload'));
  return {
    'outbox.insertsPerSecond': inserts,
    'outbox.backlog': rate * oldest,
    'outbox.restartBacklog': rate * restart,
    'outbox.rows': rows,
    'outbox.pollsPerSecond': polls * read(inputs, 'outbox.relayPolls') * read(inputs, 'outbox.present'),
    'outbox.statedBytesPerRow': bytesPerRow,
    'outbox.cleanup.rowsAfterRestart': inserts * sumOf(read(inputs, 'outbox.retention.interval'), restart),
  };
}

/** A replication slot retains the WAL while its connector or the broker is down. */
function slotOf(inputs: Inputs, known: Inputs) {
  const log = read(known, 'outbox.slot.walPerSecond');
  const restart = read(inputs, 'outbox.restartTime');
  return {
    'outbox.slot.held': log * longestOf(restart, read(inputs, 'outbox.outage'), read(inputs, 'horizons.outage')),
    'outbox.slot.timeToFull': shortestOf(read(inputs, 'outbox.slotCap'), read(inputs, 'outbox.freeDisk')) / log,
  };
}

/**
 * What a relay publishes again. A connector stores its position by a timer and repeats what
 * it published since; a relay repeats what it would have marked at once. Of a refused send all parts but the last went
 * out. A claim that ends while its batch is still going out lets the next relay begin, until all of them are at it.
 */
function relayOf(inputs: Inputs, traffic: Traffic) {
  const atOnce = read(inputs, 'outbox.repeated');
  const part = read(inputs, 'outbox.part');
  const flush = read(inputs, 'outbox.flushInterval');
  const repeats = 1 - read(inputs, 'outbox.exactlyOnce');
  const relays = read(inputs, 'outbox.relays');
  const batchTime = read(inputs, 'outbox.batch') * read(inputs, 'outbox.publishTime');
  const claims = roundedUp(batchTime / read(inputs, 'outbox.claimEnds'));
  const copies = read(inputs, 'outbox.unclaimed') === 1 ? relays : Math.min(relays, claims);
  const effectiveRelays = read(inputs, 'outbox.publishesAlone') === 1 || Number.isNaN(relays) ? 1 : relays;
  const capacity = effectiveRelays / read(inputs, 'outbox.publishTime');
  return {
    'outbox.relayCapacity': capacity,
    'outbox.backlogPerHour': 3600 * atLeastZero(traffic['traffic.perSecond'] - capacity),
    'outbox.replayMean': (repeats * firstGiven(traffic['traffic.perSecond'] * flush, atOnce)) / 2,
    'outbox.replayWorst': repeats * firstGiven(traffic['traffic.peakPerSecond'] * flush, atOnce),
    'outbox.refusedSend': (roundedUp(atOnce / part) - 1) * part,
    'outbox.batchTime': batchTime,
    'outbox.claimsABatch': claims,
    'outbox.copies': copies,
    'outbox.copiedPerDay': atLeastZero(copies - 1) * traffic['traffic.perDay'],
  };
}

/** One row per message and handler is retained for the requested window, in any layout. */
function inboxOf(inputs: Inputs, traffic: Traffic, window: number) {
  const handlers = read(inputs, 'workload.handlers');
  const inserts = traffic['traffic.perSecond'] * handlers;
  const counted = firstGiven(read(inputs, 'inbox.measured.rows'), read(inputs, 'inbox.rowsToday'));
  return {
    'inbox.rows': inserts * window,
    'inbox.dayRows': inserts * DAY,
    'inbox.insertsPerSecond': inserts,
    'inbox.peakInsertsPerSecond': traffic['traffic.peakPerSecond'] * handlers,
    'inbox.impliedThroughput': counted / (window * handlers),
    'inbox.surplusRows': Math.max(0, counted - inserts * window),
  };
}

/** Other row counts at the row size of their table. */
function sizesOf(inputs: Inputs, known: Inputs) {
  const inboxRow = read(known, 'inbox.bytesPerRow');
  const shortRow = onlyWith(read(inputs, 'source.partitions'), read(known, 'shortTable.bytesPerRow'));
  const offsetRow = firstGiven(read(known, 'offsetsTable.bytesPerRow'), inboxRow);
  const growth = read(known, 'inbox.insertsPerSecond') * inboxRow;
  return {
    'inbox.dayBytes': growth * DAY,
    'inbox.bytesToday': read(inputs, 'inbox.rowsToday') * inboxRow,
    'outage.inboxGrowth': growth * read(inputs, 'horizons.outage'),
    'position.bytesPerPartition': read(inputs, 'workload.handlers') * offsetRow,
    'narrowCheck.bytesPerRow': shortRow,
    'narrowCheck.bytesPerMinute': 60 * read(known, 'narrowCheck.insertsPerSecond') * shortRow,
    'comparison.bytesRatio': read(known, 'inbox.bytes') / read(known, 'position.bytes'),
  };
}

type Inbox = ReturnType<typeof inboxOf>;

/**
 * Of each cause min(1, d / G), with d at the horizon of the cause; a cause of unknown delay is not counted.
 * Without a redelivery horizon the longest delay of a timed commit, its interval, stands for the delivery hop.
 */
function straddlingOf(inputs: Inputs, duplicates: Duplicates, horizons: Horizons) {
  const partition = read(inputs, 'inbox.arrivalPartition');
  const across = (count: number, delay: number): number => count * Math.min(1, delay / partition);
  return {
    'inbox.straddlingDuplicates': sumOf(
      across(duplicates['duplicates.producerRetry'], horizons['horizon.producerRetry']),
      across(duplicates['duplicates.upstreamResend'], horizons['horizon.upstream']),
      across(duplicates['duplicates.outboxRelay'], horizons['horizon.outbox']),
      across(
        duplicates['duplicates.hop2'],
        firstGiven(horizons['horizon.redelivery'], read(inputs, 'consumer.commitInterval')),
      ),
    ),
  };
}

/** The oldest event that is repeated was first published one flush before the relay went down. */
function republishedAfter(inputs: Inputs, outage = read(inputs, 'outbox.outage')): number {
  const down = longestOf(read(inputs, 'outbox.restartTime'), read(inputs, 'outbox.claimEnds'), outage);
  return Number.isNaN(down) ? down : sumOf(down, read(inputs, 'outbox.flushInterval'));
}

/** The key is in the row, and again with 15 B in index pages that are 69% full. */
function uniqueKeyOf(inputs: Inputs, known: Inputs) {
  const key = read(inputs, 'uniqueKey.keyBytes');
  const row = (169 * key + 1500) / 69;
  const after = (seconds: number): number => row * read(known, 'inbox.insertsPerSecond') * seconds;
  const [kept, small] = [read(inputs, 'inbox.rowRetention'), shortestOf(read(inputs, 'inbox.small.bytes'), 20e9)];
  const bytes = after(firstGiven(kept, 2_592_000));
  const week = (read(known, 'inbox.plainBytes') / read(known, 'window.requested')) * 7 * DAY;
  const inbox =
    shortestOf(read(known, 'inbox.coveringBytes'), week) * Number(Number.isNaN(read(inputs, 'source.partitions')));
  const rival = longestOf(small, row * shortestOf(read(inputs, 'inbox.small.insertRate'), 300) * 2_592_000, inbox);
  return {
    'uniqueKey.bytesPerRow': row,
    'uniqueKey.rows': read(known, 'inbox.insertsPerSecond') * firstGiven(kept, 365 * DAY),
    'uniqueKey.totalBytes': after(firstGiven(kept, 365 * DAY)),
    'uniqueKey.monthBytes': after(2_592_000),
    'uniqueKey.bytes': bytes,
    'uniqueKey.limit': onlyWith(key, shortestOf(rival, read(inputs, 'inbox.availableDisk'))),
  };
}

/** A MERGE cannot read rows that are already deleted. */
function warehouseOf(inputs: Inputs, known: Inputs) {
  const perSecond = read(inputs, 'uniqueKey.length') * read(known, 'inbox.insertsPerSecond');
  const seconds = shortestOf(read(inputs, 'inbox.rowRetention'), read(known, 'window.configured'));
  return {
    'warehouse.monthBytes': 2_592_000 * perSecond * read(inputs, 'warehouse.storesKeys'),
    'warehouse.mergeBytes': seconds * perSecond * read(inputs, 'warehouse.merges'),
  };
}

/** The last resend leaves upstream, waits for the relay, is retried by the client, and waits for the consumer. */
function shortWindowsOf(inputs: Inputs, retry: number, lag: number) {
  const has = (name: string): boolean => !Number.isNaN(read(inputs, name));
  const onLog = (seconds: number): number => (has('source.partitions') ? seconds : Number.NaN);
  const outage = firstGiven(read(inputs, 'horizons.outage'), 0);
  const assumed = firstGiven(read(inputs, 'outbox.outage'), Math.max(3600, outage));
  const relay = has('outbox.present') ? republishedAfter(inputs, assumed) : Number.NaN;
  let transit = firstGiven(relay, 0);
  if (read(inputs, 'narrowCheck.checksRetries') === 1) transit += firstGiven(retry, 2 * 60);
  if (has('memory.hasTtl')) transit += firstGiven(lag, has('memory.assumesOutage') ? 3600 : 0);
  const longest = read(inputs, 'narrowCheck.upstreamDelay') + transit;
  const padded = (seconds: number): number => (seconds < 300 ? seconds + 60 : seconds * 1.2);
  const retained = (seconds: number, stated: string, least = Number.NaN): number =>
    onLog(firstGiven(heldInAYear(inputs, 'narrowCheck'), read(inputs, stated), longestOf(padded(seconds), least)));
  // A window that the planner chooses also holds an assumed resend. Only a TTL gives it room on its way and a margin.
  const guess = read(inputs, 'narrowCheck.assumedDelay');
  const asked = read(inputs, 'narrowCheck.inboxWindow');
  const forGuess = firstGiven(asked, read(inputs, 'memory.hasTtl') > 0 ? padded(guess + transit) : guess);
  const window = retained(longest, 'inbox.shortWindow.length', forGuess);
  // Of an assumed resend, only the part that arrives within the window counts.
  const caught = onlyWith(guess + transit, shortestOf(firstGiven(asked, guess + transit), window));
  return {
    'narrowCheck.relayDelay': onLog(relay),
    'narrowCheck.transitDelay': onLog(transit),
    'narrowCheck.leastWindow': onLog(longest),
    'narrowCheck.required': onLog(longestOf(longest, caught)),
    'narrowCheck.safeWindow': onLog(padded(longest)),
    'narrowCheck.window': window,
    'narrowCheck.otherWindow': has('narrowCheck.checksAll')
      ? retained(transit, 'narrowCheck.statedWindow')
      : Number.NaN,
  };
}

/**
 * Stored offsets and the dedup table. Handlers multiply rows and writes; a queue has neither table. An
 * offset is updated once per transaction. Behind an outbox every key is kept for an outage of the relay. The
 * cleanup runs ten times per window, so the peak is eleven tenths, unless the store expires keys itself.
 */
function positionOf(inputs: Inputs, traffic: Traffic, inbox: Inbox, commits: Inputs, horizons: Inputs) {
  const rate = traffic['traffic.perSecond'];
  const peak = traffic['traffic.peakPerSecond'];
  const handlers = read(inputs, 'workload.handlers');
  const partitions = read(inputs, 'source.partitions');
  const rows = partitions * handlers;
  const updates = Number.isNaN(partitions) ? Number.NaN : rate * handlers;
  const share = read(inputs, 'producer.upstreamShare');
  const lag = read(horizons, 'outage.recoveryTime');
  const checkedShare = Number.isNaN(partitions)
    ? Number.NaN
    : Number.isNaN(read(inputs, 'narrowCheck.checksAll'))
      ? share
      : 1;
  const windows = shortWindowsOf(inputs, read(horizons, 'horizon.producerRetry'), lag);
  const again = share * windows['narrowCheck.window'] + (1 - share) * firstGiven(windows['narrowCheck.otherWindow'], 0);
  const narrowRows = Number.isNaN(partitions) ? Number.NaN : updates * again;
  const backlog =
    updates * checkedShare * (read(inputs, 'memory.hasTtl') === 1 ? read(inputs, 'horizons.outage') : lag);
  const expired =
    read(inputs, 'narrowCheck.isUncleaned') === 1 ? 0 : updates * checkedShare * read(inputs, 'shortTable.ttlLag');
  const peakRows = Number.isNaN(expired) ? (narrowRows * 11) / 10 : narrowRows + expired;
  const perCommit =
    read(inputs, 'load.isScripted') === 1 ? 1 : firstGiven(read(inputs, 'inbox.messagesPerTransaction'), 1);
  const moves = updates / perCommit;
  // "whichever comes first": the shorter of the two times between commits, so the higher rate.
  const batch = read(commits, 'commit.every');
  const timer = read(inputs, 'commit.interval');
  const transaction = read(inputs, 'effect.transactionTime');
  const lengthened = lengthenedTransaction(inputs);
  return {
    'position.rows': rows,
    'position.updatesPerSecond': moves,
    'position.deadRows': moves * read(inputs, 'effect.longestTransaction'),
    'position.batchedUpdatesPerSecond': longestOf(updates / batch, rows / timer),
    'position.ceiling': (handlersOfLog(inputs) * perCommit) / lengthened,
    'position.busyShare': (peak * lengthened) / perCommit / handlersOfLog(inputs),
    'position.batchedCeiling': (partitions * batch) / transaction,
    'position.batchedBusyShare': longestOf((peak * transaction) / (partitions * batch), transaction / timer),
    'position.rowsPerPartition': handlers,
    ...windows,
    'narrowCheck.backlogRows': backlog,
    'narrowCheck.rowsPerMinute': 60 * updates * checkedShare,
    'narrowCheck.rows': narrowRows,
    'shortTable.sizedRows': narrowRows || inbox['inbox.rows'],
    'narrowCheck.peakRows': peakRows,
    'narrowCheck.share': checkedShare,
    'narrowCheck.insertsPerSecond': updates * checkedShare,
    'comparison.rowsRatio': inbox['inbox.rows'] / rows,
  };
}

/**
 * A commit takes 3 ms with a standby, which is the default, and 1 ms without. A partition waits for each commit, and
 * each message adds 0.2 ms to its transaction.
 */
function flushesOf(inputs: Inputs) {
  const flush = firstGiven(
    read(inputs, 'provision.flushTime'),
    read(inputs, 'provision.replicas') === 0 ? 0.001 : 0.003,
  );
  const perMessage = flush / read(inputs, 'inbox.messagesPerTransaction') + 0.2 / 1000;
  return { 'load.flushTime': flush, 'position.flushCeiling': handlersOfLog(inputs) / perMessage };
}

/** The stated time does not include the messages that the planner adds to a transaction. Each takes 0.2 ms. */
const lengthenedTransaction = (inputs: Inputs): number =>
  read(inputs, 'effect.transactionTime') + (0.2 * read(inputs, 'load.addedMessages')) / 1000;

/** An inbox adds one statement per message, stored offsets one per transaction. Times are in milliseconds. */
function overheadOf(inputs: Inputs) {
  const seconds = onlyWith(read(inputs, 'overhead.isMeasured'), lengthenedTransaction(inputs));
  const messages = read(inputs, 'inbox.messagesPerTransaction');
  const relative = (added: number, reference: number): number =>
    firstGiven(1 / (1 + added / (1000 * seconds)), reference);
  return {
    'overhead.transactionTime': seconds,
    'overhead.inboxLow': relative(3 + 0.7 * (messages - 1), 0.31),
    'overhead.inboxHigh': relative(0.05 * messages, 0.76),
    'overhead.offsetLow': relative(3, 0.79),
    'overhead.offsetHigh': relative(0.05, 0.95),
  };
}

/**
 * A cleanup run takes the batches that are due, at least one and at most its limit, on all workers in parallel.
 * The backlog is counted from the current rows, not from an older measurement.
 */
function cleanupOf(inputs: Inputs, inbox: Inbox, known: Inputs) {
  const inserts = inbox['inbox.insertsPerSecond'];
  const interval = read(inputs, 'inbox.retention.interval');
  const batch = read(inputs, 'inbox.retention.batch');
  const batchTime = read(inputs, 'inbox.retention.batchTime');
  const workers = read(inputs, 'inbox.retention.workers');
  const limit = read(inputs, 'inbox.retention.batchesPerRun');
  const budget = read(inputs, 'inbox.retention.timeBudget');
  const [batches, ceiling] = [read(known, 'cleanup.batchesPerRun'), read(known, 'cleanup.ceiling')];
  const due = inserts * interval;
  const backlog = atLeastZero(read(inputs, 'inbox.rowsToday') - inbox['inbox.rows']);
  return {
    'cleanup.cycleTime': batchTime * shortestOf(batches, Math.max(1, due / (workers * batch))),
    'cleanup.backlog': backlog,
    'cleanup.drainTime': timeToDrain(backlog, ceiling - inserts),
    'cleanup.speedNeeded': (batch * limit) / budget,
  };
}

/**
 * What the runs of a clean-up did, and what piles up while it stands still, by the notes of the figures. Runs that fall
 * by the same factor r delete r + r² + … = r / (1 − r) of the last run from now on; without end when they do not fall.
 */
function runsOf(inputs: Inputs, inbox: Inbox, known: Inputs) {
  const due = read(inputs, 'inbox.retention.due');
  const last = read(inputs, 'inbox.retention.deletedLast');
  const ratio = last / read(inputs, 'inbox.retention.deletedBefore');
  const left = atLeastZero(due - read(inputs, 'inbox.retention.deletedTotal'));
  const piled = inbox['inbox.insertsPerSecond'] * read(inputs, 'inbox.retention.outage');
  return {
    'cleanup.left': left,
    'cleanup.leftShare': left / due,
    'cleanup.runRatio': ratio,
    'cleanup.stillToCome': timeToDrain(last * ratio, 1 - ratio),
    'cleanup.lastRate': (last / read(inputs, 'inbox.retention.interval')) * DAY,
    'cleanup.insertsPerDay': inbox['inbox.insertsPerSecond'] * DAY,
    'cleanup.outageRows': piled,
    'cleanup.outageBytes': piled * read(known, 'inbox.bytesPerRow'),
    'cleanup.outageDrainTime': timeToDrain(piled, read(known, 'cleanup.ceiling') - inbox['inbox.insertsPerSecond']),
  };
}

/**
 * Section `observed` of a profile. Of unique messages, deliveries and duplicates any two give the third; duplicates that
 * were counted win over the difference of the two other counts.
 */
function observedOf(inputs: Inputs, traffic: Traffic) {
  const unique = read(inputs, 'observed.unique');
  const deliveries = read(inputs, 'observed.deliveries');
  const beyond = deliveries - unique;
  const count = firstGiven(read(inputs, 'observed.duplicates'), beyond < 0 ? 0 : beyond);
  const shareOfUnique = count / firstGiven(unique, deliveries - count);
  return {
    'observed.duplicateCount': count,
    'observed.shareOfUnique': shareOfUnique,
    'observed.shareOfDeliveries': count / firstGiven(deliveries, unique + count),
    'observed.duplicatesPerDay': shareOfUnique * traffic['traffic.perDay'],
  };
}

/** The duplicates of one cause, how late they can be (NaN where nobody says), and what may stand in their way. */
interface Cause {
  readonly name: 'retry' | 'resend' | 'relay' | 'delivery';
  readonly count: number;
  readonly horizon: number;
}

/** What one part of a design does about a cause: nothing, remove it for good, or remove it while nothing is later. */
type Part = (cause: Cause) => 'nothing' | 'for-good' | 'in-time';

/**
 * What remembers ids for a time removes what cannot be later than that. By the notes of the figures a cause
 * that can be later is left whole, and one of unknown delay counts as in time. For an unknown time it removes nothing.
 */
const memory =
  (remembered: number): Part =>
  ({ horizon }) =>
    Number.isNaN(remembered) || horizon > remembered ? 'nothing' : 'in-time';

const publishHopOnly =
  (part: Part): Part =>
  (cause) =>
    cause.name === 'delivery' ? 'nothing' : part(cause);

const always =
  (...names: readonly Cause['name'][]): Part =>
  ({ name }) =>
    names.includes(name) ? 'for-good' : 'nothing';

/** A producer session removes client retries, "the other hop-1 causes survive that". */
const session = always('retry');

/** A stored position, or one that a broker transaction commits together with the output, removes hop 2. */
const position = always('delivery');

/** What upstream, or a restarted relay, can send again is checked for as long as it can be sent. */
const narrowCheck = always('resend', 'relay');

/** The same behind producers that are not numbered, where it is checked for every message while clients retry it. */
const retryCheck = always('retry', 'resend', 'relay');

/** A repeat is harmless. */
const harmless = always('retry', 'resend', 'relay', 'delivery');

/**
 * Each design and combination as the parts that remove duplicates and the state that they take. The table
 * says that broker transactions remove hop 1; upstream resends and relay duplicates survive them, so they
 * are left. The delivery hop is judged whole, by the latest that it repeats a message by itself. The scenario of the
 * keyed inbox are compared as such, whatever the profile's own retention is. A stored result answers what is published
 * again; a redelivery may come of a crash before the result was stored, when only the provider remembers.
 */
function designsOf(inputs: Inputs, duplicates: Duplicates, horizons: Horizons, known: Inputs) {
  const publishing: readonly Cause[] = [
    { name: 'retry', count: duplicates['duplicates.producerRetry'], horizon: horizons['horizon.producerRetry'] },
    { name: 'resend', count: duplicates['duplicates.upstreamResend'], horizon: horizons['horizon.upstream'] },
    { name: 'relay', count: duplicates['duplicates.outboxRelay'], horizon: horizons['horizon.outbox'] },
  ];
  const latest = longestOf(
    firstGiven(read(known, 'redelivery.oneTimeout'), horizons['horizon.redelivery']),
    horizons['outage.redeliveryDelay'],
    read(inputs, 'consumer.commitInterval'),
    read(inputs, 'consumer.slowTime'),
  );
  const delivery: Cause = { name: 'delivery', count: duplicates['duplicates.hop2'], horizon: latest };
  const leftBy = (parts: readonly Part[], causes: readonly Cause[]): number => {
    const open = causes.filter((cause) => parts.every((part) => part(cause) !== 'for-good'));
    if (open.length === 0) return 0;
    const passes = (cause: Cause): boolean => parts.every((part) => part(cause) === 'nothing');
    return sumOf(...open.map((cause) => (passes(cause) ? cause.count : Math.min(0, cause.count))));
  };
  const left = (...parts: readonly Part[]) => ({
    hop1Left: leftBy(parts, publishing),
    hop2Left: leftBy(parts, [delivery]),
    lost: 0,
  });

  const keyed = memory(read(known, 'window.effective'));
  const brokerIds = publishHopOnly(memory(read(known, 'broker.window')));
  const providerKey = memory(read(known, 'keys.window'));
  const results = publishHopOnly(keyed);
  const leftByInbox = (...parts: readonly Part[]) => ({
    ...left(keyed, ...parts),
    lost: read(inputs, 'inbox.separateStore') > 0 ? atRiskOf(inputs)['inbox.atRiskPerDay'] : 0,
  });

  const stateOf = (rows: string, bytes: string, table: string): Inputs => ({
    rows: read(known, rows),
    bytes: read(known, bytes),
    writesPerSecond: read(known, `${table}.writesPerSecond`),
  });
  const loadOf = (table: string, wal = table): Inputs => ({
    walPerSecond: read(known, `${wal}.walPerSecond`),
    ...Object.fromEntries(loadParts.map((part) => [part, read(known, idIn(table, part))])),
  });
  const leaves = (...tables: readonly string[]) => ({
    throughputLow: tables.reduce((product, table) => product * read(known, `${table}.throughputLow`), 1),
    throughputHigh: tables.reduce((product, table) => product * read(known, `${table}.throughputHigh`), 1),
  });
  const keysIn = (table: string, rows: string, bytes: string): Inputs =>
    together(stateOf(rows, bytes, table), loadOf(table));
  const deleted = keysIn('plainTable', 'inbox.rows', 'inbox.plainBytes');
  const dropped = keysIn('partitionedTable', 'inbox.partitionedPeakRows', 'inbox.partitionedPeakBytes');
  const expiring = keysIn('expiringTable', 'inbox.expiringPeakRows', 'inbox.expiringPeakBytes');
  const storedResults = keysIn('callsTable', 'inbox.rows', 'callsTable.bytes');
  const claims = keysIn('claimsTable', 'inbox.rows', 'claimsTable.bytes');
  const atRisk = read(known, 'claim.repeatedPerDay');
  /** Redeliveries that come after the window already include those that a claim cannot stop. */
  const leftByClaims = {
    ...left(keyed),
    hop2Left: longestOf(
      left(keyed).hop2Left,
      Number.isNaN(atRisk) ? atRisk : shortestOf(atRisk, read(known, 'duplicates.hop2')),
    ),
  };
  const positions = together(
    stateOf('position.rows', 'position.bytes', 'offsetsTable'),
    loadOf('offsetsTable', 'position'),
  );
  const narrow = together(
    stateOf('narrowCheck.peakRows', 'narrowCheck.peakBytes', 'narrowCheck'),
    loadOf('shortTable'),
  );
  /** The same in the state of a stream processor, which drops no partitions. */
  const narrowState = stateOf('narrowCheck.rows', 'narrowCheck.bytes', 'narrowCheck');
  /** The WAL and page reads of the outbox are in another database. */
  const relayed = stateOf('outbox.rows', 'outbox.bytes', 'outbox');
  const remembered = {
    rows: read(known, 'broker.ids'),
    bytes: read(known, 'broker.bytes') * firstGiven(read(inputs, 'source.replicas'), 1),
  };
  const besideBroker = (state: Inputs): Inputs => together(state, remembered);
  const partitioned = leaves('partitionedTable');
  const moved = leaves('offsetsTable');
  const movedAndChecked = leaves('offsetsTable', 'shortTable');

  return dotted({
    // What is removed of the delivery hop is lost.
    atMostOnce: [{ hop2Left: 0, lost: duplicates['loss.atMostOnce'] }, leaves()],
    atLeastOnce: [left(), leaves()],
    brokerDedup: [left(brokerIds), remembered],
    idempotentProducer: [left(session)],
    brokerTransactions: [left(session, position)],
    brokerTransactionsNarrow: [left(session, position, narrowCheck), narrowState],
    keyedInbox: [leftByInbox(), deleted, leaves('plainTable')],
    keyedInboxPartitioned: [leftByInbox(), dropped, partitioned],
    keyedInboxExpiring: [leftByInbox(), expiring],
    keyedInboxBrokerDedup: [leftByInbox(brokerIds), besideBroker(dropped), partitioned],
    keyedInboxIdempotentProducer: [leftByInbox(session), dropped, partitioned],
    keyedInboxExpiringBrokerDedup: [leftByInbox(brokerIds), besideBroker(expiring)],
    keyedInboxExpiringIdempotentProducer: [leftByInbox(session), expiring],
    outboxKeyedInbox: [leftByInbox(), together(dropped, relayed), partitioned],
    storedPosition: [left(position), positions, moved],
    storedPositionIdempotentProducer: [left(session, position), positions, moved],
    storedPositionNarrow: [left(session, position, narrowCheck), together(positions, narrow), movedAndChecked],
    outboxStoredPosition: [left(session, position, narrowCheck), together(positions, narrow, relayed), movedAndChecked],
    storedPositionUnnumbered: [left(position, retryCheck), together(positions, narrow), movedAndChecked],
    outboxStoredPositionUnnumbered: [left(position, retryCheck), together(positions, narrow, relayed), movedAndChecked],
    sinkPosition: [left(position)],
    externalIdempotencyKey: [left(providerKey)],
    externalKeyStoredResults: [left(providerKey, results), storedResults],
    claim: [leftByClaims, claims],
    naturalIdempotence: [left(harmless), leaves()],
    idempotentUpsert: [left(harmless)],
    uniqueRow: [left(harmless)],
    reconcile: [left()],
    reconcileIdempotentProducer: [left(session)],
    reconcileBrokerDedup: [left(brokerIds), remembered],
    reconcileProviderKey: [left(providerKey, results), storedResults],
    providerKeyIdempotentProducer: [left(providerKey, results, session), storedResults],
    outboxAlone: [left(), relayed, loadOf('outbox')],
    providerKeyBrokerDedup: [left(providerKey, results, brokerIds), besideBroker(storedResults)],
  });
}

const loadParts = [
  'pagesPerInsert',
  'fullPageImagesPerSecond',
  'pageReadsPerSecond',
  'pageWritesPerSecond',
  'vacuumReadsPerSecond',
  'cpuUnitsPerSecond',
  'commitsPerSecond',
];

/** Only a design that tells a new event from a duplicate can queue a call for it. */
function withConsumerOutbox(known: Inputs): Inputs {
  const designs = Object.keys(designIds).filter((name) => /keyedInbox|storedPosition|uniqueRow/i.test(name));
  const parts = ['rows', 'bytes', 'writesPerSecond', 'walPerSecond', ...loadParts];
  return Object.fromEntries(
    designs.flatMap((name) =>
      parts.map((part) => {
        const id = `design.${name}.${part}`;
        return [id, sumOf(read(known, id), read(known, `consumerOutbox.${part}`))];
      }),
    ),
  );
}

function together(...states: readonly Inputs[]): Inputs {
  const sums: Record<string, number> = {};
  for (const state of states)
    for (const part of Object.keys(state)) sums[part] = sumOf(read(sums, part), read(state, part));
  return sums;
}

function coveringOf(inputs: Inputs, known: Inputs, configured: number, required: number) {
  const window = longestOf(configured, required);
  const bytesPerSecond = read(known, 'inbox.plainBytes') / configured;
  return {
    'narrowCheck.limit': onlyWith(
      read(inputs, 'source.partitions'),
      (bytesPerSecond * longestOf(window, read(known, 'window.advised'))) / 4,
    ),
    'inbox.coveringRows': read(known, 'inbox.insertsPerSecond') * window,
    'inbox.coveringBytes': bytesPerSecond * window,
  };
}

/** Each partition, or each handler of a queue, has one transaction in progress when its consumer crashes. */
function atRiskOf(inputs: Inputs) {
  const writers = firstGiven(read(inputs, 'source.partitions'), read(inputs, 'consumer.concurrency'));
  const inProgress = firstGiven(
    read(inputs, 'consumer.unacked'),
    writers * read(inputs, 'inbox.messagesPerTransaction'),
  );
  const perCrash = inProgress * read(inputs, 'inbox.separateStore');
  const crashes = firstGiven(read(inputs, 'consumer.crashRate'), read(inputs, 'consumer.rebalanceRate'));
  return { 'crash.inProgress': inProgress, 'inbox.atRiskPerCrash': perCrash, 'inbox.atRiskPerDay': perCrash * crashes };
}

/** Built once, because the mutation tests derive thousands of samples. */
const designIds: Record<string, Record<string, string>> = {};

/** `design.<name>.<part>` for each part of each design. */
function dotted(designs: Readonly<Record<string, readonly Inputs[]>>): Inputs {
  const figures: Record<string, number> = {};
  for (const [name, groups] of Object.entries(designs)) {
    const ids = (designIds[name] ??= {});
    for (const parts of groups)
      for (const part of Object.keys(parts)) figures[(ids[part] ??= `design.${name}.${part}`)] = read(parts, part);
  }
  return figures;
}
