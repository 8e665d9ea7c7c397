// Decides which profiles each budget on a total is summed over, now and in the baseline.
import type { Budget } from './budget.ts';
import type { Part } from './totals.ts';

/** One version of a profile, as a part of totals. */
export interface Contribution extends Part {
  /** The profile's file. A file of the baseline has the name of its current version, here and in `budgets`. */
  readonly file: string;
  /** The budgets on totals that the profile states or inherits. */
  readonly budgets: readonly Budget[];
}

/** A new profile has no `base`, and a removed one has no `head`. */
export interface Contributor {
  readonly head?: Contribution | undefined;
  readonly base?: Contribution | undefined;
  /** The reason of a `baseline.growth` entry that the change adds under `accept`. */
  readonly growthReason?: string | undefined;
}

/** A budget with the profiles that it limits. */
export interface TotalGroup {
  readonly budget: Budget;
  /** The file that the profiles inherit the budget from. */
  readonly sharedFile?: string | undefined;
  readonly members: readonly Contributor[];
  readonly base: readonly Contribution[];
}

const nameSource = ({ origin }: Budget): string => (origin.kind === 'file' ? origin.file : '');

const isUnreadable = (part: Contribution | undefined): boolean => part !== undefined && part.results === undefined;

/**
 * A budget of the run covers every profile. One that profiles inherit covers those that have it from the same file, so
 * that two databases can have the same limit. Equal budgets that profiles state for themselves are one budget.
 */
export function groupContributors(
  runBudgets: readonly Budget[],
  contributors: readonly Contributor[],
): readonly TotalGroup[] {
  const versions = contributors.flatMap(({ head, base }) => [head ?? [], base ?? []].flat());
  const sharedFiles = new Set(
    versions.flatMap(({ file, budgets }) =>
      budgets.map(nameSource).filter((source) => source !== file && source !== ''),
    ),
  );
  const findSharedFile = (budget: Budget): string | undefined =>
    sharedFiles.has(nameSource(budget)) ? nameSource(budget) : undefined;
  // The limit in a shared file can be edited without changing who shares it.
  const nameScope = (budget: Budget): string => findSharedFile(budget) ?? budget.expression;
  const groups = new Map<string, { readonly budget: Budget; readonly members: Set<Contributor> }>();
  const earlier = new Map<string, Set<Contribution>>();
  for (const contributor of contributors) {
    const { head, base } = contributor;
    for (const budget of head?.budgets ?? []) {
      const key = JSON.stringify([nameScope(budget), budget.expression, budget.level]);
      const group = groups.get(key) ?? { budget, members: new Set() };
      groups.set(key, group);
      group.members.add(contributor);
    }
    if (base === undefined) continue;
    for (const scope of base.budgets.map(nameScope)) earlier.set(scope, (earlier.get(scope) ?? new Set()).add(base));
  }
  // The budgets of an unreadable profile are unknown, so it may belong to any group.
  const unreadable = contributors.filter(({ head, base }) => isUnreadable(head ?? base));
  return [
    ...runBudgets.map((budget) => ({ budget, members: contributors, base: listBases(contributors) })),
    ...[...groups.values()].map(({ budget, members: known }): TotalGroup => {
      const members = [...known, ...unreadable];
      const sharers = earlier.get(nameScope(budget));
      // A budget that the change introduces is compared with the earlier versions of its present members.
      const base = sharers ? [...sharers, ...listBases(members).filter(isUnreadable)] : listBases(members);
      return { budget, sharedFile: findSharedFile(budget), members, base };
    }),
  ];
}

const listBases = (contributors: readonly Contributor[]): readonly Contribution[] =>
  contributors.flatMap(({ base }) => base ?? []);
