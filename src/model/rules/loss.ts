import { printEstimate, printQuantity } from '../../units/index.ts';
import { usualRetryLimit } from '../capacity/corrections.ts';
import { roundDuration } from '../capacity/usual-values.ts';
import { deliversOnce, expiresBeforeRetry, findFirstRetry } from '../delivery/loss.ts';
import { listSetup } from '../designs/setup.ts';
import { isInputPath } from '../inputs/ids.ts';
import { flag, isStated, type Profile, quantity } from '../inputs/profile.ts';
import { findNativeSetting } from '../inputs/setting-names.ts';
import { type RuleResult, isHarmful, type Rule, type RuleContext } from './rule.ts';
import { findQuotedFact } from '../inputs/system.ts';

/**
 * Advice on recovering lost messages. For a sender that pushes, such as a webhook provider, it adds what is documented
 * about fetching missed events from that sender.
 * @param cure the alternative to fetching them, as a clause that follows "or"
 */
function adviseRecovery(profile: Profile, cure: string): string {
  if (flag(profile, 'source.pushes') !== true) return 'Allow more deliveries, or add a dead-letter destination.';
  const fact = findQuotedFact(profile.systems?.source, 'missed-events');
  const deadLetters = profile.inputs.has('horizons.deadLetter')
    ? ''
    : ' If a dead-letter queue keeps them, set horizons.deadLetter.';
  return `Fetch missed events from the sender, or ${cure}.${fact === undefined ? deadLetters : ` ${fact.text}`}`;
}

function reportEarlyExpiry({ profile, value }: RuleContext): RuleResult | undefined {
  if (quantity(profile, 'consumer.crashRate') === 0 && (value('loss.notRetried') ?? 0) === 0) return undefined;
  const retry = findFirstRetry(profile);
  const retention = roundDuration(usualRetryLimit * retry);
  const isAllowed = retention <= (findNativeSetting(profile, 'source.retention')?.maximum ?? Infinity);
  const isCounted = (value('loss.notRetried') ?? 0) > 0;
  return {
    message: `A message expires after {source.retention}, but its first retry comes after ${printQuantity(retry, 's')}, so crashes lose ${isCounted ? 'up to {loss.notRetried}' : 'messages'}.`,
    figures: isCounted ? ['loss.notRetried'] : [],
    inputs: ['source.retention'],
    ...(isAllowed && { fix: { 'source.retention': retention } }),
    advice: isAllowed
      ? `Retain messages for ${printQuantity(retention, 's')}, or shorten the time until a retry.`
      : 'Shorten the time until a retry.',
  };
}

export const lossRules: readonly Rule[] = [
  {
    id: 'outage.exceeds-retries',
    level: 'failure',
    needsConsumer: true,
    when: 'An outage lasts longer than the retries of a sender that pushes messages.',
    why: 'The sender gives up before the consumer returns, and no dedup design brings those messages back.',
    risk: 'sender-gives-up',
    check: ({ profile, value }) => {
      const retryTime = value('sender.retryTime');
      const outage = quantity(profile, 'horizons.outage') ?? 0;
      if (retryTime === undefined || outage <= retryTime) return undefined;
      const end = outage < 1.01 * retryTime ? 'just before it ends' : 'after {sender.retryTime}';
      const lost = value('loss.outage') === undefined ? 'messages' : '{loss.outage}';
      return {
        message: `An outage of {horizons.outage} loses ${lost}, because the sender ${retryTime === 0 ? 'does not retry' : `stops retrying ${end}`}.`,
        figures: ['loss.outage', 'sender.retryTime'],
        inputs: ['horizons.outage'],
        advice: adviseRecovery(profile, 'store them first in a queue that stays up'),
      };
    },
  },
  {
    id: 'consumer.skips-failed-messages',
    level: 'warning',
    needsConsumer: true,
    when: 'Handlers fail at a stated rate, the source skips a failed message by default, and the profile has no dead letters.',
    why: 'The consumer moves past the message, and no dedup design brings it back.',
    risk: 'no-dead-letters',
    check: ({ profile, value, choice }) => {
      const rate = quantity(profile, 'consumer.errorRate') ?? 0;
      if (rate === 0 || !isHarmful(profile)) return undefined;
      const { skipping: cause, metBy } =
        listSetup(profile, choice().selected).find(({ skipping }) => skipping !== undefined) ?? {};
      if (cause === undefined || metBy === undefined) return undefined;
      const traffic = value('traffic.perDay');
      const failed = traffic === undefined ? '' : ` (${printEstimate(rate * traffic, 'msg/day')})`;
      return {
        message: `By default, the {consumer.errorRate} of messages whose handler fails${failed} are lost. ${cause}`,
        inputs: ['consumer.errorRate', metBy.path].filter(isInputPath),
        fix: { [metBy.path]: metBy.is.includes('true') },
        advice:
          'Retry with a backoff until a temporary error ends, and dead-letter the messages that can never succeed.',
      };
    },
  },
  {
    id: 'delivery.not-retried',
    level: 'warning',
    needsConsumer: true,
    when: 'A failed delivery is neither retried nor dead-lettered, or its message expires before the first retry. It is a note if the broker may have dead letters, or if that is how the sender works and no rate of crashes or errors is set.',
    why: 'A crash, an error or a time limit in the handler loses the message.',
    risk: 'no-retry',
    check: (context) => {
      const { profile, value } = context;
      if (isHarmful(profile) && expiresBeforeRetry(profile)) return reportEarlyExpiry(context);
      if (!isHarmful(profile) || quantity(profile, 'source.deliveries') !== 1) return undefined;
      if (!deliversOnce(profile))
        return (value('horizon.deadLetter') ?? 0) > 0 || flag(profile, 'source.deadLetters') === true
          ? undefined
          : {
              level: 'info',
              message:
                'A failed delivery is not retried, so the message is lost unless it is dead-lettered and redriven.',
              inputs: ['source.deliveries'],
              advice: 'Allow more deliveries, or set horizons.deadLetter if you redrive dead letters.',
            };
      const isCounted = (value('loss.notRetried') ?? 0) > 0;
      if (!isCounted && quantity(profile, 'consumer.crashRate') === 0) return undefined;
      const buffered =
        (quantity(profile, 'consumer.prefetch') ?? 0) > 1 && flag(profile, 'source.pushes') !== true
          ? ' During a backlog, each crash also loses the prefetch buffer of {consumer.prefetch}.'
          : '';
      return {
        level: isCounted || isStated(profile, 'source.deliveries') ? 'warning' : 'info',
        message: `A failed delivery is not retried, so crashes and handler failures lose ${isCounted ? 'up to {loss.notRetried}' : 'messages'}.${buffered}`,
        figures: isCounted ? ['loss.notRetried'] : [],
        inputs: ['source.deliveries'],
        ...(flag(profile, 'source.pushes') !== true && { fix: { 'source.deliveries': usualRetryLimit } }),
        advice: adviseRecovery(profile, 'store each one in your job queue before you process it'),
      };
    },
  },
];
