// Rules about the dedup mechanism that the service relies on (`design` or `practices.reliesOn`): whether it is
// unnecessary, missing, or unable to protect this effect with this source.
import { sendsOutOfOrder } from '../delivery/deliveries.ts';
import { isCall, nameEffect, hasSecondEffect, writesAfterCall } from '../delivery/effects.ts';
import { resendsNothing } from '../delivery/resends.ts';
import { assumesReplay } from '../delivery/unknown-delays.ts';
import { reliesOn } from '../designs/choices.ts';
import { hasProviderKey } from '../designs/condition.ts';
import { hasTable, reliesOnWindow, type DesignContext } from '../designs/design.ts';
import { dropsByKey } from '../designs/index.ts';
import { commitsInOrder, staysOnOneLog } from '../designs/log-conditions.ts';
import { lacksKeyRetention } from '../designs/provider-key.ts';
import { explainUnguarded } from '../designs/second-effect.ts';
import { longestHorizons } from '../designs/crossings.ts';
import { type QuantityPath } from '../inputs/index.ts';
import { choice, readOptionalChoice, flag, isStated, isUserEntered, quantity } from '../inputs/profile.ts';
import { describeUnmet } from '../recommend/criteria.ts';
import { ifRepeatable, needsOrder } from './harmless.ts';
import { includeIfKnown, isHarmful, type Rule, type RuleContext } from './rule.ts';

/** The mechanisms that add deduplication work, and so are wasted if duplicates have no impact. */
const costlyMechanisms: ReadonlySet<string> = new Set([
  'broker-transactions',
  'keyed-inbox',
  'stored-position',
  'provider-key',
  'claim',
  'broker-dedup',
]);

function isStatedDelay(context: DesignContext): boolean {
  const [longest] = longestHorizons(context);
  return longest !== undefined && isStated(context.profile, longest);
}

/**
 * Whether the provider's stated key retention ends before a redelivery arrives. That is worse than ending before a
 * replay: a redelivery is automatic, so no operator is there to check whether the first call succeeded.
 */
const expiresBeforeRedelivery = ({ profile, value }: DesignContext): boolean =>
  isStated(profile, 'effect.idempotencyKeyWindow') &&
  (value('redelivery.oneTimeout') ?? value('horizon.redelivery') ?? 0) > (value('keys.window') ?? Infinity);

const adviseRecommended = (context: RuleContext): string =>
  `Use the recommended design: ${context.choice().recommended.name}.`;

/**
 * Whether the messages of a log can arrive out of order: a redrive or an undetected resend appends an old message after
 * a newer one.
 */
function reordersLog({ profile, choice: choose }: RuleContext): boolean {
  const occurs = (path: QuantityPath): boolean =>
    isUserEntered(profile.inputs.get(path)) && (quantity(profile, path) ?? 0) > 0;
  return (
    occurs('horizons.deadLetter') ||
    (occurs('producer.upstreamHorizon') && !resendsNothing(profile) && !dropsByKey(choose().selected))
  );
}

export const relianceRules: readonly Rule[] = [
  {
    id: 'reliance.more-than-needed',
    level: 'info',
    needsConsumer: true,
    concerns: 'design',
    when: 'Deduplication is used although duplicates have no impact.',
    why: 'For logs and metrics, deduplication costs more than the duplicates do.',
    check: ({ profile, value }) => {
      const mechanism = reliesOn(profile);
      if (isHarmful(profile) || mechanism === undefined || !costlyMechanisms.has(mechanism)) return undefined;
      const cost = value('inbox.bytes') === undefined ? '{inbox.rows}' : '{inbox.rows} ({inbox.bytes})';
      return {
        message: `Duplicates ({duplicates.total}) have no impact here, so ${mechanism} is unnecessary. An inbox table would store ${cost}.`,
        figures: ['inbox.rows', 'duplicates.total'],
        advice: 'Drop the deduplication. If you acknowledge before processing, expect to lose {loss.atMostOnce}.',
      };
    },
  },
  {
    id: 'reliance.nothing',
    level: 'failure',
    needsConsumer: true,
    concerns: 'design',
    when: 'There is no deduplication, although duplicates have an impact and the effect is not idempotent.',
    why: 'At-least-once delivery applies every duplicate.',
    check: ({ profile, choice: choose }) => {
      const kind = choice(profile, 'effect.kind');
      const forgiving = (kind === 'absolute' || kind === 'versioned') && !hasSecondEffect(profile);
      if (!isHarmful(profile) || forgiving || reliesOn(profile) !== 'nothing') return undefined;
      const figures = ['duplicates.total', 'duplicates.shareOfUnique'] as const;
      if (profile.library === undefined) {
        const message =
          'There is no deduplication: {duplicates.total} are applied twice ({duplicates.shareOfUnique} of unique messages).';
        return { message, figures, advice: 'Use the recommended design.' };
      }
      const { id, choices } = choose().recommended;
      const fix = { design: choices?.[0] ?? id };
      return {
        message: profile.library.summary,
        figures,
        fix,
        advice: 'Deduplicate in your handler, with the recommended design.',
      };
    },
  },
  {
    id: 'reliance.position-on-a-queue',
    level: 'failure',
    needsConsumer: true,
    concerns: 'design',
    when: 'Stored offsets are used with a queue, or with partitions that have several consumers.',
    why: 'An offset implies that all earlier messages are done, but these sources complete messages in any order.',
    check: (context) => {
      const { profile } = context;
      if (reliesOn(profile) !== 'stored-position') return undefined;
      const isLog = choice(profile, 'source.kind') === 'log';
      if (isLog && flag(profile, 'source.singleOwner') !== false) return undefined;
      return {
        message: `The design uses stored offsets, but ${isLog ? 'a partition can have several owners' : 'a queue has no offsets'}. Any of the {traffic.perDay} can be skipped or repeated.`,
        figures: ['traffic.perDay'],
        advice: adviseRecommended(context),
      };
    },
  },
  {
    id: 'reliance.offsets-not-comparable',
    level: 'failure',
    needsConsumer: true,
    concerns: 'design',
    when: 'The system relies on stored offsets, but handles a partition in parallel or fails over between clusters.',
    why: 'A stored offset then no longer separates the applied records from the others.',
    check: (context) => {
      // design.unsuitable reports the same for a design under review.
      if (reliesOn(context.profile) !== 'stored-position' || context.profile.inputs.has('design')) return undefined;
      const unmet = [commitsInOrder(context), staysOnOneLog(context)].filter(({ holds }) => holds === false);
      if (unmet.length === 0) return undefined;
      return {
        message: `A stored offset can skip or repeat records. ${describeUnmet(unmet)}`,
        advice: adviseRecommended(context),
      };
    },
  },
  {
    id: 'reliance.call-outside-the-inbox',
    level: 'failure',
    needsConsumer: true,
    concerns: 'design',
    when: 'An inbox table or stored offsets are expected to protect an external call, or a publish to another broker.',
    why: 'The call is outside the transaction, so a rollback does not undo it.',
    check: (context) => {
      const { profile } = context;
      const mechanism = reliesOn(profile);
      if (!isCall(profile)) return undefined;
      const isPublish = nameEffect(profile) === 'publish';
      const call = isPublish ? 'a publish to another broker' : 'a call to another service';
      const advice = isPublish
        ? 'Claim each key, and complete it after the broker has confirmed the publish.'
        : 'Send a stable idempotency key with the call. If the provider has none, claim each key and complete it after the call.';
      if (mechanism === 'stored-position') {
        return {
          message: `Stored offsets cannot protect ${call}: the ${nameEffect(profile)} is outside the transaction, so a redelivery repeats it${includeIfKnown(context, 'duplicates.hop2', ' ({duplicates.hop2})')}.`,
          figures: ['duplicates.hop2'],
          advice,
        };
      }
      // Other rules cover a dedup key that is written before or after the effect, or as a claim.
      const isInTransaction =
        readOptionalChoice(profile, 'practices.marker') === 'same-transaction' &&
        context.choice().stated?.input === 'practices.marker';
      return (mechanism === 'keyed-inbox' || isInTransaction) && !hasTable(context.choice().selected, 'claims')
        ? {
            level: 'warning',
            message: `An inbox table cannot commit with ${call}. A crash between the key and the ${nameEffect(profile)} loses or repeats up to {inbox.atRiskPerCrash}${includeIfKnown(context, 'inbox.atRiskPerDay', ' ({inbox.atRiskPerDay})')}.`,
            figures: ['inbox.atRiskPerCrash', 'inbox.atRiskPerDay'],
            ...(hasTable(context.choice().recommended, 'claims') &&
              profile.inputs.has('design') && { fix: { design: 'claim' } }),
            advice,
          }
        : undefined;
    },
  },
  {
    id: 'provider.no-key',
    level: 'failure',
    needsConsumer: true,
    when: 'The design relies on idempotency keys that the provider is not known to support.',
    why: 'Exactly-once cannot be claimed against an API without idempotency keys.',
    applies: ({ profile }) =>
      reliesOn(profile) === 'provider-key' &&
      choice(profile, 'effect.kind') === 'external-call' &&
      !hasProviderKey(profile),
    message:
      "The design relies on the provider's idempotency keys, but this provider is not known to accept them. Any duplicate can trigger a second call.",
    figures: ['duplicates.total'],
    advice:
      'If it does, set effect.idempotencyKeyWindow to their retention. Otherwise, claim each key before the call.',
  },
  {
    id: 'provider.key-window-too-short',
    level: 'failure',
    needsConsumer: true,
    when: "The provider's keys expire before the last duplicate can arrive. If the design reconciles those duplicates, it is a warning for a stated delay or a stated retention that a redelivery outlasts, and otherwise a note.",
    why: 'After the key expires, a redelivery, dead-letter redrive or replay is executed as a new call.',
    check: (context) => {
      const { profile, value } = context;
      const longest = context.horizons.find(({ seconds }) => seconds === value('window.required'));
      const isDropped = readOptionalChoice(profile, 'practices.callResults') === 'dropped';
      const isReplayed = (value('keys.escaping') ?? 0) > 0 && !assumesReplay(profile);
      return isHarmful(profile) &&
        (value('keys.coverage') ?? 1) < 1 &&
        reliesOnWindow(context.choice().selected, 'keys.window')
        ? {
            ...(context.choice().selected.guarantee?.(profile) === 'reconciled' && {
              level: isStatedDelay(context) || expiresBeforeRedelivery(context) ? 'warning' : 'info',
            }),
            message: `The provider retains a key for {effect.idempotencyKeyWindow}, but ${longest?.label ?? 'a duplicate'} can be {window.required} late${isReplayed ? ': unless results are stored, a replay of {horizon.replay} repeats the calls for {keys.escaping}' : ''}.`,
            figures: ['keys.coverage', ...(isReplayed ? (['keys.escaping'] as const) : []), 'window.required'],
            ...(isDropped && { fix: { 'practices.callResults': 'stored' } }),
            advice: `${isDropped ? 'Store the result of each call. ' : ''}For a message older than {effect.idempotencyKeyWindow}, ask the provider whether the call succeeded before you repeat it.`,
          }
        : undefined;
    },
  },
  {
    id: 'provider.results-dropped',
    level: 'warning',
    needsConsumer: true,
    when: 'The result of an external call is not stored. It is a failure if a write follows the call.',
    why: 'Each duplicate calls the provider again, which repeats the effect once the key has expired.',
    risk: 'repeated-call',
    harmless: (context) =>
      lacksKeyRetention(context.profile) || (context.value('keys.coverage') ?? 1) < 1
        ? undefined
        : ifRepeatable(context),
    check: ({ profile, choice: choose }) => {
      const isDropped = readOptionalChoice(profile, 'practices.callResults') === 'dropped';
      if (!isHarmful(profile) || !hasProviderKey(profile) || !isDropped) return undefined;
      // effect.second-unguarded reports this.
      if (explainUnguarded(profile, choose().selected) !== undefined) return undefined;
      return {
        ...(writesAfterCall(profile) && { level: 'failure' }),
        message: `Call results are not stored, so duplicates ({duplicates.total}) have to call again to learn the outcome${writesAfterCall(profile) ? ', and repeat the write' : ''}.`,
        inputs: ['practices.callResults', 'effect.idempotencyKeyWindow'],
        figures: ['duplicates.total'],
        fix: { 'practices.callResults': 'stored' },
        advice: 'Store the result under the dedup key, and answer duplicates from it.',
      };
    },
  },
  {
    id: 'effect.order-without-version',
    level: 'warning',
    needsConsumer: true,
    when: 'Values are set without a version, order matters, and the source is a queue or the profile states a resend delay or a redrive.',
    why: 'Idempotence does not protect against reordering: a stale value can overwrite a newer one.',
    risk: 'reordered',
    check: (context) => {
      const { profile } = context;
      if (!needsOrder(context) || !(choice(profile, 'source.kind') === 'queue' || reordersLog(context)))
        return undefined;
      const input = writesAfterCall(profile) ? 'effect.then' : 'effect.kind';
      const fix = { [input]: 'versioned' };
      // On its own, a new value for the flag --effect would drop the other effect.
      const hint = hasSecondEffect(profile) ? '' : ` (set ${input} to versioned)`;
      // The receiver of a webhook cannot add anything to its events.
      return sendsOutOfOrder(profile)
        ? {
            message:
              'The sender does not order its events, and values are set without a version, so an older event can overwrite a newer value.',
            fix,
            advice: `Write only if the version or time in the event is newer than the stored one${hint}.`,
          }
        : {
            message:
              'Values are set without a version, so a late duplicate or a redrive can overwrite a newer value ({duplicates.total}).',
            figures: ['duplicates.total'],
            fix,
            advice: `Carry a version in the event, and write only if it is newer${hint}.`,
          };
    },
  },
];
