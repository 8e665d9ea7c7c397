import type { Plan } from '../model/index.ts';
import { announceDecision } from '../report/html/decision.ts';
import { regions } from '../report/html/regions.ts';
import { buildTools, byId } from './element.ts';
import { openExplanations } from './explanations.ts';
import { buildForm } from './form.ts';
import { type Changes, embeddedIn, fromFragment, replan, toFragment } from './replan.ts';
import { buildChart } from './window-chart.ts';

/** Links to a part of the page go there without changing the address, which carries the inputs. */
export function goWithinPage(): void {
  document.addEventListener('click', (event) => {
    const link = event.target instanceof Element ? event.target.closest('a[data-go]') : null;
    const goal = document.getElementById(link?.getAttribute('data-go') ?? '');
    if (goal === null) return;
    event.preventDefault();
    if (goal instanceof HTMLDetailsElement) goal.open = true;
    const heading = goal.querySelector<HTMLElement>('summary, h2');
    const focused = goal.tabIndex >= 0 || goal.hasAttribute('tabindex') ? goal : (heading ?? goal);
    if (!focused.hasAttribute('tabindex') && focused.tagName !== 'SUMMARY') focused.tabIndex = -1;
    focused.focus({ preventScroll: true });
    goal.scrollIntoView();
  });
}

/** What scrolls sideways and holds nothing to focus must take the focus itself, or no keyboard can scroll it. */
export function reachable(): void {
  for (const scroller of document.querySelectorAll<HTMLElement>('.scroll')) {
    const scrolls = scroller.scrollWidth > scroller.clientWidth;
    if (scrolls && scroller.querySelector('button, a') === null) scroller.tabIndex = 0;
    else scroller.removeAttribute('tabindex');
  }
}

/** Wires the page: what is changed in a control, or came with the link, is planned again and shown everywhere. */
function start(): void {
  const embedded = embeddedIn(byId('profile').textContent ?? '');
  const base = embedded.profile;
  const first = replan(embedded, new Map());
  if (!first.ok) throw new Error('the profile of this page cannot be planned');
  let plan: Plan = first.plan;
  let changes: Changes = new Map();
  let spoken: ReturnType<typeof setTimeout> | undefined;

  const announce = (words: string): void => {
    clearTimeout(spoken);
    // While a slider moves nobody wants to hear every stop.
    spoken = setTimeout(() => (byId('status').textContent = words), 600);
  };
  const drawChart = buildChart();
  const form = buildForm(
    byId('controls'),
    (path, text) => change(new Map([...changes, [path, text]])),
    (path) => {
      change(new Map(path === undefined ? [] : [...changes].filter(([changed]) => changed !== path)));
      byId('controls').querySelector('summary')?.focus();
    },
  );

  function change(next: Changes): void {
    changes = next;
    const planned = replan(embedded, changes);
    if (planned.ok) {
      plan = planned.plan;
      show();
      announce(announceDecision(plan));
    } else {
      announce('An input is invalid. The last valid plan is shown.');
    }
    form.refuse(planned.ok ? [] : planned.faults);
    form.showChanges(changes);
    byId('kept').hidden = planned.ok;
    window.history.replaceState(null, '', toFragment(changes, base) || window.location.pathname);
  }

  function show(): void {
    const open = openDetails();
    for (const [id, content] of Object.entries(regions(plan))) byId(id).innerHTML = content.text;
    for (const id of open) document.getElementById(id)?.setAttribute('open', '');
    for (const note of document.querySelectorAll<HTMLElement>('.stale-note')) note.hidden = changes.size === 0;
    form.show(plan.profile, changes);
    drawChart(plan);
    reachable();
  }

  function restore(): void {
    const linked = fromFragment(window.location.hash, base);
    if (linked === undefined) {
      openLinkedSection();
      return;
    }
    change(linked.changes);
    if (!linked.samePage)
      form.warn(
        'This link comes from a report with other inputs or defaults. Its changes were applied to this report.',
      );
  }

  openExplanations(() => plan);
  buildTools(announce);
  goWithinPage();
  show();
  restore();
  window.addEventListener('hashchange', restore);
  // A table has its final width only once its section is open. The toggle event does not bubble.
  document.addEventListener('toggle', reachable, { capture: true });
}

/** Unfolds the section named by a link such as `#findings`. */
function openLinkedSection(): void {
  const section = document.getElementById(window.location.hash.slice(1));
  if (section instanceof HTMLDetailsElement) section.open = true;
  section?.scrollIntoView();
}

const openDetails = (): string[] => Array.from(document.querySelectorAll('main details[open][id]'), ({ id }) => id);

start();
