import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { commands } from '../../../src/cli/commands/index.ts';
import { commonFlags } from '../../../src/cli/help/short-help.ts';
import { version } from '../../../src/version.ts';
import manifest from '../../../package.json' with { type: 'json' };
import { runInMemory } from '../program.ts';

/** Example commands are not wrapped, so that they can be copied. */
const proseLines = (help: string): string[] => help.split('\n').filter((line) => !line.startsWith('  dedup-planner '));

test('--version is that of package.json', async () => {
  expect(version).toBe(manifest.version);
  expect(await runInMemory(['--version'])).toEqual({ code: 0, stdout: `${version}\n`, stderr: '' });
});

test('-h names every command on one screen', async () => {
  const { stdout } = await runInMemory(['-h']);
  expect(stdout.trimEnd().split('\n').length).toBeLessThanOrEqual(24);
  expect(stdout.split(/[\s,]+/)).toEqual(expect.arrayContaining(Object.keys(commands)));
});

test.each(['-h', '--help'])('%s leads with the six main commands', async (flag) => {
  const { stdout } = await runInMemory([flag]);
  const first = stdout.split('\n\n').find((section) => /^.+:\n/.test(section));
  expect(first?.match(/(?<=^ {2})\w+/gm)).toEqual(['plan', 'presets', 'explain', 'observe', 'check', 'ddl']);
});

test.each(['-h', '--help'])('plan %s leads with the inputs that decide a design', async (flag) => {
  const { stdout } = await runInMemory(['plan', flag]);
  const flags: readonly string[] = stdout.match(/(?<=^ {2}--)[\w-]+/gm) ?? [];
  expect(flags.slice(0, flags.indexOf('commit-interval'))).toEqual(
    expect.arrayContaining(['source', 'database', 'throughput', 'effect', 'resend-delay', 'window', 'design']),
  );
});

test('without arguments, the help goes to standard error and the exit code is 2', async () => {
  const { code, stdout, stderr } = await runInMemory([]);
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  for (const [name, { summary }] of Object.entries(commands))
    expect(stderr).toMatch(new RegExp(`^  ${name} +${summary.slice(0, 20)}`, 'm'));
});

test('without arguments, the help fits 80 columns', async () => {
  const { stderr } = await runInMemory([]);
  for (const line of stderr.split('\n')) expect(line.length).toBeLessThanOrEqual(80);
});

test.each([50, 60, 120])('--help wraps to %d columns and keeps descriptions indented', async (terminal) => {
  const { stdout } = await runInMemory(['plan', '--help'], { terminal });
  for (const line of proseLines(stdout)) expect(line.length).toBeLessThanOrEqual(terminal);
  const codes = stdout.slice(stdout.indexOf('Exit codes:\n')).trimEnd().split('\n').slice(1);
  for (const line of codes) expect(line).toMatch(/^(?: {2}\d+ +| {6})\S/);
});

test.each(['plan', 'ddl', 'solve'])('%s --help has the flags that earn a cheaper plan', async (name) => {
  const { stdout } = await runInMemory([name, '--help'], { terminal: 200 });
  expect(stdout).toMatch(/^ {2}--stable-event-time +Every resend has the same event time/m);
  expect(stdout).toMatch(/^ {2}--key-order [^]*?ascending,\s+time-ordered,\s+random/m);
});

test('--help groups the commands by task, one line each', async () => {
  const { code, stdout, stderr } = await runInMemory(['--help']);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  for (const [name, { group, summary }] of Object.entries(commands)) {
    const section = stdout.split('\n\n').find((text) => text.startsWith(`${group}:`));
    expect(section).toMatch(new RegExp(`^  ${name} +${summary}$`, 'm'));
  }
  for (const word of ['NO_COLOR', 'FORCE_COLOR', 'DEBUG']) expect(stdout).toContain(word);
});

test.each([
  ['diff', '0 2 3 70'],
  ['plan', '0 1 2 3 70'],
  ['init', '0 2 3 70 130'],
  ['drill', '0 1 2 3 70 130'],
])('%s --help lists the exit codes %s', async (name, codes) => {
  const { stdout } = await runInMemory([name, '--help']);
  expect(
    stdout
      .split('Exit codes:')[1]
      ?.match(/(?<=^ {2})\d+/gm)
      ?.join(' '),
  ).toBe(codes);
});

test('the README has a line for every command', () => {
  const readme = readFileSync(new URL('../../../README.md', import.meta.url), 'utf8');
  const named = [...readme.matchAll(/^\| (`[^|]+`) +\|/gm)].flatMap(([, cell = '']) => cell.split(', '));
  expect(named).toEqual(expect.arrayContaining(Object.keys(commands).map((name) => `\`${name}\``)));
});

describe.each(Object.entries(commands))('%s --help', (name, { load }) => {
  test('names every flag and every example', async () => {
    const { code, stdout } = await runInMemory([name, '--help']);
    const { flags, examples } = await load();
    expect(code).toBe(0);
    // The help of a command that takes the inputs of plan leaves their description to the help of plan.
    const ofPlan = (await runInMemory(['plan', '--help'])).stdout;
    for (const [flag, { hidden }] of Object.entries(flags)) expect(hidden ? ofPlan : stdout).toContain(`--${flag} `);
    for (const [line] of examples) expect(stdout.replaceAll(/\s+/g, ' ')).toContain(`dedup-planner ${line}`);
  });

  test('fits 80 columns, and stays in English in any locale', async () => {
    const { stdout } = await runInMemory([name, '--help'], { env: { LC_ALL: 'de_DE.UTF-8' } });
    for (const line of proseLines(stdout)) expect(line.length).toBeLessThanOrEqual(80);
    expect(stdout).toContain('Show help');
  });

  test('has a short version, -h, that fits one screen and refers to --help', async () => {
    const { code, stdout } = await runInMemory([name, '-h']);
    expect(code).toBe(0);
    expect(stdout.trimEnd().split('\n').length).toBeLessThanOrEqual(24);
    for (const line of proseLines(stdout)) expect(line.length).toBeLessThanOrEqual(80);
    expect(stdout).toContain(`dedup-planner ${name} --help`);
    const listed: Readonly<Record<string, readonly string[] | undefined>> = commonFlags;
    for (const flag of listed[name] ?? Object.keys((await load()).flags)) expect(stdout).toContain(`--${flag} `);
  });

  test('prints the same as help COMMAND', async () => {
    expect(await runInMemory(['help', name])).toEqual(await runInMemory([name, '--help']));
  });
});

test.each([
  [['help', 'nope'], '"nope" is not a command'],
  [['nope', '--help'], '"nope" is not a command'],
  [['--help', 'paln'], 'did you mean plan?'],
])('%j is an error, not the help of something else', async (argv, words) => {
  const { code, stdout, stderr } = await runInMemory(argv);
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toContain(words);
});

// PowerShell passes an unquoted `a,b` as `a b`, and drops a word that begins with @.
test('the examples quote their lists for PowerShell', async () => {
  const examples = await Promise.all(Object.values(commands).map(async ({ load }) => (await load()).examples));
  const lines = examples.flat().map(([line]) => line);
  expect(lines.filter((line) => line.includes(',')).length).toBeGreaterThan(2);
  expect(lines.filter((line) => /,| @/.test(line.replaceAll(/'[^']*'/g, '')))).toEqual([]);
});
