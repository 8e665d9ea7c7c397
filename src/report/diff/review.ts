import {
  chooseComparedMetric,
  type FigureChange,
  type InputChange,
  nameWithParts,
  type PlanDiff,
  type PlanSnapshot,
  type RecommendationCause,
  type SnapshotFinding,
  summarizeProtection,
} from '../../model/index.ts';
import { levels } from '../../model/inputs.ts';
import type { Cell, TableColumn, ListItem, Section } from '../content.ts';
import { absent, describeInput, isNoticeable, leastChange, printRelative, printSides, printSigned } from './cells.ts';
import { describeAtRisk, describeGuarantee } from '../fleet/guarantees.ts';
import { describeFinding } from '../fleet/remarks.ts';
import { markdownSections } from '../markdown/blocks.ts';
import { listAccepted } from '../sections/accepted.ts';
import { inputText, originText, paragraph, present } from '../template.ts';
import { renderSections } from '../text/blocks.ts';
import type { Layout } from '../text/wrap.ts';
import { isNegligible } from '../../units/index.ts';
import { printMoney } from '../../units/money.ts';
import { printCost } from '../sections/cost.ts';

/** Whether the answer changed, and because of what, in sentences. */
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

/** A diff in one line. */
export const diffTitle = ({ base, head }: PlanDiff): string => `${sideName(base)} → ${sideName(head)}`;

/** A new failure comes first: a saving in the same change is often its cause. */
function headingOf(diff: PlanDiff): string {
  const failures = diff.findings.came.filter(({ level }) => level === 'failure').length;
  const lead = failures === 0 ? describeCostChange(diff) : `${failures} new ${failures === 1 ? 'failure' : 'failures'}`;
  return present([lead, diffTitle(diff)]).join(': ');
}

function sideName({ name, savedBy }: PlanSnapshot): string {
  return savedBy === undefined ? name : `${name} (saved by ${savedBy})`;
}

/**
 * A diff as it reads, whatever the format: new findings, what was changed, what came of it.
 * @param withDesigns Whether to list the figures of every design as well.
 */
export function diffReview(diff: PlanDiff, withDesigns: boolean): Section[] {
  const visible = diff.figures.filter(isVisible);
  const ofDesigns = visible.filter(({ id }) => id.startsWith('design.'));
  const price = chooseComparedMetric([diff.base, diff.head]);
  const ofModel = visible.filter((change) => !ofDesigns.includes(change));
  return present([
    findingsSection(diff),
    listAccepted(diff.head.accepted ?? []),
    inputsSection(
      'Inputs',
      diff.inputs.filter(({ path, isEdit }) => isEdit && (path !== 'accept' || diff.head.accepted === undefined)),
    ) ?? { title: 'Inputs', blocks: [paragraph('No changes.')] },
    guaranteeSection(diff),
    { title: 'Recommendation', blocks: recommendationText(diff).map(paragraph) },
    figuresSection(
      'Size and cost',
      diff.figures.filter(
        ({ id, base, head }) =>
          (id === 'provision.dataBytes' && isNoticeable(base, head, 'B')) ||
          (id === price && isNoticeable(base, head, 'USD')),
      ),
    ),
    folded(
      inputsSection(
        'Defaults and dependent inputs',
        diff.inputs.filter(({ isEdit }) => !isEdit),
      ),
    ),
    folded(figuresSection('Metrics', ofModel)) ?? { title: 'Metrics', blocks: [paragraph('No changes.')] },
    withDesigns ? folded(figuresSection('Metrics by design', ofDesigns)) : undefined,
  ]);
}

/** JSON has the changes that are too small to print. */
function isVisible({ base, head, absolute, relative, unit = '1' }: FigureChange): boolean {
  if (relative !== undefined && Math.abs(relative) < 0.001) return false;
  const [before, after] = printSides(base, head, unit);
  return before !== after && (absolute === undefined || !isNegligible({ value: absolute, unit }));
}

const folded = (section: Section | undefined): Section | undefined => section && { ...section, reference: true };

function guaranteeSection({ base, head }: PlanDiff): Section | undefined {
  const [before, after] = [base, head].map(({ protection }) => {
    const summary = protection && summarizeProtection(protection);
    return summary ? `${describeGuarantee(summary)} (at risk: ${describeAtRisk(summary)})` : 'unknown';
  });
  return before === after ? undefined : { title: 'Guarantee', blocks: [paragraph(`${before} → ${after}`)] };
}

function inputsSection(title: string, inputs: readonly InputChange[]): Section | undefined {
  if (inputs.length === 0) return undefined;
  const columns: TableColumn[] = ['input', 'base', 'head', 'origin'].map((head) => ({ head, align: 'left' }));
  const rows = inputs.map(({ path, base, head }): Cell[] => [
    { code: path },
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
  const [before = absent, after = absent] = printSides(base, head, unit);
  return [
    label,
    before,
    after,
    absolute === undefined ? absent : printSigned(absolute, unit ?? '1'),
    relative === undefined || Math.abs(relative) < leastChange ? '' : printRelative(relative),
  ];
}

function findingsSection({ findings: { came, went, stayed } }: PlanDiff): Section {
  const items = [
    ...came
      .toSorted((one, other) => rankLevel(other) - rankLevel(one))
      .map((finding) => findingItem('+', finding, describeFinding(finding))),
    ...went.map((finding) => findingItem('−', finding, finding.message)),
  ];
  const rest = paragraph(`${came.length} new, ${went.length} resolved, ${stayed} unchanged.`);
  return { title: 'Findings', blocks: [rest, ...(items.length === 0 ? [] : [{ kind: 'list', items } as const])] };
}

const rankLevel = ({ level }: SnapshotFinding): number => levels.findIndex((each) => each === level);

function findingItem(mark: string, { rule, level }: SnapshotFinding, text: string): ListItem {
  return { mark, about: `${level} ${rule}`, text };
}

/** A diff for a terminal, without the many figures of designs that nobody chose; ends with a line break. */
export function renderDiffText(diff: PlanDiff, layout: Layout): string {
  return renderSections(headingOf(diff), diffReview(diff, false), layout);
}

/** A diff as a comment in GitHub-flavoured Markdown, without the metrics that barely move; ends with a line break. */
export function renderDiffMarkdown(diff: PlanDiff): string {
  const figures = diff.figures.filter(({ relative }) => relative === undefined || Math.abs(relative) >= leastChange);
  return markdownSections(headingOf(diff), diffReview({ ...diff, figures }, true));
}

const mostCauses = 3;

/** The change in cost with its causes, such as `+$412 per month (window 1 d → 7 d)`; undefined if neither side is priced. */
function describeCostChange({ base, head, inputs }: PlanDiff): string | undefined {
  const metric = chooseComparedMetric([base, head]);
  const sides = [base, head].map(({ profile, figures }) => ({
    isPriced: profile.inputs.has('cost.service'),
    monthly: figures.get(metric)?.value,
  }));
  if (!sides.some(({ isPriced }) => isPriced)) return undefined;
  const [before, after] = sides.map(({ monthly }) => monthly);
  if (before === undefined || after === undefined) {
    const amounts = sides.map(({ isPriced, monthly }) => (isPriced ? printCost(monthly ?? null) : 'not priced'));
    return `Cost per month: ${amounts.join(' → ')}${listCauses(inputs)}`;
  }
  const change = after - before;
  if (Math.abs(change) < 0.005) return `Cost unchanged at ${printMoney(after)} per month`;
  return `${change > 0 ? '+' : ''}${printMoney(change)} per month${listCauses(inputs)}`;
}

function listCauses(changes: readonly InputChange[]): string {
  const inputs = changes.filter(({ isEdit }) => isEdit);
  const causes = inputs.slice(0, mostCauses).map(({ path, base, head }) => {
    const values = [base, head].map((input) => (input === undefined ? 'not set' : inputText(input)));
    return `${path.replace(/^(?:inbox|workload|cost)\./, '')} ${values.join(' → ')}`;
  });
  if (inputs.length > mostCauses) causes.push(`${inputs.length - mostCauses} more`);
  return causes.length === 0 ? '' : ` (${causes.join(', ')})`;
}
