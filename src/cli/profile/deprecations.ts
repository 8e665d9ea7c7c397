import type { Deprecation } from '../../profile/migration.ts';

/** Collects the deprecated names used in one run, so that any number of profiles produces a single warning line. */
export class DeprecationLog {
  readonly #replacements = new Map<string, string>();

  readonly record = ({ used, replacement }: Deprecation): void => {
    this.#replacements.set(used, replacement);
  };

  formatWarning(): string | undefined {
    if (this.#replacements.size === 0) return undefined;
    const changes = [...this.#replacements].map(([used, replacement]) => `${used} is now ${replacement}`);
    return `Warning: deprecated names (still accepted): ${changes.join(', ')}.`;
  }
}
