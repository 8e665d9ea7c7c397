import { describe, expect, test } from 'vitest';
import { inputs } from '../../../src/model/inputs/index.ts';
import { listShortfalls } from '../../../src/model/capacity/feasibility.ts';
import { designOf } from '../../../src/model/index.ts';
import type { Given } from '../given.ts';
import { listLimits, listRemedies, tablesOf } from '../inspect.ts';
import { profileWith } from '../stores/inbox-of.ts';
import { cleanups, combine, planWith, workloadFor } from './combinations.ts';
import { modelledStores, stores } from '../../../src/model/stores/index.ts';
import { contextOf } from '../../../src/model/evaluation/evaluation.ts';
import { listStoredTables, sizeDemand } from '../../../src/model/capacity/demand.ts';
import { withValues } from '../../../src/model/inputs/profile.ts';
import { listStoreChecks, listWorkloadChecks } from '../../../src/model/capacity/checks.ts';
import { isExceeded } from '../../../src/model/capacity/check.ts';
import { listDesignsNamed } from '../../../src/model/designs/choices.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { sampleCases } from '../../sample-cases.ts';

const storeIds = stores.map(({ id }) => id);
const resources = { 'inbox.freeDisk': 'provision.dataBytes', 'inbox.memory': 'provision.memoryBytes' };

/** The inputs that limit a resource of which something is needed. An in-memory store needs no disk. */
const listNeeds = (store: string, read: (id: string) => number) =>
  Object.entries(resources)
    .map(([input, id]) => ({ input, need: read(id) }))
    .filter(({ input, need }) => need > 0 && !(store === 'redis' && input === 'inbox.freeDisk'));

test.each(sampleCases(combine(storeIds), 7))(
  '$design.key in $store with $cleanup is checked at what it provisions',
  ({ design, store, given }) => {
    const profile = profileWith(given);
    const context = contextOf(profile);
    const { read } = sizeDemand(context, design);
    expect(read('provision.dataBytes') > 0).toBe(listStoredTables(profile, design).length > 0);
    const isProducer = design.key === 'outboxAlone';
    const needs = isProducer
      ? [{ input: 'outbox.freeDisk', need: read(store === 'redis' ? 'provision.memoryBytes' : 'provision.dataBytes') }]
      : listNeeds(store, read);
    for (const { input, need } of needs) {
      const countExceeded = (value: number): number => {
        const limited = { ...context, profile: withValues(profile, { [input]: value }) };
        const checks = isProducer ? listWorkloadChecks(limited.profile) : listStoreChecks(limited.profile, design);
        return checks.filter((check) => isExceeded(limited, check)).length;
      };
      expect([countExceeded(need + 1), countExceeded(need - 1)], input).toEqual([0, 1]);
    }
  },
);

const named = inputs.design.choices.flatMap((name) =>
  listDesignsNamed(name)
    .slice(0, 1)
    .filter(({ tables, id }) => tables.length > 0 && id !== name)
    .flatMap((design) => storeIds.flatMap((store) => cleanups.map((cleanup) => ({ name, store, cleanup, design })))),
);

/** A profile that names a layout and another cleanup method is rejected. */
const isConsistent = ({ name, cleanup }: (typeof named)[number]): boolean =>
  !name.includes('inbox') || (name === 'time-partitioned-inbox') === (cleanup === 'drop-partitions');

test.each(sampleCases(named.filter(isConsistent), 7))(
  '--design $name in $store with $cleanup: finding, feasibility and remedy agree',
  ({ name, design, store, cleanup }) => {
    const stated = planWith({ ...workloadFor(design, store, cleanup), design: name });
    const { profile, figures, selected } = stated;
    expect(listLimits(stated)).toEqual([]);
    const replan = (values: Record<string, number>) =>
      plan(withValues(profile, values), { comparison: false, unused: false });
    for (const { input, need } of listNeeds(store, (id) => figures.get(id)?.value ?? 0)) {
      const [above, below] = [replan({ [input]: need + 1 }), replan({ [input]: need - 1 })];
      expect([above.selected.key, listLimits(above)]).toEqual([selected.key, []]);
      // Provider keys also work without the table, so that name falls back to them.
      const fallsBack = tablesOf(below).length === 0;
      const exceeded = listShortfalls(contextOf(below.profile), designOf(below.selected)).map(
        ({ check }) => check.rule,
      );
      const added = below.findings.filter(({ rule }) => !above.findings.some((other) => other.rule === rule));
      expect(exceeded).toHaveLength(fallsBack ? 0 : 1);
      expect(added.map(({ rule }) => rule)).toEqual(exceeded);
      expect(listLimits(below)).toEqual(added.filter(({ level }) => level === 'failure').map(({ rule }) => rule));
      const changes = listRemedies(below);
      expect(changes.some((change) => change.input === input)).toBe(listLimits(below).length > 0);
      for (const change of changes)
        expect(listLimits(replan({ [input]: need - 1, [change.input]: Number(change.value) }))).toEqual([]);
    }
  },
);

describe.each(stores)('two spellings of one design in $name', (store) => {
  const valuesOf = (given: Given) => {
    const { figures, selected } = planWith({
      'inbox.store': store.id,
      'inbox.window': '1 d',
      'horizons.replay': '3 d',
      ...given,
    });
    return { key: selected.key, ...Object.fromEntries([...figures].map(([id, { value }]) => [id, value])) };
  };
  const log = { 'source.kind': 'log', 'source.partitions': '6', 'producer.upstreamHorizon': '5 min' };
  const pairs: [Given, Given][] = [
    [{ design: 'inbox-table' }, { design: 'keyed-inbox', 'inbox.retention.kind': store.ttl ? 'ttl' : 'delete' }],
    [{ design: 'keyed-inbox' }, { 'practices.reliesOn': 'keyed-inbox' }],
    [
      { ...log, design: 'stored-offsets' },
      { ...log, 'practices.reliesOn': 'stored-position' },
    ],
    [{}, { 'inbox.store': store.id.toUpperCase() }],
  ];
  if (store.timePartitions)
    pairs.push([{ design: 'time-partitioned-inbox' }, { 'inbox.retention.kind': 'drop-partitions' }]);

  test.each(pairs)('%j and %j give the same metrics', (one, other) => {
    expect(valuesOf(one)).toEqual(valuesOf(other));
  });
});

describe.each(modelledStores)('$name', ({ id }) => {
  const sizeOf = (given: Given): number =>
    planWith({ 'inbox.store': id, design: 'inbox-table', ...given }).figures.get('provision.dataBytes')?.value ??
    Number.NaN;
  const key = '{name: message_id, type: uuid}, {name: created_at, type: timestamptz}';
  const primary = '{columns: message_id, kind: primary}';

  test.each<[string, Given, Given, Given]>([
    ['inbox.columns', {}, { 'inbox.columns': '[{type: text, length: 40}]' }, { 'inbox.indexes': '[{type: text}]' }],
    [
      'inbox.table',
      { 'inbox.table.columns': `[${key}]`, 'inbox.table.indexes': `[${primary}]` },
      { 'inbox.table.columns': `[${key}, {name: customer, type: text, length: 40}]` },
      { 'inbox.table.indexes': `[${primary}, {columns: customer}]` },
    ],
  ])('counts the columns and indexes of %s', (_, base, column, index) => {
    const rows = 1000 * 7 * 86_400;
    const [plain = 0, wider = 0, indexed = 0] = [base, { ...base, ...column }, { ...base, ...column, ...index }].map(
      sizeOf,
    );
    // RocksDB compresses, but no store needs less than three quarters of the 40 bytes.
    expect((wider - plain) / rows).toBeGreaterThan(30);
    expect((indexed - wider) / rows).toBeGreaterThan(30);
  });
});
