// Suggests a `--from PATH#NAME` selection when the configuration files describe several queues or consumers, and the
// user has to choose among these alternatives.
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
 * The `--from` flags that make all remaining choices at once. They repeat every path, because both the values and the
 * names depend on all of the files.
 * @param combinations the sets of alternatives that can be planned together, such as a queue with its consumer
 * @param open the alternatives that the user has yet to choose from
 */
export function suggestSelection(
  combinations: readonly (readonly Alternative[])[],
  open: readonly Alternative[],
  { paths, names }: Selection,
): string {
  // Drop the user's names that match an alternative in `open`. Keeping them would leave the choice ambiguous.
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
