// A launch is what a deployment passes to a Spring Boot application: environment variables and a command line.
import { parseEmbeddedJson, type UnreadSetting } from '../section.ts';
import {
  isNull,
  itemsOf,
  keepLastEntries,
  listOf,
  mapping,
  type Node,
  normalizeSettingName,
  scalar,
  type SettingEntry,
  textOf,
} from '../tree.ts';
import { inheritDefaults } from '../variables/defaults.ts';
import {
  createDoubt,
  createSpeller,
  listProperties,
  mergeSources,
  type Property,
  type PropertySource,
  reportProperty,
} from './spring-properties.ts';

export interface Launch {
  readonly file: string;
  /** The name of the workload or service. Absent for variables that no container refers to, such as a `.env` file. */
  readonly container?: string | undefined;
  /** Further names that can show which application is launched, such as that of the image. */
  readonly aliases?: readonly string[];
  /** The workload, service or ConfigMap is named after its application. */
  readonly isNamed?: boolean;
  /** The value of `on-cloud-platform` that matches. */
  readonly platform?: 'kubernetes' | 'none';
  /** The properties that the application receives, each from its highest source. */
  readonly properties: readonly Property[];
  /** The JVM options, JSON and arguments, from the lowest up. A placeholder can name a spelling that lost. */
  readonly spellings?: readonly Property[];
  /** The properties that the application receives only if a script or template passes them on. */
  readonly possible: readonly Property[];
  /** All environment variables, by normalized name. */
  readonly variables: ReadonlyMap<string, SettingEntry>;
  /** What can hold further properties, but was not read. */
  readonly unread: readonly UnreadSetting[];
  /** The ConfigMaps and files of variables that were not found. They matter only to the application's container. */
  readonly missing?: readonly UnreadSetting[];
  /** Why the launch is not deployed, such as a false Helm condition. */
  readonly disabled?: string | undefined;
}

const scriptDoubt = createDoubt('if a script or template passes that value to the application');

export const toPossibleSource = ({ possible }: Launch): PropertySource => ({
  properties: possible,
  doubt: scriptDoubt,
});

/** A word of a command line, and the value that it is a part of. */
interface Word {
  readonly text: string;
  readonly node: Node;
}

/** The text of a value. For an unresolved one it is the template, which still shows the names of its options. */
const readText = (node: Node): string | undefined => textOf(node.kind === 'unresolved' ? node.sources?.[0] : node);

/** Splits a value at spaces outside quotes, as a shell and the JVM do. */
export const splitWords = (node: Node): readonly Word[] =>
  ((readText(node) ?? '').match(/(?:[^\s"']+|"(?:[^"\\]|\\.)*"|'[^']*')+/g) ?? [])
    .filter((word) => word !== '\\')
    .map((word) => ({
      text: word.replaceAll(
        /"((?:[^"\\]|\\.)*)"|'([^']*)'/g,
        (_all, double: string | undefined, single: string) => double?.replaceAll('\\"', '"') ?? single,
      ),
      node,
    }));

export const toWord = (node: Node): Word => ({ text: readText(node) ?? '', node });

/** The `-DKEY=value` or `--KEY=value` options among the words. An option without a value is empty. */
function listOptions(words: readonly Word[], prefix: '-D' | '--'): readonly SettingEntry[] {
  return words.flatMap(({ text, node }) => {
    const [, key, value = ''] = (text.startsWith(prefix) && /^..([\w.[\]-]+)(?:=(.*))?$/s.exec(text)) || [];
    if (key === undefined) return [];
    // Settings are told apart by the identity of their places, and one value can have several.
    const place = { ...node.place };
    if (node.kind !== 'scalar') return { key, place, value: node };
    return { key, place, value: inheritDefaults(scalar(value, place, node.from), [node]) };
  });
}

/** Spring joins the values of a repeated argument with commas. */
function joinRepeated(entries: readonly SettingEntry[]): readonly SettingEntry[] {
  const joined = new Map<string, SettingEntry>();
  for (const entry of entries) {
    const earlier = joined.get(entry.key)?.value ?? scalar(null, entry.place);
    const texts = [textOf(earlier), textOf(entry.value)].filter(Boolean);
    const unknown = [earlier, entry.value].find(({ kind }) => kind !== 'scalar');
    const value = unknown ?? (joined.has(entry.key) ? scalar(texts.join(), entry.place) : entry.value);
    joined.set(entry.key, { ...entry, value });
  }
  return [...joined.values()];
}

interface CommandLine {
  readonly jvm: readonly Word[];
  readonly application: readonly Word[];
  /** Words whose recipient depends on a script or on the image's entry point. */
  readonly unknown: readonly Word[];
}

const takesValue = /^(?:-cp|-classpath|--class-path|-p|--module-path|--add-(?:opens|exports|modules))$/;

function splitCommandLine(words: readonly Word[]): CommandLine {
  const shell = words.findIndex(({ text }) => /(?:^|\/)(?:ba|a|da)?sh$/.test(text));
  const script = shell >= 0 && /^-\w*c$/.test(words[shell + 1]?.text ?? '') ? words[shell + 2] : undefined;
  if (script !== undefined) {
    const inner = splitWords({ ...script.node, ...(script.node.kind === 'scalar' && { value: script.text }) });
    const rest = words.slice(shell + 3);
    // In a script of several commands, it is open which of them runs the application.
    if (/[;|&]|\n./.test(script.text.replaceAll('\\\n', '')))
      return { jvm: [], application: [], unknown: [...inner, ...rest] };
    const line = splitJavaCommand(inner);
    return { ...line, unknown: [...line.unknown, ...rest] };
  }
  return splitJavaCommand(words);
}

function splitJavaCommand(words: readonly Word[]): CommandLine {
  const java = words.findIndex(({ text }) => /(?:^|\/)java$/.test(text));
  if (java < 0 && !words.some(({ text }) => text === '-jar'))
    return { jvm: [], application: words, unknown: words.filter(({ text }) => text.startsWith('-D')) };
  // The options of the JVM end at the jar or main class. Spring ignores a `-D` after that.
  const main = words.findIndex(
    ({ text }, index) =>
      index > java &&
      (words[index - 1]?.text === '-jar' ||
        (java >= 0 && !/^[-$@]/.test(text) && !takesValue.test(words[index - 1]?.text ?? ''))),
  );
  const end = main < 0 ? words.length : main;
  return { jvm: words.slice(java + 1, end), application: words.slice(end + 1), unknown: [] };
}

const toProperties = (entries: readonly SettingEntry[]): readonly Property[] =>
  entries[0] === undefined ? [] : listProperties(mapping(entries, entries[0].place));

const jsonName = 'springapplicationjson';

export const isSpringJson = (name: string): boolean => normalizeSettingName(name) === jsonName;

/** The properties in `SPRING_APPLICATION_JSON`, or undefined if it cannot be parsed. A null overrides nothing. */
function parseJson({ value, place }: SettingEntry): readonly Property[] | undefined {
  const node = parseEmbeddedJson(value);
  if (node.kind !== 'mapping') return node.kind === 'scalar' && (node.value ?? '') === '' ? [] : undefined;
  return listProperties(node)
    .filter((property) => !isNull(property.value))
    .map((property) => ({ ...property, place: { ...place } }));
}

/** The variables that the JVM itself reads, before and after its command line. */
const [earlyOptions, lateOptions] = [['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS'], ['_JAVA_OPTIONS']];

/** Keys that a variable can set although no file has them. */
const builtInKeys = ['spring.config.additional-location', 'spring.main.cloud-platform'];

/** Properties that make Spring load other files, or choose profiles, in a way that is not followed. */
const unfollowedKey = /^spring\.(?:config\.(?:import|(?:additional-)?location|name)|profiles\.\w+\.\d)/;

export const includeKey = 'spring.profiles.include';

/** Unlike other keys, the included profiles add up over the sources, starting with the highest. */
function joinIncludes(sources: readonly (readonly Property[])[]): readonly Property[] {
  const all = sources.flatMap((source) => source.findLast(({ key }) => key === includeKey) ?? []).toReversed();
  const items = all.flatMap(({ value }) => itemsOf(value));
  return all.slice(0, 1).map((highest) => ({ ...highest, value: listOf(items, highest.place) }));
}

/** Applies Spring's order: variables, then system properties, then `SPRING_APPLICATION_JSON`, then arguments. */
export function createLaunch(
  file: string,
  environment: readonly SettingEntry[],
  command: readonly Word[] = [],
  otherWords: readonly Word[] = [],
): Launch {
  const variables = keepLastEntries(environment);
  const findVariables = (names: readonly string[]): readonly SettingEntry[] =>
    names.flatMap((name) => variables.find(({ key }) => key === name) ?? []);
  const listWords = (entries: readonly SettingEntry[]): readonly Word[] =>
    entries.flatMap(({ value }) => splitWords(value));
  const [early, late] = [findVariables(earlyOptions), findVariables(lateOptions)];
  const { jvm, application, unknown } = splitCommandLine(command);
  const system = listOptions([...listWords(early), ...jvm, ...listWords(late)], '-D');
  const terminator = application.findIndex(({ text }) => text === '--');
  const options = joinRepeated(listOptions(terminator < 0 ? application : application.slice(0, terminator), '--'));
  const json = [...variables, ...system, ...options].findLast(({ key }) => isSpringJson(key));
  const jsonProperties = json === undefined ? [] : parseJson(json);
  const higher = [toProperties(system), jsonProperties ?? [], toProperties(options)];
  const spell = createSpeller([...builtInKeys, ...higher.flat().map(({ key }) => key)]);
  const fromVariables = variables
    .filter(({ key }) => /^spring[._]/i.test(key))
    .flatMap(readVariable)
    .map(spell);
  const sources = [fromVariables, ...higher];
  const merged = mergeSources([...sources, joinIncludes(sources)].map((each) => ({ properties: each })));
  const properties = [...merged.values()].filter(({ key }) => !isSpringJson(key));
  const scriptWords = [
    ...listWords(variables.filter((each) => ![...early, ...late, json].includes(each))),
    ...unknown,
    ...otherWords,
  ];
  const possible = toProperties([...listOptions(scriptWords, '-D'), ...listOptions(scriptWords, '--')]);
  const hidden = toProperties([
    ...(json !== undefined && jsonProperties === undefined ? [json] : []),
    ...[...early, ...late].filter(({ value }) => value.kind === 'unresolved' && readText(value) === undefined),
  ]);
  return {
    file,
    properties,
    spellings: higher.flat().filter(({ key }) => !key.startsWith('spring.')),
    possible,
    variables: new Map(variables.map((entry) => [normalizeSettingName(entry.key), entry])),
    unread: [
      ...[...properties, ...possible]
        .filter(({ key }) => unfollowedKey.test(key))
        .map((property) => reportProperty(property, 'it can make Spring load files that were not read')),
      ...[...hidden, ...possible.filter(({ key }) => isSpringJson(key))].map((property) =>
        reportProperty(property, 'it can override any Spring property'),
      ),
    ],
  };
}

/** Containers also accept a variable that is named like the property, with dots. */
const readVariable = (entry: SettingEntry): readonly Property[] =>
  entry.key.includes('.')
    ? toProperties([entry])
    : [{ ...entry, key: entry.key.toLowerCase().replaceAll('_', '.'), written: entry.key, isVariable: true }];

export const isForSpring = ({ properties, possible, unread }: Launch): boolean =>
  unread.length > 0 || [...properties, ...possible].some(({ key }) => key.startsWith('spring.'));

/** Whether a property decides which files apply, instead of configuring a client. */
export const selectsFiles = ({ key }: Property): boolean => /^spring\.(?:profiles|config|main)\./.test(key);
