import { byId } from './element.ts';
import { goTo } from './navigation.ts';
import type { Changes } from './replan.ts';

/**
 * Lets the buttons and forms in the plan's "Decide" section set inputs. They are re-rendered with every new plan, so
 * the listeners are attached to the document.
 */
export function takeAnswers(change: (values: Changes) => void): void {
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
    if (!(form instanceof HTMLFormElement) || form.dataset['input'] === undefined) return;
    event.preventDefault();
    answer(new Map([[form.dataset['input'], form.querySelector('input')?.value.trim() ?? '']]));
  });
}
