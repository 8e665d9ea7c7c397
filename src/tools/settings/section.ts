import type { UnreadConsequence } from '../../model/index.ts';
import type { Excerpt } from '../../model/inputs.ts';
import type { Setting, SettingInput, SettingsKind, SettingValue } from '../../systems/setting.ts';
import { settingsKinds } from '../../systems/settings-registry.ts';
import {
  type SettingEntry,
  entriesOf,
  mapping,
  type SettingMapping,
  type Node,
  type Place,
  plain,
  scalar,
  deepest,
  unresolved,
} from './tree.ts';
import { inheritDefaults } from './variables/defaults.ts';

/** One setting as a file has it. */
export interface Line {
  /** The setting of the kind that it is, where the kind knows it. */
  readonly setting: Setting | undefined;
  /** Its name within the section. */
  readonly name: string;
  /** Its name as the file spells it, or as its program calls it. */
  readonly label: string;
  readonly node: Node;
  readonly place: Place;
  /** Where its program would read it, when it stands where nobody does. */
  readonly belongs?: string;
  /** A variable whose default the value uses, and where it is assigned another value. */
  readonly override?: { readonly name: string; readonly place: Place; readonly values: readonly Node[] };
}

/** A key, reference or file that can change the verdict, but is not in the plan. */
export interface UnreadSetting {
  readonly setting: string;
  readonly place: Place;
  /** The text behind it, by which an edit is noticed. */
  readonly node?: Node | undefined;
  /** The same, if it is in several places. */
  readonly excerpts?: readonly Excerpt[];
  /** Absent for a key that the planner does not know. */
  readonly reason?: string;
  /** The input with which the user can make up for it. */
  readonly input?: string;
  /** The planner knows the setting, but not the value that it gives `input`. */
  readonly hidesInput?: true;
  /** Its value was read, and only the delay that it allows is unknown. */
  readonly isUnlimited?: true;
  /** It is a whole file. */
  readonly isFile?: true;
  /** For an assignment of a variable: the setting that uses its default instead. */
  readonly defaultAt?: Place;
  /** The dedup window from which it no longer matters, as a profile writes it. */
  readonly belowWindow?: string;
  /** Absent if it may lose messages. */
  readonly only?: UnreadConsequence;
}

/** The Terraform block that a section is an instance of. */
export interface BlockOrigin {
  /** The label of the block, and for an instance of its `for_each` also `label.key`. */
  readonly labels: readonly string[];
  /** The same object for all instances of the block. Absent in a followed file. */
  readonly declaration?: Place;
  /** Present in a called module. */
  readonly call?: {
    /** From the outermost call to the full address: `billing`, `billing.queue`, `billing.queue.this`. */
    readonly names: readonly string[];
    /** Of the outermost call. */
    readonly place: Place;
    /** The directory that the outermost call names. */
    readonly module: string;
    /** Identifies that call with its key. */
    readonly instance: object;
  };
}

/** A part of the configuration that is one thing: a queue, a client, a server. */
export interface SettingsSection {
  readonly kind: SettingsKind;
  readonly place: Place;
  readonly lines: readonly Line[];
  /** Further keys that belong to it, but say nothing about what it is. */
  readonly otherLines?: readonly Line[];
  /** Values that follow from other resources, such as the TTL of a retry queue. */
  readonly derived?: readonly {
    readonly input: SettingInput;
    readonly value: SettingValue;
    readonly setting: string;
    readonly place: Place;
  }[];
  /** Why it is not deployed, as a clause. */
  readonly disabled?: string;
  /** A `for_each` that could not be evaluated, on which its unresolved values may depend. */
  readonly instances?: Node;
  readonly block?: BlockOrigin;
  /** What its reader could not take into account. */
  readonly unread?: readonly UnreadSetting[];
  /** What people call it; never a value that could be a secret. */
  readonly name?: string;
  /** What tells it from others of its kind, if its name does not. It is never printed. */
  readonly identity?: string;
  /** What others refer to it by, within one language of references. */
  readonly ids: readonly string[];
  readonly client?: string;
  /** How its format spells keys, for naming one that is not set. */
  readonly keyCase?: 'snake' | 'pascal' | 'camel' | undefined;
  /** The prefix of its keys in the file. */
  readonly prefix?: string | undefined;
  /** The container whose environment it comes from. */
  readonly container?: string | undefined;
  /** Given to a program where it runs, and so stronger than the files that are packed in it. */
  readonly isDeployed?: true;
  /** Relations that do not come from a setting: a function and the event below it. */
  readonly links?: readonly { readonly relation: string; readonly id: string }[];
}

export interface SectionParts {
  readonly name?: string | undefined;
  readonly ids?: readonly string[];
  readonly client?: string | undefined;
  readonly keyCase?: SettingsSection['keyCase'];
  readonly links?: SettingsSection['links'] | undefined;
  readonly place?: Place;
  /** The label of a path of keys; the last key where none is given. */
  readonly label?: (path: readonly string[]) => string;
}

const settingsByName = new Map<SettingsKind, ReadonlyMap<string, Setting>>();

/** The setting that a name means in a kind of section. */
export function settingNamed(kind: SettingsKind, name: string): Setting | undefined {
  const byName =
    settingsByName.get(kind) ??
    new Map(kind.settings.flatMap((setting) => setting.names.map((each) => [plain(each), setting] as const)));
  settingsByName.set(kind, byName);
  return byName.get(plain(name));
}

const kindsByResource = new Map(
  settingsKinds.flatMap((kind) =>
    (kind.resources ?? []).map((resource): [string, SettingsKind] => [resource.toLowerCase(), kind]),
  ),
);

/** The kind of a resource type of some tool. Azure does not look at the case of its types. */
export const kindOfResource = (type: string): SettingsKind | undefined => kindsByResource.get(type.toLowerCase());

export const kindById = (id: string): SettingsKind | undefined => settingsKinds.find((kind) => kind.id === id);

/** A section from the mapping that holds its settings. */
export function sectionOf(kind: SettingsKind, body: SettingMapping, parts: SectionParts = {}): SettingsSection {
  const { name, client, keyCase, links } = parts;
  const label = parts.label ?? ((path) => bare(path.at(-1) ?? ''));
  const lines = linesOf(body, []).map(({ path, shown, node, place }): Line => {
    const inside = withoutGroup(path, kind.groups ?? []);
    return { setting: settingNamed(kind, inside), name: inside, label: label(shown), node, place };
  });
  const readable = name === undefined ? undefined : safeName(name);
  return {
    kind,
    place: parts.place ?? body.place,
    lines,
    ids: parts.ids ?? [],
    ...(readable !== undefined && { name: readable }),
    ...(client !== undefined && { client }),
    ...(keyCase && { keyCase }),
    ...(links && { links }),
  };
}

interface Found {
  readonly path: readonly string[];
  readonly shown: readonly string[];
  readonly node: Node;
  readonly place: Place;
}

function linesOf(body: SettingMapping, above: readonly string[]): Found[] {
  return body.entries.flatMap(({ key, place, value }): Found[] => {
    const path = [...above, bare(key)];
    const inner = value.kind === 'scalar' ? jsonIn(value) : value;
    if (inner.kind === 'mapping') {
      const inside = linesOf(inner, path);
      // What stands in a text is shown by the name of the text.
      return value.kind === 'scalar' ? inside.map((line) => ({ ...line, shown: path, place })) : inside;
    }
    return [{ path, shown: path, node: inner, place }];
  });
}

/** JSON in a text, as environments and policies hold it, with every line that of the text. */
function jsonIn(node: Node): Node {
  if (node.kind !== 'scalar' || typeof node.value !== 'string' || !/^\s*\{[\s\S]*\}\s*$/.test(node.value)) return node;
  try {
    return inheritDefaults(plainNode(JSON.parse(node.value), node.place, 0), [node]);
  } catch {
    return node;
  }
}

/** A value of JSON as a node; every line is that of the place. */
function plainNode(value: unknown, place: Place, depth: number): Node {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return scalar(value, place);
  if (value === null || typeof value !== 'object') return scalar(null, place);
  if (depth > deepest) return unresolved(`nests deeper than ${deepest} levels`, place);
  if (Array.isArray(value)) {
    return { kind: 'list', items: value.map((item: unknown) => plainNode(item, place, depth + 1)), place };
  }
  const entries = Object.entries(value).map(([key, item]): SettingEntry => ({
    key,
    place,
    value: plainNode(item, place, depth + 1),
  }));
  return mapping(entries, place);
}

/** A key without the brackets that Spring puts around names with dots. */
const bare = (key: string): string => key.replace(/^\[(.*)\]$/, '$1');

const loose = (text: string): string => text.toLowerCase().replaceAll(/[-_]/g, '');

const groupPatterns = new Map<string, RegExp>();

/** The part of a path below the first group that holds it. */
function withoutGroup(path: readonly string[], groups: readonly string[]): string {
  const whole = path.join('.');
  for (const group of groups) {
    const pattern =
      groupPatterns.get(group) ??
      new RegExp(
        `^${group
          .split('.')
          .map((word) => (word === '*' ? '[^.]+' : loose(word)))
          .join('\\.')}\\.`,
      );
    groupPatterns.set(group, pattern);
    const found = pattern.exec(loose(whole));
    if (found !== null) return whole.split('.').slice(group.split('.').length).join('.');
  }
  return whole;
}

/** Names of things are shown; whatever could be an address or a credential is not. */
export const safeName = (name: string): string | undefined =>
  /^[\w.$/ -]{1,120}$/.test(name) && !/pass|secret|token|credential/i.test(name) ? name : undefined;

/** The mapping with only the entries below a prefix, which they lose. */
export function below(body: Node, prefix: string): SettingMapping | undefined {
  const entries = entriesOf(body).filter(({ key }) => key.startsWith(prefix) && key.length > prefix.length);
  if (entries.length === 0 || body.kind !== 'mapping') return undefined;
  return mapping(
    entries.map((entry) => ({ ...entry, key: entry.key.slice(prefix.length) })),
    body.place,
  );
}

/** Marks keys that only another tool accepts. `corrections` maps each to the key that this tool reads. */
export const rejectKeys = (section: SettingsSection, corrections: ReadonlyMap<string, string>): SettingsSection => ({
  ...section,
  lines: section.lines.map((line) => {
    const belongs = corrections.get(line.name);
    return belongs === undefined ? line : { ...line, setting: undefined, belongs };
  }),
});
