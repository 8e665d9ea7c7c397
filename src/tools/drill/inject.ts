import type { ConsumerProcess } from './consumer/process.ts';
import type { Scenario } from './scenario.ts';
import type { Supervisor } from './supervisor.ts';

/** The successor may never start: its partition can have no new records, or a lock of the victim can block it. */
const takeoverSeconds = 15;

/** Injects the scenario's fault into the victim, and lets the successor take over. */
export async function injectFault(
  supervisor: Supervisor,
  { fault, application, queue, takeoverDelay = 0, duration = 0, consumerTimeout }: Scenario,
  victim: ConsumerProcess,
  successor: ConsumerProcess | undefined,
): Promise<void> {
  if (fault === 'none') return;
  // The gap between two steps lasts milliseconds. Production hits it eventually, and a short drill has to aim for it.
  const hasGap = application.deviations.length > 0 || application.claims !== undefined;
  const holds = fault === 'stall' || fault === 'rewind' || hasGap;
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
