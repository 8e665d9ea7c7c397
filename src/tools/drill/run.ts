import { StoreError } from '../connections/driver.ts';
import { groups } from './brokers/broker.ts';
import type { ConsumerProcess } from './consumer/process.ts';
import { drain } from './drain.ts';
import { injectFault } from './inject.ts';
import { Load } from './load.ts';
import type { Outcome, Scenario } from './scenario.ts';
import type { DrillSpace } from './space.ts';
import { Supervisor } from './supervisor.ts';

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
        : supervisor.spawn(fault === 'second-owner' ? groups.second : groups.main),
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
