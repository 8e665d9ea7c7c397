import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commands } from '../../../src/cli/commands/index.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const profile = 'source: sqs\ndatabase: postgres\nthroughput: 50/s\ndesign: inbox-table\nwindow: 14d\n';
const files = {
  'p.yaml': profile,
  'c.properties': 'group.id=orders\n',
  'log.csv': 'id,at\na,2026-01-01T00:00:00Z\nb,2026-01-01T01:00:00Z\n',
};

// No command supports these as an address, so nothing connects.
const secrets = [
  'mongodb://app:hunter2@localhost/shop',
  'clickhouse://localhost/shop?password=hunter2',
  'mongodb://app:a/b#c,hunter2@localhost/shop',
  'host=localhost password=hunter2',
  'app:hunter2@tcp(localhost)/shop',
];

/** Valid arguments, so that a command gets as far as the one under test. `measure` and `drill` must not start. */
const starts: Readonly<Record<string, readonly string[]>> = {
  plan: ['p.yaml'],
  check: ['p.yaml', '-o', 'a.md', '-o', 'a.sarif', '-o', 'junit=a.xml', '-o', 'a.json'],
  diff: ['p.yaml', 'p.yaml'],
  explain: ['size', 'p.yaml'],
  solve: ['window', 'p.yaml', '--such-that', 'size <= 5 GB'],
  sweep: ['p.yaml', '--vary', 'window=14d,20d'],
  sensitivity: ['p.yaml'],
  ddl: ['p.yaml'],
  settings: ['c.properties'],
  observe: ['log.csv', '--key', 'id', '--time', 'at'],
  measure: ['p.yaml', '--timeout', 'never'],
  drill: ['p.yaml', '--crashes', 'many'],
};

/** Everything that a run printed or wrote. */
async function collectOutput(argv: readonly string[], inputs: Readonly<Record<string, string>> = files) {
  const cwd = folderWith(inputs);
  const { stdout, stderr } = await runInMemory(argv, { cwd });
  const written = readdirSync(cwd, { withFileTypes: true }).filter(
    (entry) => entry.isFile() && !(entry.name in inputs),
  );
  return [stdout, stderr, ...written.map(({ name }) => readFileSync(join(cwd, name), 'utf8'))].join('\n');
}

test.each(Object.entries(commands))('%s quotes no argument with its password', async (name, { load }) => {
  const start = [name, ...(starts[name] ?? [])];
  const flags = Object.entries((await load()).flags).filter(([, { type }]) => type === 'string');
  const runs = [
    ...secrets.flatMap((secret) => [
      [name, secret],
      [...start, secret],
      [...start, `--url=${secret}`],
      [...start, '--set', `name=${secret}`],
      [...start, secret, '--from', 'c.properties'],
    ]),
    // The flags take the forms in turns, except those that get them verbatim.
    ...flags.flatMap(([flag, { isVerbatim }], index) =>
      secrets
        .filter((_, at) => isVerbatim === true || at === index % secrets.length)
        .map((secret) => [...start, `--${flag}`, secret]),
    ),
  ];
  for (const argv of runs) expect.soft(await collectOutput(argv), argv.join(' ')).not.toContain('hunter2');
});

test.each(secrets)('%s is not quoted in place of a command', async (secret) => {
  expect(await collectOutput([secret])).not.toContain('hunter2');
});

test.each(['source', 'database', 'store', 'throughput', 'design', 'extends', 'from', 'cost', 'cost.prices', 'budgets'])(
  'the key %s of a profile is not quoted with a password',
  async (key) => {
    const text = `${profile.replace(new RegExp(`^${key}: .*\n`, 'm'), '')}${key}: postgres://app:hunter2@localhost/shop\n`;
    expect(await collectOutput(['check', ...(starts['check'] ?? [])], { 'p.yaml': text })).not.toContain('hunter2');
  },
);

test('check says how to pass a database', async () => {
  const output = await collectOutput(['check', 'p.yaml', 'postgres://app:hunter2@localhost/shop', '-o', 'comment.md']);
  expect(output).toContain('use --from URL');
  expect(output).not.toContain('hunter2');
});

test('a file and a filter that look like credentials keep their meaning', async () => {
  const cwd = folderWith({
    'token=a/p.yaml': profile,
    'log.csv': 'id,at,token\na,2026-01-01T00:00:00Z,x\nb,2026-01-01T01:00:00Z,y\nc,2026-01-01T02:00:00Z,x\n',
  });
  expect((await runInMemory(['check', 'token=a/p.yaml'], { cwd })).code).toBe(0);
  const { stdout } = await runInMemory('observe log.csv --key id --time at --where token=x --format json'.split(' '), {
    cwd,
  });
  expect(JSON.parse(stdout)).toMatchObject({ events: 2 });
});
