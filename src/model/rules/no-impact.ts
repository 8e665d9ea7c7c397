import type { RuleId } from '../../generated/ids.ts';
import { choice, type Profile } from '../inputs/profile.ts';
import type { RiskId } from './risks.ts';

/**
 * Rules that declare a `risk` (a way to lose or repeat messages), but whose problem can also stop or overload the
 * service. They keep their level even with an impact of `none`.
 */
const stopsService: ReadonlySet<RuleId> = new Set<RuleId>([
  'broker.shard-quota',
  'claim.shorter-than-work',
  'consumer.poison-batch-repeats',
  'consumer.session-timeout',
  'inbox.duplicate-not-acknowledged',
  'inbox.key-without-handler',
  'lease.applied-and-given-up',
  'lease.shorter-than-work',
  'outbox.slot-lost',
  'producer.acks-with-idempotence',
  'producer.too-many-in-flight',
  'progress.unbounded-retries',
  'transaction.random-id',
]);

/**
 * Rules that declare no `risk`, although their only consequence is repeated or lost messages. They need none, because
 * they always fail, only say what is unknown, or concern windows and delays, which the gate compares directly.
 */
const repeatsOrLoses: ReadonlySet<RuleId> = new Set<RuleId>([
  'inputs.state-window',
  'lease.below-time-limit',
  'lease.not-read',
  'observed.unexplained',
  'provider.no-key',
  'reliance.call-outside-the-inbox',
  'reliance.offsets-not-comparable',
  'settings.not-read',
  'table.retention-below-window',
  'window.count-limit-first',
  'window.eviction-first',
  'window.not-covered',
  'window.resend-delay-unknown',
  'window.resend-not-covered',
  'window.retention-first',
]);

/** Whether a rule reports only duplicates or lost messages, and the profile accepts both. */
export const hasNoImpact = ({ id, risk }: { readonly id: RuleId; readonly risk?: RiskId }, profile: Profile): boolean =>
  choice(profile, 'effect.harm') === 'none' && (risk === undefined ? repeatsOrLoses.has(id) : !stopsService.has(id));

export const noImpact = 'An impact of none accepts duplicates and lost messages.';
