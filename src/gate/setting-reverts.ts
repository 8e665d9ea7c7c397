// Undoes the edits of configuration files. Stating the old value in the profile would only hide them.
import type { FixStep, SettingEdit } from '../model/index.ts';
import { findConfigured, isBookkeeping, isUserEntered, joinWords, type Profile } from '../model/inputs.ts';
import { listInputChanges, copyInputs } from './input-changes.ts';
import { listRemovedPaths } from './lost-settings.ts';
import { findSettingEdit, listUnseenEdits, printPlace } from './setting-edits.ts';

/** Edits that may remove a failure. */
export interface Candidate {
  readonly steps: readonly FixStep[];
  readonly apply: (profile: Profile) => Profile;
}

export interface Reverts {
  readonly singles: readonly Candidate[];
  /** It has no steps if there are no edits. */
  readonly all: Candidate;
}

const toStep = (text: string): FixStep => ({ kind: 'restore', path: 'from', key: 'from', text });

const mostSettings = 3;

/** One step for each file. */
function describeUndo(edits: readonly SettingEdit[]): readonly FixStep[] {
  return [...new Set(edits.map(({ file }) => file))].map((file) => {
    // One line can give several inputs, and an input that is gone has no line.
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
    // A setting also disappears with the reference to its resource, without being edited itself.
    const settings = [...new Set(own.map(({ setting }) => setting))];
    const isExact = settings.length <= mostSettings && own.every(({ line }) => line !== undefined);
    return toStep(`undo the changes ${isExact ? `to ${joinWords(settings)} ` : ''}in ${file}`);
  });
}

/** The profile with the configured values of the baseline at these paths. They stay below what it states, but replace an earlier fix. */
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

/** A setting that is deleted can leave the same value, and still change the plan because that value is now assumed. */
function listConfiguredPaths(base: Profile, head: Profile): readonly string[] {
  const describe = (profile: Profile, path: string): string => JSON.stringify(findConfigured(profile, path)?.value);
  const paths = new Set([...base.inputs.keys(), ...head.inputs.keys()]);
  // A saved plan does not record what a stated value hides.
  const isKnown = (path: string): boolean => base.evidence !== undefined || !isUserEntered(base.inputs.get(path));
  return [...paths].filter(
    (path) => !isBookkeeping(path) && isKnown(path) && describe(base, path) !== describe(head, path),
  );
}

const countExcerpts = (profile: Profile, path: string): number => findConfigured(profile, path)?.excerpts?.length ?? 0;

function describeKey(paths: readonly string[]): FixStep {
  const text = paths.length === 0 ? 'remove "from"' : `set "from" back to ${paths.join(', ')}`;
  return toStep(`${text} in the profile`);
}

export function listSettingReverts(base: Profile, head: Profile): Reverts {
  const paths = listConfiguredPaths(base, head);
  const isEdited = ({ file }: SettingEdit): boolean =>
    base.evidence?.files.get(file) !== head.evidence?.files.get(file);
  const locate = (some: readonly string[]): readonly SettingEdit[] =>
    some.flatMap((path) => findSettingEdit(base, head, path) ?? []);
  // A default, or what follows from the kind of a resource, changes without an edit of its own.
  const written = paths.filter((path) => countExcerpts(base, path) + countExcerpts(head, path) > 0);
  const unread = listUnseenEdits(base, head).filter(({ kind }) => kind === 'unread');
  const candidates = [[...locate(written), ...unread], locate(paths)];
  const edits =
    [...candidates.map((some) => some.filter(isEdited)), ...candidates].find(({ length }) => length > 0) ?? [];
  const [before = [], after = []] = [base, head].map(({ evidence }) => evidence?.paths);
  const isRedirected =
    before.join() !== after.join() && (listRemovedPaths(base, head).length > 0 || !edits.some(isEdited));
  // Files that are read for the first time have no edits, and to stop reading them would be no fix.
  const wasRead = base.evidence !== undefined || paths.some((path) => findConfigured(base, path));
  const steps = wasRead ? (isRedirected ? [describeKey(before)] : describeUndo(edits)) : [];
  // The defaults of a system follow the settings that name it.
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
