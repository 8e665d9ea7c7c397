import { Chalk } from 'chalk';
import {
  type FigureChange,
  type InputChange,
  nameWithParts,
  type PlanDiff,
  type PlanSnapshot,
  type RecommendationCause,
  type SnapshotFinding,
} from '../../model/index.ts';
import { levels } from '../../model/inputs.ts';
import type { Cell, TableColumn, ListItem, Section } from '../content.ts';
import { missingValue, describeInput, minRelativeChange, printRelative, printCompared, printSigned } from './cells.ts';
import { describeFinding } from '../fleet/remarks.ts';
import { markdownSections } from '../markdown/blocks.ts';
import { listAccepted } from '../sections/accepted.ts';
import { inputText, originText, paragraph, omitUndefined } from '../template.ts';
import { renderSections } from '../text/blocks.ts';
import type { Layout } from '../text/wrap.ts';
import { isNegligible } from '../../units/index.ts';
import { printMoney } from '../../units/money.ts';
import { printCost } from '../sections/cost.ts';
import { compareVersions } from '../../gate/profile-change.ts';
import { compareDesigns, reviewChange } from '../fleet/changes.ts';
import { nameKey } from '../../profile/input-names.ts';
import { describeIgnoredQueues } from '../sections/ignored-queues.ts';

/** Sentences that say whether the recommendation changed from `base` (the old plan) to `head` (the new), and why. */
export function recommendationText(diff: PlanDiff): string[] {
  const { base, head, cause } = diff;
  if (cause === undefined) return [`Unchanged: ${nameWithParts(head.recommendation)}.`];
  return [
    `Changed from ${nameWithParts(base.recommendation)} to ${nameWithParts(head.recommendation)}.`,
    causeText(cause, diff),
  ];
}

function causeText({ kind, inputs }: RecommendationCause, diff: PlanDiff): string {
  const list = inputs.map((path) => changeText(path, diff));
  switch (kind) {
    case 'alone':
      return list.length === 1
        ? `The cause is ${list[0]}.`
        : `Any one of these changes is enough to cause this: ${list.join('; ')}.`;
    case 'needed':
      return list.length === 1
        ? `The cause is ${list[0]}, in combination with other changes.`
        : `All of these changes are needed to cause this: ${list.join('; ')}.`;
    case 'together':
      return `The cause is the combination of these changes: ${list.join('; ')}.`;
    case 'tool': {
      const version = diff.base.savedBy ?? diff.head.savedBy;
      const since = version === undefined ? '' : ` since version ${version}`;
      return `The cause is a change in dedup-planner${since}. With this version, both profiles get the same recommendation.`;
    }
  }
}

function changeText(path: string, { inputs }: PlanDiff): string {
  const change = inputs.find((input) => input.path === path);
  const [before, after] = [change?.base, change?.head].map((input) =>
    input === undefined ? 'not set' : inputText(input),
  );
  return `${path} (${before} → ${after})`;
}

/** The names of the two plans, as in `main.yaml → service.yaml`. */
export const diffTitle = ({ base, head }: PlanDiff): string => `${nameSnapshot(base)} → ${nameSnapshot(head)}`;

/**
 * The report's heading. It starts with the number of new failures if there are any, and otherwise with the change in
 * cost. Failures take precedence, because a saving in the same change is often their cause.
 */
function headingOf(diff: PlanDiff): string {
  const failures = diff.findings.came.filter(({ level }) => level === 'failure').length;
  const lead = failures === 0 ? describeCostChange(diff) : `${failures} new ${failures === 1 ? 'failure' : 'failures'}`;
  return omitUndefined([lead, diffTitle(diff)]).join(': ');
}

function nameSnapshot({ name, savedBy }: PlanSnapshot): string {
  return savedBy === undefined ? name : `${name} (saved by ${savedBy})`;
}

/** A diff, and whether to print all of it. */
export interface PrintedDiff extends PlanDiff {
  readonly full?: boolean | undefined;
}

/** The summary of a diff, as `check` prints it for a changed profile. Each list has at most `maxItems` entries. */
function summarizeDiff(diff: PrintedDiff, maxItems: number): Section {
  const { base, head, findings, cause, full } = diff;
  const change = compareVersions(head.name, base, head);
  const blocks = change ? reviewChange(change, maxItems).blocks : [];
  // `came` and `went` are the new and resolved findings. `unseen` has configuration edits that neither plan reflects.
  const differences = [diff.inputs, diff.figures, findings.came, findings.went, change?.unseen ?? []];
  const isSame = differences.every(({ length }) => length === 0);
  const notes = omitUndefined([
    cause &&
      recommendationText(diff)
        .join(' ')
        .replace(/^Changed/, 'The recommendation changed'),
    isSame
      ? 'No changes.'
      : compareDesigns(change?.base, change?.head).length > 0
        ? undefined
        : `The design (${head.headline?.design ?? head.recommendation.name}) and its figures stay the same.`,
    ...describeIgnoredQueues(head.profile.ignoredQueues).map((text) => `Ignored: ${text}`),
    full === true || isSame ? undefined : '--full has every finding, input and metric that changed.',
  ]);
  return { title: '', blocks: [...blocks, ...notes.map(paragraph)] };
}

const maxLines = 40;

/**
 * The longest summary that fits in `maxLines` lines. It is always measured as 80-column text, so that it has the same
 * content in every format and at every width.
 */
function fitSummary(diff: PlanDiff): Section {
  const layout = { width: 80, color: new Chalk({ level: 0 }) };
  const fits = (maxItems: number): boolean =>
    renderSections(headingOf(diff), [summarizeDiff(diff, maxItems)], layout)
      .trimEnd()
      .split('\n').length <= maxLines;
  return summarizeDiff(diff, [20, 12, 8, 5, 3, 2, 1].find(fits) ?? 0);
}

/** The sections of the report. With `withDesigns`, the `--full` report also lists the metrics of every design. */
function reviewDiff(diff: PrintedDiff, withDesigns: boolean): Section[] {
  if (diff.full !== true) return [fitSummary(diff)];
  const visible = diff.figures.filter(isVisible);
  const designMetrics = visible.filter(({ id }) => id.startsWith('design.'));
  return omitUndefined([
    summarizeDiff(diff, Infinity),
    findingsSection(diff),
    listAccepted(diff.head.accepted ?? []),
    collapse(inputsSection('Inputs', diff.inputs)),
    collapse(
      figuresSection(
        'Metrics',
        visible.filter((change) => !designMetrics.includes(change)),
      ),
    ),
    withDesigns ? collapse(figuresSection('Metrics by design', designMetrics)) : undefined,
  ]);
}

/** Whether a metric changed enough to show in a table. Smaller changes appear only in JSON. */
function isVisible({ base, head, absolute, relative, unit = '1' }: FigureChange): boolean {
  if (relative !== undefined && Math.abs(relative) < 0.001) return false;
  const [before, after] = printCompared([base, head], unit);
  return before !== after && (absolute === undefined || !isNegligible({ value: absolute, unit }));
}

const collapse = (section: Section | undefined): Section | undefined => section && { ...section, reference: true };

function inputsSection(title: string, inputs: readonly InputChange[]): Section | undefined {
  if (inputs.length === 0) return undefined;
  const columns: TableColumn[] = ['input', 'base', 'head', 'origin'].map((head) => ({ head, align: 'left' }));
  const rows = inputs.map(({ path, base, head }): Cell[] => [
    { code: nameKey(path) },
    describeInput(base),
    describeInput(head),
    head === undefined ? '' : originText(head.origin),
  ]);
  return { title, blocks: [{ kind: 'table', columns, rows }] };
}

function figuresSection(title: string, changes: readonly FigureChange[]): Section | undefined {
  if (changes.length === 0) return undefined;
  const columns: TableColumn[] = [
    { head: 'metric', align: 'left' },
    ...['base', 'head', 'change', ''].map((head): TableColumn => ({ head, align: 'right' })),
  ];
  return { title, blocks: [{ kind: 'table', columns, rows: changes.map(figureRow) }] };
}

function figureRow({ label, unit, base, head, absolute, relative }: FigureChange): Cell[] {
  const [before = missingValue, after = missingValue] = printCompared([base, head], unit);
  return [
    label,
    before,
    after,
    absolute === undefined ? missingValue : printSigned(absolute, unit ?? '1'),
    relative === undefined || Math.abs(relative) < minRelativeChange ? '' : printRelative(relative),
  ];
}

function findingsSection({ findings: { came, went, stayed } }: PlanDiff): Section {
  const items = [
    ...came
      .toSorted((one, other) => rankLevel(other) - rankLevel(one))
      .map((finding) => findingItem('+', finding, describeFinding(finding))),
    ...went.map((finding) => findingItem('−', finding, finding.message)),
  ];
  const counts = paragraph(`${came.length} new, ${went.length} resolved, ${stayed} unchanged.`);
  return { title: 'Findings', blocks: [counts, ...(items.length === 0 ? [] : [{ kind: 'list', items } as const])] };
}

const rankLevel = ({ level }: SnapshotFinding): number => levels.findIndex((each) => each === level);

function findingItem(mark: string, { rule, level }: SnapshotFinding, text: string): ListItem {
  return { mark, about: `${level} ${rule}`, text };
}

/** Renders a diff for a terminal, without the many per-design metrics. The result ends with a line break. */
export function renderDiffText(diff: PrintedDiff, layout: Layout): string {
  return renderSections(headingOf(diff), reviewDiff(diff, false), layout);
}

/** Renders a diff as a Markdown comment, without metrics that barely change. The result ends with a line break. */
export function renderDiffMarkdown(diff: PrintedDiff): string {
  const figures = diff.figures.filter(
    ({ relative }) => relative === undefined || Math.abs(relative) >= minRelativeChange,
  );
  return markdownSections(headingOf(diff), reviewDiff({ ...diff, figures }, true));
}

const maxCauses = 3;

/**
 * The change in cost with its causes, such as `+$412 per month (window 1 d → 7 d)`; undefined if neither plan is
 * priced.
 */
function describeCostChange({ base, head, inputs }: PlanDiff): string | undefined {
  const sides = [base, head].map((side) => ({
    isPriced: side.profile.inputs.has('cost.service'),
    monthly: side.figures.get('cost.monthly')?.value,
  }));
  if (!sides.some(({ isPriced }) => isPriced)) return undefined;
  const [before, after] = sides.map(({ monthly }) => monthly);
  if (before === undefined || after === undefined) {
    const amounts = sides.map(({ isPriced, monthly }) => (isPriced ? printCost(monthly ?? null) : 'not priced'));
    return `Added cost per month: ${amounts.join(' → ')}${listCauses(inputs)}`;
  }
  const change = after - before;
  if (Math.abs(change) < 0.005) return `Added cost unchanged at ${printMoney(after)} per month`;
  return `Added cost ${change > 0 ? '+' : ''}${printMoney(change)} per month${listCauses(inputs)}`;
}

function listCauses(changes: readonly InputChange[]): string {
  const inputs = changes.filter(({ isEdit }) => isEdit);
  const causes = inputs.slice(0, maxCauses).map(({ path, base, head }) => {
    const values = [base, head].map((input) => (input === undefined ? 'not set' : inputText(input)));
    return `${path.replace(/^(?:inbox|workload|cost)\./, '')} ${values.join(' → ')}`;
  });
  if (inputs.length > maxCauses) causes.push(`${inputs.length - maxCauses} more`);
  return causes.length === 0 ? '' : ` (${causes.join(', ')})`;
}
