import { describe, expect, test } from 'vitest';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';

const space = '\u00A0';

const readers = [
  {
    argv: ['plan', 'file'],
    yaml: 'name: a\nworkload:\n  throughput: 5/s\n',
    json: '{\n  "workload": {"throughput": "5/s"},\n  "source": {"partitions": 2}\n}\n',
    example: 'throughput: 2000 msg/s',
  },
  {
    argv: ['plan', '--throughput', '5/s', '--cost', 'aws', '--prices', 'file'],
    yaml: 'region: here\ndiscount: 0.2\n',
    json: '{\n  "region": "here",\n  "discount": 0.2\n}\n',
    example: 'discount: 0.2',
  },
  {
    argv: ['plan', '--throughput', '5/s', '--budgets', 'file'],
    yaml: '- expression: inbox.bytes <= 50 GB\n  level: warning\n',
    json: '[\n  {"expression": "inbox.bytes <= 50 GB"},\n  {"expression": "inbox.rows >= 1"}\n]\n',
    example: '- size <= 50 GB',
  },
];

describe.each(readers)('$argv', ({ argv, yaml, json, example }) => {
  const run = (file: string) => runInMemory(argv, { cwd: folderWith({ file }) });

  test.each([
    ['end in CR', yaml.replaceAll('\n', '\r')],
    ['end in CR', `# all of it is this comment\r${yaml.replaceAll('\n', '\r')}`],
    ['Markdown code fence', `\`\`\`yaml\n${yaml}\`\`\`\n`],
    ['Markdown code fence', `${json}\`\`\`\n`],
    ['no-break space', yaml.replace(': ', `:${space}`)],
    ['no-break space', yaml.replace(/: (?=.*\n$)/, `:${space}`)],
    ['no-break space', json.replaceAll('  ', space.repeat(2))],
    ['comment', `// why\n${json}`],
    ['comment', json.replace(',\n', ', /*why*/\n')],
    ['comment', json.replace(/\n(?=.\n$)/, ' // why\n')],
  ])('names the cause (%s) of %j', async (cause, text) => {
    const { code, stderr } = await run(text);
    expect(code).toBe(2);
    expect(stderr.trimEnd().split('\n')).toEqual([
      expect.stringMatching(new RegExp(`^file:\\d+:\\d+: .*${cause}`)),
      expect.stringContaining('expected'),
      expect.stringContaining(example),
    ]);
  });

  test.each([480_000, 3_000_000])('reports the 256 KiB limit for a file of %d bytes', async (size) => {
    expect((await run('#'.repeat(size))).stderr).toContain('is longer than 256 KiB');
  });
});

test('reports tab indentation below a list item', async () => {
  const cwd = folderWith({ file: '- expression: inbox.rows >= 1\n\tlevel: warning\n' });
  const { stderr } = await runInMemory(['plan', '--throughput', '5/s', '--budgets', 'file'], { cwd });
  expect(stderr).toMatch(/^file:2:\d+: is indented with a tab/);
});

test.each([
  `description: |\n  \`\`\`\n  // Note:${space}a\n  \`\`\``,
  `description: Note:${space}see https://example.com // or ask`,
  `description:\n  Note:${space}on the next line`,
  `description: "a:${space}b /* c */" # d:${space}\`\`\``,
  'description: //server/share',
  'name: a\r\ndescription: b\r',
])('accepts suspicious characters where they are valid YAML: %j', async (text) => {
  const cwd = folderWith({ file: `workload: {throughput: 5${space}msg/s}\n${text}` });
  expect(await runInMemory(['plan', 'file'], { cwd })).toMatchObject({ code: 0, stderr: '' });
});
