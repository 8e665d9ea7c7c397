// Reads from a plan what its reports compute when they need it.
import { makesInfeasible } from '../../src/model/capacity/check.ts';
import { listShortfalls } from '../../src/model/capacity/feasibility.ts';
import { contextOf, designOf, listTables, type Plan } from '../../src/model/index.ts';
import { plainText } from '../../src/report/content.ts';
import { listSteps } from '../../src/report/steps/index.ts';

export const firstFix = ({ findings }: Plan) => findings.find(({ fix }) => fix !== undefined)?.fix;

export const canRun = ({ review }: Plan) => review?.verdict !== 'impossible';

export const tablesOf = ({ profile, selected }: Plan) => listTables(profile, designOf(selected));

/** The steps of the recommended design. */
export const readInstructions = (plan: Plan) =>
  listSteps(plan, designOf(plan.recommendation))
    .map(({ text }) => plainText(text))
    .join(' ');

/** The conditions of the recommended design. */
export const conditionsOf = ({ designs }: Plan) => designs[0]?.conditions ?? [];

export const listRejections = ({ designs }: Plan) =>
  designs.flatMap(({ key, design, name, rejection }) => (rejection ? { key, design, name, ...rejection } : []));

function listExceeded({ profile, selected, verdict }: Plan) {
  const context = contextOf(profile);
  return listShortfalls(context, designOf(selected)).filter(
    ({ check }) =>
      makesInfeasible(context, check) &&
      verdict.requirements.some(
        ({ id, state, level }) => id === check.rule && state === 'broken' && level !== 'warning',
      ),
  );
}

/** The rules of the limits that the selected design exceeds. */
export const listLimits = (planned: Plan): string[] => listExceeded(planned).map(({ check }) => check.rule);

/** What the search proposes for each exceeded limit. */
export const listRemedies = (planned: Plan, kind: 'changes' | 'choices' = 'changes') =>
  listExceeded(planned).flatMap(({ check, findRemedies }) =>
    findRemedies()[kind].map((remedy) => ({ ...remedy, limit: check.rule })),
  );
