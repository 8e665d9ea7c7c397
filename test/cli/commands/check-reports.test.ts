import { expect, test } from 'vitest';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const inbox = 'source: kafka\ndatabase: postgres\ndesign: inbox-table\nthroughput: 100/s\n';

const report = async (profile: string, ...args: string[]): Promise<string> =>
  (await runInMemory(['check', 'a.yaml', ...args], { cwd: folderWith({ 'a.yaml': profile, '.base/a.yaml': inbox }) }))
    .stdout;

test.each([
  ['a short window', `${inbox}window: 1 h\nreplay: 3 d\n`, 'partial'],
  [
    'an overloaded store',
    `${inbox.replace('100', '400000')}provision.shards: 1\ninbox.messagesPerTransaction: 1\n`,
    '',
  ],
])('the CSV of a profile with %s claims neither a full guarantee nor 0 at risk', async (_name, profile, guarantee) => {
  const [heads = [], cells = []] = (await report(profile, '--format', 'csv'))
    .split('\r\n')
    .map((line) => line.split(','));
  const read = (head: string): string | undefined => cells[heads.indexOf(head)];
  expect(['safe', 'guarantee', 'atRisk [msg/day]'].map(read)).toEqual(['false', guarantee, '']);
});

test('two findings on one unsuitable design are one failure, with its fix', async () => {
  const profile = 'source: sqs\ndatabase: postgres\nthroughput: 100/s\ndesign: stored-offsets\n';
  expect((await report(profile, '--format', 'junit')).match(/<failure .*?>/g)).toEqual([
    expect.stringContaining('Use the recommended design: inbox table.'),
  ]);
  expect((await report(profile, '--format', 'github')).match(/^::error/gm)).toHaveLength(1);
  expect(await report(profile)).toMatch(/Failures \(1\)\n.*design\.unsuitable, reliance\.position-on-a-queue/);
});

test('money has one notation, outside the text of a budget', async () => {
  const budgets = ['--budget', 'bill <= $1', '--budget', 'totals.bill <= $1'];
  const text = await report(inbox.replace('100', '9000'), '--baseline', '.base', '--cost', 'aws-rds', ...budgets);
  expect(text.match(/actual \$[\d,]+, limit \$1\.00/g)).toHaveLength(2);
  expect(text).not.toContain('USD');
});

test('the table of profiles has one heading', async () => {
  expect(await report(`${inbox}peak: 3x\n`, '--baseline', '.base')).toMatch(/\nAll profiles\n +profile /);
});
