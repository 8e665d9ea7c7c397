import {
  type DesignSummary,
  type FleetRow,
  headlineDeclarations,
  type HeadlineFigure,
  type HeadlineId,
  headlineIds,
  type InputChange,
  isBaselineRule,
  isOfRule,
  type ProfileChange,
  type SnapshotFinding,
} from '../../model/index.ts';
import { levels } from '../../model/inputs.ts';
import { printMoney } from '../../units/money.ts';
import { type Block, type Cell, isVacuous, noteHidden, plainText, type Section, type TableColumn } from '../content.ts';
import { describeInput, isNoticeable, printChange } from '../diff/cells.ts';
import { budgetSentence } from '../sections/budgets.ts';
import { paragraph, present } from '../template.ts';
import { describeAtRisk, describeGuarantee, describeUnpinned } from './guarantees.ts';
import { describeEntry, type Extent, listRemarks, shorten } from './remarks.ts';
import { markVerdict } from './verdict.ts';
import { printBesideLabel } from '../headline.ts';
import { negligible } from '../answer/load.ts';
import { nameKey } from '../../profile/input-names.ts';

/** The new findings that a reviewer must read: failures, and any others that fail the run. */
export function listNewFailures({ findings }: ProfileChange, row: FleetRow | undefined): readonly SnapshotFinding[] {
  return findings.came.filter(
    ({ rule, level }) =>
      level === 'failure' ||
      isBaselineRule(rule) ||
      row?.findings.some((found) => found.refused && found.rule === rule && found.level === level),
  );
}

/**
 * One section for each changed profile: those that became less safe first, then others that fail.
 * @param rows the results of `check` by profile; `diff` has none
 */
export function reviewChanges(
  changes: readonly ProfileChange[],
  rows: ReadonlyMap<string, FleetRow>,
  { profiles, remarks }: Extent,
): Section[] {
  const weigh = (change: ProfileChange): number => {
    const row = rows.get(change.profile);
    const regressed = change.findings.came.some(isRegression) ? 4 : 0;
    return regressed + (listNewFailures(change, row).length > 0 ? 2 : 0) + (row?.passes === false ? 1 : 0);
  };
  const shown = changes.toSorted((one, other) => weigh(other) - weigh(one)).slice(0, profiles);
  const hidden = noteHidden(changes.length - shown.length, 'changed profiles are not shown');
  return [
    // A saved plan can differ only in defaults of the planner, which nobody has to review.
    ...shown
      .map((change) => reviewChange(change, rows.get(change.profile), remarks))
      .filter(({ blocks }) => blocks.length > 0),
    ...(hidden.length === 0 ? [] : [{ title: 'Other changes', blocks: hidden }]),
  ];
}

const isRegression = ({ rule }: SnapshotFinding): boolean => isBaselineRule(rule);

const statusWords: Readonly<Record<ProfileChange['status'], string>> = {
  added: ' (new)',
  changed: '',
  removed: ' (removed)',
};

function describeStatus({ status, renamedFrom, findings }: ProfileChange): string {
  if (renamedFrom !== undefined) return ` (renamed from ${shorten(renamedFrom)})`;
  return findings.came.some((finding) => isOfRule(finding, 'baseline.invalid'))
    ? ' (not compared)'
    : statusWords[status];
}

export function reviewChange(change: ProfileChange, row: FleetRow | undefined, most: number): Section {
  const { profile, status, findings, accepted, pricesChanged, base, head } = change;
  const inputs = change.inputs.filter(({ path, isEdit }) => isEdit && (path !== 'accept' || accepted.length === 0));
  const failures = listNewFailures(change, row);
  const budgets = (row?.budgets ?? []).filter(({ refused }) => refused);
  const warnings = findings.came.filter((finding) => finding.level === 'warning' && !failures.includes(finding));
  const resolved = status === 'removed' ? [] : findings.went.filter(({ level }) => level !== 'info');
  // Extending another preset changes many inputs, which must not push out what the author wrote.
  const shownInputs = inputs
    .toSorted((one, other) => Number(isByAuthor(other)) - Number(isByAuthor(one)))
    .slice(0, most);
  const edits = shownInputs.map(compareInput);
  const repeatsEdit = ([label, ...sides]: readonly Cell[]): boolean =>
    label === headlineDeclarations.window.label &&
    edits.some((edit) => [0, 1].every((at) => edit[at + 1] === plainText(sides[at] ?? '')));
  const lines = [...edits, ...compareDesigns(base, head).filter((line) => !repeatsEdit(line))];
  const notes = [
    ...(change.renamedFrom !== undefined && lines.length === 0 ? ['Only the path changed.'] : []),
    ...(pricesChanged ? ['The price file changed.'] : []),
    ...nameRules('New warnings', warnings),
    ...nameRules('Resolved', resolved),
    ...(base && head && !base.protection
      ? ['The guarantee was not compared: this version cannot plan the inputs of the saved plan.']
      : []),
  ];
  const blocks: Block[] = [
    ...failures.slice(0, most).flatMap(showFinding),
    ...noteHidden(failures.length - most, 'new failures are not shown'),
    ...listRemarks(
      [
        ...budgets.map((budget) => ({ about: 'Failed budget', text: budgetSentence(budget) })),
        ...accepted.map((entry) => ({ about: `Accepted ${entry.rule}`, text: describeEntry(entry) })),
      ],
      most,
    ),
    ...(lines.length === 0 ? [] : [tabulate(lines)]),
    ...noteHidden(inputs.length - shownInputs.length, 'changed inputs are not shown'),
    ...(notes.length === 0 ? [] : [{ kind: 'paragraph', text: notes.join(' ') } as const]),
  ];
  const unpinned = blocks.length === 0 ? undefined : row && describeUnpinned(row);
  return {
    title: `${row === undefined ? '' : `${markVerdict(row)} `}${shorten(profile)}${describeStatus(change)}`,
    blocks: [...blocks, ...present([unpinned]).map(paragraph)],
  };
}

const columns: readonly TableColumn[] = ['', 'base', 'head', 'change'].map((head) => ({ head, align: 'left' }));

/** The last column is left out if no row has a change in it. */
function tabulate(rows: readonly (readonly Cell[])[]): Block {
  const width = rows.some(([, , , change]) => change !== '') ? columns.length : columns.length - 1;
  return { kind: 'table', columns: columns.slice(0, width), rows: rows.map((row) => row.slice(0, width)) };
}

const isByAuthor = ({ base, head }: InputChange): boolean =>
  [base, head].some((input) => input?.origin.kind === 'file' || input?.origin.kind === 'flag');

const compareInput = ({ path, base, head }: InputChange): Cell[] => [
  { code: nameKey(path) },
  ...[base, head].map(
    (input) => shorten(describeInput(input)) + (input?.origin.kind === 'default' ? ' (default)' : ''),
  ),
  '',
];

/** A regression leads in plain words; its advice names the rule. */
function showFinding({ rule, level, message, advice = '' }: SnapshotFinding): Block[] {
  if (isBaselineRule(rule))
    return [paragraph([{ strong: message, tone: level === 'failure' ? level : 'warning' }, ` ${advice}`])];
  const known = levels.find((each) => each === level) ?? 'failure';
  return [{ kind: 'finding', level: known, rule, message: shorten(message), advice: shorten(advice) }];
}

const nameRules = (label: string, findings: readonly SnapshotFinding[]): string[] =>
  findings.length === 0 ? [] : [`${label}: ${[...new Set(findings.map(({ rule }) => rule))].join(', ')}.`];

/** Both sides must give the same price metric, so the cost is compared on its own. */
const compared = headlineIds.filter((id) => id !== 'cost');

const leastShown: Partial<Record<HeadlineId, number>> = negligible;

function compareFigure(base: HeadlineFigure | undefined, head: HeadlineFigure | undefined): Cell[][] {
  const { label, unit } = head ?? base ?? {};
  const [before = '', after = ''] = [base, head].map((side) =>
    side && isVacuous(side) ? '–' : printBesideLabel(side),
  );
  if (label === undefined || unit === undefined || plainText(before) === plainText(after)) return [];
  const isComparable = base?.basis === head?.basis && base?.grows === head?.grows;
  if (isComparable && !isNoticeable(base?.value, head?.value, unit)) return [];
  return [[label, before, after, isComparable ? printChange(base?.value, head?.value, unit) : '']];
}

/** Only the rows that differ. */
export function compareDesigns(base: DesignSummary = {}, head: DesignSummary = {}): Cell[][] {
  const compare = (label: string, describe: (side: DesignSummary) => string | undefined): Cell[][] => {
    const [before = '–', after = '–'] = [base, head].map(describe);
    return before === after ? [] : [[label, before, after, '']];
  };
  const isRestructured = base.headline && head.headline && base.headline.design !== head.headline.design;
  const costs = [base.headlineCost, head.headlineCost].map((cost) => (cost === undefined ? '–' : printMoney(cost)));
  return [
    ...compare('design', ({ design, headline }) => (isRestructured ? headline?.design : design)),
    ...compare('guarantee', ({ protection }) => protection && describeGuarantee(protection)),
    ...compare('at risk', ({ protection }) => protection && describeAtRisk(protection)),
    ...compared
      .filter((id) => [base, head].some(({ headline }) => (headline?.[id]?.value ?? 0) >= (leastShown[id] ?? 0)))
      .flatMap((id) => compareFigure(base.headline?.[id], head.headline?.[id])),
    ...(isNoticeable(base.headlineCost, head.headlineCost, 'USD')
      ? [[headlineDeclarations.cost.label, ...costs, printChange(base.headlineCost, head.headlineCost, 'USD')]]
      : []),
  ];
}
