import { printQuantity } from '../../units/index.ts';
import { isReadByLambda } from '../delivery/commits.ts';
import { isQueue } from '../delivery/deliveries.ts';
import { deniesProviderKey, findLaterCall } from '../delivery/effects.ts';
import { keepsDeadLetters } from '../delivery/loss.ts';
import { publishesOnly, usesOutbox } from '../delivery/relay.ts';
import { classifyEffect } from '../inputs/effect.ts';
import { inputAt } from '../inputs/index.ts';
import type { Applicability } from '../inputs/input.ts';
import { choice, findOwningLibrary, flag, isFunction, isStated, quantity, type Profile } from '../inputs/profile.ts';
import { hasTrait, type Role, type SystemRequirement, type SystemTerms } from '../inputs/system.ts';
import { placeholder } from '../inputs/template.ts';
import { databaseOf, storeOf, writeJoinsCompletion } from '../stores/index.ts';
import { findKeyHolder } from '../stores/product.ts';
import { type Design, findKeyTable, hasTable, scriptsOffsets, sharesTransaction } from './design.ts';
import { isReadByEngine } from './log-conditions.ts';
import { externalIdempotencyKey } from './provider-key.ts';

/** A requirement that a broker, client, database or library in the profile places on this service. */
export interface Setup extends Pick<
  SystemRequirement,
  'id' | 'role' | 'owner' | 'text' | 'setting' | 'metBy' | 'maxBytes' | 'isBuiltIn'
> {
  /** The requirement is for a runtime, such as Lambda, that the profile does not name. */
  readonly isForOtherRuntime?: boolean;
  /** The instruction without its reason. */
  readonly condition?: string;
  /** Whether the requirement is met. Undefined if only a code review can tell. */
  readonly holds: boolean | undefined;
  /** How the system drops messages, if the stated error rate shows that it does. */
  readonly skipping?: string | undefined;
  /** The requirement applies to every database application, and is a fact to confirm instead of a step. */
  readonly isGeneral?: true;
}

/**
 * The messages per transaction. A design that makes a claim or an external call for each message, or stores offsets in
 * a script, cannot batch, so it has 1 whatever the profile says.
 */
export const countBatch = (profile: Profile, design: Design): number =>
  (sharesTransaction(profile, design) && !scriptsOffsets(profile, design)) ||
  design.hasUniqueRow ||
  design.hasIdempotentEffect
    ? (quantity(profile, 'inbox.messagesPerTransaction') ?? 1)
    : 1;

/** The names by which a requirement can refer to a design. */
export const listDesignNames = ({ id, parts, choices = [] }: Design): readonly string[] => [id, ...parts, ...choices];

/**
 * Whether a system that by default drops failed messages does so here: handlers fail, and the requirement is not one
 * that the service meets by keeping dead letters.
 */
const dropsFailures = (profile: Profile, { metBy }: SystemRequirement): boolean =>
  (quantity(profile, 'consumer.errorRate') ?? 0) > 0 &&
  !(metBy?.path === 'source.deadLetters' && keepsDeadLetters(profile));

const hasValue = (profile: Profile, { path, is }: Applicability): boolean => {
  const value = profile.inputs.get(path)?.value;
  return typeof value !== 'object' && is.includes(String(value));
};

/**
 * Whether requirements about acknowledgements are unnecessary: a library, framework or stream engine sends them, or the
 * profile states when they are sent (`practices.progress`) and has a dead-letter queue.
 */
const handlesAcks = (profile: Profile): boolean =>
  profile.library?.acknowledges === true ||
  profile.framework !== undefined ||
  isReadByEngine(profile) ||
  (isStated(profile, 'practices.progress') && flag(profile, 'source.deadLetters') === true);

/** Whether the source can deliver a message again after its acknowledgement. */
export const canReplay = (profile: Profile): boolean =>
  !isQueue(profile) || flag(profile, 'source.retainsAcknowledged') === true;

function concerns(profile: Profile, design: Design, requirement: SystemRequirement): boolean {
  const {
    designs,
    unless = [],
    onlyWith,
    onlyWhen,
    exceptWhen,
    aboveBatch = 0,
    isAboutAcks,
    needsReplay,
  } = requirement;
  return (
    !(isAboutAcks && handlesAcks(profile)) &&
    (!needsReplay || canReplay(profile)) &&
    (designs?.some((name) => listDesignNames(design).includes(name)) ?? true) &&
    (onlyWith?.some((path) => isStated(profile, path)) ?? true) &&
    (onlyWhen === undefined || hasValue(profile, onlyWhen)) &&
    !(exceptWhen && hasValue(profile, exceptWhen)) &&
    countBatch(profile, design) > aboveBatch &&
    !unless.some((path) => isStated(profile, path))
  );
}

/**
 * Replaces placeholders such as `{consumer.batch}` with their values, because generated scripts do not fill them in.
 */
const fillInputs = (profile: Profile, template: string): string =>
  template.replaceAll(placeholder, (written, path: string) => {
    const [value, input] = [profile.inputs.get(path)?.value, inputAt(path)];
    return typeof value === 'number' && input?.kind === 'quantity' ? printQuantity(value, input.unit) : written;
  });

export const describeMissingStep = (text: string): string => `This required step is missing: ${text}.`;

const namesRuntime = (profile: Profile, runtime: NonNullable<SystemRequirement['runtime']>): boolean =>
  runtime === 'function' ? isFunction(profile) : profile.inputs.get('source.system')?.alias === runtime;

function judgeSetup(profile: Profile, system: SystemTerms, requirement: SystemRequirement): Setup {
  const { metBy, skipsFailures, fact, ifStated = {}, isBuiltIn, runtime } = requirement;
  const stated = Object.entries(ifStated).find(([path]) => isStated(profile, path))?.[1];
  const text = fillInputs(profile, stated ?? requirement.text);
  const usual = fillInputs(profile, requirement.condition ?? text);
  // The `ifStated` text for a stated input can change what must hold, and not only the reason. If it no longer starts
  // with the usual condition, the whole text is the condition.
  const condition = stated === undefined || text.startsWith(usual) ? usual : text;
  const isForOtherRuntime = runtime !== undefined && !namesRuntime(profile, runtime);
  const entry = { ...requirement, id: `${system.id}.${requirement.id}`, text, condition, isForOtherRuntime };
  if (isBuiltIn) return { ...entry, holds: true };
  if (metBy !== undefined && isStated(profile, metBy.path)) return { ...entry, holds: hasValue(profile, metBy) };
  if (skipsFailures !== true || !dropsFailures(profile, requirement)) return { ...entry, holds: undefined };
  // The fact in the system catalogue quotes the system's default, so it is not used if a stated input replaces that.
  const cause = stated === undefined ? system.facts.find(({ id }) => id === fact)?.text : undefined;
  return { ...entry, holds: false, skipping: cause ?? describeMissingStep(text) };
}

const findHolder = (profile: Profile, design: Design): SystemTerms | undefined =>
  findKeyTable(design) && findKeyHolder(profile);

/**
 * The systems of a service with their roles, in the order in which their requirements are listed. The source comes
 * first, unless the effect has no transactions: the effect then decides the design, so the source comes after it.
 */
function listRoles(profile: Profile, design: Design): readonly (readonly [Role | 'store', SystemTerms | undefined])[] {
  const { producer, source, effect } = profile.systems ?? {};
  // An outbox relay publishes with the broker's client, so the source system's producer requirements apply too.
  const publishing = [
    ['producer', producer],
    ['producer', usesOutbox(profile) && !findOwningLibrary(profile, 'outbox') ? source : undefined],
  ] as const;
  if (publishesOnly(profile)) return publishing;
  const hasClient = design.acknowledgesFirst !== true && !hasTrait(profile, 'effect', 'own-consumer');
  const holder = findHolder(profile, design);
  const consuming = [
    ['source', hasClient ? profile.framework : undefined],
    ['source', hasClient ? (source ?? profile.unnamedQueue) : undefined],
    ['effect', effect],
    ['store', holder === effect ? undefined : holder],
  ] as const;
  return [...(flag(profile, 'effect.transactional') === true ? consuming : consuming.toReversed()), ...publishing];
}

/**
 * Requires that database commits survive a failover. A consumer that seeks to its stored offsets is exempt: a lost
 * commit loses the offset together with the effect, so the records are read again.
 */
function requireDurableCommits(profile: Profile, design: Design): readonly Setup[] {
  const { effect } = profile.systems ?? {};
  const writesToDatabase =
    writeJoinsCompletion(profile) ||
    (classifyEffect(choice(profile, 'effect.kind')) === 'write' &&
      (effect === undefined ? flag(profile, 'effect.transactional') === true : databaseOf(profile)?.medium === 'disk'));
  const seeks = design.id === 'stored-position' && !isReadByLambda(profile);
  const keepsClaims = hasTable(design, 'claims') && storeOf(profile).medium === 'disk' && storeOf(profile).id !== '';
  if ((!writesToDatabase && !keepsClaims) || seeks || design.acknowledgesFirst) return [];
  const rewind = choice(profile, 'source.kind') === 'log' ? ' until you rewind the consumer' : '';
  const harm = writesToDatabase ? `acknowledged messages are lost${rewind}` : 'a lost claim lets a duplicate through';
  const text = `Commits survive a database crash or failover (synchronous commit and replication); otherwise, ${harm}`;
  return [
    {
      id: 'commits-survive-failover',
      role: 'effect',
      text,
      condition: 'Commits survive a database crash or failover',
      holds: undefined,
      isGeneral: true,
    },
  ];
}

/**
 * Requires a prefetch of at least one batch, because a consumer holds no more messages than its prefetch. Other limits
 * on a batch are in the requirements of each system's catalogue entry.
 */
function requirePrefetch(profile: Profile, design: Design): readonly Setup[] {
  const [batch, prefetch] = [countBatch(profile, design), quantity(profile, 'consumer.prefetch') ?? 0];
  if (!isQueue(profile) || publishesOnly(profile) || prefetch === 0 || prefetch >= batch) return [];
  const text = `Raise the prefetch from ${prefetch} to at least ${batch}, so that a batch fills`;
  return [{ id: 'prefetch-holds-a-batch', role: 'source', text, holds: undefined }];
}

/** What the provider of a call after the write requires of the workers, which send it an idempotency key. */
function listCalleeSetup(profile: Profile): readonly Setup[] {
  const { callee } = profile;
  if (callee === undefined || findLaterCall(profile) !== 'call' || deniesProviderKey(profile)) return [];
  return (callee.requires ?? [])
    .filter((each) => (each.role ?? 'effect') === 'effect' && concerns(profile, externalIdempotencyKey, each))
    .map((each) => judgeSetup(profile, callee, each));
}

/** What the library and the systems of a profile require for a design, the most important first. */
export function listSetup(profile: Profile, design: Design): readonly Setup[] {
  const { requires = [], requiresOn } = profile.library ?? {};
  const ofLibrary = (requiresOn?.[storeOf(profile).id || (databaseOf(profile)?.id ?? '')] ?? requires).map(
    (text, at): Setup => ({
      id: `library-setup-${at + 1}`,
      role: 'effect',
      text,
      holds: undefined,
    }),
  );
  const ofSystems = listRoles(profile, design).flatMap(
    ([role, system]) =>
      system?.requires
        ?.filter((each) => (each.role ?? role) === role && concerns(profile, design, each))
        .filter(({ isAboutKeys }) => !isAboutKeys || findHolder(profile, design)?.id === system.id)
        .map((each) => judgeSetup(profile, system, each)) ?? [],
  );
  return [
    ...ofLibrary,
    ...ofSystems,
    ...listCalleeSetup(profile),
    ...requirePrefetch(profile, design),
    ...requireDurableCommits(profile, design),
  ].filter(({ text }, at, all) => all.findIndex((each) => each.text === text) === at);
}
