import { type FixStep, type InputChange, type Plan, restate, toValues } from '../model/index.ts';
import type { Profile } from '../model/inputs.ts';
import { nameKey } from '../profile/input-names.ts';
import { findLeadingEdit, inputChanges, swapped } from './input-changes.ts';

/** Edits that may remove a failure. */
export interface Candidate {
  readonly steps: readonly FixStep[];
  readonly apply: (profile: Profile) => Profile;
}

/** Each one costs a plan. */
const mostSingleReverts = 6;

/** The first fix of each finding. */
function listProposals({ findings, profile }: Plan): readonly Candidate[] {
  return findings.flatMap(({ fix }) =>
    (fix?.options ?? []).slice(0, 1).map((option) => ({
      steps: option.map(({ input: path, value, text }): FixStep => ({
        kind: 'set',
        path,
        key: nameKey(path, profile),
        value,
        ...(profile.inputs.get(path)?.origin.kind === 'setting' && { text }),
      })),
      apply: (current) => restate(current, toValues(option)),
    })),
  );
}

function undo({ path }: InputChange, base: Profile, head: Profile): FixStep {
  const before = base.inputs.get(path);
  const origin = head.inputs.get(path)?.origin;
  // The old value in the profile would only hide the edit of the configuration.
  if (origin?.kind === 'setting' && before?.origin.kind === 'setting')
    return {
      kind: 'restore',
      path,
      key: nameKey(path, base),
      text: `undo the change to ${origin.setting} (${origin.file}:${origin.line})`,
    };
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

/** Each edit undone alone, and then all of them. Accepted findings and budgets stay as they are. */
function listReverts(base: Profile, head: Profile): readonly Candidate[] {
  const changes = inputChanges(base, head).filter(({ path }) => path !== 'accept' && path !== 'budgets');
  const written = changes.filter(({ isEdit }) => isEdit);
  const edits = written.filter((edit) => findLeadingEdit(edit, written) === undefined);
  const implied = changes.filter(({ isEdit }) => !isEdit);
  const revert = (undone: readonly InputChange[]): Candidate => {
    // A choice, such as a system, brings its own defaults.
    const hasChoice = undone.some((edit) => typeof (edit.head ?? edit.base)?.value === 'string');
    const steps = undone.map((edit) => undo(edit, base, head));
    const led = written.filter((edit) => findLeadingEdit(edit, undone) !== undefined);
    const paths = [...undone, ...led, ...(hasChoice || undone === edits ? implied : [])].map(({ path }) => path);
    return {
      // One setting can give several inputs.
      steps: [...new Map(steps.map((step) => [step.text ?? step.path, step])).values()],
      apply: (current) => swapped(current, base, paths),
    };
  };
  const singles = edits.length > 1 && edits.length <= mostSingleReverts ? edits.map((edit) => revert([edit])) : [];
  return edits.length === 0 ? [] : [...singles, revert(edits)];
}

/** The least work first: a new number, then what the service already runs, then another design or store. */
export function listCandidates(plan: Plan, base: Profile | undefined): readonly Candidate[] {
  const proposals = listProposals(plan);
  const numeric = proposals.filter(({ steps }) => steps.every(({ value }) => typeof value === 'number'));
  return [...new Set([...numeric, ...(base ? listReverts(base, plan.profile) : []), ...proposals])];
}
