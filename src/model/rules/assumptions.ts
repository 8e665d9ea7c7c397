import { computeTimeToAck, isQueue } from '../delivery/deliveries.ts';
import { longestWork } from '../delivery/redelivery.ts';
import { assumesReplay } from '../delivery/unknown-delays.ts';
import { evaluateProfile } from '../evaluation/evaluation.ts';
import type { InputPath } from '../inputs/index.ts';
import {
  applies,
  flag,
  isFromSystem,
  isGuessed,
  isOpen,
  quantity,
  withValues,
  type Profile,
  type Values,
} from '../inputs/profile.ts';
import { hasTrait } from '../inputs/system.ts';
import { listAssumedDelays } from '../tables/dedup-table.ts';
import { createRuleContext, type Rule, type RuleContext } from './rule.ts';
import { applyRule, type Judged } from './scope.ts';

/** A value that the plan uses without evidence. */
interface Assumption {
  readonly input: InputPath;
  /** The value at which it can cause no problem. Undefined removes the input. */
  readonly harmless: number | undefined;
  /** The defaults that belong to it, and are removed with it. */
  readonly with?: readonly InputPath[];
  /** The rest of a sentence that starts with "This assumes". `{id}` stands for the value of an input. */
  readonly words: string;
}

/**
 * The harmless value of a resend delay, in seconds. 0 would mean that there are no resends, and so change the design.
 */
const negligibleDelay = 1e-6;

/**
 * The harmless partition count. Removing the input instead would leave a log with no stored offsets and no dedup table,
 * so every failure about them would disappear.
 */
const manyPartitions = 1e9;

/** What the owner of a queue or topic configures, unlike the fixed limits of a broker. */
const resourceSettings = [
  'source.lease',
  'source.retention',
  'source.deliveries',
  'source.offsetsRetention',
  'source.transactionMaximum',
] as const;

/** The longest lock duration that a source with the trait `five-minute-lock` allows, in seconds. */
const longestLock = 300;

function listAssumptions(context: RuleContext): readonly Assumption[] {
  const { profile, value } = context;
  const isUnread = flag(profile, 'practices.sourceRead') === false;
  const assumptions: Assumption[] = [];
  if (assumesReplay(profile) && value('horizon.replay') !== undefined) {
    const limit = profile.inputs.has('horizons.replay') ? 'the sender allows' : 'the source retains';
    assumptions.push({ input: 'horizons.replay', harmless: 0, words: `a replay of all that ${limit}` });
  }
  if (isOpen(profile, 'source.partitions') && applies(profile, 'source.partitions'))
    assumptions.push({ input: 'source.partitions', harmless: manyPartitions, words: '{source.partitions}' });
  for (const input of value('narrowCheck.window') === undefined ? [] : listAssumedDelays(context))
    assumptions.push({
      input,
      harmless: input === 'horizons.outage' ? 0 : negligibleDelay,
      words: `a value for ${input}`,
    });
  for (const input of isUnread ? resourceSettings : []) {
    const words = `the default of ${input}, because the queue or topic was not read`;
    // A failure that remains with the longest possible lock does not depend on the queue.
    const harmless =
      input === 'source.lease' && hasTrait(profile, 'source', 'five-minute-lock') ? longestLock : undefined;
    if (isFromSystem(profile, input)) assumptions.push({ input, harmless, words });
  }
  return [...assumptions, ...listGuesses(profile)];
}

/** The defaults of the source system that are guesses rather than documented values. */
function listGuesses(profile: Profile): readonly Assumption[] {
  const timeout = Math.max(quantity(profile, 'source.lease') ?? 0, 2 * computeTimeToAck(profile, longestWork(profile)));
  const guesses: readonly Assumption[] = [
    { input: 'source.lease', harmless: timeout, words: 'that the sender waits {source.lease} for a response' },
    {
      input: 'source.retryDelays',
      harmless: undefined,
      with: isFromSystem(profile, 'source.deliveries') ? ['source.deliveries'] : [],
      words: 'a typical retry schedule, because no sender is named',
    },
  ];
  return guesses.filter(({ input }) => isGuessed(profile, input));
}

/**
 * The context with each of these assumptions set to its harmless value. The design is not selected again, so that only
 * the assumptions differ.
 */
function neutralize({ profile, choice }: RuleContext, assumptions: readonly Assumption[]): RuleContext {
  const values: Values = Object.fromEntries(
    assumptions.flatMap(({ input, harmless, with: others = [] }) => [
      [input, harmless],
      ...others.map((path) => [path, undefined] as const),
    ]),
  );
  const changed = withValues(profile, values);
  return createRuleContext(changed, evaluateProfile(changed).read, choice);
}

const fails = (rule: Rule, context: RuleContext): boolean => applyRule(rule, context)?.level === 'failure';

/** Whether a failure disappears if nothing is assumed. */
function restsOnAssumptions(rule: Rule, context: RuleContext): boolean {
  const assumptions = listAssumptions(context);
  return assumptions.length > 0 && !fails(rule, neutralize(context, assumptions));
}

/**
 * Whether the profile states both a design and a dedup window for a log. Such a user wants to know whether the window
 * covers an offset reset, so a failure of the window stays a failure even if it depends on an assumption. False if the
 * configuration files do not declare the topic.
 */
export const reviewsWindow = (profile: Profile): boolean =>
  !isQueue(profile) &&
  !(isOpen(profile, 'design') && isOpen(profile, 'practices.reliesOn')) &&
  !isOpen(profile, 'inbox.window') &&
  flag(profile, 'practices.sourceRead') !== false;

const isUnderReview = ({ concerns }: Rule, { profile }: RuleContext): boolean =>
  concerns === 'window' && reviewsWindow(profile);

/**
 * The level of a rule's finding. A failure that depends on an assumption becomes a warning, except as `reviewsWindow`
 * describes.
 */
export function judgeLevel(rule: Rule, context: RuleContext): Judged['level'] | undefined {
  const level = applyRule(rule, context)?.level;
  return level === 'failure' && !isUnderReview(rule, context) && restsOnAssumptions(rule, context) ? 'warning' : level;
}

/** Runs a rule. A failure that rests on an assumption names it, and asks for the input. */
export function judgeRule(rule: Rule, context: RuleContext): Judged | undefined {
  const finding = applyRule(rule, context);
  if (finding?.level !== 'failure' || !restsOnAssumptions(rule, context)) return finding;
  const all = listAssumptions(context);
  const necessary = all.filter((assumption) => !fails(rule, neutralize(context, [assumption])));
  const keepOnly = (kept: Assumption): RuleContext =>
    neutralize(
      context,
      all.filter((other) => other !== kept),
    );
  // If no single removal clears the failure, name each assumption that causes the failure by itself.
  const sufficient = all.filter((assumption) => fails(rule, keepOnly(assumption)));
  const deciding = [necessary, sufficient].find(({ length }) => length > 0) ?? all;
  const paths = deciding.map(({ input }) => input);
  const orFile = resourceSettings.some((input) => paths.includes(input) && !isGuessed(context.profile, input))
    ? ', or add the file that declares it'
    : '';
  const assumption = `This assumes ${deciding.map(({ words }) => words).join(' and ')}.`;
  return {
    ...finding,
    level: isUnderReview(rule, context) ? 'failure' : 'warning',
    message: `${finding.message} ${assumption}`,
    assumptions: [...(finding.assumptions ?? []), assumption],
    question: `If the assumption is wrong, set ${paths.join(' and ')}${orFile}.`,
    assumed: paths,
  };
}
