import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync } from 'node:fs';
import { devNull } from 'node:os';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { readInput, readVariable, childEnvironment } from './environment.mjs';

export const checkoutDirectory = resolve(readInput('working-directory'));

/** The worktree of the baseline commit. It is hidden, so that the `check` command does not search it for profiles. */
export const baselineDirectory = '.dedup-planner-base';

/** The git repository of the workflow that runs this action. Commands run in the current directory. */
export class Checkout {
  #env;

  /** @param {[string, string][]} credentials git settings, which are passed in the environment and never stored */
  constructor(credentials = []) {
    // In a container job, another user owns the checkout, and git would reject it without safe.directory.
    const settings = [['safe.directory', checkoutDirectory], ['core.hooksPath', devNull], ...credentials];
    /** @type {NodeJS.ProcessEnv} */
    const env = { ...childEnvironment, GIT_TERMINAL_PROMPT: '0', GIT_LFS_SKIP_SMUDGE: '1' };
    let count = Number(readVariable('GIT_CONFIG_COUNT'));
    for (const [key, value] of settings) {
      env[`GIT_CONFIG_KEY_${count}`] = key;
      env[`GIT_CONFIG_VALUE_${count++}`] = value;
    }
    this.#env = { ...env, GIT_CONFIG_COUNT: String(count) };
  }

  readHead() {
    // HEAD^1 does not resolve in a shallow clone, but the commit object still names its parents.
    const [header = ''] = this.#git('cat-file', 'commit', 'HEAD').split('\n\n');
    return { sha: this.#git('rev-parse', 'HEAD'), parents: header.match(/(?<=^parent )\w+$/gm) ?? [] };
  }

  /**
   * Whether the checkout is this commit or builds on it, as it does after a step that commits generated files.
   * @param {string} commit
   */
  contains(commit) {
    return (
      this.readHead().parents.some((parent) => parent === commit) ||
      this.#spawn(['merge-base', '--is-ancestor', commit, 'HEAD']).status === 0
    );
  }

  /** @param {string} branch the name of a branch on the remote `origin` */
  findMergeBase(branch) {
    // In a shallow clone, git can find an older common ancestor or none, so fetch the full history.
    this.#fetchFromOrigin(`refs/heads/${branch}`, '--unshallow');
    return this.#git('merge-base', 'HEAD', 'FETCH_HEAD');
  }

  /**
   * Checks out a revision in `baselineDirectory` while `use` runs.
   * @template T
   * @param {string} revision @param {(commit: string) => T} use
   */
  withBaseline(revision, use) {
    const commit = this.#fetch(revision);
    this.#git('worktree', 'add', '--force', '--detach', baselineDirectory, commit);
    try {
      return use(commit);
    } finally {
      this.#git('worktree', 'remove', '--force', baselineDirectory);
    }
  }

  /**
   * Adds the profile paths that the baseline worktree lacks. A renamed profile is copied to its new path, because the
   * `check` command pairs profiles by path. For a new path, an empty directory is created, because `check` would
   * otherwise reject a baseline that contains only unrelated profiles.
   * @param {string} commit the baseline commit
   * @param {string[]} operands the files, directories and globs that are passed to `check`
   * @returns {string[]} the paths that are new, rather than moved
   */
  addMissingPaths(commit, operands) {
    const isMissing = (/** @type {string} */ path) => !existsSync(join(baselineDirectory, path));
    const missing = operands.map(findExistingPart).filter((path) => path.split(sep)[0] !== '..' && isMissing(path));
    if (missing.length === 0) return [];
    // Profiles are short, so one edit can take them below git's default similarity of 50%.
    const renames = this.#git('diff-tree', '-r', '-z', '-M20%', '--name-status', '--diff-filter=R', commit, 'HEAD');
    for (const fields = renames.split('\0'); fields.length >= 3;) {
      const [, from = '', to = ''] = fields.splice(0, 3);
      if (isMissing(from) || !missing.some((path) => join(to, sep).startsWith(path + sep))) continue;
      mkdirSync(dirname(join(baselineDirectory, to)), { recursive: true });
      copyFileSync(join(baselineDirectory, from), join(baselineDirectory, to));
    }
    const added = missing.filter(isMissing);
    // `check` treats the baseline as a checkout of the repository if it contains the first segment of a profile path.
    for (const [top = ''] of added.map((path) => path.split(sep))) {
      if (isMissing(top)) mkdirSync(join(baselineDirectory, top));
    }
    return added;
  }

  /** @param {string} revision */
  #fetch(revision) {
    // Only a full commit hash can skip the fetch, because the local copy of a branch can be out of date.
    if (/^[\da-f]{40,}$/.test(revision) && this.#spawn(['cat-file', '-e', revision]).status === 0) return revision;
    this.#fetchFromOrigin(revision, '--depth=1');
    return this.#git('rev-parse', 'FETCH_HEAD^{commit}');
  }

  /** @param {string} revision @param {'--depth=1' | '--unshallow'} extent applies only to a shallow clone */
  #fetchFromOrigin(revision, extent) {
    // On a full clone, --depth would truncate the history that later steps of the workflow may need.
    const options = this.#git('rev-parse', '--is-shallow-repository') === 'true' ? [extent] : [];
    this.#git('fetch', '--no-tags', '--no-recurse-submodules', ...options, '--', 'origin', revision);
  }

  /** @param {string[]} args */
  #git(...args) {
    const { status, stdout, stderr, error } = this.#spawn(args);
    if (status !== 0) throw new Error(`git ${args.join(' ')} failed: ${error?.message ?? stderr.trim()}`);
    return stdout.trim();
  }

  /** @param {string[]} args */
  #spawn(args) {
    return spawnSync('git', args, { env: this.#env, encoding: 'utf8', maxBuffer: Infinity });
  }
}

/**
 * The longest prefix of a path or glob that exists: `services/*.yaml` gives `services`.
 * @param {string} operand
 * @returns {string}
 */
const findExistingPart = (operand) =>
  existsSync(operand) ? relative('.', operand) : findExistingPart(dirname(operand));
