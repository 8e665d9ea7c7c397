/** Expands every `<details>` element that contains the given element. */
export function unfold(target: Element | null): void {
  const section = target?.closest('details');
  if (!section) return;
  section.open = true;
  unfold(section.parentElement);
}

/** Reveals the section or form field with this id, such as `findings`, focuses it and scrolls to it. */
export function goTo(id: string): void {
  const target = document.getElementById(id);
  if (target === null) return;
  unfold(target);
  const focusTarget = target.hasAttribute('tabindex')
    ? target
    : (target.querySelector<HTMLElement>('summary, h2, h3') ?? target);
  if (!focusTarget.matches('summary, input, select')) focusTarget.tabIndex = -1;
  focusTarget.focus({ preventScroll: true });
  const field = target.closest('.field');
  // Scroll as little as possible for a form field, so that the results next to the form stay in view.
  (field ?? target).scrollIntoView({ block: field === null ? 'start' : 'nearest' });
}

/** Handles links within the page without changing the URL, because its fragment stores the edited inputs. */
export function followLinksWithinPage(): void {
  document.addEventListener('click', (event) => {
    const id = event.target instanceof Element ? event.target.closest('a[data-go]')?.getAttribute('data-go') : null;
    if (!id) return;
    event.preventDefault();
    goTo(id);
  });
}

/** Lets keyboard users scroll wide content, by making its container focusable if it has no focusable child. */
export function makeScrollersFocusable(): void {
  // Skip collapsed sections, because measuring their tables would force the browser to lay them out.
  for (const scroller of document.querySelectorAll<HTMLElement>('.scroll:not(details:not([open]) *)')) {
    const scrolls = scroller.scrollWidth > scroller.clientWidth;
    if (scrolls && scroller.querySelector('button, a') === null) scroller.tabIndex = 0;
    else scroller.removeAttribute('tabindex');
  }
}
