import { createHash } from 'node:crypto';

/**
 * The comments of one pull request or merge request.
 * @typedef {object} Thread
 * @property {() => Promise<{ id: number, body: string }[]>} listOwn lists the comments written by the token's account
 * @property {(body: string) => Promise<unknown>} create
 * @property {(id: number, body: string) => Promise<unknown>} update
 * @property {string} advice the hint about token permissions to log if commenting fails
 * @property {string} commit the head commit of the pull request when this run started
 * @property {number} run the id of this workflow run or pipeline, which is higher for a later one
 * @property {string} step identifies this step in its workflow, and stays the same if the step's inputs are edited
 */

/** GitHub's limit for a comment. The `check` command keeps its report below it, but error output can exceed it. */
const maxCommentLength = 65_536;
const truncationNote = '\n\nThe rest is in the job log.';

/**
 * Markers contain hashes, because the raw text could contain `-->` and end the HTML comment.
 * @param {string} text
 */
const hash = (text) => createHash('sha256').update(text).digest('hex').slice(0, 16);

/**
 * Updates this step's comment with the report, unless a later run has already done so. If there is no comment yet,
 * creates one only if `isNews` is set, which means that the change affects a plan or that the check could not run.
 * `key` distinguishes the comments of several checks on one pull request.
 * @param {Thread} thread @param {{ key: string, report: string, isNews: boolean }} comment
 */
export async function publishComment(thread, { key, report, isNews }) {
  const header = `<!-- dedup-planner ${hash(key)} -->\n<!-- step ${hash(thread.step)} run ${thread.run} -->\n\n`;
  // Name the commit, so that readers can tell that the comment is stale if a later run fails to update it.
  const footer = `\n\n<sub>Checked commit ${thread.commit}</sub>`;
  const maxReportLength = maxCommentLength - header.length - footer.length;
  const body =
    header +
    (report.length <= maxReportLength
      ? report.trimEnd()
      : report.slice(0, maxReportLength - truncationNote.length) + truncationNote) +
    footer;
  const earlier = await findComment(thread, key);
  if (earlier === undefined) {
    if (isNews) await thread.create(body);
  } else if (earlier.body !== body && earlier.run <= thread.run) await thread.update(earlier.id, body);
}

/**
 * Finds this step's earlier comment by its author and its hidden marker. Neither is enough alone: all workflows post as
 * the same bot, and any user can copy a marker.
 * @param {Thread} thread @param {string} key
 */
async function findComment(thread, key) {
  const comments = (await thread.listOwn()).map(({ id, body }) => {
    // Comments written by version 0.4.0 have only the first marker.
    const marker = /^<!-- dedup-planner (\w+) -->(?:\s+<!-- step (\w+) run (\d+) -->)?/.exec(body);
    return { id, body, key: marker?.[1], step: marker?.[2], run: Number(marker?.[3] ?? 0) };
  });
  return (
    comments.find((comment) => comment.key === hash(key)) ??
    // The key changes when the step's inputs are edited, so fall back to the step id. Skip comments from this run: they
    // belong to another call of the same reusable workflow.
    comments.find(({ step, run }) => step === hash(thread.step) && run !== thread.run)
  );
}
