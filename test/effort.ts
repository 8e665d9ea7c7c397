/** The largest suites are sampled to stay quick. `.ci/run --full` sets TEST_EXHAUSTIVE=1 and runs every case. */
export const isExhaustive: boolean = process.env['TEST_EXHAUSTIVE'] === '1';

export function byEffort<T>(quick: T, exhaustive: T): T {
  return isExhaustive ? exhaustive : quick;
}
