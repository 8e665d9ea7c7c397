import type { Figure } from './figure.ts';

/**
 * Sorts metric ids topologically. `reads` maps each id to the metrics and inputs that its formula uses. Throws for an
 * unknown name or a cycle.
 */
export function inOrder(reads: ReadonlyMap<string, readonly string[]>, isInput: (path: string) => boolean): string[] {
  const order: string[] = [];
  const state = new Map<string, 'open' | 'done'>();
  const visit = (id: string, from: string): void => {
    if (state.get(id) === 'done') return;
    const names = reads.get(id);
    if (names === undefined) {
      if (!isInput(id)) throw new Error(`${from} reads ${id}, which is neither a figure nor an input`);
      state.set(id, 'done');
      return;
    }
    if (state.get(id) === 'open') throw new Error(`${id} reads itself through ${from}`);
    state.set(id, 'open');
    names.forEach((name) => visit(name, id));
    state.set(id, 'done');
    order.push(id);
  };
  for (const id of reads.keys()) visit(id, id);
  return order;
}

type Node = Pick<Figure, 'id' | 'reads'>;

/**
 * Creates a memoized walk of the dependency graph, in which `extend` adds the names that are reachable from `start`.
 * Every plan repeats the same few walks over the same array of metrics.
 */
function defineWalk(extend: (figures: readonly Node[], names: Set<string>) => void) {
  const answers = new WeakMap<readonly Node[], Map<string, ReadonlySet<string>>>();
  return (figures: readonly Node[], start: readonly string[]): ReadonlySet<string> => {
    const [known, key] = [answers.get(figures) ?? new Map<string, ReadonlySet<string>>(), start.join()];
    const answer = known.get(key);
    if (answer !== undefined) return answer;
    const names = new Set(start);
    extend(figures, names);
    answers.set(figures, known.set(key, names));
    return names;
  };
}

/**
 * Returns the names in `start` and every metric that reads one of them, directly or not. `figures` must be in
 * dependency order.
 */
export const findDependents = defineWalk((figures, names) => {
  for (const { id, reads } of figures) if (reads.some((name) => names.has(name))) names.add(id);
});

/** Returns the metrics in `start` and every metric or input that they read, directly or not. */
export const findDependencies = defineWalk((figures, names) => {
  for (const { id, reads } of figures.toReversed()) if (names.has(id)) for (const name of reads) names.add(name);
});
