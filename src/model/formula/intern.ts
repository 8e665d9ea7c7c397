/**
 * Interns a string by using it as a property key, of which the JavaScript engine keeps one copy. A Map finds such a key
 * by identity, but compares a joined or sliced string character by character. That matters because looking up ids is
 * most of the work of choosing a design.
 */
export const intern = (id: string): string => Object.keys({ __proto__: null, [id]: true })[0] ?? id;

/** Builds the id for each owner and name only once. */
export function cacheIds<Owner extends object, Name extends string>(
  build: (owner: Owner, name: Name) => string,
): (owner: Owner, name: Name) => string {
  const owners = new WeakMap<Owner, Map<Name, string>>();
  return (owner, name) => {
    const ids = owners.get(owner) ?? new Map<Name, string>();
    const known = ids.get(name);
    if (known !== undefined) return known;
    const id = intern(build(owner, name));
    owners.set(owner, ids.set(name, id));
    return id;
  };
}
