// The last line of docs/ci/gitlab-ci.yml.
import { mkdirSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import * as v from 'valibot';
import { callApi, listPages, retry } from './api.mjs';
import { Checkout } from './checkout.mjs';
import { describeError, readInput, readVariable } from './environment.mjs';
import { runGate } from './gate.mjs';

const token = readInput('token');
const api = readVariable('CI_API_V4_URL');
// In the merge request pipeline of a fork, CI_PROJECT_ID is not the project that has the merge request.
const project = `${api}/projects/${readVariable('CI_MERGE_REQUEST_PROJECT_ID') || readVariable('CI_PROJECT_ID')}`;
const mergeRequest = readVariable('CI_MERGE_REQUEST_IID') || findOpenRequest();
const checkout = new Checkout();

/** @type {import('./gate.mjs').Platform['log']} */
const log = (level, message) => console.error(`${level}: ${message}`);

/** The number of the branch's newest merge request in this project. A fork also lists those in its upstream project. */
function findOpenRequest() {
  const prefix = `${readVariable('CI_PROJECT_PATH')}!`;
  const references = readVariable('CI_OPEN_MERGE_REQUESTS').split(',');
  return references.find((reference) => reference.startsWith(prefix))?.slice(prefix.length) ?? '';
}

/** The commit that the change builds on, so that later commits on the target branch do not count as changes. */
async function findBaseline() {
  // The first variable is set only in merged results pipelines.
  const sha = readVariable('CI_MERGE_REQUEST_TARGET_BRANCH_SHA') || readVariable('CI_MERGE_REQUEST_DIFF_BASE_SHA');
  if (sha !== '') return sha;
  if (readVariable('CI_COMMIT_BRANCH') === '') {
    throw new Error('This is not a merge request or branch pipeline. Set DEDUP_PLANNER_BASELINE to a branch.');
  }
  let target = readVariable('CI_DEFAULT_BRANCH');
  if (token !== '') {
    try {
      if (mergeRequest !== '') target = await readTarget();
      return await findMergeBase(target);
    } catch (error) {
      // An expired token must not block every merge.
      log('warning', `Could not get the baseline from the API: ${describeError(error)}. Comparing with ${target}.`);
    }
  }
  return checkout.findMergeBase(target);
}

async function readTarget() {
  const request = await retry(() => callApi(token, 'GET', `${project}/merge_requests/${mergeRequest}`));
  return v.parse(v.object({ target_branch: v.string() }), request).target_branch;
}

/**
 * Asks the API, because git would have to fetch the whole history. The merge request's `diff_refs` can be those of
 * another push.
 * @param {string} branch
 */
async function findMergeBase(branch) {
  const query = `refs[]=${encodeURIComponent(branch)}&refs[]=${readVariable('CI_COMMIT_SHA')}`;
  const commit = await retry(() => callApi(token, 'GET', `${project}/repository/merge_base?${query}`));
  return v.parse(v.object({ id: v.string() }), commit).id;
}

/** @returns {import('./comment.mjs').Thread} */
function openThread() {
  const url = `${project}/merge_requests/${mergeRequest}/notes`;
  const account = v.object({ id: v.number() });
  const notes = v.array(v.object({ id: v.number(), body: v.string(), author: account }));
  return {
    async listOwn() {
      const { id } = v.parse(account, await callApi(token, 'GET', `${api}/user`));
      return v.parse(notes, await listPages(token, url)).filter(({ author }) => author.id === id);
    },
    create: (body) => callApi(token, 'POST', url, { body }),
    update: (id, body) => callApi(token, 'PUT', `${url}/${id}`, { body }),
    advice: 'DEDUP_PLANNER_TOKEN must be an access token with the scope api.',
    // In a merged results pipeline, CI_COMMIT_SHA is a temporary merge.
    commit: readVariable('CI_MERGE_REQUEST_SOURCE_BRANCH_SHA') || readVariable('CI_COMMIT_SHA'),
    run: Number(readVariable('CI_PIPELINE_ID')),
    step: readVariable('CI_JOB_NAME'),
  };
}

if (token === '' && mergeRequest !== '' && !/^false$/i.test(readInput('comment'))) {
  log(
    'warning',
    'No comment is posted, because DEDUP_PLANNER_TOKEN is empty. If you have set it, clear "Protect variable".',
  );
}

// Artifacts must be inside the checkout, where `check` skips hidden directories.
const reports = resolve('.dedup-planner-reports');
rmSync(reports, { recursive: true, force: true });
mkdirSync(reports);
const { code } = await runGate({
  checkout,
  findBaseline,
  format: 'text',
  reports,
  thread: token === '' || mergeRequest === '' ? undefined : openThread(),
  log,
});
process.exitCode = code;
