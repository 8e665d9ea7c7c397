// Lists the edits that might remove a new failure: the fixes that findings propose, and reverts of the user's edits.
// `base` is the profile of the baseline, and `head` the changed profile.
import { type Correction, type FixStep, type InputChange, type Plan, restate, toValues } from '../model/index.ts';
import { inputAt, type Profile } from '../model/inputs.ts';
import { nameKey } from '../profile/input-names.ts';
import { printQuantity } from '../units/index.ts';
import { findCausingEdit, listInputChanges, isFromConfigFiles, copyInputs } from './input-changes.ts';
import { findSettingEdit, printPlace } from './setting-edits.ts';
import { type Candidate, listSettingReverts, type Reverts } from './setting-reverts.ts';

/** With more edits than this, they are not reverted one by one, because each attempt computes a whole plan. */
const mostSingleReverts = 6;

/**
 * The first fix that each finding proposes. If an input was read from a configuration file, the step says to change
 * that file, at the edited line if there is one.
 */
function listProposals({ findings, profile }: Plan, base: Profile | undefined): readonly Candidate[] {
  const describe = ({ input: path, value, text }: Correction): Pick<FixStep, 'text' | 'place'> => {
    const origin = profile.inputs.get(path)?.origin;
    if (origin?.kind !== 'setting') return {};
    const edit = findSettingEdit(base ?? profile, profile, path);
    if (edit === undefined) return {};
    const [declaration, place] = [inputAt(path), printPlace(edit)];
    const setting = `${edit.setting} (${place})`;
    if (typeof value !== 'number' || declaration?.kind !== 'quantity')
      return { place, text: `${text} by changing ${setting}` };
    // The file may use another unit, such as milliseconds, so durations and sizes are worded as "the equivalent of".
    const hasUnit = declaration.unit === 's' || declaration.unit === 'B';
    const quantity = hasUnit ? `the equivalent of ${printQuantity(value, declaration.unit)}` : String(value);
    // If the edit is on another line, it is to a variable that the setting refers to. The variable's name and unit may
    // differ, so the text gives only the value that the setting must end up with.
    return place === printPlace(origin)
      ? { place, text: `set ${setting} to ${quantity}` }
      : { place, text: `change ${place} so that ${edit.setting} is ${quantity}` };
  };
  return findings.flatMap(({ fix }) =>
    (fix?.options ?? []).slice(0, 1).map((option) => ({
      steps: option.map((correction): FixStep => {
        const { input: path, value } = correction;
        return { kind: 'set', path, key: nameKey(path, profile), value, ...describe(correction) };
      }),
      apply: (current) => restate(current, toValues(option)),
    })),
  );
}

function undo({ path }: InputChange, base: Profile, head: Profile): FixStep {
  const before = base.inputs.get(path);
  const origin = head.inputs.get(path)?.origin;
  const isAdded = origin?.kind === 'file' && before?.origin.kind !== 'file' && before?.origin.kind !== 'preset';
  // Restore a string as the user wrote it. A design name can imply more than its parsed value, such as a cleanup
  // method.
  const isWord = typeof before?.value === 'string';
  return before === undefined || isAdded
    ? { kind: 'remove', path, key: nameKey(path, head) }
    : {
        kind: 'restore',
        path,
        key: nameKey(path, base),
        value: isWord || before.range ? before.written : before.value,
      };
}

/**
 * Candidates that revert the edits to the profile: one for each edit, and one for all of them. Edits to `accept` and
 * `budgets` are never reverted.
 */
function listProfileReverts(base: Profile, head: Profile): Reverts {
  const changes = listInputChanges(base, head).filter(
    (change) => change.path !== 'accept' && change.path !== 'budgets' && !isFromConfigFiles(change),
  );
  const written = changes.filter(({ isEdit }) => isEdit);
  const edits = written.filter((edit) => findCausingEdit(edit, written) === undefined);
  const implied = changes.filter(({ isEdit }) => !isEdit);
  const revert = (undone: readonly InputChange[]): Candidate => {
    // Changing a choice, such as a system, also changes defaults, so those must be reverted with it.
    const hasChoice = undone.some((edit) => typeof (edit.head ?? edit.base)?.value === 'string');
    const sideEffects = written.filter((edit) => findCausingEdit(edit, undone) !== undefined);
    const paths = [...undone, ...sideEffects, ...(hasChoice || undone === edits ? implied : [])].map(
      ({ path }) => path,
    );
    return {
      steps: undone.map((edit) => undo(edit, base, head)),
      apply: (current) => copyInputs(current, base, paths),
    };
  };
  return { singles: edits.map((edit) => revert([edit])), all: revert(edits) };
}

/** Each edit undone alone, then all those of the configuration or of the profile, and then both. */
export function listReverts(base: Profile, head: Profile): readonly Candidate[] {
  const [settings, profile] = [listSettingReverts(base, head), listProfileReverts(base, head)];
  const singles = [...settings.singles, ...profile.singles];
  const both: Candidate = {
    steps: [...settings.all.steps, ...profile.all.steps],
    apply: (current) => profile.all.apply(settings.all.apply(current)),
  };
  const isMixed = settings.all.steps.length > 0 && profile.all.steps.length > 0;
  return [
    ...(singles.length > 1 && singles.length <= mostSingleReverts ? singles : []),
    ...(isMixed ? [settings.all, profile.all] : []),
    ...(both.steps.length > 0 ? [both] : []),
  ];
}

/**
 * All candidates, the least work first: fixes that only change a number, then reverts to the baseline, then other fixes
 * such as a different design or store.
 */
export function listCandidates(plan: Plan, base: Profile | undefined): readonly Candidate[] {
  const proposals = listProposals(plan, base);
  const numeric = proposals.filter(({ steps }) => steps.every(({ value }) => typeof value === 'number'));
  return [...new Set([...numeric, ...(base ? listReverts(base, plan.profile) : []), ...proposals])];
}
