// Lists the slowest files of vitest's JSON reports, adds the reports up in one line, and fails if any test was skipped.
import { readFileSync } from 'node:fs';

/** @type {[file: string, seconds: number][]} */
const times = [];
let [passed, failed, skipped] = [0, 0, 0];
for (const file of process.argv.slice(2)) {
  /**
   * @type {{
   *   numPassedTests: number, numFailedTests: number, numPendingTests: number, numTodoTests: number,
   *   testResults: { status: string, assertionResults: unknown[] }[],
   * }}
   */
  const report = JSON.parse(readFileSync(file, 'utf8'));
  // A file that fails to load has no tests to count.
  const unloaded = report.testResults.filter(({ status, assertionResults }) => {
    return status === 'failed' && assertionResults.length === 0;
  });
  /** @type {typeof times} */
  const own = JSON.parse(readFileSync(`${file}.times`, 'utf8'));
  times.push(...own);
  passed += report.numPassedTests;
  failed += report.numFailedTests + unloaded.length;
  skipped += report.numPendingTests + report.numTodoTests;
}
console.log('The slowest files:');
for (const [file, seconds] of times.toSorted((one, other) => other[1] - one[1]).slice(0, 20))
  console.log(`${seconds.toFixed(0).padStart(6)} s  ${file}`);
console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`);
if (passed === 0 || failed + skipped > 0) process.exitCode = 1;
