import {
  inputAt,
  listMeanings,
  type NamedSystem,
  type NamedSystems,
  type Profile,
  classifyEffect,
} from '../model/inputs.ts';
import { findFramework } from '../systems/clients.ts';
import {
  type DefaultValue,
  findSettingNames,
  findSystem,
  nameProduct,
  type Role,
  type System,
} from '../systems/index.ts';
import type { Fault } from '../errors/input-error.ts';
import { firstEffectPath, secondEffectPath } from './effect-list.ts';
import { FaultList } from './fault-list.ts';
import { parseFlagValue } from './input-tree.ts';
import { describeMisplacedLibrary } from './library-defaults.ts';
import { merge } from './merge.ts';
import type { ValueResult } from './single-value.ts';
import type { Statement } from './statement.ts';
import { defaultProvenance, systemProvenance } from './provenance.ts';
import { systemRoles } from './system-names.ts';
import { describeUnlistedSystem } from './unlisted-system.ts';
import { readValue } from './value.ts';
import { printExact } from '../units/index.ts';

/**
 * The input defaults of the systems that a profile names. A system is a broker, client or database in the built-in
 * catalogue, and is named in one of three roles: producer, source or effect.
 */
export interface SystemDefaults {
  /** Each system's defaults by input path, highest precedence first. */
  readonly layers: readonly ReadonlyMap<string, Statement>[];
  /** An error for each system that is unknown or cannot have the role that it was given. */
  readonly faults: readonly Fault[];
  /** The catalogue entries of the named systems, by role. */
  readonly named: NamedSystems;
  /** See `Profile.callee`. */
  readonly callee: NamedSystem | undefined;
  /** The consumer framework, such as Celery or Lambda. */
  readonly framework: NamedSystem | undefined;
  /** The catalogue entry for a generic queue, if the source is a polled queue whose broker is not named. */
  readonly unnamedQueue: NamedSystem | undefined;
}

/** The inputs that the name of a source implies, as `pubsub-push` does. */
function listImplied(source: Statement | undefined): ReadonlyMap<string, Statement> {
  const [system, [meaning]] = [findSystem(source?.written ?? ''), listMeanings(source?.alias ?? source?.written)];
  return new Map(
    Object.entries(meaning?.sets ?? {}).flatMap(([path, value = '']) =>
      system === undefined ? [] : [[path, toDefaultStatement(system, { path, value, fact: 'name' })] as const],
    ),
  );
}

/** Collects the defaults of the named systems. `findStated` looks up the stated value of an input by its path. */
export function collectSystemDefaults(findStated: (path: string) => Statement | undefined): SystemDefaults {
  const implied = listImplied(findStated('source.system'));
  const findInput = (path: string): Statement | undefined => findStated(path) ?? implied.get(path);
  const layers = [implied];
  const faults: Fault[] = [];
  const systemsByRole: Partial<Record<Role, NamedSystem>> = {};
  let callee: NamedSystem | undefined;
  for (const role of systemRoles) {
    const statement = findInput(`${role}.system`);
    if (statement === undefined) continue;
    const catalogueEntry = findSystem(statement.written, role);
    if (catalogueEntry?.roles.includes(role) !== true) {
      faults.push(describeMisplacedLibrary(statement) ?? describeUnlistedSystem(statement, role));
      continue;
    }
    const [product] = listMeanings(statement.alias);
    const named = product ? nameProduct(catalogueEntry, product) : catalogueEntry;
    const isQueued = isSender(named, role) && hasQueueBehind(findInput);
    const system = isQueued ? adaptSenderToQueue(named, findInput) : named;
    const defaults = new Map(defaultsOf(system, role, findInput));
    const second = findInput(secondEffectPath)?.value;
    const isCallee = second !== undefined && classifyEffect(defaults.get(firstEffectPath)?.value) === 'call';
    if (isCallee) {
      callee = system;
      // With two effects, these defaults would describe the write.
      defaults.delete('effect.transactional');
      if (classifyEffect(second) === 'call') defaults.delete(firstEffectPath);
    }
    // A stream processor that is named as the effect also commits, so its defaults precede those of the source.
    layers.splice(role === 'effect' ? 0 : layers.length, 0, defaults);
    if (isCallee && classifyEffect(second) === 'call') continue;
    // The inputs that decide which defaults apply. They must not be reported as unused.
    const selectors = (system.defaults[role] ?? []).flatMap(({ onlyWhen, onlyWith = [], unless, retryWaits }) =>
      [onlyWhen?.path ?? [], onlyWith, unless ?? [], retryWaits ? retryLimits : []].flat(),
    );
    systemsByRole[role] = {
      ...system,
      settings: isQueued ? {} : findSettingNames(system.id, role),
      selectors,
    };
  }
  if (systemsByRole.source !== undefined) layers.push(listPublishDefaults(systemsByRole.source, findInput));
  const defaults = merge(layers);
  const frameworkSelectors = ['consumer.framework', 'source.kind'];
  const [frameworkName, kind] = frameworkSelectors.map((path) => (findInput(path) ?? defaults.get(path))?.written);
  const framework = findFramework(frameworkName, systemsByRole.source?.id, kind);
  // A framework replaces the broker's own client, but not the defaults that selected it.
  if (framework !== undefined)
    layers.unshift(
      new Map(
        [...defaultsOf(framework, 'source', findInput)].filter(
          ([path]) => !frameworkSelectors.includes(path) || !defaults.has(path),
        ),
      ),
    );
  const isUnnamed =
    kind === 'queue' && !systemsByRole.source && !framework && findInput('source.pushes')?.value !== true;
  return {
    layers,
    faults,
    named: systemsByRole,
    callee,
    framework,
    unnamedQueue: isUnnamed ? findSystem('generic-queue') : undefined,
  };
}

/** The defaults that apply only if another input has a certain value, so that a fix to that input can swap them. */
export function listVariants(namedSystems: NamedSystems): Pick<Profile, 'variants'> {
  const variants = systemRoles.flatMap((role) => {
    const system = findSystem(namedSystems[role]?.id ?? '');
    return (
      system?.defaults[role]?.flatMap((each) =>
        each.onlyWhen === undefined ? [] : { when: each.onlyWhen, input: toDefaultStatement(system, each) },
      ) ?? []
    );
  });
  return variants.length === 0 ? {} : { variants };
}

/** Messages are published to the broker that they are read from, so its limits apply even without `producer.system`. */
function listPublishDefaults(
  source: NamedSystem,
  findInput: (path: string) => Statement | undefined,
): ReadonlyMap<string, Statement> {
  const producer = findSystem(findInput('producer.system')?.written ?? '');
  // If the producer is itself a broker, its own defaults already include its limits.
  if (producer?.roles.includes('source') === true) return new Map();
  const defaults = defaultsOf(findSystem(source.id), 'producer', findInput);
  const reliesOnBroker = (findInput('design') ?? findInput('practices.reliesOn'))?.value === 'broker-dedup';
  if (reliesOnBroker && source.designs.includes('broker-dedup')) return defaults;
  return new Map([...defaults].filter(([path]) => publishLimits.has(path)));
}

/** The broker's maximum publish rates. */
const publishLimits = new Set(['producer.ceiling', 'producer.batchedCeiling', 'producer.byteCeiling']);

/**
 * Parses a default from the catalogue, which uses the syntax of a flag value. Undefined if the path is not an input.
 */
export function readDefault(path: string, value: string): ValueResult | undefined {
  const declaration = inputAt(path);
  const tree = parseFlagValue(value, declaration, defaultProvenance, new FaultList());
  return declaration && tree && readValue(path, declaration, tree);
}

function toDefaultStatement(
  { id, facts }: System,
  { path, value, fact }: Record<'path' | 'value' | 'fact', string>,
): Statement {
  const result = readDefault(path, value);
  if (result?.ok !== true) throw new Error(`system ${id} fills in ${path} with "${value}", which the build rejects`);
  const provenance = systemProvenance(
    id,
    fact,
    facts.find((candidate) => candidate.id === fact)?.source ?? 'the name of the source',
  );
  const origin = provenance.origin(undefined);
  return { path, value: result.value, written: result.written, origin, ...provenance.where(undefined, path) };
}

/** Whether the system is a sender: one that pushes messages to the consumer, as a webhook provider does. */
const isSender = ({ defaults }: System, role: Role): boolean =>
  defaults[role]?.some(({ path }) => path === 'source.pushes') === true;

/**
 * Whether the profile states that the consumer polls, which means that a queue or log sits between it and the sender.
 */
const hasQueueBehind = (findInput: (path: string) => Statement | undefined): boolean =>
  findInput('source.pushes')?.value === false || findInput('source.kind')?.value === 'log';

/** The defaults that model a sender's own retries as the redeliveries of a queue. */
const redeliveryPaths =
  /^(?:source\.(?:pushes|lease|deliveries|retryDelays|lateAcknowledgement)|horizons\.deadLetter)$/;

const sumSeconds = (durations: Statement | undefined): number =>
  [durations?.value ?? 0].flat().reduce((sum: number, each) => sum + Number(each), 0);

/**
 * Adapts a sender whose messages reach the consumer through a real queue. Drops the defaults that describe redelivery,
 * and models the sender's retries as upstream resends, which the queue's delivery limit does not shorten.
 */
function adaptSenderToQueue(system: System, findInput: (path: string) => Statement | undefined): System {
  const { source = [] } = system.defaults;
  const resends = source
    .filter(({ path }) => path === 'source.retryDelays' || path === 'horizons.redelivery')
    .map((retries): DefaultValue => {
      // A stated retry schedule may describe either the sender or the queue, so use the longer of it and the default.
      const seconds = Math.max(sumSeconds(toDefaultStatement(system, retries)), sumSeconds(findInput(retries.path)));
      return { path: 'producer.upstreamHorizon', value: printExact(seconds, 's'), fact: retries.fact };
    });
  const otherDefaults = source.filter(({ path }) => !redeliveryPaths.test(path));
  return { ...system, defaults: { ...system.defaults, source: [...otherDefaults, ...resends] } };
}

/** Raises a sender's default delivery limit so that it covers every retry of a stated schedule. */
function countDeliveries(defaultText: string, findInput: (path: string) => Statement | undefined): string {
  const schedule = findInput('source.retryDelays')?.value;
  return String(Math.max(Number(defaultText), Array.isArray(schedule) ? schedule.length + 1 : 0));
}

const retryLimits = ['consumer.retryLimit', 'source.deliveries'];

/** The most retries whose waits are summed. By then, a backoff has reached its cap or outlasts any service. */
const maxRetries = 100;

/**
 * The seconds until the last retry, rounded up to whole minutes, or to whole days if above one day. Undefined if the
 * default has no retry schedule, or the profile states no retry limit.
 */
function sumRetryWaits(
  { retryWaits, retryDoubling: [first, most] = [0, 0] }: DefaultValue,
  findInput: (path: string) => Statement | undefined,
): number | undefined {
  const [retries, deliveries] = retryLimits.map((path) => findInput(path)?.value);
  const limit = retries ?? (typeof deliveries === 'number' ? deliveries - 1 : undefined);
  if (retryWaits === undefined || typeof limit !== 'number') return undefined;
  let seconds = Math.max(0, limit - maxRetries) * most;
  for (let retry = 0; retry < Math.min(limit, maxRetries); retry++)
    seconds += retryWaits.reduce(
      (wait, factor, power) => wait + factor * retry ** power,
      Math.min(most, first * 2 ** retry),
    );
  const step = seconds > 86_400 ? 86_400 : 60;
  return Math.max(1, Math.ceil(seconds / step)) * step;
}

function defaultsOf(
  system: System | undefined,
  role: Role,
  findInput: (path: string) => Statement | undefined,
): ReadonlyMap<string, Statement> {
  const statements = new Map<string, Statement>();
  if (system === undefined) return statements;
  const isStated = (path: string): boolean => (findInput(path)?.value ?? false) !== false;
  for (const entry of system.defaults[role] ?? []) {
    const { path, value, fact, onlyWhen, onlyWith, unless, halfOf } = entry;
    if (onlyWhen?.is.some((word) => word === findInput(onlyWhen.path)?.value) === false) continue;
    if (onlyWith?.some(isStated) === false || (unless !== undefined && isStated(unless))) continue;
    const fullDuration = halfOf && findInput(halfOf)?.value;
    const seconds = typeof fullDuration === 'number' ? fullDuration / 2 : sumRetryWaits(entry, findInput);
    const defaultText = seconds === undefined ? value : printExact(seconds, 's');
    const written =
      path === 'source.deliveries' && isSender(system, role) ? countDeliveries(value, findInput) : defaultText;
    statements.set(path, toDefaultStatement(system, { path, value: written, fact }));
  }
  return statements;
}
