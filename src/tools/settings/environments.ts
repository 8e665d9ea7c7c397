// Detects deployment environments, also called stages, from file names, and applies their overrides to the base files.
// The user selects an environment by appending its name to a path, as in `infra#staging`.
import { quoteForShell } from '../../errors/shell-word.ts';
import { groupBy } from '../../report/group-by.ts';
import type { SettingsFile } from './syntax.ts';
import {
  isValuesFile,
  folderOf,
  itemsOf,
  type Node,
  type Place,
  type SettingEntry,
  type TextDocument,
  traceUnresolved,
  unresolved,
} from './tree.ts';

const production = 'prod|prd|production|live';
const development = 'dev|devel|development|local|localhost|tests?|testing|it|integration|ci';
const stages = `${production}|${development}|stage|staging|stg|qa|uat|preprod|sandbox|demo`;

const regionalStages = `(?:${stages})(?:[-_](?:eu|us|uk|ap|ca|sa|east|west|north|south|\\d+)(?:[-_][^/.]+)?)?`;

const startsWithWord = (words: string, name: string): boolean => new RegExp(`^(?:${words})(?:$|[-_.])`, 'i').test(name);

export const isForDevelopment = (name: string): boolean =>
  startsWithWord(`${development}|default|example|sample|template|dist`, name);

/** Whether a name starts with a well-known stage, as `staging_orders` does. */
export const isStage = (name: string): boolean => startsWithWord(stages, name);

const stageName = new RegExp(`^${regionalStages}$`, 'i');

/** Whether a whole name is a well-known stage, optionally with a region, such as `prod` or `prod-eu`. */
export const isStageName = (word: string): boolean => stageName.test(word);

export const isProduction = (name: string): boolean => new RegExp(`^(?:${production})$`, 'i').test(name);

/** Whether a name starts with a stage that is deployed, but is not production, such as `staging` or `qa-eu`. */
export const isOtherStage = (name: string): boolean =>
  isStage(name) && !isForDevelopment(name) && !startsWithWord(production, name);

/** Whether a name selects an environment. If there are any environments, production needs no file of its own. */
export const isEnvironment = (name: string, available: readonly string[]): boolean =>
  available.includes(name) || (available.length > 0 && isProduction(name));

const isSameEnvironment = (one: string, other: string): boolean =>
  one.toLowerCase() === other.toLowerCase() || (isProduction(one) && isProduction(other));

/** The result of choosing an environment. At most one of the lists has entries. */
export interface EnvironmentChoice {
  /** The environments whose files override the base. */
  readonly active: readonly string[];
  /** The candidates, if the deployed environment is unknown. */
  readonly possible: readonly string[];
}

/**
 * Chooses the environment, by the same rule for every file format: the requested one, else the one that the files
 * declare, else production. Another stage never stands in for production, which then runs on the base files. A name
 * that may be part of production, such as `eu`, is possible.
 */
export function chooseEnvironment(
  available: readonly string[],
  requested: readonly string[],
  declared: readonly string[] = [],
): EnvironmentChoice {
  const filterAvailable = (names: readonly string[]): string[] =>
    names.flatMap((name) => available.filter((each) => isSameEnvironment(each, name)));
  // An application without a file for the requested stage runs on its base, never on the values of another stage.
  if (filterAvailable(requested).length > 0 || requested.some(isStage))
    return { active: filterAvailable(requested), possible: [] };
  if (declared.length > 0) return { active: declared, possible: [] };
  const possible = available.filter((name) => !isForDevelopment(name) && !isOtherStage(name));
  // Production may have only one region, such as `prod-eu`.
  const active = possible.filter(new Set(possible).size === 1 ? isStageName : isProduction);
  return { active, possible: active.length > 0 ? [] : possible };
}

/**
 * Names the environment whose files were applied. Other names, such as the Spring profile `kafka`, count only if there
 * is no stage. If formats chose different stages, all are listed, so that none is hidden.
 */
export function nameEnvironment(applied: readonly string[]): string | undefined {
  const names = applied.some(isStage) ? applied.filter(isStage) : applied;
  const distinct = names.filter((name, index) => names.findIndex((each) => isSameEnvironment(each, name)) === index);
  return distinct.length === 0 ? undefined : distinct.join(', ');
}

/**
 * Reduces the selected names to what can affect `chooseEnvironment`. A queue name that starts with a stage, such as
 * `staging_orders`, is cut to `staging_`.
 */
export const listEnvironmentNames = (names: readonly string[], available: readonly string[]): readonly string[] =>
  names.flatMap((name) => {
    if (isStageName(name) || available.some((each) => isSameEnvironment(each, name))) return name;
    return isStage(name) ? name.replace(/(?<=[-_.]).*/s, '') : [];
  });

/** Creates the unresolved value for a setting that differs between environments when none is selected. */
export const markEnvironmentDependent = (environment: string, { file, line }: Place, place: Place): Node =>
  unresolved(
    `depends on the environment (${file}:${line}); append #${quoteForShell(environment)} or another environment to the path`,
    place,
  );

/** Serializes a value without its locations and origins, so that it can be compared with another. */
export const serializeValue = (node: Node): string =>
  JSON.stringify(node, (key, value: unknown) =>
    ['place', 'from', 'defaults', 'sources', 'otherwise'].includes(key) ? undefined : value,
  );

/**
 * The names of environment files, such as `values-prod.yaml`. The first capture group is the path of the base file
 * without its extension, and the second is the environment.
 */
const environmentFilePatterns: readonly RegExp[] = [
  /^(.*\/(?:appsettings|application|values|\.env))[-._]([^/]+?)(?:\.(?:json|ya?ml|properties))?$/i,
  new RegExp(`^(.*/[^/]+?)[-._](${regionalStages})\\.\\w+$`, 'i'),
  new RegExp(`^(.*/)(${regionalStages})(?:[-._](?:values|param\\w*))?\\.\\w+$`, 'i'),
];

interface FileEnvironment {
  /** A key that a base file shares with the environment files that override it. */
  readonly base: string;
  /** The environment. Absent for a base file. */
  readonly name?: string;
}

const stageFolder = new RegExp(`^(.*/)(${regionalStages})/([^/]+)$`, 'i');

/** Derives the environment from the directory of a file: `config/prod/app.yaml` overrides `config/app.yaml`. */
function findFolderEnvironment(file: string): FileEnvironment {
  const [, parent, name, rest] = stageFolder.exec(`/${file}`) ?? [];
  return name === undefined ? { base: `/${file}` } : { base: `${parent}${rest}`, name };
}

/** Derives the environment from the name of a file: `app-prod.yaml` overrides `app.yaml`. */
export function findEnvironment(file: string): FileEnvironment {
  const path = `/${file}`;
  const isBase = /\/(?:appsettings|application|values)\.\w+$/i.test(path);
  const [, base = path.replace(/(?<=[^/])\.\w+$/, ''), name] =
    (isBase ? undefined : environmentFilePatterns.map((pattern) => pattern.exec(path)).find(Boolean)) ?? [];
  // Generic names are removed from the key, so that `prod.yaml` overrides `values.yaml` or `default.yaml`.
  return {
    base: base.replace(/(?<=\/)(?:values|default|base|common|\.env)$/, ''),
    ...(name !== undefined && { name }),
  };
}

/** Whether Terraform loads a variable file without `-var-file`, if the file is in the directory of the module. */
export const isAutoLoaded = (file: string): boolean =>
  /(?:^|\/)(?:terraform|[^/]*\.auto)\.tfvars(?:\.json)?$/.test(file);

/** Whether the name of a file, such as `common` for `values-common.yaml`, says that all environments use it. */
export const isShared = (name: string): boolean => /^(?:common|shared|globals?|base|defaults|all)$/i.test(name);

/**
 * The environment of a `.tfvars` file that Terraform does not load by itself: its name, or that of its folder.
 * @param module the directory of its module, whose name says nothing about the file
 */
export function findStage(file: string, module = folderOf(file)): string {
  const path = file.replace(/\.json$/, '');
  const folder = folderOf(file) === module ? undefined : findFolderEnvironment(path).name;
  return findEnvironment(path).name ?? folder ?? /([^/]+?)(?:\/terraform)?\.tfvars$/.exec(path)?.[1] ?? file;
}

/** Passing the file of an environment by its path selects that environment, unless files of several are passed. */
export function findNamedEnvironment(files: readonly Pick<SettingsFile, 'name' | 'isNamed'>[]): readonly string[] {
  const named = files.flatMap(({ name, isNamed }) => (isNamed === true ? name : []));
  const isVariableFile = (name: string): boolean => name.includes('.tfvars') && !isAutoLoaded(name);
  const own = named.filter(isVariableFile).map((name) => findStage(name));
  // Terraform takes several variable files, of which the others are then no environments.
  const environments = [
    ...own.filter((name) => (own.some(isStage) ? isStage(name) : !isShared(name))),
    ...named.flatMap((name) => (isVariableFile(name) ? [] : (findEnvironment(name).name ?? []))),
  ];
  return new Set(environments).size === 1 ? environments.slice(0, 1) : [];
}

/** The file of an environment that does not apply. */
export interface UnusedFile {
  readonly file: string;
  /** The environment. */
  readonly name: string;
  /** No environment was selected, and no other file applies in its place. */
  readonly lacksBase?: boolean;
}

interface EnvironmentResult {
  readonly documents: readonly TextDocument[];
  readonly unused: readonly UnusedFile[];
  /** The environments that can be selected. */
  readonly names: readonly string[];
  /** The environments whose files were applied. */
  readonly applied?: readonly string[];
}

/** Merges each base file with the file of its selected environment, first by file name and then by directory. */
export function applyEnvironments(
  documents: readonly TextDocument[],
  requested: readonly string[],
  isNamed: (file: string) => boolean,
): EnvironmentResult {
  const byName = groupByBase(documents, findEnvironment).map((group) =>
    skipOtherStages(group, requested, findEnvironment, isNamed),
  );
  const byFolder = groupByBase(
    byName.flatMap((each) => each.documents),
    findFolderEnvironment,
  ).map((group): EnvironmentResult =>
    // If no other directory has the same file, `demo` or `dev` may be the project's name and not an environment.
    group.length === 1
      ? { documents: group, unused: [], names: [] }
      : skipOtherStages(group, requested, findFolderEnvironment, () => false),
  );
  return {
    documents: byFolder.flatMap((each) => each.documents),
    unused: [...byName, ...byFolder].flatMap(({ unused }) => unused),
    names: [...byName, ...byFolder].flatMap(({ names }) => names),
    applied: [...byName, ...byFolder].flatMap(({ applied = [] }) => applied),
  };
}

const groupByBase = (documents: readonly TextDocument[], find: typeof findEnvironment) =>
  groupBy(documents, ({ file, syntax }) => [find(file).base, syntax]);

const isDotnet = ({ file }: TextDocument): boolean => /(?:^|\/)appsettings[^/]*$/i.test(file);

/** .NET runs as Production unless told otherwise, with or without a file for it. */
const listDeclared = (group: readonly TextDocument[]): readonly string[] =>
  group.some(isDotnet) ? ['Production'] : [];

/** Unless an environment is selected, a group is read as if the files of stages such as `staging` did not exist. */
const skipOtherStages: typeof applyToGroup = (group, requested, find, isNamed) => {
  const skipped = group
    .map(({ file }) => ({ file, name: find(file).name ?? '' }))
    .filter(({ name }) => isOtherStage(name) && !requested.some(isStageName) && !requested.includes(name));
  const rest = group.filter(({ file }) => skipped.every((each) => each.file !== file));
  const result = applyToGroup(rest, requested, find, isNamed);
  return {
    ...result,
    unused: [...result.unused, ...skipped.map((each) => ({ ...each, lacksBase: rest.length === 0 }))],
    names: [...result.names, ...skipped.map(({ name }) => name)],
  };
};

function applyToGroup(
  group: readonly TextDocument[],
  requested: readonly string[],
  find: typeof findEnvironment,
  isNamed: (file: string) => boolean,
): EnvironmentResult {
  const nameOf = ({ file }: TextDocument): string | undefined => find(file).name;
  const shared = group.filter((each) => isShared(nameOf(each) ?? '') && !isDotnet(each));
  const available = group.flatMap((each) => (shared.includes(each) ? [] : (nameOf(each) ?? [])));
  const names = [...group.flatMap((each) => nameOf(each) ?? []), ...listDeclared(group)];
  const bases = [...group.filter((each) => nameOf(each) === undefined), ...shared];
  // A single environment file without a base is read as it is, unless a stage is requested. Files such as
  // `values-kafka.yaml` that have no base and no well-known stage are not environments.
  const areUnrelated = bases.length === 0 && !available.some(isStage);
  if (available.length + shared.length === 0 || areUnrelated || (group.length === 1 && !requested.some(isStage)))
    return { documents: group, unused: [], names, applied: available.filter(isStage) };
  const { active, possible } = chooseEnvironment(available, requested, listDeclared(group));
  const filesOf = (environments: readonly string[]): TextDocument[] =>
    group.filter((each) => environments.some((name) => isSameEnvironment(nameOf(each) ?? '', name)));
  const layers = [...bases, ...filesOf(active)];
  const companions = group.filter(
    (each) => !layers.includes(each) && mayAccompany(each.file, nameOf(each) ?? '', active, isNamed(each.file)),
  );
  const used = [...layers, ...filesOf(possible), ...companions];
  const unused = group.flatMap((each) => (used.includes(each) ? [] : { file: each.file, name: nameOf(each) ?? '' }));
  const [first] = used;
  if (first === undefined) return { documents: [], unused, names };
  const combine = (all: readonly TextDocument[]): Node =>
    all.map(({ node }) => node).reduce((base, overriding) => override(base, overriding, isDotnet(first)));
  const result = { unused, names, applied: filesOf(active).flatMap((each) => nameOf(each) ?? []) };
  if (used.length === layers.length) return { ...result, documents: [{ ...first, node: combine(layers) }] };
  const outcomes = [
    ...(layers.length > 0 ? [{ name: undefined, node: combine(layers) }] : []),
    ...filesOf(possible).map((each) => ({ name: nameOf(each), node: combine([...layers, each]) })),
    // A file that was only found lies under that of the environment.
    ...companions.map((each) => ({
      name: nameOf(each),
      node: combine(isNamed(each.file) ? [...layers, each] : [...bases, each, ...filesOf(active)]),
    })),
  ];
  const markUnknown = companions.length === 0 ? markEnvironmentDependent : markFileDependent;
  return { ...result, documents: [{ ...first, node: keepCommonValues(outcomes, markUnknown) ?? first.node }] };
}

/**
 * Whether a file may be deployed together with that of the active stage. Helm takes several values files, such as
 * `values-eu.yaml` with `values-prod.yaml`. In other formats, only passing the file suggests that.
 */
const mayAccompany = (file: string, name: string, active: readonly string[], isNamed: boolean): boolean =>
  active.some(isStage) &&
  (isNamed
    ? !isStage(name) || active.some((stage) => name.startsWith(stage))
    : isValuesFile(file) && !isStage(name) && !isForDevelopment(name));

const markFileDependent: typeof markEnvironmentDependent = (name, _source, place) =>
  unresolved(
    `depends on whether and when the file for ${quoteForShell(name)} is deployed with that of the environment`,
    place,
  );

/**
 * Merges an override into a base value. .NET compares keys case-insensitively and merges lists by index. In other
 * formats, a list replaces that of the base.
 */
function override(base: Node, overriding: Node | undefined, usesDotnetRules: boolean): Node {
  if (usesDotnetRules && base.kind === 'list' && overriding?.kind === 'list') {
    const items = base.items.map((item, index) => override(item, overriding.items[index], usesDotnetRules));
    return { ...base, items: [...items, ...overriding.items.slice(items.length)] };
  }
  if (base.kind !== 'mapping' || overriding?.kind !== 'mapping') return overriding ?? base;
  const keyOf = ({ key }: SettingEntry): string => (usesDotnetRules ? key.toLowerCase() : key);
  const replacements = new Map(overriding.entries.map((entry) => [keyOf(entry), entry]));
  const keys = new Set(base.entries.map(keyOf));
  const entries = base.entries.map((entry) => {
    const replacement = replacements.get(keyOf(entry));
    if (replacement === undefined) return entry;
    const value = override(entry.value, replacement.value, usesDotnetRules);
    return { ...entry, value, place: value === replacement.value ? replacement.place : entry.place };
  });
  return { ...base, entries: [...entries, ...overriding.entries.filter((entry) => !keys.has(keyOf(entry)))] };
}

/** The value that applies in one environment. `name` is undefined for the base files alone. */
interface Outcome {
  readonly name: string | undefined;
  readonly node: Node | undefined;
}

/** Keeps the values that are the same in every possible environment, and makes the others unresolved. */
function keepCommonValues(
  outcomes: readonly Outcome[],
  markUnknown: typeof markEnvironmentDependent,
): Node | undefined {
  const nodes = outcomes.flatMap(({ node }) => node ?? []);
  const [first] = nodes;
  if (first === undefined) return undefined;
  if (first.kind === 'mapping') {
    const lists = outcomes.map(({ node }) => (node?.kind === 'mapping' ? node.entries : []));
    const byKey = lists.map((list) => new Map(list.map((entry) => [entry.key, entry.value])));
    const firstEntries = new Map(
      lists.toReversed().flatMap((list) => list.map((entry) => [entry.key, entry] as const)),
    );
    const entries = [...firstEntries.values()].map((entry) => {
      const value = keepCommonValues(
        outcomes.map(({ name }, index) => ({ name, node: byKey[index]?.get(entry.key) })),
        markUnknown,
      );
      // In a `{ name, value }` pair, the name is kept, so that the variable is recognized and its value is reported.
      const isLabel = entry.key === 'name' && value?.kind === 'unresolved';
      return isLabel || value === undefined ? entry : { ...entry, value };
    });
    return { ...first, entries };
  }
  if (
    first.kind === 'list' &&
    nodes.every((node) => node.kind === 'list' && node.items.some(({ kind }) => kind === 'mapping'))
  ) {
    const length = Math.max(...nodes.map((node) => itemsOf(node).length));
    const items = Array.from({ length }, (_, index) =>
      keepCommonValues(
        outcomes.map(({ name, node }) => ({ name, node: itemsOf(node)[index] })),
        markUnknown,
      ),
    );
    return { ...first, items: items.flatMap((item) => item ?? []) };
  }
  const differs = ({ node }: Outcome): boolean => node === undefined || serializeValue(node) !== serializeValue(first);
  if (!outcomes.some(differs)) return first;
  const environmentOutcomes = outcomes.filter(({ name, node }) => name !== undefined && node !== undefined);
  const other = environmentOutcomes.find(differs) ?? environmentOutcomes[0];
  return traceUnresolved(markUnknown(other?.name ?? '', other?.node?.place ?? first.place, first.place), nodes);
}

/** The innermost directory of a file that is named after a stage. */
export const findStageFolder = (file: string): string | undefined => folderOf(file).split('/').findLast(isStageName);
