import { byId, element } from './element.ts';
import type { Download } from '../report/plan/profile-files.ts';

/**
 * The content for the copy and download buttons. Each function is called on a click, so it reflects the current plan.
 */
export interface Exports {
  readonly markdown: () => Promise<string>;
  readonly profileFiles: () => readonly Download[];
  /** Resolves when the page has no result that is still being calculated. */
  readonly finish: () => Promise<unknown>;
}

/** Posts a status message for screen readers. */
type Announce = (words: string) => void;

/** Adds the toolbar at the top of the HTML report, and the copy button above the generated code (`#script`). */
export function buildTools({ markdown, profileFiles, finish }: Exports, announce: Announce): void {
  const place = byId('tools');
  place.append(
    buildCopyButton('Markdown', markdown, announce),
    buildButton('Download profile', () => {
      profileFiles().forEach(download);
      const command = byId('download-command');
      command.hidden = false;
      announce(command.textContent);
    }),
    buildCopyButton('link', () => window.location.href, announce),
    buildButton('Print', (button) => void waitFor(finish(), button).then(() => window.print())),
    buildThemeChoice(),
  );
  place.hidden = false;
  byId('script-tools').append(buildCopyButton('script', () => byId('script').textContent, announce));
}

function buildButton(label: string, act: (button: HTMLButtonElement) => void): HTMLButtonElement {
  const button = element('button', { type: 'button' }, label);
  button.addEventListener('click', () => act(button));
  return button;
}

/** Shows on a button that its result is on its way. */
async function waitFor<Result>(result: Result | Promise<Result>, button: HTMLButtonElement): Promise<Result> {
  button.setAttribute('aria-busy', 'true');
  try {
    return await result;
  } finally {
    button.removeAttribute('aria-busy');
  }
}

function download({ name, text }: Download): void {
  const href = `data:application/yaml;charset=utf-8,${encodeURIComponent(text)}`;
  element('a', { href, download: name }).click();
}

function buildCopyButton(what: string, read: () => string | Promise<string>, announce: Announce): HTMLElement {
  const label = `Copy ${what}`;
  const field = element('textarea', { readonly: '', rows: '2', 'aria-label': `The ${what} to copy`, hidden: '' });
  const copy = async (): Promise<void> => {
    const text = waitFor(read(), button);
    try {
      // A browser allows writing only shortly after the click, so the clipboard gets the promise of the text.
      await navigator.clipboard.write([new ClipboardItem({ 'text/plain': text })]);
      announce(`Copied the ${what}.`);
      // The shorter label must not move the other buttons.
      button.style.minWidth = `${button.getBoundingClientRect().width}px`;
      button.textContent = 'Copied';
      setTimeout(() => (button.textContent = label), 2000);
    } catch {
      // If the browser denies clipboard access, show the text in a field so that the user can copy it.
      field.value = await text;
      field.hidden = false;
      field.select();
      announce(`Copy the ${what} from the field.`);
    }
  };
  const button = buildButton(label, () => void copy());
  return element('span', { class: 'tool' }, button, field);
}

function buildThemeChoice(): HTMLElement {
  const options = ['auto', 'light', 'dark'].map((theme) => element('option', { value: theme }, theme));
  const select = element('select', { id: 'theme' }, ...options);
  select.addEventListener('change', () => {
    if (select.value === 'auto') document.documentElement.removeAttribute('data-theme');
    else document.documentElement.setAttribute('data-theme', select.value);
  });
  return element('span', { class: 'tool' }, element('label', { for: 'theme' }, 'Theme'), select);
}
