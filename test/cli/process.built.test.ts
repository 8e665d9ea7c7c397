import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runBuilt, starter } from './built-program.ts';
import { runInMemory } from './program.ts';
import { sampleCases } from '../sample-cases.ts';

const shell = (line: string) =>
  spawnSync('bash', ['-o', 'pipefail', '-c', line], { encoding: 'utf8', maxBuffer: 2 ** 26 });
const program = `'${process.execPath}' '${starter}'`;

const commandLines = [
  ['plan', '--preset', 'payments-ledger'],
  ['plan', '--preset', 'payments-ledger', '--set', 'inbox.store=postgres', '--format', 'json'],
  ['plan', '--preset', 'payments-ledger-queue', '--set', 'inbox.store=redis', '--format', 'markdown'],
  ['explain', 'inbox.bytes', '--preset', 'payments-ledger'],
  ['schema', 'plan'],
  ['presets'],
  ['--version'],
  ['-V'],
];

test.each(sampleCases(commandLines, 3))(
  'the built program prints what its source prints: %s %s %s %s',
  async (...argv) => {
    expect(runBuilt(argv)).toEqual(await runInMemory(argv));
  },
);

test('a reader that closes the pipe early causes no error', () => {
  for (const command of ['plan --preset payments-ledger', 'schema', 'plan --help']) {
    const { status, stderr } = shell(`${program} ${command} | head -1`);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  }
});

test('a pipe that is closed before the first write gives a one-line error and exit code 3', () => {
  const { status, stderr } = shell(`(sleep 1; ${program} plan --preset payments-ledger) | true`);
  expect({ status, stderr }).toEqual({
    status: 3,
    stderr: 'standard output cannot be written: broken pipe\n',
  });
});

test('large output reaches a slow pipe in full', () => {
  const { stdout } = shell(`${program} schema | (sleep 0.3; cat)`);
  expect(stdout.length).toBeGreaterThan(20_000);
  expect(() => JSON.parse(stdout) as unknown).not.toThrow();
});

test('output to a full non-blocking pipe is delivered in full', () => {
  // Another program at the same pipe may have asked it never to wait.
  const unwilling = `perl -MFcntl -e 'fcntl(STDOUT, F_SETFL, O_WRONLY | O_NONBLOCK) or die; exec @ARGV or die'`;
  const page = `${program} plan --preset payments-ledger --format html`;
  const { stdout, stderr } = shell(`${unwilling} ${page} | (sleep 1; cat)`);
  expect(stdout.length).toBeGreaterThan(2 ** 17);
  expect({ stdout, stderr }).toEqual({ stdout: shell(page).stdout, stderr: '' });
});

test('a closed standard output does not hide the exit code', () => {
  const line = `${program} plan --preset payments-ledger --throughput -1/s | head -1`;
  expect(shell(line).status).toBe(2);
});

test('reads a profile from a process substitution', () => {
  const { status, stdout } = shell(`${program} plan <(${program} presets show payments-ledger)`);
  expect(status).toBe(0);
  expect(stdout).toContain('145 GB');
});

test('SIGINT ends the program with the conventional status 130', async () => {
  const child = spawn(process.execPath, [starter, 'plan', '-'], { stdio: ['pipe', 'ignore', 'ignore'] });
  setTimeout(() => child.kill('SIGINT'), 500);
  const [code, signal]: unknown[] = await once(child, 'exit');
  // Ended by the signal itself, which a shell reports as 128 + 2.
  expect([code, signal]).toEqual([null, 'SIGINT']);
});

function listLoadedFiles(argv: readonly string[]): readonly string[] {
  const { stderr } = runBuilt(argv, { env: { NODE_DEBUG: 'esm' } });
  return [...new Set(stderr.match(/file:\/\/[^\s'"]+\/dist\/[^\s'"]+\.js/g))];
}

test('a plan loads the settings declarations only for a native name', () => {
  const loadsDeclarations = (setting: string): boolean =>
    listLoadedFiles(['plan', '--throughput=1/s', `--set=${setting}`]).some((url) =>
      readFileSync(new URL(url), 'utf8').includes('aws_sqs_queue'),
    );
  expect(loadsDeclarations('source.lease=30s')).toBe(false);
  expect(loadsDeclarations('VisibilityTimeout=30')).toBe(true);
});

test('--version does not load the planner, and a plan loads it from one file', () => {
  const listLargeFiles = (argv: readonly string[]): readonly string[] =>
    listLoadedFiles(argv).filter((url) => statSync(new URL(url)).size > 20_000);
  expect(listLargeFiles(['--version'])).toEqual([]);
  expect(listLargeFiles(['plan', '--preset', 'payments-ledger'])).toHaveLength(1);
});
