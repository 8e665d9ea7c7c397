import { applies, inputAt, inputPaths } from '../model/inputs.ts';
import type { Fault } from '../profile/index.ts';
import type { FullAnswer } from '../report/answer/index.ts';
import { plainText } from '../report/content.ts';
import { element } from './element.ts';
import { buildField, buildSelector, type Field, type OnChange } from './field.ts';
import { mainInputs } from './main-inputs.ts';
import { presetSources } from './presets.ts';
import type { Edits } from './replan.ts';

/** What the reader can do in the form. */
export interface FormActions {
  readonly change: OnChange;
  /** Takes back the change of one input, or all edits. */
  readonly undo: (path?: string) => void;
  /** Starts again from a preset, or from the page's own profile. */
  readonly choosePreset: (preset: string | undefined) => void;
}

/** Shows the last valid plan with the edits. Each fault goes under its field, and those without a field are returned. */
export type ShowForm = (
  result: Pick<FullAnswer, 'plan' | 'assumptions'>,
  edits: Edits,
  faults: readonly Fault[],
) => readonly Fault[];

/** Builds the form. Whatever comes and goes while a slider moves is below the sliders, so that none of them jumps. */
export function buildForm(place: HTMLElement, { change, undo, choosePreset }: FormActions): ShowForm {
  const presets = buildSelector(
    new Map(presetSources.presetNames().map((name) => [name, name])),
    'the inputs of this report',
    (name) => choosePreset(name === '' ? undefined : name),
  );
  presets.input.id = 'preset';
  const groups = mainInputs.map(({ title, inputs }) => {
    const fields = inputs.map(({ path, stops }) => buildField(path, stops, change));
    return { fields, element: buildGroup(title, ...fields.map((field) => field.element)) };
  });
  const main = groups.flatMap(({ fields }) => fields);
  const more = new Map<string, Field>();
  const moreGroup = buildGroup('More inputs');
  const changed = element('ul', { class: 'changes' });
  const undoAll = element('button', { type: 'button' }, 'Undo all changes');
  undoAll.addEventListener('click', () => undo());
  const changesGroup = buildGroup('Changes', changed, undoAll);

  place.append(
    element(
      'details',
      // Above the plan, an open form would push it off the screen.
      { class: 'panel', ...(window.matchMedia('(min-width: 66rem)').matches ? { open: '' } : {}) },
      element('summary', {}, element('h2', {}, 'Inputs')),
      element('div', { class: 'field choice' }, element('label', { for: 'preset' }, 'Preset'), presets.input),
      ...groups.map((group) => group.element),
      moreGroup,
      buildAnyInput(change),
      changesGroup,
    ),
  );
  place.hidden = false;

  return ({ plan, assumptions }, { preset, changes }, faults) => {
    presets.show(preset ?? '');
    const named = [...plan.missing, ...plan.decisions, ...plan.unused].map(({ input }) => input);
    const assumed = new Map(assumptions.flatMap(({ inputs, text }) => inputs.map((path) => [path, plainText(text)])));
    const wanted = new Set(
      [...named, ...assumed.keys(), ...changes.keys()].filter((path) => inputAt(path) !== undefined),
    );
    for (const path of wanted) {
      if (more.has(path) || main.some((field) => field.path === path)) continue;
      const field = buildField(path, undefined, change);
      more.set(path, field);
      moreGroup.append(field.element);
    }
    moreGroup.hidden = ![...more.keys()].some((path) => wanted.has(path));
    const fields = [...main, ...more.values()];
    for (const field of fields) {
      const { path } = field;
      field.element.hidden = !wanted.has(path) && (more.has(path) || !applies(plan.profile, path));
      field.show(plan, changes.get(path), assumed.get(path));
      field.showFaults(faults.filter((fault) => fault.path === path));
    }
    changesGroup.hidden = changes.size === 0;
    changed.replaceChildren(...[...changes].map(([path, text]) => buildChange(path, text, undo)));
    return faults.filter(({ path }) => !fields.some((field) => field.path === path && field.element.checkVisibility()));
  };
}

const buildGroup = (title: string, ...children: readonly Node[]): HTMLElement =>
  element('fieldset', {}, element('legend', {}, title), ...children);

function buildChange(path: string, text: string, undo: (path: string) => void): HTMLLIElement {
  const button = element('button', { type: 'button', 'aria-label': `Undo ${path}` }, '×');
  button.addEventListener('click', () => undo(path));
  return element('li', {}, element('code', {}, text === '' ? `${path} removed` : `${path}=${text}`), button);
}

/** Every other input, as `--set` takes it. */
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
    element('datalist', { id: 'paths' }, ...inputPaths.map((known) => element('option', { value: known }))),
  );
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    if (path.value.trim() !== '') onChange(path.value.trim(), text.value.trim());
  });
  return buildGroup('Any input', element('p', { class: 'note' }, 'Set any profile key, as with --set.'), form);
}
