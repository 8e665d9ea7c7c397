// Finds cures: changes to the settings that cause duplicates. There are two causes: handler errors that are retried
// wastefully, and overruns. An overrun is a timeout (a `Deadline`) that is shorter than the work it must cover.
import type { RuleId } from '../../generated/ids.ts';
import { printCount, printEstimate } from '../../units/index.ts';
import { requeuesForever, retriesBatch, retriesUntilExpiry } from '../delivery/handler-errors.ts';
import type { DesignContext } from '../designs/design.ts';
import { causeFigures } from '../evaluation/causes.ts';
import { evaluateProfile, evaluateWith, type FigureReader } from '../evaluation/evaluation.ts';
import { readerOf } from '../evaluation/input-values.ts';
import { inputAt } from '../inputs/index.ts';
import { type Profile, quantity, type Values, withValues } from '../inputs/profile.ts';
import { sentenceCase } from '../inputs/template.ts';
import type { Correction, Cure } from '../results/cure.ts';
import { isExceeded } from './check.ts';
import { listWorkloadChecks } from './checks.ts';
import { correctRetries, proposeCorrections } from './corrections.ts';
import { type Deadline, listDeadlines, listOverruns } from './deadlines.ts';
import { findExtension } from '../inputs/setting-names.ts';

/** One alternative of a cure: input changes that must be made together. */
type Option = Cure['options'][number];

/** The values of an option, as `withValues` takes them. */
export const toValues = (option: Option): Values =>
  Object.fromEntries(
    option.map(({ input, value }) => [input, inputAt(input)?.kind === 'switch' ? value === 'true' : value]),
  );

/** A correction is offered only if the timeout is then at least this multiple of the time that it must cover. */
const leastMargin = 1.1;

function hasMargin(context: DesignContext, { rule, input }: Deadline): boolean {
  const read = readerOf(context);
  const same = listDeadlines(context.profile).filter(
    (each) => each.rule === rule && (each.input === input || each.span !== 'run.time'),
  );
  return same.every(({ span, limit }) => !(read(span) * leastMargin > read(limit)));
}

/**
 * The most corrections to chain. One can cause the next overrun: a longer function timeout needs a longer visibility
 * timeout.
 */
const mostSteps = 5;

/** Yields options that remove all overruns, at most one for each way to correct the first overrun. */
function* findOptions(context: DesignContext, steps = mostSteps): Generator<Option> {
  const [overrun] = listOverruns(context);
  if (overrun === undefined) yield [];
  if (overrun === undefined || steps === 0) return;
  for (const first of proposeCorrections(context, overrun)) {
    const next = evaluateWith(context.profile, toValues(first));
    const [rest] = hasMargin(next, overrun) ? findOptions(next, steps - 1) : [];
    if (rest !== undefined)
      yield [...first.filter(({ input }) => rest.every((later) => later.input !== input)), ...rest];
  }
}

const rewritesHandler = (option: Option): boolean =>
  option.some(({ input }) => input === 'consumer.workTime' || input === 'consumer.slowTime');

/** A timeout that is this many times longer delays the recovery from a crash too much to be an alternative. */
const mostGrowth = 10;

/**
 * Returns the best option and at most one alternative, which normally changes another setting moderately and no code.
 */
function chooseOptions(context: DesignContext): readonly Option[] {
  const [best, ...others] = findOptions(context);
  if (best === undefined) return [];
  // If the best option needs a special mode of the service, such as Lambda Managed Instances for a longer timeout, it
  // is as large a change as speeding up the handler, so offer both.
  const rewrite = others.find(rewritesHandler);
  if (rewrite && best.some(({ input, value }) => findExtension(context.profile, input, Number(value))))
    return [best, rewrite];
  const isModerate = ([first]: Option): boolean =>
    first !== undefined &&
    first.input !== best[0]?.input &&
    !(Number(first.value) > mostGrowth * readerOf(context)(first.input));
  const other = others.find((option) => isModerate(option) && !rewritesHandler(option));
  return other === undefined || best.length > 1 ? [best] : [best, other];
}

/** Duplicates per message above which the count is treated as unbounded. Usual delivery limits allow far fewer. */
const mostRepeats = 50;

/**
 * Counts the duplicates per day before and after an option: the mean, or the worst case if the mean is 0.
 * @param counts the ids of the mean and worst-case metrics of each cause to count. By default, every cause that the
 * option reduces is counted.
 */
export function countDuplicates(
  profile: Profile,
  option: Option,
  counts?: readonly Deadline['counts'][],
): Cure['duplicates'] {
  const before = evaluateProfile(profile).read;
  const after = evaluateProfile(withValues(profile, toValues(option))).read;
  const pairs = counts ?? causeFigures.filter((ids) => ids.some((id) => before(id) > (after(id) || 0)));
  const add = (read: FigureReader, caseIndex: 0 | 1): number =>
    [...new Set(pairs.map((ids) => ids[caseIndex]))].reduce((sum, id) => sum + (read(id ?? '') || 0), 0);
  const caseIndex = add(before, 0) > 0 ? 0 : 1;
  if (add(before, caseIndex) === 0) return undefined;
  const now = add(before, caseIndex);
  // Retries without a limit repeat as much as the handlers can run, so without their capacity there is no count.
  const isCounted = before('duplicates.ceiling') > 0 ? now < Infinity : now <= mostRepeats * before('traffic.perDay');
  return { case: caseIndex === 0 ? 'mean' : 'worst', ...(isCounted && { before: now }), after: add(after, caseIndex) };
}

export const describeOverrun = (context: DesignContext, { problem, consequence }: Deadline): string =>
  `${sentenceCase(problem(context))}. ${consequence(context)}`;

function cureOverruns(context: DesignContext): Cure | undefined {
  const overruns = listOverruns(context);
  const [main] = overruns;
  const options = main === undefined ? [] : chooseOptions(context);
  const [best] = options;
  if (main === undefined || best === undefined) return undefined;
  const corrected = evaluateWith(context.profile, toValues(best));
  // Redeliveries can be what overloads the consumers.
  const relieved = listWorkloadChecks(context.profile).filter(
    (check) => isExceeded(context, check) && !isExceeded(corrected, check),
  );
  const duplicates = countDuplicates(
    context.profile,
    best,
    overruns.map(({ counts }) => counts),
  );
  return {
    rules: [
      ...new Set([
        ...overruns.flatMap(({ rule, related = [] }) => [rule, ...related]),
        ...relieved.map(({ rule }) => rule),
      ]),
    ],
    cause: describeOverrun(context, main),
    options,
    ...(duplicates && { duplicates }),
  };
}

export function describeRetries({ profile, value }: DesignContext): string {
  if (value('error.repeatedWorst') === 0) {
    const failing = value('error.failuresPerDay');
    return `A failed message is retried without a limit. Its effect is rolled back, but ${failing === undefined ? 'such messages' : printEstimate(failing, 'msg/day')} keep coming back and crowd out new ones.`;
  }
  if (!retriesBatch(profile)) return 'A failed message is retried without a limit, and each retry repeats its effect.';
  const mean = value('error.repeated');
  // Avoid the unit `msg` here, because it would round the counts to whole numbers.
  const repeats =
    mean === undefined
      ? ''
      : `, and each retry repeats ${printCount(mean, 'message')} on average and ${printEstimate(value('error.repeatedWorst') ?? mean, '1')} at worst`;
  return `One failed message returns its whole batch${repeats}.`;
}

function cureErrors(context: DesignContext): Cure | undefined {
  const { profile } = context;
  const rate = quantity(profile, 'consumer.errorRate');
  const fails = rate === undefined ? retriesUntilExpiry(profile) : rate > 0;
  const option =
    fails && (context.value('error.repeatedWorst') !== 0 || requeuesForever(profile)) ? correctRetries(context) : [];
  if (option.length === 0) return undefined;
  const duplicates = countDuplicates(profile, option, [['duplicates.handlerError', 'duplicates.handlerErrorWorst']]);
  return {
    rules: [
      'consumer.errors-repeat-work',
      'consumer.poison-batch-repeats',
      'consumer.batch-comes-back-whole',
    ] satisfies RuleId[],
    cause: describeRetries(context),
    options: [option],
    ...(duplicates && { duplicates }),
  };
}

/** The settings that cause duplicates, each with its correction. Timeouts come first. */
export const listCures = (context: DesignContext): readonly Cure[] =>
  [cureOverruns(context), cureErrors(context)].filter((cure) => cure !== undefined);

export const describeOption = (option: readonly Correction[]): string =>
  [...new Set(option.map(({ text }) => text))].join(', and ');

/** The advice of a cure, as sentences. */
export const describeCure = ({ options }: Cure): string =>
  options
    .map((option, index) =>
      index === 0 ? `${sentenceCase(describeOption(option))}.` : `Or ${describeOption(option)}.`,
    )
    .join(' ');
