import type { RuleId } from '../../generated/ids.ts';
import { planAtRate } from '../../model/explore.ts';
import {
  designOf,
  findKeyTable,
  type FlipPoint,
  type HeadlineFigure,
  metricOf,
  type Plan,
  plan as planProfile,
  planToBuild,
  publishesOnly,
  readHeadline,
} from '../../model/index.ts';
import { lowerFirst, quantity, sentenceCase } from '../../model/inputs.ts';
import { printEstimate, printSignificant } from '../../units/index.ts';
import { joinSentences, plainText, type Text } from '../content.ts';
import { nameReviewed } from '../design-owner.ts';
import { printHeadline } from '../headline.ts';
import { labelInput } from '../html/input-words.ts';
import { inputText, omitUndefined, templateText } from '../template.ts';

/**
 * Rules that compare the throughput with today's measurements. They are ignored at ten times the throughput, where they
 * would always fail.
 */
const crossChecks: readonly string[] = [
  'inputs.disagree',
  'inputs.rows-disagree',
  'observed.unexplained',
] satisfies RuleId[];

/**
 * Gives the bytes per row at the higher throughput if they differ from today's by more than 1%. Bloat depends on the
 * size of a table, so ten times the rows need not take ten times the space.
 */
function describeRowSize(today: Plan, grown: Plan): string {
  const table = findKeyTable(designOf(grown.selected));
  const [before, after] = [today, grown].map(
    ({ figures }) => table && figures.get(metricOf(table, 'bytesPerRow'))?.value,
  );
  return before && after && Math.abs(after / before - 1) > 0.01 ? ` at ${printEstimate(after, 'B/row')}` : '';
}

/** The design, its size and what else changes at ten times the throughput. */
function describeTenfold(today: Plan, rate: number): Text {
  const grown = planAtRate(today, 10 * rate);
  const { design, window, size, bill } = readHeadline(grown);
  const print = (figure: HeadlineFigure): string => plainText(printHeadline(figure));
  const isSame = grown.recommendation.key === today.recommendation.key;
  const steps = grown.decisions.filter(
    ({ input, value }) =>
      (input === 'inbox.messagesPerTransaction' || input === 'provision.shards') &&
      value !== today.profile.inputs.get(input)?.value,
  );
  const built = planToBuild(grown).selected;
  const problem = grown.findings.find(
    ({ rule, level, concerns = built }) =>
      level !== 'info' &&
      !crossChecks.includes(rule) &&
      concerns.key === built.key &&
      !today.findings.some((each) => each.rule === rule && each.level === level),
  );
  const consumers = publishesOnly(today.profile) ? '' : ', with consumers to match';
  const subject =
    grown.selected.key === grown.recommendation.key ? 'It' : `${sentenceCase(nameReviewed(today))} (${design})`;
  const amounts = [
    size && print(size),
    describeRowSize(today, grown),
    window && !window.grows ? ` for a window of ${print(window)}` : '',
    bill?.value ? `, and the bill is ${print(bill)} a month` : '',
  ];
  return joinSentences(
    omitUndefined([
      `At ten times the throughput (${printEstimate(10 * rate, 'msg/s')})${consumers}, the recommendation is ${isSame ? 'the same' : grown.recommendation.name}.`,
      size && `${subject} then takes ${amounts.join('')}.`,
      ...steps.map(({ text }) => templateText(`You would have to ${lowerFirst(text)}`, grown)),
      problem && [`That adds a ${problem.level}: `, templateText(problem.message, grown)].flat(),
    ]),
  );
}

function describeFlip({ input, value, side, text }: FlipPoint, plan: Plan): Text {
  const condition =
    input === 'workload.throughput'
      ? `${sentenceCase(side)} a mean of ${printSignificant(value, 'msg/s', 2)}`
      : `If the ${lowerFirst(labelInput(input))} is ${side} ${inputText({ path: input, value }, printEstimate)}`;
  return templateText(`${condition}, ${lowerFirst(text)}`, plan);
}

/**
 * Describes each threshold in a sentence: every throughput threshold, and for other inputs only the thresholds that
 * change the design. Ends with the plan at ten times the throughput.
 */
export function listThresholds({ profile }: Plan): readonly Text[] {
  const rate = quantity(profile, 'workload.throughput');
  if (!rate) return [];
  // Plan again, because thresholds are not computed for a summary or for a plan with its fixes applied.
  const plan = planProfile(profile, { unused: false, trials: false });
  const { flipPoints } = plan.recommendation;
  const loads = flipPoints.filter(({ input }) => input === 'workload.throughput');
  const points = [
    ...flipPoints.filter((point) => !loads.includes(point) && point.changes.kind === 'design'),
    ...loads.toSorted((one, other) => one.value - other.value),
  ];
  return [...points.map((point) => describeFlip(point, plan)), describeTenfold(plan, rate)];
}
