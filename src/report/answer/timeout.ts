import { acknowledgesFirst, type Plan } from '../../model/index.ts';
import { findNativeSetting, flag, isFromSystem, quantity } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { endSentence, withFlags } from './input-hints.ts';

/** In seconds. A longer timeout is not mentioned, because few handlers take that long. */
const shortTimeout = 300;

/**
 * Warns that a slow handler exceeds the broker's short default timeout, which is that broker's best-known cause of
 * duplicates. Applies only if the processing time is unknown.
 */
export function describeTimeout(plan: Plan): readonly Text[] {
  const { profile } = plan;
  const isWorkTimeUnknown = plan.verdict.requirements.some(
    ({ id, inputs }) => id === 'handler-meets-its-deadline' && inputs.includes('consumer.workTime'),
  );
  const input = profile.systems?.source?.heartbeatsBetweenMessages ? 'consumer.sessionTimeout' : 'source.lease';
  const name = findNativeSetting(profile, input)?.name;
  if (
    !isWorkTimeUnknown ||
    name === undefined ||
    !isFromSystem(profile, input) ||
    flag(profile, 'source.pushes') === true
  )
    return [];
  if (acknowledgesFirst(profile) || quantity(profile, 'source.deliveries') === 1) return [];
  const [timeout = 0, renewed = 0] = [quantity(profile, input), quantity(profile, 'consumer.leaseRenewal')];
  if (Math.max(timeout, renewed) > shortTimeout) return [];
  if (isFromSystem(profile, 'consumer.renewEvery') && !profile.inputs.has('consumer.leaseRenewal'))
    return [
      endSentence(
        withFlags(
          plan,
          `A worker renews its lock, unless it is blocked for about ${name} ({${input}}). Its messages are then redelivered`,
          [],
        ),
      ),
    ];
  const renewal = renewed > timeout ? ', renewed for up to {consumer.leaseRenewal}' : '';
  const work = input === 'source.lease' ? 'Buffering and processing' : 'Processing without a heartbeat';
  const text = `${work} must take less than ${name} ({${input}}${renewal}), or the message is redelivered`;
  return [endSentence(withFlags(plan, text, ['consumer.workTime']))];
}
