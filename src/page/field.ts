import type { Plan } from '../model/index.ts';
import { inputAt, printChoice } from '../model/inputs.ts';
import type { Fault } from '../profile/index.ts';
import { type InputMark, showInput } from '../report/html/input-value.ts';
import { labelInput, listOptions, type Options } from '../report/html/input-words.ts';
import { parseQuantity, type Unit } from '../units/index.ts';
import { defineInput } from './core-inputs.ts';
import { element } from './element.ts';
import { describeFault } from './fault-words.ts';
import { groupOptions } from './option-groups.ts';
import { findNearestStop, listStops, type Stop } from './stops.ts';

/** The form field for one input of the profile. */
export interface Field {
  readonly path: string;
  readonly element: HTMLElement;
  /**
   * Updates the field. It shows `typed` if the user entered that text, and otherwise the value that the plan uses.
   * `assumption` is the summary's sentence about an assumed value, and becomes a tooltip.
   */
  readonly show: (plan: Plan, typed: string | undefined, assumption: string | undefined) => void;
  /** Shows validation errors below the field, or clears them. */
  readonly showFaults: (faults: readonly Fault[]) => void;
}

/** `isStep` marks one of the many values that a slider passes. */
export type OnChange = (path: string, text: string, isStep?: boolean) => void;

type Commit = (text: string, isStep?: boolean) => void;

/** The interactive elements of a field, and a function that updates them. */
interface Control {
  readonly input: HTMLInputElement | HTMLSelectElement;
  readonly slider?: HTMLInputElement;
  readonly show: (text: string, plan: Plan) => void;
}

/** The tooltip of each tag that a field can show next to its value. */
const markMeanings: Readonly<Record<InputMark, string>> = {
  chosen: 'The planner chose this value. Set it to review another.',
  assumed: 'The planner assumes this value. Set it if you know it.',
  estimated: 'The planner computes this value from other inputs.',
  default: 'This is the default of the planner, or of a system that you named.',
  unused: 'With the other inputs as they are, this one does not change the plan.',
  missing: 'The plan is incomplete without this value.',
};

/**
 * Builds a field with a drop-down list, or with a text box that accepts the same values as the command line. With
 * `stops`, the values that a slider can take, a numeric field also gets a slider.
 */
export function buildField(path: string, stops: readonly number[] | undefined, onChange: OnChange): Field {
  const id = `input-${path}`;
  const control = buildControl(path, stops, (...value) => onChange(path, ...value));
  const { input, slider } = control;
  input.id = id;
  const label = element('label', { for: id, title: path }, labelInput(path));
  const hint = element('p', { id: `${id}-hint`, class: 'hint' }, defineInput(path));
  const tag = element('span', { id: `${id}-mark` });
  const message = element('p', { id: `${id}-fault`, class: 'fault', hidden: '' });
  const kind = input instanceof HTMLSelectElement ? 'choice' : 'typed';
  const wrapper = element('div', { class: `field ${kind}` }, label, input, slider ?? '', tag, hint, message);
  return {
    path,
    element: wrapper,
    show: (plan, typed, assumption) => {
      const plannedInput = showInput(plan, path, assumption !== undefined);
      // An empty change removes the stated value, so the field shows the value that the planner uses instead.
      const { text, mark } = typed ? { text: printChoice(path, typed), mark: undefined } : plannedInput;
      // The class `open` dims a field whose value is empty or has a tag, such as "assumed".
      wrapper.classList.toggle('open', mark !== undefined || text === '');
      tag.className = `input-mark ${mark ?? ''}`;
      tag.textContent = mark ?? '';
      tag.title = mark === undefined ? '' : (assumption ?? markMeanings[mark]);
      control.show(text, plan);
    },
    showFaults: (faults) => {
      message.hidden = faults.length === 0;
      message.textContent = faults.map(describeFault).join(' ');
      input.setAttribute('aria-describedby', message.hidden ? `${hint.id} ${tag.id}` : message.id);
      if (message.hidden) input.removeAttribute('aria-invalid');
      else input.setAttribute('aria-invalid', 'true');
    },
  };
}

function buildControl(path: string, stops: readonly number[] | undefined, commit: Commit): Control {
  const options = listOptions(path);
  if (options !== undefined) return buildSelector(options, 'not set', commit, groupOptions(path, options));
  const input = element('input', { type: 'text', autocomplete: 'off', spellcheck: 'false', placeholder: 'not set' });
  input.addEventListener('change', () => commit(input.value.trim()));
  const show = (text: string): void => {
    // Assigning the same text would clear the selection in a field that the user has just tabbed into.
    if (input.value !== text) input.value = text;
  };
  const declaration = inputAt(path);
  if (stops === undefined || declaration?.kind !== 'quantity') return { input, show };
  const slider = buildSlider(labelInput(path), stops, declaration.unit, commit);
  return {
    input,
    slider: slider.input,
    show: (text, plan) => {
      show(text);
      slider.show(text, plan.profile.inputs.get(path)?.value);
    },
  };
}

const buildOptions = (options: Options): readonly HTMLElement[] =>
  [...options].map(([value, label]) => element('option', { value }, label));

/**
 * Builds a drop-down list whose first option has an empty value. If it is asked to show a value that is not among
 * `options`, it adds a temporary option for that value.
 */
export function buildSelector(
  options: Options,
  emptyLabel: string,
  commit: Commit,
  groups?: ReadonlyMap<string, Options>,
): { readonly input: HTMLSelectElement; readonly show: (text: string) => void } {
  const optionElements = groups
    ? [...groups].map(([label, members]) => element('optgroup', { label }, ...buildOptions(members)))
    : buildOptions(options);
  const input = element('select', {}, element('option', { value: '' }, emptyLabel), ...optionElements);
  const temporaryOption = element('option', {});
  input.addEventListener('change', () => commit(input.value));
  return {
    input,
    show: (text) => {
      temporaryOption.textContent = text;
      if (text === '' || options.has(text)) temporaryOption.remove();
      else input.append(temporaryOption);
      input.value = text;
    },
  };
}

function buildSlider(
  label: string,
  values: readonly number[],
  unit: Unit,
  commit: Commit,
): { readonly input: HTMLInputElement; readonly show: (text: string, plannedValue: unknown) => void } {
  const input = element('input', { type: 'range', min: '0', step: '1', 'aria-label': `${label}, slider` });
  let stops: readonly Stop[] = [];
  input.addEventListener('input', () => {
    const stop = stops[Number(input.value)];
    if (stop !== undefined) commit(stop.text, true);
  });
  return {
    input,
    show: (text, plannedValue) => {
      input.setAttribute('aria-valuetext', text || 'not set');
      // The slider is already at this value. Rebuilding its stops would shift them while the user drags it.
      if (stops[Number(input.value)]?.text === text) return;
      stops = listStops(values, unit, text);
      const parsed = parseQuantity(text, unit);
      input.max = String(stops.length - 1);
      input.value = String(
        findNearestStop(stops, parsed.ok ? parsed.value : typeof plannedValue === 'number' ? plannedValue : 0),
      );
    },
  };
}
