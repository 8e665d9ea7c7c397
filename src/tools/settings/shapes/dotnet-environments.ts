import type { Node, TextDocument } from '../tree.ts';
import { folderOf } from './terraform-variables.ts';

const defaultEnvironment = 'Production';

/** The environment in a file name such as `appsettings.Staging.json`, or an empty text for the base file. */
export function findEnvironment(file: string): string | undefined {
  const match = /(?:^|\/)appsettings(?:\.([^/]+))?\.json$/i.exec(file);
  return match === null ? undefined : (match[1] ?? '');
}

const isSameName = (one: string, other: string): boolean => one.toLowerCase() === other.toLowerCase();

/** The environments that `PATH#NAME` can select. The default needs no file of its own. */
export function listEnvironments(files: readonly string[]): readonly string[] {
  const found = files.flatMap((file) => findEnvironment(file) ?? []);
  const names = found.map((name) => name || defaultEnvironment);
  return [...new Set(names)];
}

/** Replaces the appsettings files of each directory with what .NET loads: the base file, overridden by one environment. */
export function applyEnvironments(
  documents: readonly TextDocument[],
  chosen: readonly string[],
): readonly TextDocument[] {
  const layered = documents.filter(({ file }) => findEnvironment(file) !== undefined);
  const active = chosen.length > 0 ? chosen : [defaultEnvironment];
  return documents.flatMap((document) => {
    if (!layered.includes(document)) return [document];
    const siblings = layered.filter(({ file }) => folderOf(file) === folderOf(document.file));
    // A file that is given without its base file was chosen deliberately.
    if (siblings.length === 1 && chosen.length === 0) return [document];
    const [first, ...overrides] = ['', ...active].flatMap((name) =>
      siblings.filter(({ file }) => isSameName(findEnvironment(file) ?? '', name)),
    );
    if (document !== first) return [];
    return [{ ...document, node: overrides.reduce((base, { node }) => override(base, node), document.node) }];
  });
}

/** .NET compares keys without case, and merges lists by index. */
function override(base: Node, own: Node | undefined): Node {
  if (base.kind === 'list' && own?.kind === 'list') {
    const items = base.items.map((item, index) => override(item, own.items[index]));
    return { ...base, items: [...items, ...own.items.slice(items.length)] };
  }
  if (base.kind !== 'mapping' || own?.kind !== 'mapping') return own ?? base;
  const replacements = new Map(own.entries.map((entry) => [entry.key.toLowerCase(), entry]));
  const keys = new Set(base.entries.map(({ key }) => key.toLowerCase()));
  const entries = base.entries.map((entry) => {
    const replacement = replacements.get(entry.key.toLowerCase());
    if (replacement === undefined) return entry;
    const value = override(entry.value, replacement.value);
    return { ...entry, value, place: value === replacement.value ? replacement.place : entry.place };
  });
  return { ...base, entries: [...entries, ...own.entries.filter(({ key }) => !keys.has(key.toLowerCase()))] };
}
