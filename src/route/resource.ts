// A resource is one block of a deployment, whether or not the planner knows its type, or one file of an application.
import { isHarmless } from './keys.ts';
import { parseEmbeddedJson } from '../tools/settings/section.ts';
import { at, entriesOf, isNull, type Node, type Place, textOf } from '../tools/settings/tree.ts';

export interface Resource {
  /** Absent for the file of an application, which also has keys that do not concern its messages. */
  readonly type?: string;
  /** The file sets variables whose uses are not all known, so each of its keys can concern messages. */
  readonly hasVariables?: boolean;
  readonly name: string | undefined;
  /** The id by which references find it. The ids of its sections start with it. */
  readonly id?: string;
  readonly place: Place;
  /** Its arguments, with variables resolved as far as the files allow. */
  readonly body: Node;
  /** The instance of the outermost Terraform module call around it. */
  readonly call?: object | undefined;
  /** The Terraform address. `isMoved` is set if a `moved` block leads to it. */
  readonly address?: { readonly text: string; readonly isMoved: boolean };
}

/** A value in a resource that is neither a mapping nor a list. */
export interface Leaf {
  readonly path: readonly string[];
  readonly place: Place;
  readonly node: Node;
  /** The places of the keys and items that lead to it. */
  readonly trail: readonly Place[];
}

/** An item is known by its name, as an environment variable is. The order of plain values is ignored. */
function describeItem({ path, trail }: Leaf, item: Node, index: number): Leaf {
  const { place } = item;
  const name = entriesOf(item).find(({ key }) => /^name$/i.test(key));
  const value = at(item, 'value') ?? at(item, 'valueFrom');
  const key = textOf(name?.value) ?? /^([A-Za-z_][\w.]*)=/.exec(textOf(item) ?? '')?.[1];
  const keys = key ?? (item.kind === 'mapping' ? String(index) : []);
  return name && value && key !== undefined
    ? { path: [...path, key], place: name.place, node: value, trail: [...trail, name.place] }
    : { path: path.concat(keys), place, node: item, trail: [...trail, place] };
}

/** The values below a key, except for harmless ones. A null or an empty block counts as an omitted key. */
export function listLeaves(parent: Leaf): readonly Leaf[] {
  const { path, trail } = parent;
  const node = parseEmbeddedJson(parent.node);
  if (node.kind === 'list') return node.items.flatMap((item, index) => listLeaves(describeItem(parent, item, index)));
  if (node.kind !== 'mapping') return isNull(node) || isHarmless(path) ? [] : [{ ...parent, node }];
  return entriesOf(node).flatMap(({ key, place, value }) =>
    listLeaves({ path: [...path, key], place, node: value, trail: [...trail, place] }),
  );
}

export const listArguments = ({ body, place }: Pick<Resource, 'body' | 'place'>): readonly Leaf[] =>
  listLeaves({ path: [], place, node: body, trail: [] }).filter(({ path }) => path.length > 0);
