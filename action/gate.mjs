// The part of the gate that GitHub and GitLab share.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { baselineDirectory } from './checkout.mjs';
import { publishComment } from './comment.mjs';
import { describeError, readInput, readLines, withoutInputs } from './environment.mjs';

/**
 * @typedef {object} Platform
 * @property {import('./checkout.mjs').Checkout} checkout
 * @property {() => void} [verifyCheckout] throws unless the checkout has the change
 * @property {() => string | Promise<string>} findBaseline
 * @property {'github' | 'text'} format of the job log
 * @property {string} reports an empty directory
 * @property {import('./comment.mjs').Thread | undefined} thread
 * @property {(level: 'warning' | 'error', message: string) => void} log
 */

const cli = join(import.meta.dirname, '../bin/dedup-planner.js');
const invalidInput = 2;
const internalError = 70;

/**
 * Runs `check` against the baseline and comments. A comment that fails does not change the exit code.
 * @param {Platform} platform
 */
export async function runGate(platform) {
  const { reports, thread, log } = platform;
  const { code, errors } = await checkChange(platform).catch((/** @type {unknown} */ error) => {
    log('error', describeError(error));
    return { code: invalidInput, errors: describeError(error) };
  });
  const file = join(reports, 'comment.md');
  // Otherwise the comment of an earlier push would still say that the check passed.
  if (!existsSync(file)) {
    writeFileSync(file, `## Deduplication check: could not run\n\n${errors.trimEnd().replaceAll(/^/gm, '    ')}\n`);
  }
  const report = readFileSync(file, 'utf8');
  if (thread !== undefined && /^(?:true)?$/i.test(readInput('comment'))) {
    try {
      await publishComment(thread, readInput('comment-key') || readInput('profiles'), report);
    } catch (error) {
      log('warning', `Could not comment: ${describeError(error)}. ${thread.advice}`);
    }
  }
  return { code, report };
}

/** @param {Platform} platform */
async function checkChange({ checkout, verifyCheckout, findBaseline, format, reports, log }) {
  const profiles = readLines('profiles').map((path) => (path.startsWith('-') ? `./${path}` : path));
  // GitHub does not enforce `required`.
  if (profiles.length === 0) throw new Error('The input "profiles" is missing. Set it to a file or directory.');
  if (!/^(?:true|false)?$/i.test(readInput('comment'))) throw new Error('The input "comment" must be true or false.');
  if (!existsSync('.git')) throw new Error('The workspace is not a git repository. Check it out in an earlier step.');
  verifyCheckout?.();
  const args = [
    ...profiles,
    ...['budgets', 'fail-on'].flatMap((name) => (readInput(name) === '' ? [] : `--${name}=${readInput(name)}`)),
    `--baseline=${baselineDirectory}`,
    `--format=${format}`,
    `--output=markdown=${join(reports, 'comment.md')}`,
    `--output=junit=${join(reports, 'report.xml')}`,
    `--output=json=${join(reports, 'check.json')}`,
    ...readLines('arguments'),
  ];
  return checkout.withBaseline(readInput('baseline') || (await findBaseline()), (commit) => {
    console.log(`Baseline: ${commit}`);
    for (const path of checkout.addMissingPaths(commit, profiles))
      log('warning', `${path} is not in the baseline yet.`);
    const { status, stderr, error } = spawnSync(process.execPath, [cli, 'check', ...args], {
      env: withoutInputs,
      stdio: ['ignore', 'inherit', 'pipe'],
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
    if (error !== undefined) throw error;
    process.stderr.write(stderr);
    return { code: status ?? internalError, errors: stderr };
  });
}
