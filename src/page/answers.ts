import type { Plan } from '../model/index.ts';
import { labelOwnAnswer } from '../report/html/offer.ts';
import { byId } from './element.ts';
import { goTo } from './navigation.ts';
import { completeAnswer } from './own-answer.ts';
import type { Changes } from './edits.ts';

/**
 * Lets the buttons and forms in the plan's "Decide" section set inputs. They are re-rendered with every new plan, so
 * the listeners are attached to the document.
 */
export function takeAnswers(
  change: (values: Changes) => void,
  tryChanges: (values: Changes) => Plan | undefined,
): void {
  const answer = (values: Changes): void => {
    change(values);
    // A new plan removes the focused control, so focus moves to the result, or else to what prevents one.
    goTo(byId('kept').hidden ? 'answer' : (document.querySelector('[aria-invalid]')?.id ?? 'main'));
  };
  document.addEventListener('click', ({ target }) => {
    if (!(target instanceof HTMLElement) || target.dataset['set'] === undefined) return;
    answer(new Map(new URLSearchParams(target.dataset['set'])));
  });
  const readOwnAnswer = (form: HTMLFormElement): Changes => {
    const suggested = new Map(new URLSearchParams(form.dataset['suggested']));
    return completeAnswer(suggested, form.querySelector('input')?.value.trim() ?? '', tryChanges);
  };
  document.addEventListener('input', ({ target }) => {
    const form = target instanceof HTMLInputElement ? target.form : undefined;
    if (isOwnAnswer(form))
      form.querySelector('button')?.replaceChildren(labelOwnAnswer(Object.fromEntries(readOwnAnswer(form))));
  });
  document.addEventListener('submit', (event) => {
    if (!isOwnAnswer(event.target)) return;
    event.preventDefault();
    answer(readOwnAnswer(event.target));
  });
}

const isOwnAnswer = (form: unknown): form is HTMLFormElement =>
  form instanceof HTMLFormElement && form.dataset['suggested'] !== undefined;
