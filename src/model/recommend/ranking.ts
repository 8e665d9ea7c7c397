import { printMoney } from '../../units/money.ts';
import { isCandidate } from '../designs/choices.ts';
import { designFigure } from '../designs/design-figures.ts';
import { type Design, type DesignContext, oncePerDesign } from '../designs/design.ts';
import { contextOf } from '../evaluation/evaluation.ts';
import type { Condition } from '../results/design.ts';
import type { Rejection } from '../results/plan.ts';
import { followsWindow, unshareWindow } from '../tables/shared-window.ts';
import { type Challenger, findChallenger, listAdvisable, listChallengers } from './candidates.ts';
import type { Deployed } from './contest.ts';
import { type CheckedDesign, criteria, type Criterion, evidenceOf, explainCondition } from './criteria.ts';
import { canPricesDecide, estimateBill } from './price.ts';

export const checkDesign = (context: DesignContext, design: Design): CheckedDesign => ({
  design,
  conditions: design.conditions(context),
});

export interface Ranked {
  readonly design: Design;
  readonly penalties: readonly number[];
}

/** A design's penalty under each criterion, in order. */
const penaltiesOf = (context: DesignContext, checked: CheckedDesign): readonly number[] =>
  criteria.map(({ penalty }) => penalty(context, checked));

export const rankDesign = oncePerDesign((context, design): Ranked => ({
  design,
  penalties: penaltiesOf(context, checkDesign(context, design)),
}));

/** The best design under the first criterion that tells them apart, and the simplest among equals. */
function findBest(context: DesignContext, among: readonly Design[]): Ranked | undefined {
  let best: Ranked | undefined;
  for (const design of among) {
    if (!isCandidate(context, design)) continue;
    const checked = checkDesign(context, design);
    if (best !== undefined && !beats(context, checked, best.penalties)) continue;
    best = { design, penalties: penaltiesOf(context, checked) };
    // No later design can beat zero penalties. Stopping early matters, because a sweep calls this for every input
    // value.
    if (best.penalties.every((penalty) => penalty === 0)) break;
  }
  return best;
}

const findInsufficientWindow = ({ conditions }: CheckedDesign): Condition | undefined =>
  conditions.find(({ step, holds }) => step === 'sizing' && holds === false);

/**
 * The best design by the criteria.
 * @param among the designs to choose from, the preferred first
 */
export function decide(stated: DesignContext, among = listAdvisable(stated.profile)): Design {
  const context = followsWindow(stated.profile) ? contextOf(unshareWindow(stated.profile)) : stated;
  const best = findBest(context, among);
  if (best === undefined) throw new Error('there is no candidate design');
  return best.design;
}

function beats(context: DesignContext, checked: CheckedDesign, penalties: readonly number[]): boolean {
  for (const [index, { penalty }] of criteria.entries()) {
    const [own, other = 0] = [penalty(context, checked), penalties[index]];
    if (own !== other) return own < other;
  }
  return false;
}

/** The bills of a rejected design and the recommended one, if a contest between the two compared them. */
function compareBills(
  { context, design }: Deployed,
  winner: Design,
  deploy: (design: Design) => DesignContext,
  won: Challenger | undefined,
): string | undefined {
  const lost = listChallengers(context).find(({ includes, competesWith }) => includes(design) && competesWith(winner));
  if (!canPricesDecide(context.profile) || (won?.competesWith(design) !== true && lost === undefined)) return undefined;
  const [own = Infinity, other = Infinity] = [estimateBill(context, design), estimateBill(deploy(winner), winner)];
  if (own + other === Infinity) return undefined;
  const prices = context.profile.pricing === undefined ? ' at AWS list prices' : '';
  const bills = `the monthly bill is ${printMoney(own)}${prices}, against ${printMoney(other)}`;
  if (won?.competesWith(design) && own > other) return `Costs more: ${bills}.`;
  return lost && `${lost.name} are not clearly cheaper: ${bills}.`;
}

/**
 * Explains why a design lost to the recommended one, and at which step of the criteria, such as `correct` or `cost`.
 * @param deploy returns the context in which to calculate a design's cost
 */
export function rejectionOf(
  context: DesignContext,
  checked: CheckedDesign,
  winner: Ranked,
  deploy: (design: Design) => DesignContext = () => context,
): Rejection {
  const { design } = checked;
  const findLost = (at: DesignContext, isCost: boolean): Criterion | undefined =>
    criteria.find(
      ({ step, penalty }, index) =>
        (step === 'cost') === isCost && penalty(at, checked) > (winner.penalties[index] ?? 0),
    );
  const lost = findLost(context, false);
  if (lost !== undefined) return { step: lost.step, ...lost.explain(context, checked) };
  // A short window does not affect the ranking, because it can be lengthened. It is still reported as the reason,
  // because the design misses duplicates as configured.
  const tooShort = findInsufficientWindow(checked);
  if (tooShort !== undefined) return { step: 'correct', ...explainCondition(context, tooShort) };
  const objection = design.objection?.(context.profile);
  if (objection !== undefined) return { step: 'cost', reason: objection };
  const own = deploy(design);
  const [won, excess] = [findChallenger(context.profile), findLost(own, true)?.explain(own, checked)];
  const byBill = won || !excess ? compareBills({ context: own, design }, winner.design, deploy, won) : undefined;
  if (byBill !== undefined) return { step: 'cost', reason: byBill };
  return {
    step: 'cost',
    ...(excess ?? { reason: design.drawback(own), ...evidenceOf(own, designFigure(design, 'bytes')) }),
  };
}
