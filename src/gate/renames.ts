/** A profile that only one side of a change has. */
export interface UnpairedProfile {
  readonly path: string;
  readonly name: string | undefined;
  readonly text: string;
}

export interface Renames {
  /** The earlier path of each renamed profile. */
  readonly pairs: ReadonlyMap<string, string>;
  /** The removed profiles that are left. Any other new profile may be one of them. */
  readonly unpaired: readonly string[];
}

const readText = ({ text }: UnpairedProfile): string => text.replaceAll('\r\n', '\n').trim();

/** What identifies a profile, from the most to the least certain. The last pairs the only new one with the only removed one. */
const identities: readonly ((profile: UnpairedProfile) => string | undefined)[] = [
  ({ name }) => name,
  ({ path }) => /([^/\\]+)\.\w+$/.exec(path)?.[1],
  readText,
  () => '',
];

/** Finds the profiles that were renamed. Otherwise a rename would exempt a change from every comparison. */
export function pairRenames(added: readonly UnpairedProfile[], removed: readonly UnpairedProfile[]): Renames {
  const pairs = new Map<string, string>();
  const left = new Set(removed);
  for (const identify of identities) {
    const heads = added.filter(({ path }) => !pairs.has(path));
    for (const head of heads) {
      const identity = identify(head);
      const isSame = (profile: UnpairedProfile): boolean => identity !== undefined && identify(profile) === identity;
      const [base, ...others] = [...left].filter(isSame);
      const rivals = heads.filter((each) => each !== head && !pairs.has(each.path) && isSame(each));
      // It does not matter which of several equal texts a profile is compared with.
      if (
        base === undefined ||
        rivals.length > others.length ||
        others.some((each) => readText(each) !== readText(base))
      )
        continue;
      pairs.set(head.path, base.path);
      left.delete(base);
    }
  }
  return { pairs, unpaired: [...left].map(({ path }) => path) };
}
