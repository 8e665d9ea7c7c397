// Decides which Spring profiles are active, and merges an application's properties accordingly. In this file, "profile"
// always means a Spring profile.
import {
  at,
  deepest,
  refuse,
  entriesOf,
  itemsOf,
  mappings,
  type Node,
  type SettingEntry,
  type TextDocument,
  textOf,
  traceUnresolved,
} from '../tree.ts';
import { chooseEnvironment, isForDevelopment, leaveOpen } from '../environments.ts';
import { springText } from './placeholders.ts';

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
const isAtHome = (profile: string): boolean =>
  isForDevelopment(profile) || /^(?:docker|compose|container)/i.test(profile);

/**
 * The properties that apply in the deployed application. A packaged `spring.profiles.active=dev` is taken to be meant
 * for local runs only. If the deployed profile is unknown, each property that a candidate profile changes is
 * unresolved.
 * @param requested the environments that the user selected
 * @param containerProfiles the profiles that containers are started with
 */
export function valuesInEffect(
  documents: readonly SpringDocument[],
  requested: readonly string[],
  deployed: readonly string[],
): ReadonlyMap<string, SettingEntry> {
  const always = documents.filter((document) => document.profile === undefined && conditionOf(document) === undefined);
  const known = profilesOf(documents);
  const own = withGroups('spring.profiles.active', always);
  const included = withGroups('spring.profiles.include', always);
  const given = deployed.filter((profile) => known.has(profile) || hasGroup(profile, always));
  const said = own.some((profile) => !isForDevelopment(profile)) ? own : [];
  const available = [...known, ...requested.filter((profile) => hasGroup(profile, always))];
  const { active, possible } = chooseEnvironment(available, requested, given.length > 0 ? given : said);
  if (active.length > 0) {
    const all = [...active, ...groupsOf(active, always), ...included];
    return new Map(documents.filter((document) => counts(document, all)).flatMap(({ values }) => [...values]));
  }
  const counting = documents.filter((document) => counts(document, [...withDefault(always), ...included]));
  const others = documents.filter((document) => !counting.includes(document));
  const deployable = others.filter((document) => profileNamesOf(document).some((name) => possible.includes(name)));
  const merged = withOthers(new Map(counting.flatMap(({ values }) => [...values])), deployable);
  // If no profile is deployable or selected, use development values for the keys that nothing else sets. Each value
  // keeps its file and line, so the report shows where it came from.
  const spare =
    deployable.length > 0 || requested.length > 0
      ? []
      : others.filter((document) => counting.length === 0 || counts(document, own));
  return new Map([...spare.flatMap(({ values }) => [...values]), ...merged]);
}

const counts = (document: SpringDocument, active: readonly string[]): boolean => {
  const condition = conditionOf(document);
  return (
    (document.profile === undefined || active.includes(document.profile)) &&
    (condition === undefined || holds(condition, active))
  );
};

/** Marks each property as unresolved that the document of a candidate profile adds or changes. */
function withOthers(
  merged: ReadonlyMap<string, SettingEntry>,
  others: readonly SpringDocument[],
): ReadonlyMap<string, SettingEntry> {
  const values = new Map(merged);
  for (const document of others) {
    const [profile = ''] = profileNamesOf(document);
    for (const [key, entry] of document.values) {
      const before = values.get(key);
      // A profile file that is passed without its base file was chosen deliberately, so its values apply.
      if (before === undefined && merged.size === 0) values.set(key, entry);
      else if (before === undefined || before.value.kind === 'unresolved' || !isSame(before.value, entry.value)) {
        const shown = before ?? entry;
        const open = before?.value.kind === 'unresolved' ? before.value : leaveOpen(profile, entry.place, shown.place);
        values.set(key, { ...shown, value: traceUnresolved(open, [before?.value, entry.value]) });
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
export const profilesOf = (documents: readonly SpringDocument[]): ReadonlySet<string> =>
  new Set(documents.flatMap(profileNamesOf));

/** The profile in the file name, and the profiles in the document's activation condition that are not negated. */
const profileNamesOf = (document: SpringDocument): readonly string[] => [
  ...(document.profile === undefined ? [] : [document.profile]),
  ...(conditionOf(document) ?? '').split(/[\s()&|,]+/).filter((word) => word !== '' && !word.startsWith('!')),
];

const variable = 'SPRING_PROFILES_ACTIVE';

/** The profiles that containers are started with, except for local development. Empty if the containers disagree. */
export function deployedProfiles(documents: readonly TextDocument[]): readonly string[] {
  const found = documents.flatMap(({ node }) => [...mappings(node)].flatMap(([body]) => startedWith(body)));
  const plain = new Set(found.filter((text) => /^[\w,. -]+$/.test(text)));
  const deployed = [...plain].filter((text) => !text.split(',').every((word) => isAtHome(word.trim())));
  const [only] = deployed.length === 1 ? deployed : [];
  return only === undefined ? [] : only.split(',').map((word) => word.trim());
}

/** The active profiles that a mapping sets, through `SPRING_PROFILES_ACTIVE` or a `spring.profiles.active` argument. */
function startedWith(body: Node): readonly string[] {
  const named = textOf(at(body, 'name')) === variable ? textOf(at(body, 'value')) : undefined;
  const texts = entriesOf(body).flatMap(({ value }) => itemsOf(value).flatMap((item) => textOf(item) ?? []));
  const inText = texts.flatMap(
    (text) => /(?:^SPRING_PROFILES_ACTIVE=|(?:^|\s)-{1,2}D?spring\.profiles\.active=)([\w,.-]+)/.exec(text)?.[1] ?? [],
  );
  return [named, textOf(at(body, variable)), ...inText].flatMap((text) => text ?? []);
}

/** The profile expression that activates a document, if it has one. */
function conditionOf({ values }: SpringDocument): string | undefined {
  const entry = values.get('spring.config.activate.on-profile') ?? values.get('spring.profiles');
  if (entry === undefined) return undefined;
  const condition = itemsOf(entry.value)
    .map((item) => textOf(item) ?? '')
    .join(' | ');
  if (condition.replaceAll(/[^(!]/g, '').length > deepest)
    refuse(entry.place, `has a profile expression with more than ${deepest} parentheses and negations`);
  return condition;
}

const hasGroup = (profile: string, documents: readonly SpringDocument[]): boolean =>
  groupsOf([profile], documents).length > 0;

const groupsOf = (profiles: readonly string[], documents: readonly SpringDocument[]): readonly string[] => {
  const values = new Map(documents.flatMap((document) => [...document.values]));
  return profiles.flatMap((name) => listed(values.get(`spring.profiles.group.${name}`), values));
};

/** The profiles that a property lists, and the members of their profile groups. */
function withGroups(key: string, documents: readonly SpringDocument[]): readonly string[] {
  const values = new Map(documents.flatMap((document) => [...document.values]));
  const named = listed(values.get(key), values);
  return [...named, ...groupsOf(named, documents)];
}

function withDefault(documents: readonly SpringDocument[]): readonly string[] {
  const fallback = withGroups('spring.profiles.default', documents);
  return fallback.length > 0 ? fallback : ['default'];
}

function listed(entry: SettingEntry | undefined, values: ReadonlyMap<string, SettingEntry>): readonly string[] {
  if (entry === undefined) return [];
  const items = entry.value.kind === 'list' ? entry.value.items : [entry.value];
  return items
    .flatMap((item) => (textOf(springText(item, values)) ?? '').split(',').map((word) => word.trim()))
    .filter((word) => word !== '');
}

/** Evaluates a profile expression, which has names, `!`, `&`, `|` and parentheses. A comma means the same as `|`. */
function holds(expression: string, active: readonly string[]): boolean {
  const tokens = expression.match(/[()!&|,]|[^\s()!&|,]+/g) ?? [];
  let next = 0;
  const either = (): boolean => {
    let value = both();
    while (tokens[next] === '|' || tokens[next] === ',') {
      next += 1;
      const right = both();
      value ||= right;
    }
    return value;
  };
  const both = (): boolean => {
    let value = one();
    while (tokens[next] === '&') {
      next += 1;
      const right = one();
      value &&= right;
    }
    return value;
  };
  const one = (): boolean => {
    const token = tokens[next];
    next += 1;
    if (token === '!') return !one();
    if (token !== '(') return token !== undefined && active.includes(token);
    const value = either();
    next += 1;
    return value;
  };
  return either();
}
