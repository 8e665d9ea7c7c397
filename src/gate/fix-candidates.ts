// Lists the edits that might remove a new failure: the fixes that findings propose, and reverts of the user's edits.
// `base` is the profile of the baseline, and `head` the changed profile.
import {
  type Correction,
  designOf,
  type FixStep,
  type InputChange,
  nameChoice,
  pinWindows,
  type Plan,
  planBriefly,
  restate,
  toValues,
} from '../model/index.ts';
import { inputAt, type Profile, withValues } from '../model/inputs.ts';
import { nameKey } from '../profile/input-names.ts';
import { printQuantity } from '../units/index.ts';
import { type Deployment, findWindow } from './deployment.ts';
import { statesFact } from './facts.ts';
import { findCausingEdit, listInputChanges, isFromConfigFiles, copyInputs } from './input-changes.ts';
import { findSettingEdit, printPlace } from './setting-edits.ts';
import { type Candidate, listSettingReverts, type Reverts } from './setting-reverts.ts';

/** With more edits than this, they are not reverted one by one, because each attempt computes a whole plan. */
const mostSingleReverts = 6;

/** If an input was read from a configuration file, its step says to change that file, at the edited line if any. */
function toCandidate(option: readonly Correction[], profile: Profile, base: Profile | undefined): Candidate {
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
  return {
    steps: option.map((correction): FixStep => {
      const { input: path, value } = correction;
      return { kind: 'set', path, key: nameKey(path, profile), value, ...describe(correction) };
    }),
    apply: (current) => restate(current, toValues(option)),
  };
}

/** A proposal includes a margin. Where it goes further than the baseline's value, that value has passed before. */
function limitToBaseline(correction: Correction, base: Profile, head: Profile): Correction {
  const { input, value } = correction;
  const [before, now] = [base, head].map(({ inputs }) => inputs.get(input)?.value);
  const isBetween =
    typeof value === 'number' &&
    typeof before === 'number' &&
    typeof now === 'number' &&
    (before - now) * (value - before) > 0;
  return isBetween ? { ...correction, value: before } : correction;
}

/** The first fix that each finding proposes, after the same with no more than the baseline had. */
function listProposals({ findings, profile }: Plan, base: Profile | undefined): readonly Candidate[] {
  return findings
    .flatMap(({ fix }) => (fix?.options ?? []).slice(0, 1))
    .flatMap((option) => {
      const limited = base ? option.map((each) => limitToBaseline(each, pinWindows(base), profile)) : option;
      return limited.some((each, at) => each !== option[at]) ? [limited, option] : [option];
    })
    .map((option) => toCandidate(option, profile, base));
}

const toCorrection = (input: string, value: string | number): Correction => ({ input, value, text: `set ${input}` });

/** The planner chooses a window with less margin than a fix has, which may keep it within a budget. */
const reopenWindows = (profile: Profile): Profile =>
  withValues(profile, { 'inbox.window': 0, 'inbox.shortWindow.length': undefined }, 'default');

/** States the design, if the profile leaves that to the planner, and then each of the windows that it could have. */
function listPinsOf(
  design: Deployment,
  base: Deployment,
  { profile, review }: Plan,
): readonly (readonly Correction[])[] {
  const name = review === undefined ? nameChoice(designOf(design)) : undefined;
  const named = name === undefined ? [] : [toCorrection('design', name)];
  const planned = planBriefly(restate(reopenWindows(profile), name === undefined ? {} : { design: name }));
  const [before, chosen] = [base, { profile: planned.profile, key: planned.selected.key }].map(findWindow);
  // A dedup table that the facts no longer call for stays only if its window is stated.
  const windows = chosen === undefined ? [before] : [before?.path === chosen.path ? before : undefined, chosen];
  return [
    named,
    ...windows.flatMap((window) =>
      window === undefined ? [] : [[...named, toCorrection(window.path, window.seconds)]],
    ),
  ];
}

/** The ways to state what runs: the baseline's design and window first, because they need no deployment. */
function listPins(plan: Plan, base: Deployment): readonly Candidate[] {
  const head = { profile: plan.profile, key: plan.selected.key };
  return (head.key === base.key || plan.review ? [base] : [base, head])
    .flatMap((design) => listPinsOf(design, base, plan))
    .flatMap((option) => (option.length === 0 ? [] : toCandidate(option, plan.profile, base.profile)));
}

function undo({ path }: InputChange, base: Profile, head: Profile): FixStep {
  const before = base.inputs.get(path);
  const origin = head.inputs.get(path)?.origin;
  const isAdded = origin?.kind === 'file' && before?.origin.kind !== 'file' && before?.origin.kind !== 'preset';
  // Restore a string as the user wrote it. A design name can imply more than its parsed value, such as a cleanup
  // method.
  const isWord = typeof before?.value === 'string';
  const file = origin?.kind === 'file' ? origin.file : undefined;
  return before === undefined || isAdded
    ? { kind: 'remove', path, key: nameKey(path, head), file }
    : {
        kind: 'restore',
        path,
        key: nameKey(path, base),
        file,
        value: isWord || before.range ? before.written : before.value,
      };
}

/**
 * Candidates that revert the edits to the profile: one for each edit, and one for all of them. Facts and edits to
 * `accept` and `budgets` are never reverted.
 */
function listProfileReverts(base: Profile, head: Profile): Reverts {
  const changes = listInputChanges(base, head).filter(
    (change) => change.path !== 'accept' && change.path !== 'budgets' && !isFromConfigFiles(change),
  );
  const written = changes.filter(({ isEdit }) => isEdit);
  const own = written.filter((edit) => findCausingEdit(edit, written) === undefined);
  const edits = own.filter(({ path }) => !statesFact(head, path));
  // The defaults of a newly named system stay with it.
  const keepsSystem = own.some((edit) => !edits.includes(edit) && edit.path.endsWith('.system'));
  const implied = changes.filter(({ isEdit, path }) => !isEdit && !keepsSystem && !statesFact(head, path));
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
 * All candidates, the least work first: fixes that only change a number or state what runs, then reverts to the
 * baseline, then other fixes such as a different design or store.
 */
export function listCandidates(plan: Plan, base: Deployment | undefined): readonly Candidate[] {
  const proposals = listProposals(plan, base?.profile).filter(
    ({ steps }) => !steps.some(({ path, text }) => text === undefined && statesFact(plan.profile, path)),
  );
  const numeric = proposals.filter(({ steps }) => steps.every(({ value }) => typeof value === 'number'));
  const others = base ? [...listPins(plan, base), ...listReverts(base.profile, plan.profile)] : [];
  const { design } = plan.recommendation;
  const advised = plan.review && design ? [toCandidate([toCorrection('design', design)], plan.profile, undefined)] : [];
  return [...new Set([...numeric, ...others, ...proposals, ...advised])];
}
