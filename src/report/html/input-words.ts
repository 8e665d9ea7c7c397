// The labels and drop-down options that the HTML form shows for profile inputs.
import { listPriceFiles } from '../../generated/prices.ts';
import { allDesigns, modelledStores } from '../../model/index.ts';
import { inputAt, lowerFirst, type Role, sentenceCase, findChoice, printChoice } from '../../model/inputs.ts';
import { labelSystem, listNames } from '../../systems/index.ts';
import { libraries } from '../../systems/libraries.ts';

/** Maps each value of an input to its label. */
export type Options = ReadonlyMap<string, string>;

/** For inputs whose own label says too little outside their section of a profile. */
const labels: ReadonlyMap<string, string> = new Map([
  ['source.system', 'Source'],
  ['effect.system', 'Database or service'],
  ['cost.service', 'Cloud'],
  ['effect.kind', 'What the handler does'],
  ['effect.then', 'What it does next'],
  ['effect.harm', 'Impact of a duplicate'],
  ['effect.transactional', 'Effect runs in a transaction'],
  ['inbox.window', 'Inbox window'],
  ['inbox.shortWindow.length', 'Resend window'],
  ['producer.retryRate', 'Producer retry rate'],
  ['producer.upstreamHorizon', 'Resend delay'],
  ['inbox.store', 'Dedup store'],
]);

export const labelInput = (path: string): string => labels.get(path) ?? sentenceCase(inputAt(path)?.label ?? path);

function listSystems(role: Role): Options {
  const named = [...listNames(role)].map(([id, system]) => [id, labelSystem(id, system)] as const);
  // A remark in brackets is kept only where it tells two systems apart.
  const shorten = (name: string): string => name.replace(/ \(.*\)$/, '');
  const shortNames = named.map(([, name]) => shorten(name));
  const isAmbiguous = (name: string): boolean =>
    shortNames.indexOf(shorten(name)) < shortNames.lastIndexOf(shorten(name));
  const options = named.map(([id, name]) => [id, isAmbiguous(name) ? name : shorten(name)] as const);
  return new Map(options.toSorted(([, one], [, other]) => one.localeCompare(other, 'en')));
}

/** The values of the input `design`, without their synonyms. */
function listDesigns(): Options {
  const options = new Map<string, string>();
  // Several designs can share a value. The base design precedes its variants, so its name becomes the label.
  for (const { id, name, choices = [id] } of allDesigns) {
    for (const value of choices) {
      if (!options.has(value)) options.set(value, value.endsWith('-only') ? `${name} only` : name);
    }
  }
  return options;
}

/** The drop-down options of an input. Undefined if the input has a text field. */
export function listOptions(path: string): Options | undefined {
  const declaration = inputAt(path);
  switch (path) {
    case 'source.system':
      return listSystems('source');
    case 'effect.system':
      return listSystems('effect');
    case 'producer.system':
      return listSystems('producer');
    case 'inbox.store':
      return new Map(modelledStores.map(({ id, name }) => [id, name]));
    case 'cost.service':
      return new Map(listPriceFiles().map(({ provider = '' }) => [provider, provider.toUpperCase()]));
    case 'library':
      return new Map(libraries.map(({ id, name }) => [id, name]));
    case 'design':
      return listDesigns();
    default:
      if (declaration?.kind === 'switch') return new Map(['yes', 'no'].map((word) => [word, word]));
      if (declaration?.kind !== 'choice') return undefined;
      return new Map(
        declaration.meanings
          ? Object.entries(declaration.meanings).map(([value, meaning]) => [printChoice(path, value), meaning])
          : declaration.choices.map((word) => [word, word]),
      );
  }
}

/** Converts a value from its command-line spelling to the one in the HTML form: `7d` to `7 d`, `true` to `yes`. */
export function describeValue(path: string, text: string): string {
  const input = inputAt(path);
  if (input?.kind === 'switch') return text === 'true' ? 'yes' : text === 'false' ? 'no' : text;
  if (input?.kind === 'quantity') return text.replaceAll(/(?<=\d)(?=[a-z])|(?<=[a-z])(?=\d)/gi, ' ');
  if (text === 'unique-key') return 'unique key';
  return (
    listOptions(path)?.get(printChoice(path, (input?.kind === 'choice' && findChoice(text, input)) || text)) ?? text
  );
}

/** A duration as part of a sentence: "an inbox window of 7 d", "no resend delay". */
export function describeDuration(path: string, text: string): string {
  const label = lowerFirst(labelInput(path));
  if (text === 'none') return `no ${label}`;
  return `${/^[aeiou]/i.test(label) ? 'an' : 'a'} ${label} of ${describeValue(path, text)}`;
}
