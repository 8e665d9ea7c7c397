/** Unfolds the part of the page with this id, such as `findings`, and moves there. */
export function goTo(id: string): void {
  const goal = document.getElementById(id);
  if (goal === null) return;
  goal.closest('details')?.setAttribute('open', '');
  const focused = goal.hasAttribute('tabindex') ? goal : (goal.querySelector<HTMLElement>('summary, h2, h3') ?? goal);
  if (focused.tagName !== 'SUMMARY') focused.tabIndex = -1;
  focused.focus({ preventScroll: true });
  goal.scrollIntoView();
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
