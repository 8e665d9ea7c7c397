import type { RuleId } from '../../generated/ids.ts';
import { planAtRate } from '../../model/explore.ts';
import { type HeadlineFigure, plan as planProfile, type Plan, publishesOnly, readHeadline } from '../../model/index.ts';
import { lowerFirst, quantity, sentenceCase } from '../../model/inputs.ts';
import { printEstimate } from '../../units/index.ts';
import { joinSentences, plainText, type Text } from '../content.ts';
import { printHeadline } from '../headline.ts';
import { present, templateText } from '../template.ts';

/** These compare the throughput with what is measured today, so any other one fails them. */
const crossChecks: readonly string[] = [
  'inputs.disagree',
  'inputs.rows-disagree',
  'observed.unexplained',
] satisfies RuleId[];

/** The design, its size and what else changes at ten times the throughput. */
function describeTenfold(today: Plan, rate: number): Text {
  const grown = planAtRate(today, 10 * rate);
  const { design, window, size, cost } = readHeadline(grown);
  const print = (figure: HeadlineFigure): string => plainText(printHeadline(figure));
  const isSame = grown.recommendation.key === today.recommendation.key;
  const steps = grown.decisions.filter(
    ({ input, value }) =>
      (input === 'inbox.messagesPerTransaction' || input === 'provision.shards') &&
      value !== today.profile.inputs.get(input)?.value,
  );
  const problem = grown.findings.find(
    ({ rule, level, concerns = grown.selected }) =>
      level !== 'info' &&
      !crossChecks.includes(rule) &&
      concerns.key === grown.selected.key &&
      !today.findings.some((each) => each.rule === rule && each.level === level),
  );
  const consumers = publishesOnly(today.profile) ? '' : ', with consumers to match';
  const subject = grown.assessment.key === grown.recommendation.key ? 'It' : `Your design (${design})`;
  const amounts = [
    size && print(size),
    window && !window.grows ? ` for a window of ${print(window)}` : '',
    cost?.value ? `, and costs ${print(cost)} per month` : '',
  ];
  return joinSentences(
    present([
      `At ten times the throughput (${printEstimate(10 * rate, 'msg/s')})${consumers}, the recommendation is ${isSame ? 'the same' : grown.recommendation.name}.`,
      size && `${subject} then takes ${amounts.join('')}.`,
      ...steps.map(({ text }) => templateText(`You would have to ${lowerFirst(text)}`, grown)),
      problem && [`That adds a ${problem.level}: `, templateText(problem.message, grown)].flat(),
    ]),
  );
}

/** The loads at which the answer changes. */
export function listThresholds({ profile }: Plan): readonly Text[] {
  const rate = quantity(profile, 'workload.throughput');
  if (!rate) return [];
  // The plan of a summary has no thresholds, and neither has a plan with fixes.
  const plan = planProfile(profile, { unused: false, trials: false });
  const points = plan.recommendation.flipPoints
    .filter(({ input }) => input === 'workload.throughput')
    .toSorted((one, other) => one.value - other.value)
    .map(({ side, value, text }) =>
      templateText(`${sentenceCase(side)} ${printEstimate(value, 'msg/s')}, ${lowerFirst(text)}`, plan),
    );
  return [...points, describeTenfold(plan, rate)];
}
