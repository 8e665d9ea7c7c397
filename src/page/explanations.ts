import { adviseInterval, type Plan, planAdvised } from '../model/index.ts';
import { qualifyTitle } from '../report/answer/after-fix.ts';
import { explanation } from '../report/html/explanation.ts';
import { byId, element } from './element.ts';

/**
 * Replans with the advised changes: the fixes for findings, and the recommended partition interval. Each changed input
 * gets a pseudo-flag as its origin, so that explanations show it as set by "the fix" or "the recommendation".
 */
function applyAdvice(stated: Plan): Plan {
  const plan = planAdvised(stated);
  const inputs = new Map(plan.profile.inputs);
  const changes = [
    ...(stated.corrected?.changes ?? []).map(({ input }) => [input, 'the fix'] as const),
    ...Object.keys(adviseInterval(stated)?.values ?? {}).map((input) => [input, 'the recommendation'] as const),
  ];
  for (const [path, flag] of changes) {
    const input = inputs.get(path);
    if (input !== undefined) inputs.set(path, { ...input, origin: { kind: 'flag', flag } });
  }
  return { ...plan, profile: { ...plan.profile, inputs } };
}

/** Installs the dialog that explains a metric or an input when the user clicks it. `plan` returns the current plan. */
export function openExplanations(plan: () => Plan): void {
  const title = element('h2', { id: 'explanation-title', tabindex: '-1' });
  const body = element('div', { class: 'body' });
  const back = element('button', { type: 'button', class: 'quiet' }, '← Back');
  const close = element('button', { type: 'button', class: 'quiet close' }, 'Close');
  const dialog = element(
    'dialog',
    { id: 'explanation', 'aria-labelledby': title.id },
    element('div', { class: 'bar' }, back, close),
    title,
    body,
  );
  byId('main').after(dialog);
  // The ids that were opened, for the Back button. The last one is shown.
  const trail: string[] = [];
  // Whether the dialog was opened from a part of the page that shows the plan with the advised changes.
  let isFixed = false;

  const show = (): void => {
    const id = trail.at(-1);
    const explained = isFixed ? applyAdvice(plan()) : plan();
    const told = id === undefined ? undefined : explanation(explained, id);
    if (told === undefined) return;
    title.textContent = qualifyTitle(told.title, plan(), explained);
    body.innerHTML = told.body.text;
    back.hidden = trail.length < 2;
    if (!dialog.open) dialog.showModal();
    dialog.scrollTop = 0;
    title.focus();
  };

  document.addEventListener('click', ({ target }) => {
    const asked = target instanceof Element ? target.closest('[aria-haspopup="dialog"]') : null;
    // A button that shows a number has the id in `data-explain`. Any other button has the id as its text.
    const id = asked?.getAttribute('data-explain') ?? asked?.textContent;
    if (id === null || id === undefined) return;
    if (!dialog.open) isFixed = asked?.closest('[data-fixed]') !== null;
    trail.push(id);
    show();
  });
  back.addEventListener('click', () => {
    trail.pop();
    show();
  });
  close.addEventListener('click', () => dialog.close());
  dialog.addEventListener('click', ({ target }) => {
    // The dialog's children cover its whole area, so a click on the dialog element itself is a click on the backdrop.
    if (target === dialog) dialog.close();
  });
  dialog.addEventListener('close', () => trail.splice(0));
}
