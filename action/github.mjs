// The last step of action.yml.
import { appendFileSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { callApi, listPages, retry } from './api.mjs';
import { Checkout } from './checkout.mjs';
import { readInput, readVariable } from './environment.mjs';
import { runGate } from './gate.mjs';

const commit = v.object({ sha: v.string() });
const account = v.object({ login: v.string() });

const eventName = readVariable('GITHUB_EVENT_NAME');
const event = v.parse(
  v.object({
    pull_request: v.nullish(v.object({ number: v.number(), base: commit, head: commit })),
    merge_group: v.nullish(v.object({ base_sha: v.string() })),
    before: v.nullish(v.string()),
    repository: v.nullish(v.object({ default_branch: v.nullish(v.string()) })),
  }),
  JSON.parse(readFileSync(readVariable('GITHUB_EVENT_PATH'), 'utf8')),
);
const repository = `${readVariable('GITHUB_API_URL')}/repos/${readVariable('GITHUB_REPOSITORY')}`;

// The checkout may or may not have stored this header. GitHub rejects two, and an empty value drops the stored one.
const header = `http.${readVariable('GITHUB_SERVER_URL')}/.extraheader`;
const checkout = new Checkout([
  [header, ''],
  [header, `Authorization: Basic ${btoa(`x-access-token:${readInput('fetch-token')}`)}`],
]);

/** pull_request_target checks out the base branch by default, so every change would pass, whatever the baseline is. */
function verifyCheckout() {
  if (!event.pull_request) return;
  const commits = [event.pull_request.head.sha, ...(eventName === 'pull_request' ? [readVariable('GITHUB_SHA')] : [])];
  if (commits.some((sha) => checkout.contains(sha))) return;
  throw new Error('The checkout is not this pull request. Check out its head or merge commit.');
}

/** The commit that the change builds on, so that later commits on the base branch do not count as changes. */
async function findBaseline() {
  const { sha, parents } = checkout.readHead();
  if (event.pull_request) {
    const { base, head } = event.pull_request;
    if (sha === head.sha) return findMergeBase(base.sha, sha);
    // base.sha can be older than the commit that GitHub merged the pull request into.
    const isMerge = parents[1] === head.sha || (eventName === 'pull_request' && sha === readVariable('GITHUB_SHA'));
    return (isMerge ? parents[0] : undefined) ?? findMergeBase(base.sha, head.sha);
  }
  if (event.merge_group) return event.merge_group.base_sha;
  // A scheduled or manual run has no change, but growth budgets fail without a baseline.
  if (eventName !== 'push') return sha;
  // `before` is all zeros for a new branch or tag.
  if (event.before && /[^0]/.test(event.before)) return event.before;
  return findMergeBase(event.repository?.default_branch ?? sha, sha);
}

/**
 * Asks the API, because a shallow clone lacks the history.
 * @param {string} base @param {string} head
 */
async function findMergeBase(base, head) {
  const url = `${repository}/compare/${encodeURIComponent(base)}...${head}?per_page=1`;
  const comparison = await retry(() => callApi(readInput('fetch-token'), 'GET', url));
  return v.parse(v.object({ merge_base_commit: commit }), comparison).merge_base_commit.sha;
}

/**
 * @param {NonNullable<typeof event.pull_request>} request
 * @returns {import('./comment.mjs').Thread}
 */
function openThread({ number, head }) {
  const token = readInput('token');
  const url = `${repository}/issues/${number}/comments`;
  const comments = v.array(v.object({ id: v.number(), body: v.nullish(v.string(), ''), user: v.nullish(account) }));
  return {
    async listOwn() {
      // GET /user rejects the token of a workflow or an app.
      const answer = await callApi(token, 'POST', readVariable('GITHUB_GRAPHQL_URL'), {
        query: '{ viewer { login } }',
      });
      const { login } = v.parse(v.object({ data: v.object({ viewer: account }) }), answer).data.viewer;
      return v.parse(comments, await listPages(token, url)).filter(({ user }) => user?.login === login);
    },
    create: (body) => callApi(token, 'POST', url, { body }),
    update: (id, body) => callApi(token, 'PATCH', `${repository}/issues/comments/${id}`, { body }),
    advice: 'The report is in the job summary. A comment needs "pull-requests: write", which forks do not get.',
    commit: head.sha,
    run: Number(readVariable('GITHUB_RUN_ID')),
    step: JSON.stringify([
      ...['GITHUB_WORKFLOW', 'GITHUB_JOB', 'GITHUB_ACTION'].map(readVariable),
      readInput('matrix'),
    ]),
  };
}

const reports = mkdtempSync(join(readVariable('RUNNER_TEMP'), 'dedup-planner-'));
const { code, report } = await runGate({
  checkout,
  verifyCheckout,
  findBaseline,
  format: 'github',
  reports,
  thread: event.pull_request ? openThread(event.pull_request) : undefined,
  log: (level, message) =>
    console.log(`::${level} title=dedup-planner::${message.replaceAll(/[%\r\n]/g, encodeURIComponent)}`),
});
appendFileSync(readVariable('GITHUB_STEP_SUMMARY'), report);
appendFileSync(readVariable('GITHUB_OUTPUT'), `exit-code=${code}\nreports=${reports}\n`);
process.exitCode = code;
