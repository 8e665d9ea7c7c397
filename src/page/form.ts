import { applies, inputAt, inputPaths } from '../model/inputs.ts';
import { plainText } from '../report/content.ts';
import { omitUndefined } from '../report/template.ts';
import { listCoreInputs } from './core-inputs.ts';
import { element } from './element.ts';
import { buildField, buildSelector, type Field, type OnChange } from './field.ts';
import { mainInputs } from './main-inputs.ts';
import { goTo, unfold } from './navigation.ts';
import { presetSources } from '../profile/embedded-presets.ts';
import type { PageState } from './state.ts';

/** The callbacks for the user's actions in the form. */
export interface FormActions {
  readonly change: OnChange;
  /** Undoes the change to one input, or all changes if `path` is omitted. */
  readonly undo: (path?: string) => void;
  /** Discards all changes and loads a preset, or the page's own profile if `preset` is undefined. */
  readonly choosePreset: (preset: string | undefined) => void;
}

/** Updates the form. The errors of a change are shown below its field. */
export type ShowForm = (state: PageState) => void;

/**
 * A field, and its container in a collapsed group. The field is in `home` unless it is shown at the top of the form.
 */
interface PlacedField extends Field {
  readonly home: HTMLElement;
}

/**
 * Builds the form. The core inputs, which matter most for the current design, are at the top, and the others are in
 * collapsed groups. Clicking a link with `data-field` reveals and focuses the field that it names.
 */
export function buildForm(container: HTMLElement, { change, undo, choosePreset }: FormActions): ShowForm {
  const presets = buildSelector(
    new Map(presetSources.presetNames().map((name) => [name, name])),
    'the inputs of this page',
    (name) => choosePreset(name === '' ? undefined : name),
  );
  presets.input.id = 'preset';
  const fields = new Map<string, PlacedField>();
  /**
   * The path of the field that is being edited. An edit can change the design, and with it the core inputs, but this
   * field must not move away from the pointer.
   */
  let editedPath: string | undefined;
  const addField = (path: string, stops?: readonly number[]): HTMLElement => {
    const field = buildField(path, stops, (...edit) => {
      editedPath = path;
      change(...edit);
      editedPath = undefined;
    });
    const home = element('div', {}, field.element);
    fields.set(path, { ...field, home });
    return home;
  };
  const core = element('div', { class: 'core' });
  const groups = mainInputs.map(({ title, inputs }) =>
    buildGroup(title, ...inputs.map(({ path, stops }) => addField(path, stops))),
  );
  const mainPaths = new Set(fields.keys());
  const otherFields = element('div', {});
  const changeList = element('ul', { class: 'changes' });
  const undoAll = element('button', { type: 'button' }, 'Undo all changes');
  undoAll.addEventListener('click', () => undo());
  const changesGroup = element('fieldset', {}, element('legend', {}, 'Changes'), changeList, undoAll);

  // In a one-column layout, the form would push the results down. A saved report is opened for its results, so there
  // the form starts collapsed.
  const isCollapsed = container.dataset['saved'] === 'true' && getComputedStyle(container).position !== 'sticky';
  container.append(
    element(
      'details',
      { class: 'panel', ...(!isCollapsed && { open: '' }) },
      element('summary', {}, element('h2', {}, 'Inputs')),
      core,
      ...groups,
      buildGroup('Other inputs', otherFields, buildAnyInput(change)),
      buildGroup(
        'Start from an example',
        element(
          'div',
          { class: 'field choice' },
          element('label', { for: 'preset' }, 'Preset'),
          presets.input,
          element('p', { class: 'hint' }, 'Replaces all inputs. Back in your browser restores them.'),
        ),
      ),
      changesGroup,
    ),
  );
  container.hidden = false;

  const linkedPaths = new Set<string>();
  let lastState: PageState | undefined;
  const show: ShowForm = (state) => {
    lastState = state;
    const { plan, answer, texts, faults } = state;
    const { preset, changes } = state.edits;
    presets.show(preset ?? '');
    const corePaths: readonly (string | undefined)[] = listCoreInputs(answer);
    while (core.children.length < corePaths.length) core.append(element('div', {}));
    const mentionedPaths = [...plan.missing, ...plan.decisions, ...plan.unused].map(({ input }) => input);
    const assumptions = new Map(
      answer.assumptions.flatMap(({ inputs, text }) => inputs.map((path) => [path, plainText(text)])),
    );
    const requiredPaths = new Set([
      ...omitUndefined(corePaths),
      ...mentionedPaths,
      ...assumptions.keys(),
      ...changes.keys(),
      ...linkedPaths,
    ]);
    for (const path of requiredPaths)
      if (!fields.has(path) && inputAt(path) !== undefined) otherFields.append(addField(path));
    for (const [path, field] of fields) {
      const parent = core.children[corePaths.indexOf(path)] ?? field.home;
      if (path !== editedPath && field.element.parentElement !== parent) parent.append(field.element);
      field.element.hidden = !requiredPaths.has(path) && !(mainPaths.has(path) && applies(plan.profile, path));
      field.element.classList.toggle('changed', changes.has(path));
      field.show(plan, texts.get(path), assumptions.get(path));
      const fieldErrors = faults.get(path) ?? [];
      field.showFaults(fieldErrors);
      if (fieldErrors.length > 0) unfold(field.element);
    }
    for (const group of groups) group.hidden = group.querySelector('.field:not([hidden])') === null;
    changesGroup.hidden = changes.size === 0;
    changeList.replaceChildren(...[...changes].map(([path, text]) => buildChange(path, text, undo)));
  };

  document.addEventListener('click', (event) => {
    const path = event.target instanceof Element ? event.target.closest('a')?.dataset['field'] : undefined;
    if (path === undefined || lastState === undefined) return;
    event.preventDefault();
    linkedPaths.add(path);
    show(lastState);
    goTo(`input-${path}`);
  });
  return show;
}

const buildGroup = (title: string, ...children: readonly Node[]): HTMLElement =>
  element('details', { class: 'group' }, element('summary', {}, title), ...children);

function buildChange(path: string, text: string, undo: (path: string) => void): HTMLLIElement {
  const button = element('button', { type: 'button', 'aria-label': `Undo ${path}` }, '×');
  button.addEventListener('click', () => undo(path));
  return element('li', {}, element('code', {}, text === '' ? `${path} removed` : `${path}=${text}`), button);
}

/** Builds a key and value form that sets any input, as `--set` does. */
function buildAnyInput(onChange: OnChange): HTMLElement {
  const path = element('input', {
    id: 'other-path',
    type: 'text',
    list: 'paths',
    autocomplete: 'off',
    spellcheck: 'false',
  });
  const text = element('input', { id: 'other-text', type: 'text', autocomplete: 'off', spellcheck: 'false' });
  const form = element(
    'form',
    { class: 'any-input' },
    element('label', { for: 'other-path' }, 'Key'),
    path,
    element('label', { for: 'other-text' }, 'Value'),
    text,
    element('button', { type: 'submit' }, 'Set'),
    element('datalist', { id: 'paths' }, ...inputPaths.map((knownPath) => element('option', { value: knownPath }))),
  );
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    if (path.value.trim() !== '') onChange(path.value.trim(), text.value.trim());
  });
  return element('fieldset', {}, element('legend', {}, 'Any key of a profile'), form);
}
