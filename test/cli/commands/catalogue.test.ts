import { describe, expect, test } from 'vitest';
import { rules } from '../../../src/model/rules/index.ts';
import { systemIds } from '../../../src/systems/index.ts';
import { complete } from '../../../src/cli/help/completion.ts';
import { runInMemory } from '../program.ts';

describe('systems', () => {
  test('lists every system within 80 columns', async () => {
    const { code, stdout, stderr } = await runInMemory(['systems']);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    for (const id of systemIds) expect(stdout).toContain(id);
    for (const line of stdout.split('\n')) expect(line.length).toBeLessThanOrEqual(80);
  });

  test('prints the list as JSON', async () => {
    const { stdout } = await runInMemory(['systems', '--format', 'json']);
    const document: { schema: string; systems: { id: string }[] } = JSON.parse(stdout);
    expect(document.schema).toBe('dedup-planner/systems/v2');
    expect(document.systems.map(({ id }) => id)).toEqual(systemIds);
  });

  test.each(systemIds)('shows %s with every fact, its grade and its source', async (id) => {
    const { code, stdout } = await runInMemory(['systems', 'show', id, '--width', '400']);
    expect(code).toBe(0);
    const json = await runInMemory(['systems', 'show', id, '--format', 'json']);
    const document: {
      systems: { facts: { text: string; source: string; grade: string }[]; limits: { name: string }[] }[];
    } = JSON.parse(json.stdout);
    const [{ facts, limits } = { facts: [], limits: [] }] = document.systems;
    expect(facts).not.toEqual([]);
    for (const { text, source, grade } of facts) {
      expect(stdout).toContain(text);
      expect(stdout).toContain(source);
      expect(stdout).toContain({ memory: 'unverified', derived: 'assumption' }[grade] ?? grade);
    }
    for (const { name } of limits) expect(stdout).toContain(name);
  });

  test('links to sources in text and JSON', async () => {
    const url = 'https://github.com/confluentinc/librdkafka/blob/HEAD/CONFIGURATION.md';
    expect((await runInMemory(['systems', 'show', 'librdkafka'])).stdout).toContain(url);
    expect((await runInMemory(['systems', 'show', 'librdkafka', '--format', 'json'])).stdout).toContain(
      `"url": "${url}"`,
    );
  });

  test('marks unverified input and setting defaults', async () => {
    const show = async (id: string) => (await runInMemory(['systems', 'show', id, '--width', '400'])).stdout;
    expect(await show('service-bus')).toMatch(/consumer\.renewsFrom +handler +source +unverified/);
    expect(await show('rabbitmq')).toContain('drop-head (unverified)');
  });

  test('suggests the closest match for an unknown name', async () => {
    const { code, stdout, stderr } = await runInMemory(['systems', 'show', 'sqs-fif']);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toContain('did you mean sqs-fifo?');
  });

  test('show without a name is a usage error', async () => {
    const { code, stderr } = await runInMemory(['systems', 'show']);
    expect(code).toBe(2);
    expect(stderr).toContain('missing system name');
  });
});

describe('rules', () => {
  test('lists every rule with its level and trigger', async () => {
    const { code, stdout } = await runInMemory(['rules', '--width', '400']);
    expect(code).toBe(0);
    for (const { id, level, when } of rules) {
      expect(stdout).toContain(id);
      expect(stdout).toMatch(new RegExp(`${id.replaceAll('.', String.raw`\.`)} +${level} +`));
      expect(stdout).toContain(when);
    }
  });

  test('prints the list as JSON', async () => {
    const { stdout } = await runInMemory(['rules', '--format', 'json']);
    const document: { schema: string; rules: { id: string }[] } = JSON.parse(stdout);
    expect(document.schema).toBe('dedup-planner/rules/v1');
    expect(document.rules.map(({ id }) => id)).toEqual([
      ...rules.map(({ id }) => id),
      'design.requirement-broken',
      'settings.hidden',
      'baseline.weaker-guarantee',
      'baseline.delay-not-covered',
      'baseline.messages-at-risk',
      'baseline.setting-not-read',
      'baseline.table-removed',
      'baseline.not-deployed',
      'baseline.invalid',
      'baseline.growth',
    ]);
  });

  test('shows one rule with its level and rationale', async () => {
    const { code, stdout } = await runInMemory(['rules', 'show', 'key.random-per-attempt']);
    expect(code).toBe(0);
    expect(stdout).toContain('Level: failure.');
    expect(stdout).toContain('No two attempts share an id');
    const json = await runInMemory(['rules', 'show', 'key.random-per-attempt', '--format', 'json']);
    expect(JSON.parse(json.stdout)).toMatchObject({ rules: [{ id: 'key.random-per-attempt', level: 'failure' }] });
  });

  test.each([
    [['rules', 'show', 'window.not-coverd'], 'did you mean window.not-covered?'],
    [['rules', 'show'], 'missing rule id'],
    [['rules', 'list'], 'did you mean dedup-planner rules?'],
    [['rules', 'window.not-coverd'], 'did you mean window.not-covered?'],
    [['rules', 'window.not-covered', 'inputs.not-used'], 'unexpected argument "inputs.not-used"'],
    [['rules', 'shw'], 'did you mean show?'],
  ])('%j is a usage error', async (argv, words) => {
    const { code, stderr } = await runInMemory(argv);
    expect(code).toBe(2);
    expect(stderr).toContain(words);
  });
});

test('completion offers systems, rules, numeric inputs and metrics', async () => {
  expect(await complete(['systems', 'sh'])).toContain('show');
  expect(await complete(['systems', 'sqs-f'])).toEqual(['sqs-fifo', 'sqs-fifo-high-throughput']);
  expect(await complete(['systems', 'kafka', ''])).toEqual([]);
  expect(await complete(['systems', 'show', 'sqs-f'])).toEqual(['sqs-fifo', 'sqs-fifo-high-throughput']);
  expect(await complete(['rules', 'show', 'key.r'])).toEqual(['key.random-per-attempt']);
  expect(await complete(['solve', 'inbox.win'])).toEqual(['inbox.window']);
  expect(await complete(['solve', 'effect.ki'])).toEqual([]);
  expect(await complete(['solve', 'inbox.window', '--such-that', 'inbox.by'])).toEqual([
    'inbox.bytesToday',
    'inbox.bytes',
    'inbox.bytesPerRow',
    'inbox.bytesBeforeCleanup',
  ]);
});
