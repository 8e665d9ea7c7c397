import { runInMemory } from '../../cli/program.ts';
import type { Given } from '../given.ts';
import { type Dice, listServices } from './services.ts';

/** A random service is rarely tiny, huge, growing or priced, and those print the oddest numbers. */
export function makeExtreme(given: Given, dice: Dice): Given {
  const services = listServices(given);
  const perDay = Math.ceil(Number.parseFloat(given['workload.throughput'] ?? '') * 86_400);
  const rates = ['1/day', '2/day', '50/day', '6000/day', '20/min', '2000000/s'];
  return {
    ...given,
    'workload.throughput': dice.next() < 0.4 ? dice.pick(rates) : `${perDay}/day`,
    ...(services && dice.next() < 0.5 && { 'cost.service': dice.pick(services) }),
    ...(dice.next() < 0.15 && { 'workload.growth': '40%' }),
  };
}

export function nest(entries: readonly (readonly [path: string, text: string])[]): object {
  const heads = new Set(entries.map(([path]) => path.split('.')[0] ?? ''));
  return Object.fromEntries(
    [...heads].map((head) => {
      const below = entries.filter(([path]) => path.startsWith(`${head}.`));
      const leaf = entries.find(([path]) => path === head)?.[1];
      return [head, leaf ?? nest(below.map(([path, text]) => [path.slice(head.length + 1), text]))];
    }),
  );
}

/** A profile and an edit of it. */
export function writeProfiles(given: Given, dice: Dice): Readonly<Record<string, string>> {
  const edit = dice.pick<Given>([
    { 'inbox.window': '9d' },
    { 'workload.throughput': '3/day' },
    { 'inbox.key.length': '40B' },
    { 'workload.peakFactor': '3' },
    { 'producer.retryRate': '0.0105%' },
  ]);
  const write = (values: Given): string => JSON.stringify(nest(Object.entries(values)));
  return { 'a.yaml': write(given), 'b.yaml': write({ ...given, ...edit }) };
}

/** Code, formulas and the rows of unit prices are left out: they are exact, and `undefined` is valid in a handler. */
const readVisibleText = (html: string): string =>
  html
    .replaceAll(/<(script|style|pre|code)\b[^]*?<\/\1>/g, (element) => (element.includes('price.') ? '\0' : ' '))
    .replaceAll(/\0[^]*?<\/tr>/g, '')
    .replaceAll(/<\/?(?:span|a|b|strong|button|em|data|abbr)\b[^>]*>/g, '')
    .replaceAll(/<[^>]*>/g, '  ')
    .replaceAll('&lt;', '<');

const readComments = (script: string): string => script.match(/^\s*(?:--|\/\/|#).*$/gm)?.join('\n') ?? '';

const readers: Readonly<Record<string, (output: string) => string>> = {
  'plan a.yaml': String,
  'plan a.yaml --full': String,
  'plan a.yaml --format markdown': (markdown) => markdown.replaceAll('\\', ''),
  'plan a.yaml --format html': readVisibleText,
  'check a.yaml b.yaml --budget provision.dataBytes<=1kB': String,
  'diff a.yaml b.yaml': String,
  'sweep a.yaml --vary inbox.window=1h..30d --steps 4': String,
  'explain provision.dataBytes a.yaml': String,
  'explain duplicates.total a.yaml': String,
  'ddl a.yaml': readComments,
};

export const commandLines: readonly string[] = Object.keys(readers);

/** What a person reads in the output of one of `commandLines`; undefined if the command rejects the profile. */
export async function readOutput(line: string, cwd: string): Promise<string | undefined> {
  const { code, stdout } = await runInMemory(line.split(' '), { cwd });
  return code > 1 ? undefined : readers[line]?.(stdout);
}
