// Terraform merges the blocks of override.tf and *_override.tf into those of the same name in their directory.
import { at, entriesOf, folderOf, type Node, type TextDocument } from '../tree.ts';

export const isOverrideFile = (file: string): boolean => /(?:^|[/_])override\.tf(?:\.json)?$/.test(file);

/** How many labels a block has before its arguments. */
const labelCounts: ReadonlyMap<string, number> = new Map([
  ['resource', 2],
  ['module', 1],
  ['variable', 1],
  ['locals', 0],
]);

/** An argument or nested block replaces all those of its name. A local value overrides only where it is declared. */
function merge(base: Node, override: Node | undefined, labels: number, canAdd: boolean): Node {
  if (base.kind !== 'mapping' || override === undefined) return base;
  if (labels > 0) {
    const entries = base.entries.map((entry) => ({
      ...entry,
      value: merge(entry.value, at(override, entry.key), labels - 1, canAdd),
    }));
    return { ...base, entries };
  }
  const own = entriesOf(override).filter(({ key }) => canAdd || at(base, key) !== undefined);
  return { ...base, entries: [...base.entries.filter(({ key }) => at(override, key) === undefined), ...own] };
}

function applyOverride(base: Node, override: Node): Node {
  if (base.kind !== 'mapping') return base;
  const entries = base.entries.map((entry) => {
    const labels = labelCounts.get(entry.key);
    const blocks = entriesOf(override).filter(({ key }) => key === entry.key && labels !== undefined);
    const value = blocks.reduce(
      (node, block) => merge(node, block.value, labels ?? 0, entry.key !== 'locals'),
      entry.value,
    );
    return { ...entry, value };
  });
  return { ...base, entries };
}

/** An override file without another file in its directory was given alone, and is read as it is. */
export function mergeOverrides(documents: readonly TextDocument[]): readonly TextDocument[] {
  const overrides = documents.filter(({ file }) => isOverrideFile(file));
  const bases = documents.filter((document) => !overrides.includes(document));
  const listNear = (all: readonly TextDocument[], { file }: TextDocument): readonly TextDocument[] =>
    all.filter((other) => folderOf(other.file) === folderOf(file));
  return [
    ...bases.map((base) => ({
      ...base,
      node: listNear(overrides, base).reduce((node, override) => applyOverride(node, override.node), base.node),
    })),
    ...overrides.filter((override) => listNear(bases, override).length === 0),
  ];
}
