import { nameChoice, nameRival } from '../designs/choices.ts';
import { designFigure } from '../designs/design-figures.ts';
import {
  type Design,
  type DesignContext,
  hasSeparateKeys,
  hasTable,
  isPossible,
  describeUncovered,
  listConsumerOutbox,
} from '../designs/design.ts';
import { dropsByKey } from '../designs/index.ts';
import { choice, type Profile } from '../inputs/profile.ts';
import { designParts } from '../results/design.ts';
import type { DesignVerdict, Rejection } from '../results/plan.ts';
import { type CheckedDesign, describeUnmet, residualOf } from './criteria.ts';
import { checkDesign } from './ranking.ts';
import { guaranteeHandler, losesWritesInFailover } from './guarantee.ts';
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
      const candidate = checkDesign(context, design);
      const baseRejection = reject(context, design, recommended);
      const rejection = baseRejection && appendUnmetConditions(candidate, baseRejection);
      return { candidate, rejection, key: sortKey(context, candidate, rejection) };
    })
    .toSorted((one, other) => compare(one.key, other.key))
    .map(({ candidate, rejection }) => verdictOf(context, candidate, rejection));
}

/** Appends a design's unmet conditions to the reason for its rejection, unless a condition already is that reason. */
function appendUnmetConditions({ conditions }: CheckedDesign, rejection: Rejection): Rejection {
  if (rejection.condition !== undefined) return rejection;
  const unmet = conditions.filter(({ holds }) => holds === false);
  return unmet.length === 0 ? rejection : { ...rejection, reason: `${rejection.reason} ${describeUnmet(unmet)}` };
}

function verdictOf(
  context: DesignContext,
  { design, conditions }: CheckedDesign,
  rejection: Rejection | undefined,
): DesignVerdict {
  const { key, parts, name } = design;
  const possible = rejection === undefined || isPossible(conditions);
  const figures = designParts.map((part) => [part, designFigure(design, part)] as const);
  return {
    key,
    design: (rejection === undefined ? nameChoice(design) : nameRival(design)) ?? null,
    parts,
    name,
    uncovered:
      describeGaps(context.profile, design) +
      (losesWritesInFailover(context.profile) ? '; writes that a failover loses' : ''),
    conditions,
    figures: Object.fromEntries(figures.filter(([, figure]) => context.value(figure) !== undefined)),
    possible,
    ...(possible && { guarantee: guaranteeHandler(context, design) }),
    ...(rejection && { rejected: rejection.reason, rejection }),
  };
}

/** What a design does not protect, which is more if its keys cannot commit with the effect. */
function describeGaps(profile: Profile, design: Design): string {
  if (!hasSeparateKeys(profile, design))
    return listConsumerOutbox(profile, design).length === 0
      ? describeUncovered(design)
      : `${dropsByKey(design) ? 'duplicates whose key has expired or changed' : design.missedResends}; calls that bypass the outbox`;
  const others = hasTable(design, 'dedup-table')
    ? describeUncovered(design)
    : 'duplicates whose key has expired or changed';
  return `a crash between the key write and the effect; ${others}`;
}

/** The steps of design selection in reverse: a design that was rejected at a later step ranks higher. */
const lastStepFirst: readonly Rejection['step'][] = ['cost', 'capacity', 'correct', 'possible'];

/**
 * The numbers by which a design is ranked, lowest first: whether it is possible, the step that rejected it, the
 * duplicates and lost messages that remain, and then its storage and writes.
 */
function sortKey(
  context: DesignContext,
  { design, conditions }: CheckedDesign,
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
