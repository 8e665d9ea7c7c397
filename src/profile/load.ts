import {
  type Applicability,
  type Evidence,
  type IgnoredQueue,
  inputAt,
  type InputDeclaration,
  inputPaths,
  isExplicit,
  isUserEntered,
  listRecords,
  type NamedSystems,
  type Profile,
  type ResolvedInput,
} from '../model/inputs.ts';
import { findEngine, shareWindow } from '../model/index.ts';
import { selectSource } from '../systems/clients.ts';
import { addUpBudgets } from './budgets.ts';
import { checkCommitRule, findInconsistencies, rejectEmptyProfile } from './consistency.ts';
import { type Fault, InputError } from '../errors/input-error.ts';
import { withoutReplacedEffect } from './effect-list.ts';
import { FaultList } from './fault-list.ts';
import { parseFlagValue, type FlagValue, type ProfileValues, valuesToTree } from './input-tree.ts';
import {
  type Chain,
  type ChainRequest,
  listFromPaths,
  type ProfileSources,
  type ProfileText,
  readChain,
} from './layers.ts';
import { resolveLibrary, withoutReplaced } from './library-defaults.ts';
import { findContradictions, keepPresetShape, type Layer, merge, unifyTimeouts } from './merge.ts';
import { withoutOutdatedDelays } from './derived-delays.ts';
import { withMeasuredWindow } from './measured-window.ts';
import { listVariants, collectSystemDefaults } from './system-defaults.ts';
import { settleCapacities, withStatedCapacity } from './preset-capacities.ts';
import { withTypedNames } from './typed-names.ts';
import { defaultStore, designConflicts, unifyStore, withoutOverridden } from './reconcile.ts';
import { findTableFaults } from './table-faults.ts';
import { scalar, type Tree } from './tree.ts';
import { defaultProvenance, fileProvenance, flagProvenance, programProvenance, locationOf } from './provenance.ts';
import { type MetadataEntry, readStatements, type Statements } from './statements.ts';
import { readValue } from './value.ts';
import { readYaml } from './yaml-tree.ts';
import type { Deprecation } from './migration.ts';
import { migrateProviderKey } from './saved-provider-key.ts';
import { resolvePricing } from './prices/resolve.ts';
import { quoteForShell } from '../errors/shell-word.ts';
import { outranksWindow, settleShortNames } from './short-values.ts';
import { resolveKey } from './short-names.ts';
import { schemaKey, sections } from './keys.ts';
import type { Statement } from './statement.ts';

/** An input that was read from a configuration file of the service. */
export interface SettingsValue extends ResolvedInput {
  /** Restricts the value to some profiles. For example, a Redis setting applies only if Redis is the dedup store. */
  readonly onlyWhen?: Applicability;
}

/** The sources of a profile. For each input, the precedence is: flags, values, files, settings, presets, base. */
export interface ProfileRequest extends ChainRequest {
  /** Command-line flags. If several set the same input, the last one wins. */
  readonly flags?: readonly FlagValue[];
  /** The paths of inputs to remove from every source: a flag set them to "unlimited", or the web page cleared them. */
  readonly unset?: readonly string[];
  /** Values passed to the library: numbers in base units, or text such as `7 d`. */
  readonly values?: ProfileValues;
  /** Inputs from the service's configuration files, by path. They override presets, but not profile files. */
  readonly settings?: ReadonlyMap<string, SettingsValue>;
  /** Queues in the configuration files that belong to another broker than the source. Reports list them as ignored. */
  readonly ignoredQueues?: readonly IgnoredQueue[];
  /** The hashes of the configuration files and the settings that could not be read, for comparison with a baseline. */
  readonly evidence?: Evidence | undefined;
  /** A profile that is already loaded. Its stated inputs are reused without reading its files again. */
  readonly base?: Profile;
  /** Called for each deprecated key or value that was accepted. */
  readonly onDeprecation?: (deprecation: Deprecation) => void;
}

/**
 * Merges the sources of a request into one validated profile. Each source is a layer: a map from input paths to values.
 * The request's layers override the defaults of the named library and systems, which override the built-in defaults.
 * A maximum delay (`horizons.*`) is recomputed if the inputs that it follows from have a higher precedence.
 *
 * Every value is in base units (seconds, bytes, messages, rows, fractions of 1) and keeps its original text and origin.
 * @throws InputError with the errors of all files and flags.
 */
export function loadProfile(request: ProfileRequest, sources: ProfileSources): Profile {
  const {
    layers: statedLayers,
    parsedSources,
    title,
    settings,
    evidence = request.base?.evidence,
    faults: readFaults,
  } = readLayers(request, sources);
  for (const deprecation of parsedSources.flatMap(({ deprecations }) => deprecations))
    request.onDeprecation?.(deprecation);
  const statedInputs = merge(statedLayers);
  const systems = collectSystemDefaults((path) => statedInputs.get(path));
  const library = resolveLibrary(statedInputs);
  const merged = merge(
    [...statedLayers, library.layer, ...systems.layers, defaultStore(statedLayers), defaults].map((layer) =>
      omitUnknownDefaults(layer, statedInputs),
    ),
  );
  unifyTimeouts(merged, statedLayers);
  keepPresetShape(merged, statedLayers);
  const budgets = addUpBudgets(statedLayers);
  if (budgets !== undefined) merged.set(budgets.path, budgets);
  const faults: Fault[] = [
    ...readFaults,
    ...findContradictions(statedLayers),
    ...designConflicts(statedInputs),
    ...findTableFaults(merged),
    ...systems.faults,
    ...library.faults,
    ...findInconsistencies(merged, statedLayers),
    ...checkCommitRule(merged, systems.named.source),
  ];
  if (faults.length > 0) throw new InputError(faults);
  const emptyProfileFaults = rejectEmptyProfile(merged);
  if (emptyProfileFaults.length > 0) throw new InputError(emptyProfileFaults);
  const { statements = [], ...prices } = resolvePricing(merged, sources, request.base);
  for (const statement of statements) merged.set(statement.path, statement);
  const namedSystems = withTypedNames(systems.named, request.flags ?? []);
  const ignoredQueues = request.ignoredQueues ?? request.base?.ignoredQueues ?? [];
  const profile = shareWindow({
    ...withMeasuredWindow(
      withoutOutdatedDelays(
        withStatedCapacity(buildProfile(merged, settings, parsedSources, namedSystems, request.base)),
      ),
    ),
    ...(title !== undefined && { title }),
    ...(systems.framework && { framework: systems.framework }),
    ...(systems.callee && { callee: systems.callee }),
    ...(systems.unnamedQueue && { unnamedQueue: systems.unnamedQueue }),
    ...listVariants(namedSystems),
    ...library.records,
    ...prices,
    ...(ignoredQueues.length > 0 && { ignoredQueues }),
    ...(evidence && { evidence }),
  });
  return parsedSources.find(({ byPath }) => byPath.has('design'))?.isSavedSpelling
    ? migrateProviderKey(profile)
    : profile;
}

/** The inputs that a request states, without defaults. Ignores errors, which `loadProfile` reports. */
export const readStatedInputs = (request: ProfileRequest, sources: ProfileSources): Layer =>
  merge(readLayers(request, sources).layers);

interface RequestLayers {
  /** The stated inputs of each source, highest precedence first. */
  readonly layers: readonly Layer[];
  /** The flags, library values, files and presets as parsed, with their metadata and deprecations. */
  readonly parsedSources: readonly Statements[];
  readonly title: string | undefined;
  /** The values of the configuration files that apply to this service. */
  readonly settings: Layer | undefined;
  readonly evidence: Evidence | undefined;
  readonly faults: readonly Fault[];
}

function readLayers(request: ProfileRequest, sources: ProfileSources): RequestLayers {
  const chain = readChain(request, sources);
  const fileLayers = chain.layers;
  // The service's configuration ranks below profile files and above presets, so the layers are split there.
  const fileCount = chain.files.length;
  const found = new FaultList();
  const libraryValues = request.values && readStatements(valuesToTree(request.values), '', programProvenance, found);
  const flags = (request.flags ?? []).map((flag) => readFlag(flag, found));
  const parsedSources: Statements[] = [...flags.toReversed(), ...(libraryValues ? [libraryValues] : []), ...fileLayers];
  const above: Layer[] = [
    new Map(flags.flatMap(({ byPath }) => [...byPath])),
    ...(libraryValues ? [libraryValues] : []).map(({ byPath }) => byPath),
    ...fileLayers.slice(0, fileCount).map(({ byPath }) => byPath),
  ];
  const below: Layer[] = [
    ...fileLayers.slice(fileCount).map(({ byPath }) => byPath),
    ...(request.base ? splitLayers(request.base) : []),
  ];
  const stated = [...above, ...below];
  const others = request.settings && merge([...stated, defaultStore(stated)]);
  const isApplicable = ({ onlyWhen }: Pick<SettingsValue, 'onlyWhen'>): boolean => meetsCondition(others, onlyWhen);
  const settings = request.settings && layerOfSettings([...request.settings.values()].filter(isApplicable));
  const paths = listFromPaths(chain);
  const evidence = request.evidence && {
    ...request.evidence,
    unread: request.evidence.unread.filter(isApplicable),
    paths: paths.map(({ text }) => text),
  };
  const withShortNames = settleShortNames(
    withoutOverridden(
      withoutReplacedEffect([
        ...above.map((layer) => mergeUnreadSettings(preferConfiguredClient(layer, settings), settings)),
        ...(settings ? [settings] : []),
        ...below,
      ]),
    ),
  );
  const faults = [
    ...chain.faults,
    ...found.inOrder(),
    ...[...flags, ...(libraryValues ? [libraryValues] : [])].flatMap(rejectFileKeys),
    ...(request.settings === undefined ? paths.slice(0, 1).map(describeUnreadFrom) : []),
  ];
  const withCapacities = settleCapacities(
    withoutReplaced(omitInputs(unifyStore(withShortNames.layers), request.unset ?? [])),
  );
  // An invalid value is absent from its layer, so the later steps could wrongly report it as missing.
  return {
    layers: withCapacities.layers,
    parsedSources,
    title: findTitle(chain, parsedSources, request.base),
    settings,
    evidence,
    faults: faults.length > 0 ? faults : [...withShortNames.faults, ...withCapacities.faults],
  };
}

/**
 * If the layer's source is a broker (Kafka) and the configuration files use one of its clients (KafkaJS), makes that
 * client the source, so that the client's defaults still apply.
 */
function preferConfiguredClient(layer: Layer, settings: Layer | undefined): Layer {
  const [stated, found] = [layer.get('source.system'), settings?.get('source.system')];
  const source = stated && found && selectSource(stated, [found], ({ written }) => written);
  return stated && source
    ? new Map(layer).set(stated.path, { ...stated, value: source.value, written: source.written })
    : layer;
}

/**
 * `practices.unread` lists the settings that could not be read from the configuration files. A saved profile has an
 * older copy of that list, which would override the current one, so this merges the two.
 */
function mergeUnreadSettings(layer: Layer, settings: Layer | undefined): Layer {
  const path = 'practices.unread';
  const [stated, found] = [layer.get(path), settings?.get(path)];
  if (stated === undefined || found === undefined) return layer;
  const currentEntries = listRecords(found.value);
  const others = listRecords(stated.value).filter(
    (old) => !currentEntries.some((each) => each['setting'] === old['setting']),
  );
  return new Map([...layer, [path, { ...found, value: [...currentEntries, ...others] }]]);
}

function omitInputs(layers: readonly Layer[], paths: readonly string[]): readonly Layer[] {
  if (paths.length === 0) return layers;
  return layers.map((layer) => new Map([...layer].filter(([path]) => !paths.includes(path))));
}

/** Whether a YAML or JSON file is a profile, as opposed to the configuration of another tool. */
export function isProfile(text: ProfileText): boolean {
  const faults = new FaultList();
  const provenance = fileProvenance(text.name);
  const tree = readYaml(text.text, provenance, faults);
  if (tree === undefined) return false;
  const { byPath, metadata } = readStatements(tree, '', provenance, faults);
  // A full path such as `inbox.window` identifies a profile. A short name such as `window` is weaker evidence.
  const hasPath = [...byPath.values()].some(({ short }) => short === undefined || short.name === short.path);
  // Linters and compilers also have a list under `extends`, often with nothing else but `$schema`. A list therefore
  // identifies a profile only without that key and without errors.
  const bases = metadata.get('extends') ?? [];
  const entries = tree.kind === 'mapping' ? tree.entries : [];
  const isList = entries.some(({ key, value }) => key === 'extends' && value.kind === 'list');
  const mayBeForeign = faults.inOrder().length > 0 || entries.some(({ key }) => key === schemaKey);
  if (hasPath || (bases.length > 0 && !(isList && mayBeForeign))) return true;
  // Other tools also have keys like `database`, so short names count only if they make up most of the file's keys.
  const keys = entries.filter(({ key }) => !metadata.has(key) && key !== schemaKey);
  return byPath.has('workload.throughput') || 2 * byPath.size > keys.length;
}

/**
 * Reads the `name` or `description` of a profile, even if the rest of the profile is invalid.
 * @param parsed the tree of the text, which saves parsing it
 */
export function readProfileLabel(
  { name, text }: ProfileText,
  key: 'name' | 'description',
  parsed?: Tree,
): string | undefined {
  const faults = new FaultList();
  const tree = parsed ?? readYaml(text, fileProvenance(name), faults);
  return tree && readStatements(tree, '', fileProvenance(name), faults).metadata.get(key)?.[0]?.text;
}

function readFlag({ flag, path, text, setting }: FlagValue, faults: FaultList): Statements {
  const provenance = flagProvenance(flag, resolveKey(path), setting?.name ?? path);
  const tree = parseFlagValue(text, inputAt(sections.has(path) ? path : resolveKey(path)), provenance, faults);
  if (tree !== undefined) return readStatements(tree, path, provenance, faults);
  return { byPath: new Map(), metadata: new Map(), deprecations: [] };
}

/** Rejects `extends` and `from` in flags and library values, because their paths are relative to a profile file. */
function rejectFileKeys({ metadata }: Statements): Fault[] {
  return [
    ...(metadata.get('extends') ?? []).map(({ place, text }) => ({
      place,
      given: text,
      message: 'extends can only be used in a profile file',
      expected: 'a preset',
      example: `--preset ${quoteForShell(text)}`,
    })),
    // The error omits the value, because it may be a URL with a password.
    ...(metadata.get('from') ?? []).map(({ place }) => ({
      place,
      message: 'from can only be used in a profile file, so its files cannot be read here',
      example: 'dedup-planner plan --from infra',
    })),
  ];
}

/** The error for a profile that lists configuration files under `from` when the caller has not read them. */
const describeUnreadFrom = (heading: MetadataEntry): Fault => ({
  ...locationOf(heading),
  message: 'names configuration files, which cannot be read here',
  expected: 'the command line, or a program that reads them first',
  example: 'loadProfile({ file, settings: await readSettings([], { profile: file }) })',
});

/**
 * The value from the configuration files that a user's value overrides. Only values with `excerpts` qualify, because
 * those come from an actual setting. An inferred value, such as the name of the broker, has no excerpts.
 */
function findOverriddenSetting(statement: Statement, settings: Layer | undefined): ResolvedInput | undefined {
  const { path, value, written, origin, excerpts } = settings?.get(statement.path) ?? statement;
  return isUserEntered(statement) && excerpts ? { path, value, written, origin, excerpts } : statement.hides;
}

function buildProfile(
  merged: ReadonlyMap<string, Statement>,
  settings: Layer | undefined,
  parsedSources: readonly Statements[],
  systems: NamedSystems,
  base: Profile | undefined,
): Profile {
  const inputs = new Map<string, ResolvedInput>();
  for (const path of inputPaths) {
    const statement = merged.get(path);
    if (statement === undefined) continue;
    const { value, range, written, origin, alias, growth, excerpts, items } = statement;
    const hides = findOverriddenSetting(statement, settings);
    inputs.set(path, {
      path,
      value,
      ...(range && { range }),
      written,
      origin,
      ...(alias !== undefined && { alias }),
      ...(growth && { growth }),
      ...(excerpts && { excerpts }),
      ...(hides && { hides }),
      ...(items && { items }),
      ...(outranksWindow(statement) && { outranksWindow: true }),
    });
  }
  const name = findMetadata('name', parsedSources)?.text ?? base?.name;
  const description = findMetadata('description', parsedSources)?.text ?? base?.description;
  return {
    ...(name !== undefined && { name }),
    ...(description !== undefined && { description }),
    inputs,
    ...(Object.keys(systems).length > 0 && { systems }),
  };
}

/** The stated inputs of a loaded profile. Defaults and derived values are left out, so that they are computed again. */
function splitLayers(profile: Profile): readonly Layer[] {
  const statedInputs = [...profile.inputs.values()].filter(({ path }) => isExplicit(profile, path));
  const toLayer = (isPreset: boolean): Layer =>
    new Map(
      statedInputs
        .filter(({ origin }) => (origin.kind === 'preset') === isPreset)
        .map((input) => [input.path, { ...input, place: input.path }]),
    );
  return [toLayer(false), toLayer(true)];
}

/**
 * Removes the defaults and a preset's values of the inputs listed in `practices.unknown`. The service configures these
 * inputs as unlimited, or their values could not be read, so a typical value would be misleading.
 */
function omitUnknownDefaults(layer: Layer, statedInputs: Layer): Layer {
  const unknown = statedInputs.get('practices.unknown')?.value;
  if (!Array.isArray(unknown)) return layer;
  const isTypical = ({ origin }: Statement): boolean => ['preset', 'system', 'default'].includes(origin.kind);
  return new Map([...layer].filter(([path, each]) => !(isTypical(each) && unknown.some((other) => other === path))));
}

/** Whether the input at `condition.path` has one of the listed values. A database product matches its engine's id. */
function meetsCondition(layer: Layer | undefined, condition: Applicability | undefined): boolean {
  if (condition === undefined) return true;
  const value = layer?.get(condition.path)?.value;
  return typeof value === 'string' && condition.is.includes(findEngine(value)?.id ?? value);
}

function layerOfSettings(inputs: readonly SettingsValue[]): Layer {
  return new Map(
    inputs.map((input) => {
      const { origin } = input;
      if (origin.kind !== 'setting') return [input.path, { ...input, place: input.path }];
      const { file, line, setting } = origin;
      return [input.path, { ...input, place: `${file}:${line} ${setting}`, position: { file, line } }];
    }),
  );
}

const findMetadata = (heading: string, parsedSources: readonly Statements[]): MetadataEntry | undefined =>
  parsedSources.map(({ metadata }) => metadata.get(heading)?.[0]).find((found) => found !== undefined);

/** The name of the first file that a profile extends, without its extension, unless a flag or a file states a name. */
function findTitle(
  { layers, files, bases }: Chain,
  parsedSources: readonly Statements[],
  base: Profile | undefined,
): string | undefined {
  const presets = layers.slice(files.length);
  if (parsedSources.some((each) => each.metadata.has('name') && !presets.includes(each))) return undefined;
  return bases.find(({ preset }) => !preset)?.name.replaceAll(/^.*[/\\]|\.(?:ya?ml|json)$/gi, '') ?? base?.title;
}

const defaults: Layer = new Map(inputPaths.flatMap((path) => readDeclaredDefault(path, inputAt(path))));

function readDeclaredDefault(path: string, declaration: InputDeclaration | undefined): [string, Statement][] {
  if (declaration === undefined || !('default' in declaration) || declaration.default === undefined) return [];
  const result = readValue(path, declaration, scalar(declaration.default));
  if (!result.ok) throw new Error(`the default of ${path} does not read: ${result.problems[0]?.message}`);
  const { value, written } = result;
  const origin = defaultProvenance.origin(undefined);
  return [[path, { path, value, written, origin, ...defaultProvenance.where(undefined, path) }]];
}
