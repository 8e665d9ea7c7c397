import { type Correction, type FixStep, type InputChange, type Plan, restate, toValues } from '../model/index.ts';
import { inputAt, type Profile } from '../model/inputs.ts';
import { nameKey } from '../profile/input-names.ts';
import { printQuantity } from '../units/index.ts';
import { findCausingEdit, listInputChanges, isFromConfigFiles, copyInputs } from './input-changes.ts';
import { findSettingEdit, printPlace } from './setting-edits.ts';
import { type Candidate, listSettingReverts, type Reverts } from './setting-reverts.ts';

/** Each one costs a plan. */
const mostSingleReverts = 6;

/** The first fix of each finding. The value of a setting belongs in its file, at the line that was edited if there is one. */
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
    // The unit of a setting is not known here, but a count has none.
    const hasUnit = declaration.unit === 's' || declaration.unit === 'B';
    const quantity = hasUnit ? `the equivalent of ${printQuantity(value, declaration.unit)}` : String(value);
    // A variable can have another name and unit than the setting.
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
  // One spelling of a design can say more than its value, such as how its table is cleaned.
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

/** The edits of the profile, each as a candidate, and all of them as one. Accepted findings and budgets stay as they are. */
function listProfileReverts(base: Profile, head: Profile): Reverts {
  const changes = listInputChanges(base, head).filter(
    (change) => change.path !== 'accept' && change.path !== 'budgets' && !isFromConfigFiles(change),
  );
  const written = changes.filter(({ isEdit }) => isEdit);
  const edits = written.filter((edit) => findCausingEdit(edit, written) === undefined);
  const implied = changes.filter(({ isEdit }) => !isEdit);
  const revert = (undone: readonly InputChange[]): Candidate => {
    // A choice, such as a system, brings its own defaults.
    const hasChoice = undone.some((edit) => typeof (edit.head ?? edit.base)?.value === 'string');
    const led = written.filter((edit) => findCausingEdit(edit, undone) !== undefined);
    const paths = [...undone, ...led, ...(hasChoice || undone === edits ? implied : [])].map(({ path }) => path);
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

/** The least work first: a new number, then what the service already runs, then another design or store. */
export function listCandidates(plan: Plan, base: Profile | undefined): readonly Candidate[] {
  const proposals = listProposals(plan, base);
  const numeric = proposals.filter(({ steps }) => steps.every(({ value }) => typeof value === 'number'));
  return [...new Set([...numeric, ...(base ? listReverts(base, plan.profile) : []), ...proposals])];
}
