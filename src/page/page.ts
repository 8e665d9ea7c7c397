import { once } from '../model/index.ts';
import { listProfileFiles } from '../report/plan/profile-files.ts';
import { takeAnswers } from './answers.ts';
import { type Completion, queueCompletions, serveCompletions } from './completion.ts';
import { scheduleDrawings } from './drawing.ts';
import { addChanges, type Edits, noEdits, omitChange } from './edits.ts';
import { byId } from './element.ts';
import { parseEmbeddedData } from './embedded.ts';
import { installExplanationDialog } from './explanations.ts';
import { describeFault } from './fault-words.ts';
import { buildForm } from './form.ts';
import { fromFragment, toFragment } from './link.ts';
import { followLinksWithinPage, goTo, makeScrollersFocusable } from './navigation.ts';
import { replan } from './replan.ts';
import { deriveState, type PageState } from './state.ts';
import { buildTools } from './tools.ts';
import { preparePlanView, showCompletion } from './view.ts';

const otherPageNotice =
  'This link comes from a report with other inputs or defaults. Its changes were applied to this report.';

/** Starts the calculator. Its only state is the edits, which the URL holds, so Back and Forward undo and redo them. */
function start(): void {
  const page = parseEmbeddedData(byId('profile').textContent);
  const [schedule, request] = [scheduleDrawings(), queueCompletions(document.currentScript?.textContent ?? '')];
  const showPlan = preparePlanView();
  let state: PageState;
  let complete: () => Promise<Completion | undefined>;
  /** The input whose slider made the current entry of the history. */
  let slidPath: string | undefined;
  let announceTimer: ReturnType<typeof setTimeout> | undefined;

  const announce = (message: string): void => {
    clearTimeout(announceTimer);
    // Debounce, so that a screen reader does not announce every step of a moving slider.
    announceTimer = setTimeout(() => (byId('status').textContent = message), 600);
  };
  const showForm = buildForm(byId('controls'), {
    change: (path, text, isStep) =>
      edit(addChanges(page, state.edits, new Map([[path, text]])), isStep ? path : undefined),
    undo: (path) => {
      edit(path === undefined ? { ...state.edits, ...noEdits } : omitChange(state.edits, path));
      byId('controls').querySelector('summary')?.focus({ preventScroll: true });
    },
    choosePreset: (preset) => edit({ ...noEdits, preset }),
  });

  function show(edits: Edits, notice = '', isSilent = false): void {
    const shown = (state = deriveState(page, edits));
    const draw = once(() => {
      showPlan(shown, notice);
      showForm(shown);
      if (!isSilent) announce(shown.rejected.size > 0 ? byId('kept').textContent : readStatements());
    });
    schedule(draw);
    complete = once(async () => {
      const completion = await request({ page, edits: shown.valid });
      if (completion === undefined || state !== shown) return undefined;
      // This takes the place of the first drawing, if that still waits for a click to end.
      if (!shown.isOriginal)
        schedule(() => {
          draw();
          showCompletion(completion);
        });
      return completion;
    });
    if (!shown.isOriginal) void complete();
  }

  /** Waits for the results of the plan, or of a later one if the inputs change meanwhile. */
  const finish = async (): Promise<Completion> => (await complete()) ?? finish();

  function edit(edits: Edits, slider?: string): void {
    const fragment = toFragment(edits, page.profile);
    // All steps of a slider are one entry.
    const isNew = fragment !== location.hash && (slider === undefined || slider !== slidPath);
    history[isNew ? 'pushState' : 'replaceState'](null, '', fragment || location.pathname + location.search);
    slidPath = slider;
    show(edits);
  }

  function openLink(isFirst = false): void {
    slidPath = undefined;
    const link = fromFragment(location.hash, page.profile);
    if (link === undefined) {
      show(noEdits, '', isFirst);
      return goTo(location.hash.slice(1));
    }
    // A link can name a preset that this version does not have.
    const unchanged = { ...noEdits, preset: link.preset };
    const loaded = link.preset === undefined ? undefined : replan(page, unchanged);
    const edits = loaded?.ok === false ? noEdits : addChanges(page, unchanged, link.changes);
    history.replaceState(null, '', toFragment(edits, page.profile) || location.pathname + location.search);
    show(
      edits,
      loaded?.ok === false ? loaded.faults.map(describeFault).join(' ') : link.samePage ? '' : otherPageNotice,
    );
  }

  installExplanationDialog(() => state.plan);
  buildTools(
    {
      markdown: async () => (state.isOriginal ? page.markdown : undefined) ?? (await finish()).markdown,
      profileFiles: () => listProfileFiles(state.plan.profile),
      finish: async () => state.isOriginal || finish(),
    },
    announce,
  );
  followLinksWithinPage();
  takeAnswers(
    (values) => edit(addChanges(page, state.edits, values)),
    (values) => {
      const result = replan(page, addChanges(page, state.valid, values));
      return result.ok ? result.plan : undefined;
    },
  );
  openLink(true);
  window.addEventListener('hashchange', () => openLink());
  // A table has its final width only after its section is expanded. Use capture, because `toggle` does not bubble.
  document.addEventListener('toggle', makeScrollersFocusable, { capture: true });
}

/** The text of the problems and the recommendation in the summary, to announce to a screen reader. */
const readStatements = (): string =>
  Array.from(document.querySelectorAll('.statement'), ({ textContent }) => textContent).join(' ');

if (typeof document === 'undefined') serveCompletions();
else start();
