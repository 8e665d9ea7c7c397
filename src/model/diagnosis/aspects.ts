// Supports the search for stated inputs that have no effect on a plan. That search plans again with other values of an
// input, and checks whether any metric or any of the aspects defined here changes.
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

/**
 * Computes a result that the profile's own metrics do not show, such as the recommended design or the finding of one
 * rule. Results are compared as JSON.
 */
export type Aspect = (context: RuleContext, evaluation: Evaluation) => unknown;

const describeDesigns: Aspect = (context) => {
  const { profile } = context;
  const { recommended, selected } = context.choice();
  // Leave out metrics that read no other value, such as the database server's limits. They only repeat an input, so
  // they would make it look used even if nothing is compared with it.
  const load = evaluateDesign(context, selected)
    .listFigures()
    .filter(({ reads }) => reads.length > 0);
  return [
    [recommended.key, selected.key, wantsShards(context, selected), limitsResends(context)],
    // Whether each candidate design with a table is ruled out. That decides which of them the summary compares.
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

/**
 * The causes and delays of duplicates that are unknown. An input that sets a rate to 0 or a delay to none may change no
 * metric, but it counts as used because it turns an unknown into a known.
 */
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

/** An aspect with the paths of the inputs that it read. */
export interface Reader {
  readonly aspect: Aspect;
  readonly reads: readonly string[];
  /**
   * The aspect iterated over all inputs, as when it copies the profile, so it can also depend on those not in `reads`.
   */
  readonly readsAll: boolean;
  readonly isRule: boolean;
}

/**
 * Runs every aspect once and records the inputs that it reads. As long as the metrics stay the same, only those inputs
 * can change its result.
 */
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
