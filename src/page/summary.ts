import { judgePlan } from '../gate/judge-plan.ts';
import { judgeBudgets, noBaseline } from '../gate/judge.ts';
import { restoreBudget } from '../gate/metric-limit.ts';
import { readFigures } from '../gate/metric-lookup.ts';
import { drawsOf } from '../model/explore.ts';
import type { Gate, Plan } from '../model/index.ts';
import { answerOf, type FullAnswer, sortParts } from '../report/answer/index.ts';
import { labelLine, type Statement } from '../report/answer/parts.ts';
import type { Text } from '../report/content.ts';
import { isBroken } from '../report/sections/budgets.ts';
import { levelMarks } from '../report/sections/findings.ts';
import { omitUndefined } from '../report/template.ts';
import type { Edits } from './edits.ts';
import type { EmbeddedData } from './embedded.ts';

export interface Summary {
  readonly answer: FullAnswer;
  /** The results of the budgets that the page can judge. */
  readonly gate: Gate;
}

/** Names the checks that only the command line can repeat. */
function stateUnchecked({ budgets = [], baseline }: EmbeddedData, { changes }: Edits): Statement | undefined {
  const unchecked = omitUndefined<Text>([
    ...budgets
      .filter(({ metricLimit }) => metricLimit === undefined)
      .map((each): Text => [
        'the budget ',
        { code: each.expression },
        isBroken(each) ? ', which the original inputs fail' : '',
      ]),
    changes.get('budgets') ? 'the budgets that you set here' : undefined,
    baseline &&
      `the comparison with the baseline${baseline.hasFindings ? ', which has findings for the original inputs' : ''}`,
  ]);
  if (unchecked.length === 0) return undefined;
  const list = unchecked.flatMap((each, index) => [index === 0 ? '' : '; ', each].flat());
  const sentence = [
    { strong: 'Not checked for these inputs: ' },
    ...list,
    '. Check the downloaded profile on the command line.',
  ];
  return { kind: 'statement', topic: 'problem', mark: levelMarks.warning, tone: 'warning', sentences: [sentence] };
}

/**
 * The summary of an edited plan, with its budgets.
 * @param isDraft leaves out what needs samples of the inputs that are ranges
 */
export function summarize(page: EmbeddedData, edits: Edits, plan: Plan, isDraft: boolean): Summary {
  const budgets = omitUndefined(page.budgets?.map(restoreBudget) ?? []);
  const awaitsRanges = isDraft && drawsOf(plan.profile).length > 0;
  const gate =
    awaitsRanges || budgets.length === 0
      ? judgeBudgets(budgets, readFigures(plan), noBaseline)
      : judgePlan(budgets, plan, noBaseline);
  const answer = answerOf(plan, gate);
  const placeholder = labelLine('ranges', awaitsRanges ? [{ strong: 'Calculating…' }] : []);
  const parts = sortParts(omitUndefined([...answer.parts, stateUnchecked(page, edits), placeholder]));
  return { answer: { ...answer, parts }, gate };
}
