import { goTo } from './navigation.ts';
import type { Changes } from './replan.ts';

/**
 * Lets the buttons and forms in the plan's "Decide" section set inputs. They are re-rendered with every new plan, so
 * the listeners are attached to the document.
 */
export function takeAnswers(change: (values: Changes) => void): void {
  const answer = (control: Element, values: Changes): void => {
    change(values);
    // A new plan removes the focused control, so focus moves to the result. After an invalid value the control remains,
    // and focus moves to the input's field.
    goTo(control.isConnected ? `input-${[...values.keys()].join()}` : 'answer');
  };
  document.addEventListener('click', ({ target }) => {
    if (!(target instanceof HTMLElement) || target.dataset['set'] === undefined) return;
    answer(target, new Map(new URLSearchParams(target.dataset['set'])));
  });
  document.addEventListener('submit', (event) => {
    const { target: form } = event;
    if (!(form instanceof HTMLFormElement) || form.dataset['input'] === undefined) return;
    event.preventDefault();
    answer(form, new Map([[form.dataset['input'], form.querySelector('input')?.value.trim() ?? '']]));
  });
}
