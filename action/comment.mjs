import { createHash } from 'node:crypto';

/**
 * The comments of one pull request or merge request.
 * @typedef {object} Thread
 * @property {() => Promise<{ id: number, body: string }[]>} listOwn those written by the token's account
 * @property {(body: string) => Promise<unknown>} create
 * @property {(id: number, body: string) => Promise<unknown>} update
 * @property {string} advice what the token needs
 * @property {string} commit the head of the request when this run started
 * @property {number} run the id of this workflow run or pipeline, which is higher for a later one
 * @property {string} step the place of this gate in its workflow, which stays the same if its inputs are edited
 */

/** GitHub's limit. `check` keeps its report below it, but not its error messages. */
const mostCharacters = 65_536;
const cutNote = '\n\nThe rest is in the job log.';

/**
 * The text itself could end the HTML comment.
 * @param {string} text
 */
const hash = (text) => createHash('sha256').update(text).digest('hex').slice(0, 16);

/**
 * Updates the gate's comment, or creates it if the report is worth a notification.
 * @param {Thread} thread @param {{ key: string, report: string, isNews: boolean }} comment
 */
export async function publishComment(thread, { key, report, isNews }) {
  const head = `<!-- dedup-planner ${hash(key)} -->\n<!-- step ${hash(thread.step)} run ${thread.run} -->\n\n`;
  // If a later run cannot update the comment, the reader can still tell that it is old.
  const foot = `\n\n<sub>Checked commit ${thread.commit}</sub>`;
  const room = mostCharacters - head.length - foot.length;
  const body =
    head + (report.length <= room ? report.trimEnd() : report.slice(0, room - cutNote.length) + cutNote) + foot;
  const earlier = await findComment(thread, key);
  if (earlier === undefined) {
    if (isNews) await thread.create(body);
  } else if (earlier.body !== body && earlier.run <= thread.run) await thread.update(earlier.id, body);
}

/**
 * All workflows post as one bot, and anyone can copy a marker, so both must match.
 * @param {Thread} thread @param {string} key
 */
async function findComment(thread, key) {
  const comments = (await thread.listOwn()).map(({ id, body }) => {
    // A comment of 0.4.0 has only the first marker.
    const marker = /^<!-- dedup-planner (\w+) -->(?:\s+<!-- step (\w+) run (\d+) -->)?/.exec(body);
    return { id, body, key: marker?.[1], step: marker?.[2], run: Number(marker?.[3] ?? 0) };
  });
  return (
    comments.find((comment) => comment.key === hash(key)) ??
    // The inputs were edited. Within one run, it would be another call of a reusable workflow.
    comments.find(({ step, run }) => step === hash(thread.step) && run !== thread.run)
  );
}
