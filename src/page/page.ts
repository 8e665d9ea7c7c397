import type { Plan } from '../model/index.ts';
import { isExplicit } from '../model/inputs.ts';
import { answerOf } from '../report/answer/index.ts';
import { renderMarkdown } from '../report/note/design-note.ts';
import { titlePage } from '../report/html/heading.ts';
import { renderRegions } from '../report/html/regions.ts';
import { omitUndefined } from '../report/template.ts';
import { takeAnswers } from './answers.ts';
import { scheduleDrawings } from './drawing.ts';
import { byId, element } from './element.ts';
import { installExplanationDialog } from './explanations.ts';
import { describeFault } from './fault-words.ts';
import { buildForm } from './form.ts';
import { fromFragment, toFragment } from './link.ts';
import { followLinksWithinPage, goTo, makeScrollersFocusable } from './navigation.ts';
import { presetSources } from '../profile/embedded-presets.ts';
import { listProfileFiles } from '../report/plan/profile-files.ts';
import { type Changes, type Edits, parseEmbeddedData, findBase, replan, type ReplanResult } from './replan.ts';
import { buildTools } from './tools.ts';

const noEdits: Edits = { changes: new Map() };

/** Starts the calculator. Each edit, from a form field or from the URL, causes a replan that updates the whole page. */
function start(): void {
  const embedded = parseEmbeddedData(byId('profile').textContent);
  const initial = replan(embedded, noEdits);
  if (!initial.ok) throw new Error('the profile of this page cannot be planned');
  // The summary that the CLI rendered includes budget and baseline checks, which the browser cannot repeat. Keep its
  // HTML, and show it whenever the inputs are unchanged.
  const originalHtml = new Map(['brief', 'answer'].map((id) => [id, byId(id).innerHTML]));
  let plan: Plan = initial.plan;
  let answer = answerOf(plan);
  let isOriginal = true;
  let edits = noEdits;
  let announceTimer: ReturnType<typeof setTimeout> | undefined;
  const schedule = scheduleDrawings();

  const announce = (message: string): void => {
    clearTimeout(announceTimer);
    // Debounce, so that a screen reader does not announce every step of a moving slider.
    announceTimer = setTimeout(() => (byId('status').textContent = message), 600);
  };
  const change = (values: Changes): void => {
    // Clearing an input that the original profile does not set is no change, so it is not recorded.
    const isRedundant = ([path, text]: readonly [string, string]): boolean =>
      text === '' && values.has(path) && !isExplicit(findBase(embedded, edits), path);
    edit({
      ...edits,
      changes: new Map([...new Map([...edits.changes, ...values])].filter((each) => !isRedundant(each))),
    });
  };
  const showForm = buildForm(byId('controls'), {
    change: (path, text) => change(new Map([[path, text]])),
    undo: (path) => {
      edit({ ...edits, changes: new Map([...edits.changes].filter(([other]) => other !== (path ?? other))) });
      byId('controls').querySelector('summary')?.focus({ preventScroll: true });
    },
    choosePreset: (preset) => edit({ ...noEdits, preset }),
  });

  function edit(next: Edits): void {
    const result = replan(embedded, next);
    // A link can name a preset that this version does not have.
    edits = next.preset === undefined || presetSources.presetNames().includes(next.preset) ? next : edits;
    const fragment = toFragment(edits, embedded.profile);
    if (result.ok) {
      plan = result.plan;
      answer = answerOf(plan);
      isOriginal = fragment === '';
    }
    window.history.replaceState(null, '', fragment || window.location.pathname);
    schedule(() => showResult(result));
  }

  function showResult(result: ReplanResult): void {
    if (result.ok) showPlan();
    announce(result.ok ? readStatements() : 'An input is invalid. The last valid plan is shown.');
    const faults = result.ok ? omitUndefined([result.unpriced]) : result.faults;
    // A cloud that the user did not select here is no error of its field.
    const isRemark = result.ok && !edits.changes.has('cost.service');
    const generalErrors = showForm(plan, answer, edits, isRemark ? [] : faults);
    warn((isRemark ? faults : generalErrors).map(describeFault).join(' '));
    // `#kept` is the notice that the last valid plan is still shown.
    byId('kept').hidden = result.ok;
    if (!result.ok)
      byId('brief').replaceChildren(
        element('a', { class: 'failure', href: '#main', 'data-go': 'main' }, 'An input is invalid.'),
      );
  }

  function showPlan(): void {
    for (const [id, content] of Object.entries(renderRegions(plan, answer)))
      byId(id).innerHTML = (isOriginal ? originalHtml.get(id) : undefined) ?? content.text;
    for (const note of document.querySelectorAll<HTMLElement>('.stale-note')) note.hidden = isOriginal;
    document.title = titlePage(plan);
    makeScrollersFocusable();
  }

  function openLink(): void {
    const link = fromFragment(window.location.hash, embedded.profile);
    if (link === undefined) return goTo(window.location.hash.slice(1));
    edit(link);
    if (!link.samePage && byId('kept').hidden)
      warn(
        `This link comes from a report with other inputs or defaults. Its changes were applied to this report. ${byId('warning').textContent}`.trim(),
      );
  }

  installExplanationDialog(() => plan);
  buildTools(
    {
      markdown: () => (isOriginal ? embedded.markdown : undefined) ?? renderMarkdown(plan),
      profileFiles: () => listProfileFiles(plan.profile),
    },
    announce,
  );
  followLinksWithinPage();
  takeAnswers(change, (values) => {
    const result = replan(embedded, { ...edits, changes: new Map([...edits.changes, ...values]) });
    return result.ok ? result.plan : undefined;
  });
  showPlan();
  showForm(plan, answer, edits, []);
  openLink();
  window.addEventListener('hashchange', openLink);
  // A table has its final width only after its section is expanded. Use capture, because `toggle` does not bubble.
  document.addEventListener('toggle', makeScrollersFocusable, { capture: true });
}

/** The text of the problems and the recommendation in the summary, to announce to a screen reader. */
const readStatements = (): string =>
  Array.from(document.querySelectorAll('.statement'), ({ textContent }) => textContent).join(' ');

function warn(message: string): void {
  byId('warning').hidden = message === '';
  byId('warning').textContent = message;
}

start();
