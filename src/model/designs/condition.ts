import type { FigureId } from '../../generated/ids.ts';
import { deniesProviderKey, isCall } from '../delivery/effects.ts';
import { findSystemWithoutIdempotence } from '../delivery/resends.ts';
import { knowsOnlyTimeout, listUnknownDelays, missesOnlyTimeouts } from '../delivery/unknown-delays.ts';
import { type ChoicePath, type ChoiceWord, inputAt, type InputPath } from '../inputs/index.ts';
import { memoize } from '../inputs/memoize.ts';
import {
  choice,
  readOptionalChoice,
  findOwningLibrary,
  flag,
  isOpen,
  type Profile,
  quantity,
  type ResolvedInput,
} from '../inputs/profile.ts';
import type { DesignId } from '../inputs/design.ts';
import { hasTrait, type Role } from '../inputs/system.ts';
import type { Condition } from '../results/design.ts';
import { findStore, keysAreSeparate, storeOf } from '../stores/index.ts';
import { hasFixedEviction, isReplaced } from '../stores/product.ts';
import { evictionProviso } from '../tables/retention-inputs.ts';
import { usesStableSourceId } from './dedup-key.ts';
import type { DesignContext } from './design.ts';

type Verdict = Pick<Condition, 'holds' | 'instead'>;

/** The condition is met unless one of the objections is defined. The first objection becomes the reason. */
export function unless(...objections: readonly (string | undefined)[]): Verdict {
  const instead = objections.find((words) => words !== undefined);
  return instead === undefined ? { holds: true } : { holds: false, instead };
}

/** A template clause that quotes an input's value as the reason why a condition fails. */
export const because = (path: InputPath): string => `${path} is {${path}}`;

/** Whether the system in a role supports a design; undefined if none is named. */
export const supportsDesign = (
  { profile }: Pick<DesignContext, 'profile'>,
  role: Role,
  design: DesignId,
): boolean | undefined => profile.systems?.[role]?.designs.includes(design);

/** An objection if the system in a role does not support a design, or else undefined. */
export const explainUnsupportedDesign = (context: DesignContext, role: Role, design: DesignId): string | undefined =>
  supportsDesign(context, role, design) === false
    ? describeUnsupported(context.profile.systems?.[role]?.name ?? role)
    : undefined;

const describeUnsupported = (name: string): string => `not supported by ${name}`;

export function explainMissingIdempotence({ profile }: Pick<DesignContext, 'profile'>): string | undefined {
  const unsupportedSystem = findSystemWithoutIdempotence(profile);
  return unsupportedSystem === undefined ? undefined : describeUnsupported(unsupportedSystem.name);
}

/**
 * Defines a condition on how the service's code is written. It is met if the input at `path` has one of the given
 * values, and undecided if that input is not set.
 */
export function definePractice<Path extends ChoicePath>(
  { profile }: DesignContext,
  path: Path,
  safeValues: readonly ChoiceWord<Path>[],
  words: Pick<Condition, 'id' | 'text' | 'setting' | 'limit' | 'risk'>,
): Condition {
  const statedValue = readOptionalChoice(profile, path);
  const holds = statedValue === undefined ? undefined : safeValues.includes(statedValue);
  // The spread comes last: Node.js 20 is slow to add fields after one, and this runs for every design in every
  // decision.
  const condition = { holds, isPractice: true, input: path, ...words } as const;
  return holds === false ? { ...condition, instead: because(path) } : condition;
}

/**
 * Whether an input applies only to a log and has more than its built-in default, which implies that the source is a
 * log.
 */
const impliesLog = ({ path, origin }: ResolvedInput): boolean =>
  origin.kind !== 'default' && inputAt(path)?.onlyWhen?.is.includes('log') === true;

/** Whether configuration files were read, and neither they nor the profile say that the service consumes a log. */
export const isSourceUnknown = memoize((profile): boolean => {
  const sourceHintPaths = ['design', 'practices.reliesOn', 'producer.system', 'source.kind'] as const;
  if (!sourceHintPaths.every((path) => isOpen(profile, path))) return false;
  const inputs = [...profile.inputs.values()];
  return inputs.some(({ origin }) => origin.kind === 'setting') && !inputs.some(impliesLog);
});

export function sourceIsALog({ profile }: DesignContext): Condition {
  return {
    id: 'source-is-a-log',
    text: 'The source is a partitioned log.',
    ...unless(
      choice(profile, 'source.kind') === 'log' ? undefined : 'it is a queue',
      isSourceUnknown(profile) ? 'the files name no broker; set source.system' : undefined,
    ),
  };
}

/**
 * Whether the stated design implies that the provider accepts an idempotency key. If the catalogue has an entry for
 * that specific provider, the entry decides instead.
 */
function statesProviderKey(profile: Profile): boolean {
  const name = readOptionalChoice(profile, 'design') ?? readOptionalChoice(profile, 'practices.reliesOn');
  const system = profile.systems?.effect;
  const isProviderNamed = system !== undefined && system.unchecked === undefined && findStore(system.id) === undefined;
  return (name === 'provider-key' || name === 'external-idempotency-key') && !isProviderNamed;
}

/**
 * Whether the effect is a call to a provider that accepts an idempotency key. Such a key also protects a call that a
 * crash interrupts, so it is preferred to an inbox.
 */
export const hasProviderKey = (profile: Profile): boolean =>
  choice(profile, 'effect.kind') === 'external-call' &&
  !deniesProviderKey(profile) &&
  (profile.inputs.has('effect.idempotencyKeyWindow') ||
    profile.systems?.effect?.designs.includes('external-idempotency-key') === true ||
    statesProviderKey(profile));

export function effectIsTransactional(context: DesignContext, design: DesignId): Condition {
  const { profile } = context;
  // An inbox in a separate store needs no transaction. Design selection ranks it as a weaker guarantee.
  const keepsKeysElsewhere =
    design === 'keyed-inbox' &&
    keysAreSeparate(profile) &&
    (!hasProviderKey(profile) || findOwningLibrary(profile) !== undefined);
  // Output to the source's own broker needs a broker transaction, unless a library is used. A library either publishes
  // through its outbox, or keeps its keys apart from the effect.
  const isOutside = isCall(profile)
    ? !keepsKeysElsewhere
    : choice(profile, 'effect.kind') === 'broker-write' && profile.library === undefined;
  return {
    id: 'effect-is-transactional',
    text: keepsKeysElsewhere
      ? 'The effect is a write or a call that the consumer makes.'
      : 'The effect is transactional, in a database that the consumer controls.',
    ...unless(
      isOutside ? because('effect.kind') : undefined,
      keepsKeysElsewhere || flag(profile, 'effect.transactional') === true
        ? undefined
        : because('effect.transactional'),
      keepsKeysElsewhere && !hasTrait(profile, 'effect', 'append-only')
        ? undefined
        : explainUnsupportedDesign(context, 'effect', design),
    ),
  };
}

export const businessKey = (context: DesignContext): Condition =>
  definePractice(context, 'practices.key', [usesStableSourceId(context.profile) ? 'broker-assigned' : 'business'], {
    id: 'business-key-before-first-attempt',
    text: 'The key identifies the business operation and is created before the first attempt.',
  });

export const uniqueAtCommit = (context: DesignContext): Condition =>
  definePractice(context, 'practices.uniqueness', ['constraint'], {
    id: 'unique-at-commit',
    text: 'A unique constraint or conditional write enforces the key; a prior read is not enough.',
  });

export const markerAndEffectTogether = (context: DesignContext): Condition =>
  definePractice(context, 'practices.marker', ['same-transaction'], {
    id: 'marker-and-effect-together',
    text: 'The key and the effect are written in one transaction.',
  });

export const duplicateIsAcknowledged = (context: DesignContext): Condition =>
  definePractice(context, 'practices.duplicates', ['acknowledged'], {
    id: 'duplicate-is-acknowledged',
    text: 'A detected duplicate is acknowledged, so that it is not redelivered.',
  });

/** Whether keys are kept in rotating sets. Clearing a whole set is then safe, because another has the recent keys. */
const rotatesSets = (profile: Profile): boolean => (quantity(profile, 'inbox.generations') ?? 1) > 1;

export const keysExpire = (context: DesignContext): Condition =>
  definePractice(
    context,
    'practices.expiry',
    rotatesSets(context.profile) ? ['each-key', 'none', 'whole-set'] : ['each-key', 'none'],
    {
      id: 'keys-expire',
      text: 'Keys expire by age, no sooner than the window and never all at once.',
    },
  );

/** See "Setting scaling limits" in https://docs.aws.amazon.com/AmazonElastiCache/latest/red-ug/Scaling.html. */
const cacheStaysBelowLimit: Condition = {
  id: 'keys-are-not-evicted',
  text: 'The serverless cache stays below its storage limit, at which it evicts keys that have a TTL.',
  limit: 'Keep the serverless cache below its storage limit, at which it evicts keys, or use nodes',
  isAction: true,
  holds: undefined,
};

/**
 * The conditions on an in-memory dedup store such as Redis: it must neither evict keys nor lose them in a restart.
 * Another eviction policy leaves the first condition undecided here, because the window checks judge its effect.
 */
export function listEvictionConditions({ profile }: DesignContext): readonly Condition[] {
  if (storeOf(profile).medium !== 'memory') return [];
  const conditions: readonly Condition[] = [
    hasFixedEviction(profile)
      ? cacheStaysBelowLimit
      : {
          id: 'keys-are-not-evicted',
          text: 'The server uses maxmemory-policy noeviction, so that full memory does not remove keys.',
          setting: 'maxmemory-policy noeviction',
          holds: readOptionalChoice(profile, 'inbox.eviction') === 'noeviction' ? true : undefined,
        },
    {
      id: 'keys-are-persisted',
      text: 'The server uses appendonly yes, or a replica if it is a hosted one without that setting, so that a restart does not lose its keys.',
      setting: 'appendonly yes (or a replica, if hosted)',
      input: 'inbox.appendOnly',
      holds: flag(profile, 'inbox.appendOnly') === true ? true : undefined,
    },
  ];
  return conditions.filter(({ id }) => !isReplaced(profile, id));
}

export function conditionalUpdate(context: DesignContext): Condition {
  const condition = definePractice(context, 'practices.fence', ['conditional-update', 'token'], {
    id: 'conditional-update',
    risk: 'a replaced consumer that keeps working',
    text: 'The stored offset is updated only if it equals the offset of the previous record, which stops a replaced consumer and one that skipped a record.',
  });
  // A fencing token stops a replaced consumer, but does not show that the update is conditional.
  return readOptionalChoice(context.profile, 'practices.fence') === 'token'
    ? { ...condition, holds: undefined }
    : condition;
}

export const describeWindowCoverage = (window: string, delay: string): Pick<Condition, 'text' | 'negation'> => ({
  text: `${window} covers ${delay}.`,
  negation: `${window} does not cover ${delay}.`,
});

/** The condition that the dedup window covers the maximum delay of every cause of duplicates. */
export function windowCoversDelays({ profile, value, assumed }: DesignContext): Condition {
  const coverage = missesOnlyTimeouts(value, value('window.effective') ?? 0) ? undefined : value('window.coverage');
  const assumedValues = assumed.map((path) => `${path} {${path}}`).join(', ');
  const isInDoubt = (): boolean =>
    assumedValues !== '' || evictionProviso(profile) !== undefined || listUnknownDelays(profile, value).length > 0;
  return {
    id: 'window-covers-the-horizons',
    step: 'sizing',
    compares: { needed: 'window.required', available: 'window.effective' },
    ...describeWindowCoverage(
      'The window ({window.effective})',
      coverage === undefined || (coverage >= 1 && knowsOnlyTimeout(profile, value))
        ? 'the longest duplicate delay, which has no known bound'
        : `the longest duplicate delay ({window.required}${assumedValues === '' ? '' : `, assuming ${assumedValues}`})`,
    ),
    // A window that is too short fails. One that is long enough stays undecided if a delay is assumed or unknown, or if
    // the store may evict keys.
    holds: coverage === undefined || (coverage >= 1 && isInDoubt()) ? undefined : coverage >= 1,
  };
}

/**
 * Defines a condition that a window covers a delay. Each is given as a phrase for messages and the id of its metric.
 */
export const defineCoverage =
  (id: string, step: 'correct' | 'sizing', [window, available]: Term, [delay, needed]: Term) =>
  ({ value }: DesignContext): Condition => {
    const [length, required] = [value(available), value(needed)];
    const holds = length === undefined || required === undefined ? undefined : length >= required;
    const [windowValue, delayValue] = holds === undefined ? ['', ''] : [` ({${available}})`, ` ({${needed}})`];
    return {
      id,
      step,
      holds,
      compares: { needed, available },
      ...describeWindowCoverage(window + windowValue, delay + delayValue),
    };
  };

type Term = readonly [words: string, metric: FigureId];

export function brokerHasWindow(context: DesignContext): Condition {
  const { profile } = context;
  const hasWindow = quantity(profile, 'producer.brokerWindow') !== undefined;
  const role = profile.systems?.producer === undefined ? 'source' : 'producer';
  const isSupported = supportsDesign(context, role, 'broker-dedup');
  return {
    id: 'broker-has-a-window',
    text:
      isSupported === true && !hasWindow
        ? `The broker deduplicates by message id. ${profile.systems?.[role]?.name ?? 'It'} supports this; set producer.brokerWindow to its window.`
        : 'The broker deduplicates by message id.',
    ...(isSupported === true && !hasWindow
      ? { holds: undefined }
      : unless(hasWindow ? undefined : 'producer.brokerWindow is not set')),
  };
}

/**
 * The condition that the producer is idempotent. It fails only if `acks` is not `all`, which disables idempotence. If
 * idempotence is merely off, the condition is undecided, because the user can enable it.
 */
export function producerIsIdempotent({ profile }: DesignContext): Condition {
  const acks = readOptionalChoice(profile, 'practices.acks');
  const isWeak = acks === 'leader' || acks === 'none';
  return {
    id: 'producer-is-idempotent',
    input: 'practices.acks',
    text: 'The producer has idempotence enabled and acks=all, and its session outlives its retries.',
    ...(isWeak
      ? { holds: false, instead: because('practices.acks'), isPractice: true }
      : { holds: flag(profile, 'producer.idempotent') === true ? true : undefined }),
  };
}
