import { describe, expect, it } from 'vitest';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const service = 'extends: payments-ledger\ninbox: {window: 14 d}\n';

const diff = async (cwd: string, ...argv: string[]) => runInMemory(['diff', ...argv], { cwd, stdin: service });

async function withSaved(): Promise<string> {
  const cwd = folderWith({ 'service.yaml': service });
  await runInMemory(['plan', '--preset', 'payments-ledger', '--format', 'json', '--output', 'main.json'], { cwd });
  return cwd;
}

describe('diff', () => {
  it.each([
    ['preset:payments-ledger', 'service.yaml'],
    ['main.json', 'service.yaml'],
    ['main.json', '-'],
    ['preset:payments-ledger', '-'],
  ])('of %s and %s reports what changed', async (base, head) => {
    const { code, stdout, stderr } = await diff(await withSaved(), base, head);
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toMatch(/window \(input\) +7 d +14 d/);
    expect(stdout).toMatch(/The design \(offsets \+ dedup table\) and its figures stay the same/);
  });

  it.each(['text', 'markdown'])('labels an input and the result of the same name differently in %s', async (format) => {
    const kafka = 'source: kafka\ndatabase: postgres\nthroughput: 800/s\npartitions: 12\n';
    const cwd = folderWith({
      'a.yaml': `${kafka}design: stored-offsets\nwindow: 3d\nresend-window: 1d`,
      'b.yaml': `${kafka}design: inbox-table\nwindow: 7d`,
    });
    const { stdout } = await diff(cwd, 'a.yaml', 'b.yaml', '--format', format);
    const rows = stdout.replaceAll(/[|`]/g, '').match(/(?<=^ +)(?:window|design) .*/gm) ?? [];
    expect(rows.map((row) => row.replaceAll(/ +/g, ' ').trim()).toSorted()).toEqual([
      'design (input) stored-offsets inbox-table',
      'design offsets + dedup table inbox table',
      'window (input) 3 d 7 d',
      'window 1 d 7 d +600%',
    ]);
  });

  it('of a plan that was saved and the profile it was made of is empty', async () => {
    const { stdout } = await diff(await withSaved(), 'main.json', 'preset:payments-ledger');
    expect(stdout.match(/No changes\./g)).toHaveLength(1);
    expect(stdout).toContain('main.json (saved by ');
  });

  it.each(['json', 'markdown', 'text'])('supports the format %s, on standard output and in a file', async (format) => {
    const cwd = await withSaved();
    const { stdout } = await diff(cwd, 'main.json', 'service.yaml', '--format', format);
    expect(stdout).toContain('window');
    const { code } = await diff(cwd, 'main.json', 'service.yaml', '--format', format, '--output', 'out');
    expect(code).toBe(0);
  });

  it.each([
    [[], 'missing BASE and HEAD arguments'],
    [['main.json'], 'missing HEAD argument'],
    [['-', '-'], 'BASE and HEAD cannot both be standard input'],
    [['main.json', 'nowhere.yaml'], 'nowhere.yaml: cannot be read'],
    [['main.json', 'preset:payments-leger'], 'did you mean "payments-ledger"?'],
    [['main.json', 'service.yaml', 'more.yaml'], 'unexpected argument "more.yaml"'],
    [
      ['newer.json', 'service.yaml'],
      'the plan uses a newer format (v3, written by version 9.9.9); this version reads v2',
    ],
    [['main.json', 'service.yaml', '--output', 'service.yaml'], 'it is an input of this command'],
  ])('of %j is rejected with the reason', async (argv, message) => {
    const cwd = folderWith({
      'service.yaml': service,
      'main.json': service,
      'newer.json': '{"schema": "dedup-planner/plan/v3", "version": "9.9.9"}',
    });
    const { code, stdout, stderr } = await diff(cwd, ...argv);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain(message);
  });

  it('reports the errors of BASE and HEAD together', async () => {
    const cwd = folderWith({ 'a.yaml': 'inbox: {window: 3 rows}', 'b.yaml': 'a: b' });
    const { stderr } = await diff(cwd, 'a.yaml', 'b.yaml');
    expect(stderr).toContain('a.yaml:1:17 inbox.window');
    expect(stderr).toContain('b.yaml:1:1');
  });
});
