import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { listen } from '../connections/listen.ts';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { starter } from '../../cli/built-program.ts';
import { measuredStores, prepareStores } from './measured-stores.ts';

let release = async (): Promise<void> => {};
beforeAll(async () => {
  release = await prepareStores();
}, 900_000);
afterAll(() => release());

interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs `measure` with far more rows than there is time for, and sends a signal when its space stands. */
async function measuring(
  address: string,
  spaces: () => Promise<readonly string[]>,
  signal?: NodeJS.Signals,
): Promise<Ended> {
  const child = spawn(process.execPath, [
    starter,
    'measure',
    '--store',
    address,
    '--rows',
    '20M',
    '--order',
    'ascending',
  ]);
  const output = { stdout: '', stderr: '' };
  child.stdout.on('data', (text: Buffer) => (output.stdout += text.toString()));
  child.stderr.on('data', (text: Buffer) => (output.stderr += text.toString()));
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
  const early = ended.then(() => Promise.reject(new Error(`ended by itself: ${output.stderr}`)));
  while ((await Promise.race([spaces(), early])).length === 0) await pause(20);
  await pause(150);
  early.catch(() => {});
  if (signal !== undefined) child.kill(signal);
  const late = setTimeout(() => child.kill('SIGKILL'), 20_000);
  const code = await ended;
  clearTimeout(late);
  return { code, ...output };
}

const pause = (milliseconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, milliseconds));

function run(...argv: readonly string[]): Promise<Ended> {
  const child = spawn(process.execPath, [starter, ...argv]);
  const output = { stdout: '', stderr: '' };
  child.stdout.on('data', (text: Buffer) => (output.stdout += text.toString()));
  child.stderr.on('data', (text: Buffer) => (output.stderr += text.toString()));
  return new Promise((resolve) => child.once('close', (code) => resolve({ code, ...output })));
}

describe.concurrent.each(measuredStores)('measure --store with $name', ({ address, spaces }) => {
  test.each(['SIGINT', 'SIGTERM'] as const)(
    'leaves nothing behind after %s, and exits with 130',
    { concurrent: false },
    async (signal) => {
      const { code, stdout, stderr } = await measuring(address, spaces, signal);
      expect(stderr).toMatch(/^Cancelled[^\n]*\n$/);
      expect(stdout).toBe('');
      expect(code).toBe(130);
      expect(await spaces()).toEqual([]);
    },
  );

  test('leaves test data after SIGKILL, which --clean removes', { concurrent: false }, async () => {
    await measuring(address, spaces, 'SIGKILL');
    expect(await spaces()).not.toEqual([]);
    const first = await run('measure', '--clean', '--store', address);
    expect(first).toEqual({
      code: 0,
      stdout: expect.stringMatching(/^removed dedup_planner_\w+, created \S+Z\n$/),
      stderr: '',
    });
    expect(await spaces()).toEqual([]);
    const second = await run('measure', '--clean', '--store', address);
    expect(second.stdout).toMatch(/^no leftover test data in /);
  });
});

test('measures PGlite by default, and prints no progress when piped', async () => {
  const { code, stdout, stderr } = await run('measure', '--rows', '20k', '--order', 'ascending', '--format', 'json');
  expect(stderr).toBe('');
  expect(code).toBe(0);
  const document: unknown = JSON.parse(stdout);
  expect(document).toMatchObject({
    schema: 'dedup-planner/measurement/v1',
    server: expect.stringMatching(/^PGlite \(PostgreSQL 18/),
    rows: 20_000,
    parts: [{ part: 'heap' }, { part: 'unique index' }, { part: 'cleanup index' }],
    total: { modelledBytesPerRow: expect.closeTo(117.8 + 22.4, 0), measuredBytesPerRow: expect.closeTo(119 + 23.3, 0) },
  });
});

/** Forwards to a server until the load has begun. After that it neither forwards nor closes any connection. */
async function startFreezingProxy(address: string) {
  const url = new URL(address);
  const target = { host: url.hostname, port: Number(url.port) };
  let sent = 0;
  const isFrozen = (): boolean => sent > 100_000;
  const proxy = createServer({ allowHalfOpen: true }, (client) => {
    if (isFrozen()) return;
    const upstream = connect(target).on('error', () => undefined);
    upstream.on('data', (data) => isFrozen() || client.write(data));
    client.on('close', () => upstream.destroy());
    client.on('data', (data) => {
      sent += data.length;
      if (isFrozen()) proxy.emit('frozen');
      else upstream.write(data);
    });
  });
  const { port, close } = await listen(proxy);
  url.port = String(port);
  return { url: url.href, frozen: once(proxy, 'frozen'), close };
}

test.concurrent.each(measuredStores.filter(({ name }) => name !== 'SQLite'))(
  'SIGTERM ends a run on a hung $name server, and --clean removes its data',
  async ({ address, spaces }) => {
    const proxy = await startFreezingProxy(address);
    const args = [starter, 'measure', '--store', proxy.url, '--timeout', '1h'];
    const child = spawn(process.execPath, args, { timeout: 90_000, killSignal: 'SIGKILL' });
    const stderr = child.stderr.toArray();
    await proxy.frozen;
    child.kill('SIGTERM');
    await once(child, 'close');
    proxy.close();
    expect(child.signalCode).toBeNull();
    expect(child.exitCode).not.toBe(0);
    expect((await stderr).join('')).toContain('measure --clean');
    expect((await run('measure', '--clean', '--store', address)).stdout).toContain('removed');
    expect(await spaces()).toEqual([]);
  },
);
