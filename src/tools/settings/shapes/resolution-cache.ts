import { entriesOf, type Node, textOf, unresolved } from '../tree.ts';

/**
 * The size limit of a resolved value, counted as nodes plus characters of text. A limit is needed because each level of
 * references can double the size.
 */
const largest = 1_000_000;

/**
 * The measured size of each node. All caches share it, because many Terraform module calls can receive the same large
 * map.
 */
const sizes = new WeakMap<Node, number>();

/** Caches the resolved value of each node of a Terraform configuration, and detects circular references. */
export class ResolutionCache {
  readonly #results = new WeakMap<Node, Node>();

  resolve(node: Node, compute: () => Node): Node {
    const known = this.#results.get(node);
    if (known !== undefined) return known;
    // Only a reference back to this node sees the placeholder.
    this.#results.set(node, unresolved('circular variable reference', node.place));
    const value = compute();
    const result =
      this.#measure(value) > largest ? unresolved('expands to a value that is too large', node.place) : value;
    this.#results.set(node, result).set(result, result);
    return result;
  }

  #measure(node: Node): number {
    const known = sizes.get(node);
    if (known !== undefined) return known;
    const children = node.kind === 'list' ? node.items : entriesOf(node).map(({ value }) => value);
    const size = children.reduce((sum, child) => sum + this.#measure(child), 1 + (textOf(node)?.length ?? 0));
    sizes.set(node, size);
    return size;
  }
}
