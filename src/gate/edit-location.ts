// Finds the line of a configuration file that differs between the baseline (`base`) and the change (`head`).
import type { SettingEdit } from '../model/index.ts';
import type { Excerpt, Profile, UnreadTrace } from '../model/inputs.ts';

/**
 * A setting as it is in the baseline or after the change, whether or not the planner could read its value. `excerpts`
 * has the location and hash of each piece of text that the value depends on.
 */
export type Version = Pick<UnreadTrace, 'setting' | 'file' | 'line' | 'excerpts'>;

/** The multiset difference `some` minus `others`, with items compared by hash. */
export function subtract<Item extends Pick<Excerpt, 'digest'>>(
  some: readonly Item[],
  others: readonly Item[],
): readonly Item[] {
  const counts = new Map<string, number>();
  for (const { digest } of others) counts.set(digest, (counts.get(digest) ?? 0) + 1);
  return some.filter(({ digest }) => {
    const left = counts.get(digest) ?? 0;
    counts.set(digest, left - 1);
    return left <= 0;
  });
}

export const listExcerpts = (versions: readonly Version[]): readonly Excerpt[] =>
  versions.flatMap(({ excerpts }) => excerpts);

/**
 * Locates the edit that turned `before` into `after`, preferring the first location in a file whose hash changed. An
 * added excerpt alone is not proof: deleting a variable's value activates its default in another, unedited file.
 */
export function locateEdit(
  base: Profile,
  head: Profile,
  before: readonly Version[],
  after: readonly Version[],
): SettingEdit | undefined {
  const [was, is] = [listExcerpts(before), listExcerpts(after)];
  const [added, removed] = [subtract(is, was), subtract(was, is)];
  const places: readonly Omit<SettingEdit, 'setting'>[] = [
    ...added,
    ...removed.map(({ file }) => ({ file })),
    ...after,
    ...[...before, ...was].map(({ file }) => ({ file })),
    ...is,
  ];
  const place =
    places.find(({ file }) => base.evidence?.files.get(file) !== head.evidence?.files.get(file)) ?? places[0];
  // A setting that disappeared with its switch has no effect until the switch is restored.
  const lostSwitch = is.length === 0 ? removed.find((each) => each.switch !== undefined)?.switch : undefined;
  const setting = lostSwitch ?? (after.find(({ excerpts }) => excerpts.length > 0) ?? before[0] ?? after[0])?.setting;
  if (place === undefined || setting === undefined) return undefined;
  return { setting, file: place.file, ...(place.line !== undefined && { line: place.line }) };
}
