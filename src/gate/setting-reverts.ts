// Proposes fixes for a failed CI check that undo edits to configuration files, such as Terraform or client properties.
// Stating the old value in the profile would only hide such an edit. `base` is the baseline's profile, `head` is the
// changed one, and the profile key `from` lists the configuration files.
import type { FixStep, SettingEdit } from '../model/index.ts';
import { findConfigured, isBookkeeping, isUserEntered, joinWords, type Profile } from '../model/inputs.ts';
import { listInputChanges, copyInputs } from './input-changes.ts';
import { listRemovedPaths } from './lost-settings.ts';
import { listRouteEdits } from './route-edits.ts';
import { findSettingEdit, listUnreadEdits, printPlace } from './setting-edits.ts';

/** A possible fix: instructions for the user, and a function that simulates them so that the fix can be tested. */
export interface Candidate {
  readonly steps: readonly FixStep[];
  readonly apply: (profile: Profile) => Profile;
}

export interface Reverts {
  /** One candidate for each edited line. */
  readonly singles: readonly Candidate[];
  /** The candidate that undoes every edit. It has no steps if there are no edits. */
  readonly all: Candidate;
}

const toStep = (text: string): FixStep => ({ kind: 'restore', path: 'from', key: 'from', text });

/** The most settings that one step lists by name. */
const mostSettings = 3;

/** The instructions to undo these edits, one step for each file. */
function describeUndo(edits: readonly SettingEdit[]): readonly FixStep[] {
  return [...new Set(edits.map(({ file }) => file))].map((file) => {
    // Keep one edit per line, because a line can set several inputs. A deleted setting has no line number, so keep one
    // edit per name, unless that name also has an edit with a line.
    const inFile = edits.filter((edit) => edit.file === file);
    const own = inFile.filter(({ setting, line }, at) =>
      line === undefined
        ? inFile.findIndex((other) => other.setting === setting) === at &&
          !inFile.some((other) => other.setting === setting && other.line)
        : inFile.findIndex((other) => other.line === line) === at,
    );
    const [first] = own;
    if (first !== undefined && own.length === 1) {
      const place = printPlace(first);
      const text =
        first.line === undefined
          ? `restore ${first.setting} in ${file}`
          : `undo the change to ${first.setting} (${place})`;
      return { ...toStep(text), place };
    }
    // Name the settings only if each has a line. One without a line may not have been edited at all: it also disappears
    // when the reference to its resource is removed.
    const settings = [...new Set(own.map(({ setting }) => setting))];
    const isExact = settings.length <= mostSettings && own.every(({ line }) => line !== undefined);
    return toStep(`undo the changes ${isExact ? `to ${joinWords(settings)} ` : ''}in ${file}`);
  });
}

/**
 * Returns `current` with the values that the baseline's configuration files give these inputs. A value that the user
 * stated in `current` still overrides them, but one that an earlier fix set (origin `program`) is replaced.
 */
function restoreSettings(current: Profile, base: Profile, paths: readonly string[]): Profile {
  const inputs = new Map(base.inputs);
  for (const path of paths) {
    const [own, configured] = [current.inputs.get(path), findConfigured(base, path)];
    if (own !== undefined && isUserEntered(own) && own.origin.kind !== 'program')
      inputs.set(path, { ...own, hides: configured });
    else if (configured !== undefined) inputs.set(path, configured);
    else if (isUserEntered(inputs.get(path))) inputs.delete(path);
  }
  return copyInputs(current, { ...base, inputs }, paths);
}

/**
 * The inputs to which the old and the new configuration files give different values. This includes a deleted setting
 * whose default is the same value: the value is now assumed, which can change the plan.
 */
function listConfiguredPaths(base: Profile, head: Profile): readonly string[] {
  const describe = (profile: Profile, path: string): string => JSON.stringify(findConfigured(profile, path)?.value);
  const paths = new Set([...base.inputs.keys(), ...head.inputs.keys()]);
  // A baseline that was loaded from a saved plan has no `evidence`, and does not record the configured value that a
  // stated one overrides. Such an input cannot be compared.
  const isKnown = (path: string): boolean => base.evidence !== undefined || !isUserEntered(base.inputs.get(path));
  return [...paths].filter(
    (path) => !isBookkeeping(path) && isKnown(path) && describe(base, path) !== describe(head, path),
  );
}

/** The number of pieces of text in the configuration files from which an input was computed. */
const countExcerpts = (profile: Profile, path: string): number => findConfigured(profile, path)?.excerpts?.length ?? 0;

function describeFromRevert(paths: readonly string[]): FixStep {
  const text = paths.length === 0 ? 'remove "from"' : `set "from" back to ${paths.join(', ')}`;
  return toStep(`${text} in the profile`);
}

export function listSettingReverts(base: Profile, head: Profile): Reverts {
  const paths = listConfiguredPaths(base, head);
  const isEdited = ({ file }: SettingEdit): boolean =>
    base.evidence?.files.get(file) !== head.evidence?.files.get(file);
  const locate = (some: readonly string[]): readonly SettingEdit[] =>
    some.flatMap((path) => findSettingEdit(base, head, path) ?? []);
  // Prefer inputs that are written in a file. One that comes from a default or a resource type has no line to undo.
  const written = paths.filter((path) => countExcerpts(base, path) + countExcerpts(head, path) > 0);
  const unread = listUnreadEdits(base, head);
  const ofSettings = [...locate(written), ...unread];
  // A dead-letter queue leaves the route with the setting that led to it, so restoring that one is the whole fix.
  const ofRoute = listRouteEdits(base, head).filter(
    ({ role, hasAdded, file }) => role !== 'dead letters' || hasAdded || !ofSettings.some((each) => each.file === file),
  );
  const candidates = [[...ofSettings, ...ofRoute], locate(paths)];
  const edits =
    [...candidates.map((some) => some.filter(isEdited)), ...candidates].find(({ length }) => length > 0) ?? [];
  const [before = [], after = []] = [base, head].map(({ evidence }) => evidence?.paths);
  // Whether the fix is to restore `from`: it changed, and either it lost a path or no file was edited.
  const isRedirected =
    before.join() !== after.join() && (listRemovedPaths(base, head).length > 0 || !edits.some(isEdited));
  // If the baseline read no configuration files, offer no steps: there is no edit to undo, and to stop reading the
  // files would be no fix.
  const wasRead = base.evidence !== undefined || paths.some((path) => findConfigured(base, path));
  const steps = wasRead ? (isRedirected ? [describeFromRevert(before)] : describeUndo(edits)) : [];
  // Also restore the inputs that changed only as a consequence, such as the defaults of a system that a setting names.
  const implied = listInputChanges(base, head).flatMap(({ path, isEdit }) => (isEdit ? [] : path));
  const all = [...paths, ...implied, 'practices.unread'];
  const byPlace = new Map<string, readonly string[]>();
  for (const path of written.filter(
    (each) => !isRedirected && countExcerpts(base, each) * countExcerpts(head, each) > 0,
  )) {
    const place = locate([path]).map(printPlace).join();
    byPlace.set(place, [...(byPlace.get(place) ?? []), path]);
  }
  return {
    singles: [...byPlace.values()].map((own) => ({
      steps: describeUndo(locate(own)),
      apply: (current) => restoreSettings(current, base, own),
    })),
    all: { steps, apply: (current) => (steps.length === 0 ? current : restoreSettings(current, base, all)) },
  };
}
