// Rules on when a consumer acknowledges messages or commits offsets (`practices.progress`), and on unlimited retries.
import { acknowledgesFirst } from '../delivery/deliveries.ts';
import { readOptionalChoice, flag, isFromSystem } from '../inputs/profile.ts';
import { findNativeSetting, spellSetting } from '../inputs/setting-names.ts';
import { findQuotedFact } from '../inputs/system.ts';
import { includeIfKnown, isHarmful, type Rule } from './rule.ts';

export const progressRules: readonly Rule[] = [
  {
    id: 'progress.auto-commit-hands-off',
    level: 'failure',
    needsConsumer: true,
    when: 'Auto-commit is enabled, and messages are processed asynchronously.',
    why: 'Offsets are committed before processing finishes. A crash or deployment loses messages while consumer lag looks healthy.',
    risk: 'crash-loses',
    applies: ({ profile }) =>
      isHarmful(profile) &&
      readOptionalChoice(profile, 'practices.progress') === 'auto-commit' &&
      flag(profile, 'practices.handsOff') === true,
    message:
      'Auto-commit with asynchronous processing is at-most-once. It commits unfinished messages, so {loss.atMostOnce} can be lost.',
    figures: ['loss.atMostOnce'],
    fix: { 'practices.progress': 'after-effect' },
    advice: 'Commit manually, up to the first unfinished offset, or finish processing before the next poll.',
  },
  {
    id: 'progress.on-receipt',
    level: 'failure',
    needsConsumer: true,
    when: 'Messages are acknowledged on receipt, and losing one matters.',
    why: 'A crash between the acknowledgement and the end of processing loses the message.',
    risk: 'crash-loses',
    check: (context) => {
      const { profile } = context;
      if (!isHarmful(profile)) return undefined;
      const remedy = { inputs: ['practices.progress'], fix: { 'practices.progress': 'after-effect' } } as const;
      const fact = findQuotedFact(profile.framework ?? profile.systems?.source, 'early-acknowledgement');
      const isDefault = fact !== undefined && isFromSystem(profile, 'practices.progress');
      const isFromFiles = profile.inputs.get('source.system')?.origin.kind === 'setting';
      const unreadCodeNote = isFromFiles ? ' Application code was not read, and may already set it.' : '';
      if (acknowledgesFirst(profile) && isDefault)
        return {
          ...remedy,
          message: `By default, a crash loses the messages in progress${includeIfKnown(context, 'loss.atMostOnce', ': {loss.atMostOnce}')}. ${fact.text}${unreadCodeNote}`,
          figures: ['loss.atMostOnce'],
          advice: `Enable ${findNativeSetting(profile, 'practices.progress')?.name}, or enqueue unfinished work again from your own records.`,
        };
      if (acknowledgesFirst(profile))
        return {
          ...remedy,
          message:
            'Acknowledging on receipt is at-most-once: {loss.atMostOnce} are lost when consumers stop or handlers fail.',
          figures: ['loss.atMostOnce'],
          advice: 'Acknowledge after processing, and deduplicate the redeliveries.',
        };
      // The system acknowledges on receipt by default, but its catalog entry assumes late acknowledgement so that its
      // timeouts are still checked, as for Celery. Warn that the user has to enable late acknowledgement.
      if (!isDefault) return undefined;
      return {
        ...remedy,
        level: 'warning',
        message: `By default, a crash loses the message in progress. ${fact.text}${unreadCodeNote}`,
        advice: `Set ${spellSetting(profile, 'practices.progress', 'after-effect')}, which the rest of this plan assumes.`,
      };
    },
  },
  {
    id: 'progress.unbounded-retries',
    level: 'warning',
    needsConsumer: true,
    when: 'Retries have no backoff and no limit.',
    why: 'Immediate retries add load during an incident, and no dedup window can cover unlimited retries.',
    risk: 'endless-retries',
    applies: ({ profile }) => readOptionalChoice(profile, 'practices.retries') === 'immediate-unbounded',
    message:
      'Retries have no backoff and no limit. They add to the load during an incident ({traffic.peakPerSecond} at peak), and can outlast any dedup window.',
    figures: ['traffic.peakPerSecond'],
    fix: { 'practices.retries': 'bounded-backoff' },
    advice:
      'Limit retries, use exponential backoff, and dead-letter messages that still fail. Describe the policy with horizons.retryBase, horizons.retryCap and horizons.retryAttempts.',
  },
];
