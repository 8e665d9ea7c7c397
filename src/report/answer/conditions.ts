// Sorts the facts that a design needs and the planner could not verify. The one on which the design stands goes into
// its headline, and the others under "Safe if". The `limit` of a requirement is its sentence.
import {
  contextOf,
  type Design,
  dropsKeyPartitions,
  hasDedupTable,
  limitsResends,
  listMainLimits,
  listOpenLimits,
  listSetup,
  type Plan,
  type Requirement,
} from '../../model/index.ts';
import { readOptionalChoice } from '../../model/inputs.ts';
import { joinSentences, type Text } from '../content.ts';
import { listLimitInputs } from '../sections/limits.ts';
import { outlastsTimeout } from '../steps/acknowledgement.ts';
import { boundsMerge } from '../steps/handler.ts';
import { omitUndefined, templateText } from '../template.ts';
import { describeDelays } from './delay-limit.ts';
import { type Depth } from './form.ts';
import { endSentence, hasFlag, withFlags, withInputs } from './input-hints.ts';
import type { WindowReason } from './window-reason.ts';

/** Facts that the design relies on, but that no requirement in its verdict mentions. */
function listPremises(plan: Plan, design: Design): readonly Text[] {
  const isBounded = boundsMerge(plan, design) && limitsResends(contextOf(plan.profile));
  const isLate = plan.verdict.requirements.some(({ id }) => id === 'merge-finds-resends');
  return omitUndefined([
    isBounded && !isLate
      ? templateText('An event that is published again comes within {window.configured}, or keeps its time.', plan)
      : undefined,
    design.explain === 'offsets' && !hasDedupTable(design)
      ? ['No message is published twice, not even after a producer restart (', { code: '--resend-delay' }, ').']
      : undefined,
  ]);
}

/**
 * Adds the age of an event to the conditions on its time, if the dedup table has partitions. One that has been dropped
 * takes no row, so an old event is rejected.
 */
function addEventAge(plan: Plan, design: Design, ofTime: readonly Text[]): readonly Text[] {
  if (!hasDedupTable(design) || !dropsKeyPartitions(plan.profile, design)) return ofTime;
  const age = `No event, not even a new one, ${ofTime.length > 0 ? 'may be' : 'is'} older than {narrowCheck.window}.`;
  return [joinSentences([...ofTime, templateText(age, plan)])];
}

export interface Conditions {
  /** The fact on which the design stands. */
  readonly condition: Text | undefined;
  /** Whether that fact says which delay sets the window. */
  readonly explainsWindow: boolean;
  /** The facts for "Safe if". */
  readonly facts: readonly Text[];
  /** What the full report adds to these sentences. */
  readonly omitted: readonly Text[];
  /** The ids of the requirements that are printed in full, so that a longer report need not repeat them. */
  readonly quoted: readonly string[];
  /** The inputs behind the conditions on delays and capacity. "Assumed" need not list them again. */
  readonly inputs: readonly string[];
  /**
   * Whether a condition gives the limit on resends, with the user's or the preset's resend delay that it is based on.
   */
  readonly namesResendDelay: boolean;
}

/**
 * Lists what no stated input guarantees.
 * @param isAsked whether the summary already asks the user for the resend delay
 */
export function listConditions(
  plan: Plan,
  design: Design,
  depth: Depth,
  isAsked: boolean,
  reason: WindowReason | undefined,
): Conditions {
  const isSummary = depth === 'summary';
  const setups = new Map(listSetup(plan.profile, design).map((setup) => [setup.id, setup]));
  // Requirements that apply to every database application count as minor. They are listed anyway,
  // unless the impact is `none`, because breaking one loses messages.
  const generalRequirements = listOpenLimits(plan, design.key).filter(
    ({ id }) => setups.get(id)?.isGeneral && readOptionalChoice(plan.profile, 'effect.harm') !== 'none',
  );
  const open = [...listMainLimits(plan, design.key), ...generalRequirements].filter(({ action }) => !action);
  const delays = open.filter(({ seconds }) => seconds !== undefined);
  const others = open.filter(
    (each) => !delays.includes(each) && open.find(({ limit }) => limit === each.limit) === each,
  );
  const delay = describeDelays(plan, design, delays, isAsked, reason);
  const describe = ({ id, limit = '' }: Requirement): Text => {
    const words = (isSummary && setups.get(id)?.condition) || limit;
    return endSentence((isSummary ? withFlags : withInputs)(plan, words, listLimitInputs(open, limit)));
  };
  // The summary omits the limit on processing time for consumers to keep up, because falling behind loses no messages.
  // It only says how many consumers are needed. The limit that a timeout sets is in a step.
  const isOmitted = ({ id, inputs }: Requirement): boolean =>
    id === 'consumers-keep-up'
      ? inputs.includes('consumer.workTime')
      : id === 'handler-meets-its-deadline' && outlastsTimeout(plan);
  const facts = others.filter((each) => !isSummary || !isOmitted(each));
  const isOfDesign = ({ id, kind }: Requirement): boolean => kind === 'condition' && !setups.has(id);
  const isOfEventTime = ({ inputs }: Requirement): boolean => inputs.includes('producer.stableEventTime');
  const premises = [
    ...listPremises(plan, design),
    ...addEventAge(plan, design, facts.filter(isOfEventTime).map(describe)),
  ];
  // In the order in which they can take the headline.
  const decisive = [...premises, ...omitUndefined([delay?.limit, delay?.more]).map(endSentence)];
  const ofDesign = facts.filter((each) => isOfDesign(each) && !isOfEventTime(each)).map(describe);
  const rest = facts.filter((each) => !isOfDesign(each) && !isOfEventTime(each)).map(describe);
  // A design without a window has only the limit on an outage among its delays, which every design has.
  const hasLimit =
    premises.length > 0 || (delay?.limit !== undefined && delays.some(({ id }) => id !== 'delay.outage'));
  const all = hasLimit ? [...decisive, ...ofDesign, ...rest] : [...ofDesign, ...rest, ...decisive];
  // What holds for every service is no reason to choose this design, and does not take its headline.
  const first = hasLimit || ofDesign.length > 0 ? all[0] : undefined;
  const hasOnlyFlags = (limit: string): boolean => listLimitInputs(open, limit).every((input) => hasFlag(plan, input));
  const isQuoted = ({ id, limit = '', seconds }: Requirement): boolean =>
    seconds === undefined
      ? facts.some((each) => each.limit === limit) && (!isSummary || (!setups.has(id) && hasOnlyFlags(limit)))
      : delay?.quoted.includes(id) === true && hasOnlyFlags(limit);
  return {
    condition: first,
    explainsWindow: hasLimit && premises.length === 0 && delay?.explainsWindow === true,
    facts: all.filter((text) => text !== first),
    omitted: others.filter((each) => !facts.includes(each)).map(describe),
    namesResendDelay: delay?.namesResend === true,
    quoted: open.filter(isQuoted).map(({ id }) => id),
    inputs: [...delays, ...facts.filter(({ kind }) => kind === 'delay' || kind === 'capacity')].flatMap(
      ({ inputs }) => inputs,
    ),
  };
}
