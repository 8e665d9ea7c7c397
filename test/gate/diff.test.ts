import { describe, expect, it } from 'vitest';
import { designKey, diffPlans } from '../../src/gate/index.ts';
import type { PlanDiff } from '../../src/model/results/diff.ts';
import { plan } from '../../src/model/plan/plan.ts';
import type { Profile } from '../../src/model/inputs/profile.ts';
import { profileWith, snapshotOf } from './profiles.ts';

const recommend = (profile: Profile): string => designKey(plan(profile).recommendation);

const diffOf = (base: Profile, head: Profile): PlanDiff => diffPlans(snapshotOf(base), snapshotOf(head), recommend);

describe('a diff of two plans', () => {
  it('is empty for identical profiles', () => {
    expect(diffOf(profileWith(), profileWith())).toMatchObject({
      inputs: [],
      figures: [],
      findings: { came: [], went: [] },
    });
  });

  it('lists the changed inputs, and ignores an equal value in another unit', () => {
    const { inputs } = diffOf(profileWith(), profileWith({ 'inbox.window': '168 h', 'workload.throughput': '4k/s' }));
    expect(inputs).toMatchObject([
      { path: 'workload.throughput', base: { value: 2000 }, head: { value: 4000 } },
      // The preset drains at three times the throughput.
      { path: 'consumer.drainRate', base: { value: 6000 }, head: { value: 12_000 }, isEdit: false },
    ]);
  });

  it('reports the absolute and relative change of a metric', () => {
    const { figures } = diffOf(profileWith(), profileWith({ 'inbox.window': '14 d' }));
    expect(figures.find(({ id }) => id === 'inbox.bytes')).toEqual({
      id: 'inbox.bytes',
      label: 'inbox size',
      unit: 'B',
      base: 145_152_000_000,
      head: 290_304_000_000,
      absolute: 145_152_000_000,
      relative: 1,
    });
    expect(figures.map(({ id }) => id)).not.toContain('duplicates.total');
  });

  it('reports a metric that only one plan has', () => {
    const { figures } = diffOf(profileWith(), profileWith({ 'horizons.deadLetter': '14 d' }));
    const came = figures.find(({ id }) => id === 'horizon.deadLetter');
    expect(came).toMatchObject({ head: 1_209_600 });
    expect(came).not.toHaveProperty('absolute');
  });

  it('lists new and resolved findings', () => {
    const short = profileWith({ 'inbox.window': '1 h', 'horizons.replay': '3 d' });
    const { findings } = diffOf(profileWith({ 'horizons.replay': '3 d' }), short);
    expect(findings.came.map(({ rule }) => rule)).toContain('window.not-covered');
    const back = diffOf(short, profileWith({ 'horizons.replay': '3 d' })).findings;
    expect(back.went.map(({ rule }) => rule)).toContain('window.not-covered');
  });
});

describe('the cause of a changed recommendation', () => {
  it('is the one input that changes it alone, among others that change nothing', () => {
    const head = profileWith({ 'source.kind': 'queue', 'workload.throughput': '4k/s', 'inbox.window': '2 d' });
    expect(diffOf(profileWith(), head).cause).toEqual({ kind: 'alone', inputs: ['source.kind'] });
  });

  it('is each of several inputs that change it alone', () => {
    const head = profileWith({ 'effect.kind': 'versioned', 'effect.harm': 'internal' });
    expect(diffOf(profileWith(), head).cause).toEqual({ kind: 'alone', inputs: ['effect.kind'] });
  });

  it('is the inputs without which it would not have changed, where none does it alone', () => {
    const long = { 'effect.idempotencyKeyWindow': '30 d', 'effect.kind': 'external-call' };
    const { cause } = diffOf(profileWith(), profileWith(long));
    expect(cause).toEqual({ kind: 'needed', inputs: expect.arrayContaining(Object.keys(long)) });
  });

  it('is a minimal set of inputs, if several sets are sufficient', () => {
    // Either of two pairs is enough, so that no single input is needed and none is enough.
    const said = (profile: Profile, path: string): boolean => profile.inputs.get(path)?.value === 2;
    const either = (profile: Profile): string => {
      const [a, b, c, d] = ['a', 'b', 'c', 'd'].map((path) => said(profile, path));
      return (a === true && b === true) || (c === true && d === true) ? 'other' : 'this';
    };
    const profile = (value: number): Profile => ({
      inputs: new Map(
        ['a', 'b', 'c', 'd'].map((path) => [path, { path, value, written: '', origin: { kind: 'program' } }]),
      ),
    });
    const side = (value: number, name: string) => ({
      name,
      profile: profile(value),
      figures: new Map(),
      findings: [],
      recommendation: { design: null, parts: [], name },
      selected: { design: null, parts: [], name },
    });
    expect(diffPlans(side(1, 'this'), side(2, 'other'), either).cause).toEqual({
      kind: 'together',
      inputs: ['c', 'd'],
    });
  });

  it('is the planner version, if this version recommends the same for both profiles', () => {
    const [base, head] = [snapshotOf(profileWith()), snapshotOf(profileWith())];
    const saved = {
      ...base,
      savedBy: '0.0.9',
      recommendation: { design: 'inbox-table', parts: [], name: 'keyed inbox' } as const,
    };
    expect(diffPlans(saved, head, recommend).cause).toEqual({ kind: 'tool', inputs: [] });
  });

  it('is also found when the source system changes', () => {
    const { cause } = diffOf(profileWith(), profileWith({}, 'payments-ledger-queue'));
    expect(cause).toEqual({ kind: 'alone', inputs: ['source.system', 'source.kind'] });
  });
});
