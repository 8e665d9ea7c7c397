import { type Deprecation, findDeprecations, migratePath } from '../../profile/migration.ts';

/** Collects the deprecated names used in one run, so that any number of profiles produces a single warning line. */
export class DeprecationLog {
  readonly #replacements = new Map<string, string>();

  readonly record = ({ used, replacement }: Deprecation): void => {
    this.#replacements.set(used, replacement);
  };

  /** Returns the current name of a path from the command line, and records it if it is deprecated. */
  resolvePath(path: string): string {
    for (const deprecation of findDeprecations(path)) this.record(deprecation);
    return migratePath(path);
  }

  formatWarning(): string | undefined {
    if (this.#replacements.size === 0) return undefined;
    const changes = [...this.#replacements].map(([used, replacement]) => `${used} is now ${replacement}`);
    return `Warning: deprecated names (still accepted): ${changes.join(', ')}.`;
  }
}
