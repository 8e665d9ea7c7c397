// A section is the configuration of one queue, topic, function, client or server, whatever the format of its file. Its
// kind, such as `sqs-queue`, lists the settings that the planner knows.
import type { UnreadConsequence } from '../../model/index.ts';
import type { Excerpt, MessageFilter } from '../../model/inputs.ts';
import type { Setting, SettingInput, SettingsKind, SettingValue } from '../../systems/setting.ts';
import { settingsKinds } from '../../systems/settings-registry.ts';
import {
  type SettingEntry,
  entriesOf,
  mapping,
  type SettingMapping,
  type Node,
  type Place,
  normalizeSettingName,
  scalar,
  maxNestingDepth,
  textOf,
  unresolved,
} from './tree.ts';
import { inheritDefaults } from './variables/defaults.ts';

/** One key and its value, as found in a file. */
export interface Line {
  /** The definition of the setting, or undefined if the section's kind does not know the key. */
  readonly setting: Setting | undefined;
  /** The dotted path of the key within the section. */
  readonly name: string;
  /** The name to show in messages: the key as the file spells it, or as the configured program names it. */
  readonly label: string;
  readonly node: Node;
  readonly place: Place;
  /** Set if the configured program ignores the key as written. It is the key that the program would read. */
  readonly belongs?: string;
  /** Set if the value uses the default of a variable to which another file assigns a different value. */
  readonly override?: { readonly name: string; readonly place: Place; readonly values: readonly Node[] };
}

/** A key, reference or file that can change the verdict, but is not in the plan. */
export interface UnreadSetting {
  readonly setting: string;
  readonly place: Place;
  /** The value of the setting. It is hashed, so that a comparison with a baseline detects edits to it. */
  readonly node?: Node | undefined;
  /** For a Terraform module: the arguments of each instance, which a comparison with a baseline names one by one. */
  readonly bodies?: readonly Node[];
  /** Precomputed hashes to use instead of `node`, for a value that is spread over several places. */
  readonly excerpts?: readonly Excerpt[];
  /** Why the setting was not read. Absent for a key that the planner does not know. */
  readonly reason?: string;
  /** The profile input that the user can set to supply the missing information. */
  readonly input?: string;
  /** The planner knows that the setting determines `input`, but does not know its value. */
  readonly hidesInput?: true;
  /** The value was read and means "no limit", so the maximum delay of a duplicate is unknown. */
  readonly isUnlimited?: true;
  /** A whole file could not be read. */
  readonly isFile?: true;
  /** For a variable assignment that was not applied: the location of the setting that uses the default instead. */
  readonly defaultAt?: Place;
  /** The setting matters only if the dedup window is shorter than this duration, such as `1 d`. */
  readonly belowWindow?: string;
  /** The only harm that the setting can do, such as causing duplicates. Absent if it may also lose messages. */
  readonly only?: UnreadConsequence;
}

/** The Terraform block that a section is an instance of. */
export interface BlockOrigin {
  /** The label of the block, and for an instance of its `for_each` also `label.key`. */
  readonly labels: readonly string[];
  /**
   * The location of the block. All instances share this object, so it can be compared by identity. Absent if the file
   * is outside the paths that the user passed, and was read only through a module call.
   */
  readonly declaration?: Place;
  /** The module call that created the section. Absent for a block in the root module. */
  readonly call?: {
    /** From the outermost call to the full address: `billing`, `billing.queue`, `billing.queue.this`. */
    readonly names: readonly string[];
    /** The location of the outermost call. */
    readonly place: Place;
    /** The directory of the module that the outermost call refers to. */
    readonly module: string;
    /** Identifies one instance of the outermost call, such as one `for_each` key. Compared by identity. */
    readonly instance: object;
  };
}

/** The configuration of one queue, topic, function, client or server. */
export interface SettingsSection {
  readonly kind: SettingsKind;
  readonly place: Place;
  readonly lines: readonly Line[];
  /** Other keys of the same queue or client. They are not evaluated, but can be reported as not read. */
  readonly otherLines?: readonly Line[];
  /** Values that follow from other resources, such as the TTL of a retry queue. */
  readonly derived?: readonly {
    readonly input: SettingInput;
    readonly value: SettingValue;
    readonly setting: string;
    readonly place: Place;
  }[];
  /** Set if the resource is not deployed. It is the reason, worded as a clause for use in a message. */
  readonly disabled?: string;
  /** A Terraform `for_each` that could not be evaluated. The section's unresolved values may depend on it. */
  readonly instances?: Node;
  readonly block?: BlockOrigin;
  /** Settings and references that were found while extracting the section, but could not be interpreted. */
  readonly unread?: readonly UnreadSetting[];
  /** The name that reports show and `PATH#NAME` selects. It is never a value that could be a secret. */
  readonly name?: string;
  /** Distinguishes the section from others of its kind, if `name` does not. It is never printed. */
  readonly identity?: string;
  /** The ids by which other sections refer to this one, such as its Terraform address or CloudFormation logical id. */
  readonly ids: readonly string[];
  /** The library or format that the settings are written for, such as `java`, `librdkafka` or `spring`. */
  readonly client?: string;
  /** The naming convention of the file format. It is used to spell the name of a setting that the file omits. */
  readonly keyCase?: 'snake' | 'pascal' | 'camel' | undefined;
  /** By the name of a setting, the argument of a Terraform module that sets it. */
  readonly labels?: ReadonlyMap<string, string>;
  /** Arguments of a Terraform module that have no effect, `because` of the argument that switches their resource off. */
  readonly ignored?: readonly { readonly setting: string; readonly place: Place; readonly because: string }[];
  /** The prefix of the section's keys in the file, such as `debezium.source.`. */
  readonly prefix?: string | undefined;
  /** The keys above the section's own, such as `acme.kafka.consumer`. A variable that overrides one starts with them. */
  readonly keyPath?: string;
  /** The name of the container, if the settings are its environment variables. */
  readonly container?: string | undefined;
  /** The settings are supplied at deployment, so they override the files that are packaged with the application. */
  readonly isDeployed?: true;
  /** Something that was not read can hold further settings, so an omitted one need not have its default. */
  readonly isPartial?: true;
  /** For a binding: its exchange, and the pattern of the routing keys that it takes. */
  readonly routing?: Omit<MessageFilter, 'conditions'>;
  /** For a queue: where the configurations of applications name it. */
  readonly readers?: readonly Place[];
  /**
   * References to other sections that follow from the structure of the file rather than from a setting. For example, an
   * event that is nested in a function has the relation `function` to it.
   */
  readonly links?: readonly { readonly relation: string; readonly id: string }[];
}

/** The name that the broker or cloud knows a resource by, such as its `QueueName`. It may not be safe to print. */
export const findDeclaredName = ({ lines }: SettingsSection): string | undefined =>
  textOf(
    lines.findLast(
      ({ name, setting }) =>
        /^(?:queue_?name|name|topic_?name|function_?name)$/i.test(name) && setting?.relation === undefined,
    )?.node,
  );

export const markPartial = (section: SettingsSection, isPartial: boolean): SettingsSection =>
  isPartial ? { ...section, isPartial } : section;

/** The optional properties of a new section. See `SettingsSection` for their meaning. */
export interface SectionOptions {
  readonly name?: string | undefined;
  readonly ids?: readonly string[];
  readonly client?: string | undefined;
  readonly keyCase?: SettingsSection['keyCase'];
  readonly links?: SettingsSection['links'] | undefined;
  readonly place?: Place;
  /** Builds `Line.label` from a key path. The default is the last key. */
  readonly label?: (path: readonly string[]) => string;
}

const settingsByName = new Map<SettingsKind, ReadonlyMap<string, Setting>>();

/** Finds the definition of a setting by any of its names, ignoring case and separators. */
export function findSettingByName(kind: SettingsKind, name: string): Setting | undefined {
  const byName =
    settingsByName.get(kind) ??
    new Map(
      kind.settings.flatMap((setting) => setting.names.map((each) => [normalizeSettingName(each), setting] as const)),
    );
  settingsByName.set(kind, byName);
  return byName.get(normalizeSettingName(name));
}

const kindsByResource = new Map(
  settingsKinds.flatMap((kind) =>
    (kind.resources ?? []).map((resource): [string, SettingsKind] => [resource.toLowerCase(), kind]),
  ),
);

/** The kind for a resource type such as `aws_sqs_queue`. Case is ignored, because Azure types are case-insensitive. */
export const kindOfResource = (type: string): SettingsKind | undefined => kindsByResource.get(type.toLowerCase());

export const kindById = (id: string): SettingsKind | undefined => settingsKinds.find((kind) => kind.id === id);

/** Creates a section from the mapping that holds its settings. */
export function sectionOf(kind: SettingsKind, body: SettingMapping, parts: SectionOptions = {}): SettingsSection {
  const { name, client, keyCase, links } = parts;
  const label = parts.label ?? ((path) => stripBrackets(path.at(-1) ?? ''));
  const lines = listLeaves(body, []).map(({ path, labelPath, node, place }): Line => {
    const inside = stripGroupPrefix(path, kind.groups ?? []);
    return { setting: findSettingByName(kind, inside), name: inside, label: label(labelPath), node, place };
  });
  const printableName = name === undefined ? undefined : safeName(name);
  return {
    kind,
    place: parts.place ?? body.place,
    lines,
    ids: parts.ids ?? [],
    ...(printableName !== undefined && { name: printableName }),
    ...(client !== undefined && { client }),
    ...(keyCase && { keyCase }),
    ...(links && { links }),
  };
}

/** A value in a nested mapping that is not itself a mapping. */
interface Leaf {
  readonly path: readonly string[];
  /** The key path from which the label is built. */
  readonly labelPath: readonly string[];
  readonly node: Node;
  readonly place: Place;
}

function listLeaves(body: SettingMapping, parentPath: readonly string[]): Leaf[] {
  return body.entries.flatMap(({ key, place, value }): Leaf[] => {
    const path = [...parentPath, stripBrackets(key)];
    const inner = value.kind === 'scalar' ? parseEmbeddedJson(value) : value;
    if (inner.kind === 'mapping') {
      const inside = listLeaves(inner, path);
      // A value inside a JSON string is reported under the key and location of that string.
      return value.kind === 'scalar' ? inside.map((line) => ({ ...line, labelPath: path, place })) : inside;
    }
    return [{ path, labelPath: path, node: inner, place }];
  });
}

/** Parses a string that holds a JSON object, as environment variables and policies do. Other nodes are unchanged. */
export function parseEmbeddedJson(node: Node): Node {
  if (node.kind !== 'scalar' || typeof node.value !== 'string' || !/^\s*\{[\s\S]*\}\s*$/.test(node.value)) return node;
  try {
    return inheritDefaults(convertJsonValue(JSON.parse(node.value), node.place, 0), [node]);
  } catch {
    return node;
  }
}

/** Converts a parsed JSON value to a tree whose nodes all have the location `place`. */
function convertJsonValue(value: unknown, place: Place, depth: number): Node {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return scalar(value, place);
  if (value === null || typeof value !== 'object') return scalar(null, place);
  if (depth > maxNestingDepth) return unresolved(`nests deeper than ${maxNestingDepth} levels`, place);
  if (Array.isArray(value)) {
    return { kind: 'list', items: value.map((item: unknown) => convertJsonValue(item, place, depth + 1)), place };
  }
  const entries = Object.entries(value).map(([key, item]): SettingEntry => ({
    key,
    place,
    value: convertJsonValue(item, place, depth + 1),
  }));
  return mapping(entries, place);
}

/** A key without the brackets that Spring puts around names with dots. */
const stripBrackets = (key: string): string => key.replace(/^\[(.*)\]$/, '$1');

const normalizeKey = (text: string): string => text.toLowerCase().replaceAll(/[-_]/g, '');

const groupPatterns = new Map<string, RegExp>();

/**
 * Joins a key path with dots, and removes the first of `groups` that is a prefix of it. With the group `spec.config`,
 * `spec.config.retention.ms` becomes `retention.ms`. In a group, `*` matches any one key.
 */
function stripGroupPrefix(path: readonly string[], groups: readonly string[]): string {
  const dottedPath = path.join('.');
  for (const group of groups) {
    const pattern =
      groupPatterns.get(group) ??
      new RegExp(
        `^${group
          .split('.')
          .map((word) => (word === '*' ? '[^.]+' : normalizeKey(word)))
          .join('\\.')}\\.`,
      );
    groupPatterns.set(group, pattern);
    const match = pattern.exec(normalizeKey(dottedPath));
    if (match !== null) return dottedPath.split('.').slice(group.split('.').length).join('.');
  }
  return dottedPath;
}

/** Returns the name if it is safe to print, or undefined if it could be a URL or a credential. */
export const safeName = (name: string): string | undefined =>
  /^[\w.$/ -]{1,120}$/.test(name) && !/pass|secret|token|credential/i.test(name) ? name : undefined;

/** Keeps the entries whose key starts with `prefix`, and removes that prefix. Returns undefined if there are none. */
export function extractPrefixedEntries(body: Node, prefix: string): SettingMapping | undefined {
  const entries = entriesOf(body).filter(({ key }) => key.startsWith(prefix) && key.length > prefix.length);
  if (entries.length === 0 || body.kind !== 'mapping') return undefined;
  return mapping(
    entries.map((entry) => ({ ...entry, key: entry.key.slice(prefix.length) })),
    body.place,
  );
}

/**
 * Marks keys as having no effect because they are valid only in another deployment tool. `corrections` maps each such
 * key to the correct key for the section's own tool.
 */
export const rejectKeys = (section: SettingsSection, corrections: ReadonlyMap<string, string>): SettingsSection => ({
  ...section,
  lines: section.lines.map((line) => {
    const belongs = corrections.get(line.name);
    return belongs === undefined ? line : { ...line, setting: undefined, belongs };
  }),
});
