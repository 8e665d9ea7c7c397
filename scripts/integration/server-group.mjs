import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  chownSync,
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  statfsSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { freemem, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { programPath } from './tools.mjs';

/** @typedef {import('node:child_process').SpawnOptions} SpawnOptions */

const nobody = 65_534;
const startTimeout = 300_000;

/** PostgreSQL and PgBouncer refuse to run as root. */
export const unprivileged = process.getuid?.() === 0 ? { uid: nobody, gid: nobody } : {};

const memoryFolder = '/dev/shm';
/** For the data of a full run, and for the processes beside it. */
const neededBytes = 8e9;

/** In memory, a server's syncs cost nothing. A container has only 64 MB there by default. */
function findDataFolder() {
  if (!existsSync(memoryFolder)) return tmpdir();
  const { bavail, bsize } = statfsSync(memoryFolder);
  return Math.min(bavail * bsize, freemem()) >= neededBytes ? memoryFolder : tmpdir();
}

/** Server processes with their ports and temporary data, removed together. */
export class ServerGroup {
  #root;
  /** @type {Set<import('node:child_process').ChildProcess>} */
  #running = new Set();
  #started = 0;
  // Below the ephemeral range, so that no outgoing connection takes a port before its server binds it.
  #nextPort = 21_000 + (process.pid % 100) * 40;

  /** @param {{ onDisk?: boolean }} options A measurement of I/O needs a real disk. */
  constructor({ onDisk = false } = {}) {
    this.#root = mkdtempSync(join(onDisk ? tmpdir() : findDataFolder(), 'dedup-servers-'));
    chmodSync(this.#root, 0o755);
  }

  /** @param {string} name @param {SpawnOptions} owner */
  createFolder(name, { uid, gid } = {}) {
    const folder = join(this.#root, name);
    mkdirSync(folder);
    if (uid !== undefined && gid !== undefined) chownSync(folder, uid, gid);
    return folder;
  }

  /** @returns {Promise<number>} */
  async findPort() {
    const port = this.#nextPort++;
    const listener = createServer().listen(port, '127.0.0.1');
    try {
      await once(listener, 'listening');
    } catch {
      return this.findPort();
    }
    await once(listener.close(), 'close');
    return port;
  }

  /**
   * Runs a setup command to completion.
   * @param {string} program @param {string[]} args @param {SpawnOptions} options
   */
  async run(program, args, options = {}) {
    const { child, readLog } = this.#spawn(program, args, options);
    await once(child, 'exit');
    if (child.exitCode !== 0) throw new Error(`${program} failed:\n${readLog()}`);
  }

  /**
   * Starts a server and waits until its log matches `ready`.
   * @param {string} program @param {string[]} args @param {RegExp} ready @param {SpawnOptions} options
   */
  async start(program, args, ready, options = {}) {
    const { child, readLog } = this.#spawn(program, args, options);
    const deadline = Date.now() + startTimeout;
    while (!ready.test(readLog())) {
      if (!this.#running.has(child) || Date.now() > deadline)
        throw new Error(`${program} did not start:\n${readLog()}`);
      await sleep(200);
    }
  }

  /** The data is disposable, so no server needs a clean shutdown. */
  stop() {
    for (const { pid } of this.#running) if (pid !== undefined) process.kill(-pid, 'SIGKILL');
    this.#running.clear();
    rmSync(this.#root, { recursive: true, force: true, maxRetries: 10 });
  }

  /** @param {string} program @param {string[]} args @param {SpawnOptions} options */
  #spawn(program, args, options) {
    const log = join(this.#root, `${++this.#started}-${program}.log`);
    const output = openSync(log, 'a');
    const child = spawn(programPath(program), args, {
      ...options,
      env: { ...process.env, LC_ALL: 'C.UTF-8', ...options.env },
      cwd: this.#root,
      detached: true,
      stdio: ['ignore', output, output],
    });
    closeSync(output);
    this.#running.add(child);
    child.once('exit', () => this.#running.delete(child));
    return { child, readLog: () => readFileSync(log, 'utf8') };
  }
}
