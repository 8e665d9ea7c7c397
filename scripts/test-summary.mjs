// Lists the slowest files and the failures in vitest's JSON reports, adds them up, and fails if any test was skipped.
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';

/**
 * Returns a note for each test file that takes over 3% of the time of `npm test`. This does not fail the run, because
 * times vary with the load of the machine.
 * @param {[file: string, seconds: number][]} fileTimes the duration of each file that `npm test` runs
 */
function listSlowFiles(fileTimes) {
  const total = fileTimes.reduce((sum, [, seconds]) => sum + seconds, 0);
  return fileTimes
    .filter(([, seconds]) => seconds > 0.03 * total)
    .map(
      ([file, seconds]) =>
        `${file} takes ${((100 * seconds) / total).toFixed(1)}% of npm test. Sample it, or list it as slow in test/tiers.ts.`,
    );
}

/** @type {[file: string, seconds: number][]} */
const times = [];
/** @type {string[]} */
const failures = [];
/** @type {string[]} */
const slowFileNotes = [];
let [passed, failed, skipped] = [0, 0, 0];
for (const file of process.argv.slice(2)) {
  /**
   * @type {{
   *   numPassedTests: number, numFailedTests: number, numPendingTests: number, numTodoTests: number,
   *   testResults: { name: string, status: string, assertionResults: { status: string, fullName: string }[] }[],
   * }}
   */
  const report = JSON.parse(readFileSync(file, 'utf8'));
  // A file that fails to load has no tests to count.
  const loadFailures = report.testResults.filter(({ status, assertionResults }) => {
    return status === 'failed' && assertionResults.length === 0;
  });
  /** @type {typeof times} */
  const reportTimes = JSON.parse(readFileSync(`${file}.times`, 'utf8'));
  times.push(...reportTimes);
  if (basename(file) === 'quick.json') slowFileNotes.push(...listSlowFiles(reportTimes));
  for (const { name, assertionResults } of report.testResults.filter(({ status }) => status === 'failed')) {
    const tests = assertionResults.filter(({ status }) => status === 'failed');
    failures.push(`Failed: ${name}`, ...tests.map(({ fullName }) => `  ${fullName}`));
  }
  passed += report.numPassedTests;
  failed += report.numFailedTests + loadFailures.length;
  skipped += report.numPendingTests + report.numTodoTests;
}
console.log('The slowest files:');
for (const [file, seconds] of times.toSorted((one, other) => other[1] - one[1]).slice(0, 20))
  console.log(`${seconds.toFixed(0).padStart(6)} s  ${file}`);
for (const line of [...slowFileNotes, ...failures]) console.log(line);
console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`);
if (passed === 0 || failed + skipped > 0) process.exitCode = 1;
