import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { derivedInputs } from '../../../src/model/evaluation/derived.ts';
import { inputAt } from '../../../src/model/inputs/index.ts';
import { type Profile, withValues } from '../../../src/model/inputs/profile.ts';
import { isExhaustive } from '../../effort.ts';
import { log, planOf, profileOf } from '../given.ts';

type Options = Readonly<Record<string, readonly string[]>>;

const anySource: Options = {
  'consumer.workTime': ['0 s', '0.1 s', '2 s', '45 s'],
  'consumer.slowTime': ['50 s', '10 min'],
  'consumer.slowShare': ['0%', '1%'],
  'consumer.batch': ['1', '10', '200'],
  'consumer.instances': ['1', '40'],
  'consumer.concurrency': ['1', '8'],
  'consumer.functionTimeout': ['30 s', '15 min'],
  'consumer.errorRate': ['0%', '0.1%', '100%'],
  'consumer.retryLimit': ['0', '3'],
  'consumer.retryScope': ['batch', 'item'],
  'effect.kind': ['relative', 'external-call', 'broker-write'],
  'inbox.idleTransactionTimeout': ['0 s', '10 s'],
  'inbox.claim.expiry': ['20 s', '5 min'],
  'inbox.claim.from': ['start', 'receive'],
  'producer.transactionTimeout': ['1 min'],
  'producer.openTransaction': ['10 s', '2 min'],
  'source.retention': ['1 h', '7 d'],
  'horizons.outage': ['1 s', '1 h'],
};

const onQueue: Options = {
  'source.lease': ['3 s', '30 s', '1 h'],
  'source.retryDelays': ['[0 s]', '[0 s, 1 min, 5 min]'],
  'source.deliveries': ['1', '4'],
  'consumer.prefetch': ['0', '10', '500'],
  'consumer.acknowledge': ['each', 'batch'],
  'consumer.acknowledgeInterval': ['5 s'],
  'consumer.batchWindow': ['20 s'],
  'consumer.timeLimit': ['1 min'],
  'consumer.leaseRenewal': ['10 min'],
  'consumer.shutdownTimeout': ['25 s'],
};

const onLog: Options = {
  'consumer.fetch': ['1', '500'],
  'consumer.pollInterval': ['30 s', '5 min'],
  'consumer.sessionTimeout': ['45 s'],
  'consumer.commitBy': ['each', 'fetch'],
  'consumer.poisonBatch': ['bounded', 'until-expiry'],
  'horizons.replay': ['2 s', '1 h'],
};

function drawProfiles(base: Readonly<Record<string, string>>, options: Options): readonly Profile[] {
  const values = Object.entries(options).map(([path, texts]) =>
    fc
      .constantFrom([], ...texts.map((text) => [[path, text] as const]))
      .chain((entry) => fc.constantFrom([], entry, entry)),
  );
  return fc
    .sample(fc.noBias(fc.tuple(...values)), { seed: 1, numRuns: 150 })
    .map((entries) => profileOf({ ...base, ...Object.fromEntries(entries.flat()) }));
}

const profiles = [
  ...drawProfiles({}, { ...anySource, ...onQueue }),
  ...drawProfiles(log, { ...anySource, ...onLog }),
  profileOf({ library: 'powertools' }),
];

/** Records the paths that a calculation looks up in a profile. */
function watch(profile: Profile) {
  const reads = new Set<string>();
  const inputs = new Map(profile.inputs);
  inputs.get = (path) => (reads.add(path), profile.inputs.get(path));
  inputs.has = (path) => (reads.add(path), profile.inputs.has(path));
  const listReads = (calculate: (profile: Profile) => number): ReadonlySet<string> => {
    reads.clear();
    calculate({ ...profile, inputs });
    return reads;
  };
  return { profile, listReads };
}

const watched = profiles.map(watch);

/** An ordinary run takes one profile in ten, and others for each input. */
const selectProfiles = (turn: number) => watched.filter((_, index) => isExhaustive || (index + turn) % 10 === 0);

// The presets in scenario.test.ts reach few of the branches for deadlines, retries and claims.
test.each([...derivedInputs].map(([id, input], turn) => [id, input, turn] as const))(
  '%s lists every quantity that changes it',
  (_, { from, value }, turn) => {
    const listed = new Set<string>(from);
    const missing = selectProfiles(turn).flatMap(({ profile, listReads }) =>
      [...listReads(value)]
        .filter((path) => !listed.has(path) && inputAt(path)?.kind === 'quantity')
        .filter((path) =>
          [0, 3, 1e4].some((other) => !Object.is(value(withValues(profile, { [path]: other })), value(profile))),
        ),
    );
    expect([...new Set(missing)]).toEqual([]);
  },
);

test.each([...derivedInputs].filter(([id]) => /^(?:(?:run|retry|error|claim|inbox\.claim)\.|lease\.held)/.test(id)))(
  '%s occurs in the random profiles and is never negative',
  (_, { value }) => {
    const known = profiles.map(value).filter((number) => !Number.isNaN(number));
    expect(known.length).toBeGreaterThan(0);
    expect(Math.min(...known)).toBeGreaterThanOrEqual(0);
  },
);

const read = (id: string, profile: Profile): number => derivedInputs.get(id)?.value(profile) ?? Number.NaN;

test('no more messages are in late runs than in the worst case', () => {
  const late = profiles.filter((profile) => read('run.lateShare', profile) > 0);
  expect(late.length).toBeGreaterThan(20);
  expect(late.filter((profile) => !(read('run.lateShare', profile) <= read('run.lateShareWorst', profile)))).toEqual(
    [],
  );
});

test.each([
  ['relative', 'postgres', 'postgres', true],
  ['relative', 'postgres', 'mysql', false],
  ['relative', 'postgres', 'redis', false],
  ['relative', 'redis', 'redis', true],
  ['external-call', undefined, 'postgres', false],
  ['external-call', undefined, undefined, false],
])('a %s effect in %s commits with a key in %s: %s', (kind, system, store, isAtomic) => {
  const profile = profileOf({
    'effect.kind': kind,
    ...(system !== undefined && { 'effect.system': system }),
    ...(store !== undefined && { 'inbox.store': store }),
  });
  expect(read('inbox.separateStore', profile)).toBe(isAtomic ? Number.NaN : 1);
  expect(read('claim.applies', profile)).toBe(isAtomic ? Number.NaN : 1);
});

test.each([
  ['none', 1],
  ['single', 1],
  ['session-lock', 1],
  ['skip-locked', 6],
])('of 6 relays with the claim %s, %d add capacity', (claim, active) => {
  const { figures } = planOf({ 'outbox.claim': claim, 'outbox.relays': '6', 'outbox.publishTime': '50 ms' });
  expect(figures.get('outbox.relayCapacity')?.value).toBeCloseTo(active * 20);
});
