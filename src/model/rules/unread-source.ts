import { contextOf, evaluateProfile } from '../evaluation/evaluation.ts';
import { judgeHorizons, unprotectedBy } from '../evaluation/horizons.ts';
import { flag, withValues } from '../inputs/profile.ts';
import type { Finding } from '../results/finding.ts';
import type { Rule, RuleContext } from './rule.ts';
import { applyRule } from './scope.ts';

/** What the owner of a queue or topic configures, unlike the fixed limits of a broker. */
const resourceSettings = ['source.lease', 'source.retention', 'source.deliveries', 'source.partitions'] as const;

const manyPartitions = 10_000;

function failsWithout(rule: Rule, context: RuleContext, paths: readonly string[]): boolean {
  const kept = {
    ...context.profile,
    inputs: new Map([...context.profile.inputs].filter(([path]) => !paths.includes(path))),
  };
  // A log without partitions would have no offsets and no dedup table to find fault with.
  const profile = paths.includes('source.partitions')
    ? withValues(kept, { 'source.partitions': manyPartitions })
    : kept;
  const { read } = evaluateProfile(profile);
  const horizons = judgeHorizons(read, unprotectedBy(profile));
  return applyRule(rule, { ...context, ...contextOf(profile, read), horizons })?.level === 'failure';
}

/** Runs a rule. A failure becomes a warning if it rests on a default of a queue or topic that the files do not declare. */
export function judgeRule(rule: Rule, context: RuleContext): Finding | undefined {
  const finding = applyRule(rule, context);
  const { profile } = context;
  if (finding?.level !== 'failure' || flag(profile, 'practices.sourceRead') !== false) return finding;
  const assumed = resourceSettings.filter((path) =>
    ['system', 'default'].includes(profile.inputs.get(path)?.origin.kind ?? ''),
  );
  if (failsWithout(rule, context, assumed)) return finding;
  const deciding = assumed.filter((path) => !failsWithout(rule, context, [path]));
  const paths = (deciding.length > 0 ? deciding : assumed).join(' and ');
  return {
    ...finding,
    level: 'warning',
    message: `${finding.message} This assumes the default of ${paths}, because the queue or topic was not read.`,
    advice: `Set ${paths}, or add the file that declares it. ${finding.advice}`,
  };
}
