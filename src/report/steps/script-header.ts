import { adaptPlan, explainUpgrade } from '../../ddl/adapt.ts';
import type { DdlOptions, Preface, Side } from '../../ddl/schema.ts';
import type { DdlTarget } from '../../ddl/targets.ts';
import { designOf, listOpenLimits, type Plan } from '../../model/index.ts';
import { findOwningLibrary, sentenceCase } from '../../model/inputs.ts';
import { plainText } from '../content.ts';
import { listDesignProblems, requirePossible } from '../plan/design-problems.ts';
import { fillRounded } from '../template.ts';
import { listSteps } from './index.ts';
import { groupSteps, stepsTitle } from './step.ts';

interface Script {
  /** Absent if one script serves both sides. */
  readonly side: Side | undefined;
  /** An upgrade can keep the installed window, which the plan does not know. */
  readonly isUpgrade: boolean;
}

/** The paragraphs that open a script of `ddl`: the steps, and then the conditions that no step covers. */
function describeSteps(plan: Plan, { side, isUpgrade }: Script): readonly string[] {
  const steps = groupSteps(listSteps(plan, designOf(plan.selected)))
    .filter(({ owner }) => side === undefined || (owner === 'producer') === (side === 'producer'))
    .filter(({ owner }) => !isUpgrade || owner !== 'cleanup')
    .map(({ owner, text }) => `${sentenceCase(owner)}: ${plainText(text)}`);
  const conditions = (side === 'producer' ? [] : listOpenLimits(plan, plan.selected.key))
    .filter(({ kind, action, minor }) => kind === 'condition' && (!action || minor))
    .map(({ limit }) => fillRounded(`Required: ${limit}.`, plan));
  return [...(steps.length === 0 ? [] : [`${stepsTitle}:`]), ...steps, ...conditions];
}

/**
 * Returns the plan adapted to the target store, and the problems and steps at the top of the script. For a short script
 * (`options.short`), the problems are reduced to the first rule id and a count of the rest.
 */
export function prepareScript(
  plan: Plan,
  target: DdlTarget | undefined,
  options: DdlOptions,
): { printed: Plan; preface: Preface } {
  requirePossible(plan, 'design');
  const { printed, judged, instructed = printed } = adaptPlan(plan, target, options);
  const problems = [...listDesignProblems(judged), ...explainUpgrade(printed, options)];
  const [first] = problems;
  const others = problems.length > 1 ? ` and ${problems.length - 1} more` : '';
  const preface: Preface = {
    problems:
      options.short && first ? [`${first.slice(0, first.indexOf(':'))}${others}: see dedup-planner plan.`] : problems,
    describeSteps: (side) =>
      describeSteps(instructed, { side, isUpgrade: options.upgrade === true && !findOwningLibrary(plan.profile) }),
  };
  return { printed, preface };
}
