import { quoteForShell } from '../../errors/shell-word.ts';
import type { Alternative } from './alternatives.ts';

/**
 * The `--from` flags that settle every open choice at once. They repeat all paths, because both the values and the
 * names depend on all of the files.
 * @param open the alternatives that are still to be chosen from
 */
export function suggestSelection(
  combinations: readonly (readonly Alternative[])[],
  open: readonly Alternative[],
  { paths: [first = '.', ...others], names }: { readonly paths: readonly string[]; readonly names: readonly string[] },
): string {
  const candidates = combinations.map((all) => {
    const wanted = new Set([...names, ...all.filter((each) => open.includes(each)).map(({ name }) => name)]);
    // A topic and a consumer can have the same name, so a name can select more than was meant.
    const isExact = open.every((each) => all.includes(each) || !wanted.has(each.name));
    const isConsumed = all.some((each) => each.isConsumed === true || each.part === 'consumer');
    return { wanted, rank: 2 * Number(isExact) + Number(isConsumed) };
  });
  const [best] = candidates.toSorted((left, right) => right.rank - left.rank);
  return [`${first}#${[...(best?.wanted ?? [])].join('+')}`, ...others]
    .map((path) => `--from ${quoteForShell(path)}`)
    .join(' ');
}
