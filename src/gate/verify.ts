import type { ReferenceCase, ReferenceRun } from '../documents/reference-case.ts';
import type { Verification, VerificationCheck } from '../documents/verify.ts';
import { plan, type Plan, unprinted } from '../model/index.ts';
import { loadProfile, type ProfileSources } from '../profile/index.ts';
import { version } from '../version.ts';

type Check = Omit<VerificationCheck, 'apart'>;

/** Even an exact expectation has to allow for floating-point error. */
const minimumTolerance = 1e-12;

/** Plans every run of every case and compares ids and values, never wording. */
export function verifyCases(references: readonly ReferenceCase[], sources: ProfileSources): Verification {
  const cases = references.map(({ id, source, url, about, runs, tolerance }) => {
    const checks = runs.flatMap((run) => {
      const apart = findDistinctInputs(run, runs);
      return checkPlan(planRun(run.given, sources), run, tolerance).map((check) => ({ ...check, apart }));
    });
    return { id, source, ...(url !== undefined && { url }), about, checks };
  });
  const held = cases.filter(({ checks }) => checks.every(({ holds }) => holds)).length;
  return { schema: 'dedup-planner/verify/v1', version, cases, held, failed: cases.length - held };
}

export function planRun(given: ReferenceRun['given'], sources: ProfileSources): Plan {
  const flags = Object.entries(given).map(([path, text]) => ({ flag: '--set', path, text }));
  return plan(loadProfile({ flags }, sources), unprinted);
}

export function checkPlan(planned: Plan, run: ReferenceRun, tolerance: number): Check[] {
  const { expect = {}, findings = {}, covers = {}, recommends } = run;
  return [
    ...Object.entries(expect).map(([figure, expected]) => {
      const got = planned.figures.get(figure)?.value;
      if (got === undefined) return { figure, expected, holds: false };
      const holds = Math.abs(got - expected) <= Math.abs(expected) * Math.max(tolerance, minimumTolerance);
      return { figure, expected, got, holds };
    }),
    ...Object.entries(findings).map(([id, level]) =>
      checkField(`finding ${id}`, level, planned.findings.find(({ rule }) => rule === id)?.level ?? 'absent'),
    ),
    ...Object.entries(covers).map(([id, covered]) =>
      checkField(
        `window covers ${id}`,
        String(covered),
        planned.horizons.find((horizon) => horizon.id === id)?.covered.toString(),
      ),
    ),
    ...(recommends === undefined
      ? []
      : [
          checkField('recommendation.design', recommends.design, planned.recommendation.design ?? undefined),
          checkField('recommendation.parts', joinSorted(recommends.parts), joinSorted(planned.recommendation.parts)),
        ]),
  ];
}

function checkField(field: string, expected: string, got: string | undefined): Check {
  return { field, expected, ...(got !== undefined && { got }), holds: got === expected };
}

const joinSorted = (ids: readonly string[]): string => ids.toSorted().join(', ');

const findDistinctInputs = ({ given }: ReferenceRun, runs: readonly ReferenceRun[]): VerificationCheck['apart'] =>
  Object.fromEntries(Object.entries(given).filter(([path, text]) => runs.some((other) => other.given[path] !== text)));
