import { toValues } from '../capacity/cure.ts';
import { reconfigure } from '../recommend/decision.ts';
import type { Configuration } from '../recommend/sizing.ts';
import type { Correction } from '../results/cure.ts';
import type { Finding } from '../results/finding.ts';
import type { CorrectedPlan } from '../results/plan.ts';
import { restsOnAssumedResend } from '../rules/dedup-table.ts';
import { createRuleContext } from '../rules/rule.ts';
import { acceptFindings } from './acceptance.ts';
import { diagnose } from './diagnosis.ts';

/** One fix can expose the next problem: a longer window needs more disk. */
const mostFixes = 6;

/** Applies the fixes of the findings one at a time, the worst first. Undefined if no finding has a fix. */
export function correctPlan(stated: Configuration, ranked: readonly Finding[]): CorrectedPlan | undefined {
  const changes = new Map<string, Correction>();
  let [configuration, findings] = [stated, ranked];
  for (let step = 0; step < mostFixes; step++) {
    const next = findings.find((each) => each.fix !== undefined && !restsOnAssumedResend(each, stated.context.profile));
    const [option] = next?.fix?.options ?? [];
    if (option === undefined) break;
    for (const correction of option) changes.set(correction.input, correction);
    configuration = reconfigure(configuration.context.profile, toValues(option));
    const { context, evaluation, choice } = configuration;
    const all = diagnose(createRuleContext(context.profile, evaluation.read, () => choice));
    findings = acceptFindings(context.profile, all).findings;
  }
  if (changes.size === 0) return undefined;
  return {
    changes: [...changes.values()],
    failures: findings.filter(({ level }) => level === 'failure').map(({ rule }) => rule),
  };
}
