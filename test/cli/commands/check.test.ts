import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../folder.ts';
import { complaintsAbout } from '../../report/fleet/well-formed.ts';
import { runInMemory } from '../program.ts';
import { version } from '../../../src/version.ts';

const fine = `workload: {throughput: 10 msg/s}
source: {kind: queue}
effect: {transactional: true}
horizons: {replay: 7 d}
inbox: {rowSize: 120 B, window: 7 d}
`;
/** No horizon at all: a finding of level warning. */
const warned = `${fine}practices: {duplicates: rejected}\n`;
/** A replay that the window does not cover: a finding of level failure. */
const failed = fine.replace('replay: 7 d', 'replay: 30 d');
const wrong = 'workload: {througput: 10 msg/s}\n';
const withBudget = (level: string): string =>
  `${fine}budgets:\n  - expression: inbox.rows >= 0\n  - expression: inbox.bytes <= 1 kB\n    level: ${level}\n`;

const files = {
  'fine.yaml': fine,
  'warned.yaml': warned,
  'failed.yaml': failed,
  'wrong.yaml': wrong,
  'budget-warning.yaml': withBudget('warning'),
  'budget-failure.yaml': withBudget('failure'),
};

const check = async (cwd: string, ...argv: string[]) => runInMemory(['check', ...argv], { cwd });

it('uses the singular for one profile in the github format', async () => {
  const { stdout } = await runInMemory(['check', 'preset:telemetry', '--format', 'github']);
  expect(stdout).toContain('1 profile checked: 1 pass');
});

describe('the note on an ignored input', () => {
  const ignored = `${fine}consumer: {commitInterval: 5 s}\n`;

  it.each(['json', 'sarif'])('is in %s', async (format) => {
    const { stdout } = await check(folderWith({ 'a.yaml': ignored }), 'a.yaml', '--format', format);
    expect(stdout).toContain('inputs.not-used');
  });

  it('is counted in CSV', async () => {
    const cwd = folderWith({ 'fine.yaml': fine, 'ignored.yaml': ignored });
    const [heads = [], ...rows] = (await check(cwd, '.', '--format', 'csv')).stdout
      .trim()
      .split('\n')
      .map((line) => line.split(','));
    const [without, withNote] = rows.map((row) => Number(row[heads.indexOf('findings.info')]));
    expect(withNote).toBe((without ?? 0) + 1);
  });

  it('can be accepted in a format that lists no notes', async () => {
    const cwd = folderWith({ 'a.yaml': `${ignored}accept: [{rule: inputs.not-used, reason: kept for later}]\n` });
    expect((await check(cwd, 'a.yaml', '--format', 'markdown')).stdout).toContain('kept for later');
  });
});

it('fits each profile on one line of 80 columns, even with two budgets', async () => {
  const cwd = folderWith({
    'services/orders.yaml': 'extends: payments-ledger\n',
    'services/mail.yaml': 'extends: telemetry\n',
  });
  const budgets = ['--budget', 'inbox.bytes <= 250 GB', '--budget', 'inbox.rows <= 2G'];
  const { stdout } = await runInMemory(['check', 'services', ...budgets], { cwd });
  expect(stdout).toMatch(/^ {2}✓ services\/orders\.yaml +offsets \+ dedup table +12 min +190 MB .* 2 of 2$/m);
});

describe('the exit code of a check', () => {
  const failOn = {
    none: [],
    warning: ['--fail-on', 'warning'],
    failure: ['--fail-on', 'failure'],
    never: ['--fail-on', 'never'],
  };
  const table: readonly (readonly [file: string, none: number, warning: number, failure: number, never: number])[] = [
    ['fine.yaml', 0, 0, 0, 0],
    ['warned.yaml', 0, 1, 0, 0],
    ['failed.yaml', 1, 1, 1, 0],
    ['budget-warning.yaml', 0, 1, 0, 0],
    ['budget-failure.yaml', 1, 1, 1, 0],
    ['wrong.yaml', 2, 2, 2, 2],
  ];

  it.each(table)('of %s is %i, with --fail-on warning %i, failure %i, never %i', async (file, ...codes) => {
    const cwd = folderWith(files);
    const found = [];
    for (const flags of Object.values(failOn)) found.push((await check(cwd, file, ...flags)).code);
    expect(found).toEqual(codes);
  });

  it.each(table)('is the same for %s alone and together with a passing profile', async (file, ...codes) => {
    const cwd = folderWith(files);
    const found = [];
    for (const flags of Object.values(failOn)) found.push((await check(cwd, 'fine.yaml', file, ...flags)).code);
    expect(found).toEqual(codes);
  });

  it('is 2 if one profile is invalid and another fails a budget, and both are reported', async () => {
    const { code, stdout } = await check(folderWith(files), 'wrong.yaml', 'budget-failure.yaml', 'fine.yaml');
    expect(code).toBe(2);
    expect(stdout).toContain('3 profiles checked: 1 passed, 1 failed, 1 invalid');
    expect(stdout).toContain('did you mean workload.throughput?');
    expect(stdout).toContain('inbox.bytes <= 1 kB: actual 726 MB, limit 1 kB');
  });

  it('is the same for plan, which takes budgets as well', async () => {
    const cwd = folderWith(files);
    const plan = async (...argv: string[]) => (await runInMemory(['plan', ...argv], { cwd })).code;
    expect(await plan('budget-failure.yaml')).toBe(1);
    expect(await plan('budget-failure.yaml', '--fail-on', 'never')).toBe(0);
    expect(await plan('budget-warning.yaml')).toBe(0);
    expect(await plan('budget-warning.yaml', '--fail-on', 'warning')).toBe(1);
    expect(await plan('fine.yaml', '--budget', 'inbox.bytes <= 50 GB')).toBe(0);
    expect(await plan('fine.yaml', '--budget', 'inbox.bytes <= 50 MB')).toBe(1);
    expect(await plan('fine.yaml', '--budget', 'inbox.byts <= 50 MB')).toBe(2);
  });
});

describe('budgets of a check', () => {
  it('given as flags and in a file apply to every profile', async () => {
    const cwd = folderWith({ ...files, 'budgets.yaml': '- expression: inbox.rows < 5\n  message: five\n' });
    const { stdout } = await check(cwd, 'fine.yaml', '--budgets', 'budgets.yaml', '--budget', 'inbox.bytes > 1 B');
    expect(stdout).toContain('inbox.rows < 5: actual 6,048,000 rows, limit 5 rows. five');
    expect(stdout).toContain('1 of 2');
  });

  it('are read from the budgets key if --budgets names a profile', async () => {
    const { code, stdout } = await check(folderWith(files), 'fine.yaml', '--budgets', 'budget-failure.yaml');
    expect(code).toBe(1);
    expect(stdout).toContain('1 of 2');
  });

  it('that are invalid are all reported with their lines, before any profile is planned', async () => {
    const cwd = folderWith({
      ...files,
      'budgets.yaml': '- expression: inbox.byts < 5 GB\n- expression: inbox.rows < 5 GB\n',
    });
    const { code, stdout, stderr } = await check(
      cwd,
      'fine.yaml',
      '--budgets',
      'budgets.yaml',
      '--output',
      'csv=out.csv',
    );
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain('budgets.yaml:1:3 budgets[1]: unknown metric "inbox.byts"');
    expect(stderr).toContain('did you mean inbox.bytes?');
    expect(stderr).toContain(
      'budgets.yaml:2:3 budgets[2]: compares inbox.rows (a number of rows, row) with 5 GB (a size, B)',
    );
  });

  it('that are invalid in one profile make only that profile invalid', async () => {
    const cwd = folderWith({
      ...files,
      'bad.yaml': `${fine}budgets:\n  - expression: inbox.rows > 1\n  - expression: f(x) = 1\n`,
    });
    const { code, stdout } = await check(cwd, 'bad.yaml', 'fine.yaml', '--format', 'github');
    expect(code).toBe(2);
    expect(stdout).toContain('::error file=bad.yaml,line=8,col=5,title=dedup-planner%3A invalid input::');
    expect(stdout).toContain('2 profiles checked: 1 pass');
  });

  it.each(['- 5\n', '{}\n', 'budgets: 5\n', '- {expresion: inbox.rows < 5}\n', '[', ''])(
    'in the file %j are rejected',
    async (text) => {
      const cwd = folderWith({ ...files, 'budgets.yaml': text });
      expect(await check(cwd, 'fine.yaml', '--budgets', 'budgets.yaml')).toMatchObject({ code: 2, stdout: '' });
    },
  );

  it('are annotated at their own line', async () => {
    const { stdout } = await check(folderWith(files), 'budget-failure.yaml', '--format', 'github');
    expect(stdout).toContain('::error file=budget-failure.yaml,line=8,col=5,');
  });

  it('given as a flag are annotated at the line of the input that determines the metric', async () => {
    const { stdout } = await check(
      folderWith(files),
      'fine.yaml',
      '--format',
      'github',
      '--budget',
      'window.requested < 1 d',
    );
    expect(stdout).toContain('::error file=fine.yaml,line=5,');
  });
});

describe('a baseline of a check', () => {
  const grown = `${fine.replace('10 msg/s', '20 msg/s')}budgets:\n  - expression: inbox.bytes\n    baseline: +10%\n`;

  it('is the file of the same name in a folder', async () => {
    const cwd = folderWith({ 'services/a.yaml': grown, 'services/new.yaml': grown, 'main/services/a.yaml': fine });
    const { code, stdout } = await check(cwd, 'services', '--baseline', 'main');
    expect(code).toBe(1);
    expect(stdout).toContain('services/a.yaml');
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain('actual 1.45 GB, limit 798 MB, baseline 726 MB');
    expect(stdout).toContain('1 of 2');
    const fresh = await check(cwd, 'services/new.yaml', '--baseline', 'main');
    expect(fresh.code).toBe(0);
    expect(fresh.stdout.replaceAll(/\s+/g, ' ')).toContain('there is no main/services/new.yaml to compare with yet');
  });

  it('can be a saved plan, a profile or a preset', async () => {
    const cwd = folderWith({ 'a.yaml': grown, 'fine.yaml': fine });
    await runInMemory(['plan', 'fine.yaml', '--format', 'json', '--output', 'main.json'], { cwd });
    for (const [baseline, code] of [
      ['main.json', 1],
      ['fine.yaml', 1],
      ['a.yaml', 0],
      ['preset:payments-ledger', 0],
    ] as const) {
      expect((await check(cwd, 'a.yaml', '--baseline', baseline, '--fail-on', 'budget')).code, baseline).toBe(code);
    }
  });

  it('is required by a growth budget, which fails without one', async () => {
    const { code, stdout } = await check(folderWith({ 'a.yaml': grown }), 'a.yaml');
    expect(code).toBe(1);
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain('pass --baseline');
  });

  it('that is invalid fails the change, which it cannot be compared with', async () => {
    const cwd = folderWith({ 'a.yaml': grown, 'main/a.yaml': wrong });
    expect((await check(cwd, 'a.yaml', '--baseline', 'main')).code).toBe(1);
  });

  it('that does not exist exits with 2', async () => {
    expect((await check(folderWith({ 'a.yaml': grown }), 'a.yaml', '--baseline', 'nowhere.json')).code).toBe(2);
  });
});

describe('the reports of a check', () => {
  it('are written to several files at once, in addition to standard output', async () => {
    const cwd = folderWith(files);
    const forms = ['json', 'markdown', 'csv', 'junit', 'github', 'text'];
    const outputs = forms.flatMap((form) => ['--output', `${form}=out/${form}`]);
    mkdirSync(join(cwd, 'out'));
    const { code, stdout } = await check(cwd, 'fine.yaml', 'budget-failure.yaml', ...outputs);
    expect(code).toBe(1);
    const written = (form: string): string => readFileSync(join(cwd, 'out', form), 'utf8');
    expect(written('text').replace(/\w{16}\n$/, '')).toBe(`${stdout}\ndedup-planner ${version} check text checksum `);
    expect(JSON.parse(written('json'))).toMatchObject({ totals: { profiles: 2, passing: 1 } });
    expect(complaintsAbout(written('junit'))).toEqual([]);
    expect(written('csv')).toContain('budget-failure.yaml,,failure,false');
    expect(written('markdown')).toContain('## Deduplication check');
    expect(written('github')).toContain('::error file=budget-failure.yaml');
  });

  it.each([
    ['junit', 'cannot determine the format and file'],
    ['=x', 'cannot determine the format and file'],
    ['junt=x', 'did you mean junit?'],
    ['junit=nowhere/x', 'cannot be written'],
    ['junit=.', 'cannot be written'],
  ])('reject --output %s before any profile is planned', async (output, message) => {
    const { code, stdout, stderr } = await check(folderWith(files), 'fine.yaml', '--output', output);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain(message);
  });

  it('cannot share one output file', async () => {
    const { code, stderr } = await check(folderWith(files), 'fine.yaml', '--output', 'csv=x', '--output', 'json=./x');
    expect(code).toBe(2);
    expect(stderr).toContain('two reports would be written to this file');
  });

  it('list errors and failures on standard error if standard output is JSON', async () => {
    const cwd = folderWith(files);
    const { stderr } = await check(cwd, 'wrong.yaml', 'budget-failure.yaml', '--format', 'json');
    expect(stderr).toContain('wrong.yaml:1:12 workload.througput');
    expect(stderr).toContain('Checks failed in: budget-failure.yaml');
    expect((await check(cwd, 'wrong.yaml')).stderr).toBe('');
  });
});

describe('progress of a check', () => {
  it('is not shown if standard error is a pipe', async () => {
    const cwd = folderWith();
    for (let index = 0; index < 50; index++) writeFileSync(join(cwd, `${index}.yaml`), fine);
    expect((await check(cwd, '.')).stderr).toBe('');
  });
});

it.each([
  ['--set window=7d', '--set inbox.window=1d'],
  ['--cost aws', '--set cost=gcp'],
  ['--set cost=gcp', '--cost aws'],
])('%s is overridden by a later %s, with one note for all profiles', async (earlier, later) => {
  const line = 'check preset:payments-ledger preset:sqs-to-postgres --json --fail-on never';
  const alone = await runInMemory(`${line} ${later}`.split(' '));
  expect(await runInMemory(`${line} ${earlier} ${later}`.split(' '))).toEqual({
    code: 0,
    stdout: alone.stdout,
    stderr: `${later} overrides ${earlier}\n`,
  });
});
