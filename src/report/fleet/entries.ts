import {
  type CheckedChange,
  type DesignSummary,
  type Fleet,
  type FleetBudget,
  type FleetRow,
  type InputChange,
  type SnapshotFinding,
  type UnseenEdit,
} from '../../model/index.ts';
import { findCausingEdit } from '../../gate/input-changes.ts';
import { printPlace } from '../../gate/setting-edits.ts';
import type { RuleId } from '../../generated/ids.ts';
import { nameKey } from '../../profile/input-names.ts';
import { type Block, type Cell, joinSentences, noteHidden, plainText, type Section, type Text } from '../content.ts';
import { describeInput, isNoticeable, printChange, printCompared } from '../diff/cells.ts';
import { budgetSentence, isBroken } from '../sections/budgets.ts';
import { paragraph, omitUndefined } from '../template.ts';
import { compareSides, describeStatus, listEdits, listNotes, tabulate, weighChange } from './changes.ts';
import { type Group, groupBy } from '../group-by.ts';
import { listNames, mergeRemarks, type ProfileRemark } from './groups.ts';
import { describeUnpinned } from './guarantees.ts';
import { isLate, listProblems, type Problem } from './problems.ts';
import { describeAcceptEntry, describeFinding, type ReportLimits, listRemarks, shorten } from './remarks.ts';
import { remarkOnScope } from './scope.ts';
import { markVerdict } from './verdict.ts';
import { describeUnseen } from './unseen.ts';

/** A profile that differs from the baseline, with the content of its entry in the report of `check`. */
export interface Changed {
  readonly change: CheckedChange;
  /** The profile's current results. Undefined if the profile was removed. */
  readonly row: FleetRow | undefined;
  /** The new failures. */
  readonly problems: readonly Problem[];
  /** The new warnings that belong to no problem. */
  readonly warnings: readonly SnapshotFinding[];
}

export function listChanged({ changes = [] }: Fleet): readonly Changed[] {
  return changes.map((change) => {
    const { row } = change;
    const problems = row === undefined ? [] : listProblems(change, row);
    const warnings = (row?.findings ?? [])
      .filter(({ rule, level }) => level === 'warning' && change.findings.came.some((each) => each.rule === rule))
      .filter((finding) => !problems.some(({ findings }) => findings.includes(finding)));
    return { change, row, problems, warnings };
  });
}

/** The edited inputs, without the side effects of other edits, and without budgets, which have their own section. */
const listPlanEdits = (change: CheckedChange): readonly InputChange[] =>
  listEdits(change).filter((edit, _, edits) => edit.path !== 'budgets' && findCausingEdit(edit, edits) === undefined);

/**
 * A key for grouping equal edits: the input and its new value. For an edit to a configuration variable, the key is the
 * location of the edit instead, because one variable can give each service a different value.
 */
function identifyInput({ path, head, edit }: InputChange): string {
  const isVariable = edit && head?.origin.kind === 'setting' && printPlace(edit) !== printPlace(head.origin);
  return isVariable ? printPlace(edit) : `${nameKey(path)}: ${describeInput(head)}`;
}

/**
 * The grouping key of an unseen edit: a configuration edit that the plan does not reflect, such as an unreadable one.
 */
const identifyUnseen = (edit: UnseenEdit): string =>
  edit.kind === 'removed-path' ? edit.kind : printPlace({ ...edit, ...(edit.baseLine && { line: edit.baseLine }) });

/**
 * A key for grouping profiles. Two have the same edit if it gives the same inputs the same values, whatever those were
 * before.
 */
function identifyEdit({ change }: Changed): unknown {
  if (change.status !== 'changed') return change.profile;
  const inputs = listPlanEdits(change).map(identifyInput);
  const edits = inputs.length > 0 ? inputs : (change.unseen ?? []).map(identifyUnseen);
  return [[...new Set(edits)].toSorted(), change.pricesChanged, change.renamedFrom === undefined];
}

/** One report section for each group of profiles with the same edit, the most severe first. */
export function reviewEdits(changed: readonly Changed[], { profiles, remarks }: ReportLimits): readonly Section[] {
  const weigh = ({ change, row }: Changed): number => weighChange(change, row);
  const entries = groupBy(
    changed.toSorted((one, other) => weigh(other) - weigh(one)),
    identifyEdit,
  );
  const hidden = noteHidden(entries.slice(profiles).flat().length, 'changed profiles are not shown');
  return [
    ...entries.slice(0, profiles).map((group) => reviewEdit(group, remarks)),
    { title: 'Other changes', blocks: hidden },
  ].filter(({ blocks }) => blocks.length > 0);
}

const mark = ({ row }: Changed): string => (row === undefined ? '' : `${markVerdict(row)} `);
const name = ({ change, row }: Changed): string => shorten(row?.subject ?? change.profile) + describeStatus(change);

const mostNames = 20;
const unreadRegression: RuleId = 'baseline.setting-not-read';

function reviewEdit(group: Group<Changed>, maxItems: number): Section {
  const [first] = group;
  const problems = groupBy(
    group.flatMap((each) =>
      each.problems.map((problem) => ({ ...problem, profile: each.row?.subject ?? each.change.profile })),
    ),
    ({ quoted, message }) => [quoted, group.length === 1 && message],
  );
  const lines = compareGroup(group, maxItems);
  const body = [
    ...problems.slice(0, maxItems).flatMap((same) => showProblem(same, group.length, maxItems)),
    ...noteHidden(problems.length - maxItems, 'new failures are not shown'),
    ...listRemarks(mergeRemarks(group.flatMap(listOtherResults), group.length), maxItems),
    ...(lines.length === 0 ? [] : [tabulate(lines)]),
    ...noteHidden(listPlanEdits(first.change).length - maxItems, 'changed inputs are not shown'),
    ...listNotes(first.change, lines.length > 0).map(paragraph),
  ];
  if (body.length === 0) return { title: '', blocks: [] };
  const gated = group.flatMap(({ row }) => (row?.gated ? remarkOnScope(row) : []));
  body.push(...listRemarks(mergeRemarks(gated, group.length), maxItems));
  if (group.length === 1) {
    const unpinned = omitUndefined([first.row && describeUnpinned(first.row)]).map(paragraph);
    return { title: mark(first) + name(first), blocks: [...body, ...unpinned] };
  }
  const hasTotals = lines.some(([label]) => totals.some(([own]) => own === label));
  const names = groupBy(group, mark).map((same) =>
    paragraph(mark(same[0]) + listNames(same.map(name), Math.min(maxItems, mostNames))),
  );
  const unpinned = group.flatMap(({ row }) =>
    row?.unpinned ? { profile: row.profile, key: '', about: 'Unstated inputs', text: describeUnpinned(row) ?? '' } : [],
  );
  return {
    title: `${mark(first)}${group.length.toLocaleString('en')} profiles with the same edit`,
    blocks: [
      ...names,
      ...body,
      ...(lines.length === 0
        ? []
        : [
            paragraph(
              `${hasTotals ? 'Except for totals, the' : 'The'} table describes ${shorten(first.change.profile)}.`,
            ),
          ]),
      ...listRemarks(mergeRemarks(unpinned, group.length), maxItems),
    ],
  };
}

/**
 * Shows a failure that several of a group's `count` profiles may share, with one message for all of them. Each fix was
 * tested only on its own profile, so fixes that differ are listed separately.
 */
function showProblem(same: Group<Problem & { readonly profile: string }>, count: number, maxItems: number): Block[] {
  const [{ lead, message, profile }] = same;
  const nameAll = (some: typeof same): string =>
    listNames(
      some.map((each) => each.profile),
      Math.min(maxItems, mostNames),
    );
  const advise = (part: 'fix' | 'waiver'): readonly Text[] => {
    const groups = groupBy(same, (each) => each[part]).toSorted((one, other) => one.length - other.length);
    return groups.flatMap((some, at): Text[] => {
      const text = some[0][part];
      const scope = at === groups.length - 1 && some.length > 1 ? 'the others' : nameAll(some);
      return plainText(text) === '' ? [] : [groups.length === 1 ? text : [text, ` (For ${scope})`].flat()];
    });
  };
  const fixes = advise('fix');
  const items = [...fixes.slice(0, maxItems), ...advise('waiver').slice(0, maxItems)].map((text) => ({
    mark: '•',
    text,
  }));
  return [
    paragraph(
      joinSentences([
        { strong: message, tone: lead.level },
        ...(same.length < count ? [`Affects ${nameAll(same)}.`] : []),
        ...(same.some((each) => each.message !== message) ? [`(Example: ${shorten(profile)})`] : []),
      ]),
    ),
    ...(items.length === 0 ? [] : [{ kind: 'list', items } as const]),
    ...noteHidden(fixes.length - maxItems, 'fixes are not shown'),
  ];
}

export const remarkOnBudget = (profile: string, label: string, budget: FleetBudget): ProfileRemark => ({
  profile,
  key: [budget.expression, budget.outcome],
  about: budget.level === 'warning' ? `${label} (warning)` : label,
  text: budgetSentence(budget),
});

function listOtherResults({ change, row, problems, warnings }: Changed): readonly ProfileRemark[] {
  const { accepted, status, findings, unseen = [] } = change;
  const profile = row?.subject ?? change.profile;
  // A finding that disappeared is not called resolved if a new failure may have replaced it, or if the change has an
  // unseen edit, which may only have hidden the setting from the planner.
  const resolved = findings.went.filter(
    ({ rule, level }) =>
      status !== 'removed' &&
      problems.length + unseen.length === 0 &&
      level !== 'info' &&
      !findings.came.some((each) => each.rule === rule && each.level !== 'info'),
  );
  return [
    ...(row?.budgets ?? []).filter(isBroken).map((budget) => remarkOnBudget(profile, 'Failed budget', budget)),
    ...accepted.map((entry) => ({
      profile,
      key: entry.reason,
      about: `Accepted ${entry.rule}`,
      text: describeAcceptEntry(entry),
    })),
    ...unseen
      .filter((edit) => edit.kind !== 'route' || !problems.some(({ fix }) => plainText(fix).includes(edit.setting)))
      // Skip an unreadable setting if the failure `baseline.setting-not-read` already reports it.
      .filter(({ kind }) => kind !== 'unread' || !problems.some(({ quoted }) => quoted.includes(unreadRegression)))
      .map((edit) => ({ profile, key: identifyUnseen(edit), ...describeUnseen(edit) })),
    ...warnings.map((each) => ({ profile, key: '', about: `New warning ${each.rule}`, text: describeFinding(each) })),
    ...resolved.map(({ rule, message }) => ({ profile, key: rule, about: 'Resolved', text: message })),
  ];
}

const totals = [
  ['total size', 'B', ({ headline }: DesignSummary) => (headline?.size?.basis ? undefined : headline?.size?.value)],
  ['total added cost per month', 'USD', ({ results }: DesignSummary) => results?.cost?.value],
] as const;

/**
 * The rows of the before-and-after table: those of the group's first profile, then each total that is known for all.
 */
function compareGroup(group: Group<Changed>, maxItems: number): readonly Cell[][] {
  const [{ change, problems }] = group;
  // If the only failure is a late duplicate and the guarantee has no other change, rows on it would repeat the failure.
  const [before, after] = [change.base, change.head].map((side) => side?.protection?.guarantee);
  const isRepeated =
    problems.length === 1 &&
    problems.some(({ lead }) => isLate(lead)) &&
    (before === after || (before === 'full' && after === 'partial'));
  const lines = compareSides(change, listPlanEdits(change), maxItems, !isRepeated);
  if (group.length === 1) return lines;
  const sums = totals.flatMap(([label, unit, read]): Cell[][] => {
    const add = (side: 'base' | 'head'): number =>
      group.reduce((sum, each) => sum + (read(each.change[side] ?? {}) ?? NaN), 0);
    const [base, head] = [add('base'), add('head')];
    return isNoticeable(base, head, unit)
      ? [[label, ...printCompared([base, head], unit), printChange(base, head, unit)]]
      : [];
  });
  return [...lines, ...sums];
}
