import { quoteForShell } from '../../errors/shell-word.ts';
import type { Alternative } from './alternatives.ts';

/** The paths of `--from`, and the names after their `#`. */
export interface Selection {
  readonly paths: readonly string[];
  readonly names: readonly string[];
}

export const writeSelection = ({ paths: [first = '.', ...others], names }: Selection): string =>
  [`${first}#${names.join('+')}`, ...others].map((path) => `--from ${quoteForShell(path)}`).join(' ');

/**
 * The `--from` flags that settle every open choice at once. They repeat all paths, because both the values and the
 * names depend on all of the files.
 * @param open the alternatives that are still to be chosen from
 */
export function suggestSelection(
  combinations: readonly (readonly Alternative[])[],
  open: readonly Alternative[],
  { paths, names }: Selection,
): string {
  // Names that compete with each other would leave the choice open again.
  const settled = names.filter((name) => !open.some((each) => each.name === name));
  const candidates = combinations.map((all) => {
    const wanted = new Set([...settled, ...all.filter((each) => open.includes(each)).map(({ name }) => name)]);
    // A topic and a consumer can have the same name, so a name can select more than was meant.
    const isExact = open.every((each) => all.includes(each) || !wanted.has(each.name));
    const isConsumed = all.some((each) => each.isConsumed === true || each.part === 'consumer');
    return { wanted, rank: 2 * Number(isExact) + Number(isConsumed) };
  });
  const [best] = candidates.toSorted((left, right) => right.rank - left.rank);
  return writeSelection({ paths, names: [...(best?.wanted ?? [])] });
}
