// Reports how profiles changed since the baseline. `most` limits the number of entries in each list.
import {
  type DesignSummary,
  type FleetRow,
  headlineDeclarations,
  type HeadlineFigure,
  type HeadlineId,
  headlineIds,
  type InputChange,
  inputDelays,
  isBaselineRule,
  isOfRule,
  type ProfileChange,
  type SnapshotFinding,
} from '../../model/index.ts';
import { isFromProfileOrFlag } from '../../gate/input-changes.ts';
import { printPlace } from '../../gate/setting-edits.ts';
import { inputAt, joinWords, levels } from '../../model/inputs.ts';
import {
  type Block,
  type Cell,
  isTrivialBound,
  noteHidden,
  plainText,
  type Section,
  type TableColumn,
} from '../content.ts';
import { describeInput, isNoticeable, printChange } from '../diff/cells.ts';
import { groupBy } from '../group-by.ts';
import { describeRunningWindow } from '../running-window.ts';
import { paragraph, omitUndefined } from '../template.ts';
import { describeAtRisk, describeGuarantee } from './guarantees.ts';
import { describeAcceptEntry, type ReportLimits, listRemarks, shorten } from './remarks.ts';
import { printBesideLabel } from '../headline.ts';
import { negligible } from '../answer/provision.ts';
import { nameKey } from '../../profile/input-names.ts';
import { describeUnseen } from './unseen.ts';

/** The new findings that a reviewer must read: failures, and any others that fail the run. */
export function listNewFailures({ findings }: ProfileChange, row: FleetRow | undefined): readonly SnapshotFinding[] {
  return findings.came.filter(
    ({ rule, level }) =>
      level === 'failure' ||
      isBaselineRule(rule) ||
      row?.findings.some((found) => found.refused && found.rule === rule && found.level === level),
  );
}

/** Profiles that became less safe come first, then others that fail. */
export function weighChange(change: ProfileChange, row?: FleetRow): number {
  const regressed = change.findings.came.some(isRegression) ? 4 : 0;
  return regressed + (listNewFailures(change, row).length > 0 ? 2 : 0) + (row?.passes === false ? 1 : 0);
}

/** One section for each changed profile of a `diff`. */
export function reviewChanges(changes: readonly ProfileChange[], { profiles, remarks }: ReportLimits): Section[] {
  const shown = changes.toSorted((one, other) => weighChange(other) - weighChange(one)).slice(0, profiles);
  const hidden = noteHidden(changes.length - shown.length, 'changed profiles are not shown');
  return [
    // Omit empty sections. They occur if a saved plan differs only in the planner's defaults, which need no review.
    ...shown.map((change) => reviewChange(change, remarks)).filter(({ blocks }) => blocks.length > 0),
    ...(hidden.length === 0 ? [] : [{ title: 'Other changes', blocks: hidden }]),
  ];
}

const isRegression = ({ rule }: SnapshotFinding): boolean => isBaselineRule(rule);

const statusWords: Readonly<Record<ProfileChange['status'], string>> = {
  added: ' (new)',
  changed: '',
  removed: ' (removed)',
};

export function describeStatus({ status, renamedFrom, findings }: ProfileChange): string {
  if (renamedFrom !== undefined) return ` (renamed from ${shorten(renamedFrom)})`;
  return findings.came.some((finding) => isOfRule(finding, 'baseline.invalid'))
    ? ' (not compared)'
    : statusWords[status];
}

export const listEdits = ({ inputs, accepted }: ProfileChange): readonly InputChange[] =>
  inputs.filter(({ path, isEdit }) => isEdit && (path !== 'accept' || accepted.length === 0));

/**
 * The table rows for one profile: first the edited inputs, then the resulting changes of the design and its figures.
 * @param withProtection whether to include the rows "guarantee" and "at risk"
 */
export function compareSides(
  { base, head }: ProfileChange,
  inputs: readonly InputChange[],
  most: number,
  withProtection = true,
): Cell[][] {
  // Values from the profile or a flag come first. Switching to another preset changes many inputs, which would
  // otherwise fill the `most` rows.
  const shownInputs = inputs
    .toSorted((one, other) => Number(isFromProfileOrFlag(other)) - Number(isFromProfileOrFlag(one)))
    .slice(0, most);
  // One setting can give several inputs the same value.
  const edits = groupBy(shownInputs, (each) => [each.edit ?? each.path, compareInput(each).slice(1)]).map(([first]) =>
    compareInput(first),
  );
  const repeatsEdit = ([label, ...sides]: readonly Cell[]): boolean =>
    label === headlineDeclarations.window.label &&
    edits.some((edit) => [0, 1].every((at) => edit[at + 1] === plainText(sides[at] ?? '')));
  return [...edits, ...compareDesigns(base, head, withProtection).filter((line) => !repeatsEdit(line))];
}

const migrationNote = 'The tables change, so this needs a migration. See "Adopting a design" in the manual.';

/** A shorter window passes if the same change states a shorter delay, which only a reviewer can confirm. */
function noteShorterDelays({ base, head, inputs }: ProfileChange): readonly string[] {
  const [before = 0, after = Infinity] = [base, head].map((side) => side?.headline?.window?.value);
  const keys = inputs
    .filter(({ path, isEdit }) => isEdit && inputDelays.some(({ input }) => input === path))
    .filter((edit) => Number(edit.head?.value) <= after && Number(edit.base?.value ?? Infinity) > after)
    .map(({ path }) => nameKey(path));
  return after < before && keys.length > 0
    ? [`The shorter window is safe only if the new ${joinWords(keys)} is true. Confirm that, because no check can.`]
    : [];
}

export function listNotes(change: ProfileChange, hasTable: boolean): string[] {
  const { renamedFrom, pricesChanged, needsMigration, base, head, inputs } = change;
  return [
    ...noteShorterDelays(change),
    ...(inputs.some(({ path, isEdit }) => isEdit && path === 'inbox.window')
      ? omitUndefined([describeRunningWindow(base?.headline, head?.headline)])
      : []),
    ...(renamedFrom !== undefined && !hasTable ? ['Only the path changed.'] : []),
    ...(needsMigration ? [migrationNote] : []),
    ...(pricesChanged ? ['The price file changed.'] : []),
    ...(base && head && !base.protection
      ? ['The guarantee was not compared: this version cannot plan the inputs of the saved plan.']
      : []),
  ];
}

export function reviewChange(change: ProfileChange, most: number): Section {
  const { profile, status, findings, accepted } = change;
  const inputs = listEdits(change);
  const failures = listNewFailures(change, undefined);
  const warnings = findings.came.filter((finding) => finding.level === 'warning' && !failures.includes(finding));
  const resolved = status === 'removed' ? [] : findings.went.filter(({ level }) => level !== 'info');
  const lines = compareSides(change, inputs, most);
  const notes = [
    ...listNotes(change, lines.length > 0),
    ...nameRules('New warnings', warnings),
    ...nameRules('Resolved', resolved),
  ];
  const blocks: Block[] = [
    ...failures.slice(0, most).flatMap(showFinding),
    ...noteHidden(failures.length - most, 'new failures are not shown'),
    ...listRemarks(
      accepted.map((entry) => ({ about: `Accepted ${entry.rule}`, text: describeAcceptEntry(entry) })),
      most,
    ),
    ...listRemarks((change.unseen ?? []).map(describeUnseen), most),
    ...(lines.length === 0 ? [] : [tabulate(lines)]),
    ...noteHidden(inputs.length - most, 'changed inputs are not shown'),
    ...(notes.length === 0 ? [] : [paragraph(notes.join(' '))]),
  ];
  return { title: shorten(profile) + describeStatus(change), blocks };
}

const columns: readonly TableColumn[] = ['', 'base', 'head', 'change'].map((head) => ({ head, align: 'left' }));

/** The last column is left out if no row has a change in it. */
export function tabulate(rows: readonly (readonly Cell[])[]): Block {
  const width = rows.some(([, , , change]) => change !== '') ? columns.length : columns.length - 1;
  return { kind: 'table', columns: columns.slice(0, width), rows: rows.map((row) => row.slice(0, width)) };
}

/**
 * An input can have the name of a result, such as `window`, so its label says what it is or where it was read. The
 * author of an edit to a configuration file knows the setting, and not the input's key.
 */
function labelInput({ path, head, edit }: InputChange): Cell {
  const setting = edit ?? (head?.origin.kind === 'setting' ? head.origin : undefined);
  if (setting === undefined) return [{ code: nameKey(path) }, ' (input)'];
  return [`${inputAt(path)?.label ?? nameKey(path)} (`, { code: setting.setting }, `, ${printPlace(setting)})`];
}

const compareInput = (change: InputChange): Cell[] => [
  labelInput(change),
  ...[change.base, change.head].map(
    (input) => shorten(describeInput(input)) + (input?.origin.kind === 'default' ? ' (default)' : ''),
  ),
  '',
];

/** A regression from the baseline is shown as a paragraph without the rule id, because its advice names the rule. */
function showFinding({ rule, level, message, advice = '' }: SnapshotFinding): Block[] {
  if (isBaselineRule(rule))
    return [paragraph([{ strong: message, tone: level === 'failure' ? level : 'warning' }, ` ${advice}`])];
  const known = levels.find((each) => each === level) ?? 'failure';
  return [{ kind: 'finding', level: known, rule, message: shorten(message), advice: shorten(advice) }];
}

const nameRules = (label: string, findings: readonly SnapshotFinding[]): string[] =>
  findings.length === 0 ? [] : [`${label}: ${[...new Set(findings.map(({ rule }) => rule))].join(', ')}.`];

/** The cost is read from `results`, because `headline` has none for a unique key. */
const compared = headlineIds.filter((id) => id !== 'cost');

const leastShown: Partial<Record<HeadlineId, number>> = negligible;

function compareFigure(base: HeadlineFigure | undefined, head: HeadlineFigure | undefined): Cell[][] {
  const { label, unit } = head ?? base ?? {};
  const [before = '', after = ''] = [base, head].map((side) =>
    side && isTrivialBound(side) ? '–' : printBesideLabel(side),
  );
  if (label === undefined || unit === undefined || plainText(before) === plainText(after)) return [];
  const isComparable = base?.basis === head?.basis && base?.grows === head?.grows;
  if (isComparable && !isNoticeable(base?.value, head?.value, unit)) return [];
  return [[label, before, after, isComparable ? printChange(base?.value, head?.value, unit) : '']];
}

/** Only the rows that differ. */
export function compareDesigns(base: DesignSummary = {}, head: DesignSummary = {}, withProtection = true): Cell[][] {
  const compare = (label: string, describe: (side: DesignSummary) => string | undefined): Cell[][] => {
    const [before = '–', after = '–'] = [base, head].map(describe);
    return before === after ? [] : [[label, before, after, '']];
  };
  const isRestructured = base.headline && head.headline && base.headline.design !== head.headline.design;
  return [
    ...compare('design', ({ selected, headline }) => (isRestructured ? headline?.design : selected?.name)),
    ...(withProtection
      ? [
          ...compare('guarantee', ({ protection }) => protection && describeGuarantee(protection)),
          ...compare('at risk', ({ protection }) => protection && describeAtRisk(protection)),
        ]
      : []),
    ...compared
      .filter((id) => [base, head].some(({ headline }) => (headline?.[id]?.value ?? 0) >= (leastShown[id] ?? 0)))
      .flatMap((id) => compareFigure(base.headline?.[id], head.headline?.[id])),
    ...compareFigure(base.results?.cost, head.results?.cost),
  ];
}
