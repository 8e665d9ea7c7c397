import { runCheck } from '../capacity/check.ts';
import { listChecks } from '../capacity/checks.ts';
import { evaluateDesign } from '../cost/quote.ts';
import { listUnknownDelays } from '../delivery/unknown-delays.ts';
import { isCandidate } from '../designs/choices.ts';
import { listTables } from '../designs/design.ts';
import { allDesigns } from '../designs/index.ts';
import { limitsResends } from '../designs/warehouse.ts';
import { findUnknownCauses } from '../evaluation/causes.ts';
import { evaluateProfile, type Evaluation } from '../evaluation/evaluation.ts';
import { unprotectedBy } from '../evaluation/horizons.ts';
import type { Profile } from '../inputs/profile.ts';
import { watchInputs } from '../inputs/watched-inputs.ts';
import { failsAt } from '../recommend/criteria.ts';
import { wantsShards } from '../recommend/scale.ts';
import { rules } from '../rules/index.ts';
import { createRuleContext, type RuleContext } from '../rules/rule.ts';
import { applyRule } from '../rules/scope.ts';
import { placeTable } from '../tables/table.ts';
import { listRequirements } from '../verdict/requirements.ts';

/** A part of a plan other than its common metrics. The result is compared as JSON. */
export type Aspect = (context: RuleContext, evaluation: Evaluation) => unknown;

const describeDesigns: Aspect = (context) => {
  const { profile } = context;
  const { recommended, selected } = context.choice();
  // The limits of the machine repeat their inputs, whether or not anything is compared with them.
  const load = evaluateDesign(context, selected)
    .listFigures()
    .filter(({ reads }) => reads.length > 0);
  return [
    [recommended.key, selected.key, wantsShards(context, selected), limitsResends(context)],
    // What rules out another table decides which one the summary compares.
    allDesigns
      .filter((design) => recommended.tables.length > 0 && design.tables.length > 0 && isCandidate(context, design))
      .map((design) =>
        design.conditions(context).some((each) => failsAt('possible')(each) || failsAt('correct')(each)),
      ),
    [...new Set([recommended, selected])].map((design) =>
      listRequirements(context, design, []).flatMap(({ id, state, seconds, minor }) =>
        minor ? [] : [id, state, seconds],
      ),
    ),
    listTables(profile, selected).map((table) =>
      table.layOut(placeTable(profile, table)).columns.map(({ name, sqlType }) => [name, sqlType]),
    ),
    load.map(({ value }) => value),
    listChecks(profile, selected).map((check) => runCheck(context, check)),
  ];
};

/** A rate of 0 or a delay of none answers a question. */
const describeUnknowns: Aspect = ({ profile, value }, evaluation) => [
  findUnknownCauses(profile, evaluation).causes.map(({ figure }) => figure),
  listUnknownDelays(profile, value),
  unprotectedBy(profile),
];

/** The conditions of every candidate, which only the full report compares. */
export const describeConditions: Aspect = (context) =>
  allDesigns
    .filter((design) => isCandidate(context, design))
    .map((design) => design.conditions(context).map(({ holds }) => holds));

const ruleAspects: readonly Aspect[] = rules.map((rule) => (context) => {
  const finding = applyRule(rule, context);
  return finding?.level === 'info' && finding.concerns?.role === 'alternative' ? undefined : finding;
});

/** An aspect with the inputs that it read. One that copies the profile can depend on any other too. */
export interface Reader {
  readonly aspect: Aspect;
  readonly reads: readonly string[];
  readonly readsAll: boolean;
  readonly isRule: boolean;
}

/** Runs every aspect once. While the metrics stay the same, only an input that it read can change its result. */
export function listReaders(profile: Profile): readonly Reader[] {
  const paths = new Set<string | undefined>();
  const watched = watchInputs(profile, (path) => void paths.add(path));
  const evaluation = evaluateProfile(watched);
  const context = createRuleContext(watched, evaluation.read);
  const watch = (aspect: Aspect, isRule: boolean): Reader => {
    paths.clear();
    aspect(context, evaluation);
    return { aspect, reads: [...paths].filter((path) => path !== undefined), readsAll: paths.has(undefined), isRule };
  };
  // The designs run first, because the rules reuse their choice and load. They are listed last, because they are slow.
  const others = [describeDesigns, describeUnknowns].map((aspect) => watch(aspect, false));
  return [...ruleAspects.map((aspect) => watch(aspect, true)), ...others];
}
