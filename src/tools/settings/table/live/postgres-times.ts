import { day, stragglerFraction, type Timing } from './arrival-time.ts';

/** How many rows are at least this old, according to the histograms. */
interface Point {
  readonly age: number;
  readonly rows: number;
}

function countOlder(points: readonly Point[], age: number): number {
  const next = points.findIndex((point) => point.age <= age);
  const [before, after] = [points[next - 1], points[next]];
  if (before === undefined || after === undefined) return after?.rows ?? 0;
  return before.rows + ((after.rows - before.rows) * (before.age - age)) / (before.age - after.age);
}

/** @param points from the oldest to the newest */
export function summarizePoints(points: readonly Point[]): Timing | undefined {
  const [oldest, newest] = [points[0], points.at(-1)];
  if (oldest === undefined || newest === undefined) return undefined;
  // A histogram bound stands for slightly less than its percent of the rows.
  const skip = (fraction: number): Point => points.find(({ rows }) => rows >= 0.9 * fraction * newest.rows) ?? newest;
  const [bulk, start] = [skip(stragglerFraction), skip(0.05)];
  const [span, rows] = [start.age - newest.age, newest.rows - start.rows];
  return {
    span: oldest.age - newest.age,
    bulkSpan: (bulk.age - newest.age) / (1 - stragglerFraction),
    newestAge: newest.age,
    meanRate: span > 0 ? rows / span : undefined,
    recentRate: span > day ? (newest.rows - countOlder(points, newest.age + day)) / day : undefined,
  };
}
