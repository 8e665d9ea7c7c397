// Terraform merges the blocks of override.tf and *_override.tf into those of the same name in their directory.
import { groupBy } from '../../../report/group-by.ts';
import { entriesOf, folderOf, mapChildren, type Node, type SettingEntry, type TextDocument } from '../tree.ts';
import { labelCounts } from './terraform-json.ts';
import { isModuleFile } from './terraform-modules.ts';

export const isOverrideFile = (file: string): boolean => /(?:^|[/_])override\.tf(?:\.json)?$/.test(file);

/** The arguments and nested blocks that override files set, by the address of their block and then by name. */
type Overrides = Map<string, Map<string, readonly SettingEntry[]>>;

/** A `dynamic` block counts as the blocks that it generates. */
const nameEntry = ({ key, value }: SettingEntry): string =>
  key === 'dynamic' ? (entriesOf(value)[0]?.key ?? key) : key;

/** Replaces the body of each block of a file. */
function mapBodies(node: Node, change: (body: Node, address: string) => Node, path: readonly string[] = []): Node {
  const [kind] = path;
  const labels = kind === undefined ? 0 : labelCounts.get(kind);
  if (labels === undefined || node.kind !== 'mapping') return node;
  if (path.length > labels) return change(node, `${folderOf(node.place.file)}\n${path.join('.')}`);
  return mapChildren(node, (each, key) => mapBodies(each, change, [...path, key]));
}

/** An argument or nested block replaces all those of its name, so the last file that has the name wins. */
function indexOverrides(files: readonly TextDocument[]): Overrides {
  const overrides: Overrides = new Map();
  const record = (body: Node, address: string): Node => {
    const all = overrides.get(address) ?? new Map<string, readonly SettingEntry[]>();
    for (const entries of groupBy(entriesOf(body), nameEntry)) all.set(nameEntry(entries[0]), entries);
    overrides.set(address, all);
    return body;
  };
  for (const { node } of files) mapBodies(node, record);
  return overrides;
}

/** An override file without another file of its module was given alone, and is read as it is. */
export function mergeOverrides(documents: readonly TextDocument[]): readonly TextDocument[] {
  const isBase = ({ file }: TextDocument): boolean => isModuleFile(file) && !isOverrideFile(file);
  const folders = new Set(documents.filter(isBase).map(({ file }) => folderOf(file)));
  const isMerged = ({ file }: TextDocument): boolean => isOverrideFile(file) && folders.has(folderOf(file));
  const overrides = indexOverrides(documents.filter(isMerged));
  const merge = (body: Node, address: string): Node => {
    const own = overrides.get(address);
    if (own === undefined || body.kind !== 'mapping') return body;
    // A local value overrides only where it is declared.
    const entries = address.endsWith('\nlocals')
      ? body.entries.flatMap((entry) => own.get(entry.key) ?? entry)
      : [...body.entries.filter((entry) => !own.has(nameEntry(entry))), ...[...own.values()].flat()];
    return { ...body, entries };
  };
  return documents
    .filter((document) => !isMerged(document))
    .map((document) =>
      overrides.size > 0 && isBase(document) ? { ...document, node: mapBodies(document.node, merge) } : document,
    );
}
