import { type Constraint, solve } from '../model/explore.ts';
import {
  type BudgetVerdict,
  designOf,
  hasDedupTable,
  listTables,
  type Plan,
  roundCapacity,
  usesWindow,
} from '../model/index.ts';
import { isDuration, type QuantityPath } from '../model/inputs.ts';
import { nameKey } from '../profile/input-names.ts';
import { printEstimate, SECONDS } from '../units/index.ts';
import type { Budget } from './budget.ts';
import { toConstraint } from './constraint.ts';
import { judgeGate } from './judge-gate.ts';
import { tryGated } from './try-gated.ts';

/** An input that a fix may change. Traffic and delays are facts about the service, so they are never levers. */
interface Lever {
  readonly path: QuantityPath;
  readonly applies: (plan: Plan) => boolean;
  /** The loss of duplicate protection that the change causes, as a sentence for the report. */
  readonly price?: string;
}

/** Tried in order. The levers that do not weaken duplicate protection come first. */
const levers: readonly Lever[] = [
  {
    path: 'inbox.messagesPerTransaction',
    applies: ({ profile, selected }) => listTables(profile, designOf(selected)).length > 0,
  },
  { path: 'outbox.rowRetention', applies: ({ figures }) => figures.has('outbox.bytes') },
  {
    path: 'inbox.shortWindow.length',
    applies: ({ selected }) => hasDedupTable(designOf(selected)),
    price: 'A later resend is then applied twice',
  },
  {
    path: 'inbox.window',
    applies: ({ selected }) => usesWindow(designOf(selected)),
    price: 'A later duplicate is then applied twice',
  },
];

/**
 * Search steps per factor of 10. The search is coarse because it may run for many failing profiles in one CI job. A
 * metric is monotonic in each lever, so a coarse search still finds the value at which the budget is met.
 */
const stepsPerDecade = 2;

/**
 * Lists round values of an input that only just meet the constraint: the smallest count, or the longest duration
 * rounded down to whole days, hours and minutes, in that order.
 */
function listValues({ profile }: Plan, path: QuantityPath, constraint: Constraint): readonly number[] {
  const { intervals } = solve(profile, path, constraint, [], stepsPerDecade);
  const [least, most] = [intervals[0]?.from?.value, intervals.at(-1)?.to?.value ?? 0];
  if (!isDuration(path)) return least === undefined ? [] : [roundCapacity(path, least)];
  const rounded = [SECONDS.day, SECONDS.hour, 60].map((unit) => unit * Math.floor(most / unit));
  // Skip a value if rounding shortened it by a quarter or more.
  return [...new Set(rounded)].filter((seconds) => seconds > 0.75 * most);
}

/**
 * Names the input to change. If it comes from a configuration file, names that setting instead: a value in the profile
 * would override it in the plan, but leave the service unchanged.
 */
function nameInput({ profile }: Plan, path: QuantityPath): string {
  const origin = profile.inputs.get(path)?.origin;
  return origin?.kind === 'setting' ? `${origin.setting} (${origin.file}:${origin.line})` : nameKey(path, profile);
}

/**
 * Judges a plan, and adds a fix to the note of each exceeded budget: the least change of one input that meets it. A fix
 * is offered only if planning with it adds no warning, regression or failed budget.
 */
export const judgeWithFixes: typeof judgeGate = (stated, budgets, baseline) => {
  const judged = judgeGate(stated, budgets, baseline);
  const describeFix = ({ path, price }: Lever, value: number, budget: Budget): string | undefined => {
    const { result: tried, added } = tryGated(judged, { [path]: value }, { budgets, baseline });
    const { outcome, measured } = tried.gate.budgets[budgets.indexOf(budget)] ?? {};
    if (added.length > 0 || outcome !== 'met' || measured === undefined) return undefined;
    const change = `${nameInput(stated, path)} to ${printEstimate(value, isDuration(path) ? 's' : '1')}`;
    const result = printEstimate(measured.value, measured.unit ?? '1');
    return [`Fix: set ${change}, which gives ${result}`, price ?? []].flat().join('. ');
  };
  const addFix = (verdict: BudgetVerdict, at: number): BudgetVerdict => {
    const budget = budgets[at];
    if (verdict.outcome !== 'broken' || budget === undefined) return verdict;
    for (const lever of levers.filter(({ applies }) => applies(stated))) {
      for (const value of listValues(stated, lever.path, toConstraint(budget, undefined, baseline))) {
        const fix = describeFix(lever, value, budget);
        if (fix !== undefined) return { ...verdict, note: [fix, verdict.note ?? []].flat().join('. ') };
      }
    }
    return verdict;
  };
  return { ...judged, gate: { ...judged.gate, budgets: judged.gate.budgets.map(addFix) } };
};
