// Sampling the ranges and tracing the recommendation take up to seconds, so a worker does both after the plan is shown.
import { withHeadlineRanges } from '../model/explore.ts';
import { renderRegions } from '../report/html/regions.ts';
import { renderNote } from '../report/note/design-note.ts';
import type { Edits } from './edits.ts';
import type { EmbeddedData } from './embedded.ts';
import { replan } from './replan.ts';
import { summarize } from './summary.ts';

interface Job {
  readonly page: EmbeddedData;
  readonly edits: Edits;
}

/** A report with all its results. */
export interface Completion {
  /** The HTML of each region, by the id of its element. */
  readonly regions: ReadonlyMap<string, string>;
  readonly markdown: string;
}

function completeReport({ page, edits }: Job): Completion {
  const result = replan(page, edits);
  if (!result.ok) throw new Error('only valid edits can be completed');
  const plan = withHeadlineRanges(result.plan, page.sampling);
  const { answer, gate } = summarize(page, edits, plan, false);
  const regions = Object.entries(renderRegions(plan, answer, { gate })).map(([id, { text }]) => [id, text] as const);
  return { regions: new Map(regions), markdown: renderNote(plan, answer, gate) };
}

/** The part of the script that runs in the worker. */
export function serveCompletions(): void {
  addEventListener('message', ({ data }: MessageEvent<Job>) => postMessage(completeReport(data)));
}

/**
 * Returns a function that completes one report at a time. A job that a newer one overtakes while it waits gives
 * undefined. A running job is not stopped: a browser lets a terminated worker run on for seconds, and a new one is slow.
 * @param script the text of the page's script, which is also that of the worker
 */
export function queueCompletions(script: string): (job: Job) => Promise<Completion | undefined> {
  let worker: Worker | undefined;
  let latest: Job | undefined;
  let queue: Promise<unknown> = Promise.resolve();
  const run = async (job: Job): Promise<Completion> => {
    const listening = new AbortController();
    try {
      return await new Promise((resolve, reject) => {
        worker ??= new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })));
        worker.addEventListener('message', ({ data }: MessageEvent<Completion>) => resolve(data), listening);
        worker.addEventListener('error', reject, listening);
        worker.postMessage(job);
      });
    } catch {
      // The policy of a host can forbid workers.
      worker?.terminate();
      worker = undefined;
      return completeReport(job);
    } finally {
      listening.abort();
    }
  };
  return (job) => {
    latest = job;
    const result = queue.then(() => (job === latest ? run(job) : undefined));
    queue = Promise.allSettled([result]);
    return result;
  };
}
