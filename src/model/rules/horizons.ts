import { quantity } from '../inputs/profile.ts';
import type { Rule } from './rule.ts';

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
    risk: { text: 'an outage outlasts the retention', count: 'retention.lostByOutage', isIncident: true },
    applies: ({ profile, value }) => {
      const outage = quantity(profile, 'horizons.outage');
      const kept = value('retention.effective');
      return outage !== undefined && kept !== undefined && outage > kept;
    },
    message:
      'An outage of {horizons.outage} outlasts the retention of the source ({retention.effective}): the oldest {retention.lostByOutage} are deleted unread.',
    figures: ['horizon.outage', 'retention.lostByOutage'],
    advice: 'Retain messages for longer than the longest outage plus the time to drain its backlog.',
  },
];
