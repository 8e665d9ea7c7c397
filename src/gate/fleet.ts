import {
  type Acceptance,
  assessProtection,
  countShards,
  designOf,
  type FilePlace,
  type Fleet,
  type FleetAcceptance,
  type FleetBudget,
  type FleetFault,
  type FleetFinding,
  type FleetRow,
  type FleetStatus,
  type FleetTotals,
  type Gate,
  listObjections,
  type Plan,
  publishesOnly,
  readHeadline,
  readResults,
  summarizeDesign,
  summarizeFindings,
  summarizeProtection,
  type TotalBudget,
  usesWindow,
} from '../model/index.ts';
import { isDefault, levels, type Profile } from '../model/inputs.ts';
import type { FailurePolicy } from './fail-on.ts';
import { isPassingOutcome } from './judge.ts';
import { listRefusals } from './refusals.ts';
import { findMetricPosition, findBudgetPosition } from './source-lines.ts';

export interface FleetRowOptions {
  /** Which findings and budgets fail the run, according to `--fail-on`. */
  readonly policy: FailurePolicy;
  /** Replaces the placeholders in a message template with the plan's values. */
  readonly fill: (template: string, plan: Plan) => string;
  /** Whether a format prints `summary.recommended`. Default: true. */
  readonly namesRecommended?: boolean;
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
  const { name, ignoredQueues, evidence } = plan.profile;
  const plannerChoices = listPlannerChoices(plan);
  const shards = countStoreShards(plan.profile);
  return {
    profile,
    ...(name === undefined ? {} : { name }),
    summary: summarizeDesign(plan, options.namesRecommended),
    status: statusOf(highestSeverity),
    passes: blockingFindings.length === 0 && !budgets.some(({ refused }) => refused),
    ...(shards > 1 && { shards }),
    protection: summarizeProtection(protection),
    ...(evidence?.scope && { gated: { ...evidence.scope, notRead: protection.unread } }),
    ...(plannerChoices.length > 0 && { unpinned: plannerChoices }),
    findings,
    ...(plan.accepted && { accepted: plan.accepted.map((entry) => toFleetAcceptance(entry, plan, options)) }),
    budgets,
    ...(ignoredQueues && { ignoredQueues }),
    faults: [],
    printed: {
      name: plan.selected.name,
      headline: readHeadline(plan),
      results: readResults(plan),
    },
  };
}

export const countStoreShards = (profile: Profile): number =>
  countShards(profile, publishesOnly(profile) ? 'outbox' : 'inbox');

/** Which of the design, dedup window, batch size and shard count the planner chose. */
function listPlannerChoices({ profile, decisions, review, selected, window }: Plan): readonly string[] {
  const hasWindow = usesWindow(designOf(selected)) && window?.limitedBy === 'inbox.window';
  return [
    ...(review === undefined ? ['design'] : []),
    ...(hasWindow && isDefault(profile, 'inbox.window') ? ['inbox.window'] : []),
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
    findings,
    budgets: [],
    faults: [],
  };
}

function statusOf(highestSeverity: number): FleetStatus {
  const level = levels[highestSeverity];
  return level === undefined || level === 'info' ? 'ok' : level;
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
export function summarizeFleet(rows: readonly FleetRow[], totalBudgets: readonly TotalBudget[] = []): Fleet {
  const statuses = countValues(rows.map(({ status }) => status));
  const findings = countValues(rows.flatMap((row) => row.findings).map(({ level }) => level));
  const budgets = countValues([...rows.flatMap((row) => row.budgets), ...totalBudgets].map(({ outcome }) => outcome));
  const totals: FleetTotals = {
    profiles: rows.length,
    passing: rows.filter(({ passes }) => passes).length,
    statuses: {
      ok: statuses('ok'),
      warning: statuses('warning'),
      failure: statuses('failure'),
      error: statuses('error'),
    },
    findings: { info: findings('info'), warning: findings('warning'), failure: findings('failure') },
    budgets: {
      met: budgets('met'),
      broken: budgets('broken'),
      unknown: budgets('unknown'),
      new: budgets('new'),
    },
  };
  return { rows, totals, ...(totalBudgets.length > 0 && { totalBudgets }) };
}

/** Returns a function that counts how often a value occurs. */
function countValues<Value extends string>(values: readonly Value[]): (value: Value) => number {
  return (value) => values.filter((each) => each === value).length;
}
