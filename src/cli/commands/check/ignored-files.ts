// A baseline has only what is committed, so it lacks the files that git ignores, such as those in `node_modules`.
import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { GitRepository } from '../../../files/git/repository.ts';
import { displayName } from '../../../files/profile-files.ts';
import { isInside, listAncestors, resolveLinks } from '../../../files/repository.ts';
import { InputError, type ProfileSources } from '../../../profile/index.ts';
import type { Io } from '../../io.ts';
import type { DirectoryPair } from './baseline-directory.ts';

export class IgnoredFiles {
  /** The files that the baseline took from the working tree. */
  readonly borrowed = new Set<string>();
  readonly #directories: DirectoryPair;
  readonly #io: Io;
  readonly #ignored = new Map<string, boolean>();

  constructor(directories: DirectoryPair, io: Io) {
    this.#directories = directories;
    this.#io = io;
  }

  /** Makes `sources` read an ignored file that the baseline lacks from the working tree. */
  wrapSources(sources: ProfileSources): ProfileSources {
    const { base, head } = this.#directories;
    return {
      ...sources,
      file: (path, from) => {
        try {
          return sources.file(path, from);
        } catch (error) {
          const earlier = resolve(this.#io.cwd, dirname(from), path);
          const current = resolve(head, relative(base, earlier));
          if (!(error instanceof InputError) || existsSync(earlier) || !existsSync(current)) throw error;
          // Git does not look past a link, and a link that the change itself commits must not supply the baseline.
          if (!listAncestors(current).some((each) => isInside(dirname(each), head) && this.#isIgnored(each)))
            throw error;
          const realPath = resolveLinks(current);
          // A workspace links its own packages into `node_modules`. Their files are committed, and can have changed.
          if (isInside(realPath, resolveLinks(head)) && !this.#isIgnored(realPath))
            return sources.file(resolve(base, relative(resolveLinks(head), realPath)), from);
          this.borrowed.add(displayName(current, this.#io.cwd));
          return sources.file(current, '.');
        }
      },
    };
  }

  /** The first of these files of the working tree that the baseline lacks because git ignores it. */
  findMissing(files: readonly string[]): string | undefined {
    const { base, head } = this.#directories;
    return files.find((file) => {
      const path = resolve(this.#io.cwd, file);
      return (
        existsSync(path) && !existsSync(resolve(base, relative(head, path))) && this.#isIgnored(resolveLinks(path))
      );
    });
  }

  /** Many profiles extend the same file, and each question starts a process. */
  #isIgnored(path: string): boolean {
    const isIgnored = this.#ignored.get(path) ?? new GitRepository(this.#io.cwd, this.#io.env).ignores(path);
    this.#ignored.set(path, isIgnored);
    return isIgnored;
  }
}
