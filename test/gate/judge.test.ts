import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Baseline, isPassingOutcome, judgeBudgets, noBaseline } from '../../src/gate/index.ts';
import type { BudgetVerdict } from '../../src/model/results/check.ts';
import { printExact } from '../../src/units/index.ts';
import { figures } from './figures.ts';
import { budgetsOf } from './reading.ts';
import { listKnownFigures } from '../../src/model/plan/known-figures.ts';
import { byEffort } from '../effort.ts';

function verdictOf(text: string, given = figures(), baseline: Baseline = noBaseline, limit?: string): BudgetVerdict {
  const budgets = budgetsOf(text, limit === undefined ? {} : { baseline: limit });
  const verdict = judgeBudgets(budgets, given, baseline).budgets.at(-1);
  if (verdict === undefined) throw new Error('no verdict');
  return verdict;
}

const before = (given: Readonly<Record<string, number>>): Baseline => ({ kind: 'plan', figures: figures(given) });

describe('a budget evaluated against a plan', () => {
  it.each([
    ['inbox.bytes <= 145.152 GB', 'met'],
    ['inbox.bytes < 145.152 GB', 'broken'],
    ['inbox.bytes <= 50 GB', 'broken'],
    ['50 GB >= inbox.bytes', 'broken'],
    ['inbox.bytes + position.bytes < 200 GB', 'met'],
    ['inbox.insertsPerSecond * 2 < 10k rows/s', 'met'],
    ['duplicates.shareOfUnique < 0.2%', 'met'],
    ['window.coverage >= 1.5', 'met'],
    ['window.coverage != 1.5', 'broken'],
    ['duplicates.total < traffic.perSecond', 'met'],
    ['duplicates.hop1 / duplicates.total > 50%', 'broken'],
    ['-inbox.deletesPerSecond == 0', 'met'],
    ['inbox.bytes - 5 GB > 140 GB', 'met'],
    ['(inbox.bytes - 5 GB) * 2 > 280 GB', 'met'],
  ])('%s is %s', (text, outcome) => {
    expect(verdictOf(text).outcome).toBe(outcome);
  });

  it('reports the value and the limit in the unit of the metric', () => {
    expect(verdictOf('duplicates.total <= 1 msg/s')).toMatchObject({
      outcome: 'broken',
      measured: { value: 186_400, unit: 'msg/day' },
      limit: { value: 86_400, unit: 'msg/day' },
      figures: ['duplicates.total'],
    });
  });

  it.each(['window.required <= 14 d', '14 d >= window.required', 'window.required >= 0', 'window.required != 3 d'])(
    '%s does not pass if the metric does not apply',
    (text) => {
      const gate = judgeBudgets(budgetsOf(text), figures(), noBaseline);
      expect(gate).toMatchObject({ worst: 'failure', budgets: [{ outcome: 'unknown' }] });
      expect(gate.budgets[0]?.reason).toContain('window.required does not apply');
    },
  );

  describe('on a metric that is only a lower bound', () => {
    const lacking: ReturnType<typeof figures> = new Map([
      ...figures(),
      ['duplicates.total', { value: 186_400, bound: 'at-least', without: ['duplicates.upstreamResend'] }],
      ['duplicates.shareOfUnique', { value: 0.001, bound: 'at-least', without: ['duplicates.upstreamResend'] }],
    ]);

    it.each([
      ['duplicates.total <= 100,000 msg/day', 'broken'],
      ['duplicates.total <= 200,000 msg/day', 'unknown'],
      ['200,000 msg/day > duplicates.total', 'unknown'],
      ['duplicates.total >= 100,000 msg/day', 'met'],
      ['duplicates.shareOfUnique < 0.2%', 'unknown'],
      ['duplicates.shareOfUnique <= 100%', 'met'],
      ['inbox.bytes <= 145.152 GB', 'met'],
      ['duplicates.hop1 / duplicates.total < 50%', 'met'],
      ['duplicates.hop1 / duplicates.total > 40%', 'unknown'],
    ])('%s is %s', (text, outcome) => {
      expect(verdictOf(text, lacking).outcome).toBe(outcome);
    });

    it('names the unknown cause of duplicates', () => {
      expect(verdictOf('duplicates.total <= 200,000 msg/day', lacking).reason).toBe(
        'cannot be decided: duplicates.total is only a lower bound while duplicates.upstreamResend is unknown',
      );
    });
  });

  it.each([8, 13])('is undecided if it fails only when all of %d upper bounds are 0', (count) => {
    const ids = [...listKnownFigures()]
      .flatMap(([id, { unit, isIntermediate }]) => (unit === 'B' && isIntermediate !== true ? [id] : []))
      .toSorted((one, other) => one.length - other.length)
      .slice(0, count);
    const bounds: ReturnType<typeof figures> = new Map(ids.map((id) => [id, { value: 1, bound: 'at-most' }]));
    expect(verdictOf(`${ids.join('+')} >= 1 B`, bounds).reason).toContain('cannot be decided');
  });

  it('does not pass if it divides by zero', () => {
    const verdict = verdictOf('inbox.insertsPerSecond / inbox.deletesPerSecond > 3');
    expect(verdict).toMatchObject({ outcome: 'unknown', reason: expect.stringContaining('divides by zero') });
  });

  it('on any public metric is met at exactly its limit, and broken just above it', () => {
    const known = [...listKnownFigures()].filter(([, { isIntermediate }]) => !isIntermediate);
    const figure = fc.constantFrom(...known.map(([id, { unit }]) => ({ id, unit })));
    const share = fc.double({ min: 1e-6, max: 0.9, noNaN: true });
    fc.assert(
      fc.property(figure, share, ({ id, unit }, part) => {
        const value = unit === 'share' ? part : part * 1e9;
        const limit = printExact(value, unit);
        expect(verdictOf(`${id} <= ${limit}`, figures({ [id]: value })).outcome, limit).toBe('met');
        expect(verdictOf(`${id} <= ${limit}`, figures({ [id]: value * 1.000_001 })).outcome, limit).toBe('broken');
        expect(verdictOf(`${limit} < ${id}`, figures({ [id]: value })).outcome, limit).toBe('broken');
      }),
      { numRuns: byEffort(50, 500) },
    );
  });

  it('reports the highest severity among the budgets that do not pass', () => {
    const warning = budgetsOf('inbox.bytes < 1 B', { level: 'warning' });
    const failure = budgetsOf('inbox.rows < 1');
    const met = budgetsOf('inbox.rows > 1');
    expect(judgeBudgets(met, figures(), noBaseline).worst).toBeUndefined();
    expect(judgeBudgets([...met, ...warning], figures(), noBaseline).worst).toBe('warning');
    expect(judgeBudgets([...warning, ...failure], figures(), noBaseline).worst).toBe('failure');
  });
});

describe('a budget against a baseline', () => {
  it.each([
    ['+10%', 110, 'met'],
    ['+10%', 111, 'broken'],
    ['+10%', 1, 'met'],
    ['-10%', 90, 'met'],
    ['-10%', 89, 'broken'],
    ['-10%', 900, 'met'],
    ['±10%', 89, 'broken'],
    ['+/-10%', 111, 'broken'],
    ['+5 B', 105, 'met'],
    ['+5 B', 106, 'broken'],
    ['+0%', 100, 'met'],
    ['+0%', 101, 'broken'],
    ['+150%', 250, 'met'],
  ])('of %s from 100 B to %d B is %s', (limit, now, outcome) => {
    const found = verdictOf('inbox.bytes', figures({ 'inbox.bytes': now }), before({ 'inbox.bytes': 100 }), limit);
    expect(found.outcome).toBe(outcome);
    expect(found.baseline).toEqual({ value: 100, unit: 'B' });
  });

  it('ignores a rounding error, but detects a relative change of 1e-11', () => {
    const outcome = (now: number): string =>
      verdictOf('inbox.bytes', figures({ 'inbox.bytes': now }), before({ 'inbox.bytes': 1e9 }), '+0%').outcome;
    expect(outcome(1e9 * (1 + 2 ** -50))).toBe('met');
    expect(outcome(1e9 * (1 + 1e-11))).toBe('broken');
  });

  it('on a fraction treats a percentage as a relative change, and a plain number as an absolute one', () => {
    const id = 'duplicates.shareOfUnique';
    const now = figures({ [id]: 0.0012 });
    expect(verdictOf(id, now, before({ [id]: 0.001 }), '+10%').outcome).toBe('broken');
    expect(verdictOf(id, now, before({ [id]: 0.001 }), '+0.001').outcome).toBe('met');
  });

  it('does not pass without a baseline, but passes for a newly added profile', () => {
    const missing: Baseline = { kind: 'missing', outcome: 'new', reason: 'main does not have it' };
    expect(verdictOf('inbox.bytes', figures(), noBaseline, '+10%').outcome).toBe('unknown');
    expect(verdictOf('inbox.bytes', figures(), missing, '+10%')).toMatchObject({
      outcome: 'new',
      reason: 'main does not have it',
    });
    expect(isPassingOutcome('new')).toBe(true);
    expect(isPassingOutcome('unknown')).toBe(false);
  });

  it('does not pass if the metric does not apply to the baseline', () => {
    const found = verdictOf('window.required', figures({ 'window.required': 1 }), before({}), '+10%');
    expect(found).toMatchObject({ outcome: 'unknown', reason: 'window.required does not apply to the baseline plan' });
  });

  it('of zero allows no growth under a percentage limit', () => {
    const id = 'duplicates.total';
    expect(verdictOf(id, figures({ [id]: 0 }), before({ [id]: 0 }), '+10%').outcome).toBe('met');
    expect(verdictOf(id, figures({ [id]: 1 }), before({ [id]: 0 }), '+10%').outcome).toBe('broken');
  });
});

describe('a change that is small in absolute terms but large as a percentage', () => {
  it.each([
    [1.9e9, 'met'],
    [2.1e9, 'broken'],
  ])('from 1 GB to %d B is %s with a floor of 1 GB', (bytes, outcome) => {
    const budgets = budgetsOf('inbox.bytes', { baseline: '+10%', floor: '1 GB' });
    const gate = judgeBudgets(budgets, figures({ 'inbox.bytes': bytes }), before({ 'inbox.bytes': 1e9 }));
    expect(gate.budgets).toMatchObject([{ outcome }]);
  });

  it.each([
    [0.019, 'met'],
    [0.021, 'broken'],
  ])('from a share of one cent to %d USD is %s', (cost, outcome) => {
    const [head, base] = [figures({ 'cost.usageMonthly': cost }), before({ 'cost.usageMonthly': 0.01 })];
    expect(verdictOf('cost.usageMonthly', head, base, '+10%').outcome).toBe(outcome);
  });

  describe.each(['cost', 'cost.monthly'])('of %s', (id) => {
    it.each([
      [0, 9.99, { baseline: '+10%' }, 'met'],
      [1, 11.01, { baseline: '+10%' }, 'broken'],
      [12, 2.01, { baseline: '±10%' }, 'met'],
      [200, 219, { baseline: '+10%' }, 'met'],
      [200, 221, { baseline: '+10%' }, 'broken'],
      [1, 4, { baseline: '+2 USD' }, 'broken'],
      [1, 4, { baseline: '+10%', floor: '2 USD' }, 'broken'],
    ])('from %d to %d USD under %o is %s', (was, is, limit, outcome) => {
      const gate = judgeBudgets(budgetsOf(id, limit), figures({ [id]: is }), before({ [id]: was }));
      expect(gate.budgets).toMatchObject([{ outcome }]);
    });
  });
});
