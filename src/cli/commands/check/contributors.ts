// Collects what each version of a profile adds to the budgets on totals.
import { resolve } from 'node:path';
import { displayName } from '../../../files/profile-files.ts';
import { measuresOwnKeys } from '../../../gate/figure-scope.ts';
import { countStoreShards } from '../../../gate/fleet.ts';
import { type Budget, type BudgetParser, type Counterpart, limitsTotal } from '../../../gate/index.ts';
import { isListed } from '../../../gate/judge-change.ts';
import { growthRule } from '../../../gate/judge-gate.ts';
import type { Contribution, Contributor } from '../../../gate/total-groups.ts';
import { toPart } from '../../../gate/totals.ts';
import { type FleetRow, listAcceptEntries, type Plan, type TotalBudget } from '../../../model/index.ts';
import type { Io } from '../../io.ts';
import { readEarlierBudgets } from './baseline-budgets.ts';
import { movePath } from './baseline-directory.ts';
import type { BaselineSource } from './baseline-source.ts';
import type { SubjectResult } from './consumer-rows.ts';

interface Context {
  readonly io: Io;
  readonly budgetParser: BudgetParser;
  readonly baseline: BaselineSource;
}

/** The baseline's version of the profile `file`. Undefined if the profile is new. */
export function readEarlierContribution(
  file: string,
  counterpart: Counterpart,
  { io, budgetParser, baseline: { directories } }: Context,
): Contribution | undefined {
  if (counterpart.kind === 'missing') return counterpart.isInvalid && { name: file, file, budgets: [] };
  const { profile, results } = counterpart;
  const rename = (name: string): string => {
    const moved = directories && movePath(resolve(io.cwd, name), directories.base, directories.head);
    return moved === undefined ? name : displayName(moved, io.cwd);
  };
  const budgets = readEarlierBudgets(() => budgetParser.parseProfile(profile));
  return {
    name: file,
    file: rename(counterpart.name),
    results: budgets && results,
    shards: countStoreShards(profile),
    budgets: (budgets ?? []).filter(limitsTotal).map(({ origin, ...budget }) => ({
      ...budget,
      origin: origin.kind === 'file' ? { ...origin, file: rename(origin.file) } : origin,
    })),
  };
}

/** @param budgets those of the profile */
export function readContributor(
  row: FleetRow,
  plan: Plan,
  budgets: readonly Budget[],
  counterpart: Counterpart,
  context: Context,
): Contributor {
  // Keys in the service's own rows are not meant to be cleaned up. As in its own budgets, they count for one year.
  const figures = Object.entries(row.printed?.results ?? {}).map(([id, figure]) => {
    const { bound: _bound, grows: _grows, ...plain } = figure;
    return [id, measuresOwnKeys(plan, id) ? plain : figure] as const;
  });
  const spent = counterpart.kind === 'plan' ? listAcceptEntries(counterpart.profile) : (counterpart.spent ?? []);
  return {
    head: {
      ...toPart(row),
      results: Object.fromEntries(figures),
      file: row.profile,
      budgets: budgets.filter(limitsTotal),
    },
    base: readEarlierContribution(row.profile, counterpart, context),
    growthReason: listAcceptEntries(plan.profile).find((entry) => entry.rule === growthRule && !isListed(entry, spent))
      ?.reason,
  };
}

/** A row without a plan is an unknown part on both sides, because its baseline is not read. */
export function toUnknownContributor(row: FleetRow): Contributor {
  const part = { name: toPart(row).name, file: row.profile, budgets: [] };
  return { head: part, base: part };
}

/** Marks the entry under `accept` that lets a total grow, so that reports show it as accepted and not as unused. */
export function markAcceptedGrowth(result: SubjectResult, totals: readonly TotalBudget[]): SubjectResult {
  const { row, change, contributor } = result;
  const reason = contributor?.growthReason;
  const total = totals.find(({ acceptedIn }) => acceptedIn === toPart(row).name);
  const isUsed = row.accepted?.some(({ rule, finding }) => rule === growthRule && finding !== undefined);
  if (total === undefined || reason === undefined || isUsed === true) return result;
  const finding = { rule: growthRule, level: 'failure', message: `The change exceeds ${total.expression}.` } as const;
  const entry = { rule: growthRule, reason, finding };
  const others = (row.accepted ?? []).filter(({ rule }) => rule !== growthRule);
  return {
    ...result,
    row: { ...row, accepted: [entry, ...others] },
    change: change && { ...change, accepted: [entry, ...change.accepted] },
  };
}
