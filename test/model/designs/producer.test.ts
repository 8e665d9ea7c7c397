import { Chalk } from 'chalk';
import { describe, expect, test } from 'vitest';
import { renderDdl, renderDdlFiles } from '../../../src/ddl/index.ts';
import { selectedSheetFor } from '../../../src/model/explore/selected-sheet.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import type { Plan } from '../../../src/model/results/plan.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { renderMarkdown } from '../../../src/report/note/design-note.ts';
import { renderFullText } from '../../../src/report/plan/full-text.ts';
import { renderText } from '../../../src/report/plan/text.ts';
import { type Given, nothing } from '../given.ts';

function planOf(given: Given): Plan {
  const flags = Object.entries(given).map(([path, text]) => ({ flag: '--set', path, text }));
  return plan(loadProfile({ flags }, nothing));
}

const read = ({ figures }: Plan, id: string): number => figures.get(id)?.value ?? Number.NaN;
const style = { width: 80, color: new Chalk({ level: 0 }) };
const summarize = (planned: Plan): string => renderText(planned, style).replaceAll(/\s+/g, ' ');

const withOutbox: Given = {
  'workload.throughput': '2000/s',
  'source.system': 'kafka',
  'outbox.store': 'postgres',
  'outbox.payload': '500 B',
  'outbox.rowRetention': '1 d',
  'outbox.restartRate': '4/day',
};
const outbox: Given = { ...withOutbox, 'effect.kind': 'none' };
const consumer: Given = { 'effect.system': 'postgres', 'effect.kind': 'relative', design: 'inbox-table' };

describe('a producer alone', () => {
  const alone = planOf({ ...outbox, 'cost.service': 'aws' });

  test('has the outbox as its only design', () => {
    expect(alone.designs.map(({ name }) => name)).toEqual(['outbox']);
    expect(summarize(alone)).toContain('consumers must deduplicate by event id');
  });

  test('is suggested for an outbox without a consumer, whose plan keeps its metrics', () => {
    const planned = planOf(withOutbox);
    expect(planned.figures.has('inbox.bytes')).toBe(true);
    expect(summarize(planned)).toContain('To plan it alone, add --effect none');
  });

  test('publishes half a batch again after each crash, and has no other duplicates', () => {
    expect(read(alone, 'duplicates.total')).toBe((4 * 100) / 2);
    expect(alone.unknownCauses.map(({ hop }) => hop)).not.toContain('hop2');
  });

  test('has no consumer in its metrics, reports or SQL', () => {
    const ofConsumer = /^(?:inbox|window|position|narrowCheck|consumer|horizon|cleanup)\./;
    expect([...alone.figures.keys()].filter((id) => ofConsumer.test(id))).toEqual([]);
    for (const text of [
      renderFullText(alone, style),
      renderMarkdown(alone),
      renderDdl(alone),
      renderDdl(alone, 'steps'),
    ])
      expect(text).not.toMatch(
        /inbox table|stored offsets|rebalance|acknowledge the|auto\.offset\.reset|dedup window/i,
      );
    expect(renderDdlFiles(alone).map(({ name }) => name)).toEqual([
      'producer.schema.sql',
      'producer.queries.sql',
      'alerts.yaml',
    ]);
  });

  test('lists what was stated about a consumer as ignored', () => {
    const stated = planOf({ ...outbox, ...consumer, 'effect.kind': 'none', 'consumer.rebalanceRate': '9/day' });
    expect(stated.unused.map(({ input }) => input).toSorted()).toEqual(['consumer.rebalanceRate', 'design']);
    expect(read(stated, 'duplicates.total')).toBe(read(alone, 'duplicates.total'));
  });

  test('has its load in a sweep', () => {
    const flags = Object.entries(outbox).map(([path, text]) => ({ flag: '--set', path, text }));
    const { figures } = selectedSheetFor(loadProfile({ flags }, nothing));
    expect(figures.map(({ id }) => id)).toContain('provision.vcpus');
  });

  test('is checked against the stated database', () => {
    const rules = (vcpus: string): readonly string[] =>
      planOf({ ...outbox, 'provision.existing.vcpus': vcpus }).findings.map(({ rule }) => rule);
    // 2,000 transactions a second take 0.6 vCPUs on a fast CPU, so only the outbox overloads one.
    expect(rules('1')).toContain('store.overloaded');
    expect(rules('16')).not.toContain('store.overloaded');
  });
});

describe('an outbox that feeds a consumer', () => {
  const priced = { ...consumer, 'cost.service': 'aws' };
  const both = planOf({ ...outbox, ...priced });

  test("adds nothing to the load or the price of the consumer's database", () => {
    const without = planOf({ 'workload.throughput': '2000/s', 'source.system': 'kafka', ...priced });
    for (const id of ['provision.vcpus', 'provision.iops', 'provision.diskBytes', 'cost.total'])
      expect(read(both, id)).toBe(read(without, id));
  });

  test("has the load and price of the producer alone, whatever the consumer's database is", () => {
    const [alone] = planOf({ ...outbox, 'cost.service': 'aws' }).provisioning.designs;
    const sharded = planOf({ ...outbox, ...priced, 'provision.shards': '4', 'provision.existing.vcpus': '64' });
    expect(alone?.usageMonthly).toBeGreaterThan(0);
    expect(alone).toMatchObject({ ...both.provisioning.outbox });
    expect(sharded.provisioning.outbox).toEqual(both.provisioning.outbox);
    expect(summarize(both)).toMatch(/Producer's database: (?:about|under) \d+ vCPUs?, [\d,]+ IOPS .* per month/);
  });
});

describe.each(['postgres', 'mysql'])('the load of an outbox in %s', (store) => {
  const bare: Given = {
    'workload.throughput': '2000/s',
    'effect.kind': 'none',
    'outbox.store': store,
    'outbox.rowRetention': '1 d',
  };
  const small = planOf({ ...bare, 'outbox.payload': '100 B' });

  test.each(['outbox.payload', 'outbox.rowSize'])('logs and writes every byte of %s', (path) => {
    const wide = planOf({ ...bare, [path]: '30 kB' });
    // A stated size includes bloat, of which there is at most a quarter.
    const bytes = 2000 * 30_000 * 0.75;
    expect(read(wide, 'outbox.walPerSecond')).toBeGreaterThan(bytes);
    expect(read(wide, 'outbox.pageWritesPerSecond')).toBeGreaterThan(bytes / 16_384);
    expect(read(wide, 'provision.bandwidth')).toBeGreaterThan(read(small, 'provision.bandwidth'));
  });

  test('is far lower if rows are deleted on publishing, also with room for an outage', () => {
    const deleted = planOf({ ...bare, 'outbox.payload': '100 B', 'outbox.mark': 'delete', 'outbox.outage': '1 d' });
    expect(read(deleted, 'outbox.rows')).toBe(read(small, 'outbox.rows'));
    expect(read(deleted, 'provision.addedIops')).toBeLessThan(read(small, 'provision.addedIops') / 4);
  });
});

describe.each(['jetstream', 'sqs-fifo', 'service-bus'])('a reconciled effect behind %s', (source) => {
  const service: Given = {
    'workload.throughput': '50/s',
    'source.system': source,
    'effect.system': 'druid',
    'effect.kind': 'broker-write',
    'producer.brokerWindow': '2 min',
  };

  test.each<Given>([{}, { 'producer.retryRate': '0.1%' }, { 'producer.idempotent': 'true' }])(
    "keeps the broker's stated window with %o",
    (given) => {
      expect(planOf({ ...service, ...given }).recommendation.key).toBe('reconcileBrokerDedup');
    },
  );

  test('does not count on a window that resends outlast', () => {
    expect(planOf({ ...service, 'producer.upstreamHorizon': '1 h' }).recommendation.key).toBe('reconcile');
  });
});
