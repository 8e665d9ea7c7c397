import { knowsOnlyTimeout } from '../delivery/unknown-delays.ts';
import { designFigure } from '../designs/design-figures.ts';
import {
  type Comparison,
  type Design,
  type DesignContext,
  hasTable,
  describeOtherEffects,
  type Rationale,
  when,
} from '../designs/design.ts';
import { designs } from '../designs/index.ts';
import { lacksKeyRetention } from '../designs/provider-key.ts';
import { choice, type Profile } from '../inputs/profile.ts';
import { residualOf } from '../recommend/criteria.ts';
import { compareWith } from '../recommend/review.ts';
import { explainInbox, explainOffsets } from './table-rationale.ts';

const comparisons: Readonly<Record<Comparison, (context: DesignContext, design: Design) => Rationale>> = {
  inbox: explainInbox,
  offsets: explainOffsets,
  'provider-key': explainProviderKey,
  reconciliation: explainReconciliation,
};

/** Explains a design that the pipeline has selected. Nothing is decided here. */
export function explainDesign(context: DesignContext, design: Design): Rationale {
  const { explain } = design;
  return (typeof explain === 'string' ? comparisons[explain] : explain)(context, design);
}

const keyRetention =
  'The provider retains a key for {effect.idempotencyKeyWindow}, and the longest duplicate delay is {window.required}.';

const sendKey = (storesResult: boolean): string =>
  `Send the event's id as the idempotency key of each call${storesResult ? ', store the result, and skip the call if a result is stored' : ''}.`;

const againstClaims =
  "Claimed keys would repeat a call that a crash interrupts. Only the provider's key prevents that.";

function explainProviderKey(context: DesignContext, design: Design): Rationale {
  const { value } = context;
  const rejection = compareWith(context, designs.externalKeyStoredResults, design);
  return {
    instructions: sendKey(rejection === undefined),
    reason: `${againstClaims}${rejection ? '' : ' The stored results answer a duplicate without a call.'}`,
    reasons: [
      ...(rejection ? [`Storing the results was rejected. ${rejection.reason}`] : []),
      value('window.required') === undefined || knowsOnlyTimeout(context.profile, value)
        ? 'The provider retains a key for {effect.idempotencyKeyWindow}. Set the delays under horizons to check that this is enough.'
        : keyRetention,
      `The key${rejection ? '' : ' or the stored result'} handles {duplicates.total}.`,
    ],
    uncovered: [
      describeOtherEffects(context.profile),
      `A call whose response was lost and that is retried after ${value('keys.window') === undefined ? 'its key has expired' : '{effect.idempotencyKeyWindow}'}. Look it up before calling again.`,
    ],
  };
}

const explainUnprotected = (profile: Profile): Pick<Rationale, 'instructions' | 'reason'> =>
  choice(profile, 'effect.kind') === 'broker-write'
    ? {
        instructions: "Put the event's id in the output, and deduplicate downstream, or find duplicates and undo them.",
        reason: 'The output cannot commit together with the input or with an inbox table.',
      }
    : {
        instructions: 'Find duplicates afterwards, and undo them.',
        reason: 'No key can protect this effect, so an inbox table would only add rows.',
      };

function explainReconciliation(context: DesignContext, design: Design): Rationale {
  const hasKey = hasTable(design, 'call-results');
  const isReplayed = hasKey && (context.value('keys.escaping') ?? 0) > 0;
  const [producerSide, consumerSide] = [designFigure(design, 'hop1Left'), designFigure(design, 'hop2Left')];
  return {
    ...((context.value('keys.window') === undefined && !hasKey) ||
    choice(context.profile, 'effect.kind') === 'broker-write'
      ? explainUnprotected(context.profile)
      : {
          instructions: sendKey(hasKey),
          reason: `${againstClaims} A duplicate can outlast that key, so an old call must be looked up first.`,
        }),
    reasons: [
      lacksKeyRetention(context.profile)
        ? "The provider's key retention is unknown, so it does not count as long enough."
        : keyRetention,
      `Expect {${producerSide}} from the producer side and {${consumerSide}} from the consumer side to be applied twice.`,
      ...when(
        residualOf(context, design) < residualOf(context, designs.atLeastOnce),
        'With no deduplication it would be {duplicates.total}.',
      ),
      ...when(
        isReplayed,
        'A replay of {horizon.replay} repeats the calls for {keys.escaping} whose keys have expired.',
      ),
      'Duplicates are {duplicates.shareOfUnique} of unique messages.',
    ],
    uncovered: hasKey
      ? ['Calls that are repeated without a lookup after their key has expired.', describeOtherEffects(context.profile)]
      : ['Every duplicate until it is reconciled, and effects that cannot be undone.'],
  };
}
