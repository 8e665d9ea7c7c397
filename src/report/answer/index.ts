import { type Gate, headlineFigures, type Plan, type Uncertainty } from '../../model/index.ts';
import { acceptedSection } from '../sections/accepted.ts';
import { budgetSentence, isBroken } from '../sections/budgets.ts';
import { summarizeAssumptions, summarizeUnused } from '../sections/decisions.ts';
import { correctedSection, describeProblem, type ProblemLine } from '../sections/problem.ts';
import { queueLine, reviewLine } from '../sections/recommendation.ts';
import { fewDigits, type Section, type Text } from '../content.ts';
import { applicableInputs, paragraph, present } from '../template.ts';
import { summarizeDuplicates } from './duplicates.ts';
import { describeRecommendation } from './headline.ts';
import {
  summarizeAlternatives,
  describeConditions,
  summarizeFindings,
  summarizeTable,
  summarizeMissing,
  summarizeThresholds,
} from './lists.ts';
import { summarizeStorage } from './storage.ts';
import { describeWindow } from './window.ts';
import { describeWorkload } from './workload.ts';
import { costSection, servicesSection } from '../sections/cost.ts';
import { summarizeLoad } from '../sections/load.ts';
import { summarizeGrowth, summarizeProvisioning } from '../sections/provisioning.ts';

/** How many items of each kind a summary shows. */
export interface Extent {
  readonly rejected: number;
  readonly findings: number;
  readonly missing: number;
  readonly flipPoints: number;
  readonly withNotes: boolean;
  readonly withReason: boolean;
}

/** The most thresholds in a summary. */
export const answeredFlipPoints = 3;

/** From the fullest summary to the shortest. Failures and warnings are the last to go. */
const extents: readonly Extent[] = [
  { rejected: 3, findings: 8, missing: 4, flipPoints: answeredFlipPoints, withNotes: true, withReason: true },
  { rejected: 2, findings: 6, missing: 2, flipPoints: 2, withNotes: true, withReason: true },
  { rejected: 2, findings: 6, missing: 0, flipPoints: 2, withNotes: true, withReason: true },
  { rejected: 2, findings: 6, missing: 0, flipPoints: 2, withNotes: false, withReason: true },
  { rejected: 1, findings: 6, missing: 0, flipPoints: 2, withNotes: false, withReason: true },
  { rejected: 1, findings: 6, missing: 0, flipPoints: 1, withNotes: false, withReason: true },
  { rejected: 0, findings: 6, missing: 0, flipPoints: 1, withNotes: false, withReason: true },
  { rejected: 0, findings: 4, missing: 0, flipPoints: 1, withNotes: false, withReason: false },
  { rejected: 0, findings: 3, missing: 0, flipPoints: 1, withNotes: false, withReason: false },
  { rejected: 0, findings: 2, missing: 0, flipPoints: 1, withNotes: false, withReason: false },
  { rejected: 0, findings: 1, missing: 0, flipPoints: 1, withNotes: false, withReason: false },
];

/** Cost and growth are shown on request and must not push findings out, so they lift the limit on lines. */
export const limitLines = ({ cost, profile }: Plan, usual: number): number =>
  cost !== undefined || profile.inputs.has('workload.growth') ? Infinity : usual;

/** The fullest summary of at most `most` lines, or else the shortest one. */
export function fittingAnswer(most: number, lines: (extent: Extent) => readonly string[]): readonly string[] {
  let fewest: readonly string[] = [];
  for (const extent of extents) {
    fewest = lines(extent);
    if (fewest.length <= most) break;
  }
  return fewest;
}

/** The summary of a plan: what to build, what it costs, what is wrong and what is missing. */
export interface Answer {
  readonly title: string;
  /** Clauses, the most telling first. */
  readonly workload: readonly Text[];
  readonly problem: readonly ProblemLine[];
  readonly design: readonly Text[];
  readonly sections: readonly Section[];
}

export function answerOf(plan: Plan, extent: Extent, gate?: Gate): Answer {
  const conditions = describeConditions(plan);
  const corrected = correctedSection(plan);
  return {
    title: plan.profile.name ?? 'Deduplication plan',
    workload: describeWorkload(plan),
    problem: describeProblem(plan),
    design: describeRecommendation(plan, extent.withReason, corrected === undefined),
    sections: present([
      summarizeReview(plan),
      summarizeDuplicates(plan),
      // The numbers of a configuration that must change would contradict the advice.
      ...(corrected ? [corrected] : summarizeSizes(plan)),
      summarizeTable(plan),
      conditions === undefined ? undefined : { title: 'Requires', blocks: [paragraph(conditions)] },
      gate && budgetsLine(gate),
      plan.uncertainty && { title: 'Ranges', blocks: [paragraph(rangesLine(plan, plan.uncertainty))] },
      countedLine(plan),
      summarizeAssumptions(plan),
      summarizeUnused(plan),
      summarizeFindings(plan, extent.findings, extent.withNotes),
      acceptedSection(plan),
      summarizeMissing(plan, extent.missing),
      ...(corrected
        ? []
        : [summarizeAlternatives(plan, extent.rejected), summarizeThresholds(plan, extent.flipPoints)]),
    ]),
  };
}

/** A failure that names the design as its trigger gives the same reason. */
function summarizeReview(plan: Plan): Section | undefined {
  const isReported = plan.findings.some(({ level, inputs = [] }) => level === 'failure' && inputs.join() === 'design');
  return plan.review && !isReported
    ? { title: 'Your design', blocks: [paragraph(reviewLine(plan, plan.review))] }
    : undefined;
}

function summarizeSizes(plan: Plan): readonly (Section | undefined)[] {
  const window = describeWindow(plan);
  return [
    summarizeStorage(plan),
    summarizeProvisioning(plan),
    summarizeLoad(plan),
    summarizeGrowth(plan),
    costSection(plan),
    servicesSection(plan),
    plan.onQueue && { title: 'On a queue', blocks: [paragraph(queueLine(plan.onQueue))] },
    window === undefined ? undefined : { title: 'Dedup window', blocks: [paragraph(window)] },
  ];
}

/** How many inputs were measured from event logs. */
function countedLine({ profile }: Plan): Section | undefined {
  const logs = applicableInputs(profile).flatMap(({ origin }) =>
    origin.kind === 'file' && origin.counted !== undefined ? [origin.counted] : [],
  );
  if (logs.length === 0) return undefined;
  const text = `${logs.length} ${logs.length === 1 ? 'input' : 'inputs'} by ${[...new Set(logs)].join('; ')}`;
  return { title: 'Measured', blocks: [paragraph(text)] };
}

/** The budgets in one line; the first that does not hold by name. */
function budgetsLine({ budgets }: Gate): Section | undefined {
  const [broken, ...others] = budgets.filter(isBroken);
  if (budgets.length === 0) return undefined;
  const text = broken === undefined ? `✓ ${budgets.length} passed` : `✗ ${budgetSentence(broken)}`;
  const more = others.length === 0 ? '' : `; ${others.length} more failed`;
  const note = broken === undefined ? budgets.find((budget) => budget.note !== undefined)?.note : undefined;
  return { title: 'Budgets', blocks: [paragraph(present([text + more, note]).join('. '))] };
}

/** How far the ranges of the inputs reach: the figures that a review asks for first, and how sure the answer is. */
function rangesLine(plan: Plan, { figures, designs }: Uncertainty): Text {
  const spreads = headlineFigures.flatMap((id): readonly Text[] => {
    const [range, figure] = [figures.get(id), plan.figures.get(id)];
    if (range === undefined || figure === undefined) return [];
    const end = (value: number) => ({ value, unit: figure.unit, digits: fewDigits });
    return [[`${figure.label} `, end(range.low), ' to ', end(range.high)]];
  });
  const { design, parts } = plan.recommendation;
  const share = designs.find((other) => other.design === design && other.parts.join() === parts.join())?.share ?? 0;
  return [
    'the same design is recommended in ',
    { value: share, unit: 'share', digits: 3 },
    ' of the samples',
    ...spreads.slice(0, 2).flatMap((spread) => ['; ', spread].flat()),
  ];
}
