// Builds profile inputs from configuration files, and runs the rules that need no plan on them. A section is the
// configuration of one queue, topic, function, client or server. An `Alternative` is one selectable queue or client
// with its sections.
import type { RuleId } from '../../generated/ids.ts';
import {
  createRuleContext,
  evaluateProfile,
  findStore,
  type RuleResult,
  type Level,
  rules,
  runRule,
  type SettingsRule,
  settingsRules,
} from '../../model/index.ts';
import {
  inputAt,
  isInputPath,
  listPlaceholders,
  placeholder,
  type InputValue,
  type Origin,
  type Profile,
  type ResolvedInput,
} from '../../model/inputs.ts';
import { findFramework, selectSource } from '../../systems/clients.ts';
import { printExact } from '../../units/index.ts';
import type { SettingsValue } from '../../profile/index.ts';
import { collectSystemDefaults } from '../../profile/system-defaults.ts';
import { findSettingNames, findSystem } from '../../systems/index.ts';
import type { Alternative } from './alternatives.ts';
import { inferSectionInputs } from './links.ts';
import type { Merged } from './merge.ts';
import type { Misspelling } from './misspelled.ts';
import { isInValidRange, type Links, listOpenInputs, type ReadValue } from './evaluate.ts';
import { type SettingsSection } from './section.ts';

/** The profile inputs that come from configuration files, by input path. */
export type SettingsLayer = ReadonlyMap<string, SettingsValue>;

/**
 * Builds the layer from the merged values of the chosen queues and clients. Each input records its setting and line.
 * The layer also has the inputs that the sections imply, such as `source.system`.
 */
export function buildLayer(
  merged: Merged,
  chosen: readonly Alternative[],
  links: Links,
  misspelled: readonly Misspelling[],
): SettingsLayer {
  const layer = new Map<string, SettingsValue>();
  for (const { input, value, setting, place, isDefault, store, excerpts = [] } of merged.values.values()) {
    const origin: Origin = { kind: 'setting', setting, ...place, ...(isDefault && { isDefault }) };
    setInput(layer, input, value, origin, { excerpts, ...limitToStore(store) });
  }
  const [firstTypo] = misspelled;
  if (firstTypo !== undefined) {
    const origin: Origin = { kind: 'setting', setting: firstTypo.setting, ...firstTypo.place };
    const names = misspelled.map(({ setting, meant }) => `${setting} (${meant}?)`);
    setInput(layer, 'practices.misspelled', names, origin);
  }
  for (const [path, all] of listOpenInputs(merged.questions, merged.unlimited)) {
    const unsetInputs = all.filter(({ input }) => !layer.has(input));
    const [first] = unsetInputs;
    if (first === undefined) continue;
    const origin: Origin = { kind: 'setting', setting: first.setting, ...first.place };
    setInput(layer, path, [...new Set(unsetInputs.map(({ input }) => input))].toSorted(), origin);
  }
  const implied = listImplied(chosen, links);
  // If the sections imply both a broker and a client library for it, the client is the source system.
  const client = selectSource(
    undefined,
    implied.filter(({ path }) => path === 'source.system'),
    ({ word }) => word,
  );
  for (const { path, word, origin } of client ? [client, ...implied] : implied)
    if (!layer.has(path)) setInput(layer, path, word, origin);
  const source = layer.get('source.system');
  // `practices.sourceRead: false` records that the files name a broker, but do not declare the queue or topic.
  if (source !== undefined && !declaresSource(chosen)) setInput(layer, 'practices.sourceRead', false, source.origin);
  return layer;
}

export const declaresSource = (chosen: readonly Alternative[]): boolean =>
  chosen.some(({ evaluations }) =>
    evaluations.some(
      ({ section, isDeadLetter }) =>
        section.kind.part === 'source' && section.kind.settings.length > 0 && isDeadLetter !== true,
    ),
  );

/** The condition under which a setting of a database or cache applies: the plan must use it as the dedup store. */
export const limitToStore = (store: string | undefined): Pick<SettingsValue, 'onlyWhen'> =>
  store === undefined ? {} : { onlyWhen: { path: 'inbox.store', is: [store, ...(findStore(store)?.aliases ?? [])] } };

interface ImpliedInput {
  readonly path: string;
  readonly word: string;
  readonly origin: Origin;
}

/**
 * The inputs that the kinds of the sections imply, most specific first: those of a consumer, then those of a queue or
 * other section, then those of a framework that supports many brokers.
 */
function listImplied(chosen: readonly Alternative[], links: Links): readonly ImpliedInput[] {
  const rank = (section: SettingsSection): number =>
    'consumer.framework' in inferSectionInputs(section, links) ? 2 : Number(section.kind.part !== 'consumer');
  return (
    chosen
      .flatMap(({ evaluations }) => evaluations)
      // A dead-letter queue does not say what the source is.
      .flatMap(({ section, isDeadLetter }) => (isDeadLetter === true ? [] : section))
      .toSorted((one, other) => rank(one) - rank(other))
      .flatMap((section) =>
        Object.entries(inferSectionInputs(section, links)).map(([path, word]): ImpliedInput => ({
          path,
          word,
          origin: { kind: 'setting', setting: section.kind.name, ...section.place },
        })),
      )
  );
}

/** Adds an input to the layer, unless its value is out of range. */
function setInput(
  layer: Map<string, SettingsValue>,
  path: string,
  value: InputValue,
  origin: Origin,
  details: Pick<SettingsValue, 'onlyWhen' | 'excerpts'> = {},
): void {
  if (isInValidRange(path, value))
    layer.set(path, { path, value, written: formatInputValue(path, value), origin, ...details });
}

/** Formats a value as it would be written in a profile, such as `30 s`. */
export function formatInputValue(path: string, value: InputValue): string {
  const declaration = inputAt(path);
  if (typeof value === 'number')
    return declaration?.kind === 'quantity' ? printExact(value, declaration.unit) : String(value);
  if (Array.isArray(value) && value.every((item) => typeof item !== 'object')) {
    const items = value.map((item: unknown) =>
      typeof item === 'number' && declaration?.kind === 'quantities'
        ? printExact(item, declaration.unit)
        : String(item),
    );
    return `[${items.join(', ')}]`;
  }
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}

/** A finding with the name and location of the setting that caused it. */
export interface SettingsFinding {
  readonly rule: string;
  readonly level: Level;
  readonly setting: string;
  readonly file: string;
  readonly line: number;
  readonly message: string;
  readonly advice: string;
}

/** The rules of a full plan that can also be checked from settings alone. */
const planRuleIds = new Set<RuleId>([
  'transaction.random-id',
  'transaction.shared-id',
  'transaction.readers-uncommitted',
  'progress.on-receipt',
  'producer.too-many-in-flight',
  'producer.acks-with-idempotence',
  'broker.narrow-scope',
  'lease.below-function',
  'lease.below-time-limit',
]);

const planRules = rules.filter(({ id }) => planRuleIds.has(id));
const misspelledRule: RuleId = 'settings.misspelled';

/** Creates a finding for each misspelled or misplaced key. */
export function reportMisspellings(misspelled: readonly Misspelling[]): readonly SettingsFinding[] {
  const level = settingsRules.find(({ id }) => id === misspelledRule)?.level ?? 'warning';
  return misspelled.map(({ setting, meant, place }) => ({
    rule: misspelledRule,
    level,
    setting,
    ...place,
    message: `Setting ${setting} (${place.file}:${place.line}) is not recognized and has no effect. Did you mean ${meant}?`,
    advice: `Correct the name, and check whether the service has been running with the default.`,
  }));
}

/**
 * Adds the defaults of the broker and clients, as a plan would. An input gets no default if it is unresolved, or
 * belongs to a queue that the files do not declare.
 */
function addClientDefaults(layer: SettingsLayer): SettingsLayer {
  // `producer.idempotent` gets no default, because its default depends on the producer's other settings.
  const withoutDefault = ['producer.idempotent', layer.get('practices.unknown')?.value].flat();
  const source = findSystem(layer.get('source.system')?.written ?? '', 'source');
  // `source.lease` is the visibility timeout. For Service Bus, its default is safe to use without the queue's settings,
  // because no lock duration can exceed the client's default lock renewal time.
  const lease = source?.traits?.includes('five-minute-lock') === true ? [] : ['source.lease'];
  if (layer.has('practices.sourceRead'))
    withoutDefault.push(...lease, 'source.retention', 'source.deliveries', 'source.transactionMaximum');
  const { layers } = collectSystemDefaults((path) => {
    const input = layer.get(path);
    return input && { ...input, place: path };
  });
  const defaults = layers
    .toReversed()
    .flatMap((each) => [...each])
    .filter(([path]) => !withoutDefault.includes(path));
  return new Map([...defaults, ...layer]);
}

/** Checks the settings that a framework requires. They are the same for every design, so the check needs no plan. */
const frameworkRule: SettingsRule = {
  id: 'design.requirement-broken',
  level: 'warning',
  when: 'A setting contradicts a requirement of the framework.',
  check: (context) => {
    const { inputs } = context.profile;
    const hasOwnRule = (input: string): boolean =>
      settingsRules.some((rule) => runRule(rule, context)?.inputs?.some((path) => path === input));
    const unmetRequirement = findFramework(inputs.get('consumer.framework')?.written)?.requires?.find(({ metBy }) => {
      const stated = metBy && inputs.get(metBy.path);
      return stated !== undefined && !metBy?.is.includes(stated.written) && !hasOwnRule(stated.path);
    });
    return (
      unmetRequirement && {
        message: `This condition is not met: ${unmetRequirement.text}.`,
        inputs: [unmetRequirement.metBy?.path ?? ''].filter(isInputPath),
        advice:
          unmetRequirement.setting === undefined
            ? 'Change the setting as that condition says.'
            : `Set ${unmetRequirement.setting}.`,
      }
    );
  },
};

/** Runs the rules that need only settings. Rules that need computed metrics are left to the plan. */
export function checkSettings(layer: SettingsLayer): readonly SettingsFinding[] {
  const rulesForSettings = settingsRules.filter(({ id }) => id !== misspelledRule);
  const accessedInputs: ResolvedInput[] = [];
  const layerWithDefaults = addClientDefaults(layer);
  const profile = trackAccess(layerWithDefaults, accessedInputs);
  const system = findSystem(layer.get('source.system')?.written ?? '', 'source');
  const source = system && { ...system, settings: findSettingNames(system.id, 'source') };
  const frameworkInput = layer.get('consumer.framework');
  const framework = findFramework(frameworkInput?.written, source?.id);
  const context = { profile: { ...profile, ...(source && { systems: { source } }), ...(framework && { framework }) } };
  return [...rulesForSettings, ...planRules.map(adaptToSettings), frameworkRule].flatMap((rule): SettingsFinding[] => {
    accessedInputs.length = 0;
    const found = runRule(rule, context);
    if (found === undefined) return [];
    // A framework decides when a message is acknowledged, so its default is reported where the framework is declared.
    const ruleInputs = (found.inputs ?? []).flatMap(
      (path) => layer.get(path) ?? (path === 'practices.progress' ? frameworkInput : undefined) ?? [],
    );
    // The finding is located at the first input that comes from a file, among those that the rule names or reads.
    const cause = [...ruleInputs, ...accessedInputs].find(({ origin }) => origin.kind === 'setting');
    if (cause?.origin.kind !== 'setting') return [];
    const { setting, file, line, isDefault } = cause.origin;
    // A server such as Redis is more often a cache than the dedup store, so its findings are only notes here. A plan
    // that uses it as the dedup store reports them at the rule's own level.
    const isConditional = layer.get(cause.path)?.onlyWhen !== undefined;
    const advice = fillPlaceholders(found.advice, layerWithDefaults) ?? '';
    // The other rules adjust their level to the effect of a message, which settings do not describe, so they keep their
    // declared level.
    const level = planRuleIds.has(rule.id) ? (found.level ?? rule.level) : rule.level;
    return [
      {
        rule: rule.id,
        level: isConditional ? 'info' : level,
        setting,
        file,
        line,
        message:
          fillPlaceholders(found.message, layerWithDefaults) ??
          `Setting ${setting} (${file}:${line})${isDefault === true ? ' is not set' : ''}: ${rule.when}`,
        advice: isConditional ? `This applies only if the server is your dedup store, not a cache. ${advice}` : advice,
      },
    ];
  });
}

/** Repeats each finding at the other places that set the same value. */
export function repeatFindings(
  findings: readonly SettingsFinding[],
  { values, repeats }: Merged,
): readonly SettingsFinding[] {
  return findings.flatMap((finding) => [
    finding,
    ...repeats.flatMap(({ input, setting, place }) => {
      const first = values.get(input);
      if (first?.setting !== finding.setting || first.place.file !== finding.file || first.place.line !== finding.line)
        return [];
      const message = finding.message.replace(
        `${finding.setting} (${finding.file}:${finding.line})`,
        () => `${setting} (${place.file}:${place.line})`,
      );
      return [{ ...finding, setting, ...place, message }];
    }),
  ]);
}

/** The layer for files without any relevant setting. It makes the plan warn about them. */
export function emptyLayer(file: string): SettingsLayer {
  const layer = new Map<string, SettingsValue>();
  setInput(layer, 'practices.settingsFound', false, { kind: 'setting', setting: '--from', file, line: 1 });
  return layer;
}

/** Adapts a rule of a full plan to run on settings alone. Metrics that need a plan evaluate to NaN. */
function adaptToSettings(rule: (typeof rules)[number]): SettingsRule {
  const check = ({ profile }: { readonly profile: Profile }): RuleResult | undefined => {
    // `lease.heldAtMost` is the longest time that a handler may hold a message. These rules need it, and settings alone
    // determine it.
    const read = (id: string): number => (id === 'lease.heldAtMost' ? evaluateProfile(profile).read(id) : Number.NaN);
    return runRule(rule, createRuleContext(profile, read));
  };
  return { id: rule.id, level: rule.level, when: rule.when, check };
}

/**
 * Substitutes input values for the placeholders in a message. Returns undefined if a placeholder is not in the layer,
 * such as a metric that needs a plan.
 */
function fillPlaceholders(template: string, layer: SettingsLayer): string | undefined {
  if (listPlaceholders(template).some((path) => !layer.has(path))) return undefined;
  return template.replaceAll(placeholder, (_hole, path: string) => layer.get(path)?.written ?? '');
}

/** Wraps a layer as a profile that appends each input that a rule reads to the given array. */
function trackAccess(layer: SettingsLayer, accessedInputs: ResolvedInput[]): Profile {
  const inputs = new Map(layer);
  const get = inputs.get.bind(inputs);
  inputs.get = (path) => {
    const input = get(path);
    if (input !== undefined) accessedInputs.push(input);
    return input;
  };
  return { inputs };
}

/**
 * Leaves out the defaults that neither cause a finding nor can prevail over a written value. In a report, they would
 * outnumber the settings that were written.
 */
export function omitQuietDefaults<Value extends ReadValue>(
  values: readonly Value[],
  findings: readonly SettingsFinding[],
): readonly Value[] {
  const causes = new Set(findings.map(({ setting, file, line }) => `${setting} ${file}:${line}`));
  return values.filter(
    ({ isDefault, prevails, setting, place }) =>
      !isDefault || prevails !== undefined || causes.has(`${setting} ${place.file}:${place.line}`),
  );
}
