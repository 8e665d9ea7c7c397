// The designs that send an idempotency key to an external API (the provider), and those that reconcile duplicates.
import { deniesProviderKey, findKeyRetention, writesAfterCall } from '../delivery/effects.ts';
import { resendsNothing } from '../delivery/resends.ts';
import { knowsOnlyTimeout } from '../delivery/unknown-delays.ts';
import { choice, flag, isExplicit, type Profile } from '../inputs/profile.ts';
import { findQuotedFact } from '../inputs/system.ts';
import type { Condition } from '../results/design.ts';
import { callsTable } from '../tables/call-results.ts';
import {
  because,
  businessKey,
  hasProviderKey,
  listEvictionConditions,
  supportsDesign,
  definePractice,
  unless,
  describeWindowCoverage,
  windowCoversDelays,
} from './condition.ts';
import { letsThrough, coversWithin } from './coverage.ts';
import type { Design, DesignContext, Crossing } from './design.ts';
import { listClientSettings } from './log-conditions.ts';
import { memoizeContext } from './memoize-context.ts';
import { longestHorizons, transactionCrossings } from './crossings.ts';

const isACall = ({ profile }: DesignContext): boolean => choice(profile, 'effect.kind') === 'external-call';

/** Whether the system of the effect is an API with idempotency keys, whatever kind of effect is stated. */
export function namesProvider(profile: Profile): boolean {
  const offers = profile.systems?.effect?.designs ?? [];
  return (
    offers.includes('external-idempotency-key') &&
    !offers.includes('keyed-inbox') &&
    (flag(profile, 'effect.transactional') === false || profile.callee !== undefined)
  );
}

const providerHasKeys = ({ profile }: DesignContext): Condition => ({
  id: 'provider-has-keys',
  text: 'The provider accepts idempotency keys.',
  ...unless(
    hasProviderKey(profile) || findKeyRetention(profile) !== undefined
      ? undefined
      : `effect.idempotencyKeyWindow is ${deniesProviderKey(profile) ? 'none' : 'not set'}`,
  ),
});

const retentionInput = 'effect.idempotencyKeyWindow';

/**
 * Whether the profile names a known provider, but neither its entry in the system catalogue nor the user gives a single
 * key retention. The retention then counts as too short. For a provider that is not in the catalogue, a missing
 * retention only leaves the condition unverified.
 */
export const lacksKeyRetention = (profile: Profile): boolean =>
  !profile.inputs.has(retentionInput) && namesProvider(profile);

/** A sentence: what the provider publishes about its retention. */
export const describeKeyPeriods = ({ systems }: Profile): string =>
  findQuotedFact(systems?.effect, 'key-retention')?.text ?? 'Many providers keep a key for only 24 h.';

/** If the retention is not set: the input to ask for, and the sentence for the summary's "Safe if" list. */
function leaveRetentionOpen({ profile, value }: DesignContext): Pick<Condition, 'input' | 'limit'> {
  if (profile.inputs.has(retentionInput)) return {};
  const time =
    value('window.required') === undefined || knowsOnlyTimeout(profile, value)
      ? ''
      : ', and for at least {window.advised}';
  return {
    input: retentionInput,
    limit: `The provider retains a key until your last retry or redrive${time}. ${describeKeyPeriods(profile).slice(0, -1)}`,
  };
}

function keyWindowCovers(context: DesignContext): Condition {
  const heading = { id: 'key-window-covers-the-horizons', step: 'correct' } as const;
  if (lacksKeyRetention(context.profile))
    return {
      ...heading,
      text: "The provider's key retention covers the longest duplicate delay.",
      negation: `The provider's key retention is unknown (${retentionInput}), so it may end before the last duplicate arrives.`,
      input: retentionInput,
      holds: false,
    };
  const known = context.value('keys.coverage');
  const coverage = (known ?? 0) >= 1 && knowsOnlyTimeout(context.profile, context.value) ? undefined : known;
  const [has, needs] = coverage === undefined ? ['', ''] : [' ({effect.idempotencyKeyWindow})', ' ({window.required})'];
  return {
    ...heading,
    compares: { needed: 'window.required', available: 'keys.window' },
    ...describeWindowCoverage(`The provider's key retention${has}`, `the longest duplicate delay${needs}`),
    ...leaveRetentionOpen(context),
    holds: coverage === undefined ? undefined : coverage >= 1,
  };
}

const keyConditions = (context: DesignContext): readonly Condition[] => [
  {
    id: 'effect-is-an-external-call',
    text: 'The effect is a call to another service.',
    ...unless(isACall(context) ? undefined : because('effect.kind')),
  },
  providerHasKeys(context),
  ...listClientSettings(context, false, context.value('keys.window') ?? 0),
  businessKey(context),
];

const resultIsStored = (context: DesignContext): Condition =>
  definePractice(context, 'practices.callResults', ['stored'], {
    id: 'result-is-stored',
    risk: "duplicates that outlast the provider's key",
    text: 'The result of each call is stored under its key, and a duplicate reads it instead of calling again.',
  });

/** The provider's key does not stop a write after the call. Only the stored result does, so it must last long enough. */
const listWriteConditions = (context: DesignContext): readonly Condition[] =>
  writesAfterCall(context.profile) ? [windowCoversDelays(context)] : [];

export const externalIdempotencyKey: Design = {
  id: 'external-idempotency-key',
  parts: [],
  key: 'externalIdempotencyKey',
  choices: ['provider-key'],
  tables: [],
  name: 'idempotency key at the provider',
  briefName: 'idempotency key',
  summary: 'Each call carries a stable key, and the provider executes each key once.',
  passes: coversWithin('keys.window'),
  uncovered: "calls repeated after the key has expired, and the handler's other effects",
  conditions: memoizeContext((context) => [...keyConditions(context), keyWindowCovers(context)]),
  drawback: () => 'Protects a call only while the provider retains its key.',
  explain: 'provider-key',
  crossings: providerCrossings,
};

export const externalKeyStoredResults: Design = {
  ...externalIdempotencyKey,
  parts: ['stored-call-results'],
  key: 'externalKeyStoredResults',
  name: 'idempotency key at the provider + stored call results',
  summary: 'Each call carries a stable key that the provider executes once, and the stored result answers duplicates.',
  passes: {
    producerRetry: { within: ['keys.window', 'window.effective'] },
    upstreamResend: { within: ['keys.window', 'window.effective'] },
    outboxRelay: { within: ['keys.window', 'window.effective'] },
    // After a crash between the call and its result, only the provider knows the key.
    redelivery: { within: ['keys.window'] },
  },
  tables: [callsTable],
  uncovered:
    "a call that is repeated with a new key, or after the provider's key has expired and without a stored result",
  conditions: memoizeContext((context) => [
    ...keyConditions(context),
    resultIsStored(context),
    ...listEvictionConditions(context),
    keyWindowCovers(context),
    ...listWriteConditions(context),
  ]),
  drawback: () => 'Stores {inbox.rows} of results, and depends on how long the provider retains its keys.',
  combinesWhen: isACall,
};

const reconciliation: Condition = {
  id: 'duplicates-are-found-and-undone',
  text: 'The business accepts that duplicates are found later, from provider reports or an audit log, and then undone.',
  holds: undefined,
};

const lookup: Condition = {
  id: 'duplicates-are-found-and-undone',
  text: 'A call whose key may have expired is looked up at the provider before it is repeated.',
  holds: undefined,
};

export const reconcile: Design = {
  id: 'at-least-once',
  parts: ['reconcile-or-compensate'],
  key: 'reconcile',
  tables: [],
  guarantee: () => 'reconciled',
  name: 'at-least-once, reconciled',
  briefName: 'reconciliation',
  summary: 'Every duplicate reaches the effect and is found and undone afterwards.',
  passes: letsThrough({}),
  uncovered: 'every duplicate until it is found, and effects that cannot be undone',
  conditions: memoizeContext((context) => [reconciliation, ...listClientSettings(context, false, 0)]),
  drawback: () => 'Applies {duplicates.total} twice; each must be found and undone.',
  explain: 'reconciliation',
  statedPart: (profile) =>
    isExplicit(profile, 'producer.brokerWindow') && resendsNothing(profile) === undefined ? 'broker-dedup' : undefined,
  combinesWhen: (context) =>
    isACall(context) ||
    choice(context.profile, 'effect.kind') === 'broker-write' ||
    flag(context.profile, 'effect.transactional') !== true ||
    supportsDesign(context, 'effect', 'keyed-inbox') === false,
  crossings: () => transactionCrossings,
};

export const reconcileProviderKey: Design = {
  ...externalKeyStoredResults,
  id: 'at-least-once',
  parts: ['provider-key', 'stored-call-results', 'reconcile-or-compensate'],
  key: 'reconcileProviderKey',
  guarantee: () => 'reconciled',
  name: 'idempotency key + reconciliation',
  summary:
    'Each call carries a stable key and its result is stored. A call whose key has expired is looked up at the provider before it is repeated.',
  uncovered: 'calls that are repeated without a lookup after the key has expired',
  conditions: memoizeContext((context) => [
    ...keyConditions(context),
    resultIsStored(context),
    ...listEvictionConditions(context),
    ...listWriteConditions(context),
    lookup,
  ]),
  drawback: ({ profile }) =>
    `Protects a call ${lacksKeyRetention(profile) ? 'only while the provider retains its key' : 'for {effect.idempotencyKeyWindow} only'}; a later one must be looked up at the provider first.`,
  explain: 'reconciliation',
  combinesWhen: (context) =>
    isACall(context) && (lacksKeyRetention(context.profile) || (context.value('keys.coverage') ?? 1) < 1),
  crossings: (context) => [...providerCrossings(context), ...transactionCrossings],
};

/** The thresholds to search for: input values at which the longest duplicate delay exceeds the provider's retention. */
function providerCrossings(context: DesignContext): readonly Crossing[] {
  const smaller = 'effect.idempotencyKeyWindow';
  return ([smaller, ...longestHorizons(context)] as const).map((input) => ({
    input,
    larger: 'window.required',
    smaller,
  }));
}
