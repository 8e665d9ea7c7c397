import { describe, expect, it } from 'vitest';
import { isDuration } from '../../src/model/inputs/index.ts';
import { isAssumption } from '../../src/model/inputs/system.ts';
import { systemNames } from '../../src/model/inputs/names.ts';
import { findSystem, listSystems } from '../../src/systems/index.ts';
import { libraries } from '../../src/systems/libraries.ts';
import { runInMemory } from '../cli/program.ts';
import { listProblems, planQuickly } from '../model/soundness/matrix.ts';
import { listServices, type Service } from './services.ts';
import { combine, rotateCases, sampleCases } from '../sample-cases.ts';
import { designOf, once } from '../../src/model/index.ts';

const systems = listSystems();

/** The output as one line, without comment marks and Markdown escapes. */
async function print(command: string, service: Service) {
  const flags = Object.entries(service).flatMap(([path, value]) => ['--set', `${path}=${value}`]);
  const { stdout } = await runInMemory([...command.split(' '), ...flags]);
  return stdout.replaceAll(/^(?:--|\/\/|#) |[\\`]|&#8203;/gm, '').replaceAll(/\s+/g, ' ');
}

/** @param isOfRuntime the requirement concerns a runtime that the service may not name, and is then no step */
async function expectEverywhere(service: Service, text: string, step = text, isOfRuntime = false) {
  // The full report has the reason too.
  const full = await print('plan --full', service);
  expect(full).toContain(text);
  const script = await print('ddl --for steps', service);
  expect(script).toContain(step);
  if (isOfRuntime) return;
  expect((await print('plan', service)).split('To build it')[1]).toContain(step);
  expect((await print('plan --format markdown', service)).split(/Code review checklist|###/)[2]).toContain(step);
}

/** A product under the word that names it, with only its own conditions. */
const products = systemNames.flatMap(({ system = '', words: [word], requires, facts = [] }) => {
  const record = findSystem(system);
  return record && requires ? [{ ...record, id: word, requires, facts, owner: findSystem(word)?.id ?? system }] : [];
});
const entries = [...systems.map((system) => ({ ...system, owner: system.id })), ...products].flatMap((system) =>
  (system.requires ?? []).map((entry) => ({ ...entry, id: `${system.owner}.${entry.id}`, system })),
);
/** The systems of a family share their texts. */
const printed = rotateCases(entries, ({ text }) => [text]);
const batch = '50';
const findState = (service: Service, id: string) =>
  planQuickly(service).verdict.requirements.find((each) => each.id === id);

const triggers: Service = {
  'inbox.messagesPerTransaction': batch,
  'consumer.retryLimit': '5',
  'consumer.onTimeLimit': 'soft-limit',
  'consumer.timeLimit': '1 min',
  'outbox.workerExactlyOnce': 'enabled',
};

describe.each(sampleCases(entries, 3))('$id on $system.id', (entry) => {
  const { id, system, role, fact, setting, metBy, onlyWhen, ifStated = {}, isBuiltIn, aboveBatch } = entry;
  const [trigger = aboveBatch && 'inbox.messagesPerTransaction'] = entry.onlyWith ?? [onlyWhen?.path];
  const text = entry.text.replace('{inbox.messagesPerTransaction}', batch);
  const usual = listServices(system, role ?? (system.roles.includes('source') ? 'source' : 'effect'));
  const stated = ['stored-offsets-only', 'inbox-table', 'natural-idempotence'].map((design) => ({
    ...usual[0],
    design,
    resendDelay: 'none',
  }));
  const findService = once(
    () =>
      [...usual, { ...usual[1], 'source.system': 'kafka' }, ...stated]
        .map((each) => ({ ...each, ...(trigger && { [trigger]: triggers[trigger] ?? '' }) }))
        .find((each) => findState(each, id)) ?? {},
  );

  it('has at most 170 characters, and cites a verified fact', () => {
    expect(text.length).toBeLessThanOrEqual(170);
    expect(system.facts.filter((each) => each.id === fact && !isAssumption(each))).toHaveLength(1);
  });

  it('has the state "open" and no finding, unless the product meets it', () => {
    const state = findState(findService(), id);
    expect(state).toMatchObject({ state: isBuiltIn ? 'met' : 'open' });
    expect(state).not.toHaveProperty('rule');
  });

  for (const path of Object.keys(ifStated))
    it(`names no default once ${path} is stated`, async () => {
      const service = { ...findService(), [path]: isDuration(path) ? '37 min' : '37' };
      const sentence = findState(service, id)?.text.slice(0, -1) ?? '';
      expect(sentence.match(/\d+/g)?.filter((number) => !/^(?:37|400|413)$/.test(number)) ?? []).toEqual([]);
      expect(sentence).not.toMatch(/default|three|tenth/);
      expect(await print('plan --full', service)).toContain(sentence);
    });

  if (isBuiltIn)
    it('is not printed, because the product meets it', async () => {
      for (const command of ['plan', 'ddl --for steps'])
        expect(await print(command, findService())).not.toContain(text);
    });
  else if (printed.includes(entry))
    it('is in the steps, the checklist and the code', () =>
      expectEverywhere(
        findService(),
        text,
        setting ?? entry.condition?.replace(/\{[\w.]+\}/, batch),
        entry.runtime !== undefined,
      ));

  if (setting !== undefined)
    it('has a setting that --set accepts', async () => {
      const [name = '', value = ''] = setting.split(/[= ]/);
      expect(await print('plan', { ...findService(), [name]: value })).toContain('Why');
    });

  for (const value of metBy?.is ?? [])
    it(`is met by ${value}`, () => {
      expect(findState({ ...findService(), [metBy?.path ?? '']: value }, id)?.state).toBe('met');
    });
});

/** The sentences whose numbers no input changes. */
const fixedNumbers = [
  // Status codes, versions, names and values to set.
  /HTTP \d+|[Rr]eturn 4\d\d|a 409|version 17|Celery 5\.5|QoS 1|psycopg2|S3|D1|TTL to -1/,
  // Limits that nobody can change.
  /within 3 s|expires after 10 min|500 writes|10 at a time/,
  // Settings that no input describes.
  /30 s of output|2 min of confirmed|CAP stops|20 on Mosquitto/,
];

it('a requirement that quotes a default number has another wording for a stated value', () => {
  const named = entries.filter(({ text }) => /\d|three|tenth/.test(text.replaceAll('_v2', '')));
  const fixed = named.filter(({ ifStated, unless, setting }) => (ifStated ?? unless ?? setting) === undefined);
  expect(fixed.filter(({ text }) => !fixedNumbers.some((words) => words.test(text))).map(({ id }) => id)).toEqual([]);
});

it.each(sampleCases(libraries, 3))(
  '$id has one or two requirements in the summary, the checklist and the code',
  async ({ id, requires = [] }) => {
    expect([1, 2]).toContain(requires.length);
    for (const text of requires) await expectEverywhere({ source: 'rabbitmq', throughput: '20/s', library: id }, text);
  },
);

it.each(['postgres', 'postgres --short', 'mysql', 'redis', 'mongodb', 'dynamodb'])(
  'ddl --database %s prints the requirements of the source',
  async (target) => {
    expect(await print(`ddl --database ${target}`, { source: 'spring-kafka', throughput: '20/s' })).toContain(
      'Let the error handler retry',
    );
  },
);

it('a requirement of the source is a step, and the plan keeps its ✓', async () => {
  expect(await print('plan', { source: 'spring-kafka', database: 'postgres', throughput: '20/s' })).toMatch(
    /✓ .* To build it .* Consumer .*Let the error handler retry/,
  );
});

it.each(entries.filter(({ skipsFailures }) => skipsFailures))(
  'an error rate breaks the requirement $id, unless the profile meets it',
  ({ id, system, metBy }) => {
    const service = { source: system.id, database: 'postgres', throughput: '20/s', 'consumer.errorRate': '1%' };
    const rule = 'consumer.skips-failed-messages';
    const find = (values: Service) =>
      listProblems(planQuickly({ ...service, ...values })).find((each) => each.rule === rule);
    expect(findState(service, id)).toMatchObject({ state: 'broken', rule });
    // 1% of 1,728,000.
    expect(find({})?.message).toMatch(/17,(?:280|300) msg\/day/);
    const deadLetters: Service[] = [{ 'source.deadLetters': 'true' }, { redrive: '2d' }];
    // Celery acknowledges a failed task, so the broker never dead-letters it.
    expect(deadLetters.filter(find)).toEqual(system.id.startsWith('celery') ? deadLetters : []);
    const harmless: Service[] = [
      { [metBy?.path ?? '']: metBy?.is[0] ?? '' },
      { 'consumer.errorRate': '0%' },
      { impact: 'none' },
    ];
    expect(harmless.flatMap((values) => find(values) ?? [])).toEqual([]);
  },
);

const inRole = (role: 'source' | 'effect') => systems.filter(({ roles }) => roles.includes(role));

/** Each database meets a log and a queue, and each source occurs. */
const routes = rotateCases(combine(inRole('effect'), inRole('source')), ([{ id }, source]) => [
  `${id} ${source.defaults.source?.some(({ value }) => value === 'queue')}`,
  source,
]);

it.each(sampleCases(inRole('effect'), 2))('$id is recommended only designs that it can run', ({ id, designs }) => {
  // Claims and reconciliation ask nothing of a system that a handler calls.
  const allowed = new Set([...designs, 'at-least-once', ...(id === 'druid' ? [] : ['claim'])]);
  const recommended = routes
    .filter(([database]) => database.id === id)
    .map(
      ([, source]) =>
        designOf(planQuickly({ source: source.id, database: id, throughput: '2000/s' }).recommendation).id,
    );
  expect(recommended.filter((design) => !allowed.has(design))).toEqual([]);
});

describe('warehouses', () => {
  const service = { source: 'kafka', throughput: '5000/s' };

  it.each(['druid', 'delta', 'bigquery', 'snowflake', 'iceberg'])(
    '%s can store the offsets, if nothing is published twice',
    (database) => {
      const judge = (values: Service) =>
        planQuickly({ ...service, database, design: 'stored-offsets-only', ...values }).verdict.safe;
      expect([
        judge({ resendDelay: 'none' }),
        judge({}),
        judge({ resendDelay: 'none', 'producer.idempotent': 'false' }),
      ]).toEqual([true, false, false]);
    },
  );

  it.each(['natural-idempotence', 'inbox-table', 'claim'])('Druid cannot run %s', (design) => {
    for (const effect of ['insert', 'upsert'])
      expect(planQuickly({ ...service, database: 'druid', store: 'redis', design, effect }).findings[0]?.level).toBe(
        'failure',
      );
  });

  // 5,000 × 30 B is 12.96 GB a day.
  it.each(['bigquery', 'snowflake', 'delta', 'iceberg'])('%s has a MERGE that reads one window', async (database) => {
    expect(await print('plan', { ...service, database })).toMatch(/adds 4.73 TB .* reads 181 GB.*at most 14 d older/);
    const stated = await print('plan', { ...service, database, window: '1d' });
    expect(stated).toMatch(/adds 4.73 TB .* reads 13 GB.*at most 1 d older/);
    expect(stated).not.toMatch(/not estimated|Ignored|does not apply/);
    // An update can concern a row of any age.
    expect(await print('plan', { ...service, database, effect: 'upsert' })).not.toContain('Limit each MERGE');
  });

  it.each(['insert', 'upsert', 'versioned'])('ClickHouse is read with FINAL after each %s', async (effect) => {
    for (const database of ['clickhouse', 'clickhouse-replacing'])
      expect(await print('plan', { ...service, database, effect })).toMatch(/To build it .*Query with FINAL/);
  });
});

it.each([
  [{}, 1],
  [{ design: 'inbox-table', window: '24h' }, 1],
  [{ window: '1h', 'resend-delay': '45min' }, 1 / 24],
  [{ window: '30d' }, 30],
])('an HTTP API with %j keeps keys for as long as it promises', (values, days) => {
  const { verdict, figures } = planQuickly({ source: 'http', database: 'postgres', throughput: '40/s', ...values });
  expect([verdict.safe, figures.get('inbox.rows')?.value]).toEqual([true, 3_456_000 * days]);
});

it.each([
  ['sqs', 'VisibilityTimeout (30 s)'],
  ['jetstream', 'AckWait (30 s)'],
  ['kafkajs', 'sessionTimeout (30 s)'],
  ['service-bus', 'LockDuration (1 min, renewed for up to 5 min)'],
])('%s names its timeout', async (source, timeout) => {
  expect(await print('plan', { source, database: 'postgres', throughput: '20/s' })).toContain(timeout);
});
