// Every setting that the samples of the readers give a value, with the edits that a pull request can make to its line.
import type { SettingValue } from '../../../src/systems/setting.ts';
import { caseNames, filesOfCase } from '../../tools/settings/read-files.ts';
import { readSettings } from '../../tools/settings/read-settings.ts';
import { cloudSpellings } from '../../tools/settings/spellings/cloud.ts';
import { kafkaSpellings } from '../../tools/settings/spellings/kafka.ts';
import { otherSpellings } from '../../tools/settings/spellings/others.ts';
import { springSpellings } from '../../tools/settings/spellings/spring.ts';
import { below, type Files } from './pull-request.ts';

export interface Repository {
  readonly name: string;
  readonly files: Files;
}

export const profile = 'services/orders.yaml';

export const read = (files: Files) =>
  readSettings(
    Object.entries(files)
      .filter(([name]) => name !== profile)
      .map(([name, text]) => ({ name, bytes: new TextEncoder().encode(text) })),
  );

/** A search skips Compose files, so the profile names them. */
function addProfile(name: string, configuration: Files): Repository {
  const files = below('config', configuration);
  const paths = ['config', ...Object.keys(files).filter((file) => file.includes('compose'))];
  const from = paths.map((path) => `../${path}`).join(', ');
  const stated = 'database: postgres\ndesign: inbox-table\nwindow: 7 d\nthroughput: 20/s\n';
  return { name, files: { ...files, [profile]: `from: [${from}]\n${stated}` } };
}

const decode = (name: string): Files =>
  Object.fromEntries(filesOfCase(name).map((file) => [file.name, new TextDecoder().decode(file.bytes)]));

export const repositories: readonly Repository[] = [
  ...[...kafkaSpellings, ...springSpellings, ...cloudSpellings, ...otherSpellings].map(({ name, files }) =>
    addProfile(name, files),
  ),
  ...caseNames.map((name) => addProfile(name, decode(name))),
];

export interface Sample extends Repository {
  readonly setting: string;
  readonly input: string;
  readonly value: SettingValue;
  /** The file that has the value, which can be one of variables. */
  readonly file: string;
  readonly isVariable: boolean;
  /** The value as that file writes it. */
  readonly text: string;
  readonly write: (text: string) => Files;
  readonly remove: () => Files;
}

/** A line with one key, and a value that is a word or a number. */
const assignment = /^([ \t]*(?:- )?"?[\w.[\]-]+"?(?:[ \t]*[=:][ \t]*| ))(["']?)([\w.:+-]+)\2(,?(?:[ \t]+#.*)?\r?)$/;

async function listSamples({ name, files }: Repository): Promise<readonly Sample[]> {
  const { values, variants } = await read(files);
  const own = values.filter(({ input, isDefault }) => !isDefault && variants.some(({ layer }) => layer.has(input)));
  const byLine = new Map(own.toReversed().map((each) => [JSON.stringify(each.from ?? each.place), each]));
  return [...byLine.values()].toReversed().flatMap(({ setting, input, value, place, from }) => {
    const { file, line: first } = from ?? place;
    const lines = files[file]?.split('\n') ?? [];
    // A variable of a container has its name on one line and its value on the next.
    const isPair = /^\W*name\b/.test(lines[first - 1] ?? '');
    const line = isPair ? first + 1 : first;
    const [, key, quote, text, end] = assignment.exec(lines[line - 1] ?? '') ?? [];
    if (text === undefined) return [];
    const replace = (...others: string[]): Files => ({
      ...files,
      // The last entry of a JSON object leaves a comma behind.
      [file]: lines
        .toSpliced(others.length === 0 ? first - 1 : line - 1, others.length === 0 && isPair ? 2 : 1, ...others)
        .join('\n')
        .replaceAll(/,(\s*\})/g, '$1'),
    });
    const write = (other: string): Files => {
      const mark = /^[\w.]+$/.test(other) || quote !== '' ? quote : file.endsWith('.json') ? '"' : '';
      return replace(`${key}${mark}${other}${mark}${end}`);
    };
    const isVariable = from !== undefined;
    return {
      name: `${name}: ${setting}`,
      files,
      setting,
      input,
      value,
      file,
      isVariable,
      text,
      write,
      remove: replace,
    };
  });
}

export const samples: readonly Sample[] = (await Promise.all(repositories.map(listSamples))).flat();

/** A reference that no file resolves. */
export function writeUnknown({ file, files, write }: Sample, name: string): Files {
  if (/\.tf(?:vars)?$/.test(file)) {
    const written = write(`var.${name}`);
    return { ...written, [file]: written[file]?.replace(`"var.${name}"`, `var.${name}`) ?? '' };
  }
  if (files[file]?.includes('Microsoft.')) return write(`[parameters('${name}')]`);
  if (file.includes('serverless')) return write(`\${ssm:/${name}}`);
  return write(/AWS::.*\n/.test(files[file] ?? '') && !file.endsWith('.json') ? `!ImportValue ${name}` : `\${${name}}`);
}

const opposites = [
  ['true', 'false'],
  ['on', 'off'],
  ['yes', 'no'],
  ['earliest', 'latest'],
  ['all', '0'],
  ['read_committed', 'read_uncommitted'],
  ['manual', 'none'],
];

/** Other values for the line: a far larger and a far smaller number, or the opposite word. */
export function listOtherTexts({ text }: Sample): readonly string[] {
  const [, prefix = '', digits, unit = ''] = /^(PT?)?(\d+)([a-z]*)$/i.exec(text) ?? [];
  if (digits === undefined)
    return opposites.flatMap((pair) => (pair.includes(text) ? pair : [])).filter((word) => word !== text);
  const numbers = [Number(digits) * 40, Math.ceil(Number(digits) / 400)];
  return numbers.map((number) => `${prefix}${number}${unit}`).filter((other) => other !== text);
}
