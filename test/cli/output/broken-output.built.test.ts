import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { starter } from '../built-program.ts';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';
import { sampleCases } from '../../sample-cases.ts';

const plan = `'${process.execPath}' '${starter}' plan --preset payments-ledger`;
const shell = (line: string, cwd = folderWith({})) => {
  const { status, stdout, stderr } = spawnSync('bash', ['-c', line], { cwd, encoding: 'utf8', timeout: 120_000 });
  return { status, stdout, stderr };
};

test.each([
  [
    'standard output on a full disk',
    `${plan} >/dev/full`,
    'standard output cannot be written: no space left on device\n',
  ],
  [
    'an output file on a full disk',
    `${plan} --output /dev/full`,
    '--output /dev/full: cannot be written: no space left on device\n',
  ],
])('%s ends in one line and exit code 3', (_what, line, said) => {
  expect(shell(line)).toEqual({ status: 3, stdout: '', stderr: said });
});

test('a named pipe is read until its writer closes it', () => {
  const cwd = folderWith({});
  execFileSync('mkfifo', [join(cwd, 'slow')]);
  const writer = "(sleep 1; { echo 'throughput: 5/s'; sleep 1; echo 'name: piped'; } > slow) &";
  const { status, stdout } = shell(`${writer} '${process.execPath}' '${starter}' plan slow`, cwd);
  expect([status, stdout]).toEqual([0, expect.stringContaining('piped')]);
});

test('a file name cannot inject a CI workflow command', () => {
  const cwd = folderWith({});
  const folder = join(cwd, 'a\n::stop-commands::x');
  mkdirSync(folder);
  writeFileSync(join(folder, 's.yaml'), 'name: "##[error] x"\nextends: payments-ledger\n');
  for (const format of sampleCases(['github', 'text', 'json', 'markdown', 'csv', 'junit'], 3)) {
    const line = `'${process.execPath}' '${starter}' check */s.yaml --budget 'inbox.bytes <= 1 GB' --format ${format}`;
    const { stdout, stderr } = shell(line, cwd);
    const lines = `${stdout}\n${stderr}`.split('\n');
    // GitHub trims a line before it looks for `::`, and finds `##[` anywhere.
    const commands = lines.filter((text) => text.trimStart().startsWith('::') || text.includes('##['));
    expect(commands.filter((text) => !(format === 'github' && text.startsWith('::error file=a%0A')))).toEqual([]);
  }
});

test('an existing file is overwritten when this tool wrote it, and else only by force', async () => {
  const cwd = folderWith({ 'notes.md': 'my notes', 'profile.yaml': '# for dedup-planner\nextends: payments-ledger\n' });
  const run = (...argv: string[]) => runInMemory([...argv, '--preset', 'payments-ledger'], { cwd });
  for (const file of ['notes.md', 'profile.yaml']) {
    const old = readFileSync(join(cwd, file), 'utf8');
    const refused = await run('plan', '--output', file);
    expect(refused.code).toBe(2);
    expect(refused.stderr).toContain('or --force');
    expect(readFileSync(join(cwd, file), 'utf8')).toBe(old);
    expect((await run('plan', '--output', file, '--force')).code).toBe(0);
  }
  for (const file of ['plan.md', 'plan.txt', 'plan.json', 'plan.html']) {
    for (const round of [1, 2]) expect([round, await run('plan', '--output', file)]).toEqual([round, silent]);
  }
  const sweep = ['sweep', '--vary', 'inbox.window=1h..1d', '--output', 's.csv'];
  for (const round of [1, 2]) expect([round, await run(...sweep)]).toEqual([round, silent]);
});

const silent = { code: 0, stdout: '', stderr: '' };
