/** Opens every folded section around an element. */
export function unfold(goal: Element | null): void {
  const section = goal?.closest('details');
  if (!section) return;
  section.open = true;
  unfold(section.parentElement);
}

/** Unfolds the part of the page or the field with this id, such as `findings`, and moves there. */
export function goTo(id: string): void {
  const goal = document.getElementById(id);
  if (goal === null) return;
  unfold(goal);
  const focused = goal.hasAttribute('tabindex') ? goal : (goal.querySelector<HTMLElement>('summary, h2, h3') ?? goal);
  if (!focused.matches('summary, input, select')) focused.tabIndex = -1;
  focused.focus({ preventScroll: true });
  const field = goal.closest('.field');
  // Next to the form, the answer should stay where it is.
  (field ?? goal).scrollIntoView({ block: field === null ? 'start' : 'nearest' });
}

/** Links to a part of the page go there without changing the address, which carries the inputs. */
export function followLinksWithinPage(): void {
  document.addEventListener('click', (event) => {
    const id = event.target instanceof Element ? event.target.closest('a[data-go]')?.getAttribute('data-go') : null;
    if (!id) return;
    event.preventDefault();
    goTo(id);
  });
}

/** What scrolls sideways and holds nothing to focus must take the focus itself, or no keyboard can scroll it. */
export function makeScrollersFocusable(): void {
  // Measuring a folded table would lay it out.
  for (const scroller of document.querySelectorAll<HTMLElement>('.scroll:not(details:not([open]) *)')) {
    const scrolls = scroller.scrollWidth > scroller.clientWidth;
    if (scrolls && scroller.querySelector('button, a') === null) scroller.tabIndex = 0;
    else scroller.removeAttribute('tabindex');
  }
}
