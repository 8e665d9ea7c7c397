import { expect, test } from 'vitest';
import { renderDdlFiles } from '../../../src/index.ts';
import { runInMemory } from '../../cli/program.ts';
import { byEffort } from '../../effort.ts';
import { canRun } from '../../model/inspect.ts';
import { tryPlan } from '../../model/soundness/properties.ts';
import { drawService } from '../../model/soundness/services.ts';
import { firstSeed } from '../../model/soundness/suite.ts';
import { writeFiles } from '../write-files.ts';
import { readHealthQuery, readPage, readRules } from './files.ts';

async function listRules(flags: string) {
  const { names, read } = await writeFiles(flags);
  return names.includes('alerts.yaml') ? readRules(read('alerts.yaml')) : [];
}

const queue = '--source sqs --database postgres --throughput 100/s';
const hourly = `${queue} --design time-partitioned-inbox --partition-interval 1h`;
const growth = 'CleanupStalled TableTooLarge ThroughputAbovePlan DataMissing';

const designs = [
  ['--preset payments-ledger', `ConsumerBehind DeadLetters ${growth}`],
  [`${queue} --design inbox-table`, growth],
  [`${queue} --design inbox-table --short`, growth],
  [`${queue} --design claim`, `ClaimStuck ${growth}`],
  ['--preset pubsub-to-payment-api --for postgres', growth],
  [
    '--preset sqs-to-postgres --design time-partitioned-inbox',
    'CleanupStalled PartitionMissing TableTooLarge ThroughputAbovePlan DataMissing',
  ],
  [
    '--preset outbox-to-broker --design stored-offsets --for mysql',
    `ConsumerBehind DeadLetters ${growth} OutboxEventOld ${growth}`,
  ],
  [
    '--source sqs --database postgres --throughput 100/day --design inbox-table',
    'CleanupStalled TableTooLarge DataMissing',
  ],
  ['--preset payments-ledger --design stored-offsets-only', 'DeadLetters DataMissing'],
  [
    `${queue} --effect update,call`,
    `CleanupStalled TableTooLarge ThroughputAbovePlan ConsumerOutboxBehind CallsParked ${growth}`,
  ],
  ['--preset analytics-read-model --for postgres', ''],
  ['--preset sqs-fifo-to-dynamodb', ''],
] as const;

test.each(designs)('%s gets the alerts that fit: %s', async (flags, alerts) => {
  expect((await listRules(flags)).map(({ alert }) => alert.replace('Dedup', '')).join(' ')).toBe(alerts);
});

test.each(designs.filter(([, alerts]) => alerts !== ''))(
  'the rules of %s read exactly the listed columns',
  async (flags) => {
    const { names, read } = await writeFiles(flags);
    const queries = names.filter((name) => name.endsWith('.queries.sql')).map((name) => readHealthQuery(read(name)));
    const used = new Set(read('alerts.yaml').match(/(?<=\bdedup_)\w+(?=\{)/g));
    expect(queries.flatMap(({ columns }) => columns).toSorted()).toEqual([...used].toSorted());
  },
);

test.each([
  // Half of an outage of 2 h, and 2,000 msg/s with 20% of headroom.
  ['--preset payments-ledger', 'DedupConsumerBehind', 3600],
  ['--preset payments-ledger', 'DedupThroughputAbovePlan', 2400],
  // The 2.78 GB after that outage, which test/model derives, and a tenth.
  ['--preset payments-ledger', 'DedupTableTooLarge', 3.06e9],
  ['--preset payments-ledger --set horizons.outage=none', 'DedupConsumerBehind', 900],
  ['--preset payments-ledger --set provision.shards=4 --set provision.headroom=50%', 'DedupThroughputAbovePlan', 750],
  // 8,640,000 rows of 100 B and half of the headroom, to three digits.
  [`${queue} --design inbox-table --window 1d --row-size 100B`, 'DedupTableTooLarge', 950e6],
  [`${queue} --design inbox-table --set workload.handlers=3`, 'DedupThroughputAbovePlan', 360],
  // The window and ten runs at the default interval of 1 min.
  [`${queue} --design inbox-table --window 1d`, 'DedupCleanupStalled', 87_000],
  [`${queue} --design inbox-table --window 1d --set horizons.outage=4h`, 'DedupCleanupStalled', 93_600],
  // Daily partitions also get ten runs. Hourly ones get 5% of the window for a backup, but at most 23 h.
  [`${queue} --design time-partitioned-inbox --window 7d`, 'DedupCleanupStalled', 604_800 + 600],
  [`${hourly} --window 7d`, 'DedupCleanupStalled', 604_800 + 30_240],
  [`${hourly} --window 30d`, 'DedupCleanupStalled', 2_592_000 + 82_800],
  ['--preset outbox-to-broker --set outbox.restartTime=5min', 'DedupOutboxEventOld', 600],
])('%s: %s fires above %d', async (flags, name, limit) => {
  const rule = (await listRules(flags)).find(({ alert }) => alert === name);
  expect(Number(/> (\S+)/.exec(rule?.expr ?? '')?.[1])).toBe(limit);
});

test('a connector gets no alert on the age of events, because it marks none', async () => {
  const rules = await listRules(
    '--source kafka --database postgres --throughput 100/s --set producer.system=debezium --set outbox.rowRetention=1d',
  );
  expect(rules.filter(({ labels }) => labels['table'] === 'outbox')).not.toEqual([]);
  expect(rules.map(({ alert }) => alert)).not.toContain('DedupOutboxEventOld');
});

test('the manual and the runbook each have a row for every alert, and for no other', async () => {
  const rules = [];
  for (const [flags] of designs) rules.push(...(await listRules(flags)));
  const names = [...new Set(rules.map(({ alert }) => alert))].toSorted();
  expect(names).toHaveLength(11);
  for (const page of ['monitoring.md', 'runbook.md'])
    expect(
      readPage(page)
        .match(/(?<=^\| `)Dedup\w+/gm)
        ?.toSorted(),
    ).toEqual(names);
});

test.each([
  ['--preset payments-ledger --cost aws-rds', ['lag over 1 h; mean rate over 2,400 msg/s.']],
  // 8,640,000 rows of 100 B, and an expiry of 2 min with a visibility timeout of 1 min.
  [
    '--source sqs --set inbox.store=postgres --set effect.kind=external-call --throughput 100/s --window 1d --row-size 100B --set inbox.claim.expiry=2min --set source.lease=1min --set source.retention=1d',
    ['open claims over 3 min; size over 950 MB; mean rate over 120 msg/s.'],
  ],
  ['--preset small-webhooks', ['size over 100 MB.']],
  ['--preset analytics-read-model', []],
  // 1,209,600 rows of 120 B, plus 10%.
  [
    '--source kafka --throughput 2/s --set max.poll.records=500 --set consumer.workTime=1s',
    ['size over 319 MB; mean rate over 2.4 msg/s.'],
  ],
])('the full report of %s watches %j', async (flags, lines) => {
  const { stdout } = await runInMemory(['plan', '--full', '--width', '100', ...flags.split(' ')]);
  expect(stdout.match(/(?<=• Alert on ).*/g) ?? []).toEqual(lines);
});

test('random services get finite thresholds, and a rule for every column', () => {
  const printed = Array.from({ length: byEffort(40, 300) }, (_, index) => firstSeed + index).flatMap((seed) => {
    const planned = tryPlan(drawService(seed).given);
    const files = planned && canRun(planned) ? renderDdlFiles(planned, seed % 2 ? 'mysql' : 'postgres') : [];
    const rules = files.find(({ name }) => name === 'alerts.yaml')?.text;
    return rules === undefined ? [] : { rules, queries: files.map(({ text }) => readHealthQuery(text)) };
  });
  expect(printed.length).toBeGreaterThan(20);
  for (const { rules, queries } of printed) {
    expect(rules + queries.map(({ sql }) => sql).join()).not.toMatch(
      /NaN|Infinity|undefined|unknown|> 0\n +for|\[\d*\./,
    );
    for (const column of queries.flatMap(({ columns }) => columns)) expect(rules).toContain(`dedup_${column}{`);
  }
});
