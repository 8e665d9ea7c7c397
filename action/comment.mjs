import { createHash } from 'node:crypto';

/**
 * The comments of one pull request or merge request.
 * @typedef {object} Thread
 * @property {() => Promise<{ id: number, body: string }[]>} listOwn those written by the token's account
 * @property {(body: string) => Promise<unknown>} create
 * @property {(id: number, body: string) => Promise<unknown>} update
 * @property {string} advice what the token needs
 */

/** GitHub's limit. `check` keeps its report below it, but not its error messages. */
const mostCharacters = 65_536;
const cutNote = '\n\nThe rest is in the job log.';

/** @param {Thread} thread @param {string} key @param {string} report */
export async function publishComment(thread, key, report) {
  // The key itself could end the HTML comment.
  const marker = `<!-- dedup-planner ${createHash('sha256').update(key).digest('hex').slice(0, 16)} -->`;
  const whole = `${marker}\n\n${report.trimEnd()}`;
  const body = whole.length <= mostCharacters ? whole : whole.slice(0, mostCharacters - cutNote.length) + cutNote;
  // All workflows post as one bot, and anyone can copy the marker, so both must match.
  const earlier = (await thread.listOwn()).find((comment) => comment.body.startsWith(marker));
  if (earlier === undefined) await thread.create(body);
  else if (earlier.body !== body) await thread.update(earlier.id, body);
}
