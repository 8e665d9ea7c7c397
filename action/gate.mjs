// The part of the gate that GitHub and GitLab share.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { retry, UnavailableError } from './api.mjs';
import { baselineDirectory, checkoutDirectory } from './checkout.mjs';
import { publishComment } from './comment.mjs';
import { describeError, readInput, readLines, childEnvironment } from './environment.mjs';

/**
 * @typedef {object} Platform
 * @property {import('./checkout.mjs').Checkout} checkout
 * @property {() => void} [verifyCheckout] throws unless the checkout has the change
 * @property {() => string | Promise<string>} findBaseline
 * @property {'github' | 'text'} format of the job log
 * @property {string} reports the absolute path of an empty directory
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
      const key = readInput('comment-key') || [readInput('profiles'), ...readLines('working-directory')].join('\n');
      const comment = { key, report, isNews: affectsPlan(join(reports, 'check.json')) };
      await retry(() => publishComment({ ...thread, step: thread.step + readInput('comment-key') }, comment));
    } catch (error) {
      const advice =
        error instanceof UnavailableError ? 'An earlier comment may be out of date. Run the job again.' : thread.advice;
      log('warning', `Could not comment: ${describeError(error)}. ${advice}`);
    }
  }
  return { code, report };
}

/** @param {string} file the JSON report, which is missing if the check could not run */
function affectsPlan(file) {
  return !existsSync(file) || !v.is(v.object({ differs: v.literal(false) }), JSON.parse(readFileSync(file, 'utf8')));
}

function enterCheckout() {
  if (!existsSync(join(checkoutDirectory, '.git'))) {
    throw new Error(
      `${checkoutDirectory} is not the root of a git repository. Check it out in an earlier step, or set "working-directory" to the path of the checkout.`,
    );
  }
  process.chdir(checkoutDirectory);
}

/** @param {Platform} platform */
async function checkChange({ checkout, verifyCheckout, findBaseline, format, reports, log }) {
  const profiles = readLines('profiles').map((path) => (path.startsWith('-') ? `./${path}` : path));
  // GitHub does not enforce `required`.
  if (profiles.length === 0) throw new Error('The input "profiles" is missing. Set it to a file or directory.');
  if (!/^(?:true|false)?$/i.test(readInput('comment'))) throw new Error('The input "comment" must be true or false.');
  enterCheckout();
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
      env: childEnvironment,
      stdio: ['ignore', 'inherit', 'pipe'],
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
    if (error !== undefined) throw error;
    process.stderr.write(stderr);
    return { code: status ?? internalError, errors: stderr };
  });
}
