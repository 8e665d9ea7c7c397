import { readFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { describe, expect, it } from 'vitest';
import { loadProfile, plan } from '../../../src/index.ts';
import { parseEmbeddedData } from '../../../src/page/embedded.ts';
import { replan } from '../../../src/page/replan.ts';
import { profileJsonSchema } from '../../../src/profile/json-schema.ts';
import { folderWith } from '../folder.ts';
import { type Outcome, runInMemory } from '../program.ts';

const unsafe = 'extends: rabbitmq-to-postgres\nredrive: 3d\ninbox: { window: 1d }\n';
const accepting = (rule: string, reason = 'Redrives are reviewed'): string =>
  `${unsafe}accept:\n  - rule: ${rule}\n    reason: ${JSON.stringify(reason)}\n`;

const run = (profile: string, line: string): Promise<Outcome> =>
  runInMemory(line.split(' '), { cwd: folderWith({ 'a.yaml': profile, 'old.yaml': unsafe }) });

const onOneLine = (text: string): string => text.replaceAll(/\s+/g, ' ');

const reports = [
  ...['text', 'text --full', 'markdown', 'html', 'json'].map((format) => `plan a.yaml --format ${format}`),
  ...['text', 'markdown', 'json', 'github', 'junit'].map((format) => `check a.yaml --format ${format}`),
];

describe('an accepted finding', () => {
  it.each([...reports, 'check a.yaml --format sarif'])('passes and is listed by %s', async (line) => {
    expect((await run(unsafe, `${line} --fail-on failure`)).code).toBe(1);
    const { code, stdout } = await run(accepting('window.not-covered'), `${line} --fail-on failure`);
    expect(code).toBe(0);
    for (const words of ['The window of', 'Redrives are reviewed']) expect(onOneLine(stdout)).toContain(words);
  });

  it('works as in the example of docs/profiles.md', async () => {
    const page = readFileSync(new URL('../../../docs/profiles.md', import.meta.url), 'utf8');
    const example = /## Accepted findings.*?```yml\n(.*?)```/s.exec(page)?.[1] ?? '';
    const { code, stdout } = await run(example, 'plan a.yaml --fail-on failure');
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^Accepted +window\.not-covered: /m)]);
  });

  it('is not reported as resolved', async () => {
    const { stdout } = await run(accepting('window.not-covered'), 'check a.yaml --baseline old.yaml');
    expect(stdout).toContain('Accepted window.not-covered');
    expect(stdout).not.toContain('Resolved');
  });

  it('stays accepted in a saved plan and in the HTML report', async () => {
    const profile = accepting('window.not-covered');
    const cwd = folderWith({
      'a.yaml': profile,
      'saved.json': (await run(profile, 'plan a.yaml --format json')).stdout,
    });
    const { stdout } = await runInMemory(['diff', 'a.yaml', 'saved.json', '--format', 'json'], { cwd });
    expect(JSON.parse(stdout)).toMatchObject({
      inputs: [],
      findings: { came: [], went: [] },
      accepted: [{ finding: { rule: 'window.not-covered' } }],
    });
    const page = (await run(profile, 'plan a.yaml --format html')).stdout;
    const embedded = parseEmbeddedData(/id="profile">(.*?)<\/script>/s.exec(page)?.[1] ?? '');
    expect(replan(embedded, { changes: new Map([['inbox.window', '2d']]) })).toMatchObject({
      plan: { accepted: [{ reason: 'Redrives are reviewed', finding: { level: 'failure' } }] },
    });
  });

  it('is inherited, unless the list is emptied', () => {
    const cwd = folderWith({
      'base.yaml': accepting('window.not-covered'),
      'a.yaml': 'extends: ./base.yaml\n',
      'b.yaml': 'extends: ./base.yaml\naccept: []\n',
    });
    const fails = (name: string): boolean =>
      plan(loadProfile({ file: `${cwd}/${name}` })).findings.some(({ level }) => level === 'failure');
    expect([fails('a.yaml'), fails('b.yaml')]).toEqual([false, true]);
  });
});

describe('an accept entry that matches no finding', () => {
  it.each(reports.filter((line) => !line.endsWith('json')))('is listed by %s, and hides nothing', async (line) => {
    const { code, stdout } = await run(accepting('window.far-too-long'), `${line} --fail-on failure`);
    expect(code).toBe(1);
    expect(onOneLine(stdout)).toContain('No longer matches a finding; remove it from accept. Reason: Redrives');
  });

  it('has no finding in JSON', async () => {
    const { stdout } = await run(accepting('window.far-too-long'), 'plan a.yaml --format json');
    expect(JSON.parse(stdout)).toHaveProperty('accepted', [
      { rule: 'window.far-too-long', reason: 'Redrives are reviewed' },
    ]);
  });
});

describe('the reason of an accept entry', () => {
  const profile = accepting('window.not-covered', '{inbox.bytes} <img src=x> **b** @team\n::error::x');

  it.each(reports)('is not expanded as a template in %s', async (line) => {
    expect((await run(profile, line)).stdout).toMatch(/(?:Accepted:\s+|"reason": ?")\{inbox.bytes\}/);
  });

  it.each(['plan a.yaml --format markdown', 'check a.yaml --format markdown'])(
    'has its Markdown escaped in %s',
    async (line) => {
      expect((await run(profile, line)).stdout).toContain(String.raw`&lt;img src=x> \*\*b\*\* @&#8203;team ::error::x`);
    },
  );

  it('cannot inject an element into HTML or JUnit, or a workflow command into a CI log', async () => {
    for (const line of ['plan a.yaml --format html', 'check a.yaml --format junit']) {
      expect((await run(profile, line)).stdout).not.toContain('<img src=x>');
    }
    expect((await run(profile, 'check a.yaml --format github')).stdout).not.toMatch(/^::error/m);
  });
});

describe('an invalid accept entry', () => {
  it.each([
    [accepting('window.not-coverd'), /^a.yaml:5:11 accept\[1\].rule: unknown rule.*did you mean "window.not-covered/s],
    [accepting('window.not-covered', ' '), /^a.yaml:6:13 accept\[1\].reason: is empty/],
    [`${unsafe}accept:\n  - rule: window.not-covered\n`, /^a.yaml:5:5 accept\[1\]: has no reason/],
    [`${unsafe}accept: [window.not-covered]\n`, /^a.yaml:4:10 accept\[1\]: .*rule, reason/s],
  ])('is reported with its line and column: %#', async (profile, message) => {
    const { code, stderr } = await run(profile, 'plan a.yaml');
    expect([code, stderr]).toEqual([2, expect.stringMatching(message)]);
  });

  it('is rejected by the JSON Schema too', () => {
    const validate = new Ajv2020({ strict: false }).compile(profileJsonSchema());
    const entries = [
      { rule: 'baseline.weaker-guarantee', reason: 'Agreed' },
      { rule: 'window.not-covered' },
      { rule: 'window.not-covered', reason: ' ' },
      { rule: 'window.unknown', reason: 'Agreed' },
    ];
    expect(entries.map((entry) => validate({ accept: [entry] }))).toEqual([true, false, false, false]);
  });
});

describe('a handler that outlasts its timeout and its deliveries', () => {
  const values = {
    source: 'sqs',
    database: 'postgres',
    effect: 'external-call',
    design: 'claim',
    throughput: '5/s',
    'ack-timeout': '30s',
    'max-deliveries': 2,
    'processing-time': '90s',
  };
  const listFailures = (...rules: string[]) =>
    plan(
      loadProfile({
        values: { ...values, ...(rules.length > 0 && { accept: rules.map((rule) => ({ rule, reason: 'Known' })) }) },
      }),
    )
      .findings.filter(({ level }) => level === 'failure')
      .map(({ rule }) => rule);

  it('has the same failures if an unrelated rule is accepted', () => {
    expect(listFailures()).toEqual(['lease.shorter-than-work']);
    expect(listFailures('broker.unclean-election')).toEqual(['lease.shorter-than-work']);
  });

  it('still fails for the lost message if only the timeout is accepted', () => {
    expect(listFailures('lease.shorter-than-work')).toEqual(['claim.outlives-redelivery']);
  });
});
