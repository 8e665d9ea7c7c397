// The claim design, for an effect that cannot commit together with its dedup key. A worker writes the key before the
// effect and marks it complete afterwards.
import { nameEffect } from '../delivery/effects.ts';
import { deliversOnce } from '../delivery/loss.ts';
import { knowsOnlyTimeout } from '../delivery/unknown-delays.ts';
import { hasTrait } from '../inputs/system.ts';
import type { Condition } from '../results/design.ts';
import { storeName } from '../stores/index.ts';
import { canLoseKeysInFailover } from '../stores/product.ts';
import { asksForClaims, claimsTable, mayUseClaims } from '../tables/claims.ts';
import {
  businessKey,
  duplicateIsAcknowledged,
  hasProviderKey,
  keysExpire,
  listEvictionConditions,
  explainUnsupportedDesign,
  uniqueAtCommit,
  unless,
  windowCoversDelays,
} from './condition.ts';
import { coversWithin, expressRemainingDuplicates } from './coverage.ts';
import { type Design, type DesignContext, type Rationale, describeRowsAndBytes, when } from './design.ts';
import { windowCrossings } from './inbox.ts';
import { listClientSettings } from './log-conditions.ts';
import { memoizeContext } from './memoize-context.ts';

/** For every cause of duplicates, only those that arrive after the dedup window reach the effect. */
const passes = coversWithin('window.effective');

const isFenced: Condition = {
  id: 'claim-is-fenced',
  text: 'A worker completes or releases a claim only while it holds the token of that claim.',
  holds: undefined,
};

const heldClaimWaits: Condition = {
  id: 'held-claim-is-retried',
  text: 'A message whose claim another worker holds is not acknowledged, and is retried after the claim expires.',
  holds: undefined,
};

/** For an append-only effect system, adds a condition that fails if that system does not support claims. */
const listHandlerConditions = (context: DesignContext): readonly Condition[] =>
  hasTrait(context.profile, 'effect', 'append-only')
    ? [
        {
          id: 'handler-applies-the-effect',
          text: 'A handler of your own applies the effect.',
          ...unless(explainUnsupportedDesign(context, 'effect', 'claim')),
        },
      ]
    : [];

/** For each kind of effect: why the plan lacks something safer than claims. */
const lacks = {
  call: 'The provider has no idempotency key. With one, an interrupted call is safe too: set effect.idempotencyKeyWindow.',
  publish: 'No broker transaction can commit the output together with the input.',
  write: 'No key can commit with the effect. An inbox table in its database would leave nothing at risk.',
} as const;

function explainClaims({ profile, value }: DesignContext): Rationale {
  const kind = nameEffect(profile);
  const isDeliveredOnce = deliversOnce(profile);
  const isWindowTooShort = (value('window.coverage') ?? 1) < 1;
  return {
    reason: `The ${kind} cannot share a transaction with the id. An inbox table would lose the ${kind} in a crash if the id is written first, or let two workers make it at once if it is written last.`,
    reasons: [
      `This removes resends and the redeliveries of completed messages. ${isDeliveredOnce ? 'The sender does not retry, so' : 'It is weaker than a transaction:'} a ${kind} that a crash interrupts can be ${isDeliveredOnce ? 'lost' : 'repeated'}.`,
      ...when((value('duplicates.total') ?? 0) > 0, 'Without it, {duplicates.total} are applied twice.'),
      lacks[kind],
      ...when(
        isWindowTooShort || !knowsOnlyTimeout(profile, value),
        `The window is ${isWindowTooShort ? 'too short' : 'long enough'}: it is {window.effective}, and {window.required} is required.`,
      ),
    ],
    uncovered: [
      `A crash or stall between the ${kind} and its completion, and a ${kind} that succeeds but times out. Both are repeated${isDeliveredOnce ? ' if you ask for a redelivery' : ''}.`,
      'Duplicates that arrive after the window ({window.effective}).',
      `A ${canLoseKeysInFailover(profile) ? 'failover or ' : ''}restore of ${storeName(profile)} that loses recent claims.`,
    ],
  };
}

export const claim: Design = {
  id: 'claim',
  parts: [],
  key: 'claim',
  name: 'claimed keys',
  summary:
    'A worker claims the key, applies the effect and marks the key complete. Another worker takes over an expired claim.',
  passes,
  figures: {
    hop2Left: `longest(${expressRemainingDuplicates(passes).hop2Left}, atMost(claim.repeatedPerDay, duplicates.hop2))`,
  },
  tables: [claimsTable],
  guarantee: () => 'separate-store',
  uncovered:
    'a crash before the claim is marked complete, which repeats the effect; duplicates whose key has expired or changed',
  conditions: memoizeContext((context) => [
    ...listHandlerConditions(context),
    windowCoversDelays(context),
    uniqueAtCommit(context),
    isFenced,
    heldClaimWaits,
    duplicateIsAcknowledged(context),
    ...listClientSettings(context, false),
    businessKey(context),
    keysExpire(context),
    ...listEvictionConditions(context),
  ]),
  drawback: (context) =>
    `${deliversOnce(context.profile) ? 'Does not protect' : 'Repeats'} an effect that a crash interrupts. Stores ${describeRowsAndBytes(context, 'inbox.rows', 'claimsTable.bytes')}.`,
  explain: explainClaims,
  crossings: windowCrossings,
  combinesWhen: ({ profile }) => mayUseClaims(profile) && (asksForClaims(profile) || !hasProviderKey(profile)),
};
