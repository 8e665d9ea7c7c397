import { describe, expect, it } from 'vitest';
import type { Plan } from '../../src/index.ts';
import { designOf, listSetup } from '../../src/model/index.ts';
import { findRisk } from '../../src/model/rules/catalogue.ts';
import { readStatedInputs } from '../../src/profile/load.ts';
import { noSources } from '../../src/profile/no-sources.ts';
import { findFamily, listSystems, type Role, type System } from '../../src/systems/index.ts';
import { libraries } from '../../src/systems/libraries.ts';
import { settingsKinds } from '../../src/systems/settings-registry.ts';
import { convertSettings } from '../../src/tools/settings/native/convert.ts';
import { runInMemory } from '../cli/program.ts';
import { isExhaustive } from '../effort.ts';
import { listProblems, planQuickly } from '../model/soundness/matrix.ts';
import { listServices, type Service } from './services.ts';
import { rotateCases, sampleCases } from '../sample-cases.ts';

const systems = listSystems();

/** The settings tables serve a whole family. These defaults are those of some of its members only. */
const owners: readonly (readonly [RegExp, RegExp])[] = [
  [/librdkafka/, /^librdkafka$/],
  [/kafkajs/, /^kafkajs$/],
  [/Kafka Streams/, /^kafka-streams$/],
  [/^enable.auto.commit Java/, /^kafka(?:-consumer)?$/],
  [/^(?:max.poll.records|partition.assignment.strategy|auto.commit.interval.ms) Java/, /^kafka(?:-consumer)?$/],
  [/^transaction.timeout.ms Java/, /^kafka(?:-transactions)?$/],
  [/^share\.|^group\.share/, /share-group/],
  [/Java client/, /^(?!librdkafka|kafka-share-group)/],
  [/^ack_deadline_seconds $/, /^pubsub$/],
  [/exactly-once delivery/, /^pubsub-exactly-once$/],
  [/Celery on Redis/, /^celery$/],
  [/^deduplication_scope/, /^sqs-fifo$/],
];

/** These belong to another mode or product, which stating them would select, or are described in words. */
const otherModes =
  /exactly_once_v2|Serverless Framework|topology operator|streams$|^ack_policy|^(?:simple|direct)\.prefetch|^max_ack_pending/;

const parts: Record<Role, readonly string[]> = {
  producer: ['producer', 'outbox', 'worker'],
  source: ['source', 'consumer', 'broker', 'link', 'function'],
  effect: ['store'],
};

function listSettings({ id }: System, role: Role) {
  return settingsKinds
    .filter(({ system, part }) => findFamily(system) === findFamily(id) && parts[role].includes(part))
    .filter(({ system }) => !/^kafka-(?:streams|connect)$/.test(system) || system === id)
    .flatMap(({ settings }) => settings)
    .flatMap(({ names: [path = ''], defaults = [] }) =>
      defaults
        .filter(({ means }) => means === undefined)
        .map(({ value, of = '' }) => ({ flag: '--set', path, text: value, name: `${path} ${of}` })),
    )
    .filter(
      ({ name }) => !otherModes.test(name) && (owners.find(([setting]) => setting.test(name))?.[1].test(id) ?? true),
    );
}

const readSettings = (system: System, role: Role, values: Service) =>
  listSettings(system, role).map((setting) =>
    Object.fromEntries(
      convertSettings([setting], readStatedInputs({ values }, noSources)).values.map(({ path, text }) => [path, text]),
    ),
  );

const listFilled = ({ profile }: Plan, id: string) =>
  [...profile.inputs.values()].flatMap(({ path, value, written, origin }) =>
    origin.kind === 'system' && origin.system === id && typeof value !== 'object' ? [{ [path]: written }] : [],
  );

/** The failures and risks of a plan with these values that the plan without them has neither as a finding nor under "Safe if". */
function listNewRisks(base: Plan, service: Service, values: Service) {
  const configured = new Set([
    ...base.selected.conditions.flatMap(({ setting, input }) => (setting === undefined ? [] : input)),
    // Most clients set a prefetch, so the broker's unlimited one is a step of the plan and not a finding.
    ...base.verdict.requirements.flatMap(({ id, inputs }) => (id === 'prefetch-is-limited' ? inputs : [])),
    ...listSetup(base.profile, designOf(base.selected)).flatMap(({ id, metBy }) => [
      metBy?.path,
      // Flink's own timeout exceeds the broker's maximum, which this requirement says.
      id.endsWith('.transaction-timeout') && 'producer.transactionTimeout',
    ]),
  ]);
  return listProblems(planQuickly({ ...service, ...values }))
    .filter(({ rule, level }) => level === 'failure' || findRisk(rule) !== undefined)
    .filter(
      ({ rule, inputs = [] }) =>
        !base.findings.some((each) => each.rule === rule) && !inputs.some((input) => configured.has(input)),
    )
    .map(({ rule }) => `${JSON.stringify({ ...service, ...values })}: ${rule}`);
}

/** The exception: these defaults belong to Lambda, broker dedup, transactions or quorum queues, and typing one says that the service uses that. */
const selectsFeature =
  /(?:consumer\.(?:functionTimeout|batch)|producer\.(?:brokerWindow|transactionTimeout)|rabbitmq source\.deliveries)$/;

/** A default is a risk only for a service that reaches it. */
const strains: readonly Service[] = [
  { 'horizons.outage': '9d' },
  { 'horizons.outage': '9d', 'source.retention': '14d', 'consumer.offsetReset': 'latest' },
  { 'horizons.outage': '9d', 'effect.system': 'kafka', 'producer.transactionTimeout': '1h' },
  { 'horizons.producerRetry': '3d', design: 'stored-offsets-only', 'producer.upstreamHorizon': 'none' },
  { 'workload.throughput': '1/day', 'consumer.workTime': '2h' },
  { 'consumer.errorRate': '1%', 'consumer.crashRate': '5/day' },
  { design: 'inbox-table', 'inbox.window': '20s' },
];

const services = rotateCases(
  systems.flatMap((system) =>
    system.roles.flatMap((role) =>
      listServices(system, role).map((service, variant) => ({ system, role, service, variant })),
    ),
  ),
  ({ system, role, variant }) => [`${system.id} ${role}`, `${role} ${variant}`],
);

describe.each(
  sampleCases(
    systems.flatMap((system) => system.roles.map((role) => ({ id: system.id, role, system }))),
    4,
  ),
)('$id as $role', ({ id, role, system }) => {
  it('reports no new risk when a default is stated explicitly', () => {
    const own = services.filter((each) => each.system === system && each.role === role);
    const found = own.flatMap(({ service }) => {
      const base = planQuickly(service);
      return [...listFilled(base, id), ...readSettings(system, role, service)].flatMap((values) =>
        listNewRisks(base, service, values),
      );
    });
    expect(own).not.toEqual([]);
    expect(found.join('\n')).toBe('');
  });

  it.each(role === 'source' ? strains : strains.slice(0, 1))(
    'reports no new risk when its defaults are stated under the extreme inputs %j',
    (strain) => {
      const service = { ...listServices(system, role)[0], ...strain };
      const base = planQuickly(service);
      const typed = [...listFilled(base, id), ...readSettings(system, role, service)].filter((values) =>
        Object.keys(values).every((path) => !(path in service) && !selectsFeature.test(`${id} ${path}`)),
      );
      // Without an exhaustive run, one plan has all of the defaults.
      const trials = isExhaustive ? typed : [Object.fromEntries(typed.flatMap((each) => Object.entries(each)))];
      expect(trials.flatMap((values) => listNewRisks(base, service, values))).toEqual([]);
    },
  );

  it('plans with the defaults that its settings document', () => {
    const [service = {}] = listServices(system, role);
    const filled = [...planQuickly(service).profile.inputs.values()].filter(({ origin }) => origin.kind === 'system');
    const differing = readSettings(system, role, service).flatMap((values) => {
      const { inputs } = planQuickly({ ...service, ...values }).profile;
      return filled
        .filter(({ path, value }) => path in values && inputs.get(path)?.value !== value)
        .map(({ path }) => path);
    });
    // Celery gets the warning for its default, and the figures for the fix.
    expect(differing).toEqual(findFamily(id) === 'celery' ? ['practices.progress'] : []);
  });
});

it.each(sampleCases(libraries, 3))('$id reports no new risk when a default is stated explicitly', ({ id }) => {
  const service = { source: 'rabbitmq', throughput: '20/s', library: id };
  const base = planQuickly(service);
  expect(listFilled(base, id).flatMap((values) => listNewRisks(base, service, values))).toEqual([]);
});

it.each([
  [{ source: 'librdkafka', database: 'mysql' }, 'consumer.offset-stored-on-delivery'],
  [{ source: 'kafka-streams', effect: 'publish' }, 'streams.guarantee-below-reliance'],
  [{ source: 'celery', database: 'postgres' }, 'progress.on-receipt'],
  [{ source: 'kafka', 'producer.system': 'kafkajs', effect: 'publish' }, 'producer.idempotence-off'],
])('%j warns about its default, and has a fix', (service, rule) => {
  const planned = planQuickly({ ...service, throughput: '20/s' });
  expect(listProblems(planned)).toMatchObject([{ rule, level: 'warning' }]);
  expect(planned.corrected?.failures).toEqual([]);
});

it.each(['enable.auto.offset.store=false', 'enable.auto.commit=false', 'consumer.commitBy=each'])(
  'librdkafka gets a ✓ with %s',
  async (setting) => {
    const { stdout } = await runInMemory(
      `plan --source librdkafka --database mysql --throughput 3/min --set ${setting}`.split(' '),
    );
    expect(stdout).toContain('✓');
  },
);

// Half a commit interval at 20 msg/s.
it.each([
  [{}, 300],
  [{ 'practices.streamsGuarantee': 'at-least-once' }, 300],
  [{ 'practices.streamsGuarantee': 'exactly-once' }, 1],
])('Kafka Streams with %j processes %i records again per crash', (values, count) => {
  const service = { source: 'kafka-streams', effect: 'publish', throughput: '20/s', 'consumer.rebalanceRate': '1/day' };
  expect(planQuickly({ ...service, ...values }).figures.get('duplicates.total')?.value).toBeCloseTo(count);
});

// A poll of 1,000 records must finish within 5 min.
it.each([
  ['250ms', []],
  ['400ms', ['consumer.poll-interval-below-work']],
])('judges the default poll of Kafka Streams at %s per message', (time, rules) => {
  const service = { source: 'kafka-streams', database: 'postgres', throughput: '2/s', 'processing-time': time };
  const failures = listProblems(planQuickly(service)).filter(({ level }) => level === 'failure');
  expect(failures.map(({ rule }) => rule)).toEqual(rules);
});

it('shortens the commit interval of Kafka Streams with the fix, so that it fits the transaction timeout', () => {
  const { corrected } = planQuickly({
    source: 'kafka-streams',
    'producer.system': 'kafka-streams',
    effect: 'publish',
    throughput: '20/s',
  });
  expect(corrected).toMatchObject({ changes: [{ value: 'exactly-once' }], failures: [] });
});

it.each([
  ['--source kafka --set producer.system=kafkajs', 'idempotent'],
  ['--source kafkajs', 'idempotent'],
  ['--source kafkajs --set producer.system=librdkafka', 'enable.idempotence'],
  ['--source kafkajs --set producer.system=kafka', 'enable.idempotence'],
  ['--source kafka', 'enable.idempotence'],
])('%s is told to set %s, and gets a ✓ once it is set', async (clients, name) => {
  const line = `plan ${clients} --database postgres --throughput 2000/s --resend-delay none --width 200 --set`;
  const run = async (setting: string) => (await runInMemory([...line.split(' '), setting])).stdout;
  expect(await run('producer.idempotent=false')).toContain(`Set ${name}=true`);
  expect(await run(`${name}=false`)).toContain(`Set ${name}=true`);
  expect(await run(`${name}=true`)).toContain('✓');
});
