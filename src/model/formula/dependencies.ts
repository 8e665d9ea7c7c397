import type { Figure } from './figure.ts';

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
