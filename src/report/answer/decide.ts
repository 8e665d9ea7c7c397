// Writes the "Decide" line of a summary: a question about a fact that the planner does not know. A question has the
// input `values` of a suggested answer, and an `outcome`: the design that would be advised with those values.
import {
  type ComparedDesign,
  findResendWindow,
  hasTable,
  type LoadMeasure,
  needsLess,
  type OpenFact,
  type Question,
  usesWindow,
  findLaterCall,
} from '../../model/index.ts';
import { namePartition, sentenceCase } from '../../model/inputs.ts';
import { printArgument } from '../../profile/input-names.ts';
import { printEstimate } from '../../units/index.ts';
import { plainText } from '../content.ts';
import { printExpense } from '../headline.ts';
import { countLines, form } from './form.ts';
import { writeFlag } from './input-hints.ts';
import type { LabelledLine } from './parts.ts';
import { boundsMerge } from './sizes.ts';
import { nameInProse } from './why.ts';

/** A question with the design to build now (`advised`) and the metric by which designs are compared (`load`). */
interface Asked extends Question {
  readonly advised: ComparedDesign;
  readonly load: LoadMeasure;
}

const printTime = (seconds: unknown): string => printEstimate(Number(seconds), 's');

const printFigure = (row: ComparedDesign, measure: LoadMeasure | 'size'): string =>
  plainText(printExpense(row, measure));

/** The size, load or price of the outcome, as the end of a sentence, such as "needs 1,400 IOPS". */
function describeExpense({ outcome, advised, load }: Asked): string {
  if (!needsLess(outcome, advised, load) || (load === 'writes' && needsLess(outcome, advised, 'size')))
    return `takes ${printFigure(outcome, 'size')}`;
  if (load === 'writes') return `writes ${printFigure(outcome, load)}`;
  if (load === 'iops') return `needs ${printFigure(outcome, load)} IOPS`;
  return `${load === 'bill' ? 'lowers the bill to' : 'costs'} ${printFigure(outcome, load)} per month`;
}

/** What must hold for the outcome, but not for the advised design, as questions. */
function listPremises({ outcome, advised, values }: Asked): readonly string[] {
  const { resends, replays } = outcome.reach;
  const isOrdered = hasTable(outcome.design, 'offsets') && !hasTable(advised.design, 'offsets');
  const isShorter = replays < advised.reach.replays && ('horizons.replay' in values || replays < advised.reach.resends);
  return [
    'producer.stableEventTime' in values && "does a resend keep the event's time",
    isOrdered && `is each ${namePartition(outcome.plan.profile)} processed in order`,
    isShorter
      ? `do duplicates come within ${printTime(replays)}`
      : resends < advised.reach.resends && `do resends come within ${printTime(resends)}`,
  ].filter((premise) => premise !== false);
}

function askAboutRow(asked: Asked): string {
  const premises = listPremises(asked);
  const question = premises.length === 0 ? 'Can you change the design' : sentenceCase(premises.join(', and '));
  const { outcome } = asked;
  const gain = outcome.design.tables.length === 0 ? 'needs no table' : describeExpense(asked);
  return `${question}? Then ${nameInProse(outcome)} ${gain}`;
}

/** What follows from the suggested `delay`: another recommended design, or else a new window, bill or size. */
function describeOutcome({ outcome, advised }: Asked, delay: unknown): string {
  const window = `a window of ${printTime(outcome.reach.resends)}`;
  const merged = boundsMerge(outcome.plan, outcome.design)
    ? outcome.plan.figures.get('warehouse.mergeBytes')
    : undefined;
  if (merged !== undefined) return `${window} is enough, and each MERGE reads ${printEstimate(merged.value, 'B')}`;
  if (outcome.name !== advised.name) return `${nameInProse(outcome)} is recommended`;
  return needsLess(outcome, advised, 'bill')
    ? `the bill falls to ${printFigure(outcome, 'bill')}`
    : `${delay === outcome.reach.resends ? 'this design' : window} takes ${printFigure(outcome, 'size')}`;
}

const askAboutDelay = (question: string, input: string, asked: Asked): string =>
  `${question} For ${printTime(asked.values[input])}, ${describeOutcome(asked, asked.values[input])}`;

function askAboutResends(asked: Asked): string {
  const { design, reach, plan } = asked.advised;
  const origin =
    findResendWindow(plan.profile) === undefined ? 'is a guess, so state yours' : 'follows from your window';
  // For an inbox, the summary already says that the window is a guess, so that is not repeated here.
  const guess = usesWindow(design) ? '' : ` ${printTime(reach.resends)} ${origin}.`;
  return askAboutDelay(`How late can a resend come?${guess}`, 'producer.upstreamHorizon', asked);
}

/** For each unknown fact, writes the question and what follows from the answer. The caller appends the flags. */
const questions: Readonly<Record<OpenFact, (asked: Asked) => string>> = {
  'provider-key': ({ values, advised }) => {
    const period = printTime(values['effect.idempotencyKeyWindow']);
    if (findLaterCall(advised.plan.profile))
      return `Does the provider accept an idempotency key, and for how long? If for ${period}, send one. A crash then cannot repeat a call`;
    return hasTable(advised.design, 'call-results')
      ? `How long does the provider retain a key? If for ${period}, a crash cannot repeat a call, and you need not reconcile`
      : `Does the provider accept an idempotency key, and for how long? If for ${period}, send one and store each result. A crash then cannot repeat a call`;
  },
  'unique-key': () => "Do your rows already have a unique key on the event's id? Then you need no dedup table",
  'cheaper-row': askAboutRow,
  'stable-event-time': askAboutRow,
  'resend-delay': askAboutResends,
  replay: (asked) => askAboutDelay('How far back can a replay go?', 'horizons.replay', asked),
  redrive: (asked) => askAboutDelay('How late can a failed message be redriven?', 'horizons.deadLetter', asked),
};

/** The open question, what follows from an answer, and the flags that give it. */
export function describeQuestion(question: Question, advised: ComparedDesign, load: LoadMeasure): LabelledLine {
  const { fact, outcome } = question;
  // `unique-key` is a synonym of this design name, and describes the outcome more clearly.
  const values = {
    ...question.values,
    ...('design' in question.values && outcome.design.hasUniqueRow && { design: 'unique-key' }),
  };
  const entries = Object.entries(values);
  const flags = entries.map(([input, value]) => writeFlag(input, value, advised.plan.profile));
  // Flags that do not fit on one line are broken between them.
  const pieces = countLines({ code: flags.join(' ') }) > 1 ? flags : [flags.join(' ')];
  const words = questions[fact]({ ...question, advised, load });
  return {
    kind: 'line',
    topic: 'decide',
    label: form.decide.label,
    sentences: [[`${words}:`, ...pieces.flatMap((code) => [' ', { code }])]],
    offer: {
      text: `${words}.`,
      values: Object.fromEntries(entries.map(([input, value]) => [input, printArgument(input, value)])),
    },
  };
}
