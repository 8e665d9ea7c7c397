// The last line of docs/ci/gitlab-ci.yml.
import { mkdirSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import * as v from 'valibot';
import { callApi, listPages } from './api.mjs';
import { Checkout } from './checkout.mjs';
import { readInput, readVariable } from './environment.mjs';
import { runGate } from './gate.mjs';

const token = readInput('token');
const mergeRequest = readVariable('CI_MERGE_REQUEST_IID');

/** The commit that the change builds on, so that later commits on the target branch do not count as changes. */
function findBaseline() {
  // The first variable is set only in merged results pipelines.
  const sha = readVariable('CI_MERGE_REQUEST_TARGET_BRANCH_SHA') || readVariable('CI_MERGE_REQUEST_DIFF_BASE_SHA');
  if (sha === '') throw new Error('This is not a merge request pipeline. Set DEDUP_PLANNER_BASELINE to a branch.');
  return sha;
}

/** @returns {import('./comment.mjs').Thread} */
function openThread() {
  const api = readVariable('CI_API_V4_URL');
  // In the pipeline of a fork, CI_PROJECT_ID is not the project that has the merge request.
  const url = `${api}/projects/${readVariable('CI_MERGE_REQUEST_PROJECT_ID')}/merge_requests/${mergeRequest}/notes`;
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
  console.error(
    'warning: No comment is posted, because DEDUP_PLANNER_TOKEN is empty. If you have set it, clear "Protect variable".',
  );
}

// Artifacts must be inside the checkout, where `check` skips hidden directories.
const reports = resolve('.dedup-planner-reports');
rmSync(reports, { recursive: true, force: true });
mkdirSync(reports);
const { code } = await runGate({
  checkout: new Checkout(),
  findBaseline,
  format: 'text',
  reports,
  thread: token === '' || mergeRequest === '' ? undefined : openThread(),
  log: (level, message) => console.error(`${level}: ${message}`),
});
process.exitCode = code;
