// Hashes the pieces of configuration text that a setting's value comes from, so that a comparison with a baseline can
// detect edits. The hashes stay the same when lines move or comments change.
import { createHash } from 'node:crypto';
import type { Excerpt } from '../../model/inputs.ts';
import type { SettingsFile } from './syntax.ts';
import type { Node, Place } from './tree.ts';

export const hash = (content: string | Uint8Array): string => createHash('sha256').update(content).digest('base64');

export const hashFiles = (files: readonly SettingsFile[]): ReadonlyMap<string, string> =>
  new Map(files.map(({ name, bytes }) => [name, hash(bytes)]));

const quote = (text: string, { file, line }: Place): Excerpt => ({ file, line, digest: hash(text) });

/** The text that a node contributes itself, and the nodes below it. */
function split(node: Node): readonly [own: readonly Excerpt[], below: readonly Node[]] {
  switch (node.kind) {
    case 'scalar':
      return node.sources ? [[], node.sources] : [[quote(String(node.value), node.from ?? node.place)], []];
    case 'unresolved':
      return node.sources ? [[], node.sources] : [[quote(node.variables.join(), node.place)], []];
    case 'expression':
      if (node.operation === 'switch')
        return [node.path.map((name) => ({ ...quote(name, node.place), switch: name })), []];
      return [[quote([node.operation, ...node.path].join(), node.place)], node.operands];
    case 'resource':
      // Hash only the name of the resource, without the directory or file that its id starts with.
      return [[quote(node.id.replace(/.*[/#]/, ''), node.place)], node.sources ?? []];
    case 'list':
      return [[], node.items];
    default:
      return [node.entries.map(({ key, place }) => quote(key, place)), node.entries.map(({ value }) => value)];
  }
}

/** A node and all that its value was computed from, each once. */
export function listOrigins(root: Node): readonly Node[] {
  const nodes = new Set([root]);
  for (const node of nodes) for (const each of split(node)[1]) nodes.add(each);
  return [...nodes];
}

/** Caches `listExcerpts`, because many services can refer to the same node, such as a module that could not be read. */
const known = new WeakMap<Node, readonly Excerpt[]>();

/** The excerpts of a setting: first its own text, and then that of the definitions that it refers to. */
export function listExcerpts(root: Node): readonly Excerpt[] {
  const seen = new Set<Node>();
  const visit = (node: Node): readonly Excerpt[] => {
    if (seen.has(node)) return [];
    seen.add(node);
    const [own, below] = split(node);
    return [...own, ...below.flatMap(visit)];
  };
  const excerpts = known.get(root) ?? visit(root);
  known.set(root, excerpts);
  return excerpts;
}
