import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import * as library from '../../../src/index.ts';
import { memoizeContext } from '../../../src/model/designs/memoize-context.ts';
import { Variation } from '../../../src/model/evaluation/variation.ts';
import { Memo, memoize, memoizeBy, trackResult } from '../../../src/model/inputs/memoize.ts';
import { type Profile, quantity, withValues } from '../../../src/model/inputs/profile.ts';
import { watchInputs } from '../../../src/model/inputs/watched-inputs.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { renderJson } from '../../../src/report/plan/json.ts';
import { byEffort } from '../../effort.ts';
import { profileOf } from '../given.ts';
import { drawService, type Service } from '../soundness/services.ts';

const base = profileOf({});
const readRate = (profile: Profile) => quantity(profile, 'workload.throughput');

it('computes a result again only if an input that it read has changed', () => {
  const compute = vi.fn(readRate);
  const read = memoize(compute);
  expect([read(base), read(withValues(base, { 'inbox.window': 60 }))]).toEqual([100, 100]);
  expect(compute).toHaveBeenCalledTimes(1);
  expect(read(withValues(base, { 'workload.throughput': 7 }))).toBe(7);
});

it('gives what the plain function gives, after any sequence of changes', () => {
  const paths = ['workload.throughput', 'inbox.window', 'horizons.replay', 'consumer.workTime'] as const;
  const pick = (profile: Profile, at: number) => profile.inputs.get(paths[at] ?? paths[0])?.value;
  // What it reads depends on a value, on a field that the first profiles lack, and on a walk over all inputs.
  const combine = (profile: Profile, read: typeof pick) => [
    read(profile, read(profile, 0) === 1 ? 1 : 2),
    profile.name,
    read(profile, 3) === 2 && new Map(profile.inputs),
  ];
  const memoizedPick = memoizeBy(pick);
  const memoized = memoize((profile) => combine(profile, memoizedPick));
  const step = fc.record({
    from: fc.nat(),
    path: fc.constantFrom(...paths),
    value: fc.constantFrom(1, 2, undefined),
    name: fc.constantFrom('a', 'b', undefined),
  });
  fc.assert(
    fc.property(fc.array(step, { maxLength: 30, size: 'max' }), (steps) => {
      const profiles: Profile[] = [{ inputs: base.inputs }];
      for (const { from, path, value, name } of steps) {
        const { inputs } = withValues(profiles[from % profiles.length] ?? base, { [path]: value });
        const profile = { inputs, ...(name && { name }) };
        profiles.push(profile);
        expect(memoized(profile)).toEqual(combine(profile, pick));
      }
    }),
  );
});

it('notices a value that a variation changes in place', () => {
  const read = memoize(readRate);
  const variation = new Variation(base, ['workload.throughput']);
  for (const rate of [5, 6, 5]) {
    variation.set(0, rate);
    expect([read(variation.profile), read(variation.profile)]).toEqual([rate, rate]);
  }
});

it('keeps a result that reads a tracked value for as long as that value stays the same', () => {
  const isBusy = trackResult((profile) => (readRate(profile) ?? 0) > 50);
  const compute = vi.fn((profile: Profile) => isBusy(profile));
  const read = memoize(compute);
  const variation = new Variation(base, ['workload.throughput']);
  const inPlace = (rate: number) => (variation.set(0, rate), variation.profile);
  const copied = (rate: number) => withValues(base, { 'workload.throughput': rate });
  for (const at of [copied, inPlace]) {
    compute.mockClear();
    expect([60, 70, 7, 8, 90, 9].map((rate) => read(at(rate)))).toEqual([true, true, false, false, true, false]);
    expect(compute).toHaveBeenCalledTimes(4);
  }
});

it('lets a computation use another profile', () => {
  const read = memoize(readRate);
  const other = withValues(base, { 'workload.throughput': 7 });
  expect(memoize((profile) => [read(other), read(profile)])(base)).toEqual([7, 100]);
});

it('keeps nothing from a computation that throws', () => {
  const read = memoize((profile) => {
    if (readRate(profile) === 7) throw new Error('seven');
    return readRate(profile);
  });
  const other = withValues(base, { 'workload.throughput': 7 });
  for (let round = 0; round < 2; round++) {
    expect(() => read(other)).toThrow('seven');
    expect(read(base)).toBe(100);
  }
});

it('rejects a read of the profile after the computation has returned', () => {
  const readLater = memoize((profile) => () => readRate(profile))(base);
  expect(readLater).toThrow('has kept its profile');
  expect(memoize((profile) => () => profile.systems)({ ...base, systems: {} })).toThrow('has kept its profile');
});

it('the library plans a profile as it is now, even if it was changed in place', () => {
  const input = { path: 'workload.throughput', value: 100, written: '100/s', origin: { kind: 'program' } } as const;
  const mutable = { ...input, value: 100 };
  const inputs = new Map(base.inputs).set(input.path, mutable);
  const profile = { ...base, inputs };
  const readDaily = () => library.plan(profile).figures.get('traffic.perDay')?.value;
  expect(readDaily()).toBe(8_640_000);
  mutable.value = 200;
  expect(readDaily()).toBe(17_280_000);
  inputs.set(input.path, { ...input, value: 300 });
  expect(readDaily()).toBe(25_920_000);
});

it('shows every read to whoever watches the inputs', () => {
  const read = memoize(readRate);
  const onRead = vi.fn();
  const watched = watchInputs(base, onRead);
  for (const profile of [base, watched, watched]) read(profile);
  expect(onRead.mock.calls).toEqual([['workload.throughput'], ['workload.throughput']]);
});

it('computes a result of a context again if a metric that it read, or an assumption, has changed', () => {
  const read = memoizeContext(({ value, assumed }) => [value('inbox.bytes'), assumed.length]);
  const at = (bytes: number, assumed: readonly 'horizons.replay'[]) =>
    read({ profile: base, value: () => bytes, assumed });
  expect(at(1, [])).toBe(at(1, []));
  expect([at(2, []), at(2, ['horizons.replay'])]).toEqual([
    [2, 0],
    [2, 1],
  ]);
});

it('a plan is the same whatever was planned before it, or before its deferred parts were read', () => {
  const planService = ({ given }: Service) => plan(profileOf(given));
  const print = (planned: ReturnType<typeof plan>) => renderJson(planned, '');
  const services = [1, 2, 3, 4, 5, 6].map(drawService);
  const inTurn = services.map((service) => print(planService(service)));
  expect(services.toReversed().map(planService).toReversed().map(print)).toEqual(inTurn);
});

it.each(Array.from({ length: byEffort(2, 100) }, (_, at) => 11 + at))(
  'a plan is the same with the memo and without it: service %i',
  (seed) => {
    const print = () => renderJson(plan(profileOf(drawService(seed).given)), '');
    const memoized = print();
    const read = vi.spyOn(Memo.prototype, 'read').mockImplementation((profile, compute) => compute(profile));
    onTestFinished(() => read.mockRestore());
    expect(print()).toBe(memoized);
    expect(read).toHaveBeenCalled();
  },
);
