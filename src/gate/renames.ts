/** A profile that only one side of a change has. */
export interface UnpairedProfile {
  readonly path: string;
  readonly name: string | undefined;
}

/** What identifies a profile, from the most to the least certain. The last pairs the only new one with the only removed one. */
const identities: readonly ((profile: UnpairedProfile) => string | undefined)[] = [
  ({ name }) => name,
  ({ path }) => path.split(/[/\\]/).at(-1),
  () => '',
];

/** The earlier path of each profile that was renamed. Otherwise a rename would exempt a change from every comparison. */
export function pairRenames(
  added: readonly UnpairedProfile[],
  removed: readonly UnpairedProfile[],
): ReadonlyMap<string, string> {
  const pairs = new Map<string, string>();
  for (const identify of identities) {
    const taken = new Set(pairs.values());
    const [heads, bases] = [
      added.filter(({ path }) => !pairs.has(path)),
      removed.filter(({ path }) => !taken.has(path)),
    ];
    for (const head of heads) {
      const identity = identify(head);
      const isSame = (profile: UnpairedProfile): boolean => identity !== undefined && identify(profile) === identity;
      const [base, ...others] = bases.filter(isSame);
      if (base !== undefined && others.length === 0 && heads.filter(isSame).length === 1)
        pairs.set(head.path, base.path);
    }
  }
  return pairs;
}
