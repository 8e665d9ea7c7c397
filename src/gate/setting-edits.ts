// Finds the edits to configuration files between the baseline profile (`base`) and the changed one (`head`). If a
// setting takes its value from a variable, the edited line can be the variable's and not the setting's.
import { adviseRendering, type SettingEdit, type UnseenEdit } from '../model/index.ts';
import { type FileHashes, findConfigured, isUserEntered, type Profile, type ResolvedInput } from '../model/inputs.ts';
import { listExcerpts, locateEdit, subtract, type Version } from './edit-location.ts';
import { listInputChanges } from './input-changes.ts';
import { listRemovedPaths, listUnreadEntries } from './lost-settings.ts';
import { listOpenRouteEdits } from './route-edits.ts';
import { listUnjudgedEdits, omitRepeats } from './unjudged-edits.ts';

const toVersions = (input: ResolvedInput | undefined): readonly Version[] =>
  input?.origin.kind === 'setting' ? [{ ...input.origin, excerpts: input.excerpts ?? [] }] : [];

function listVersions(profile: Profile, path: string): readonly Version[] {
  const unread = profile.evidence?.unread.filter(({ input }) => input === path) ?? [];
  return unread.length > 0 ? unread : toVersions(findConfigured(profile, path));
}

/** The edit that changed the configured value of an input. Undefined if neither profile's files configure the input. */
export function findSettingEdit(base: Profile, head: Profile, path: string): SettingEdit | undefined {
  const [before, after] = [listVersions(base, path), listVersions(head, path)];
  // Skips an unedited setting that has only taken over the input from another one. For example, once a dead-letter
  // exchange is deleted, the input "no dead letters" is attributed to the unchanged delivery limit.
  const wasThere = ({ setting, excerpts }: Version): boolean =>
    before.some((other) => other.setting !== setting) &&
    [...base.inputs.values()]
      .flatMap(toVersions)
      .some((other) => other.setting === setting && subtract(excerpts, other.excerpts).length === 0);
  return locateEdit(
    base,
    head,
    before,
    after.filter((version) => !wasThere(version)),
  );
}

export const printPlace = ({ file, line }: Omit<SettingEdit, 'setting'>): string =>
  line === undefined ? file : `${file}:${line}`;

/**
 * The edits to settings whose value the planner cannot read. A setting that has become readable is left out, because
 * the report already shows it as a changed input.
 */
export function listUnreadEdits(base: Profile, head: Profile): readonly UnseenEdit[] {
  const [before, after] = [base.evidence?.unread, head.evidence?.unread];
  if (before === undefined || after === undefined) return [];
  return [...new Set([...after, ...before].map(({ setting }) => setting))].flatMap((name): UnseenEdit[] => {
    const [was = [], is = []] = [before, after].map((traces) => traces.filter(({ setting }) => setting === name));
    const isReadNow = is.length === 0 && was.every(({ input }) => findConfigured(head, input ?? '') !== undefined);
    const [old, now] = [listExcerpts(was), listExcerpts(is)];
    const isSame = old.length === now.length && subtract(old, now).length === 0;
    const earlier = was.length > 0 ? was : is.flatMap(({ input = '' }) => toVersions(findConfigured(base, input)));
    const edit = isReadNow || isSame ? undefined : locateEdit(base, head, earlier, is);
    if (edit === undefined) return [];
    const baseLine = edit.line === undefined ? earlier.find(({ file }) => file === edit.file)?.line : undefined;
    const [advice] = [head, base].flatMap((side) => adviseRendering(listUnreadEntries(side, name)));
    return [
      { kind: 'unread', ...edit, ...(baseLine !== undefined && { baseLine }), ...(advice !== undefined && { advice }) },
    ];
  });
}

/**
 * The edits that have no effect because a value stated in the profile overrides the setting. One setting can supply
 * several inputs. Its edit is listed once, and only if it changes none of them in the plan.
 */
function listHiddenEdits(base: Profile, head: Profile): readonly UnseenEdit[] {
  const listed = new Set(
    listInputChanges(base, head)
      .filter(({ isEdit }) => isEdit)
      .map((change) => JSON.stringify((change.head ?? change.base)?.origin)),
  );
  return [...head.inputs.values()].filter(isUserEntered).flatMap(({ path }): UnseenEdit[] => {
    const [before, after] = [base, head].map((side) => findConfigured(side, path));
    const { excerpts, origin } = after ?? before ?? {};
    const isSame = JSON.stringify(before?.value) === JSON.stringify(after?.value);
    const edit =
      isSame || !excerpts || listed.has(JSON.stringify(origin)) ? undefined : findSettingEdit(base, head, path);
    if (edit === undefined) return [];
    listed.add(JSON.stringify(origin));
    const values = { ...(before && { base: before.written }), ...(after && { head: after.written }) };
    return [{ kind: 'hidden', ...edit, input: path, ...values }];
  });
}

export const needsReview = ({ kind }: UnseenEdit): boolean => kind === 'route' || kind === 'unread';

/** The edits that the two plans do not reflect. */
export function listUnseenEdits(base: Profile, head: Profile): readonly UnseenEdit[] {
  const removed = listRemovedPaths(base, head).map((file): UnseenEdit => ({
    kind: 'removed-path',
    setting: 'from',
    file,
  }));
  if (base.evidence === undefined || head.evidence === undefined) return removed;
  const reported = [...listUnreadEdits(base, head), ...listHiddenEdits(base, head)];
  // A setting that the planner knows can change an input without being its source, as `fifo_queue` does.
  const judged = listInputChanges(base, head).flatMap(({ path }) => findSettingEdit(base, head, path) ?? []);
  const unjudged = omitRepeats(
    [...listOpenRouteEdits(base, head), ...listUnjudgedEdits(base, head)],
    [...reported, ...judged],
  );
  return [...removed, ...reported, ...unjudged.map((edit): UnseenEdit => ({ kind: 'route', ...edit }))];
}

/**
 * The edited configuration files that belong to an environment which no profile selects, so that no plan reads them.
 * @param pairs for each profile, what its configuration files contained in the baseline and after the change
 */
export function listUnselectedEdits(
  pairs: readonly (readonly [base: FileHashes, head: FileHashes])[],
): readonly string[] {
  const edited = pairs.flatMap(([base, head]) =>
    head.unselected.filter((file) => base.files.get(file) !== head.files.get(file)),
  );
  return [...new Set(edited)].filter((file) =>
    pairs.every(([, { files, unselected }]) => !files.has(file) || unselected.includes(file)),
  );
}
