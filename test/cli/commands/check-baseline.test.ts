import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { changesSchema } from '../../../src/documents/changes.ts';
import { type CheckDocument, checkSchema } from '../../../src/documents/check.ts';
import { folderWith } from '../folder.ts';
import { type Outcome, runInMemory } from '../program.ts';

const unpriced = 'extends: rabbitmq-to-postgres\nredrive: 3d\n';
const priced = `${unpriced}cost: { service: aws-rds }\n`;
/** The preset has 400 msg/s. */
const grown = 'workload: { throughput: 600/s }\n';
const unsafe = 'inbox: { window: 1d }\n';

const createChange = (base: string, head: string, others: Record<string, string> = {}): string =>
  folderWith({
    '.base/services/a.yaml': base,
    'services/a.yaml': head,
    'budgets.yaml': '[{ expression: cost.monthly, baseline: +10% }]',
    'prices.yaml': 'discount: 0.3\n',
    ...others,
  });

const run = (cwd: string, line: string): Promise<Outcome> => runInMemory(line.split(' '), { cwd });
const gate = 'check services --budgets budgets.yaml --baseline .base';
const readCheck = async (cwd: string, line: string): Promise<CheckDocument> =>
  v.parse(checkSchema, JSON.parse((await run(cwd, `${line} --format json`)).stdout));

describe('the verdict', () => {
  it.each([
    ['never', 0, '1 unsafe'],
    ['failure', 1, '1 failed'],
  ])('is the same in every format with --fail-on %s', async (level, code, words) => {
    const cwd = createChange(priced, priced + unsafe);
    const outputs = ['markdown', 'github', 'junit', 'sarif', 'csv'].map((format) => `--output ${format}=${format}`);
    const result = await run(cwd, `${gate} --fail-on ${level} ${outputs.join(' ')}`);
    const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
    expect(result.code).toBe(code);
    for (const text of [result.stdout, read('markdown'), read('github')]) expect(text).toContain(words);
    const fails = [
      read('markdown').includes('✗ services/a.yaml'),
      read('github').includes('::error'),
      read('junit').includes('<failure'),
      /"level": "error",\s+"message"/.test(read('sarif')),
      read('csv').includes(',failure,false,'),
    ];
    expect(fails).toEqual(fails.map(() => code === 1));
  });
});

describe('prices', () => {
  it.each(['--prices prices.yaml', '--set cost.prices=prices.yaml'])(
    'from %s do not hide a rise by half',
    async (flag) => {
      expect((await run(createChange(priced, priced + grown), `${gate} ${flag}`)).code).toBe(1);
    },
  );

  it('from --cost apply to both sides', async () => {
    const same = await readCheck(createChange(unpriced, unpriced), `${gate} --cost aws-rds`);
    expect(same).toMatchObject({ totals: { budgets: { met: 1 } }, changes: [] });
    expect((await run(createChange(unpriced, unpriced + grown), `${gate} --cost aws-rds`)).code).toBe(1);
  });

  it('apply to a saved plan, and to the baseline of plan', async () => {
    const cwd = createChange(priced, priced + grown);
    await run(cwd, 'plan .base/services/a.yaml --output saved.json');
    for (const baseline of ['saved.json', '.base']) {
      const line = `plan services/a.yaml --budgets budgets.yaml --prices prices.yaml --baseline ${baseline}`;
      expect((await run(cwd, line)).code, baseline).toBe(1);
    }
    const { stdout } = await run(cwd, 'diff saved.json .base/services/a.yaml --prices prices.yaml');
    expect(stdout).toContain('Added cost unchanged');
  });

  it.each(['--cost aws-rds', '--set cost=aws-rds'])(
    'from %s leave the size of an old store that they cannot price',
    async (flag) => {
      const cwd = createChange('extends: sqs-fifo-to-dynamodb\n', unpriced + grown, {
        'budgets.yaml':
          '[{ expression: provision.dataBytes, baseline: +10% }, { expression: cost.monthly, baseline: +10% }]',
      });
      expect((await readCheck(cwd, `${gate} ${flag}`)).totals.budgets).toMatchObject({ broken: 1, new: 1 });
    },
  );

  it('count as new when a change adds them, and fail when it removes them', async () => {
    expect((await readCheck(createChange(unpriced, priced), gate)).totals).toMatchObject({
      passing: 1,
      budgets: { new: 1 },
    });
    expect((await run(createChange(priced, unpriced), gate)).code).toBe(1);
  });

  it('may rise by any percentage that is below 10 USD', async () => {
    const small = 'extends: kafka-to-postgres\ncost: { service: aws-rds }\n';
    const cwd = createChange(`${small}workload: { throughput: 0.1/s }\n`, `${small}workload: { throughput: 0.15/s }\n`);
    const [budget] = (await readCheck(cwd, gate)).profiles.flatMap(({ budgets }) => budgets);
    const before = budget?.baseline?.value ?? Number.NaN;
    expect(budget?.measured?.value).toBeGreaterThan(1.4 * before);
    expect(budget?.limit?.value).toBeCloseTo(before + 10);
    expect(budget?.outcome).toBe('met');
  });

  it('in the profile directory are not checked as a profile, and editing them counts as a change', async () => {
    const profile = `${unpriced}cost: { service: aws-rds, prices: prices.yaml }\n`;
    const cwd = createChange(profile, profile, {
      '.base/services/prices.yaml': 'discount: 0.1\n',
      'services/prices.yaml': 'discount: 0.2\n',
    });
    for (const flags of ['', ' --prices prices.yaml']) expect((await run(cwd, gate + flags)).code).toBe(0);
    expect((await readCheck(cwd, gate)).changes).toMatchObject([{ inputs: [], pricesChanged: true }]);
  });
});

it('adds up the selected designs, so a stateless service stores nothing', async () => {
  const { stdout } = await runInMemory([
    'check',
    'preset:analytics-read-model',
    'preset:telemetry',
    '--format',
    'markdown',
  ]);
  expect(stdout).toMatch(/\| total \(2\) \| +\|[^|]+\| 0 B \|/);
});

describe('a baseline directory', () => {
  it('may be the profile directory itself', async () => {
    const cwd = createChange(priced, priced + grown);
    expect((await run(cwd, `${gate}/services`)).code).toBe(1);
    expect((await run(cwd, `check ${join(cwd, 'services')} --budgets budgets.yaml --baseline .base`)).code).toBe(1);
  });

  it('is an error if it is missing or matches nothing', async () => {
    const cwd = createChange(priced, priced, { 'other/x/b.yaml': priced });
    const missing = await run(cwd, 'check services --baseline main');
    expect([missing.code, missing.stderr]).toEqual([2, expect.stringMatching(/--baseline.*expected a git revision/s)]);
    const unmatched = await run(cwd, 'check services --baseline other');
    expect([unmatched.code, unmatched.stderr]).toEqual([2, expect.stringContaining('other/x/b.yaml')]);
  });

  it('may predate the first profile', async () => {
    const cwd = folderWith({ 'services/a.yaml': priced, '.base/package.json': '{"name": "shop"}' });
    expect((await readCheck(cwd, 'check services --baseline .base')).changes).toMatchObject([{ status: 'added' }]);
  });

  it('has its own copy of the configuration', async () => {
    const queue = (seconds: number): string =>
      `resource "aws_sqs_queue" "a" {\n  visibility_timeout_seconds = ${seconds}\n}\n`;
    const profile = 'extends: sqs-to-postgres\n';
    for (const [seconds, changes] of [
      [90, []],
      [45, [{ inputs: [{ path: 'source.lease', base: { value: 90 }, head: { value: 45 } }] }]],
    ] as const) {
      const cwd = createChange(profile, profile, { '.base/infra/q.tf': queue(90), 'infra/q.tf': queue(seconds) });
      for (const operands of ['services', '--set workload.throughput=10/s']) {
        expect((await readCheck(cwd, `check ${operands} --from infra --baseline .base`)).changes).toMatchObject(
          changes,
        );
      }
    }
  });
});

describe('the changes', () => {
  const others = {
    '.base/services/old.yaml': priced + unsafe,
    'services/old.yaml': priced + unsafe,
    '.base/services/gone.yaml': priced,
    // A single new profile would count as the removed one under another name.
    'services/new.yaml': priced,
    'services/newer.yaml': priced,
  };
  const statuses = [
    { profile: 'services/a.yaml', status: 'changed' },
    { profile: 'services/gone.yaml', status: 'removed' },
    { profile: 'services/new.yaml', status: 'added' },
    { profile: 'services/newer.yaml', status: 'added' },
  ];

  it('show every failure outside the collapsed section, even an existing one', async () => {
    const cwd = createChange(priced, priced + grown, others);
    const [open] = (await run(cwd, `${gate} --fail-on failure --format markdown`)).stdout.split('<details>');
    expect(open).toMatch(
      /new.yaml \(not compared\).*a.yaml.*Failed budget.*gone.yaml \(removed\).*Existing failures.*old.yaml/s,
    );
  });

  it('fit into one pull request comment', async () => {
    const names = Array.from({ length: 80 }, (_, index) => `services/${'x'.repeat(200)}${index}.yaml`);
    const cwd = createChange(priced, priced, Object.fromEntries(names.map((name) => [name, unpriced + unsafe])));
    const { stdout } = await run(cwd, 'check services --baseline .base --fail-on failure --format markdown');
    expect(stdout.length).toBeLessThan(65_536);
    expect(stdout).toContain('more changed profiles are not shown');
  });

  it('are what diff lists for two directories', async () => {
    const cwd = createChange(priced, priced + unsafe, { ...others, 'services/prices.yaml': 'discount: 0.3\n' });
    const { code, stdout } = await run(cwd, 'diff .base/services services --format json');
    expect(code).toBe(0);
    expect(v.parse(changesSchema, JSON.parse(stdout))).toMatchObject({ changes: statuses, unchanged: 1, faults: [] });
    expect((await run(cwd, 'diff .base/services services/a.yaml')).code).toBe(2);
  });

  it('are listed by diff next to a profile that became invalid', async () => {
    const { code, stdout } = await run(createChange(priced, 'workload: [', others), 'diff .base/services services');
    expect([code, stdout]).toEqual([2, expect.stringMatching(/Invalid profiles.*a.yaml.*new.yaml/s)]);
  });

  it('start with the new failure in a diff of two files, not with the saving', async () => {
    const cwd = createChange(priced, priced + unsafe);
    const { stdout } = await run(cwd, 'diff .base/services/a.yaml services/a.yaml --format markdown');
    expect(stdout).toMatch(
      /^## 2 new failures.*no longer covered.*window.not-covered.*window.*\| size \|.*\| added cost per month \|/s,
    );
    expect(stdout).not.toMatch(/0\.000\d+%/);
  });
});
