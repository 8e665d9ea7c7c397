import { isCall } from '../delivery/effects.ts';
import { hasTable } from '../designs/design.ts';
import { choice, readOptionalChoice, flag } from '../inputs/profile.ts';
import { ifOverlapStopped, ifRepeatable, ifTolerated } from './harmless.ts';
import { includeIfKnown, isHarmful, type RuleResult, type Rule, type RuleContext } from './rule.ts';

/** One transaction is the cure only where the effect can have one. */
function adviseMarker({ profile, choice: choose }: RuleContext): Pick<RuleResult, 'fix' | 'advice'> {
  const { recommended, selected, stated } = choose();
  const hasTransaction = !isCall(profile) && flag(profile, 'effect.transactional') === true;
  if (hasTable(recommended, 'call-results'))
    return {
      fix: { 'practices.marker': 'after-effect' },
      advice: 'Send an idempotency key with the call, and store the result after it.',
    };
  if (hasTable(recommended, 'claims') && !hasTransaction)
    return {
      fix: {
        'practices.marker': 'claim',
        ...(!hasTable(selected, 'claims') && stated?.input !== 'practices.marker' && { design: 'claim' }),
      },
      advice: 'Claim the key with an expiry before the effect, and mark it complete afterwards.',
    };
  return {
    fix: { 'practices.marker': 'same-transaction' },
    advice: 'Write the key and the effect in one transaction.',
  };
}

const checkMarker =
  (timing: 'before-effect' | 'after-effect', problem: Pick<RuleResult, 'message' | 'figures'>) =>
  (context: RuleContext): RuleResult | undefined => {
    if (!isHarmful(context.profile) || readOptionalChoice(context.profile, 'practices.marker') !== timing)
      return undefined;
    return { ...problem, inputs: ['practices.marker'], ...adviseMarker(context) };
  };

export const atomicityRules: readonly Rule[] = [
  {
    id: 'inbox.check-then-apply',
    level: 'failure',
    needsConsumer: true,
    when: 'Duplicates are detected by a read before the write.',
    why: 'Two concurrent deliveries both find no key and both apply, typically after a long pause or a timeout.',
    risk: 'overlapping-deliveries',
    harmless: ifRepeatable,
    applies: ({ profile }) =>
      isHarmful(profile) && readOptionalChoice(profile, 'practices.uniqueness') === 'read-before-write',
    message:
      'Duplicates are detected by a read before the write. If a redelivery ({duplicates.hop2}) overlaps the first attempt, both find no key and both apply. The check must be one atomic write.',
    figures: ['duplicates.hop2'],
    fix: { 'practices.uniqueness': 'constraint' },
    advice: 'Enforce the key with a unique constraint, in the same transaction as the effect.',
  },
  {
    id: 'inbox.marker-before-effect',
    level: 'failure',
    needsConsumer: true,
    when: 'The key is committed before the effect.',
    why: 'After a crash between the two, the redelivery is rejected as a duplicate and the message is lost.',
    risk: 'crash-loses',
    check: checkMarker('before-effect', {
      message:
        'The key is stored before the effect. A crash or a handler error in between leaves a key without an effect, so up to {loss.atMostOnce} are skipped without ever being applied.',
      figures: ['loss.atMostOnce'],
    }),
  },
  {
    id: 'inbox.marker-after-effect',
    level: 'failure',
    needsConsumer: true,
    when: 'The key is committed after the effect.',
    why: 'A crash between the two leaves an effect without a key, and the redelivery is applied again.',
    risk: 'late-key',
    harmless: ifRepeatable,
    check: checkMarker('after-effect', {
      message:
        'The key is stored after the effect: a crash in between leaves an effect without a key, and up to {duplicates.hop2} are applied again.',
      figures: ['duplicates.hop2'],
    }),
  },
  {
    id: 'inbox.duplicate-not-acknowledged',
    level: 'warning',
    needsConsumer: true,
    when: 'A detected duplicate is not acknowledged.',
    why: 'The broker redelivers it up to the delivery limit, and the dead-letter queue fills with completed messages.',
    risk: 'repeated-retries',
    applies: ({ profile }) => readOptionalChoice(profile, 'practices.duplicates') === 'rejected',
    message:
      'Detected duplicates ({duplicates.total}) are not acknowledged, so each is redelivered until it is dead-lettered.',
    figures: ['duplicates.total'],
    fix: { 'practices.duplicates': 'acknowledged' },
    advice: 'Acknowledge a duplicate like any completed message.',
  },
  {
    id: 'inbox.set-expires-as-a-whole',
    level: 'failure',
    needsConsumer: true,
    when: 'The whole dedup set is cleared at once, on expiry or at a count limit.',
    why: 'Clearing the set also removes keys that were written a moment ago.',
    risk: 'cleared-set',
    harmless: ifTolerated,
    check: (context) => {
      const { value } = context;
      const isCleared = value('memory.surest') === 0 && value('window.effective') === 0;
      return isCleared && value('memory.longest') !== undefined && value('window.byEviction') === undefined
        ? {
            message: `The whole dedup set ({memory.rows}) is cleared every {memory.longest}, and no duplicate is detected right after that${includeIfKnown(context, 'memory.missedShare', '; {memory.missedShare} of the most delayed duplicates are missed')}.`,
            figures: ['memory.longest', 'memory.rows', 'window.effective'],
            fix: { 'practices.expiry': 'each-key' },
            advice: 'Expire keys individually, or rotate two sets and check both.',
          }
        : undefined;
    },
  },
  {
    id: 'fence.missing',
    level: 'failure',
    needsConsumer: true,
    when: 'A replaced consumer is not fenced out. It is a warning for a design without stored offsets or claims.',
    why: 'After a long pause, a consumer continues work that another one has taken over.',
    risk: 'overlapping-deliveries',
    harmless: ifOverlapStopped,
    check: ({ profile, value, choice: choose }) => {
      if (!isHarmful(profile) || readOptionalChoice(profile, 'practices.fence') !== 'none') return undefined;
      const isLog = choice(profile, 'source.kind') === 'log';
      const overlap = (value('lease.overlap') ?? 0) > 0 ? ', for {lease.overlap} after the timeout' : '';
      const { selected } = choose();
      return {
        ...(!hasTable(selected, 'offsets') && !hasTable(selected, 'claims') && { level: 'warning' }),
        message: isLog
          ? 'A replaced consumer is not fenced out: after a rebalance two consumers can apply the same {rebalance.replayMean}.'
          : `A consumer that timed out is not fenced out: it keeps working alongside its successor${overlap}.`,
        figures: isLog ? ['rebalance.replayMean'] : overlap === '' ? [] : ['lease.overlap'],
        fix: { 'practices.fence': 'conditional-update' },
        advice: hasTable(selected, 'offsets')
          ? 'Update the stored offset only if it equals the offset of the previous record.'
          : 'Send a fencing token with every write, and have the store reject older tokens.',
      };
    },
  },
];
