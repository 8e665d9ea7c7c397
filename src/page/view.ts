import { inputAt } from '../model/inputs.ts';
import { titlePage } from '../report/html/heading.ts';
import { renderRegions } from '../report/html/regions.ts';
import type { Completion } from './completion.ts';
import { byId, element } from './element.ts';
import { describeFault } from './fault-words.ts';
import { makeScrollersFocusable } from './navigation.ts';
import type { PageState } from './state.ts';

/** Replaces only the children whose text changes, so that the others keep their focus and what was typed in them. */
function patchRegion(region: HTMLElement, content: string): void {
  const template = element('template', {});
  template.innerHTML = content;
  if (template.content.textContent === region.textContent) return;
  const stale = new Set(region.childNodes);
  let previous: ChildNode | undefined;
  for (const child of Array.from(template.content.childNodes)) {
    const kept = [...stale].find((each) => each instanceof Element && each.textContent === child.textContent);
    if (kept) stale.delete(kept);
    else region.insertBefore(child, previous ? previous.nextSibling : region.firstChild);
    previous = kept ?? child;
  }
  for (const child of stale) child.remove();
}

/** Tells a screen reader that the ranges are on their way, and later what they are. */
function announceRanges(): void {
  const ranges = Array.from(document.querySelectorAll('#ranges-line :is(dt, dd)'), ({ textContent }) => textContent);
  if (byId('progress').textContent !== ranges.join(': ')) byId('progress').textContent = ranges.join(': ');
}

/** Shows the errors and remarks that no field shows. */
function showWarnings({ rejected, repriced, faults }: PageState, notice: string): void {
  const general = [...faults].flatMap(([path, each]) => (inputAt(path) === undefined ? each : []));
  const remarks = repriced && !faults.has(repriced.place) ? [repriced] : [];
  byId('warning').textContent = [notice, ...[...general, ...remarks].map(describeFault)].join(' ').trim();
  byId('warning').hidden = byId('warning').textContent === '';
  byId('kept').hidden = rejected.size === 0;
}

/**
 * Returns a function that shows a plan without the results that take long. Its `notice` is about the opened link.
 */
export function preparePlanView(): (state: PageState, notice: string) => void {
  // What the CLI wrote has results that the browser cannot repeat, so it returns when the edits are undone.
  const saved = document.importNode(document.body, true);
  const replaced = new Set<string>();
  const replace = (id: string, content: string): void => {
    replaced.add(id);
    byId(id).innerHTML = content;
  };
  return (state, notice) => {
    const { plan, answer, gate, isOriginal, rejected } = state;
    if (isOriginal) for (const id of replaced) replace(id, saved.querySelector(`#${id}`)?.innerHTML ?? '');
    else
      for (const [id, { text }] of Object.entries(renderRegions(plan, answer, { gate, isDraft: true })))
        replace(id, text);
    if (rejected.size > 0) replace('brief', '<a class="failure" href="#main" data-go="main">An input is invalid.</a>');
    showWarnings(state, notice);
    for (const note of document.querySelectorAll<HTMLElement>('.stale-note')) note.hidden = isOriginal;
    document.title = titlePage(plan);
    byId('size-chart').setAttribute('aria-busy', String(!isOriginal));
    if (replaced.size > 0) announceRanges();
    makeScrollersFocusable();
  };
}

/** Adds the results that take long. */
export function showCompletion({ regions }: Completion): void {
  // The line for narrow screens has none of them, and may show an error.
  for (const [id, content] of regions) if (id !== 'brief') patchRegion(byId(id), content);
  byId('size-chart').setAttribute('aria-busy', 'false');
  announceRanges();
  makeScrollersFocusable();
}
