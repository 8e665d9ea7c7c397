import { join, relative, resolve } from 'node:path';
import { quoteForShell } from '../../../errors/shell-word.ts';
import { GitError, GitRepository } from '../../../files/git/repository.ts';
import { hasProfileExtension } from '../../../files/operands.ts';
import { presetNames } from '../../../files/profile-files.ts';
import { findClosestMatch } from '../../../units/index.ts';
import type { Io } from '../../io.ts';

/** What `REVISION` or `REVISION:PATH` refers to. */
export interface FoundRevision {
  readonly name: string;
  /** From the root of the repository. */
  readonly path: string | undefined;
  readonly repository: GitRepository;
  readonly commit: string;
  readonly workingTree: string;
}

/** A colon between braces, as in `main@{10:00}`, belongs to the revision. */
const syntax = /^((?:[^:{\p{Cc}]|\{[^}\p{Cc}]*\})+)(?::(.*))?$/u;

/**
 * Looks up an operand that is not an existing path in the repository of the current directory.
 * @returns undefined if the operand is more likely a mistyped file name
 * @throws GitError if there is no such revision.
 */
export function findRevision(operand: string, { cwd, env }: Io): FoundRevision | undefined {
  const [, name, path] = syntax.exec(operand) ?? [];
  if (name === undefined) return undefined;
  const repository = new GitRepository(cwd, env);
  const isFileName = hasProfileExtension(name);
  try {
    const { isShallow, root } = repository.describe();
    const commit = repository.findCommit(name);
    if (commit === undefined) throw reportUnknown(name, repository.listRemotes(), isShallow);
    const workingTree = resolve(cwd, root);
    // As in git, the path starts at the root of the repository unless it starts with `./` or `../`.
    const fromRoot = path !== undefined && /^\.\.?(?:\/|$)/.test(path) ? relative(workingTree, join(cwd, path)) : path;
    return { name, path: fromRoot, repository, commit, workingTree };
  } catch (error) {
    if (!(error instanceof GitError)) throw error;
    if (isFileName) return undefined;
    const preset = findClosestMatch(operand, presetNames());
    throw new GitError({
      expected: 'a git revision, a directory, a profile, preset:NAME or a saved JSON plan',
      ...error.fault,
      message: `no such file or directory, and ${error.message}`,
      ...(preset !== undefined && { suggestion: `preset:${preset}` }),
    });
  }
}

function reportUnknown(name: string, remotes: readonly string[], isShallow: boolean): GitError {
  const message = `this ${isShallow ? 'shallow clone' : 'repository'} has no such revision`;
  const [, start = '', steps = ''] =
    /^(.*?)((?:[~^]|@\{).*)?$/.exec(name.replace(/^refs\/(?:remotes|heads)\//, '')) ?? [];
  const named = remotes.find((each) => start.startsWith(`${each}/`));
  const remote = named ?? (remotes.includes('origin') ? 'origin' : remotes[0]);
  if (remote === undefined) return new GitError({ message });
  const needsHistory = steps !== '' || /^[\da-f]{7,39}$/.test(start);
  const depth = isShallow ? [needsHistory ? '--unshallow' : '--depth=1'] : [];
  const command = ['git fetch', ...depth, ...[remote, ...listRefspec(start, named)].map(quoteForShell)].join(' ');
  return new GitError({ message: `${message}. Correct the name, or fetch it`, example: command });
}

/** A clone of a single branch creates a ref for another branch or tag only if the refspec names one. */
function listRefspec(name: string, remote: string | undefined): readonly string[] {
  if (remote !== undefined) return [`+${name.slice(remote.length + 1)}:refs/remotes/${name}`];
  if (/^[\da-f]{40,}$/.test(name)) return [name];
  if (/^(?:[\da-f]{7,}|[A-Z_]*HEAD|@|-.*|)$/.test(name)) return [];
  return /^v?\d/.test(name) ? ['tag', name] : [`${name}:${name}`];
}
