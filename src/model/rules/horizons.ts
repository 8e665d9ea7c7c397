import { printQuantity } from '../../units/index.ts';
import { roundDuration } from '../capacity/usual-values.ts';
import { inputNumber } from '../evaluation/input-values.ts';
import { constants } from '../formula/constants.ts';
import { quantity } from '../inputs/profile.ts';
import { findNativeSetting, markAssumed } from '../inputs/setting-names.ts';
import type { RuleResult, Rule } from './rule.ts';

const day = constants.oneDay.value;

/** The limit of SQS. A longer retention is not available on every broker. */
const longestRetention = 14 * day;

/** The most that Lambda accepts. */
const longestRecordAge = 7 * day;

function reportRecordAge(outage: number, retention: number): RuleResult {
  const age = Math.min(longestRecordAge, retention, roundDuration(2 * outage));
  return {
    message:
      'An outage of {horizons.outage} outlasts the maximum record age of {consumer.maximumAge}: the oldest {retention.lostByOutage} are discarded unprocessed.',
    figures: ['horizon.outage', 'retention.lostByOutage'],
    inputs: ['consumer.maximumAge', 'horizons.outage'],
    ...(age > outage && { fix: { 'consumer.maximumAge': age } }),
    advice:
      age > outage
        ? `Raise the maximum record age to ${printQuantity(age, 's')}, or keep discarded records in an on-failure destination in S3.`
        : 'Remove the maximum record age, and retain records for longer than the outage.',
  };
}

export const horizonRules: readonly Rule[] = [
  {
    id: 'horizon.beyond-retention',
    level: 'info',
    needsConsumer: true,
    when: 'A replay reaches further back than the broker keeps messages.',
    why: 'Deleted messages cannot be replayed from the broker, so the window may be longer than necessary.',
    applies: ({ profile, value }) => {
      const replay = quantity(profile, 'horizons.replay');
      const kept = value('retention.effective');
      return replay !== undefined && kept !== undefined && replay > kept;
    },
    message:
      'A replay of {horizons.replay} reaches further back than the source keeps messages ({retention.effective}).',
    figures: ['horizon.replay', 'retention.effective'],
    advice: 'Limit the replay to {retention.effective}, unless it comes from an archive or a backup.',
  },
  {
    id: 'outage.exceeds-retention',
    level: 'failure',
    needsConsumer: true,
    when: 'An outage lasts longer than the broker keeps messages, or than the maximum record age of the consumer.',
    why: 'The oldest messages are deleted before the consumer returns, and are lost.',
    risk: 'retention-ends',
    check: ({ profile, value }) => {
      const outage = quantity(profile, 'horizons.outage') ?? 0;
      const kept = value('retention.effective') ?? Infinity;
      const limit = value('retention.longestOutage') ?? Infinity;
      if (outage <= limit) return undefined;
      if (limit < kept) return reportRecordAge(outage, kept);
      const most = findNativeSetting(profile, 'source.retention')?.maximum ?? longestRetention;
      const retention = Math.min(most, roundDuration(Math.max(day, 2 * outage)));
      const loss =
        inputNumber(profile, 'consumer.skipsBacklog') > 0
          ? 'the oldest messages are deleted and auto.offset.reset=latest skips the rest, which loses {retention.lostByOutage}'
          : 'the oldest {retention.lostByOutage} are deleted unread';
      const isEnough = retention > outage && kept === quantity(profile, 'source.retention');
      return {
        message: `An outage of {horizons.outage} outlasts the source's retention of {retention.effective}${markAssumed(profile, 'source.retention')}: ${loss}.`,
        figures: ['horizon.outage', 'retention.lostByOutage'],
        ...(isEnough && { fix: { 'source.retention': retention } }),
        advice: isEnough
          ? `Retain messages for ${printQuantity(retention, 's')}, which leaves time to drain the backlog.`
          : 'Retain or archive messages for longer than the longest outage plus the time to drain its backlog.',
      };
    },
  },
];
