import { configure, findKeyTable, resolveName, statedInbox } from '../model/index.ts';
import { applies, inputAt, type Profile, type QuantityInput, type ResolvedInput } from '../model/inputs.ts';
import type { Fault } from '../profile/index.ts';
import { inputText, sentenceCase } from '../report/template.ts';
import { parseQuantity, printExact } from '../units/index.ts';
import { element } from './element.ts';

/** An input with a slider, and the values that the slider stops at, in the base unit of the input. */
export interface MainInput {
  readonly path: string;
  readonly stops: readonly number[];
  /** The value that formulas read in place of the input, if the plan can supersede it. `table` is the selected design's. */
  readonly usedAs?: string;
}

const minute = 60;
const hour = 60 * minute;
const day = 24 * hour;
const days = [1, 2, 3, 4, 5, 6, 7, 10, 14, 21, 30, 45, 60, 90].map((count) => count * day);
const hours = [1, 2, 3, 4, 6, 8, 12, 18].map((count) => count * hour);
const minutes = [1, 2, 3, 5, 10, 15, 20, 30, 45].map((count) => count * minute);
const seconds = [0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 3, 5, 10, 15, 20, 30, 45];

/** From one power of ten up to another, in steps that look even on a logarithmic scale. */
function decades(from: number, to: number): number[] {
  const stops = Array.from({ length: to - from }, (_, index) => from + index).flatMap((exponent) =>
    [1, 1.5, 2, 3, 4, 5, 7].map((first) => Number(`${first}e${exponent}`)),
  );
  return [...stops, Number(`1e${to}`)];
}

const whole = (stops: readonly number[]): number[] => stops.filter(Number.isInteger);
const shares = Array.from({ length: 21 }, (_, index) => index / 20);
/** Rare things: nothing, then 0.001% to 10%. */
const rates = [0, ...decades(-5, -1)];
const perDay = [0, ...whole(decades(0, 3))];

/** The inputs that a review asks about first, in groups; each shows only where it applies. */
export const mainInputs: readonly { readonly title: string; readonly inputs: readonly MainInput[] }[] = [
  {
    title: 'Workload',
    inputs: [
      { path: 'workload.throughput', stops: whole(decades(0, 6)) },
      { path: 'workload.peakFactor', stops: [1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 15, 20] },
      { path: 'workload.handlers', stops: [1, 2, 3, 4, 5, 6, 8, 10, 15, 20] },
    ],
  },
  {
    title: 'Window and store',
    inputs: [
      { path: 'inbox.window', usedAs: 'window.requested', stops: [...minutes, ...hours, ...days] },
      {
        path: 'inbox.rowSize',
        usedAs: 'table.bytesPerRow',
        stops: [32, 48, 64, 80, 100, 120, 150, 200, 250, 300, 400, 500, 750, 1000, 2000],
      },
      { path: 'horizons.replay', stops: [...hours, ...days] },
      { path: 'horizons.outage', stops: [...minutes, ...hours, ...days.slice(0, 7)] },
    ],
  },
  {
    title: 'Consumer side',
    inputs: [
      { path: 'source.partitions', stops: [1, 2, 3, 4, 6, 8, 12, 16, 24, 32, 48, 64, 96, 128, 192, 256, 512, 1024] },
      { path: 'effect.transactionTime', stops: [0.001, 0.002, 0.005, ...seconds.slice(0, 7)] },
      { path: 'inbox.messagesPerTransaction', stops: whole(decades(0, 3)) },
      { path: 'consumer.commitInterval', usedAs: 'commit.interval', stops: [...seconds, ...minutes.slice(0, 4)] },
      { path: 'consumer.commitEvery', usedAs: 'commit.count', stops: whole(decades(0, 5)) },
      { path: 'consumer.rebalanceRate', stops: perDay },
      { path: 'consumer.movedShare', stops: shares },
      { path: 'consumer.gracefulShare', stops: shares },
      { path: 'consumer.crashRate', stops: perDay },
      { path: 'consumer.unacked', stops: [0, ...whole(decades(0, 4))] },
      { path: 'consumer.drainRate', stops: whole(decades(1, 6)) },
    ],
  },
  {
    title: 'Producer side',
    inputs: [
      { path: 'producer.retryRate', stops: rates },
      { path: 'producer.upstreamRetryRate', stops: rates },
      { path: 'producer.upstreamHorizon', stops: [...seconds.slice(10), ...minutes, ...hours, ...days.slice(0, 7)] },
    ],
  },
];

/** The choices that decide between designs. */
export const mainChoices: readonly string[] = [
  'design',
  'source.kind',
  'producer.idempotent',
  'effect.kind',
  'effect.harm',
  'effect.transactional',
  'inbox.retention.kind',
];

/** The stops of a slider with one value that must be among them, in order. */
export function stopsWith(stops: readonly number[], value: number | undefined): number[] {
  const all = value === undefined ? stops : [...stops, value];
  return [...new Set(all)].toSorted((a, b) => a - b);
}

/** Where on the slider a value stands: at the stop nearest to it on a logarithmic scale. */
export function stopNearest(stops: readonly number[], value: number): number {
  const distances = stops.map((stop) => Math.abs(Math.log(stop + tiny) - Math.log(value + tiny)));
  return distances.indexOf(Math.min(...distances));
}

/** Keeps the logarithm of zero finite; below every stop but zero. */
const tiny = 1e-9;

/**
 * The input with the value that the plan uses, or undefined if it uses none. For display only: in the profile, a computed
 * value would override its model and change the fingerprint of links.
 */
export function effectiveInput(profile: Profile, { path, usedAs }: MainInput): ResolvedInput | undefined {
  const input = profile.inputs.get(path);
  // A commit interval of 0 is in effect, although it turns the timer off.
  if (input === undefined || usedAs === undefined || input.value === 0) return input;
  const { evaluation, choice } = configure(profile);
  const { read } = evaluation;
  const table = findKeyTable(choice.selected) ?? statedInbox;
  const used = read(resolveName(table, usedAs));
  if (used === input.value) return input;
  if (!Number.isFinite(used)) return undefined;
  const value = used < 100 ? Number(used.toPrecision(3)) : Math.round(used);
  return { path, value, written: inputText({ path, value }), origin: input.origin };
}

/** One control of the form. */
export interface InputControl {
  readonly path: string;
  readonly element: HTMLElement;
  /** Shows what counts now: the text of a change, or else what the plan uses. */
  readonly show: (profile: Profile, change: string | undefined) => void;
  /** Says what is wrong with what was given here; nothing when nothing is. */
  readonly refuse: (faults: readonly Fault[]) => void;
}

export type OnChange = (path: string, text: string) => void;

/** A number as a text field, which reads what the command line reads, and a slider. */
export function quantityControl(main: MainInput, declaration: QuantityInput, onChange: OnChange): InputControl {
  const { path, stops: usual } = main;
  const id = `input-${path}`;
  const { unit } = declaration;
  let stops = [...usual];
  const text = element('input', { id, type: 'text', autocomplete: 'off', spellcheck: 'false', class: 'text' });
  const slider = element('input', { type: 'range', min: '0', step: '1', 'aria-label': declaration.label });
  const fault = faultOf(id, text);
  const label = element('label', { for: id, title: declaration.note }, sentenceCase(declaration.label));

  const place = (value: number | undefined): void => {
    stops = stopsWith(usual, value);
    slider.max = String(stops.length - 1);
    slider.value = String(stopNearest(stops, value ?? 0));
    slider.setAttribute('aria-valuetext', text.value || text.placeholder);
  };
  const wrapper = element('div', { class: 'field' }, label, text, slider, fault.element);

  text.addEventListener('change', () => onChange(path, text.value.trim()));
  slider.addEventListener('input', () => {
    const value = stops[Number(slider.value)];
    if (value === undefined) return;
    text.value = printExact(value, unit);
    slider.setAttribute('aria-valuetext', text.value);
    onChange(path, text.value);
  });
  return {
    path,
    element: wrapper,
    show: (profile, change) => {
      const input = effectiveInput(profile, main);
      text.placeholder = input === undefined ? 'not used' : '';
      wrapper.hidden = change === undefined && (!profile.inputs.has(path) || !applies(profile, path));
      wrapper.classList.toggle('changed', change !== undefined);
      const printed = input === undefined ? '' : (rangeText(input.written, input.range) ?? inputText(input));
      text.value = change ?? printed;
      const parsed = parseQuantity(text.value, unit);
      // While the slider moves, its stops must not: the value is one of them already.
      if (parsed.ok && stops[Number(slider.value)] === parsed.value) slider.setAttribute('aria-valuetext', text.value);
      else place(parsed.ok ? parsed.value : typeof input?.value === 'number' ? input.value : undefined);
    },
    refuse: fault.refuse,
  };
}

const rangeText = (written: string, range: unknown): string | undefined => (range === undefined ? undefined : written);

/** One of a few words, or yes or no. */
export function choiceControl(path: string, words: readonly string[], label: string, onChange: OnChange): InputControl {
  const id = `input-${path}`;
  const options = words.map((word) => element('option', { value: word }, word));
  const select = element('select', { id }, ...options);
  const fault = faultOf(id, select);
  select.addEventListener('change', () => onChange(path, select.value));
  const note = inputAt(path)?.note ?? '';
  const wrapper = element(
    'div',
    { class: 'field choice' },
    element('label', { for: id, title: note }, sentenceCase(label)),
    select,
    fault.element,
  );
  return {
    path,
    element: wrapper,
    show: (profile, change) => {
      const input = profile.inputs.get(path);
      wrapper.hidden = change === undefined && (input === undefined || !applies(profile, path));
      wrapper.classList.toggle('changed', change !== undefined);
      const word = change ?? (input === undefined ? '' : inputText(input));
      select.value = { true: 'yes', false: 'no' }[word] ?? word;
    },
    refuse: fault.refuse,
  };
}

/** The place under a control where its faults are told. */
function faultOf(id: string, control: HTMLElement) {
  const message = element('p', { id: `${id}-fault`, class: 'fault', hidden: '' });
  return {
    element: message,
    refuse: (faults: readonly Fault[]): void => {
      message.hidden = faults.length === 0;
      message.textContent = faults.map(faultText).join(' ');
      if (faults.length === 0) {
        control.removeAttribute('aria-invalid');
        control.removeAttribute('aria-describedby');
      } else {
        control.setAttribute('aria-invalid', 'true');
        control.setAttribute('aria-describedby', message.id);
      }
    },
  };
}

/** A fault in one sentence or two. */
export function faultText({ message, expected, suggestion }: Fault): string {
  const hopes = expected === undefined ? '' : ` Expected ${expected}.`;
  const meant = suggestion === undefined ? '' : ` Did you mean ${suggestion}?`;
  return `${sentenceCase(message)}.${hopes}${meant}`;
}
