import {
  describeTableConditions,
  designOf,
  type DesignReview,
  type Plan,
  rateRequirement,
  switchesDesign,
} from '../../model/index.ts';
import { findOwningLibrary, lowerFirst } from '../../model/inputs.ts';
import type { Text } from '../content.ts';
import { joinSentences } from '../content.ts';
import { awaitsLibrary } from '../sections/library.ts';
import { findProblem } from '../sections/problem.ts';
import { omitUndefined, templateText } from '../template.ts';
import type { Proviso } from './conditions.ts';
import type { Statement } from './parts.ts';
import type { Step } from './steps.ts';

function describeReview(stated: Plan, fixed: Plan, review: DesignReview): string | undefined {
  // If the fix switches to another design, the reviewed design is no longer the user's, so say nothing about it.
  if (switchesDesign(stated, fixed.selected)) return undefined;
  const yours = `${stated.corrected === undefined ? 'Your' : 'With the fix, your'} design (${fixed.selected.name})`;
  const condition = describeTableConditions(fixed.profile, designOf(fixed.selected));
  if (review.verdict === 'recommended')
    return `${yours} is the recommended one.${condition === undefined ? '' : ` It is correct ${condition}.`}`;
  const { objection } = review;
  if (objection === undefined) return `${yours} is ${omitUndefined(['correct', condition]).join(' ')}.`;
  const problem = findProblem(stated);
  const isReported =
    problem !== undefined &&
    (problem.concerns?.role === 'reviewed' ||
      problem.inputs?.[0] === 'design' ||
      problem.rule === objection.requirement);
  return isReported ? undefined : `${yours} ${objection.text}`;
}

/** A sentence as a clause. The name of a setting or a product keeps its capital. */
function toClause(text: Text): Text {
  const [first = '', ...rest] = [text].flat();
  return [typeof first === 'string' && /^[A-Z][a-z]*[ ,]/.test(first) ? lowerFirst(first) : first, ...rest];
}

/** The proviso as a sentence of its own. */
const stateProviso = ({ kind, text }: Proviso): Text =>
  kind === 'risk' ? text : ['It is safe if ', toClause(text)].flat();

/**
 * The verdict on the user's design, and what to build. Each statement starts with the name of its design.
 * @param steps how to implement the user's design if they can keep it, and otherwise the recommended one
 * @param proviso what that design stands on
 * @param isFallback whether a question before it offers another design
 */
export function listRecommendations(
  stated: Plan,
  fixed: Plan,
  steps: readonly Step[],
  proviso: Proviso | undefined,
  isFallback: boolean,
): readonly Statement[] {
  const { recommendation, review, profile } = fixed;
  const texts = steps.map(({ text }) => text);
  // `isVerdict` marks the statement that judges the plan. It gets a ✓ if the plan is safe as stated.
  const state = (
    isVerdict: boolean,
    opening: Text,
    list: readonly Text[] = [],
    ...rest: readonly Text[]
  ): Statement => ({
    kind: 'statement',
    topic: 'design',
    ...(isVerdict && stated.verdict.safe ? { mark: '✓', tone: 'good' } : { mark: '→' }),
    ...(list.length > 1 ? { steps: list, sentences: [opening, ...rest] } : { sentences: [opening, ...list, ...rest] }),
  });
  if (awaitsLibrary(stated))
    return [
      state(
        false,
        'Without the library, this plan knows neither its cleanup nor its writes, and sizes a table of your own.',
      ),
    ];
  const usualRole = isFallback ? 'Otherwise recommended' : 'Recommended';
  const recommend = (isVerdict: boolean, role = usualRole, ...rest: readonly Text[]): Statement => {
    const name = { strong: `${role}: ${recommendation.name}` };
    const more = proviso && (proviso.kind === 'risk' ? ['. ', proviso.text] : [', if ', toClause(proviso.text)]);
    return {
      ...state(isVerdict, [name, ...(more ?? [])].flat(), texts, ...rest),
      withoutName: proviso ? stateProviso(proviso) : '',
    };
  };
  const library = findOwningLibrary(profile);
  // The design of a library was neither chosen by the user nor compared with others.
  if (library && fixed.selected.key === recommendation.key) return [recommend(true, `Built into ${library.name}`)];
  if (review === undefined) {
    const condition = describeTableConditions(profile, designOf(recommendation));
    const ofTable = condition === undefined ? [] : [templateText(`Your table is correct ${condition}.`, fixed)];
    const awaitsRate = fixed.verdict.requirements.some(({ id }) => id === rateRequirement);
    const caveat = awaitsRate ? ['The rate, which is not set, can call for another design.'] : [];
    return [recommend(true, usualRole, ...caveat, ...ofTable)];
  }
  const template = describeReview(stated, fixed, review);
  if (template === undefined) return [recommend(false)];
  const verdict = templateText(template, fixed);
  const isKept = review.verdict === 'recommended' || review.verdict === 'acceptable';
  const opening =
    proviso?.kind === 'condition' && template.endsWith(' is correct.')
      ? [templateText(template.slice(0, -1), fixed), ' if ', toClause(proviso.text)].flat()
      : joinSentences(omitUndefined([verdict, proviso && stateProviso(proviso)]));
  return isKept ? [state(true, opening, texts)] : [state(false, verdict), recommend(false)];
}
