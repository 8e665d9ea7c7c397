import { inputAt } from '../model/inputs.ts';
import { titlePage } from '../report/html/heading.ts';
import { renderRegions } from '../report/html/regions.ts';
import type { Completion } from './completion.ts';
import { byId, element } from './element.ts';
import { describeFault } from './fault-words.ts';
import { makeScrollersFocusable } from './navigation.ts';
import type { PageState } from './state.ts';

/** The HTML that the CLI wrote for each region that has been replaced. It has results that the browser cannot repeat. */
const originals = new Map<string, string>();

function replaceRegion(id: string, content: string): void {
  if (!originals.has(id)) originals.set(id, byId(id).innerHTML);
  byId(id).innerHTML = content;
}

/** Replaces only the children whose text changes, so that the others keep their focus and what was typed in them. */
function patchRegion(region: HTMLElement, content: string): void {
  const template = element('template', {});
  template.innerHTML = content;
  const stale = new Set(region.childNodes);
  let previous: ChildNode | undefined;
  for (const child of Array.from(template.content.childNodes)) {
    const kept = [...stale].find(({ textContent }) => textContent === child.textContent);
    if (kept) stale.delete(kept);
    else region.insertBefore(child, previous ? previous.nextSibling : region.firstChild);
    previous = kept ?? child;
  }
  for (const child of stale) child.remove();
}

/** Marks the page while results are on their way. A screen reader gets the line of the ranges, now and when they come. */
function showProgress(isBusy: boolean): void {
  byId('size-chart').setAttribute('aria-busy', String(isBusy));
  const ranges = Array.from(document.querySelectorAll('#ranges-line :is(dt, dd)'), ({ textContent }) => textContent);
  if (byId('progress').textContent !== ranges.join(': ')) byId('progress').textContent = ranges.join(': ');
  makeScrollersFocusable();
}

/**
 * Shows the plan without the results that take long, and the errors that no field shows.
 * @param notice what to say about the link that was opened
 */
export function showPlan(state: PageState, notice: string): void {
  const { plan, answer, gate, isOriginal, rejected, repriced, faults } = state;
  if (isOriginal) for (const [id, content] of originals) replaceRegion(id, content);
  else
    for (const [id, { text }] of Object.entries(renderRegions(plan, answer, { gate, isDraft: true })))
      replaceRegion(id, text);
  if (rejected.size > 0)
    replaceRegion('brief', '<a class="failure" href="#main" data-go="main">An input is invalid.</a>');
  byId('kept').hidden = rejected.size === 0;
  const general = [...faults].flatMap(([path, each]) => (inputAt(path) === undefined ? each : []));
  const remarks = repriced && !faults.has(repriced.place) ? [repriced] : [];
  byId('warning').textContent = [notice, ...[...general, ...remarks].map(describeFault)].join(' ').trim();
  byId('warning').hidden = byId('warning').textContent === '';
  for (const note of document.querySelectorAll<HTMLElement>('.stale-note')) note.hidden = isOriginal;
  document.title = titlePage(plan);
  showProgress(!isOriginal);
}

/** Adds the results that `showPlan` left out. */
export function showCompletion({ regions }: Completion): void {
  // The line for narrow screens has none of them, and may show an error.
  for (const [id, content] of regions) if (id !== 'brief') patchRegion(byId(id), content);
  showProgress(false);
}
