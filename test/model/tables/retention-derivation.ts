import {
  atLeastZero,
  atMost,
  firstGiven,
  longestOf,
  onlyWith,
  read,
  roundedUp,
  shortestOf,
  sumOf,
  type Inputs,
} from '../absence.ts';

/**
 * What remembers ids and what ends it, once more, written from the tables of docs/model.md. Guaranteed windows take the peak rate, means the mean rate.
 */
export function memoriesOf(inputs: Inputs, known: Inputs): Record<string, number> {
  const inbox = inboxMemoryOf(inputs, known);
  return {
    ...inbox,
    ...filtersOf(inputs, known, inbox),
    ...escapesOf(inputs, known, inbox),
    ...brokerMemoryOf(inputs, known),
    ...warehouseOf(inputs, known),
    ...retentionOf(inputs, known),
    ...claimsOf(inputs, known),
  };
}

/** A memory that forgets at some moment between two ages; of one that evicts at random the ages have no end. */
interface Forgetting {
  readonly from: number;
  readonly to: number;
  /** The mean age of random eviction, or absent. */
  readonly random: number;
}

const present = (value: number): boolean => !Number.isNaN(value);

function inboxMemoryOf(inputs: Inputs, known: Inputs) {
  const rate = read(known, 'traffic.perSecond');
  const peak = read(known, 'traffic.peakPerSecond');
  const peakFactor = read(inputs, 'workload.peakFactor');
  const handlers = read(inputs, 'workload.handlers');
  const bytesPerRow = read(known, 'inbox.bytesPerRow');
  const window = read(known, 'window.configured');
  const asked = read(known, 'window.requested');
  const isUncleaned = read(inputs, 'inbox.isUncleaned') === 1;
  const ownAge = isUncleaned
    ? read(known, 'window.withoutExpiry')
    : onlyWith(read(inputs, 'memory.expiresKeys'), window);
  const rows = read(inputs, 'inbox.rowRetention');
  const sender = read(inputs, 'producer.keyLifetime');

  // Cap ids, newest first, half of them, or none right after a clear.
  const cap = read(inputs, 'inbox.countLimit');
  const left = read(inputs, 'memory.keptByClear');
  const byCount = (firstGiven(left, 1) * cap) / peak;

  const turns = read(inputs, 'memory.generations');
  const period = onlyWith(turns, firstGiven(read(inputs, 'inbox.generationPeriod'), window / turns));

  const size = read(inputs, 'inbox.sizeLimit');
  const bySize = size / (peak * handlers * bytesPerRow);

  // Eviction begins where the keys of the window do not fit at the peak rate.
  const sampled = read(inputs, 'memory.leastKept');
  const refuses = read(inputs, 'memory.refuses');
  const limit = read(inputs, 'inbox.availableMemory');
  const fits = present(sampled)
    ? limit / (rate * handlers * bytesPerRow)
    : (refuses * limit) / (rate * handlers * bytesPerRow);
  const evicted = present(sampled) && fits < asked * peakFactor ? fits : Number.NaN;

  const effective = shortestOf(
    ownAge,
    rows,
    byCount,
    turns * period - period,
    bySize,
    (sampled * evicted) / peakFactor,
    sender,
  );
  const counted = (present(left) ? (cap + left * cap) / 2 : cap) / rate;
  const mean = shortestOf(
    ownAge,
    rows,
    counted,
    turns * period - period / 2,
    size / (rate * handlers * bytesPerRow),
    evicted,
    sender,
  );

  const longestStay = shortestOf(
    isUncleaned ? asked : onlyWith(read(inputs, 'memory.expiresKeys'), sumOf(window, read(inputs, 'inbox.lateness'))),
    rows,
    turns * period,
    fits,
  );
  const remembered = shortestOf(rate * handlers * longestStay, cap, size / bytesPerRow);

  const forgetting: Forgetting = {
    from: firstGiven(turns * period - period, (left * cap) / rate, sampled * evicted),
    to: firstGiven(turns * period, onlyWith(left, cap / rate), evicted * 2 - sampled * evicted),
    random: sampled === 0 ? evicted : Number.NaN,
  };
  const required = read(known, 'window.required');
  return {
    'window.byCount': byCount,
    'memory.period': period,
    'window.byGenerations': turns * period - period,
    'window.bySize': bySize,
    'memory.fits': fits,
    'memory.evictsAfter': evicted,
    'window.byEviction': (sampled * evicted) / peakFactor,
    'memory.refusedShare': refuses * atLeastZero((asked - fits) / asked),
    'window.effective': effective,
    'window.mean': mean,
    'window.coverage': effective / required,
    'window.shortfall': asked / effective,
    'window.countLimitRate': (firstGiven(left, 1) * cap) / peakFactor / asked,
    'memory.rows': remembered,
    'memory.surest': forgetting.from,
    'memory.longest': forgetting.to,
    'memory.missedShare':
      required > ownAge
        ? 1
        : firstGiven(
            missedAt(required, forgetting, sampled === 0),
            sampled !== 0 && effective >= required ? 0 : Number.NaN,
          ),
    'memory.replayWithin': shortestOf(read(known, 'horizon.replay'), ownAge),
    'escape.replayMean': missedMean(read(known, 'horizon.replay'), ownAge, forgetting, sampled === 0) * rate,
  };
}

/** The chance that a key of this age is gone. */
function missedAt(age: number, { from, to, random }: Forgetting, isRandom: boolean): number {
  if (isRandom) return -Math.expm1(-age / random);
  if (age <= from) return onlyWith(to, 0) * onlyWith(age, 1);
  return Math.min(1, (age - from) / (to - from));
}

/** ∫ of that chance up to an age, with every key gone at its own age: the mean of what each moment of forgetting leaves. */
function missedMean(horizon: number, ownAge: number, forgetting: Forgetting, isRandom: boolean): number {
  const { from, to, random } = forgetting;
  const within = Math.min(horizon, firstGiven(ownAge, Infinity));
  return missedWithin() + horizon - within;

  function missedWithin(): number {
    if (isRandom) return within - random * (1 - Math.exp(-within / random));
    if (within >= to) return within - (from + to) / 2;
    return within <= from ? onlyWith(to, 0) : (within - from) ** 2 / (to - from) / 2;
  }
}

function filtersOf(inputs: Inputs, known: Inputs, memory: Inputs) {
  const perDay = read(known, 'traffic.perDay');
  const turns = firstGiven(read(inputs, 'memory.generations'), 1);
  const rows = read(memory, 'memory.rows');
  const asked = read(inputs, 'inbox.bloom.errorRate');
  const bits = -Math.log(asked) / Math.LN2 ** 2;
  const hashes = firstGiven(read(inputs, 'inbox.bloom.hashes'), Math.ceil(-Math.log2(asked)));
  const size = read(inputs, 'inbox.bloom.bytes');
  const items = onlyWith(size, firstGiven(read(inputs, 'inbox.rowsToday'), rows / turns));
  const wrong = firstGiven((1 - Math.exp((-hashes * items) / (8 * size))) ** hashes, asked);
  const bloomBytes = firstGiven(turns * size, (rows * bits) / 8);

  const fingerprint = read(inputs, 'inbox.cuckoo.fingerprint');
  const cuckooWrong = Math.min(1, 8 / 2 ** fingerprint);
  const cuckooBytes = (rows * fingerprint) / 8 / 0.95;
  const counted = read(inputs, 'observed.falsePositives') / read(inputs, 'observed.unique');
  return {
    'bloom.bitsPerItem': bits,
    'bloom.hashFunctions': hashes,
    'bloom.items': items,
    'bloom.errorRate': wrong,
    'bloom.bytes': bloomBytes,
    'bloom.lostPerDay': perDay * Math.min(1, turns * wrong),
    'cuckoo.errorRate': cuckooWrong,
    'cuckoo.bytes': cuckooBytes,
    'cuckoo.lostPerDay': perDay * Math.min(1, turns * cuckooWrong),
    'observed.falsePositiveRatio': counted / Math.min(1, turns * firstGiven(wrong, cuckooWrong)),
    'memory.bytes': firstGiven(bloomBytes, cuckooBytes, rows * read(known, 'inbox.bytesPerRow')),
  };
}

/** What comes after the window, and is applied twice unless its partition is gone. */
function escapesOf(inputs: Inputs, known: Inputs, memory: Inputs) {
  const rate = read(known, 'traffic.perSecond');
  const window = read(memory, 'window.effective');
  const partition = read(inputs, 'inbox.refusingPartition');
  const twice = (count: number): number => (present(partition) ? onlyWith(count, 0) : count);
  /** Delays are spread evenly up to the horizon. */
  const lateOf = (duplicates: string, horizon: string): number => {
    const longest = read(known, horizon);
    return twice(onlyWith(longest, read(known, duplicates) * (longest > window ? 1 - window / longest : 0)));
  };
  const replay = read(known, 'horizon.replay');
  const drain = read(known, 'drain.rate');
  const outage = read(known, 'outage.redeliveryDelay');
  const unsettled = onlyWith(
    read(inputs, 'horizons.outage'),
    firstGiven(read(known, 'rebalance.replayWorst'), read(inputs, 'consumer.unacked')),
  );
  const restart = read(known, 'horizon.outbox');
  const dead = read(known, 'horizon.deadLetter');
  const usedUp = read(known, 'lease.copies') >= read(inputs, 'source.deliveries');
  const slow = read(inputs, 'consumer.slowShare') * rate * atLeastZero(dead - window);
  // Only a message from the last stretch before the outage still has a resend to come, and only the oldest keys expire.
  const exposed = Math.min(
    longestOf(read(known, 'horizon.producerRetry'), read(known, 'horizon.upstream'), restart),
    atLeastZero(read(known, 'horizon.delayedResend') - window),
  );

  const escaping = {
    'escape.delayedResend': (exposed * read(known, 'duplicates.hop1')) / 86_400,
    'escape.outage': twice(outage > window ? unsettled : onlyWith(unsettled, 0)),
    'escape.replay': twice(replayed(replay, window, rate, drain)),
    'escape.deadLetter': twice(usedUp ? slow : onlyWith(slow, 0)),
  };
  return {
    'escape.producerRetry': lateOf('duplicates.producerRetry', 'horizon.producerRetry'),
    'escape.upstream': lateOf('duplicates.upstreamResend', 'horizon.upstream'),
    'escape.outbox': twice(onlyWith(restart, read(known, 'duplicates.outboxRelay') * (restart > window ? 1 : 0))),
    'escape.redelivery': sumOf(
      // One lease after the crash, all of them together; at once where nothing says how long.
      twice(
        onlyWith(
          read(known, 'horizon.redelivery'),
          read(known, 'duplicates.consumerCrash') * (read(known, 'crash.redeliveredAfter') > window ? 1 : 0),
        ),
      ),
      lateOf('duplicates.rebalance', 'horizon.redelivery'),
      lateOf('duplicates.leaseExpiry', 'horizon.redelivery'),
      lateOf('duplicates.lateRun', 'horizon.redelivery'),
      lateOf('duplicates.handlerError', 'horizon.redelivery'),
    ),
    'outage.unsettled': unsettled,
    ...escaping,
    'escape.replayMean': twice(read(memory, 'escape.replayMean')),
    'refused.replayLeast': rate * atLeastZero(replay - (window + partition)),
    'refused.replayMost': onlyWith(partition, rate * atLeastZero(replay - window)),
    'window.escaping': longestOf(...Object.values(escaping)),
  };
}

/** 0 within the window; all of it where the drain gains nothing; else what is late when its turn comes, at most all. */
function replayed(horizon: number, window: number, rate: number, drain: number): number {
  if (!(horizon > window)) return onlyWith(horizon * rate, 0);
  const all = rate * horizon;
  if (drain <= rate) return all;
  const late = rate * (horizon - window);
  // Work that takes no time is done at once, as if nothing arrived meanwhile.
  return Math.min(all, Number.isFinite(drain) ? (late * drain) / (drain - rate) : late);
}

/** The broker's own window, and that of a provider: no longer than the sender knows the key. */
function brokerMemoryOf(inputs: Inputs, known: Inputs) {
  const rate = read(known, 'traffic.perSecond');
  const peak = read(known, 'traffic.peakPerSecond');
  const time = read(inputs, 'producer.brokerWindow');
  const cap = read(inputs, 'producer.brokerCountLimit');
  const asLongAsSent = (window: number): number =>
    onlyWith(window, shortestOf(window, read(inputs, 'producer.keyLifetime')));
  const required = read(known, 'window.required');
  const provider = asLongAsSent(read(inputs, 'keys.retention'));
  const ids = shortestOf(time * rate, cap);
  const ceiling = shortestOf(
    read(inputs, 'producer.ceiling') * firstGiven(read(inputs, 'producer.sendBatch'), 1),
    read(inputs, 'producer.batchedCeiling'),
  );
  return {
    'broker.window': asLongAsSent(shortestOf(time, cap / peak)),
    'broker.countLimitRate': cap / time / read(inputs, 'workload.peakFactor'),
    'broker.required': longestOf(
      read(known, 'horizon.producerRetry'),
      read(known, 'horizon.upstream'),
      read(known, 'horizon.outbox'),
    ),
    'broker.ids': ids,
    'broker.bytes': ids * read(inputs, 'producer.idBytes'),
    'broker.ceiling': ceiling,
    'broker.load': longestOf(
      peak / ceiling,
      (peak * read(inputs, 'source.messageSize')) / read(inputs, 'producer.byteCeiling'),
    ),
    'keys.window': provider,
    'keys.coverage': provider / required,
    'keys.escaping': onlyWith(
      provider,
      replayed(read(known, 'horizon.replay'), provider, rate, read(known, 'drain.rate')),
    ),
  };
}

/** Blocks; "whose token" and "when repeats go". */
function warehouseOf(inputs: Inputs, known: Inputs) {
  const messages = read(inputs, 'effect.messagesPerToken');
  const blocksPerSecond =
    (read(known, 'traffic.perSecond') / messages) * firstGiven(read(inputs, 'effect.blocksPerInsert'), 1);
  const time = read(inputs, 'effect.dedupTime');
  const blocks = read(inputs, 'effect.dedupBlocks');
  const stored = read(inputs, 'effect.keepsRepeats');
  const perDay = read(known, 'traffic.perDay');
  const observed = stored === 1 ? read(inputs, 'observed.deliveries') : read(inputs, 'observed.unique');
  return {
    // Nobody has seen the token of a batch that was cut anew.
    'effect.dedupWindow':
      (messages === 0 ? 0 : 1) *
      shortestOf(
        time,
        messages === 0 ? onlyWith(blocks * read(known, 'traffic.perSecond'), 0) : blocks / blocksPerSecond,
      ),
    'effect.repeatedByLostAnswer':
      read(inputs, 'effect.cutsAnew') * read(inputs, 'consumer.batch') * (read(inputs, 'source.deliveries') - 1),
    'effect.rowsPerDay': onlyWith(stored, perDay + (stored === 1 ? firstGiven(read(known, 'duplicates.total'), 0) : 0)),
    'observed.rowsStored': onlyWith(stored, observed),
  };
}

/** The shortest of time, count and bytes; what others write fills the same space. */
export function retentionOf(inputs: Inputs, known: Inputs) {
  const rate = read(known, 'traffic.perSecond');
  const bytesPerSecond = sumOf(rate * read(inputs, 'source.messageSize'), read(inputs, 'source.otherBytes'));
  const retention = shortestOf(
    read(inputs, 'source.retention'),
    read(inputs, 'source.retentionCount') / rate,
    (read(inputs, 'source.retentionBytes') * read(inputs, 'source.retentionParts')) / bytesPerSecond,
  );
  const readable = shortestOf(retention, read(inputs, 'consumer.discardsAfter'));
  const expired = atLeastZero(read(inputs, 'horizons.outage') - readable);
  // A consumer that jumps to the end of the log reads nothing of what came while it was away.
  const skips = expired > 0 ? read(inputs, 'consumer.skipsBacklog') : 0;
  const unread = skips * read(inputs, 'horizons.outage') + (1 - skips) * expired;
  return {
    'retention.effective': retention,
    'retention.longestOutage': readable,
    'retention.lostByOutage': unread * rate,
  };
}

/** The claim outlasts the first redelivery and a minute, unless no delivery would follow. It always outlasts the work. */
function defaultExpiryOf(inputs: Inputs): number {
  const [timeout, waits] = [read(inputs, 'lease.ofTheDead'), read(inputs, 'lease.waits')];
  const wanted = timeout > 30 ? 2 * timeout : 60;
  const latest = present(timeout) ? waits - timeout / 2 : waits / 2;
  const twice = 2 * read(inputs, 'inbox.claim.held');
  const work = twice >= 60 ? 60 * roundedUp(twice / 60) : twice;
  const needed = firstGiven(work, read(inputs, 'run.timeLimit'));
  const allowed = latest < wanted ? latest : wanted;
  return needed > allowed ? needed : allowed;
}

/** "a claim with an end" and "many handlers, one table". */
function claimsOf(inputs: Inputs, known: Inputs) {
  const withClaims = (value: number): number => onlyWith(read(inputs, 'claim.applies'), value);
  const invocation = onlyWith(read(inputs, 'claim.endsWithRun'), read(inputs, 'run.timeLimit'));
  const expiry = withClaims(firstGiven(read(inputs, 'inbox.claim.expiry'), invocation, defaultExpiryOf(inputs)));
  const held = read(inputs, 'inbox.claim.held');
  const atOnce = onlyWith(held, shortestOf(roundedUp(held / expiry), read(inputs, 'source.deliveries')));
  const stops = firstGiven(read(inputs, 'consumer.crashRate'), read(inputs, 'consumer.rebalanceRate'));
  const inProgress = withClaims(
    stops * read(known, 'crash.inProgress') * Number(read(inputs, 'sender.deliversOnce') !== 1),
  );
  // An effect is repeated only if its message comes again.
  const redelivered = firstGiven(
    read(known, 'duplicates.consumerCrashWorst'),
    read(known, 'duplicates.rebalanceWorst'),
  );
  const interrupted = atMost(atMost(inProgress, redelivered), read(known, 'traffic.perDay'));
  const takenOver = atOnce > 1 ? read(known, 'duplicates.leaseExpiry') : onlyWith(atOnce, 0);
  // Of the messages that an attempt repeats, only the one at which it ends has no completed claim.
  const lateAttempts = read(known, 'duplicates.lateRun') / read(known, 'run.started');
  const failedAttempts = read(known, 'duplicates.handlerError') / read(known, 'error.repeated');
  const retried = withClaims(
    sumOf(lateAttempts * read(inputs, 'run.isInterrupted'), failedAttempts * read(inputs, 'retry.ownEffect')),
  );
  // A zero among unknown causes is no upper bound.
  const certain = [takenOver, retried].filter((count) => count > 0);
  return {
    'claim.expiry': expiry,
    'claim.atOnce': atOnce,
    'claim.lastRetry': withClaims(read(inputs, 'lease.waits')),
    'claim.interruptedPerDay': interrupted,
    'claim.takenOverPerDay': takenOver,
    'claim.retriedPerDay': retried,
    'claim.repeatedPerDay': atMost(sumOf(interrupted, ...certain), read(known, 'duplicates.ceiling')),
    'inbox.lostHandlings': onlyWith(
      read(inputs, 'inbox.sharedKeys'),
      read(known, 'traffic.perDay') * (read(inputs, 'workload.handlers') - 1),
    ),
  };
}
