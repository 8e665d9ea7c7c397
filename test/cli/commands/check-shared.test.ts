import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadProfile, plan, summarize } from '../../../src/index.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const company = 'source: sqs\ndatabase: postgres\ndesign: inbox-table\nwindow: 7d\n';
const run = (command: string, files: Record<string, string>, width = 300) =>
  runInMemory(command.split(' '), { cwd: folderWith(files), env: { COLUMNS: String(width) } });

describe('a list under extends', () => {
  const load = (list: string) => {
    const cwd = folderWith({
      'base.yaml': 'throughput: 1/s',
      'two.yaml': 'extends: base.yaml\nthroughput: 2/s',
      'three.yaml': 'throughput: 3/s',
      'sibling.yaml': 'extends: base.yaml',
      'preset.yaml': 'extends: sqs-to-postgres',
      'a.yaml': `extends: [${list}]`,
    });
    return loadProfile({ file: join(cwd, 'a.yaml') });
  };

  it.each([
    ['two.yaml, three.yaml', 3],
    ['three.yaml, two.yaml', 2],
    ['three.yaml, sibling.yaml', 1],
    ['two.yaml, sibling.yaml', 2],
    ['sqs-to-postgres, two.yaml', 2],
    ['two.yaml, preset.yaml', 2],
  ])('[%s] gives %i msg/s', (list, rate) => {
    expect(load(list).inputs.get('workload.throughput')?.value).toBe(rate);
  });

  it.each([
    ['two.yaml, a.yaml', /:1:21 extends.*extends itself/],
    ['two.yaml, missing.yaml', /:1:21 extends.*cannot be read/],
    ['two.yaml, sqs-to-postgres', /a preset cannot override a file/],
    ['[two.yaml]', /list/],
  ])('rejects [%s]', (list, message) => {
    expect(() => load(list)).toThrow(message);
  });
});

describe('the table of check', () => {
  const text = `${company}throughput: 400/s\ncost: aws-rds\n`;
  const files = { 'services/notifications/staging.yaml': text, 'services/orders/prod.yaml': text };

  it('has one line for each profile with the metrics of its summary, as does the CSV', async () => {
    const { cost, disk, iops } = summarize(plan(loadProfile({ text })));
    const { stdout } = await run('check services', files, 80);
    expect(stdout.match(/(?<=[✓!✗] )services\/.*/g)).toEqual(
      Object.keys(files).map(() => expect.stringContaining(`$${cost?.toFixed(2)}`)),
    );
    expect(stdout).toContain(`Total load: ${Math.round((2 * Number(disk)) / 1e9)} GB of disk`);
    const [heads = [], cells = []] = (await run('check services --format csv', files)).stdout
      .split('\r\n')
      .map((line) => line.split(','));
    expect(['cost [USD]', 'disk [B]', 'iops'].map((head) => Number(cells[heads.indexOf(head)]))).toEqual([
      cost,
      disk,
      iops,
    ]);
  });

  it('counts the disk of every shard', async () => {
    // 50.4 GB and 20% of headroom.
    expect((await run('check a.yaml', { 'a.yaml': `${text}provision.shards: 4` })).stdout).toContain('60.5 GB of disk');
  });

  it('marks totals that lack a profile', async () => {
    expect((await run('check .', { ...files, 'a.yaml': 'window: soon' })).stdout).toMatch(
      /at least 121 GB of disk, at least \S+ vCPUs, at least \S+ IOPS/,
    );
  });

  it.each([
    ['replay: 30d', '1 unsafe'],
    ['replay: 30d\naccept: [{rule: window.not-covered, reason: rare}]', '1 unsafe but accepted'],
    ['budgets: [size <= 1 GB]', '1 over budget'],
  ])('does not count %j as passed', async (line, verdict) => {
    for (const format of ['text', 'markdown', 'github']) {
      const { code, stdout } = await run(`check a.yaml --fail-on never --format ${format}`, { 'a.yaml': text + line });
      expect(code).toBe(0);
      expect(stdout).toContain(`: ${verdict}`);
    }
  });
});
