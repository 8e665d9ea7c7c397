import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { InputError, sanitizeLine } from '../../src/errors/input-error.ts';
import { quoteForShell } from '../../src/errors/shell-word.ts';
import { markdownBlock, markdownText } from '../../src/report/markdown/blocks.ts';
import { toSingleLine, wrap } from '../../src/report/text/wrap.ts';
import { folderWith } from '../cli/folder.ts';
import { splitAsShell } from '../cli/paste.ts';

const fragments = [
  ...`'"\\\` \t\n\r\u001B\u00A0\u202E*?~!#=%-|;&$é1`.split(''),
  '  ',
  '😀',
  '$(echo RAN)',
  '`echo RAN`',
  '{a,b}',
  '{inbox.bytes}',
  '@team',
  " --set '",
];
const words = fc.sample(fc.string({ unit: fc.constantFrom(...fragments), maxLength: 6 }), { seed: 7, numRuns: 500 });

describe.each(['sh', 'bash'])('%s', (shell) => {
  const read = (quoted: readonly string[]): readonly string[] => splitAsShell(quoted.join(' '), folderWith(), shell);

  test('parses every quoted argument back to the original text', () => {
    expect(read(words.map(quoteForShell))).toEqual(words);
  });

  test.each<[string, (text: string) => string]>([
    ['an error', sanitizeLine],
    ['one line', toSingleLine],
    ['wrapped prose', (text) => wrap(`The consumer's fix: ${text} or none.`, 10, 2).at(-2) ?? ''],
    ['Markdown', (text) => /^Use (`+)(.*)\1\.$/.exec(markdownText(`Use ${text}.`))?.[2] ?? ''],
  ])('parses a quoted argument correctly after it is printed in %s', (_name, print) => {
    const files = words.map((word) => `${word} .sql`);
    const printed = files.map((file) => print(`--from ${quoteForShell(file)}`));
    expect(read(printed)).toEqual(files.flatMap((file) => ['--from', file]));
  });
});

test('Markdown adds no invisible character to an argument without quotes', () => {
  expect(markdownText('Use --from packages/@shop/infra.')).toBe('Use `--from packages/@shop/infra`.');
});

test('Markdown escapes newlines and pipes in text that resembles a shell argument', () => {
  expect(markdownText("--x '`\n# a'")).toBe("`` --x '` # a' ``");
  const table = markdownBlock({ kind: 'table', columns: [{ head: 'h', align: 'left' }], rows: [["--x 'a|b'"]] });
  expect(table).toContain("| `--x 'a\\|b'` |");
});

test('Markdown escapes a backtick that follows text that resembles a shell argument', () => {
  expect(markdownText("--x '<b>'` a")).toBe("`--x '<b>'`\\` a");
});

test('an error omits a suggested command that is too long to print in full', () => {
  const suggestion = `--from ${quoteForShell('a '.repeat(300))}`;
  expect(new InputError([{ place: 'a', message: 'is wrong', suggestion }]).message).toBe('a: is wrong');
});

test('Markdown prevents an autolink that starts inside an argument and continues after it', () => {
  expect(markdownText('--x www.é.invalid')).toBe('`--x www.`é.invalid');
});
