import type { Lanes } from './ledger.ts';
import type { Outcome, Scenario } from './scenario.ts';
import type { DrillSpace } from './space.ts';
import type { Supervisor } from './supervisor.ts';

const pollSeconds = 0.3;

/** A message counts as lost after it has been missing for this long from an idle, empty queue. */
const lossSeconds = 3;

/** Idle polls after which the consumers of a log are restarted. */
const pollsBeforeRestart = 6;

/** Waits until the consumers have emptied the queues or stopped making progress, and counts the result. */
export async function drain(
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
    await supervisor.wait(pollSeconds);
    // The last batch of a steady load would never fill. The batches of a backlog are left alone until it is consumed.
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
    const idle = idlePolls * pollSeconds;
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
