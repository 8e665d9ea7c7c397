import type { Plan } from '../model/index.ts';
import { byId } from './element.ts';
import { goTo } from './navigation.ts';
import { completeAnswer } from './own-answer.ts';
import type { Changes } from './replan.ts';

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
  document.addEventListener('submit', (event) => {
    const { target: form } = event;
    if (!(form instanceof HTMLFormElement) || form.dataset['suggested'] === undefined) return;
    event.preventDefault();
    const suggested = new Map(new URLSearchParams(form.dataset['suggested']));
    answer(completeAnswer(suggested, form.querySelector('input')?.value.trim() ?? '', tryChanges));
  });
}
