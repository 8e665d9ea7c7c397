// Judges a budget such as `totals.size <= 2 TB`, which limits a sum over the profiles of one `check` run.
import type { BudgetVerdict, HeadlineId, TotalBudget } from '../model/index.ts';
import { headlineDeclarations } from '../model/index.ts';
import { joinFirstWords } from '../model/inputs.ts';
import { printEstimate } from '../units/index.ts';
import type { Budget } from './budget.ts';
import { findSummedFigure } from './expression.ts';
import type { FailurePolicy } from './fail-on.ts';
import { type Baseline, isPassingOutcome, judgeBudget, noBaseline } from './judge.ts';
import { type Figures, missingFigureReasons } from './metric-lookup.ts';
import { placeOf } from './source-lines.ts';
import type { TotalGroup } from './total-groups.ts';
import { addFigures, lacksFigure, type Part } from './totals.ts';

const listSummed = ({ figures }: Budget): readonly HeadlineId[] => [
  ...new Set([...figures.values()].flatMap(({ id }) => findSummedFigure(id) ?? [])),
];

const addValues = (parts: readonly Part[], id: HeadlineId): number => addFigures(parts, id)?.value ?? 0;

/** The sums of the known parts. */
const readSums = (parts: readonly Part[]): Figures => ({
  get: (name) => {
    const id = findSummedFigure(name);
    if (id === undefined) return undefined;
    const grows = parts.some(({ results }) => results?.[id]?.grows);
    return { value: addValues(parts, id), ...(grows && { grows, bound: 'at-least' }) };
  },
});

/** Why a part's figure is unknown, as the end of a sentence that starts with the part's name. */
function explainGap(part: Part, id: HeadlineId): string | undefined {
  if (part.results === undefined) return 'could not be planned';
  if (lacksFigure(part, id)) return `has no known ${id} (${missingFigureReasons[id]})`;
  const { basis, bound, grows } = part.results[id] ?? {};
  if (basis !== undefined) return `has a known ${id} only ${basis} (set partitions)`;
  return bound === 'at-least' && !grows ? `has only a lower bound for ${id}` : undefined;
}

/** Names the first part that is unknown, with its cause, and then the others. */
function describeGaps(parts: readonly Part[], ids: readonly HeadlineId[]): string | undefined {
  const [first, ...others] = parts.flatMap(({ name, ...part }) =>
    ids
      .flatMap((id) => explainGap({ name, ...part }, id) ?? [])
      .slice(0, 1)
      .map((cause) => ({ name, cause })),
  );
  const rest = others.length === 0 ? '' : `. Also unknown: ${joinFirstWords(others.map(({ name }) => name))}`;
  return first && `${first.name} ${first.cause}${rest}`;
}

function readBaseline(base: readonly Part[], ids: readonly HeadlineId[]): Baseline {
  // As for one profile, the change that adds the first services or enables pricing must be able to pass.
  const absent = ids.find((id) => base.every((part) => part.results !== undefined && lacksFigure(part, id)));
  if (absent !== undefined)
    return { kind: 'missing', outcome: 'new', reason: `the baseline has no ${absent} to compare with yet` };
  const gaps = describeGaps(base, ids);
  return gaps === undefined
    ? { kind: 'plan', figures: readSums(base) }
    : { kind: 'missing', outcome: 'unknown', reason: `cannot be decided: in the baseline, ${gaps}` };
}

/** Whether the budget is broken however much the unknown parts add. */
function isExceeded({ rule, figures }: Budget, { outcome, measured, baseline }: BudgetVerdict): boolean {
  if (outcome !== 'broken' || figures.size > 1) return false;
  return rule.kind === 'comparison' ? rule.bound?.isUpper === true : (measured?.value ?? 0) > (baseline?.value ?? 0);
}

const mostContributors = 3;

/** The largest parts, or with `isChange` those that changed most. */
function listContributors(
  { members, base }: TotalGroup,
  id: HeadlineId,
  isChange: boolean,
): TotalBudget['contributors'] {
  const earlier = new Set(isChange ? base : []);
  const { unit } = headlineDeclarations[id];
  return members
    .flatMap(({ head, base: before }) => {
      const subtracted = before && earlier.has(before) ? addValues([before], id) : 0;
      return head ? { profile: head.name, value: addValues([head], id) - subtracted, unit } : [];
    })
    .filter(({ value }) => value > 0)
    .toSorted((one, other) => other.value - one.value)
    .slice(0, mostContributors);
}

/** @param hasBaseline whether the run has `--baseline` */
export function judgeTotal(group: TotalGroup, hasBaseline: boolean, policy: FailurePolicy): TotalBudget {
  const { budget, sharedFile, members, base } = group;
  const ids = listSummed(budget);
  const parts = members.flatMap(({ head }) => head ?? []);
  const known = judgeBudget(budget, readSums(parts), hasBaseline ? readBaseline(base, ids) : noBaseline);
  const gaps = describeGaps(parts, ids);
  const isUndecided = gaps !== undefined && !isExceeded(budget, known);
  const canAccept =
    hasBaseline && budget.rule.kind === 'baseline' && gaps === undefined && !isPassingOutcome(known.outcome);
  const acceptor = canAccept ? members.find(({ growthReason }) => growthReason !== undefined) : undefined;
  const outcome = isUndecided ? 'unknown' : acceptor ? 'met' : known.outcome;
  const isChange = known.baseline !== undefined;
  const contributors = ids.flatMap((id) => listContributors(group, id, isChange));
  const largest = contributors.map(({ profile, value, unit }) => `${profile} (${printEstimate(value, unit)})`);
  const growing = parts.filter(({ results }) => !isChange && ids.some((id) => results?.[id]?.grows));
  const notes = [
    gaps !== undefined && !isUndecided && `The total is a lower bound: ${gaps}`,
    growing.length > 0 && `Never cleaned: ${joinFirstWords(growing.map(({ name }) => name))}`,
    largest.length > 0 && `Largest ${isChange ? 'increases' : 'contributors'}: ${largest.join(', ')}`,
    acceptor && `Accepted in ${acceptor.head?.name}: ${acceptor.growthReason}`,
    canAccept &&
      !acceptor &&
      'If this is intended, add baseline.growth and a new reason under accept in one of its profiles',
  ].filter(Boolean);
  const culprit = parts.find(({ name }) => name === contributors[0]?.profile) ?? parts[0];
  const place = placeOf(budget.origin) ?? (culprit && { file: culprit.file });
  return {
    ...known,
    outcome,
    ...(isUndecided && { reason: `cannot be decided: ${gaps}` }),
    ...(notes.length > 0 && { note: notes.join('. ') }),
    ...(place && { place }),
    refused: !isPassingOutcome(outcome) && policy.budgets.includes(budget.level),
    ...(sharedFile !== undefined && { sharedFile }),
    profiles: parts.map(({ name }) => name),
    contributors,
    ...(acceptor?.head && { acceptedIn: acceptor.head.name }),
  };
}
