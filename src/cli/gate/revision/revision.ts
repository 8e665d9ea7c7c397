import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { PartialCheckout } from '../../../files/git/partial-checkout.ts';
import { GitError } from '../../../files/git/repository.ts';
import { hasProfileExtension } from '../../../files/operands.ts';
import { isInside } from '../../../files/repository.ts';
import type { ProfileRequest, ProfileSources } from '../../../profile/index.ts';
import { isSelector, listFromPaths, readFileChain } from '../../../profile/layers.ts';
import { maxFileBytes } from '../../../tools/settings/tree.ts';
import type { FoundRevision } from './find-revision.ts';
import { replaceStrings } from './replace-strings.ts';
import { selectOperand } from './selections.ts';

/**
 * A git revision that stands in for a second checkout. It is a temporary directory that has only the files that have
 * been extracted, so each reader must ask for its paths first. All paths are absolute.
 */
export class Revision {
  readonly name: string;
  /** The temporary directory, which corresponds to `workingTree`. */
  readonly root: string;
  readonly workingTree: string;
  /** The file or directory of `REVISION:PATH`. */
  readonly path: string | undefined;
  readonly #cwd: string;
  readonly #checkout: PartialCheckout;
  readonly #settings = new Set<string>();
  readonly #mentions: RegExp;

  /** @throws GitError if the revision lacks the path that the operand names. */
  constructor(found: FoundRevision, root: string, cwd: string) {
    this.name = found.name;
    this.root = root;
    this.workingTree = found.workingTree;
    this.#cwd = cwd;
    // One byte more than any reader accepts, so that a larger file is still rejected.
    this.#checkout = new PartialCheckout(root, { ...found, maxBytes: maxFileBytes + 1 });
    const spellings = [root, relative(cwd, root)].flatMap((path) => [path, path.replaceAll(sep, '/')]);
    const escaped = spellings.map((path) => path.replaceAll(/[^\w/-]/g, String.raw`\$&`));
    this.#mentions = new RegExp(`(?:${escaped.join('|')})([/\\\\]?)`, 'g');
    this.path = found.path === undefined ? undefined : this.open(join(root, found.path));
  }

  /** Whether the revision has this path, from the root of the repository. */
  has(path: string): boolean {
    return this.#checkout.has(path);
  }

  /** The path in the revision of a path in the working tree. */
  locate(path: string): string {
    return resolve(this.root, relative(this.workingTree, resolve(this.#cwd, path)));
  }

  /**
   * Extracts a file, or the profiles in a directory, and returns its path.
   * @throws GitError if the revision lacks it.
   */
  open(path: string): string {
    this.extractProfiles([path]);
    if (isInside(path, this.root) && existsSync(path)) return resolve(path);
    throw new GitError({
      message: `${relative(this.root, path).replaceAll(sep, '/')} does not exist in ${this.name}`,
      expected: 'REVISION:PATH, with the path that it had, from the root of the repository',
    });
  }

  /** Extracts what the operands of `check` can select: files, and the YAML and JSON files of directories and globs. */
  extractProfiles(operands: readonly string[]): void {
    const own = operands.filter((path) => isInside(path, this.root));
    this.#checkout.extract(own.flatMap((path) => selectOperand(path, this.root, hasProfileExtension)));
  }

  /** Extracts the YAML and JSON files that are directly in these directories. */
  extractSiblings(directories: readonly string[]): void {
    this.#checkout.extract(
      [...new Set(directories)].map((path) => ({ path, includes: hasProfileExtension, isFlat: true })),
    );
  }

  /** Extracts the YAML and JSON files that the working tree no longer has. */
  extractRemoved(): readonly string[] {
    const includes = (file: string): boolean => hasProfileExtension(file) && !existsSync(join(this.workingTree, file));
    return this.#checkout.extract([{ path: this.root, includes }]);
  }

  /** Extracts the configuration files for operands of `--from`. */
  async extractSettings(operands: readonly string[]): Promise<void> {
    const added = operands.filter((path) => isInside(path, this.root) && !this.#settings.has(path));
    if (added.length === 0) return;
    (await import('./extract-settings.ts')).extractSettings(this.#checkout, this.root, added);
    for (const path of added) this.#settings.add(path);
  }

  /** Extracts the configuration files that a profile names under `from`. Call it before planning each profile. */
  async prepare({ profile }: ProfileRequest, sources: ProfileSources): Promise<void> {
    // Planning never returns to the event loop, where the handler that removes the directory gets its signal.
    await setImmediate();
    const entries = profile ? listFromPaths(readFileChain(profile, sources)).filter((each) => !isSelector(each)) : [];
    await this.extractSettings(
      entries.map(({ text, position }) => resolve(this.#cwd, dirname(position?.file ?? '.'), text)),
    );
  }

  /** Makes `sources` extract the files that a profile of the revision refers to with `extends` or `prices`. */
  wrapSources(sources: ProfileSources): ProfileSources {
    return {
      ...sources,
      file: (path, from) => {
        const directory = dirname(resolve(this.#cwd, from));
        if (!isInside(directory, this.root)) return sources.file(path, from);
        const file = resolve(directory, path);
        // A file outside the repository has no earlier version.
        if (!isInside(file, this.root))
          return sources.file(resolve(this.workingTree, relative(this.root, directory), path), from);
        if (!existsSync(file)) this.#checkout.extract([{ path: file, includes: () => false, isFlat: true }]);
        return sources.file(path, from);
      },
    };
  }

  /** Renames each temporary path to `REVISION:PATH`. It changes objects in place, so call it only on a result. */
  relabel<Value extends object>(value: Value): Value {
    replaceStrings(value, (text) => this.relabelText(text));
    return value;
  }

  relabelText(text: string): string {
    return text.replaceAll(this.#mentions, (_path, slash) => (slash === '' ? this.name : `${this.name}:`));
  }
}
