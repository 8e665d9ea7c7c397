import { designFigure } from '../designs/design-figures.ts';
import {
  type Design,
  type DesignContext,
  hasSeparateKeys,
  hasTable,
  isPossible,
  describeUncovered,
} from '../designs/design.ts';
import { choice } from '../inputs/profile.ts';
import { roles } from '../inputs/system.ts';
import { designParts } from '../results/design.ts';
import type { DesignCost, DesignVerdict, Rejection } from '../results/plan.ts';
import { type Candidate, describeUnmet, residualOf } from './criteria.ts';
import { candidateOf } from './decide.ts';
import { guaranteeOf } from './guarantee.ts';
import { compareWith } from './review.ts';

/** Judges and ranks the designs. The recommended one comes first; `sortKey` gives the order of the others. */
export function judgeDesigns(
  context: DesignContext,
  designs: readonly Design[],
  recommended: Design,
  reject = compareWith,
): readonly DesignVerdict[] {
  return designs
    .map((design) => {
      const candidate = candidateOf(context, design);
      const baseRejection = reject(context, design, recommended);
      const rejection = baseRejection && appendUnmetConditions(candidate, baseRejection);
      return { candidate, rejection, key: sortKey(context, candidate, rejection) };
    })
    .toSorted((one, other) => compare(one.key, other.key))
    .map(({ candidate, rejection }, index) => verdictOf(context, candidate, rejection, index + 1));
}

/** Appends a design's unmet conditions to the reason for its rejection, unless a condition already is that reason. */
function appendUnmetConditions({ conditions }: Candidate, rejection: Rejection): Rejection {
  if (rejection.condition !== undefined) return rejection;
  const unmet = conditions.filter(({ holds }) => holds === false);
  return unmet.length === 0 ? rejection : { ...rejection, reason: `${rejection.reason} ${describeUnmet(unmet)}` };
}

function verdictOf(
  context: DesignContext,
  { design, conditions }: Candidate,
  rejection: Rejection | undefined,
  rank: number,
): DesignVerdict {
  const { key, id, parts, name, summary, where, window, covers } = design;
  const possible = rejection === undefined || isPossible(conditions);
  const figures = designParts.map((part) => [part, designFigure(design, part)] as const);
  return {
    rank,
    key,
    id,
    parts,
    name,
    summary,
    where,
    window,
    covers,
    uncovered: describeUncovered(design),
    ...(hasTable(design, 'keys') && hasSeparateKeys(context.profile, design) && separateStoreTexts),
    ...(hasTable(design, 'dedup-table') &&
      hasSeparateKeys(context.profile, design) && { uncovered: `${crashBetweenWrites}; ${describeUncovered(design)}` }),
    conditions,
    figures: Object.fromEntries(figures.filter(([, figure]) => context.value(figure) !== undefined)),
    costs: costsOf(context, design),
    possible,
    ...(possible && { guarantee: guaranteeOf(context, design) }),
    ...(rejection && { rejected: rejection.reason, rejection }),
  };
}

const crashBetweenWrites = 'a crash between the key write and the effect';

/** Replaces the descriptions of an inbox whose keys cannot commit with the effect. */
const separateStoreTexts = {
  summary: 'Each message writes a unique key, separately from its effect; a duplicate finds the key and is skipped.',
  where: "in a store outside the effect's transaction",
  covers: 'any effect, unless the consumer crashes between the two writes',
  uncovered: `${crashBetweenWrites}; duplicates whose key has expired or changed`,
};

/** The steps of design selection in reverse: a design that was rejected at a later step ranks higher. */
const lastStepFirst: readonly Rejection['step'][] = ['cost', 'capacity', 'correct', 'possible'];

/**
 * The numbers by which a design is ranked, lowest first: whether it is possible, the step that rejected it, the
 * duplicates and lost messages that remain, and then its storage and writes.
 */
function sortKey(
  context: DesignContext,
  { design, conditions }: Candidate,
  rejection: Rejection | undefined,
): readonly number[] {
  if (rejection === undefined) return [0];
  const { profile, value } = context;
  return [
    isPossible(conditions) ? 1 : 2,
    lastStepFirst.indexOf(rejection.step),
    choice(profile, 'effect.harm') === 'none' ? 0 : residualOf(context, design),
    ...(['bytes', 'rows', 'writesPerSecond'] as const).map((part) => value(designFigure(design, part)) ?? 0),
  ];
}

function compare(one: readonly number[], other: readonly number[]): number {
  for (const [index, number] of one.entries()) {
    const difference = number - (other[index] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** The published overhead measurements of a design on the systems that the profile names. */
function costsOf({ profile }: DesignContext, { id, parts }: Design): readonly DesignCost[] {
  const systems = roles.flatMap((role) => profile.systems?.[role] ?? []);
  if (systems.length === 0) return [];
  const costs = systems.flatMap(({ name, costs: publishedCosts, facts }) =>
    publishedCosts
      .filter(({ design }) => design === id || parts.includes(design))
      .flatMap(({ what, low, high, fact: factId }): readonly DesignCost[] => {
        const fact = facts.find((candidate) => candidate.id === factId);
        return fact === undefined ? [] : [{ what, low, high, system: name, source: fact.source, grade: fact.grade }];
      }),
  );
  // A system that has two roles, such as producer and source, would otherwise list each measurement twice.
  return costs.filter(
    (cost, index) => costs.findIndex((other) => JSON.stringify(other) === JSON.stringify(cost)) === index,
  );
}
