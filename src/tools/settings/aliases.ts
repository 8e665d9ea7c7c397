// Resolves the names by which a user selects a queue or client in configuration files, as in `infra#orders`. Besides
// its own name, a queue has aliases: its Terraform module call, its resource label, and its Lambda event source or
// function. An `Alternative` is one candidate for a role in the plan (its `part`), such as one of several source
// queues. Its `heads` are the configuration sections that declare it.
import { type Alternative, findCall, type Parts } from './alternatives.ts';
import type { Links } from './evaluate.ts';
import { listAliases } from './identity.ts';

const listOwn = ({ name, sourceName = name }: Alternative): readonly string[] => [...new Set([name, sourceName])];

function indexBy(
  all: readonly Alternative[],
  listKeys: (alternative: Alternative) => readonly string[],
): ReadonlyMap<string, readonly Alternative[]> {
  const index = new Map<string, Alternative[]>();
  for (const alternative of all) {
    for (const key of new Set(listKeys(alternative))) {
      const found = index.get(key) ?? [];
      found.push(alternative);
      index.set(key, found);
    }
  }
  return index;
}

export class Aliases {
  readonly #byName: ReadonlyMap<string, readonly Alternative[]>;
  readonly #byAlias: ReadonlyMap<string, readonly Alternative[]>;

  constructor(parts: Parts, links: Links) {
    const all = [...parts.values()].flat();
    this.#byName = indexBy(all, listOwn);
    this.#byAlias = indexBy(all, ({ heads }) =>
      heads.flatMap((section) => [section, links.linked(section, 'function') ?? []].flat()).flatMap(listAliases),
    );
  }

  has(name: string): boolean {
    return this.#byName.has(name) || this.#byAlias.has(name);
  }

  /**
   * Translates the aliases in `names` to the own names of the alternatives that they select. If two of `names` match
   * some of the same alternatives for a part, only those shared alternatives are selected for that part.
   */
  resolve(names: readonly string[]): readonly string[] {
    return names.flatMap((name) => {
      const others = names.flatMap((other) => (other === name ? [] : [this.#match(other)]));
      const named = this.#byName.get(name) ?? [];
      return others
        .map((other) => new Set(other))
        .reduce((own, other) => {
          const shared = new Set(own.filter((each) => other.has(each)).map(({ part }) => part));
          return own.filter((each) => !shared.has(each.part) || other.has(each));
        }, this.#match(name))
        .flatMap((each) => (named.includes(each) ? [] : each.name));
    });
  }

  /**
   * Finds the alternatives that `name` selects. For each part, the first kind of match wins: an own name, a resource
   * label in the paths that the user passed, a label in a module outside those paths, then any other alias. Aliases are
   * not tried if `name` is the own name of an alternative that no module call created.
   */
  #match(name: string): readonly Alternative[] {
    const named = this.#byName.get(name) ?? [];
    if (named.some((each) => findCall(each) === undefined)) return named;
    const aliased = this.#byAlias.get(name) ?? [];
    const listLabelled = (includesFollowed: boolean): readonly Alternative[] =>
      aliased.filter(({ heads }) =>
        heads.some(
          ({ block }) => block?.labels.includes(name) && (includesFollowed || block.declaration !== undefined),
        ),
      );
    return [listLabelled(false), listLabelled(true), aliased].reduce(
      (found, others) => [...found, ...others.filter(({ part }) => found.every((each) => each.part !== part))],
      named,
    );
  }
}
