import { isStated, type Profile } from '../model/inputs.ts';

/** Every input of these sections describes the traffic, the delays or what the handler does. */
const sections = ['workload.', 'horizons.', 'observed.', 'inbox.measured.'];

/** The other inputs that a team finds out, as opposed to those that it sets. */
const paths: ReadonlySet<string> = new Set([
  'producer.system',
  'producer.retryRate',
  'producer.upstreamRetryRate',
  'producer.upstreamAttempts',
  'producer.upstreamCopies',
  'producer.upstreamShare',
  'producer.upstreamHorizon',
  'producer.stableEventTime',
  'producer.keyLifetime',
  'producer.resendsOnPurpose',
  'producer.repeatPeriod',
  'source.system',
  'source.kind',
  'source.order',
  'source.messageSize',
  'source.failover',
  'source.singleOwner',
  'source.retainsAcknowledged',
  'consumer.workTime',
  'consumer.slowShare',
  'consumer.slowTime',
  'consumer.errorRate',
  'consumer.rebalanceRate',
  'consumer.crashRate',
  'outbox.restartRate',
  'outbox.outage',
  'outbox.longestTransaction',
  'effect.system',
  'effect.kind',
  'effect.then',
  'effect.harm',
  'effect.transactionTime',
  'effect.longestTransaction',
  'effect.idempotencyKeyWindow',
  'inbox.rowSize',
  'inbox.lateness',
]);

/**
 * Whether the profile states this input as a fact about its service. Another value would pass the check and leave the
 * service as it is. `impact: none` is a waiver instead, because withdrawing it only turns checks on again.
 */
export function statesFact(profile: Profile, path: string): boolean {
  const isWaiver = path === 'effect.harm' && profile.inputs.get(path)?.value === 'none';
  const isFact = paths.has(path) || sections.some((section) => path.startsWith(section));
  return isFact && !isWaiver && isStated<string>(profile, path);
}
