import { readProfile, readStandardInput } from '../../../files/profile-files.ts';
import {
  type Budget,
  type BudgetBook,
  compareBudgets,
  compareVersions,
  type Counterpart,
  faultyRow,
  findCauses,
  findingsRow,
  fleetRow,
  type FleetRowOptions,
  judgeGate,
  type ProfileVersion,
} from '../../../gate/index.ts';
import {
  type BudgetChange,
  type CheckedChange,
  type FleetFinding,
  type FleetRow,
  type Plan,
  plan,
} from '../../../model/index.ts';
import { type FlagValue, InputError, type ProfileSources, type ProfileText } from '../../../profile/index.ts';
import { snapshotPlan } from '../../../report/plan/snapshot.ts';
import type { SettingsFinding } from '../../../tools/settings/index.ts';
import { type BaselineSource, markInvalid, renewCounterpart } from './baseline.ts';
import { readEarlierBudgets } from './baseline-budgets.ts';
import type { FleetMember } from '../../gate/fleet-files.ts';
import type { Io } from '../../io.ts';
import { loadWithNativeSettings } from '../../profile/native-settings.ts';
import { refuseConflicts } from '../../profile/settings-files.ts';
import type { Subject } from './subjects.ts';
import { resolveKey } from '../../../profile/short-names.ts';

/** What all subjects of one run share. */
export interface Checker {
  readonly io: Io;
  readonly sources: ProfileSources;
  readonly book: BudgetBook;
  readonly budgets: readonly Budget[];
  readonly flags: readonly FlagValue[];
  /** How native settings were read; most profiles repeat the same lines. */
  readonly notes: Set<string>;
  readonly baseline: BaselineSource;
  /** What `--from` finds in a baseline directory, by name. */
  readonly earlier: ReadonlyMap<string, Subject>;
  readonly row: FleetRowOptions;
}

export interface SubjectResult {
  readonly row: FleetRow;
  readonly change?: CheckedChange | undefined;
  readonly budgetChanges?: readonly BudgetChange[];
}

/** Neither plan outlives the call. */
export async function checkSubject(subject: Subject, checker: Checker): Promise<SubjectResult> {
  const { name, member, variant, faults = [] } = subject;
  if (faults.length > 0) return { row: faultyRow(name, faults) };
  if (member === undefined && !checker.flags.some(({ path }) => resolveKey(path) === 'workload.throughput')) {
    const findings = (variant?.findings ?? []).map((finding) => judgeFinding(finding, checker.row));
    const before = checker.earlier.get(name)?.variant;
    return { row: findingsRow(name, findings), change: compareVersions(name, before, { findings }) };
  }
  try {
    const text = await readMember(member, checker.io);
    const planned = await planSubject(subject, text, checker);
    const baseline = await findCounterpart(subject, planned, checker);
    const judge = (own: readonly Budget[]): ReturnType<typeof judgeGate> =>
      judgeGate(planned, [...checker.budgets, ...own], baseline);
    const budgets = checker.book.ofProfile(planned.profile, text);
    const first = judge(budgets);
    // Only a broken budget is worth the search for its line.
    const judged = first.gate.worst === undefined ? first : judge(checker.book.ofProfileByLine(planned.profile, text));
    const row = {
      ...fleetRow(text?.name ?? name, judged.plan, judged.gate, checker.row, judged.protection),
      ...(text && name !== member?.name && { subject: name }),
    };
    if (baseline.kind === 'missing' && baseline.outcome === 'unknown') return { row };
    const renamedFrom = baseline.kind === 'plan' ? baseline.renamedFrom : undefined;
    const head = snapshotPlan(name, judged.plan, judged.protection);
    const change = compareVersions(row.profile, toVersion(baseline), head, renamedFrom);
    const terms = { ...checker.row, budgets: [...checker.budgets, ...budgets], baseline };
    return {
      row,
      change: change && { ...change, causes: findCauses(planned, judged, terms) },
      budgetChanges:
        baseline.kind === 'plan' ? compareBudgets(row.profile, readOwnBudgets(baseline, checker) ?? [], budgets) : [],
    };
  } catch (error) {
    if (error instanceof InputError) return { row: faultyRow(name, error.faults) };
    throw error;
  }
}

const readOwnBudgets = ({ profile }: Pick<Plan, 'profile'>, { book }: Checker): readonly Budget[] | undefined =>
  readEarlierBudgets(() => book.ofProfile(profile, undefined));

/** Whether the baseline has this subject too, and it is invalid there. */
export function wasInvalid({ name, member }: Subject, checker: Checker): boolean {
  const earlier = checker.earlier.get(name);
  if (member === undefined) return (earlier?.faults ?? []).length > 0;
  const baseline = checker.baseline.find(member.name, earlier?.variant?.layer);
  return baseline.kind === 'plan' ? readOwnBudgets(baseline, checker) === undefined : baseline.isInvalid === true;
}

export const toVersion = (counterpart: Counterpart): ProfileVersion | undefined =>
  counterpart.kind === 'plan' ? counterpart : undefined;

async function planSubject(
  { member, variant }: Subject,
  text: ProfileText | undefined,
  checker: Checker,
): Promise<Plan> {
  const profile = await loadWithNativeSettings(
    {
      flags: checker.flags,
      onDeprecation: checker.io.deprecations.record,
      ...(text && { profile: text }),
      ...(variant && { settings: variant.layer }),
      ...(member?.kind === 'preset' && { preset: member.name.slice('preset:'.length) }),
    },
    checker.sources,
    (note) => checker.notes.add(note),
  );
  if (variant !== undefined) refuseConflicts(variant, profile);
  return plan(profile, { comparison: false });
}

/** A consumer gains or loses its `#NAME` when a second one is added or removed. */
function findOnlyEarlier({ name }: FleetMember, { earlier }: Checker): Subject | undefined {
  const own = [...earlier.values()].filter(({ member, variant }) => member?.name === name && !variant?.isSecondary);
  return own.length === 1 ? own[0] : undefined;
}

async function findCounterpart(
  { name, member, variant }: Subject,
  planned: Plan,
  checker: Checker,
): Promise<Counterpart> {
  const earlier =
    checker.earlier.get(name) ??
    (member && variant && !variant.isSecondary ? findOnlyEarlier(member, checker) : undefined);
  if (member !== undefined || earlier?.variant === undefined) {
    return renewCounterpart(checker.baseline.find(member?.name ?? name, earlier?.variant?.layer), planned.profile);
  }
  // Without a profile the flags take its place, so both sides need all of them.
  try {
    return { kind: 'plan', ...snapshotPlan(name, await planSubject(earlier, undefined, checker)) };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return markInvalid(error);
  }
}

const judgeFinding = (
  { rule, level, message, advice, file, line }: SettingsFinding,
  { policy }: FleetRowOptions,
): FleetFinding => ({ rule, level, message, advice, place: { file, line }, refused: policy.findings.includes(level) });

async function readMember(member: FleetMember | undefined, io: Io): Promise<ProfileText | undefined> {
  if (member === undefined || member.kind === 'preset') return undefined;
  const { name, kind } = member;
  return kind === 'file' ? readProfile(name, io.cwd, io.filesRead) : readStandardInput(io.stdin);
}
