import type { Finding, Plan } from '../../model/index.ts';
import { levelMarks } from '../sections/findings.ts';
import { asksForDelay, describeProblem, findProblem } from '../sections/problem.ts';
import { templateText } from '../template.ts';
import type { Statement } from './parts.ts';

const firstSentence = (template: string): string => template.split(/(?<=\.) (?=[A-Z{])/)[0] ?? template;

function stateWorst(plan: Plan, { level }: Finding): Statement {
  const [cause = '', advice = '', result] = describeProblem(plan).map(({ text }) => text);
  const sentences = [cause, [{ strong: 'Fix: ' }, advice, result === undefined ? [] : [' ', result].flat()].flat()];
  return { kind: 'statement', topic: 'problem', mark: levelMarks[level], tone: level, sentences };
}

/** @param isFixed whether its fix has been given already */
function stateOther(plan: Plan, { level, message, advice }: Finding, isFixed: boolean): Statement {
  const text = [message, ...(isFixed ? [] : [advice])].map(firstSentence).join(' ');
  const topic = level === 'failure' ? level : 'warning';
  return { kind: 'statement', topic, mark: levelMarks[level], tone: level, sentences: [templateText(text, plan)] };
}

/** The worst problem with its fix and result, and then the other failures and warnings in brief. */
export function listProblems(plan: Plan): readonly Statement[] {
  const worst = findProblem(plan);
  const ranked = plan.findings.filter((finding) => finding.level !== 'info' && !asksForDelay(finding));
  return ranked.flatMap((finding, index) => {
    if (finding === worst) return stateWorst(plan, finding);
    const isFixed = ranked
      .slice(0, index)
      .some(({ advice, fix }) => advice === finding.advice || fix?.rules.includes(finding.rule) === true);
    return isFixed && finding.level === 'warning' ? [] : stateOther(plan, finding, isFixed);
  });
}
