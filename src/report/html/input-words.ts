import { listPriceFiles } from '../../generated/prices.ts';
import { allDesigns, modelledStores } from '../../model/index.ts';
import { inputAt, type Role, sentenceCase } from '../../model/inputs.ts';
import { labelSystem, listNames } from '../../systems/index.ts';
import { libraries } from '../../systems/libraries.ts';

/** The values of an input, each with the words for it. */
export type Options = ReadonlyMap<string, string>;

/** For inputs whose own label says too little outside their section of a profile. */
const labels: ReadonlyMap<string, string> = new Map([
  ['source.system', 'Source'],
  ['effect.system', 'Database or service'],
  ['cost.service', 'Cloud'],
  ['effect.kind', 'What the handler does'],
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
  const isAmbiguous = (name: string): boolean =>
    named.filter(([, other]) => shorten(other) === shorten(name)).length > 1;
  const options = named.map(([id, name]) => [id, isAmbiguous(name) ? name : shorten(name)] as const);
  return new Map(options.toSorted(([, one], [, other]) => one.localeCompare(other, 'en')));
}

/** The values of `design`, without the other names that it accepts for them. */
function listDesigns(): Options {
  const options = new Map<string, string>();
  // A family comes before its variants, so it gives the name.
  for (const { id, name, choices = [id] } of allDesigns) {
    for (const value of choices) {
      if (!options.has(value)) options.set(value, value.endsWith('-only') ? `${name} only` : name);
    }
  }
  return options;
}

/** What a selector offers for an input; undefined if the input is typed. */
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
        declaration.meanings ? Object.entries(declaration.meanings) : declaration.choices.map((word) => [word, word]),
      );
  }
}

/** The text of a flag's value in the words of the form. */
export function describeValue(path: string, text: string): string {
  const input = inputAt(path);
  if (input?.kind === 'switch') return text === 'true' ? 'yes' : text === 'false' ? 'no' : text;
  if (input?.kind === 'quantity') return text.replaceAll(/(?<=\d)(?=[a-z])|(?<=[a-z])(?=\d)/gi, ' ');
  if (text === 'unique-key') return 'unique key';
  return listOptions(path)?.get((input?.kind === 'choice' ? input.synonyms?.[text] : undefined) ?? text) ?? text;
}
