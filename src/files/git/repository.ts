// Reads git objects with plumbing commands only. They write nothing, and run no hook, filter or textconv program.
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import type { Fault } from '../../errors/input-error.ts';
import { describeSystemError, hasCode } from '../system-error.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * A revision cannot be read. This is no InputError, because an invalid baseline profile can be accepted, and a
 * baseline that has not been fetched must not.
 */
export class GitError extends Error {
  override readonly name = 'GitError';
  readonly fault: Omit<Fault, 'place'>;

  constructor(fault: Omit<Fault, 'place'>) {
    super(fault.message);
    this.fault = fault;
  }
}

export interface TreeEntry {
  /** From the root of the repository, with forward slashes. */
  readonly path: string;
  readonly kind: 'file' | 'directory' | 'link' | 'submodule';
  readonly id: string;
}

const kinds: Readonly<Record<string, TreeEntry['kind']>> = { '04': 'directory', '12': 'link', '16': 'submodule' };

/** A partial clone would fetch missing objects. Older versions of git know only the second variable. */
const offline = { GIT_NO_LAZY_FETCH: '1', GIT_ALLOW_PROTOCOL: '' };

/** Git sets these for a hook. They describe the outer repository, and must not apply to its submodules. */
const locationVariables = /^GIT_(?:DIR|WORK_TREE|COMMON_DIR|OBJECT_DIRECTORY|INDEX_FILE)$/;

/**
 * In a linked worktree, git gives a hook GIT_DIR but no GIT_WORK_TREE. Any directory would then count as the top of the
 * working tree, so GIT_DIR is kept only if git finds no repository without it.
 */
function preferDiscovery(directory: string, env: Environment): Environment {
  const { GIT_DIR: named, ...others } = env;
  if (named === undefined || env['GIT_WORK_TREE'] !== undefined) return env;
  const { status } = spawnSync('git', ['-C', directory, 'rev-parse', '--git-dir'], { env: others, windowsHide: true });
  return status === 0 ? others : env;
}

export class GitRepository {
  readonly #directory: string;
  readonly #env: Environment;

  /** @param directory any directory in the working tree */
  constructor(directory: string, env: Environment) {
    this.#directory = directory;
    this.#env = preferDiscovery(directory, env);
  }

  openSubmodule(directory: string): GitRepository {
    const variables = Object.entries(this.#env).filter(([name]) => !locationVariables.test(name));
    return new GitRepository(directory, Object.fromEntries(variables));
  }

  /** `root` is the relative path to the top of the working tree. */
  describe(): { readonly isShallow: boolean; readonly root: string } {
    const [isShallow, root = ''] = this.#read(['rev-parse', '--is-shallow-repository', '--show-cdup']).split('\n');
    return { isShallow: isShallow === 'true', root };
  }

  listRemotes(): readonly string[] {
    return this.#read(['remote']).split('\n').filter(Boolean);
  }

  /** Whether git ignores a file or directory that it does not track. False without git or a repository. */
  ignores(path: string): boolean {
    try {
      return this.#spawn(['check-ignore', '--quiet', '--', path]).status === 0;
    } catch (error) {
      if (error instanceof GitError) return false;
      throw error;
    }
  }

  /** The id of the commit that a revision names, if the repository has it. */
  findCommit(revision: string): string | undefined {
    // On standard input, a name that starts with a hyphen cannot be taken for an option.
    const { stdout } = this.#spawn(['cat-file', '--batch-check'], `${revision}^{commit}\n`);
    return /^([\da-f]+) commit \d+\n$/.exec(stdout.toString())?.[1];
  }

  /** Every entry of a commit, each directory before its contents. Undefined if a partial clone lacks a directory. */
  listTree(commit: string): readonly TreeEntry[] | undefined {
    const { status, stdout } = this.#spawn(['ls-tree', '-r', '-t', '-z', '--full-tree', commit]);
    if (status !== 0) return undefined;
    const lines = stdout.toString().split('\0').slice(0, -1);
    return lines.map((line) => {
      // MODE TYPE ID, a tab, and the path.
      const tab = line.indexOf('\t');
      const id = line.slice(line.lastIndexOf(' ', tab) + 1, tab);
      return { path: line.slice(tab + 1), kind: kinds[line.slice(0, 2)] ?? 'file', id };
    });
  }

  /** Yields each entry with the first `maxBytes` of its content, or with undefined if a partial clone lacks it. */
  *readBlobs<Entry extends TreeEntry>(
    entries: readonly Entry[],
    maxBytes: number,
  ): Generator<readonly [Entry, Buffer | undefined]> {
    for (let done = 0; done < entries.length;) {
      const rest = entries.slice(done);
      // Git is stopped when the buffer is full, so the remainder of a large file is never decompressed.
      const { stdout } = this.#spawn(['cat-file', '--batch'], rest.map(({ id }) => `${id}\n`).join(''), 2 * maxBytes);
      let offset = 0;
      for (const entry of rest) {
        const start = stdout.indexOf('\n', offset) + 1;
        const size = Number(/ blob (\d+)\n$/.exec(stdout.toString('latin1', offset, start))?.[1]);
        const end = start + Math.min(size, maxBytes);
        const isComplete = end <= stdout.length;
        // The next call starts with this entry. The first one always fits, so it is incomplete only if it is missing.
        if (!isComplete && offset > 0) break;
        done += 1;
        yield [entry, isComplete ? stdout.subarray(start, end) : undefined];
        if (!isComplete) break;
        offset = start + size + 1;
      }
    }
  }

  #read(args: readonly string[]): string {
    const { status, stdout, stderr } = this.#spawn(args);
    if (status === 0) return stdout.toString();
    const [reason = '', ...details] = stderr
      .toString()
      .trim()
      .split(/\s*\n\s*/);
    throw new GitError({ message: `git failed: ${reason.replace(/^fatal: /, '')}`, details });
  }

  #spawn(args: readonly string[], input = '', maxBuffer = Infinity): SpawnSyncReturns<Buffer> {
    const result = spawnSync('git', ['-C', this.#directory, '-c', 'core.fsmonitor=false', ...args], {
      env: { ...this.#env, ...offline, LC_ALL: 'C' },
      input,
      maxBuffer,
      windowsHide: true,
    });
    const { error } = result;
    if (error === undefined || ['ENOBUFS', 'EPIPE', 'EOF'].some((code) => hasCode(error, code))) return result;
    const reason = hasCode(error, 'ENOENT') ? 'is not installed' : `cannot be run: ${describeSystemError(error)}`;
    throw new GitError({ message: `git ${reason}` });
  }
}
