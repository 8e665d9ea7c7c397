import {
  type Applicability,
  type Evidence,
  type IgnoredQueue,
  inputAt,
  type InputDeclaration,
  inputPaths,
  isExplicit,
  isTyped,
  listRecords,
  type NamedSystems,
  type Profile,
  type ResolvedInput,
} from '../model/inputs.ts';
import { findEngine, shareWindow } from '../model/index.ts';
import { selectSource } from '../systems/clients.ts';
import { foreignCommitRule, inconsistencies, nothingGiven } from './consistency.ts';
import { type Fault, InputError } from '../errors/input-error.ts';
import { FaultList } from './fault-list.ts';
import { flagTree, type FlagValue, type ProfileValues, programTree } from './given-tree.ts';
import {
  type Chain,
  listFromPaths,
  type ProfileSources,
  type ProfileText,
  readFileChain,
  readPresetChain,
} from './layers.ts';
import { resolveLibrary, withoutReplaced } from './library-defaults.ts';
import { contradictions, type Layer, merge, unifyTimeouts } from './merge.ts';
import { withoutOutdated } from './derived-horizons.ts';
import { withMeasuredWindow } from './measured-window.ts';
import { listVariants, systemDefaults } from './system-defaults.ts';
import { settleCapacities, withStatedCapacity } from './preset-capacities.ts';
import { withTypedNames } from './typed-names.ts';
import { defaultStore, designConflicts, unifyStore, withoutOverridden } from './reconcile.ts';
import { findTableFaults } from './table-faults.ts';
import { scalar } from './tree.ts';
import { byDefault, inFile, inFlag, inProgram, whereOf } from './provenance.ts';
import { type ProfileHeading, readStatements, type Statements } from './statements.ts';
import { readValue } from './value.ts';
import { readYaml } from './yaml-tree.ts';
import type { Deprecation } from './migration.ts';
import { resolvePricing } from './prices/resolve.ts';
import { quoteForShell } from '../errors/shell-word.ts';
import { outranksWindow, settleShortNames } from './short-values.ts';
import { resolveKey } from './short-names.ts';
import { sections } from './keys.ts';
import type { Statement } from './statement.ts';

/** What a setting of a configuration file says; one of a store counts only where the keys are in that store. */
export interface SettingsValue extends ResolvedInput {
  readonly onlyWhen?: Applicability;
}

/** Everything a profile can be made of. Each part wins over the ones after it, value by value. */
export interface ProfileRequest {
  /** Flags of a command line; the last one that gives a path counts. */
  readonly flags?: readonly FlagValue[];
  /** Inputs whose stated values are dropped, because a flag removes their limit. */
  readonly unset?: readonly string[];
  /** Values of a program: numbers in base units, or text as a person would write it. */
  readonly values?: ProfileValues;
  /** A profile in YAML or JSON, with whatever it extends after it. */
  readonly profile?: ProfileText;
  /** What the configuration files of a service say, by path: it counts below files and above presets. */
  readonly settings?: ReadonlyMap<string, SettingsValue>;
  /** What those files have of other brokers, for the reports. */
  readonly ignoredQueues?: readonly IgnoredQueue[];
  /** What those files showed besides their values. */
  readonly evidence?: Evidence | undefined;
  /** A preset by name, with whatever it extends after it. */
  readonly preset?: string;
  /** A profile that was loaded before: counts as the texts that it was made of, without reading them again. */
  readonly base?: Profile;
  /** Called for each old key or value that was accepted. */
  readonly onDeprecation?: (deprecation: Deprecation) => void;
}

/**
 * Makes one checked profile: flags over a program's values over the profile over what it extends over the preset over
 * a profile loaded before over the defaults of the systems it names over the declared defaults; a horizon gives way to
 * what follows from ingredients that were stated above it. Every value is in base units (seconds, bytes, messages, rows, shares of 1) and remembers the words it was given in and where. Throws an
 * InputError that holds all faults of all texts and flags.
 */
export function loadProfile(request: ProfileRequest, sources: ProfileSources): Profile {
  const { written, spoken, settings, evidence = request.base?.evidence, faults: unread } = readLayers(request, sources);
  for (const deprecation of spoken.flatMap(({ deprecations }) => deprecations)) request.onDeprecation?.(deprecation);
  const said = merge(written);
  const systems = systemDefaults((path) => said.get(path));
  const library = resolveLibrary(said);
  const merged = merge([
    ...written,
    ...[library.layer, ...systems.layers, defaultStore(written), defaults].map((layer) => withoutUnknown(layer, said)),
  ]);
  unifyTimeouts(merged, written);
  const faults: Fault[] = [
    ...unread,
    ...contradictions(written),
    ...designConflicts(said),
    ...findTableFaults(merged),
    ...systems.faults,
    ...library.faults,
    ...inconsistencies(merged, written),
    ...foreignCommitRule(merged, systems.named.source),
  ];
  if (faults.length > 0) throw new InputError(faults);
  const lacking = nothingGiven(merged);
  if (lacking.length > 0) throw new InputError(lacking);
  const { store, ...prices } = resolvePricing(merged, sources, request.base);
  if (store !== undefined) merged.set(store.path, store);
  const named = withTypedNames(systems.named, request.flags ?? []);
  const [, ...replacedBudgets] = written.flatMap((layer) => layer.get('budgets') ?? []);
  const ignoredQueues = request.ignoredQueues ?? request.base?.ignoredQueues ?? [];
  return shareWindow({
    ...withMeasuredWindow(
      withoutOutdated(withStatedCapacity(profileOf(merged, settings, spoken, named, request.base))),
    ),
    ...(systems.framework && { framework: systems.framework }),
    ...(systems.unnamedQueue && { unnamedQueue: systems.unnamedQueue }),
    ...listVariants(named),
    ...library.records,
    ...prices,
    ...(replacedBudgets.length > 0 && { replacedBudgets }),
    ...(ignoredQueues.length > 0 && { ignoredQueues }),
    ...(evidence && { evidence }),
  });
}

/** What a request states, without defaults. Errors are left to `loadProfile`. */
export const readStatedInputs = (request: ProfileRequest, sources: ProfileSources): Layer =>
  merge(readLayers(request, sources).written);

interface RequestLayers {
  /** The most specific first. */
  readonly written: readonly Layer[];
  readonly spoken: readonly Statements[];
  /** The values of the configuration files that apply to this service. */
  readonly settings: Layer | undefined;
  readonly evidence: Evidence | undefined;
  readonly faults: readonly Fault[];
}

function readLayers(request: ProfileRequest, sources: ProfileSources): RequestLayers {
  const chains: Chain[] = [
    ...(request.profile ? [readFileChain(request.profile, sources)] : []),
    ...(request.preset === undefined ? [] : [readPresetChain(request.preset, sources)]),
  ];
  const texts = chains.flatMap(({ layers }) => layers);
  const files = chains[0]?.files ?? 0;
  const found = new FaultList();
  const program = request.values && readStatements(programTree(request.values), '', inProgram, found);
  const flags = (request.flags ?? []).map((flag) => readFlag(flag, found));
  const spoken: Statements[] = [...flags.toReversed(), ...(program ? [program] : []), ...texts];
  const above: Layer[] = [
    new Map(flags.flatMap(({ byPath }) => [...byPath])),
    ...(program ? [program] : []).map(({ byPath }) => byPath),
    ...texts.slice(0, files).map(({ byPath }) => byPath),
  ];
  const below: Layer[] = [
    ...texts.slice(files).map(({ byPath }) => byPath),
    ...(request.base ? [layerOf(request.base)] : []),
  ];
  const stated = [...above, ...below];
  const others = request.settings && merge([...stated, defaultStore(stated)]);
  const counts = ({ onlyWhen }: Pick<SettingsValue, 'onlyWhen'>): boolean => meets(others, onlyWhen);
  const settings = request.settings && layerOfSettings([...request.settings.values()].filter(counts));
  const paths = chains.flatMap(listFromPaths);
  const evidence = request.evidence && {
    ...request.evidence,
    unread: request.evidence.unread.filter(counts),
    paths: paths.map(({ text }) => text),
  };
  const settled = settleShortNames(
    withoutOverridden([
      ...above.map((layer) => addUnread(nameClient(layer, settings), settings)),
      ...(settings ? [settings] : []),
      ...below,
    ]),
  );
  const faults = [
    ...chains.flatMap((chain) => chain.faults),
    ...found.inOrder(),
    ...[...flags, ...(program ? [program] : [])].flatMap(rejectFileKeys),
    ...(request.settings === undefined ? paths.slice(0, 1).map(reportUnread) : []),
  ];
  const grown = settleCapacities(withoutReplaced(omitInputs(unifyStore(settled.layers), request.unset ?? [])));
  // A value that could not be read would seem to be missing.
  return {
    written: grown.layers,
    spoken,
    settings,
    evidence,
    faults: faults.length > 0 ? faults : [...settled.faults, ...grown.faults],
  };
}

/** Naming the broker must not hide the client that the files show. */
function nameClient(layer: Layer, settings: Layer | undefined): Layer {
  const [stated, found] = [layer.get('source.system'), settings?.get('source.system')];
  const source = stated && found && selectSource(stated, [found], ({ written }) => written);
  return stated && source
    ? new Map(layer).set(stated.path, { ...stated, value: source.value, written: source.written })
    : layer;
}

/** A profile that was written earlier must not hide a setting that the files have gained since. */
function addUnread(layer: Layer, settings: Layer | undefined): Layer {
  const path = 'practices.unread';
  const [stated, found] = [layer.get(path), settings?.get(path)];
  if (stated === undefined || found === undefined) return layer;
  const fresh = listRecords(found.value);
  const others = listRecords(stated.value).filter((old) => !fresh.some((each) => each['setting'] === old['setting']));
  return new Map([...layer, [path, { ...found, value: [...fresh, ...others] }]]);
}

function omitInputs(layers: readonly Layer[], paths: readonly string[]): readonly Layer[] {
  if (paths.length === 0) return layers;
  return layers.map((layer) => new Map([...layer].filter(([path]) => !paths.includes(path))));
}

/** Whether a text says anything that a profile can say, so that other configuration in YAML is told apart. */
export function isProfile(text: ProfileText): boolean {
  const faults = new FaultList();
  const provenance = inFile(text.name);
  const tree = readYaml(text.text, provenance, faults);
  if (tree === undefined) return false;
  const { byPath, headings } = readStatements(tree, '', provenance, faults);
  const hasPath = [...byPath.values()].some(({ short }) => short === undefined || short.name === short.path);
  // The configuration of a linter or compiler can extend a list too.
  const bases = headings.get('extends') ?? [];
  const isList =
    tree.kind === 'mapping' && tree.entries.some(({ key, value }) => key === 'extends' && value.kind === 'list');
  if (hasPath || (bases.length > 0 && (!isList || faults.inOrder().length === 0))) return true;
  // Other tools have keys such as `database` and `partitions` too, so those count only as the majority.
  const keys = tree.kind === 'mapping' ? tree.entries.filter(({ key }) => !headings.has(key)) : [];
  return byPath.has('workload.throughput') || 2 * byPath.size > keys.length;
}

/** The `name` of a profile, which need not be valid. */
export function readProfileName({ name, text }: ProfileText): string | undefined {
  const faults = new FaultList();
  const tree = readYaml(text, inFile(name), faults);
  return tree && readStatements(tree, '', inFile(name), faults).headings.get('name')?.[0]?.text;
}

function readFlag({ flag, path, text, setting }: FlagValue, faults: FaultList): Statements {
  const provenance = inFlag(flag, resolveKey(path), setting?.name ?? path);
  const tree = flagTree(text, inputAt(sections.has(path) ? path : resolveKey(path)), provenance, faults);
  if (tree !== undefined) return readStatements(tree, path, provenance, faults);
  return { byPath: new Map(), headings: new Map(), deprecations: [] };
}

/** Their paths are relative to a file. A command line has flags for them, and a program has arguments. */
function rejectFileKeys({ headings }: Statements): Fault[] {
  return [
    ...(headings.get('extends') ?? []).map(({ place, text }) => ({
      place,
      given: text,
      message: 'extends can only be used in a profile file',
      expected: 'a preset',
      example: `--preset ${quoteForShell(text)}`,
    })),
    // The value is not quoted, because it may be a URL with a password.
    ...(headings.get('from') ?? []).map(({ place }) => ({
      place,
      message: 'from can only be used in a profile file, so its files cannot be read here',
      example: 'dedup-planner plan --from infra',
    })),
  ];
}

const reportUnread = (heading: ProfileHeading): Fault => ({
  ...whereOf(heading),
  message: 'names configuration files, which cannot be read here',
  expected: 'the command line, or a program that reads them first',
  example: 'loadProfile({ file, settings: await readSettings([], { profile: file }) })',
});

/** Only a setting has excerpts. What a reader infers, such as the name of the broker, is not hidden by stating it. */
function findHidden(statement: Statement, settings: Layer | undefined): ResolvedInput | undefined {
  const { path, value, written, origin, excerpts } = settings?.get(statement.path) ?? statement;
  return isTyped(statement) && excerpts ? { path, value, written, origin, excerpts } : statement.hides;
}

function profileOf(
  merged: ReadonlyMap<string, Statement>,
  settings: Layer | undefined,
  spoken: readonly Statements[],
  systems: NamedSystems,
  base: Profile | undefined,
): Profile {
  const inputs = new Map<string, ResolvedInput>();
  for (const path of inputPaths) {
    const statement = merged.get(path);
    if (statement === undefined) continue;
    const { value, range, written, origin, alias, growth, excerpts } = statement;
    const hides = findHidden(statement, settings);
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
      ...(outranksWindow(statement) && { outranksWindow: true }),
    });
  }
  const name = headingOf('name', spoken)?.text ?? base?.name;
  const description = headingOf('description', spoken)?.text ?? base?.description;
  return {
    ...(name !== undefined && { name }),
    ...(description !== undefined && { description }),
    inputs,
    ...(Object.keys(systems).length > 0 && { systems }),
  };
}

/** What somebody said in a loaded profile; what followed from that or from nothing is found again. */
function layerOf(profile: Profile): Layer {
  const said = [...profile.inputs.values()].filter(({ path }) => isExplicit(profile, path));
  return new Map(said.map((input) => [input.path, { ...input, place: input.path }]));
}

/** No default stands in for what is set somewhere, and nobody knows to what. */
function withoutUnknown(layer: Layer, said: Layer): Layer {
  const unknown = said.get('practices.unknown')?.value;
  if (!Array.isArray(unknown)) return layer;
  return new Map([...layer].filter(([path]) => !unknown.some((each) => each === path)));
}

function meets(layer: Layer | undefined, condition: Applicability | undefined): boolean {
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

const headingOf = (heading: string, spoken: readonly Statements[]): ProfileHeading | undefined =>
  spoken.map(({ headings }) => headings.get(heading)?.[0]).find((found) => found !== undefined);

const defaults: Layer = new Map(inputPaths.flatMap((path) => declaredDefault(path, inputAt(path))));

function declaredDefault(path: string, declaration: InputDeclaration | undefined): [string, Statement][] {
  if (declaration === undefined || !('default' in declaration) || declaration.default === undefined) return [];
  const reading = readValue(path, declaration, scalar(declaration.default));
  if (!reading.ok) throw new Error(`the default of ${path} does not read: ${reading.problems[0]?.message}`);
  const { value, written } = reading;
  const origin = byDefault.origin(undefined);
  return [[path, { path, value, written, origin, ...byDefault.where(undefined, path) }]];
}
