import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

test.each([
  ['a list of users', 'root:x:0:0:hunter2:/root:/bin/bash\ndaemon:x:1:1::/\n'],
  ['a file of environment variables', 'API_TOKEN=hunter2\nDB_PASSWORD=hunter2\n'],
  ['secrets in YAML', 'apiToken: hunter2\ndatabase:\n  user: root\n  pass: hunter2\n'],
  ['a list in YAML', '- hunter2\n- hunter2\n'],
  ['broken YAML', 'token: "hunter2\nother: [hunter2\n'],
  ['a private key', '-----BEGIN KEY-----\nhunter2\n-----END KEY-----\n'],
])('a file that is not a profile is rejected without printing its content: %s', async (_what, text) => {
  const cwd = folderWith({ '.hidden': text, 'service.yaml': 'extends: ./.hidden\n', 'direct.yaml': text });
  for (const argv of [
    ['plan', 'direct.yaml'],
    ['check', 'direct.yaml', '--format', 'json'],
  ]) {
    const { code, stdout, stderr } = await runInMemory(argv, { cwd });
    expect(code).toBe(2);
    expect(stdout + stderr).toContain('direct.yaml');
    expect(stdout + stderr).not.toContain('hunter2');
  }
  for (const argv of [
    ['plan', 'service.yaml'],
    ['plan', '--preset', 'payments-ledger', '--budgets', 'direct.yaml'],
    ['plan', '--preset', 'payments-ledger', '--baseline', 'direct.yaml'],
    ['diff', 'direct.yaml', 'preset:payments-ledger'],
    ['observe', '--summary', 'direct.yaml'],
  ]) {
    const { code, stdout, stderr } = await runInMemory(argv, { cwd });
    expect([argv, code]).toEqual([argv, 2]);
    expect(stdout + stderr).not.toContain('hunter2');
  }
});

test.each([
  ['Latin-1', Buffer.from('name: orders\ndescription: caf\xe9\n', 'latin1'), 'service.yaml:2'],
  ['UTF-16 without a byte order mark', Buffer.from('name: caf\xe9\n', 'utf16le'), 'service.yaml:1'],
])('a profile in %s is rejected with its line', async (_encoding, bytes, place) => {
  const cwd = folderWith({});
  writeFileSync(join(cwd, 'service.yaml'), bytes);
  const { code, stderr } = await runInMemory(['plan', 'service.yaml'], { cwd });
  expect(code).toBe(2);
  expect(stderr).toContain(`${place}: cannot be read: it is not valid UTF-8`);
});

test('a profile may start with a byte order mark', async () => {
  const cwd = folderWith({ 'service.yaml': '\ufeffextends: payments-ledger\n' });
  expect((await runInMemory(['plan', 'service.yaml'], { cwd })).code).toBe(0);
});

test('a pipe of events is rejected, since a log is read several times', async () => {
  const cwd = folderWith({});
  execFileSync('mkfifo', [join(cwd, 'silent.csv')]);
  const { code, stderr } = await runInMemory(['observe', 'silent.csv', '--key', 'id', '--time', 'at'], { cwd });
  expect(code).toBe(2);
  expect(stderr).toMatch(/silent.* pipe/);
});

test.each([['/dev/zero'], ['/dev/urandom']])(
  'the endless device %s is rejected wherever a file is read',
  async (device) => {
    for (const argv of [
      ['plan', device],
      ['settings', device],
      ['observe', '--summary', device],
      ['plan', '--preset', 'payments-ledger', '--budgets', device],
    ]) {
      const { code, stderr } = await runInMemory(argv);
      expect([argv, code]).toEqual([argv, 2]);
      expect(stderr).toContain('cannot be read: it is a device');
    }
  },
);
