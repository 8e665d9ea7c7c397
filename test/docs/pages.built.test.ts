import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { version } from '../../src/version.ts';
import { type Outcome, runInMemory } from '../cli/program.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** The pages for users whose commands need nothing but the files below. */
const pages = [
  'README.md',
  'docs/answer.md',
  'docs/capacity.md',
  'docs/cost.md',
  'docs/designs.md',
  'docs/duplicates.md',
  'docs/model.md',
  'docs/profiles.md',
  'docs/settings.md',
  'docs/tables.md',
  'docs/observe.md',
];
const everyPage = pages.map((path) => readFileSync(join(root, path), 'utf8')).join('\n');

const blocks = (language: string): string[] =>
  [...everyPage.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms'))].map((match) => match[1] ?? '');

/** A project of a reader, with the package installed in it. */
const project = mkdtempSync(join(tmpdir(), 'readme-'));
mkdirSync(join(project, 'node_modules', '.bin'), { recursive: true });
symlinkSync(root, join(project, 'node_modules', 'dedup-planner'));
symlinkSync(join(root, 'bin/dedup-planner.js'), join(project, 'node_modules', '.bin', 'dedup-planner'));
for (const text of blocks('yaml'))
  writeFileSync(join(project, /^# ([\w-]+\.yaml)\n/.exec(text)?.[1] ?? 'service.yaml'), text);
mkdirSync(join(project, 'events'));
writeFileSync(
  join(project, 'events', 'day.csv'),
  'event_id,received_at,msg\na,2026-11-01T10:00:00Z,received\nb,2026-11-01T10:00:01Z,received\na,2026-11-01T10:00:05Z,received\n',
);
mkdirSync(join(project, 'infra'));
writeFileSync(
  join(project, 'infra', 'queue.tf'),
  'resource "aws_sqs_queue" "orders" {\n  visibility_timeout_seconds = 90\n}\n',
);
mkdirSync(join(project, 'src/main/resources'), { recursive: true });
writeFileSync(join(project, 'src/main/resources/application.properties'), 'spring.kafka.consumer.group-id=orders\n');
afterAll(() => rmSync(project, { recursive: true }));

function shell(command: string) {
  const bin = join(project, 'node_modules', '.bin');
  // Node warns where both are set, as they are in the tests.
  const { NO_COLOR: _no, FORCE_COLOR: _force, ...inherited } = process.env;
  const env = { ...inherited, PATH: `${bin}:${process.env['PATH'] ?? ''}` };
  return spawnSync('bash', ['-c', command], { cwd: project, env, encoding: 'utf8' });
}

/** Bash splits the arguments, so quoting works as it does for a reader. The program runs in this process. */
async function runExample(command: string): Promise<Outcome> {
  const [, words, target] = /^(?:npx )?dedup-planner (.+?)(?: > ([\w.-]+))?$/.exec(command) ?? [];
  if (words === undefined) throw new Error(`not a dedup-planner command: ${command}`);
  const argv = execFileSync('bash', ['-c', `printf '%s\\0' ${words}`], { cwd: project, encoding: 'utf8' })
    .split('\0')
    .slice(0, -1);
  const outcome = await runInMemory(argv, { cwd: project, env: { COLUMNS: '80' } });
  if (target !== undefined) writeFileSync(join(project, target), outcome.stdout);
  return outcome;
}

/** Command lines as written, a line that ends in a backslash joined to the next. */
const commands = blocks('sh').flatMap((block) => block.replaceAll('\\\n', '').trim().split('\n'));
const installing = 'npm ci && ';

test('this test finds the commands in the documentation', () => {
  expect(commands.length).toBeGreaterThanOrEqual(20);
  expect(blocks('console').length).toBeGreaterThan(0);
});

test('continuous integration installs and tests with the commands of the README', () => {
  const [first, second] = commands;
  const script = readFileSync(join(root, '.ci/run'), 'utf8');
  expect(script).toContain(`stage_install() { ${first?.split(' && ')[0] ?? 'no first command'}; }`);
  expect(script).toContain(`stage_quick() { ${second ?? 'no second command'}; }`);
});

test('the first command has no continued line, which PowerShell would not join', () => {
  expect(blocks('sh')[0]?.trim().split('\n')).toEqual(commands.slice(0, 2));
});

// test/project/install.integration.test.ts runs these commands.
test('the README installs the tarball of this version', () => {
  const packing = commands.slice(2).filter((command) => command.startsWith('npm '));
  expect(packing).toEqual(['npm pack', `npm install --global ./dedup-planner-${version}.tgz`]);
});

test('the documented command puts the clone on the PATH', () => {
  expect(readFileSync(join(root, 'CONTRIBUTING.md'), 'utf8')).toContain('`npm link`');
  const prefix = join(project, 'global');
  mkdirSync(prefix);
  // What is built already is not built again below the tests that use it.
  const settings = { npm_config_prefix: prefix, npm_config_ignore_scripts: 'true', npm_config_offline: 'true' };
  execFileSync('npm', ['link'], { cwd: root, env: { ...process.env, ...settings }, stdio: 'ignore' });
  expect(execFileSync(join(prefix, 'bin/dedup-planner'), ['--version'], { encoding: 'utf8' })).toMatch(/^\d/);
});

/** Commands in sentences, one word in capitals standing for any command. */
const inSentences = [...everyPage.replaceAll(/^```.*?^```/gms, '').matchAll(/`((?:npx )?dedup-planner [^`]+)`/g)].map(
  ([, command = '']) => command.replace('COMMAND', 'plan'),
);

describe('every command in the documentation works as written', () => {
  // Installing belongs to continuous integration, and `npm test` is this run.
  const here = commands
    .map((command) => command.replace(installing, ''))
    .filter((command) => !command.startsWith('npm '));
  test('the first command prints the same output through npx as in this process', async () => {
    const [command = ''] = here;
    const { status, stdout, stderr } = shell(command);
    expect({ code: status, stdout, stderr }).toEqual(await runExample(command));
  });

  test.each([...new Set([...here, ...inSentences])])('%s', async (command) => {
    const { code, stderr } = await runExample(command);
    // What was written into a file is said, and is no result.
    const notes = stderr.replace(/^(?:Updated (?:service|orders)\.yaml:|Written: orders\.yaml\.) .+\n$/, '');
    // Any other note must be shown in full directly below the command.
    const [, below = ''] = everyPage.split(`${command}\n\`\`\`\n\n\`\`\`text stderr\n`);
    expect(notes).toBe(below.split('```')[0]);
    expect(code).toBe(0);
  });
});

const firstExample = `${commands[0]?.replace(installing, '')}\n${blocks('text stdout')[0]}`;

test('"Reading a plan" shows one whole plan', async () => {
  const [first = ''] = blocks('console').filter((block) => block.includes('✓ Recommended'));
  const [command = '', ...start] = first.split('\n');
  const { stdout } = await runExample(command.replace(/^\$ /, ''));
  const shown = [...start, ...blocks('text continued').join('').split('\n')];
  expect(shown.filter(Boolean)).toEqual(stdout.split('\n').filter(Boolean));
});

test.each([firstExample, ...blocks('console')])(
  'the documented output of each command matches its real output, in order',
  async (block) => {
    const [command = '', ...lines] = block.trimEnd().split('\n');
    const { stdout } = await runExample(command.replace(/^\$ /, ''));
    const printed = stdout.split('\n');
    let at = 0;
    for (const line of lines.filter((text) => text !== '…')) {
      const found = printed.indexOf(line, at);
      expect(found, `"${line}" is not printed after line ${at}`).toBeGreaterThanOrEqual(0);
      at = found + 1;
    }
  },
);
