import { afterAll, describe, expect, it } from 'vitest';

import { compareProtection } from '../../../src/gate/regressions.ts';
import { InputError, loadProfile } from '../../../src/index.ts';
import { toValues } from '../../../src/model/capacity/cure.ts';
import { assessProtection, designOf, nameChoice, type Plan, plan, unprinted } from '../../../src/model/index.ts';
import { hasTable } from '../../../src/model/designs/design.ts';
import { inputs } from '../../../src/model/inputs/index.ts';
import type { InputDeclaration } from '../../../src/model/inputs/input.ts';
import { applies } from '../../../src/model/inputs/profile.ts';
import { once } from '../../../src/model/evaluation/once.ts';
import { restate } from '../../../src/model/recommend/restate.ts';
import { findRisk } from '../../../src/model/rules/catalogue.ts';
import type { Given } from '../given.ts';
import { companions, exemptions } from './exemptions.ts';
import { healthy } from './healthy.ts';
import { rotateCases } from '../../sample-cases.ts';

export const planQuickly = (values: Given): Plan => plan(loadProfile({ values }), unprinted);

export const listProblems = ({ findings }: Plan) => findings.filter(({ level }) => level !== 'info');
const fails = ({ findings }: Plan) => findings.some(({ level }) => level === 'failure');
export const listRegressions = (before: Plan, after: Plan) =>
  compareProtection(assessProtection(before), assessProtection(after)).regressions.map(({ message }) => message);

/** From a tick to a failure. */
export const rateVerdict = (planned: Plan) =>
  Number(!planned.verdict.safe) + Number(listProblems(planned).length > 0) + Number(fails(planned));

const countTables = ({ selected }: Plan) => designOf(selected).tables.filter(({ role }) => role !== 'outbox').length;

const planWith = ({ profile }: Plan, changes: Parameters<typeof toValues>[0]) =>
  plan(restate(profile, toValues(changes)), unprinted);

/** An outbox turns lost events into duplicates. Where no design removes those, reconciliation can still find them. */
const tradesLossForDuplicates = ({ recommendation }: Plan, rule: string) =>
  rule === 'outbox.dual-write' && recommendation.guarantee === 'reconciled';

/** A fix can lead to another design, table or window. The gate then requires whoever builds them to state them. */
function listRegressionsOnceBuilt(before: Plan, after: Plan): string[] {
  const { regressions } = compareProtection(assessProtection(before), assessProtection(after));
  if (regressions.every(({ rule }) => rule !== 'baseline.not-deployed'))
    return regressions.map(({ message }) => message);
  const chosen = after.decisions
    .filter(({ kind }) => kind === 'chosen')
    .map(({ input, value }) => [input, value] as const);
  const design = designOf(after.selected);
  const built = {
    ...Object.fromEntries(chosen),
    ...(hasTable(design, 'call-results') && { 'practices.callResults': 'stored' }),
    design: nameChoice(design),
  };
  return listRegressions(before, plan(restate(after.profile, built), unprinted));
}

/** How a printed fix lets more messages be lost or repeated. A longer timeout counts with the window that the summary then adds. */
export const listHarmfulFixes = (planned: Plan) =>
  planned.findings
    .filter(({ rule }) => !tradesLossForDuplicates(planned, rule))
    .flatMap(({ rule, fix }) =>
      (fix?.options ?? []).flatMap((option) => {
        const fixed = planWith(planned, option);
        const [window] = fixed.findings.find((each) => each.rule === 'window.not-covered')?.fix?.options ?? [];
        return listRegressionsOnceBuilt(planned, window ? planWith(fixed, window) : fixed).map(
          (text) => `${rule} ${JSON.stringify(toValues(option))}: ${text}`,
        );
      }),
    );

/** Every value of every choice and boolean input. */
export const allValues = Object.entries<InputDeclaration>(inputs).flatMap(([path, input]) => {
  if (input.kind !== 'choice' && input.kind !== 'switch') return [];
  const unsafe = new Set([input.unsafe ?? []].flat().map(String));
  return (input.kind === 'choice' ? input.choices : ['true', 'false']).map((value) => ({
    path,
    value,
    name: `${path}=${value}`,
    isUnsafe: unsafe.has(value),
    isProtection: unsafe.size > 0 && !unsafe.has(value),
  }));
});

/** The loader rejects these where they name another design than `design` does, or a second write or a second call. */
const canContradict = /^(?:practices\.reliesOn|inbox\.retention\.kind|effect\.then)$/;

/** These describe another service: one with an outbox and its resends, with claims, or with a table that grows. */
const addsDuty = /^outbox\.|^practices\.(?:publishes|marker=claim|expiry=none|streamsGuarantee=removed)/;

/** The designs on which each input is tried. Its values stay together, because a test compares them. */
const listTrials = once(() => {
  const trials = Object.entries(healthy).flatMap(([key, service]) => {
    const { profile } = planQuickly(service);
    const paths = new Set(allValues.map(({ path }) => path).filter((path) => applies(profile, path)));
    return [...paths].map((path) => ({ key, path }));
  });
  const rotated = rotateCases(trials);
  const perFamily = rotateCases(trials, ({ key, path }) => [key, `${designOf({ key }).id} ${path}`]);
  return { rotated, perFamily };
});

/** Unless the run is exhaustive, an unsafe value is tried on one design of each family, and the others in rotation. */
function selectValues(key: string) {
  const { rotated, perFamily } = listTrials();
  return allValues.filter(({ path, isUnsafe }) =>
    [...rotated, ...(isUnsafe ? perFamily : [])].some((trial) => trial.key === key && trial.path === path),
  );
}

function tryValues(key: string, service: Given) {
  const base = planQuickly(service);
  const cells = selectValues(key).flatMap((each) => {
    const given = { ...service, ...companions[each.name], [each.path]: each.value };
    try {
      const planned = planQuickly(given);
      const added = listProblems(planned).filter(({ rule }) => listProblems(base).every((old) => old.rule !== rule));
      return [{ ...each, given, planned, added, regressions: listRegressions(base, planned) }];
    } catch (error) {
      if (error instanceof InputError && canContradict.test(each.path)) return [];
      throw error;
    }
  });
  return { base, cells };
}

/** Tests one half of the designs. Each half is a file, so that they run in parallel. */
export function testMatrix(half: 0 | 1): void {
  describe.each(Object.entries(healthy).filter((_, at) => at % 2 === half))('%s', (key, service) => {
    let matrix = once(() => tryValues(key, service));
    // The plans of all designs would take gigabytes.
    afterAll(() => {
      matrix = once(() => tryValues(key, service));
    });
    type Cell = ReturnType<typeof tryValues>['cells'][number];
    const list = (isWrong: (cell: Cell) => boolean) =>
      matrix()
        .cells.filter(isWrong)
        .map(({ name }) => name)
        .join(' ');
    const isExempt = (name: string) =>
      exemptions.some((each) => each.values.test(name) && each.covers(designOf({ key }), service));
    const isHarmful = service['effect.harm'] !== 'none';

    it('is healthy, and safe unless it leaves duplicates to others', () => {
      const { base } = matrix();
      expect([base.selected.key, listProblems(base), base.verdict.safe]).toEqual([
        key,
        [],
        !/^reconcile|^outboxAlone/.test(key),
      ]);
    });

    it('catches each unsafe value that is not exempt', () => {
      expect(
        list(
          ({ name, isUnsafe, added, regressions }) =>
            isUnsafe && !isExempt(name) && added.length + regressions.length === 0,
        ),
      ).toBe('');
    });

    it('raises no alarm for an exempt value', () => {
      expect(list(({ name, isUnsafe, added }) => isHarmful && isUnsafe && isExempt(name) && added.length > 0)).toBe('');
    });

    it('does not report a value as ignored if it causes a finding', () => {
      expect(list(({ path, isUnsafe, added, given }) => isUnsafe && added.length > 0 && isIgnored(given, path))).toBe(
        '',
      );
    });

    it('fails wherever it says "not safe" about stated values', () => {
      const isCalledUnsafe = ({ review, findings }: Plan) =>
        review?.verdict === 'unsafe' || findings.some(({ message }) => message.includes('not safe'));
      expect(
        list(({ planned }) => isCalledUnsafe(planned) && !fails(planned) && planned.findings[0]?.basis !== 'assumed'),
      ).toBe('');
    });

    it('treats each new finding about wrong data as a regression', () => {
      expect(
        list(
          ({ added, regressions }) => isHarmful && added.some(({ rule }) => findRisk(rule)) && regressions.length === 0,
        ),
      ).toBe('');
    });

    it('gains no table without a regression', () => {
      const statesPart = /^(?:design|practices\.callResults)/;
      expect(
        list(
          ({ name, planned, regressions }) =>
            key !== 'outboxAlone' &&
            !statesPart.test(name) &&
            countTables(planned) > countTables(matrix().base) &&
            regressions.length === 0,
        ),
      ).toBe('');
    });

    it('is no worse with a protection than without it, or with an unsafe value in its place', () => {
      const { base, cells } = matrix();
      // The test above requires the gate to report a new table, such as that of offsets in place of the sink's own.
      const isRegression = (planned: Plan) =>
        compareProtection(assessProtection(base), assessProtection(planned)).regressions.some(
          ({ rule }) => rule !== 'baseline.not-deployed' || countTables(planned) <= countTables(base),
        );
      const isWorse = ({ name, path, planned }: Cell) =>
        addsDuty.test(name)
          ? path.startsWith('outbox.') &&
            cells.some(
              (other) => other.path === path && other.isUnsafe && rateVerdict(planned) > rateVerdict(other.planned),
            )
          : rateVerdict(planned) > rateVerdict(base) || isRegression(planned);
      expect(list((cell) => cell.isProtection && isWorse(cell))).toBe('');
    });

    it('prints no fix that lets more messages be lost or repeated', () => {
      expect(
        matrix()
          .cells.flatMap(({ name, planned }) => listHarmfulFixes(planned).map((fault) => `${name}: ${fault}`))
          .join('\n'),
      ).toBe('');
    });
  });
}

const isIgnored = (given: Given, path: string) =>
  plan(loadProfile({ values: given }), { comparison: false }).unused.some(({ input }) => input === path);
