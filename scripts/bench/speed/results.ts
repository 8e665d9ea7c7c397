import type { Scale } from './inputs.ts';
import { mostGrowth, noise, type Target } from './targets.ts';
import type { Usage } from './usage.ts';

/** One input, run by this checkout and by the earlier revision. */
export interface Pair {
  readonly now: Usage;
  readonly earlier: Usage;
}

/** The medians of this checkout, and of its ratios to the earlier revision. */
export interface Comparison extends Usage {
  readonly scale: Scale;
  readonly target: Target;
  readonly cpuRatio: number;
  readonly memoryRatio: number;
}

export interface Result {
  readonly name: string;
  readonly comparisons: readonly Comparison[];
}

function findMedian(values: readonly number[]): number {
  const sorted = values.toSorted((one, other) => one - other);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? Number.NaN) + (sorted[Math.ceil(middle)] ?? Number.NaN)) / 2;
}

export const summarizeUsage = (runs: readonly Usage[]): Usage => ({
  milliseconds: findMedian(runs.map(({ milliseconds }) => milliseconds)),
  mebibytes: findMedian(runs.map(({ mebibytes }) => mebibytes)),
});

export const summarizePairs = (pairs: readonly Pair[], scale: Scale, target: Target): Comparison => ({
  scale,
  target,
  ...summarizeUsage(pairs.map(({ now }) => now)),
  cpuRatio: findMedian(pairs.map(({ now, earlier }) => now.milliseconds / earlier.milliseconds)),
  memoryRatio: findMedian(pairs.map(({ now, earlier }) => now.mebibytes / earlier.mebibytes)),
});

const listRatios = ({ cpuRatio, memoryRatio, target }: Comparison) =>
  [
    { name: 'CPU', ratio: cpuRatio, goal: target.ratio, limit: target.reached ?? target.ratio },
    { name: 'memory', ratio: memoryRatio, goal: 1, limit: target.reachedMemory ?? 1 },
  ] as const;

export const isWithinLimits = (comparison: Comparison): boolean =>
  listRatios(comparison).every(({ ratio, limit }) => ratio <= noise * limit);

const describeMisses = (comparison: Comparison): readonly string[] =>
  listRatios(comparison)
    .filter(({ ratio, goal }) => ratio > noise * goal)
    .map(({ name, ratio, goal, limit }) => {
      const miss = ratio <= noise * limit ? 'known miss' : 'MISS';
      return `${comparison.scale === 1 ? 'small' : 'large'}: ${miss} of ${goal} in ${name}`;
    });

function printComparison(comparison: Comparison | undefined, empty: Usage): string {
  if (comparison === undefined) return ' '.repeat(27);
  const { milliseconds, cpuRatio, mebibytes, memoryRatio } = comparison;
  const multiples = [milliseconds / empty.milliseconds, mebibytes / empty.mebibytes];
  const [time, memory] = multiples.map((value) => value.toFixed(1).padStart(6));
  return `${time} ${cpuRatio.toFixed(2).padStart(6)} ${memory} ${memoryRatio.toFixed(2).padStart(6)}`;
}

/** @returns whether nothing is missed, apart from the known misses */
export function printResults(results: readonly Result[], empty: Usage, revision: string): boolean {
  const width = Math.max(...results.map(({ name }) => name.length));
  const columns = '   CPU  ratio memory  ratio';
  const emptyUsage = `${empty.milliseconds.toFixed(0)} ms and ${empty.mebibytes.toFixed(0)} MiB`;
  console.log(`CPU and memory are multiples of an empty Node.js ${process.version}, which took ${emptyUsage}.`);
  console.log(
    `Each ratio is this checkout ÷ ${revision}. Growth is the CPU time of the large input ÷ that of the small.`,
  );
  console.log(`${''.padEnd(width)}  ${'small input'.padStart(27)}  ${'large input'.padStart(27)}`);
  console.log(`${''.padEnd(width)}  ${columns}  ${columns}  growth`);
  let passes = true;
  for (const { name, comparisons } of results) {
    const [small, large] = [1, 10].map((wanted) => comparisons.find(({ scale }) => scale === wanted));
    const growth = small && large && large.milliseconds / small.milliseconds;
    const isLinear = (growth ?? 0) <= mostGrowth;
    const misses = [...comparisons.flatMap(describeMisses), ...(isLinear ? [] : [`MISS of a growth of ${mostGrowth}`])];
    const cells = [
      name.padEnd(width),
      ...[small, large].map((each) => printComparison(each, empty)),
      (growth?.toFixed(1) ?? '').padStart(6),
    ];
    console.log([...cells, misses.join('; ')].join('  ').trimEnd());
    passes &&= isLinear && comparisons.every(isWithinLimits);
  }
  return passes;
}
