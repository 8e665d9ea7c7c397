// Decides which Spring profiles are active, and merges an application's properties accordingly. In this file, "profile"
// always means a Spring profile.
import {
  at,
  maxNestingDepth,
  rejectFile,
  entriesOf,
  itemsOf,
  walkMappings,
  type Node,
  type SettingEntry,
  type TextDocument,
  textOf,
  traceUnresolved,
} from '../tree.ts';
import { chooseEnvironment, isForDevelopment, markEnvironmentDependent } from '../environments.ts';
import { expandSpringValue } from './placeholders.ts';

/** One properties file or YAML document of an application, with its keys flattened to dotted kebab-case. */
export interface SpringDocument {
  readonly file: string;
  readonly values: ReadonlyMap<string, SettingEntry>;
  /** Entries that a later entry of the same document replaces. */
  readonly repeated: readonly SettingEntry[];
  /** The profile in the file name, such as `prod` for `application-prod.yml`. */
  readonly profile: string | undefined;
}

/** Whether a profile is for local development. That includes `docker` and the like, as Compose often runs locally. */
const isLocalProfile = (profile: string): boolean =>
  isForDevelopment(profile) || /^(?:docker|compose|container)/i.test(profile);

/**
 * The properties that apply in the deployed application. A packaged `spring.profiles.active=dev` is taken to be meant
 * for local runs only. If the deployed profile is unknown, each property that a candidate profile changes is
 * unresolved.
 * @param requested the environments that the user selected
 * @param containerProfiles the profiles that containers are started with
 */
export function resolveActiveValues(
  documents: readonly SpringDocument[],
  requested: readonly string[],
  containerProfiles: readonly string[],
): ReadonlyMap<string, SettingEntry> {
  const baseDocuments = documents.filter(
    (document) => document.profile === undefined && conditionOf(document) === undefined,
  );
  const knownProfiles = collectProfiles(documents);
  const configuredProfiles = readProfilesWithGroups('spring.profiles.active', baseDocuments);
  const includedProfiles = readProfilesWithGroups('spring.profiles.include', baseDocuments);
  const knownContainerProfiles = containerProfiles.filter(
    (profile) => knownProfiles.has(profile) || hasGroup(profile, baseDocuments),
  );
  const declaredProfiles = configuredProfiles.some((profile) => !isForDevelopment(profile)) ? configuredProfiles : [];
  const available = [...knownProfiles, ...requested.filter((profile) => hasGroup(profile, baseDocuments))];
  const { active, possible } = chooseEnvironment(
    available,
    requested,
    knownContainerProfiles.length > 0 ? knownContainerProfiles : declaredProfiles,
  );
  if (active.length > 0) {
    const activeProfiles = [...active, ...listGroupMembers(active, baseDocuments), ...includedProfiles];
    return new Map(
      documents.filter((document) => isActive(document, activeProfiles)).flatMap(({ values }) => [...values]),
    );
  }
  const activeDocuments = documents.filter((document) =>
    isActive(document, [...readDefaultProfiles(baseDocuments), ...includedProfiles]),
  );
  const inactiveDocuments = documents.filter((document) => !activeDocuments.includes(document));
  const candidateDocuments = inactiveDocuments.filter((document) =>
    profileNamesOf(document).some((name) => possible.includes(name)),
  );
  const mergedValues = markProfileDependent(
    new Map(activeDocuments.flatMap(({ values }) => [...values])),
    candidateDocuments,
  );
  // If no profile is deployable or selected, use development values for the keys that nothing else sets. Each value
  // keeps its file and line, so the report shows where it came from.
  const developmentDocuments =
    candidateDocuments.length > 0 || requested.length > 0
      ? []
      : inactiveDocuments.filter((document) => activeDocuments.length === 0 || isActive(document, configuredProfiles));
  return new Map([...developmentDocuments.flatMap(({ values }) => [...values]), ...mergedValues]);
}

const isActive = (document: SpringDocument, active: readonly string[]): boolean => {
  const condition = conditionOf(document);
  return (
    (document.profile === undefined || active.includes(document.profile)) &&
    (condition === undefined || matchesProfileExpression(condition, active))
  );
};

/** Marks a property as unresolved if the document of a candidate profile adds or changes it. */
function markProfileDependent(
  baseValues: ReadonlyMap<string, SettingEntry>,
  candidates: readonly SpringDocument[],
): ReadonlyMap<string, SettingEntry> {
  const values = new Map(baseValues);
  for (const document of candidates) {
    const [profile = ''] = profileNamesOf(document);
    for (const [key, entry] of document.values) {
      const baseEntry = values.get(key);
      // A profile file that is passed without its base file was chosen deliberately, so its values apply.
      if (baseEntry === undefined && baseValues.size === 0) values.set(key, entry);
      else if (
        baseEntry === undefined ||
        baseEntry.value.kind === 'unresolved' ||
        !isSame(baseEntry.value, entry.value)
      ) {
        const reportedEntry = baseEntry ?? entry;
        const unresolvedValue =
          baseEntry?.value.kind === 'unresolved'
            ? baseEntry.value
            : markEnvironmentDependent(profile, entry.place, reportedEntry.place);
        values.set(key, { ...reportedEntry, value: traceUnresolved(unresolvedValue, [baseEntry?.value, entry.value]) });
      }
    }
  }
  return values;
}

const isSame = (left: Node, right: Node): boolean =>
  textOf(left) !== undefined
    ? textOf(left) === textOf(right)
    : itemsOf(left).map(textOf).join() === itemsOf(right).map(textOf).join();

/** Every profile that one of the documents applies to. */
export const collectProfiles = (documents: readonly SpringDocument[]): ReadonlySet<string> =>
  new Set(documents.flatMap(profileNamesOf));

/** The profile in the file name, and the profiles in the document's activation condition that are not negated. */
const profileNamesOf = (document: SpringDocument): readonly string[] => [
  ...(document.profile === undefined ? [] : [document.profile]),
  ...(conditionOf(document) ?? '').split(/[\s()&|,]+/).filter((word) => word !== '' && !word.startsWith('!')),
];

const activeProfilesVariable = 'SPRING_PROFILES_ACTIVE';

/** The profiles that containers are started with, except for local development. Empty if the containers disagree. */
export function findDeployedProfiles(documents: readonly TextDocument[]): readonly string[] {
  const profileLists = documents.flatMap(({ node }) =>
    [...walkMappings(node)].flatMap(([body]) => findActiveProfiles(body)),
  );
  const literalLists = new Set(profileLists.filter((text) => /^[\w,. -]+$/.test(text)));
  const deployedLists = [...literalLists].filter(
    (text) => !text.split(',').every((word) => isLocalProfile(word.trim())),
  );
  const [agreedList] = deployedLists.length === 1 ? deployedLists : [];
  return agreedList === undefined ? [] : agreedList.split(',').map((word) => word.trim());
}

/** The active profiles that a mapping sets, through `SPRING_PROFILES_ACTIVE` or a `spring.profiles.active` argument. */
function findActiveProfiles(body: Node): readonly string[] {
  const envItemValue = textOf(at(body, 'name')) === activeProfilesVariable ? textOf(at(body, 'value')) : undefined;
  const texts = entriesOf(body).flatMap(({ value }) => itemsOf(value).flatMap((item) => textOf(item) ?? []));
  const argumentValues = texts.flatMap(
    (text) => /(?:^SPRING_PROFILES_ACTIVE=|(?:^|\s)-{1,2}D?spring\.profiles\.active=)([\w,.-]+)/.exec(text)?.[1] ?? [],
  );
  return [envItemValue, textOf(at(body, activeProfilesVariable)), ...argumentValues].flatMap((text) => text ?? []);
}

/** The profile expression that activates a document, if it has one. */
function conditionOf({ values }: SpringDocument): string | undefined {
  const entry = values.get('spring.config.activate.on-profile') ?? values.get('spring.profiles');
  if (entry === undefined) return undefined;
  const condition = itemsOf(entry.value)
    .map((item) => textOf(item) ?? '')
    .join(' | ');
  if (condition.replaceAll(/[^(!]/g, '').length > maxNestingDepth)
    rejectFile(entry.place, `has a profile expression with more than ${maxNestingDepth} parentheses and negations`);
  return condition;
}

const hasGroup = (profile: string, documents: readonly SpringDocument[]): boolean =>
  listGroupMembers([profile], documents).length > 0;

const listGroupMembers = (profiles: readonly string[], documents: readonly SpringDocument[]): readonly string[] => {
  const values = new Map(documents.flatMap((document) => [...document.values]));
  return profiles.flatMap((name) => parseProfileList(values.get(`spring.profiles.group.${name}`), values));
};

/** The profiles that a property lists, and the members of their profile groups. */
function readProfilesWithGroups(key: string, documents: readonly SpringDocument[]): readonly string[] {
  const values = new Map(documents.flatMap((document) => [...document.values]));
  const profiles = parseProfileList(values.get(key), values);
  return [...profiles, ...listGroupMembers(profiles, documents)];
}

function readDefaultProfiles(documents: readonly SpringDocument[]): readonly string[] {
  const fallback = readProfilesWithGroups('spring.profiles.default', documents);
  return fallback.length > 0 ? fallback : ['default'];
}

function parseProfileList(
  entry: SettingEntry | undefined,
  values: ReadonlyMap<string, SettingEntry>,
): readonly string[] {
  if (entry === undefined) return [];
  const items = entry.value.kind === 'list' ? entry.value.items : [entry.value];
  return items
    .flatMap((item) => (textOf(expandSpringValue(item, values)) ?? '').split(',').map((word) => word.trim()))
    .filter((word) => word !== '');
}

/** Evaluates a profile expression, which has names, `!`, `&`, `|` and parentheses. A comma means the same as `|`. */
function matchesProfileExpression(expression: string, active: readonly string[]): boolean {
  const tokens = expression.match(/[()!&|,]|[^\s()!&|,]+/g) ?? [];
  let next = 0;
  const parseOr = (): boolean => {
    let value = parseAnd();
    while (tokens[next] === '|' || tokens[next] === ',') {
      next += 1;
      const right = parseAnd();
      value ||= right;
    }
    return value;
  };
  const parseAnd = (): boolean => {
    let value = parseOperand();
    while (tokens[next] === '&') {
      next += 1;
      const right = parseOperand();
      value &&= right;
    }
    return value;
  };
  const parseOperand = (): boolean => {
    const token = tokens[next];
    next += 1;
    if (token === '!') return !parseOperand();
    if (token !== '(') return token !== undefined && active.includes(token);
    const value = parseOr();
    next += 1;
    return value;
  };
  return parseOr();
}
