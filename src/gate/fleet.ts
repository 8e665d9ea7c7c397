// Builds the results of the `check` command. A "fleet" is the set of profiles that one run checks, and a "row" is the
// result for one profile. "Figures" are metrics. A finding or budget is `refused` if it fails the run.
import {
  type Acceptance,
  assessProtection,
  type BudgetOutcome,
  countShards,
  type FilePlace,
  type Fleet,
  type FleetAcceptance,
  type FleetBudget,
  type FleetFault,
  type FleetFigure,
  type FleetFinding,
  type FleetRecommendation,
  type FleetRow,
  type FleetStatus,
  type FleetTotals,
  type Gate,
  headlineMetric,
  type Level,
  listObjections,
  type Plan,
  publishesOnly,
  readHeadline,
  readResults,
  summarizeDesign,
  summarizeFindings,
  summarizeProtection,
} from '../model/index.ts';
import { fleetFigures, isDefault, levels, summedFigures } from '../model/inputs.ts';
import type { FailurePolicy } from './fail-on.ts';
import { isPassingOutcome } from './judge.ts';
import { listRefusals } from './refusals.ts';
import { findMetricPosition, findBudgetPosition } from './source-lines.ts';

export interface FleetRowOptions {
  /** Which findings and budgets fail the run, according to `--fail-on`. */
  readonly policy: FailurePolicy;
  /** Replaces the placeholders in a message template with the plan's values. */
  readonly fill: (template: string, plan: Plan) => string;
}

/** Builds the row of a valid profile. `profile` is its file name, and `gate` has the results of its budgets. */
export function buildFleetRow(
  profile: string,
  plan: Plan,
  gate: Gate,
  options: FleetRowOptions,
  protection = assessProtection(plan),
): FleetRow {
  const { policy } = options;
  const blockingFindings = listRefusals(listObjections(plan.verdict), policy);
  const findings = plan.findings.map(({ rule, level, message, advice, figures, inputs = [] }): FleetFinding => {
    const place = findMetricPosition(plan, [...inputs, ...figures]);
    return {
      rule,
      level,
      message: options.fill(message, plan),
      advice: options.fill(advice, plan),
      ...(place === undefined ? {} : { place }),
      refused: blockingFindings.some((each) => each.rule === rule),
    };
  });
  const budgets = gate.budgets.map((verdict): FleetBudget => {
    const place = findBudgetPosition(plan, profile, verdict);
    return {
      ...verdict,
      ...(place === undefined ? {} : { place }),
      refused: !isPassingOutcome(verdict.outcome) && policy.budgets.includes(verdict.level),
    };
  });
  // The highest severity, as an index into `levels`, among the findings and the budgets that do not pass.
  const highestSeverity = Math.max(
    ...findings.map(({ level }) => levels.indexOf(level)),
    ...budgets.map(({ outcome, level }) => (isPassingOutcome(outcome) ? 0 : levels.indexOf(level))),
    0,
  );
  const { name, ignoredQueues } = plan.profile;
  const { assessment } = plan;
  const plannerChoices = listPlannerChoices(plan);
  // The monthly cost that reports show first.
  const headlineCost = plan.figures.get(headlineMetric(plan))?.value;
  const shards = countShards(plan.profile, publishesOnly(plan.profile) ? 'outbox' : 'inbox');
  // The metrics whose value is only a lower bound.
  const lowerBoundIds = reportedMetricIds.filter((id) => plan.figures.get(id)?.bound === 'at-least');
  return {
    profile,
    ...(name === undefined ? {} : { name }),
    summary: summarizeDesign(plan),
    status: statusOf(highestSeverity),
    passes: blockingFindings.length === 0 && !budgets.some(({ refused }) => refused),
    safe: plan.verdict.safe,
    figures: figuresOf(plan),
    headline: readHeadline(plan),
    results: readResults(plan),
    ...(shards > 1 && { shards }),
    ...(headlineCost !== undefined && { headlineCost }),
    ...(lowerBoundIds.length > 0 && { atLeast: lowerBoundIds }),
    recommendation: recommendationOf(plan),
    selected: { design: assessment.design, parts: assessment.parts, name: assessment.name },
    protection: summarizeProtection(protection),
    ...(plannerChoices.length > 0 && { unpinned: plannerChoices }),
    findings,
    ...(plan.accepted && { accepted: plan.accepted.map((entry) => toFleetAcceptance(entry, plan, options)) }),
    budgets,
    ...(gate.replaced && { replacedBudgets: gate.replaced }),
    ...(ignoredQueues && { ignoredQueues }),
    faults: [],
  };
}

/**
 * Lists which of the design, dedup window, batch size and shard count the planner chose because the profile does not
 * state them. `review` exists only for a stated design. `windowDesign` is the design that `window` describes, and
 * `assessment` is the selected design.
 */
function listPlannerChoices({ profile, decisions, review, assessment, windowDesign, window }: Plan): readonly string[] {
  const usesWindow = windowDesign.key === assessment.key && window?.limitedBy === 'inbox.window';
  return [
    ...(review === undefined ? ['design'] : []),
    ...(usesWindow && isDefault(profile, 'inbox.window') ? ['inbox.window'] : []),
    ...decisions
      .map(({ input }) => input)
      .filter((input) => input === 'inbox.messagesPerTransaction' || input === 'provision.shards'),
  ];
}

/** Converts an entry of the profile's `accept` list, which exempts a finding, and adds the list's position. */
function toFleetAcceptance({ finding, ...entry }: Acceptance, plan: Plan, { fill }: FleetRowOptions): FleetAcceptance {
  const place = findMetricPosition(plan, ['accept']);
  return {
    ...entry,
    ...(finding && { finding: { rule: finding.rule, level: finding.level, message: fill(finding.message, plan) } }),
    ...(place && { place }),
  };
}

/**
 * Builds the row of a service whose configuration files were read, but which cannot be planned because no throughput is
 * set. The row has only the findings about its settings.
 */
export function buildFindingsRow(profile: string, findings: readonly FleetFinding[]): FleetRow {
  return {
    profile,
    summary: summarizeFindings(findings),
    status: statusOf(Math.max(...findings.map(({ level }) => levels.indexOf(level)), 0)),
    passes: !findings.some(({ refused }) => refused),
    figures: {},
    findings,
    budgets: [],
    faults: [],
  };
}

function statusOf(highestSeverity: number): FleetStatus {
  const level = levels[highestSeverity];
  return level === undefined || level === 'info' ? 'ok' : level;
}

const reportedMetricIds = Object.keys(fleetFigures).filter((id): id is FleetFigure => Object.hasOwn(fleetFigures, id));

function figuresOf(plan: Plan): FleetRow['figures'] {
  const figures: Partial<Record<FleetFigure, number>> = {};
  for (const id of reportedMetricIds) {
    const value = plan.figures.get(id)?.value;
    if (value !== undefined) figures[id] = value;
  }
  return figures;
}

function recommendationOf({ recommendation, designs, figures }: Plan): FleetRecommendation {
  const { design, parts, name } = recommendation;
  // The recommended design is the one that was not rejected. Its `figures` hold the ids of its metrics.
  const recommendedDesign = designs.find(({ rejected }) => rejected === undefined);
  const readValue = (part: 'rows' | 'bytes' | 'writesPerSecond'): number | undefined =>
    figures.get(recommendedDesign?.figures[part] ?? '')?.value;
  const [rows, bytes, writesPerSecond] = [readValue('rows'), readValue('bytes'), readValue('writesPerSecond')];
  return {
    design,
    parts,
    name,
    ...(rows === undefined ? {} : { rows }),
    ...(bytes === undefined ? {} : { bytes }),
    ...(writesPerSecond === undefined ? {} : { writesPerSecond }),
  };
}

/** An error in a profile, as the profile loader reports it. */
interface ProfileFault {
  /** The location as text: `orders.yaml:2:15 workload.throughput`. */
  readonly place: string;
  readonly position?: FilePlace;
  readonly message: string;
  readonly suggestion?: string;
}

/** Builds the row of an invalid profile. */
export function buildErrorRow(profile: string, faults: readonly ProfileFault[]): FleetRow {
  return {
    profile,
    summary: summarizeFindings([]),
    status: 'error',
    passes: false,
    figures: {},
    findings: [],
    budgets: [],
    faults: faults.map((fault) => toFleetFault(profile, fault)),
  };
}

/** An error without a position in a file is attributed to the profile as a whole. */
function toFleetFault(
  profile: string,
  { place, position = { file: profile }, message, suggestion }: ProfileFault,
): FleetFault {
  const hint = suggestion === undefined ? '' : `; did you mean ${suggestion}?`;
  const at = place.startsWith(profile) ? place : `${profile}: ${place}`;
  return { at, message: `${message}${hint}`, place: position };
}

/** Combines the rows and computes their totals. */
export function summarizeFleet(rows: readonly FleetRow[]): Fleet {
  const figures: Partial<Record<FleetFigure, number>> = {};
  for (const id of summedFigures) figures[id] = sum(rows, (row) => row.figures[id]);
  const rowsWithCost = rows.filter((row) => row.figures['cost.monthly'] !== undefined);
  if (rowsWithCost.length > 0) figures['cost.monthly'] = sum(rowsWithCost, (row) => row.figures['cost.monthly']);
  // If no profile has a known duplicate rate, omit the total instead of reporting zero.
  if (rows.every((row) => row.figures['duplicates.total'] === undefined)) delete figures['duplicates.total'];
  const statuses = countValues(rows, (row): FleetStatus[] => [row.status]);
  const findings = countValues(rows, (row): Level[] => row.findings.map(({ level }) => level));
  const budgets = countValues(rows, (row): BudgetOutcome[] => row.budgets.map(({ outcome }) => outcome));
  const totals: FleetTotals = {
    profiles: rows.length,
    passing: rows.filter(({ passes }) => passes).length,
    statuses: {
      ok: statuses('ok'),
      warning: statuses('warning'),
      failure: statuses('failure'),
      error: statuses('error'),
    },
    figures,
    ...(rowsWithCost.length > 0 && { headlineCost: sum(rowsWithCost, ({ headlineCost }) => headlineCost) }),
    recommended: {
      bytes: sum(rows, ({ recommendation }) => recommendation?.bytes),
      writesPerSecond: sum(rows, ({ recommendation }) => recommendation?.writesPerSecond),
    },
    findings: { info: findings('info'), warning: findings('warning'), failure: findings('failure') },
    budgets: {
      met: budgets('met'),
      broken: budgets('broken'),
      unknown: budgets('unknown'),
      new: budgets('new'),
    },
  };
  return { rows, totals };
}

/** Counts the values that `listValues` returns for all rows. Returns a function that looks up the count of a value. */
function countValues<Value extends string>(
  rows: readonly FleetRow[],
  listValues: (row: FleetRow) => readonly Value[],
): (value: Value) => number {
  const counts = new Map<Value, number>();
  for (const row of rows) for (const value of listValues(row)) counts.set(value, (counts.get(value) ?? 0) + 1);
  return (value) => counts.get(value) ?? 0;
}

function sum(rows: readonly FleetRow[], readValue: (row: FleetRow) => number | undefined): number {
  return rows.reduce((total, row) => total + (readValue(row) ?? 0), 0);
}
