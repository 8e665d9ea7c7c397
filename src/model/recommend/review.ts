import { checkFeasibility, type Feasibility } from '../capacity/feasibility.ts';
import { isQueue } from '../delivery/deliveries.ts';
import { type Design, type DesignContext, findKeyTable, hasTable } from '../designs/design.ts';
import type { Profile } from '../inputs/profile.ts';
import type { DesignReview, Rejection } from '../results/plan.ts';
import type { Requirement } from '../results/verdict.ts';
import { findDeclaredTable, findUnconfirmedKey } from '../schema/declared-table.ts';
import { findPosition } from '../schema/message-key.ts';
import { storeName } from '../stores/index.ts';
import { findWindowInput, isCleanupUnknown } from '../tables/measured-window.ts';
import { isInboxEnough } from './alternative.ts';
import { findPlainInbox } from './overhead.ts';
import type { StatedDesign } from './choice.ts';
import { checkDesign, rankDesign, rejectionOf } from './ranking.ts';
import { compareDeployed } from './deployment.ts';

/** Why a design is not the recommended one; undefined if it is. To report a cost, use `compareDeployed`. */
export const compareWith = (context: DesignContext, design: Design, recommended: Design): Rejection | undefined =>
  design === recommended
    ? undefined
    : rejectionOf(context, checkDesign(context, design), rankDesign(context, recommended));

/**
 * Returns an "only if" clause on the key of the user's table, if its definition does not prove that it detects
 * duplicates.
 */
export function describeKeyCondition(profile: Profile, design: Design): string | undefined {
  if (findKeyTable(design) === undefined) return undefined;
  const column = findUnconfirmedKey(profile);
  const keyIndex = findDeclaredTable(profile)?.keyIndex;
  // A key of partition and offset does not detect a resend, which gets a new offset.
  if (column === undefined && keyIndex && findPosition(keyIndex)) return 'only if no message is published twice';
  // Braces in a user's names must not become placeholders.
  return column && `only if ${column.name.replaceAll(/[{}]/g, '')} is the same in every delivery of a message`;
}

/** Returns an "only if" clause on how long the user's table keeps rows, if its cleanup is unknown. */
export function describeCleanupCondition(profile: Profile, design: Design): string | undefined {
  if (findKeyTable(design) === undefined || !isCleanupUnknown(profile)) return undefined;
  const window = hasTable(design, 'dedup-table') ? 'narrowCheck.window' : 'window.effective';
  return `only if its cleanup, which was not read, keeps rows for {${window}} (${findWindowInput(profile)})`;
}

/** Joins the clauses on the key and on the cleanup of the user's table. */
export const describeTableConditions = (profile: Profile, design: Design): string | undefined =>
  [describeKeyCondition(profile, design), describeCleanupCondition(profile, design)].filter(Boolean).join(', and ') ||
  undefined;

/** Whether the user can keep their own design. */
export const isKept = ({ verdict }: DesignReview): boolean => verdict === 'recommended' || verdict === 'acceptable';

/** Turns the requirements of the user's design into a verdict, such as `acceptable` or `unsafe`, with a headline. */
export function reviewDesign(
  context: DesignContext,
  { design, input }: StatedDesign,
  recommended: Design,
  requirements: readonly Requirement[],
): DesignReview {
  const rejection = compareDeployed(context, design, recommended);
  const feasibility = checkFeasibility(context, design, requirements);
  // On a log, the design must also cover delays that are only assumed, so an open requirement with a problem counts as
  // broken.
  const isLog = !isQueue(context.profile);
  const broken = requirements.filter(({ state, problem }) => state === 'broken' || (isLog && problem !== undefined));
  const isSimpler = design === findPlainInbox(context.profile) && isInboxEnough(context, recommended);
  return {
    input,
    ...verdictOf(context, design, rejection, feasibility, broken, isSimpler),
    ...(rejection && { rejection }),
  };
}

/**
 * Picks the broken requirement that best explains why a design is unsafe. The design's own conditions are preferred to
 * delays and other rules.
 */
const findFlaw = (broken: readonly Requirement[]): Requirement | undefined =>
  broken.find(({ id }) => id === 'removes-duplicates') ??
  broken.find(({ kind }) => kind === 'condition') ??
  broken.find(({ kind, level, risk }) => kind === 'delay' || (level === 'failure' && risk !== undefined));

type Judgement = Pick<DesignReview, 'verdict' | 'headline' | 'objection'>;

const raiseObjection = (verdict: DesignReview['verdict'], text: string, requirement?: string): Judgement => ({
  verdict,
  headline: `This design ${text}`,
  objection: { text, ...(requirement !== undefined && { requirement }) },
});

function verdictOf(
  { profile }: DesignContext,
  design: Design,
  rejection: Rejection | undefined,
  feasibility: Feasibility,
  broken: readonly Requirement[],
  isSimpler: boolean,
): Judgement {
  if (rejection?.step === 'possible')
    return raiseObjection('impossible', `cannot run on these systems. ${rejection.reason}`);
  // A requirement that stated values break with only a warning does not make the design unsafe, because CI lets it
  // pass.
  const flaw = findFlaw(broken.filter(({ state, level }) => state === 'open' || level !== 'warning'));
  if (flaw !== undefined) return raiseObjection('unsafe', `is not safe as configured. ${flaw.problem}`, flaw.id);
  if (feasibility.feasible === false)
    return raiseObjection('over-capacity', `does not fit as configured: ${feasibility.limits.join('; ')}.`);
  const weakness = findFlaw(broken);
  if (weakness !== undefined)
    return raiseObjection('weaker', `has a weakness as configured. ${weakness.problem}`, weakness.id);
  if (broken.some(({ kind }) => kind === 'guarantee'))
    return raiseObjection(
      'weaker',
      `gives a weaker guarantee: keys in ${storeName(profile)} do not commit with the effect.`,
    );
  const condition = describeTableConditions(profile, design);
  if (rejection === undefined) {
    const caveat = condition === undefined ? '' : ` It is correct ${condition}.`;
    return { verdict: 'recommended', headline: `This is the recommended design.${caveat}` };
  }
  if (isSimpler) {
    const correct = condition === undefined ? 'correct' : `correct ${condition}`;
    return {
      verdict: 'acceptable',
      headline: `This design is ${correct}. At this size there is no need to replace it.`,
    };
  }
  const claim = condition === undefined ? 'correct, but is' : `correct ${condition}. It is`;
  return { verdict: 'acceptable', headline: `This design is ${claim} not the first choice. ${rejection.reason}` };
}
