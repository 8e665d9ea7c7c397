// Runs one scenario of a drill. The fault is injected into one consumer process, the victim, and a successor process
// takes over. A lane is a queue or topic with its own load, and gives one sample of the fault.
import { StoreError } from '../connections/driver.ts';
import { consumerGroups } from './brokers/broker.ts';
import type { ConsumerProcess } from './consumer/process.ts';
import { Load } from './load.ts';
import type { Outcome, Scenario } from './scenario.ts';
import type { DrillSpace } from './space.ts';
import { Supervisor } from './supervisor.ts';
import type { Lanes } from './ledger.ts';

/** Consumers with less lag than this are in a steady state. */
const steadyLagSeconds = 0.3;
const catchUpSeconds = 15;
const lagPollSeconds = 0.25;

/** @throws StoreError, or Cancelled when the signal is aborted */
export async function runScenario(space: DrillSpace, scenario: Scenario, signal?: AbortSignal): Promise<Outcome> {
  const { members, rate, fault, repetitions, trigger, cooldown = 0 } = scenario;
  const lanes = await space.createLanes(scenario.lanes, scenario.messagesPerLane, scenario.queue);
  const supervisor = new Supervisor(space, scenario, lanes, signal);
  const load = new Load(scenario, space.broker, lanes);

  const measureLag = async (): Promise<number> => {
    if (rate === undefined) return 0;
    const waiting = load.published - (await space.ledger.countReceived(lanes)) / scenario.lanes;
    // The newest message is normally still in flight.
    return Math.max(0, waiting - 1) / rate;
  };
  const awaitTrigger = async (victim: ConsumerProcess): Promise<void> => {
    if (!('seconds' in trigger)) return supervisor.expect([victim], 'triggered');
    if (members === 1) await supervisor.expect([victim], 'started');
    // The fault follows an uninterrupted stretch of steady load, unless the consumers never catch up.
    const deadline = performance.now() + catchUpSeconds * 1000;
    for (let steadySince = performance.now(); performance.now() - steadySince < trigger.seconds * 1000;) {
      await supervisor.wait(lagPollSeconds);
      if ((await measureLag()) > steadyLagSeconds && performance.now() < deadline) steadySince = performance.now();
    }
    if (rate !== undefined && fault !== 'none' && load.isExhausted) {
      throw new StoreError('failed', 'the load ended before the fault was injected', 'Increase --rows.');
    }
  };

  let publishing: Promise<void> | undefined;
  try {
    let victim = supervisor.spawn();
    const active = [victim, ...Array.from({ length: members - 1 }, () => supervisor.spawn())];
    // Successors start now, so that their start-up time does not delay the takeover.
    const successors = Array.from({ length: repetitions }, () =>
      fault === 'cut' || fault === 'none'
        ? undefined
        : supervisor.spawn(fault === 'second-owner' ? consumerGroups.second : consumerGroups.main),
    );
    if (rate === undefined) await load.run();
    await supervisor.expect(supervisor.alive, 'prepare');
    await supervisor.perform(active, 'subscribe');
    if (rate !== undefined) publishing = load.run().catch((error: unknown) => supervisor.fail(error));

    let atFault = { lag: 0, publishedBeforeFault: 0 };
    for (const successor of successors) {
      await awaitTrigger(victim);
      const lag = await measureLag();
      await supervisor.wait(load.secondsUntilMidpoint);
      atFault = { lag, publishedBeforeFault: load.published };
      await injectFault(supervisor, scenario, victim, successor);
      victim = successor ?? victim;
    }
    await supervisor.wait(cooldown);
    load.stop();
    await publishing;

    const counts = await drain(space, supervisor, scenario, lanes, load.published);
    const processed = supervisor.sum('processed');
    const times = {
      work: supervisor.sum('workSeconds') / processed,
      afterEffect: supervisor.sum('afterEffectSeconds') / processed,
    };
    return { ...counts, ...atFault, times, rate: load.rate, published: load.published, resent: load.resent };
  } finally {
    load.stop();
    await supervisor.killAll();
    // A publish that is still in flight could recreate a queue after the cleanup.
    await publishing;
  }
}

/**
 * The longest wait for the successor to start processing. It may never do so: its partition can have no new records, or
 * a lock of the victim can block it.
 */
const takeoverSeconds = 15;

/** Injects the scenario's fault into the victim, and lets the successor take over. */
async function injectFault(
  supervisor: Supervisor,
  { fault, hitsMessage, application, queue, takeoverDelay = 0, duration = 0, consumerTimeout }: Scenario,
  victim: ConsumerProcess,
  successor: ConsumerProcess | undefined,
): Promise<void> {
  if (fault === 'none') return;
  // A consumer is vulnerable for milliseconds between two of its steps. A short drill would miss that gap, so `hold`
  // stops the victim in the middle of a message until `release`.
  const holds = fault === 'stall' || fault === 'rewind' || hitsMessage === true;
  if (holds) await supervisor.perform([victim], 'hold');

  if (fault === 'rewind') await supervisor.perform([victim], 'rewind');
  if (fault === 'kill' || fault === 'rewind') await victim.kill();
  if (fault === 'pause') victim.pause();
  if (fault === 'cut') victim.request('reconnect');

  await supervisor.wait(takeoverDelay);
  const takeover = performance.now();
  if (successor !== undefined) await supervisor.perform([successor], 'subscribe');
  if (queue.kind === 'log' && duration > 0) {
    await supervisor.waitUntil(() => successor?.hasReached('started') === true, takeoverSeconds);
    await supervisor.wait(duration);
  }
  if (consumerTimeout !== undefined) {
    await supervisor.wait(consumerTimeout);
    await supervisor.perform([victim], 'reconnect');
  }
  await supervisor.wait(duration - (performance.now() - takeover) / 1000);

  // The claim must expire and be taken over before its worker continues.
  if (duration > 0) await supervisor.wait(application.claims?.expiry ?? 0);

  if (fault === 'pause') victim.resume();
  if (holds) victim.request('release');
  if (fault === 'cut') await supervisor.expect([victim], 'reconnect');
}

const drainPollSeconds = 0.3;

/** A message counts as lost after it has been missing for this long from an idle, empty queue. */
const lossSeconds = 3;

/** Idle polls after which the consumers of a log are restarted. */
const pollsBeforeRestart = 6;

/** Waits until the consumers have emptied the queues or stopped making progress, and counts the result. */
async function drain(
  { broker, ledger }: DrillSpace,
  supervisor: Supervisor,
  { idleTimeout, queue, rate }: Scenario,
  lanes: Lanes,
  published: number,
): Promise<Pick<Outcome, 'lanes' | 'isUnfinished'>> {
  const deadLetters = new Set<number>();
  let progress = -1;
  // Idle time is counted in polls, which slow down along with everything else on a busy machine.
  let idlePolls = 0;
  let restarts = 0;
  for (;;) {
    await supervisor.wait(drainPollSeconds);
    // Flush partial batches, because the last one would never fill. If all messages were published in advance (no
    // `rate`), wait until the consumers are idle, so that the earlier batches keep their size.
    if (rate !== undefined || idlePolls > 0) await supervisor.perform(supervisor.alive, 'flush');
    const previous = progress;
    progress = supervisor.sum('received') + supervisor.sum('processed');
    idlePolls = progress === previous ? idlePolls + 1 : 0;
    if (idlePolls < 2) continue;

    let remaining = supervisor.alive.reduce((sum, { counters }) => sum + counters.inProgress, 0);
    for (const name of lanes.queues) {
      remaining += await broker.backlog(name);
      if (queue.deliveries === undefined) continue;
      for (const message of (await broker.deadLetters?.(name)) ?? []) deadLetters.add(message);
    }
    const idle = idlePolls * drainPollSeconds;
    if (remaining === 0 || idle > idleTimeout) {
      const counts = await ledger.countLanes(lanes, published, deadLetters);
      const isComplete = counts.every(({ missing }) => missing === 0);
      if (isComplete || idle > Math.min(lossSeconds, idleTimeout))
        return { lanes: counts, isUnfinished: remaining > 0 };
    }
    // If the last record of a partition failed, it is read again only after the next assignment.
    if (queue.kind === 'log' && idlePolls === pollsBeforeRestart && restarts < 2) {
      restarts += 1;
      await supervisor.perform(supervisor.alive, 'reconnect');
    }
  }
}
