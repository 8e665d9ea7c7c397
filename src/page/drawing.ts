// A text field commits its value when it loses focus, which is between the press and the release of a click elsewhere.
// A drawing at that moment would replace or move the control under the pointer, and the click would be lost.

/** Tells the controls of a region apart. A number keeps its `data-explain` when its text changes. */
const identify = (control: HTMLElement): string =>
  control.id || `${control.tagName} ${control.dataset['explain'] ?? control.textContent}`;

/** Runs `draw`, and returns the element that then stands for `control`. */
function followControl(control: Element | null, draw: () => void): HTMLElement | undefined {
  const regions: Element[] = [];
  for (let parent = control?.parentElement; parent; parent = parent.parentElement) regions.push(parent);
  draw();
  if (!(control instanceof HTMLElement)) return undefined;
  if (control.isConnected) return control;
  const candidates = regions.find(({ isConnected }) => isConnected)?.querySelectorAll<HTMLElement>(control.tagName);
  return Array.from(candidates ?? []).find((each) => identify(each) === identify(control));
}

/** Returns a function that runs a drawing of the page: at once, or during a click when the pointer is released. */
export function scheduleDrawings(): (draw: () => void) => void {
  let isPressed = false;
  let pending: (() => void) | undefined;
  const flush = (): void => {
    const draw = pending;
    pending = undefined;
    if (draw !== undefined) followControl(document.activeElement, draw)?.focus({ preventScroll: true });
  };
  // A touch moves the focus only after `pointerup`, between the mouse events that it then causes.
  document.addEventListener('mousedown', ({ target, button }) => {
    // A slider draws while it is dragged, and an open list keeps the release from the page.
    isPressed = button === 0 && target instanceof Element && target.closest('select, [type="range"]') === null;
  });
  for (const type of ['mouseup', 'dragend'])
    document.addEventListener(type, () => {
      isPressed = false;
      setTimeout(flush);
    });
  document.addEventListener(
    'click',
    ({ target }) => {
      // A button submits its form after the click, and only while both are in the page.
      if (pending === undefined || !(target instanceof Element) || target.closest('form button')) return;
      // The listeners of this click still run if its target is replaced, but a popover needs a button in the page.
      const current = followControl(target, flush);
      if (current !== target && target.hasAttribute('popovertarget')) current?.click();
    },
    { capture: true },
  );
  return (draw) => {
    pending = draw;
    if (!isPressed) flush();
  };
}
