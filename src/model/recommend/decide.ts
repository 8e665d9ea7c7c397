import { isCandidate, simplestFirst } from '../designs/choices.ts';
import { designFigure } from '../designs/design-figures.ts';
import type { Design, DesignContext } from '../designs/design.ts';
import type { Rejection } from '../results/plan.ts';
import { type Candidate, criteria, evidenceOf, explainCondition } from './criteria.ts';

export const candidateOf = (context: DesignContext, design: Design): Candidate => ({
  design,
  conditions: design.conditions(context),
});

/** A design's penalty under each criterion, in order. */
export const penaltiesOf = (context: DesignContext, candidate: Candidate): readonly number[] =>
  criteria.map(({ penalty }) => penalty(context, candidate));

/**
 * The design to recommend: the best under the first criterion that tells designs apart, and the simplest among equals.
 * @param among the designs to choose from, the simplest first
 */
export function decide(context: DesignContext, among: readonly Design[] = simplestFirst): Design {
  let best: { readonly design: Design; readonly penalties: readonly number[] } | undefined;
  for (const design of among) {
    if (!isCandidate(context, design)) continue;
    const candidate = candidateOf(context, design);
    if (best !== undefined && !beats(context, candidate, best.penalties)) continue;
    best = { design, penalties: penaltiesOf(context, candidate) };
    // Nothing later can win, and a sweep decides once per point.
    if (best.penalties.every((penalty) => penalty === 0)) break;
  }
  if (best === undefined) throw new Error('there is no candidate design');
  return best.design;
}

function beats(context: DesignContext, candidate: Candidate, penalties: readonly number[]): boolean {
  for (const [index, { penalty }] of criteria.entries()) {
    const [own, other = 0] = [penalty(context, candidate), penalties[index]];
    if (own !== other) return own < other;
  }
  return false;
}

/** The step at which a design lost to the recommended one, given the penalties of that one. */
export function rejectionOf(context: DesignContext, candidate: Candidate, winning: readonly number[]): Rejection {
  const lost = criteria.find(({ penalty }, index) => penalty(context, candidate) > (winning[index] ?? 0));
  if (lost !== undefined && lost.step !== 'cost') return { step: lost.step, ...lost.explain(context, candidate) };
  // A window can be lengthened, so it never decides. As configured, though, the design misses duplicates.
  const tooShort = candidate.conditions.find(({ step, holds }) => step === 'sizing' && holds === false);
  if (tooShort !== undefined) return { step: 'correct', ...explainCondition(context, tooShort) };
  if (lost !== undefined) return { step: 'cost', ...lost.explain(context, candidate) };
  const { design } = candidate;
  return { step: 'cost', reason: design.drawback(context), ...evidenceOf(context, designFigure(design, 'bytes')) };
}
