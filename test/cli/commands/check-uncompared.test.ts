// The gate passes nothing that it did not compare.
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createRepository, git, type Tree, writeTree } from '../git-repository.ts';
import { type Outcome, runInMemory } from '../program.ts';

const base = 'source: sqs\ndatabase: postgres\nthroughput: 50/s\ndesign: inbox-table\nwindow: 14d\n';
const waived = 'impact: none\n';
const accepted = 'accept: [{ rule: baseline.invalid, reason: Reviewed in full }]\n';

async function check(cwd: string, ...args: readonly string[]): Promise<Outcome> {
  const outcome = await runInMemory(['check', ...args], { cwd, env: { PATH: process.env['PATH'] ?? '' } });
  return { ...outcome, stdout: outcome.stdout.replaceAll(/\s+/g, ' ') };
}

describe.each(['main', '.base'])('with the baseline %s', (baseline) => {
  /** @param ignored written after the last commit */
  function review(before: Tree, change: Tree, ignored: Tree = {}, operands = ['services']): Promise<Outcome> {
    const root = createRepository({ '.gitignore': 'node_modules\ncdk.out\n.base\n', ...before }, change);
    git(root, 'worktree', 'add', '--detach', join(root, '.base'), 'main');
    writeTree(root, ignored);
    return check(root, ...operands, '--baseline', baseline);
  }

  describe('a file under extends that git ignores', () => {
    const service = 'extends: ../node_modules/acme/team.yaml\n';
    const installed = { 'node_modules/acme/team.yaml': base };

    test('is taken from the working tree, and named', async () => {
      const same = await review({ 'services/a.yaml': service }, {}, installed);
      expect(same.code).toBe(0);
      expect(same.stdout).toMatch(/Not checked.*node_modules\/acme\/team\.yaml/);
      const edited = await review({ 'services/a.yaml': service }, { 'services/a.yaml': service + waived }, installed);
      expect([edited.code, edited.stdout]).toEqual([1, expect.stringContaining('The guarantee is weaker')]);
    });

    test('is compared if it is a link to a committed package', async () => {
      const { code, stdout } = await review(
        { 'services/a.yaml': service, 'packages/acme/team.yaml': base },
        { 'packages/acme/team.yaml': base + waived },
        { 'node_modules/acme': { link: '../packages/acme' } },
      );
      expect([code, stdout]).toEqual([1, expect.stringContaining('The guarantee is weaker')]);
    });
  });

  test('a file under extends that only the change commits is not taken', async () => {
    const { code, stdout } = await review({ 'services/a.yaml': 'extends: ../team.yaml\n' }, { 'team.yaml': base });
    expect([code, stdout]).toEqual([1, expect.stringContaining('cannot be compared')]);
  });

  describe('configuration that git ignores fails, and points to the manual', () => {
    const queue = { Type: 'AWS::SQS::Queue', Properties: { VisibilityTimeout: 60 } };
    const synthesized = { 'stack/cdk.out/Shop.template.json': JSON.stringify({ Resources: { Billing: queue } }) };
    const app = { 'stack/cdk.json': '{ "app": "node app.js" }', 'stack/app.js': 'new sqs.Queue(this)' };

    test.each([
      ['from: ../stack/cdk.out\n', []],
      ['from: ../stack\n', []],
      ['', ['--from', 'stack/cdk.out']],
    ])('%s%j', async (from, flags) => {
      const files = { ...app, 'services/a.yaml': base + from };
      const operands = ['services', ...flags];
      const { code, stdout } = await review(files, {}, synthesized, operands);
      expect([code, stdout]).toEqual([1, expect.stringMatching(/git ignores stack.cdk.out.*Generated configuration/)]);
      const entry = { 'services/a.yaml': base + from + accepted };
      expect((await review(files, entry, synthesized, operands)).code).toBe(0);
      expect((await review({ ...files, ...entry }, {}, synthesized, operands)).code).toBe(1);
    });
  });

  test('a file of --from that was invalid fails, and one that is new does not', async () => {
    const repaired = { 'infra/queue.tf': 'resource "aws_sqs_queue" "a" {\n  visibility_timeout_seconds = 60\n}\n' };
    const [files, operands] = [{ 'services/a.yaml': base }, ['services', '--from', 'infra/queue.tf']];
    const invalid = await review(
      { ...files, 'infra/queue.tf': 'resource "aws_sqs_queue" "a" {\n' },
      repaired,
      {},
      operands,
    );
    expect([invalid.code, invalid.stdout]).toEqual([1, expect.stringContaining('cannot be compared')]);
    expect((await review(files, repaired, {}, operands)).stdout).toMatch(/^1 profile checked(?!.*cannot be compared)/);
  });

  describe('two renamed profiles', () => {
    const other = base.replace('50/s', '70/s');
    const rename = (b: string, c: string, d: string): Promise<Outcome> =>
      review(
        { 'services/a.yaml': base, 'services/b.yaml': b },
        { 'services/a.yaml': null, 'services/b.yaml': null, 'services/c.yaml': c, 'services/d.yaml': d },
      );

    test.each([base, other])('are paired by their text', async (b) => {
      expect((await rename(b, b, base)).code).toBe(0);
      const { code, stdout } = await rename(b, base + waived, b);
      expect([code, stdout]).toEqual([1, expect.stringMatching(/c.yaml \(renamed from .*The guarantee is weaker/)]);
    });

    test('fail if both were edited, until that is accepted', async () => {
      const { code, stdout } = await rename(other, base + waived, other + waived);
      expect([code, stdout]).toEqual([
        1,
        expect.stringMatching(/removed profiles \(services.a.yaml and services.b.yaml\)/),
      ]);
      expect((await rename(other, base + accepted, other + accepted)).code).toBe(0);
    });
  });

  test.each(['services', 'services/*.yaml', '**/a.yaml'])(
    '%s follows a link within the repository',
    async (operand) => {
      const files = { 'apps/shop.yaml': base, 'services/a.yaml': { link: '../apps/shop.yaml' } };
      expect((await review(files, {}, {}, [operand])).code).toBe(0);
      const { code, stdout } = await review(files, { 'apps/shop.yaml': base + waived }, {}, [operand]);
      expect([code, stdout]).toEqual([1, expect.stringMatching(/^1 profile checked.*The guarantee is weaker/)]);
    },
  );
});

test('a link out of the repository is named and not followed, and no profile is checked twice', async () => {
  const root = createRepository({ 'services/a.yaml': base, 'services/alias.yaml': { link: 'a.yaml' } });
  writeTree(root, { '../secret.yaml': 'token: hunter2\n', 'services/out.yaml': { link: '../../secret.yaml' } });
  const { code, stdout, stderr } = await check(root, 'services');
  expect([code, stderr.match(/(?<=Not checked: )\S+/g)]).toEqual([0, ['services/out.yaml']]);
  expect(stdout).toMatch(/^1 profile checked/);
});

test('flags without a profile have no counterpart in a revision', async () => {
  const cwd = createRepository({ 'services/a.yaml': base });
  const args = ['plan', '--throughput', '5/s', '--baseline', 'main'];
  const { code, stdout } = await runInMemory(args, { cwd, env: { PATH: process.env['PATH'] ?? '' } });
  expect([code, stdout]).toEqual([1, expect.stringContaining('cannot be compared')]);
});
