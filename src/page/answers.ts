import { goTo } from './navigation.ts';
import type { Changes } from './replan.ts';

/** Lets the controls under "Decide" set their inputs. Every plan replaces them, so the document listens in their place. */
export function takeAnswers(change: (values: Changes) => void): void {
  const answer = (control: Element, values: Changes): void => {
    change(values);
    // The control that had the focus is gone, unless its value was invalid.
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
