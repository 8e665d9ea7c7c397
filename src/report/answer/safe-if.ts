// Writes the "Safe if" part of a summary: the conditions of a design that the planner could not verify. The `limit` of
// a requirement is its sentence in that part.
import {
  adviseKey,
  contextOf,
  type Design,
  hasDedupTable,
  hasTable,
  limitsResends,
  listMainLimits,
  listOpenLimits,
  listSetup,
  type Plan,
  type Requirement,
  usesOutbox,
} from '../../model/index.ts';
import { readOptionalChoice } from '../../model/inputs.ts';
import { joinSentences, plainText, type Text } from '../content.ts';
import { listLimitInputs } from '../sections/limits.ts';
import { omitUndefined, templateText } from '../template.ts';
import { describeDelays } from './delay-limit.ts';
import { type Depth, form } from './form.ts';
import { endSentence, hasFlag, withFlags, withInputs } from './input-hints.ts';
import { describeResidual } from './residual.ts';
import { boundsMerge } from './sizes.ts';

/**
 * The subjects of conditions, in reading order. If conditions must be joined, those on the same subject are joined
 * first.
 */
const subjects = ['duplicates', 'source', 'settings', 'effect', 'producer'] as const;

interface Condition {
  readonly subject: (typeof subjects)[number];
  readonly text: Text;
}

const toConditions = (
  subject: Condition['subject'],
  ...texts: readonly (Text | false | undefined)[]
): readonly Condition[] => texts.flatMap((text) => (text ? { subject, text } : []));

/** Joins the shortest adjacent conditions until at most `most` paragraphs remain. No condition may be left out. */
function joinConditions(conditions: readonly Condition[], most: number): readonly Condition[] {
  const pairs = conditions.slice(1).map((second, at) => {
    const first = conditions[at] ?? second;
    const text = joinSentences([first.text, second.text]);
    return {
      at,
      subject: first.subject,
      text,
      isMixed: first.subject !== second.subject,
      length: plainText(text).length,
    };
  });
  const [best] = pairs.toSorted(
    (one, other) => Number(one.isMixed) - Number(other.isMixed) || one.length - other.length,
  );
  return conditions.length <= most || best === undefined
    ? conditions
    : joinConditions(conditions.toSpliced(best.at, 2, best), most);
}

/** The settings that a design and its systems need, unless the profile confirms them. */
function listSettings({ profile }: Plan, design: Design): readonly string[] {
  const open = [...listSetup(profile, design), ...design.conditions(contextOf(profile))].filter(
    ({ holds }) => holds !== true,
  );
  return [...new Set(open.flatMap(({ setting }) => setting ?? []))];
}

function describeSettings(settings: readonly string[], remark: Text | undefined): Text | undefined {
  const last = settings.some((setting) => setting.includes(' ')) ? ', and ' : ' and ';
  const clauses = settings.flatMap((setting, at) => {
    // A remark in parentheses is no part of the setting.
    const [code = '', ...aside] = setting.split(/(?= \()/);
    return [at === 0 ? 'You set ' : at === settings.length - 1 ? last : ', ', { code }, ...aside];
  });
  return clauses.length === 0 ? undefined : joinSentences(omitUndefined([[...clauses, '.'], remark]));
}

function describeReset(settings: readonly string[]): Text | undefined {
  const [code] = /auto\.offset\.reset=(?:none|error)/.exec(settings.join()) ?? [];
  return code && ['With ', { code }, ', a new group fails to start until you set its offsets.'];
}

/**
 * Conditions that the design relies on, but that neither its steps nor the requirements in its verdict mention.
 * @param saysId whether another condition already says that a resend keeps the event's id
 */
function listPremises(plan: Plan, design: Design, saysId: boolean): readonly Condition[] {
  const { profile } = plan;
  const isBounded = boundsMerge(plan, design) && limitsResends(contextOf(profile));
  const isLate = plan.verdict.requirements.some(({ id }) => id === 'merge-finds-resends');
  const hasOffsets = design.explain === 'offsets';
  return [
    ...toConditions(
      'duplicates',
      isBounded &&
        !isLate &&
        templateText("A resend comes within {window.configured}, or keeps the event's time.", plan),
      hasOffsets &&
        hasDedupTable(design) &&
        !saysId &&
        adviseKey(profile).isUnknown &&
        "A resend keeps the event's id.",
      hasOffsets &&
        !hasDedupTable(design) && [
          'No message is published twice, not even after a producer restart (',
          { code: '--resend-delay' },
          ').',
        ],
    ),
    ...toConditions(
      'producer',
      hasTable(design, 'outbox') &&
        design.tables.length > 1 &&
        'An event commits with its business change, and the relay marks it only after publishing it.',
    ),
  ];
}

export interface SafeIf {
  /** The paragraphs to print, each with one or more conditions. */
  readonly sentences: readonly Text[];
  /** The individual conditions, before any were joined. */
  readonly items: readonly Text[];
  /** What the full report adds to these sentences. */
  readonly omitted: readonly Text[];
  /** The ids of the requirements that "Safe if" covers without shortening them. */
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
 * Lists the conditions that neither a step of the design nor a stated input guarantees.
 * @param isAsked whether the summary already asks the user for the resend delay
 * @param assumed assumptions that did not fit under "Assumed", and are printed here as conditions
 */
export function listConditions(
  plan: Plan,
  design: Design,
  depth: Depth,
  isAsked = false,
  assumed: readonly Text[] = [],
): SafeIf {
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
  const describe = ({ id, limit = '', inputs }: Requirement): Condition => {
    const setup = setups.get(id);
    const words = (isSummary && setup?.condition) || limit;
    const subject = inputs.includes('producer.stableEventTime') ? 'duplicates' : 'source';
    return {
      subject: setup ? (setup.role ?? 'producer') : subject,
      text: endSentence((isSummary ? withFlags : withInputs)(plan, words, listLimitInputs(open, limit))),
    };
  };
  // The summary omits the limit on processing time for consumers to keep up, because falling behind loses no messages.
  // It only says how many consumers are needed.
  const printed = others.filter(
    ({ id, inputs }) => !isSummary || id !== 'consumers-keep-up' || !inputs.includes('consumer.workTime'),
  );
  const settings = listSettings(plan, design);
  const reset = describeReset(settings);
  const conditions = [
    ...toConditions('duplicates', verdict && describeResidual(plan, verdict), delay?.text),
    ...listPremises(plan, design, delay?.saysId === true),
    ...printed.map(describe),
    ...toConditions('settings', describeSettings(settings, isSummary ? undefined : reset)),
    ...toConditions('effect', ...assumed),
  ].toSorted((one, other) => subjects.indexOf(one.subject) - subjects.indexOf(other.subject));
  const most = usesOutbox(plan.profile) ? form['safe-if'].withOutbox : form['safe-if'].conditions;
  const hasOnlyFlags = (limit: string): boolean => listLimitInputs(open, limit).every((input) => hasFlag(plan, input));
  const isQuoted = ({ id, limit = '', seconds }: Requirement): boolean =>
    seconds === undefined
      ? printed.some((each) => each.limit === limit) && (!isSummary || (!setups.has(id) && hasOnlyFlags(limit)))
      : delay?.quoted.includes(id) === true && hasOnlyFlags(limit);
  return {
    sentences: joinConditions(conditions, most).map(({ text }) => text),
    items: conditions.map(({ text }) => text),
    omitted: omitUndefined([
      ...others.filter((each) => !printed.includes(each)).map((each) => describe(each).text),
      isSummary ? reset : undefined,
    ]),
    stated: open.filter(({ id, limit }) => (setups.get(id)?.condition ?? limit) === limit).map(({ id }) => id),
    namesResendDelay: delay?.saysId === true,
    quoted: open.filter(isQuoted).map(({ id }) => id),
    inputs: [...delays, ...printed.filter(({ kind }) => kind === 'delay' || kind === 'capacity')].flatMap(
      ({ inputs }) => inputs,
    ),
  };
}
