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

/** One document of an application, with its keys in one form. */
export interface SpringDocument {
  readonly file: string;
  readonly values: ReadonlyMap<string, SettingEntry>;
  /** Entries that a later entry of the same document replaces. */
  readonly repeated: readonly SettingEntry[];
  /** The profile of the file's name: `application-prod.yml`. */
  readonly profile: string | undefined;
}

/** Containers of a Compose file run at home as often as anywhere else, and say so in their profile. */
const isAtHome = (profile: string): boolean =>
  isForDevelopment(profile) || /^(?:docker|compose|container)/i.test(profile);

/**
 * What holds where the application runs. A file may say `dev` for whoever starts the application at home, and what it
 * is deployed with stands elsewhere: a setting that another profile says otherwise is open until one is known.
 *
 * @param requested the environments that somebody chose
 * @param deployed profiles that containers are started with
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
  // What only developers are given is better than nothing, and the place of each value says where it is from.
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

/** The values, with those open that a profile says otherwise. */
function withOthers(
  merged: ReadonlyMap<string, SettingEntry>,
  others: readonly SpringDocument[],
): ReadonlyMap<string, SettingEntry> {
  const values = new Map(merged);
  for (const document of others) {
    const [profile = ''] = profileNamesOf(document);
    for (const [key, entry] of document.values) {
      const before = values.get(key);
      // A profile file that is given without its base file was chosen deliberately.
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

/** Every profile that documents are for. */
export const profilesOf = (documents: readonly SpringDocument[]): ReadonlySet<string> =>
  new Set(documents.flatMap(profileNamesOf));

/** The profile of a file's name, and those that its condition asks for; what it excludes is none. */
const profileNamesOf = (document: SpringDocument): readonly string[] => [
  ...(document.profile === undefined ? [] : [document.profile]),
  ...(conditionOf(document) ?? '').split(/[\s()&|,]+/).filter((word) => word !== '' && !word.startsWith('!')),
];

const variable = 'SPRING_PROFILES_ACTIVE';

/** The profiles that containers are started with; none where they are started with different ones. */
export function deployedProfiles(documents: readonly TextDocument[]): readonly string[] {
  const found = documents.flatMap(({ node }) => [...mappings(node)].flatMap(([body]) => startedWith(body)));
  const plain = new Set(found.filter((text) => /^[\w,. -]+$/.test(text)));
  const deployed = [...plain].filter((text) => !text.split(',').every((word) => isAtHome(word.trim())));
  const [only] = deployed.length === 1 ? deployed : [];
  return only === undefined ? [] : only.split(',').map((word) => word.trim());
}

/** A variable of a container, in each of the forms that it is given in, or an argument of Java. */
function startedWith(body: Node): readonly string[] {
  const named = textOf(at(body, 'name')) === variable ? textOf(at(body, 'value')) : undefined;
  const texts = entriesOf(body).flatMap(({ value }) => itemsOf(value).flatMap((item) => textOf(item) ?? []));
  const inText = texts.flatMap(
    (text) => /(?:^SPRING_PROFILES_ACTIVE=|(?:^|\s)-{1,2}D?spring\.profiles\.active=)([\w,.-]+)/.exec(text)?.[1] ?? [],
  );
  return [named, textOf(at(body, variable)), ...inText].flatMap((text) => text ?? []);
}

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

/** The profiles that a key names, and those that go with them. */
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

/** A profile expression: names with `!`, `&`, `|`, commas and parentheses. */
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
