// Sorts what a design needs and the planner could not verify. What the reader must do becomes a step. The fact on which
// the design stands goes into its headline, and the other facts under "Safe if". The `limit` of a requirement is its
// sentence.
import {
  contextOf,
  type Design,
  dropsKeyPartitions,
  findResources,
  hasDedupTable,
  hasTable,
  limitsResends,
  listMainLimits,
  listOpenLimits,
  listSetup,
  type Plan,
  type Requirement,
  scriptsOffsets,
} from '../../model/index.ts';
import { namePartition, readOptionalChoice } from '../../model/inputs.ts';
import { joinSentences, plainText, type Text } from '../content.ts';
import { listLimitInputs } from '../sections/limits.ts';
import { omitUndefined, templateText } from '../template.ts';
import { type Action, describeSettings, placeAction } from './actions.ts';
import { describeDelays } from './delay-limit.ts';
import { type Depth, form } from './form.ts';
import { endSentence, hasFlag, withFlags, withInputs } from './input-hints.ts';
import { describeResidual } from './residual.ts';
import { boundsMerge } from './sizes.ts';
import { outlastsTimeout } from './acknowledgement.ts';

/** Joins the shortest adjacent conditions until the form has room for them. No condition may be left out. */
export function joinConditions(conditions: readonly Text[]): readonly Text[] {
  const pairs = conditions.slice(1).map((second, at) => ({ at, text: joinSentences([conditions[at] ?? '', second]) }));
  const [best] = pairs.toSorted((one, other) => plainText(one.text).length - plainText(other.text).length);
  return conditions.length <= form['safe-if'].conditions || best === undefined
    ? conditions
    : joinConditions(conditions.toSpliced(best.at, 2, best.text));
}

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

/** What the headline of a design says after its name: a risk that remains, or else the fact on which it stands. */
export interface Proviso {
  readonly kind: 'risk' | 'condition';
  readonly text: Text;
}

/** Adds the shards of a design whose scripts run on one shard each, because they decide how the user names all keys. */
function addShards(plan: Plan, design: Design, proviso: Proviso | undefined): Proviso | undefined {
  const { shards = 1 } = findResources(plan, design) ?? {};
  if (shards === 1 || !scriptsOffsets(plan.profile, design)) return proviso;
  const partition = namePartition(plan.profile) === 'shard' ? 'stream shard' : 'partition';
  const resends = hasDedupTable(design) ? `, and a resend must reach the same ${partition}` : '';
  const text = `Its ${shards} Redis shards need at least as many ${partition}s. All keys of a ${partition} need one hash tag${resends}.`;
  return proviso ? { ...proviso, text: joinSentences([proviso.text, text]) } : { kind: 'risk', text };
}

export interface Conditions {
  readonly proviso: Proviso | undefined;
  readonly actions: readonly Action[];
  /** The facts for "Safe if". */
  readonly facts: readonly Text[];
  /** What the full report adds to these sentences. */
  readonly omitted: readonly Text[];
  /** The ids of the requirements that the summary covers without shortening them. */
  readonly stated: readonly string[];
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
export function listConditions(plan: Plan, design: Design, depth: Depth, isAsked: boolean): Conditions {
  const verdict = plan.designs.find(({ key }) => key === design.key);
  const isSummary = depth === 'summary';
  const setups = new Map(listSetup(plan.profile, design).map((setup) => [setup.id, setup]));
  // Requirements that apply to every database application (those with `brief`) count as minor. They are listed anyway,
  // unless the impact is `none`, because breaking one loses messages.
  const generalRequirements = listOpenLimits(plan, design.key).filter(
    ({ id }) => setups.get(id)?.brief !== undefined && readOptionalChoice(plan.profile, 'effect.harm') !== 'none',
  );
  const open = [...listMainLimits(plan, design.key), ...generalRequirements];
  const delays = open.filter(({ seconds }) => seconds !== undefined);
  const others = open.filter(
    (each) => !delays.includes(each) && open.find(({ limit }) => limit === each.limit) === each,
  );
  const delay = describeDelays(plan, design, delays, isAsked);
  const describe = ({ id, limit = '', action }: Requirement): Text => {
    const words = (isSummary && setups.get(id)?.condition) || limit;
    // A step holds whatever the profile says, so the summary names no flag for it.
    const inputs = isSummary && action ? [] : listLimitInputs(open, limit);
    return endSentence((isSummary ? withFlags : withInputs)(plan, words, inputs));
  };
  // The summary omits the limit on processing time for consumers to keep up, because falling behind loses no messages.
  // It only says how many consumers are needed. The limit that a timeout sets is in a step.
  const isOmitted = ({ id, inputs }: Requirement): boolean =>
    id === 'consumers-keep-up'
      ? inputs.includes('consumer.workTime')
      : id === 'handler-meets-its-deadline' && outlastsTimeout(plan);
  const printed = others.filter((each) => !isSummary || !isOmitted(each));
  const facts = printed.filter(({ action }) => !action);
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
  const risk = verdict && describeResidual(plan, verdict);
  // What holds for every service is no reason to choose this design, and does not take its headline.
  const first = risk === undefined && (hasLimit || ofDesign.length > 0) ? all[0] : undefined;
  const hasOnlyFlags = (limit: string): boolean => listLimitInputs(open, limit).every((input) => hasFlag(plan, input));
  const isQuoted = ({ id, limit = '', seconds }: Requirement): boolean =>
    seconds === undefined
      ? printed.some((each) => each.limit === limit) && (!isSummary || (!setups.has(id) && hasOnlyFlags(limit)))
      : delay?.quoted.includes(id) === true && hasOnlyFlags(limit);
  const actions: readonly (readonly [Action['place'], Text | undefined])[] = [
    ...printed
      .filter(({ action }) => action)
      .map((each) => [placeAction(each, setups.get(each.id)), describe(each)] as const),
    ['retention', delay?.action && endSentence(delay.action)],
    ['setup', describeSettings(plan, design)],
    [
      'setup',
      hasTable(design, 'outbox') && design.tables.length > 1
        ? 'Commit each event with its business change, and let the relay mark it only after publishing it.'
        : undefined,
    ],
  ];
  const condition: Proviso | undefined = first === undefined ? undefined : { kind: 'condition', text: first };
  return {
    proviso: addShards(plan, design, risk ? { kind: 'risk', text: risk } : condition),
    actions: actions.flatMap(([place, text]) => (text ? { place, text } : [])),
    facts: all.filter((text) => text !== first),
    omitted: others.filter((each) => !printed.includes(each)).map(describe),
    stated: open.filter(({ id, limit }) => (setups.get(id)?.condition ?? limit) === limit).map(({ id }) => id),
    namesResendDelay: delay?.namesResend === true,
    quoted: open.filter(isQuoted).map(({ id }) => id),
    inputs: [...delays, ...printed.filter(({ kind }) => kind === 'delay' || kind === 'capacity')].flatMap(
      ({ inputs }) => inputs,
    ),
  };
}
