import { resolve } from 'node:path';
import { readProfile, readStandardInput } from '../../../files/profile-files.ts';
import { findRepository, isInside, resolveLinks } from '../../../files/repository.ts';
import { findSummedFigure } from '../../../gate/expression.ts';
import { needsReview } from '../../../gate/setting-edits.ts';
import {
  type Budget,
  type BudgetParser,
  compareBudgets,
  compareVersions,
  type Counterpart,
  buildErrorRow,
  findCauses,
  buildFindingsRow,
  buildFleetRow,
  type FleetRowOptions,
  judgeWithFixes,
  omitTotals,
  type ProfileVersion,
} from '../../../gate/index.ts';
import { type FleetFinding, type FleetRow, type Plan, plan } from '../../../model/index.ts';
import type { Evidence, FileHashes } from '../../../model/inputs.ts';
import {
  type FlagValue,
  InputError,
  type ProfileRequest,
  type ProfileSources,
  type ProfileText,
} from '../../../profile/index.ts';
import { snapshotPlan } from '../../../report/plan/snapshot.ts';
import type { SettingsFinding } from '../../../tools/settings/index.ts';
import { renewCounterpart } from './baseline.ts';
import type { BaselineSource } from './baseline-source.ts';
import { markInvalid } from './baseline-plan.ts';
import { readEarlierBudgets } from './baseline-budgets.ts';
import type { FleetMember } from '../../gate/fleet-files.ts';
import { rejectSecondPreset } from '../../gate/operand.ts';
import type { Io } from '../../io.ts';
import type { IgnoredFlags } from '../../profile/ignored-flags.ts';
import { loadWithNativeSettings } from '../../profile/native-settings.ts';
import { type Configuration, rejectConflicts, requestSettings } from '../../profile/settings-files.ts';
import { mergeProducers, type SubjectResult } from './consumer-rows.ts';
import { readContributor } from './contributors.ts';
import type { Subject } from './subjects.ts';
import { resolveKey } from '../../../profile/short-names.ts';

/**
 * The options and state that all subjects of one `check` run share. A subject is a profile, or a service that is
 * described only by its configuration files.
 */
export interface Checker {
  readonly io: Io;
  readonly sources: ProfileSources;
  /** Parses and caches the budgets that profiles declare. */
  readonly budgetParser: BudgetParser;
  readonly budgets: readonly Budget[];
  readonly flags: readonly FlagValue[];
  readonly preset: string | undefined;
  /** Notes on how broker and client settings were interpreted. A set, because most profiles repeat the same notes. */
  readonly notes: Set<string>;
  readonly ignoredFlags: IgnoredFlags;
  readonly baseline: BaselineSource;
  readonly configuration: Configuration;
  /** Whether a report lists notes, or a baseline compares them. Those on inputs take as long as the rest of a plan. */
  readonly printsNotes: boolean;
  /** Options for building each subject's row of the report, including which findings fail the run. */
  readonly row: FleetRowOptions;
}

/** A profile has one result for each queue or consumer in its configuration. */
export async function checkSubject(subject: Subject, checker: Checker): Promise<readonly SubjectResult[]> {
  const { name, member } = subject;
  try {
    const text = await readMember(member, checker.io);
    const variants = member ? await checker.configuration.listVariants(buildRequest(subject, text, checker)) : [];
    const configured = variants.map((variant) => ({
      ...subject,
      variant,
      name: variant.readers?.length ? `${name}#${variant.readers.join('+')}` : name,
    }));
    const results: SubjectResult[] = [];
    for (const each of configured.length === 0 ? [subject] : configured)
      results.push({ subject: each, ...(await checkVariant(each, text, checker)) });
    return mergeProducers(results);
  } catch (error) {
    return [{ subject, row: reportError(error, subject, checker.io) }];
  }
}

/**
 * Turns an input error into a row of the report, without quoting any file outside the repository. A pull request can
 * point `extends` or `prices` at any file on the CI runner, and the error would otherwise reveal its content.
 */
function reportError(error: unknown, { name, member }: Subject, { cwd }: Io): FleetRow {
  if (!(error instanceof InputError)) throw error;
  const root = findRepository(member?.name ?? name, cwd);
  const files = error.faults.flatMap(({ place }) => /^(.+?):\d+/.exec(place)?.[1] ?? []);
  const outside = files.find((file) => !isInside(resolveLinks(resolve(cwd, file)), root));
  const message =
    'is invalid, and is not quoted because it is outside the repository. The plan command shows the error';
  return buildErrorRow(name, outside === undefined ? error.faults : [{ place: outside, message }]);
}

/**
 * Checks one queue or consumer against its budgets and its baseline. The result retains neither the current plan nor
 * the baseline plan.
 */
async function checkVariant(
  subject: Subject,
  text: ProfileText | undefined,
  checker: Checker,
): Promise<Omit<SubjectResult, 'subject'>> {
  const { name, member, variant, faults = [] } = subject;
  if (faults.length > 0) return { row: buildErrorRow(name, faults) };
  const hasThroughput = checker.flags.some(({ path }) => resolveKey(path) === 'workload.throughput');
  if (member === undefined && checker.preset === undefined && !hasThroughput) {
    const findings = (variant?.findings ?? []).map((finding) => judgeFinding(finding, checker.row));
    const before = checker.baseline.services?.get(name)?.variant;
    return { row: buildFindingsRow(name, findings), change: compareVersions(name, before, { findings }) };
  }
  try {
    const planned = await planSubject(subject, text, checker);
    const baseline = await findCounterpart(subject, planned, checker);
    const budgets = checker.budgetParser.parseProfile(planned.profile);
    const terms = { ...checker.row, budgets: omitTotals([...checker.budgets, ...budgets]), baseline };
    const judged = judgeWithFixes(planned, terms.budgets, baseline);
    checker.ignoredFlags.add(planned, [...checker.budgets, ...budgets].flatMap(listMetrics));
    const row = {
      ...buildFleetRow(text?.name ?? name, judged.plan, judged.gate, checker.row, judged.protection),
      ...(text && name !== text.name && { subject: name }),
    };
    const contributor = readContributor(row, planned, budgets, baseline, checker);
    if (baseline.kind === 'missing' && baseline.outcome === 'unknown') return { row, contributor };
    const renamedFrom = baseline.kind === 'plan' ? baseline.renamedFrom : undefined;
    const head = snapshotPlan(name, judged.plan, judged.protection);
    const change = compareVersions(row.profile, toVersion(baseline), head, renamedFrom);
    const { evidence } = planned.profile;
    return {
      row: change?.unseen?.some(needsReview) === true ? { ...row, needsReview: true } : row,
      contributor,
      evidence: evidence && [keepHashes(toVersion(baseline)?.profile?.evidence ?? evidence), keepHashes(evidence)],
      isUncompared: evidence !== undefined && baseline.kind === 'plan' && baseline.savedBy !== undefined,
      change: change && { ...change, causes: findCauses(planned, judged, terms) },
      budgetChanges:
        baseline.kind === 'plan' ? compareBudgets(row.profile, readOwnBudgets(baseline, checker) ?? [], budgets) : [],
    };
  } catch (error) {
    return { row: reportError(error, subject, checker.io) };
  }
}

/** The rest would keep the parsed files of every profile in memory. */
const keepHashes = ({ files, unselected }: Evidence): FileHashes => ({ files, unselected });

const listMetrics = ({ figures }: Budget): readonly string[] =>
  [...figures.values()].map(({ id }) => findSummedFigure(id) ?? id);

const readOwnBudgets = ({ profile }: Pick<Plan, 'profile'>, { budgetParser }: Checker): readonly Budget[] | undefined =>
  readEarlierBudgets(() => budgetParser.parseProfile(profile));

/** Whether the baseline has this subject too, and it is invalid there. */
export async function wasInvalid({ name, member, variant }: Subject, checker: Checker): Promise<boolean> {
  if (member === undefined) return (checker.baseline.services?.get(name)?.faults ?? []).length > 0;
  const baseline = await checker.baseline.find(member.name, variant);
  return baseline.kind === 'plan' ? readOwnBudgets(baseline, checker) === undefined : baseline.isInvalid === true;
}

export const toVersion = (counterpart: Counterpart): ProfileVersion | undefined =>
  counterpart.kind === 'plan' ? counterpart : undefined;

function buildRequest(
  { member }: Subject,
  text: ProfileText | undefined,
  { flags, preset: given }: Checker,
): ProfileRequest {
  const preset = member?.kind === 'preset' ? member.name.slice('preset:'.length) : given;
  rejectSecondPreset(preset, given);
  return { flags, ...(text && { profile: text }), ...(preset !== undefined && { preset }) };
}

async function planSubject(subject: Subject, text: ProfileText | undefined, checker: Checker): Promise<Plan> {
  const { variant } = subject;
  const profile = await loadWithNativeSettings(
    {
      ...buildRequest(subject, text, checker),
      ...requestSettings(variant),
      onDeprecation: checker.io.deprecations.record,
    },
    checker.sources,
    (note) => checker.notes.add(note),
  );
  if (variant !== undefined) rejectConflicts(variant, profile);
  // An accepted note is printed in every format.
  const explainsInputs = checker.printsNotes || profile.inputs.has('accept');
  const unused = explainsInputs || checker.flags.length > 0;
  return plan(profile, { comparison: false, unused, trials: explainsInputs });
}

/** Finds the baseline version of a subject, or the reason why there is none. */
async function findCounterpart(
  { name, member, variant }: Subject,
  planned: Plan,
  checker: Checker,
): Promise<Counterpart> {
  const earlier = checker.baseline.services?.get(name);
  if (member !== undefined || earlier?.variant === undefined) {
    return renewCounterpart(await checker.baseline.find(member?.name ?? name, variant), planned.profile);
  }
  // A service without a profile takes its inputs from the flags, so its baseline is planned with the same flags.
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
