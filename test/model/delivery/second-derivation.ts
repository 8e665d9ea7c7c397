import {
  atLeastZero,
  atMost,
  DAY,
  firstGiven,
  type Inputs,
  longestOf,
  onlyWith,
  read,
  shortestOf,
  sumOf,
} from '../absence.ts';

/**
 * The arithmetic of consumers once more, from docs/model.md and the notes of the
 * figures. NaN stands for absent.
 */

/** "Floors take a relative tolerance": 0.3 / 0.1 is 3. */
function wholePart(value: number): number {
  const nearest = Math.round(value);
  return Math.abs(value - nearest) <= 1e-9 * Math.abs(value) ? nearest : Math.floor(value);
}

const nextWhole = (value: number): number => -wholePart(-value);

/** At most one, and absent where the number is. */
const atMostOne = (value: number): number => (Number.isNaN(value) ? value : Math.min(1, value));

/** No more than the capacity, where that is known; nothing without traffic. */
const leastOf = (rate: number, capacity: number): number => (Number.isNaN(rate) ? rate : shortestOf(rate, capacity));

/** Copies of a message that outlasts its lease: of the slow ones, where anybody says how slow they are. */
const copiesOf = (inputs: Inputs): number =>
  firstGiven(read(inputs, 'lease.copiesOfSlow'), read(inputs, 'lease.copiesOfWork'));

/** What handlers are busy with. Without a slow time, or a share of it, all messages are ordinary ones. */
export function busyOf(inputs: Inputs) {
  const rate = read(inputs, 'workload.throughput');
  const work = read(inputs, 'consumer.workTime');
  const slow = read(inputs, 'consumer.slowTime');
  const slowShare = read(inputs, 'consumer.slowShare');
  const handlers = read(inputs, 'consumer.atWork');
  const known = (copies: number): number => Math.max(1, firstGiven(copies, 1));
  const workCopies = known(read(inputs, 'lease.copiesOfWork'));
  const slowCopies = known(copiesOf(inputs));

  const mean = firstGiven((1 - slowShare) * work + slowShare * slow, work);
  const busy = firstGiven((1 - slowShare) * work * workCopies + slowShare * slow * slowCopies, work * workCopies);
  const capacity = handlers / mean;
  const utilisation = (rate * busy) / handlers;
  const done = rate / utilisation;
  const peak = rate * read(inputs, 'workload.peakFactor');
  return {
    'consumer.meanWorkTime': mean,
    'consumer.busyTime': busy,
    'consumer.capacity': capacity,
    'consumer.utilisation': utilisation,
    'consumer.peakUtilisation': utilisation * read(inputs, 'workload.peakFactor'),
    'consumer.handlersNeeded': wholePart((rate * busy) / firstGiven(read(inputs, 'provision.utilization'), 0.7)) + 1,
    'consumer.backlogPerHour': 3600 * atLeastZero(rate - done),
    'consumer.peakBacklogPerHour': 3600 * atLeastZero(peak - done),
    'consumer.instanceRate': leastOf(rate, capacity) / read(inputs, 'consumer.instances'),
    'drain.rate': firstGiven(read(inputs, 'consumer.drainRate'), handlers / busy),
  };
}

type Busy = ReturnType<typeof busyOf>;

/** From delivery to acknowledgement: as long as the work takes, and as long as the handler is allowed to take. */
export function holdsOf(inputs: Inputs) {
  const underLease = (seconds: number): number => onlyWith(read(inputs, 'lease.firstInterval'), seconds);
  const stoppedAfter = read(inputs, 'run.timeLimit');
  const before = firstGiven(read(inputs, 'consumer.batchWindow'), 0);
  const after = firstGiven(read(inputs, 'consumer.acknowledgeInterval'), 0);
  return {
    'lease.held': underLease(longestOf(read(inputs, 'lease.heldUsually'), read(inputs, 'lease.heldIfSlow'))),
    'lease.heldAtMost': underLease(before + stoppedAfter + after),
  };
}

/** Buffers fill after an outage, or with a burst that is at most the traffic of a day. */
function backlogOf(inputs: Inputs, busy: Busy, outage: number, fullBufferTime: number) {
  const rate = read(inputs, 'workload.throughput');
  const allBuffers = read(inputs, 'consumer.boundedBuffer') * firstGiven(read(inputs, 'consumer.instances'), 1);
  const burst = rate * DAY < allBuffers ? rate * DAY : allBuffers;
  const backlog = onlyWith(fullBufferTime, longestOf(burst, rate * outage));
  const handlers = read(inputs, 'consumer.handlers');
  const rounds = backlog / firstGiven(read(inputs, 'consumer.atWork'), handlers);
  const waits = read(inputs, 'consumer.buffer') > handlers;
  const time = waits ? shortestOf(fullBufferTime, rounds * busy['consumer.meanWorkTime']) : 0;
  return { backlog, time: onlyWith(backlog, time), inOneDay: shortestOf(backlog, busy['drain.rate'] * DAY) };
}

/** Buffers that outlive their lease, and work that does. */
export function leasesOf(inputs: Inputs, busy: Busy, outage: number, runnable: number) {
  const rate = read(inputs, 'workload.throughput');
  const perDay = rate * DAY;
  const mean = busy['consumer.meanWorkTime'];
  const lease = read(inputs, 'lease.firstInterval');
  const inBuffer = read(inputs, 'lease.inBuffer');
  const head = read(inputs, 'lease.beginsAtHandler');
  const handlers = read(inputs, 'consumer.handlers');
  const buffer = read(inputs, 'consumer.buffer');
  const limit = read(inputs, 'source.deliveries');
  const comesWhole = read(inputs, 'consumer.receivesWhole') > 0;

  // A handler works off so many within a lease; none of them is safe when not even one is.
  const each = inBuffer / mean + head;
  const inTime = comesWhole ? handlers * wholePart(each) : wholePart(handlers * each);
  const safe = atMostOne(wholePart(lease / mean)) * inTime;
  const firstLate = atLeastZero(1 - safe / buffer);
  const batchTime = read(inputs, 'consumer.settledTogether') * mean;
  const lateBatch = Number.isNaN(batchTime / lease) ? Number.NaN : nextWhole(batchTime / lease) > 1 ? 1 : 0;
  const late = longestOf(comesWhole ? firstLate : nextWhole(firstLate), lateBatch);

  const turns = comesWhole ? nextWhole(buffer / handlers) : buffer / handlers;
  const leases = ((turns - head) * mean) / inBuffer;
  const refused = read(inputs, 'lease.refusesLate') * nextWhole(leases) > 1;
  const one = Math.max(1, nextWhole(leases));
  const copies = Number.isNaN(leases) ? Number.NaN : refused ? limit : shortestOf(limit, one);
  const part = read(inputs, 'consumer.refillAt') * leases;
  const least = Number.isNaN(part) ? Number.NaN : shortestOf(copies, Math.max(1, nextWhole(part)));
  const repeats = comesWhole ? read(inputs, 'lease.wholeBufferRepeats') / buffer : late * (copies - 1);
  const feedsItself = atMostOne(wholePart(busy['consumer.utilisation'] * (1 + repeats)));

  const slowShare = read(inputs, 'consumer.slowShare');
  const ofSlow = firstGiven(slowShare * (copiesOf(inputs) - 1), read(inputs, 'consumer.noSlowWork'));
  const ofOrdinary = read(inputs, 'lease.ordinaryShare') * (read(inputs, 'lease.copiesOfWork') - 1);
  const expired = Number.isNaN(lease) ? Number.NaN : atMost(perDay * sumOf(ofSlow, ofOrdinary), runnable);
  const variedMean = read(inputs, 'lease.meanOfVariedWork');
  const varied = onlyWith(variedMean, shortestOf(1 / (Math.exp(lease / variedMean) - 1), limit - 1));
  const holds = holdsOf(inputs);
  const { backlog, time, inOneDay } = backlogOf(inputs, busy, outage, (turns - head) * mean * onlyWith(inBuffer, 1));
  const onlyRepeats = (86_400 / mean) * firstGiven(read(inputs, 'consumer.atWork'), read(inputs, 'consumer.handlers'));
  const allDay = atMost(feedsItself * perDay * repeats, runnable);
  return {
    ...holds,
    'lease.backlog': backlog,
    'lease.bufferTime': time,
    'duplicates.fullBufferWorst':
      time > inBuffer
        ? firstGiven(atMost(longestOf(allDay, inOneDay * repeats), runnable), onlyRepeats)
        : onlyWith(time, 0),
    'lease.roundsInTime': each,
    'lease.safePrefetch': safe,
    'lease.firstLateShare': firstLate,
    'lease.lateShare': late,
    'lease.leasesOfBuffer': leases,
    'lease.bufferCopies': copies,
    'lease.bufferCopiesLeast': least,
    'lease.bufferRepeats': repeats,
    'duplicates.bufferExpiry': allDay,
    'outage.bufferRepeats': rate * outage * repeats,
    'lease.copies': copiesOf(inputs),
    'lease.atOnce': read(inputs, 'lease.mostAtOnce'),
    'lease.overlap': atLeastZero(firstGiven(holds['lease.held'], read(inputs, 'consumer.slowTime')) - lease),
    'lease.slack': read(inputs, 'lease.ofTheDead') - read(inputs, 'lease.renewedEvery'),
    'lease.repeatsIfVaried': varied,
    'duplicates.leaseExpiry': expired,
    'duplicates.leaseExpiryWorst': atMost(
      read(inputs, 'workload.peakFactor') * longestOf(expired, perDay * varied),
      runnable,
    ),
    'lease.deadLetteredPerDay': perDay * read(inputs, 'lease.givenUpShare'),
  };
}

/** What interruptions repeat in a day has arrived in that day, and is run again. */
const replayable = (inputs: Inputs, count: number, runnable: number): number =>
  atMost(atMost(count, runnable), read(inputs, 'workload.throughput') * DAY);

/** "Redelivered is not repeated". A stated 0 of crashes repeats nothing, and neither does a single delivery. */
export function crashesOf(inputs: Inputs, busy: Busy, runnable: number) {
  const rate = busy['consumer.instanceRate'];
  const peak = read(inputs, 'workload.throughput') * read(inputs, 'workload.peakFactor');
  const peakRate = leastOf(peak, busy['consumer.capacity']) / read(inputs, 'consumer.instances');
  const utilisation = busy['consumer.utilisation'];
  const buffer = read(inputs, 'consumer.buffer');
  const timer = read(inputs, 'consumer.acknowledgeInterval');
  const batch = read(inputs, 'consumer.settledTogether') - 1;
  const gatherers = read(inputs, 'consumer.gatherers');
  const single = read(inputs, 'consumer.settledAfter');
  const unacked = read(inputs, 'consumer.unacked');

  const batches = firstGiven(gatherers * shortestOf(utilisation, 1), 1);
  const unsettled = firstGiven((rate * timer) / 2, (batches * batch) / 2);
  // Little's law, for one instance.
  const inAll = read(inputs, 'workload.throughput') * busy['consumer.meanWorkTime'];
  const handlers = read(inputs, 'crash.mostRunning');
  const running = atMost(handlers, inAll / firstGiven(read(inputs, 'consumer.instances'), 1));
  const cut = read(inputs, 'crash.repeatedShare');
  const repeated = cut * firstGiven(unacked / 2, unsettled, rate * single, running);
  // A whole transaction commits before the first of its messages is acknowledged.
  const perTransaction = read(inputs, 'inbox.messagesPerTransaction');
  const unacknowledged = firstGiven(peakRate * timer, firstGiven(gatherers, 1) * batch, handlers);
  const committed = longestOf(unacknowledged, handlers * perTransaction);
  const mostRepeated = Math.sign(cut) * firstGiven(unacked, committed);
  const held = sumOf(rate * busy['consumer.meanWorkTime'], unsettled);
  const empty = Number.isNaN(buffer) ? buffer : 0;
  const full = utilisation >= 1 ? buffer : empty;
  const crashes = read(inputs, 'consumer.crashRate');
  const none = read(inputs, 'consumer.noCrashes');
  const inDay = (each: number): number =>
    read(inputs, 'source.deliveries') === 1 ? 0 : firstGiven(replayable(inputs, crashes * each, runnable), none);
  const onLog = commitsOf(inputs, busy, runnable);
  const dead = read(inputs, 'lease.ofTheDead');
  return {
    'crash.redeliveredAfter': dead + firstGiven(read(inputs, 'source.leaseCheck'), 0),
    'crash.redelivered': Number.isNaN(utilisation) ? Number.NaN : shortestOf(buffer, longestOf(held, full)),
    'crash.redeliveredWorst': buffer,
    'crash.unsettled': unsettled,
    'crash.running': running,
    'crash.duplicates': repeated,
    'crash.duplicatesWorst': mostRepeated,
    'duplicates.consumerCrash': inDay(firstGiven(onLog['rebalance.replayMean'], repeated)),
    'duplicates.consumerCrashWorst': inDay(firstGiven(onLog['rebalance.replayWorst'], mostRepeated)),
  };
}

/** Commits and "whichever comes first". */
export function commitsOf(inputs: Inputs, busy: Busy, runnable: number) {
  const rate = read(inputs, 'workload.throughput');
  const peak = rate * read(inputs, 'workload.peakFactor');
  const partitions = read(inputs, 'source.partitions');
  const interval = read(inputs, 'commit.interval');
  const every = shortestOf(
    read(inputs, 'commit.count'),
    read(inputs, 'consumer.commitBytes') / read(inputs, 'source.messageSize'),
  );
  // The message that fills the count is committed with the others.
  const counted = partitions * atLeastZero(every - 1);
  const uncommitted = (perSecond: number): number => shortestOf(perSecond * interval, counted);

  const fetch = read(inputs, 'commit.fetch');
  const load = busy['consumer.utilisation'];
  const meanwhile = busy['consumer.instanceRate'] * read(inputs, 'consumer.acknowledgeTime');
  const arrived = longestOf(1, meanwhile / atLeastZero(1 - load));
  const fetched = [fetch, meanwhile, load].some(Number.isNaN) ? Number.NaN : Math.min(fetch, arrived);
  const steady = meanwhile + (load * (fetched - 1)) / 2;
  // A commit takes 5 ms unless it is stated, and a busy instance polls less often.
  const pollEvery = firstGiven(read(inputs, 'consumer.acknowledgeTime'), 0.005) / firstGiven(atLeastZero(1 - load), 1);
  const polled = longestOf(1, (pollEvery * rate) / firstGiven(read(inputs, 'consumer.instances'), 1));
  const usual = Math.min((fetch - 1) / 2, polled);
  const ofFetch = Number.isNaN(steady) ? usual : load < 1 ? steady : (fetch - 1) / 2;

  const moved = read(inputs, 'rebalance.movedShare');
  const movedWorst = read(inputs, 'rebalance.movedShareWorst');
  const mean = firstGiven(read(inputs, 'commit.ofInvocation'), ofFetch, (moved * uncommitted(rate)) / 2);
  const worst = firstGiven(fetch, movedWorst * uncommitted(peak));
  const draining = Number.isNaN(interval) ? Number.NaN : uncommitted(busy['drain.rate']);
  const graceful = read(inputs, 'consumer.gracefulShare');
  const [rebalances, crashes] = [read(inputs, 'consumer.rebalanceRate'), read(inputs, 'consumer.crashRate')];
  const saved = 1 - read(inputs, 'rebalance.gracefulReplay');
  const others = rebalances - Math.min(rebalances, crashes);
  const abrupt = others - Math.min(others, rebalances * graceful);
  const hit = (weight: number): number =>
    firstGiven(others - (others - weight * abrupt) * saved, rebalances * (1 - graceful * saved));
  return {
    'commit.every': every,
    'commit.counted': counted,
    'commit.countFrom': (partitions * every) / interval,
    'commit.fetched': fetched,
    'commit.ofBacklog': (fetch - 1) / 2,
    'commit.ofUsualFetch': usual,
    'rebalance.otherRate': others,
    'rebalance.abruptRate': abrupt,
    'commit.ofFetch': ofFetch,
    'rebalance.replayMean': mean,
    'rebalance.replayWorst': worst,
    'rebalance.replayWhileCatchingUpMean': (moved * draining) / 2,
    'rebalance.replayWhileCatchingUp': movedWorst * draining,
    'duplicates.rebalance': replayable(inputs, hit(read(inputs, 'rebalance.statesGracefulShare')) * mean, runnable),
    'duplicates.rebalanceWorst': replayable(inputs, hit(1) * worst, runnable),
  };
}
