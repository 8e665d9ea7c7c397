// Writes the "Decide" line of a summary: a question about a fact that the planner does not know. A question has the
// input `values` of a suggested answer, and an `outcome`: the design that would be built with those values.
import {
  type ComparedDesign,
  findResendWindow,
  hasTable,
  type LoadMeasure,
  needsLess,
  type OpenFact,
  type PricedQuestion,
  usesWindow,
  findLaterCall,
} from '../../model/index.ts';
import { constants, joinWords, namePartition, sentenceCase } from '../../model/inputs.ts';
import { printArgument } from '../../profile/input-names.ts';
import { printEstimate } from '../../units/index.ts';
import { printMoney } from '../../units/money.ts';
import { plainText } from '../content.ts';
import { printExpense } from '../headline.ts';
import { boundsMerge } from '../steps/handler.ts';
import { form } from './form.ts';
import { writeFlag } from './input-hints.ts';
import type { LabelledLine } from './parts.ts';
import { nameAsAdvice, nameInProse } from './why.ts';

/** A question with the design to build now (`toBuild`) and the metric by which designs are compared (`load`). */
interface Asked extends PricedQuestion {
  readonly toBuild: ComparedDesign;
  readonly load: LoadMeasure;
}

const printTime = (seconds: unknown): string => printEstimate(Number(seconds), 's');

/** What an answer can raise or lower besides the bill, as a verb and the words after the figure. */
const expenses = { size: ['takes', ''], iops: ['needs', ' IOPS'], writes: ['writes', ''] } as const;

type Expense = keyof typeof expenses;

function describeExpense({ outcome, toBuild }: Asked, measure: Expense): string {
  const [verb, unit] = expenses[measure];
  const [then, now] = [outcome, toBuild].map((row) => plainText(printExpense(row, measure)));
  const isCompared = then !== now && toBuild.figures[measure] !== undefined;
  return `${verb} ${then}${unit}${isCompared ? ` instead of ${now}` : ''}`;
}

/** The whole price of the answer as the end of a sentence: what it lowers most, and everything that it raises. */
function describePrice(asked: Asked): string {
  const { outcome, toBuild, load, bills: [now = 0, then = 0] = [] } = asked;
  const measures: readonly Expense[] = load === 'bill' ? ['size'] : ['size', load];
  const lowered = measures.find((measure) => needsLess(outcome, toBuild, measure));
  const raised = measures
    .filter((measure) => needsLess(toBuild, outcome, measure))
    .map((each) => describeExpense(asked, each));
  const basis = toBuild.plan.cost === undefined ? ' at AWS list prices' : '';
  const bill = `costs ${printMoney(then)} a month instead of ${printMoney(now)}${basis}`;
  const gain = then < 0.9 * now ? bill : lowered && describeExpense(asked, lowered);
  const losses = [...raised, ...(now < 0.9 * then ? [bill] : [])];
  if (gain === undefined) return losses.length === 0 ? describeExpense(asked, 'size') : joinWords(losses);
  return losses.length === 0 ? gain : `${gain}, but ${joinWords(losses)}`;
}

/** What must hold for the outcome, but not for the design to build, as questions. */
function listPremises({ outcome, toBuild, values }: Asked): readonly string[] {
  const { resends, replays } = outcome.reach;
  const isOrdered = hasTable(outcome.design, 'offsets') && !hasTable(toBuild.design, 'offsets');
  const isShorter = replays < toBuild.reach.replays && ('horizons.replay' in values || replays < toBuild.reach.resends);
  return [
    'producer.stableEventTime' in values && `does a resend keep the event's time`,
    isOrdered && `is each ${namePartition(outcome.plan.profile)} processed in order`,
    isShorter
      ? `do duplicates come within ${printTime(replays)}`
      : resends < toBuild.reach.resends && `do resends come within ${printTime(resends)}`,
  ].filter((premise) => premise !== false);
}

function askAboutRow(asked: Asked): string {
  const premises = listPremises(asked);
  const question = premises.length === 0 ? 'Can you change the design' : sentenceCase(premises.join(', and '));
  const { outcome } = asked;
  const gain = outcome.design.tables.length === 0 ? 'needs no table' : describePrice(asked);
  return `${question}? Then ${nameInProse(outcome)} ${gain}`;
}

/** What follows from the suggested delay: the design that is then recommended, and its price. */
function describeOutcome(asked: Asked): string {
  const { outcome, toBuild } = asked;
  const merged = boundsMerge(outcome.plan, outcome.design)
    ? outcome.plan.figures.get('warehouse.mergeBytes')
    : undefined;
  if (merged !== undefined)
    return `a window of ${printTime(outcome.reach.resends)} is enough, and each MERGE reads ${printEstimate(merged.value, 'B')}`;
  const subject = outcome.name === toBuild.name ? 'this design' : `use ${nameInProse(outcome)}, which`;
  return `${subject} ${describePrice(asked)}`;
}

const askAboutDelay = (question: string, input: string, asked: Asked): string =>
  `${question} For ${printTime(asked.values[input])}, ${describeOutcome(asked)}`;

function askAboutResends(asked: Asked): string {
  const { toBuild, otherwise } = asked;
  const { design, reach, plan } = toBuild;
  const origin =
    findResendWindow(plan.profile) === undefined
      ? `${printTime(constants.assumedResendDelay.value)} is assumed`
      : `${printTime(reach.resends)} follows from your window`;
  const sentences = [
    `How late can a resend come?`,
    // For an inbox, the summary already says that the window is a guess, so that is not repeated here.
    ...(usesWindow(design) ? [] : [`${origin}.`]),
    ...(otherwise ? [`If it can take ${printTime(otherwise.seconds)}, use ${nameAsAdvice(otherwise.design)}.`] : []),
  ];
  return askAboutDelay(sentences.join(' '), 'producer.upstreamHorizon', asked);
}

/** For each unknown fact, writes the question and what follows from the answer. The caller appends the flags. */
const questions: Readonly<Record<OpenFact, (asked: Asked) => string>> = {
  'provider-key': (asked) => {
    const { values, toBuild, outcome } = asked;
    const period = printTime(values['effect.idempotencyKeyWindow']);
    if (hasTable(toBuild.design, 'call-results'))
      return `How long does the provider retain a key? For ${period}, a crash cannot repeat a call, and you need not reconcile`;
    const price = outcome.figures.size ? `, which ${describeExpense(asked, 'size')}` : '';
    const results = findLaterCall(toBuild.plan.profile) ? '' : `. You then store each result${price}`;
    return `Does the provider accept an idempotency key? If it keeps keys for ${period}, a crash cannot repeat a call that has one${results}`;
  },
  'unique-key': () => "Do your rows already have a unique key on the event's id? Then use that key, and no other table",
  'state-store': ({ values, outcome }) => {
    const size = outcome.figures.size && ` of ${plainText(printExpense(outcome, 'size'))}`;
    return `Can an event be published twice? If it comes again within ${printTime(values['producer.upstreamHorizon'])}, a state store${size ?? ''} catches it`;
  },
  'cheaper-row': askAboutRow,
  'stable-event-time': askAboutRow,
  'resend-delay': askAboutResends,
  replay: (asked) => askAboutDelay('How far back can a replay go?', 'horizons.replay', asked),
  redrive: (asked) => askAboutDelay('How late can a failed message be redriven?', 'horizons.deadLetter', asked),
};

/** The open question, what follows from an answer, and the flags that give it. */
export function describeQuestion(question: PricedQuestion, toBuild: ComparedDesign, load: LoadMeasure): LabelledLine {
  const { fact, outcome } = question;
  // `unique-key` is a synonym of this design name, and describes the outcome more clearly.
  const values = {
    ...question.values,
    ...('design' in question.values && outcome.design.hasUniqueRow && { design: 'unique-key' }),
  };
  const entries = Object.entries(values);
  const flags = entries.map(([input, value]) => writeFlag(input, value, toBuild.plan.profile));
  const words = questions[fact]({ ...question, toBuild, load });
  const topic = question.isUrgent ? 'decide-first' : 'decide';
  return {
    kind: 'line',
    topic,
    label: form[topic].label,
    sentences: [[`${words}: `, { code: flags.join(' ') }]],
    offer: {
      text: `${words}.`,
      values: Object.fromEntries(entries.map(([input, value]) => [input, printArgument(input, value)])),
    },
  };
}
