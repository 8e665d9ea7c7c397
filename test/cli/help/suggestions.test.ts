import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { commands, type CommandEntry } from '../../../src/cli/commands/index.ts';
import { profileSources } from '../../../src/files/profile-files.ts';
import { presetTexts } from '../../../src/generated/presets.ts';
import { inputAt, inputPaths } from '../../../src/model/inputs.ts';
import { flagProvenance } from '../../../src/profile/provenance.ts';
import { InputError, loadProfile, readSetArgument } from '../../../src/profile/index.ts';
import { exampleOf } from '../../../src/profile/value.ts';
import { folderWith } from '../folder.ts';
import { commit, git } from '../git-repository.ts';
import { malformedFlags } from '../parsing/malformed/flags.ts';
import { paste, splitAsShell } from '../paste.ts';
import { runInMemory } from '../program.ts';
import { sampleCases } from '../../sample-cases.ts';

const listed: Readonly<Record<string, CommandEntry>> = commands;
const loaded = new Map(
  await Promise.all(Object.entries(listed).map(async ([name, { load }]) => [name, await load()] as const)),
);

/** Complete commands in the examples of errors. Those with variable parts are provoked below. */
const inErrors = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts') && !file.startsWith('generated'))
  .flatMap((file) => [
    ...readFileSync(join('src', file), 'utf8').matchAll(/example(?::| =) (['"])dedup-planner (.*?)\1/g),
  ])
  .map((match) => match[2] ?? '');
const inHelp = [...loaded.values()].flatMap(({ examples }) => examples.map(([line]) => line));
const lines = [...new Set([...inErrors, ...inHelp].map((line) => line.replace(/ >>? \S+$/, '')))];

/** These need a server, a terminal or a log, so only their flags are checked. */
const isParsedOnly = (line: string): boolean => /^(?:drill|measure|observe|init)\b/.test(line);

const queue = (name: string): string =>
  `resource "aws_sqs_queue" "${name}" {\n  name = "${name}"\n  visibility_timeout_seconds = 45\n}\n`;
const service = 'extends: payments-ledger\n';
const ranged = `${service}workload: {throughput: 1000/s..3000/s}\n`;

/** Has the files and the git revision that the examples name. */
function createProject(more: Readonly<Record<string, string>> = {}): string {
  const root = join(
    folderWith({
      'work/service.yaml': service,
      'work/main.json': '{"extends": "payments-ledger"}',
      'work/budgets.yaml': '- expression: inbox.bytes <= 1 TB\n',
      'work/prices.yaml': 'discount: 0.2\n',
      'work/shared/orders.yaml': service,
      'work/infra/main.tf': queue('orders'),
      'work/db/schema.sql': 'CREATE TABLE processed_events (event_id uuid PRIMARY KEY);\n',
      'work/deploy/app.yaml': 'spring.kafka.consumer.max-poll-records: 50\n',
      'work/src/main/resources/consumer.properties': 'group.id=a\n',
      'work/services/a/dedup-planner.yaml': presetTexts.get('sqs-to-postgres') ?? '',
      'work/services/a/config/consumer.properties': 'group.id=a\nmax.poll.records=50\n',
      ...more,
    }),
    'work',
  );
  git(root, 'init');
  commit(root, {});
  git(root, 'update-ref', 'refs/remotes/origin/main', 'HEAD');
  return root;
}

test('the example commands in error messages are found for the tests below', () => {
  expect(inErrors.length).toBeGreaterThan(15);
});

const runnable = lines.filter((line) => !isParsedOnly(line));

test.each(sampleCases(runnable, 4))('%s runs', async (line) => {
  const cwd = createProject(line.startsWith('sensitivity') ? { 'work/service.yaml': ranged } : {});
  // The number of samples affects only the time.
  const isSampled = /^sensitivity|^plan .*\.\./.test(line);
  const { code, stderr } = await paste(isSampled ? `${line.replace(/ --samples \d+/, '')} --samples 100` : line, cwd);
  expect(code, stderr).toBeLessThan(2);
});

test.each(lines.filter(isParsedOnly))('%s has only flags of its command', (line) => {
  const [name = '', ...words] = splitAsShell(line, folderWith());
  const flags = Object.keys(loaded.get(name)?.flags ?? {}).map((flag) => `--${flag}`);
  expect(flags).toEqual(expect.arrayContaining(words.filter((word) => word.startsWith('--'))));
});

test('the --set example of every input is one argument with a valid value', () => {
  const examples = inputPaths.flatMap((path) => {
    const declaration = inputAt(path);
    return declaration === undefined ? [] : flagProvenance('--set', path).example(path, exampleOf(declaration));
  });
  const settings = splitAsShell(examples.join(' '), folderWith()).filter((word) => word !== '--set');
  expect(settings).toHaveLength(inputPaths.length);
  const rejected = settings.flatMap((setting) => {
    const flag = readSetArgument(setting);
    try {
      loadProfile({ flags: [flag] }, profileSources('.'));
      return [];
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      // An input may need others; only an error with an example of its own value rejects that value.
      return error.faults.filter(({ example }) => example?.startsWith(`--set ${flag.path}=`)).map(() => setting);
    }
  });
  expect(rejected).toEqual([]);
});

const findExample = (stderr: string): string => /^ {2}for example: (.*)/m.exec(stderr)?.[1] ?? '';

test('the flags that errors of plan suggest are accepted', async () => {
  const withoutValue = Object.entries(loaded.get('plan')?.flags ?? {})
    .filter(([, { example }]) => example !== undefined)
    .map(([name]) => ({ argv: ['plan', `--${name}`], files: {} }));
  const examples = new Set<string>();
  for (const { argv, files } of [...malformedFlags, ...withoutValue]) {
    if (argv[0] === 'plan') examples.add(findExample((await runInMemory(argv, { cwd: folderWith(files) })).stderr));
  }
  const flags = [...examples].filter((example) => example.startsWith('--'));
  expect(flags.length).toBeGreaterThan(20);
  const cwd = createProject({ 'work/infra/queue.tf': queue('orders') });
  const rejected: string[] = [];
  for (const example of flags) {
    const rate = /^--(?:set workload\.)?throughput/.test(example) ? '' : '--throughput 5/s';
    const schema = example.startsWith('--table') ? '--from db' : '';
    const { code, stderr } = await paste(`plan ${rate} ${schema} ${example}`, cwd);
    if (code > 1) rejected.push(`${example}: ${stderr}`);
  }
  expect(rejected).toEqual([]);
});

describe('suggestions that repeat what was typed', () => {
  test.each([
    ["'my service.yaml'", ''],
    ["plan 'my service.yaml' 'inbox.window=3 d'", "plan 'my service.yaml'"],
  ])('%s', async (line, start) => {
    const cwd = folderWith({ 'my service.yaml': service });
    const suggestion = /did you mean (.*)\?/.exec((await paste(line, cwd)).stderr)?.[1];
    expect(await paste(`${start} ${suggestion}`.trim(), cwd)).toMatchObject({ code: 0 });
  });

  test('the next step after settings --write', async () => {
    const cwd = createProject();
    const { stderr } = await paste("settings infra --write 'my queue.yaml'", cwd);
    expect(await paste(/dedup-planner plan .*/.exec(stderr)?.[0] ?? '', cwd)).toMatchObject({ code: 0 });
  });
});

describe.each(['my infra', 'my infra/main.tf'])('selectors for %s', (operand) => {
  const createQueues = (): string => folderWith({ 'my infra/main.tf': queue('orders') + queue('refunds') });

  test.each(['', '#order'])('the example after "%s" selects a queue', async (selector) => {
    const cwd = createQueues();
    const { stderr } = await paste(`plan --throughput 5/s --from '${operand}${selector}'`, cwd);
    expect(await paste(`plan --throughput 5/s ${findExample(stderr)}`, cwd)).toMatchObject({ code: 0 });
  });

  test('the name of a service in check selects it', async () => {
    const cwd = createQueues();
    const { stdout } = await paste(`check --from '${operand}'`, cwd);
    const name = /my infra\S*#refunds\S*/.exec(stdout)?.[0];
    expect(await paste(`plan --throughput 5/s --from '${name}'`, cwd)).toMatchObject({ code: 0 });
  });
});

test('the name of a combination in check selects its queue and its client', async () => {
  const cwd = folderWith({
    'main.tf': queue('orders') + queue('refunds'),
    'a/producer.properties': 'acks=all\nlinger.ms=5\n',
    'b/producer.properties': 'acks=all\nlinger.ms=7\n',
  });
  const name = /\.#refunds\+b\S*/.exec((await paste('check --from .', cwd)).stdout)?.[0];
  const { stdout } = await paste(`plan --throughput 5/s --format json --from '${name}'`, cwd);
  expect(JSON.parse(stdout)).toMatchObject({ profile: { inputs: { 'producer.linger': { value: 0.007 } } } });
});
