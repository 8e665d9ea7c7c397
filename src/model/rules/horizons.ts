import { printQuantity } from '../../units/index.ts';
import { roundDuration } from '../capacity/usual-values.ts';
import { inputNumber } from '../evaluation/input-values.ts';
import { constants } from '../formula/constants.ts';
import { quantity } from '../inputs/profile.ts';
import { findNativeSetting, markAssumed } from '../inputs/setting-names.ts';
import type { Rule } from './rule.ts';

const day = constants.oneDay.value;

/** The limit of SQS. A longer retention is not available on every broker. */
const longestRetention = 14 * day;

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
    when: 'An outage lasts longer than the broker keeps messages.',
    why: 'The oldest messages are deleted before the consumer returns, and are lost.',
    risk: 'retention-ends',
    check: ({ profile, value }) => {
      const outage = quantity(profile, 'horizons.outage') ?? 0;
      const kept = value('retention.effective') ?? Infinity;
      if (outage <= kept) return undefined;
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
