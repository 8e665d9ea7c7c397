import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findEngine } from '../../src/model/index.ts';
import { loadProfile } from '../../src/index.ts';
import { runInMemory } from '../cli/program.ts';
import { planQuickly } from '../model/soundness/matrix.ts';
import { systemNames } from '../../src/model/inputs.ts';
import { findSystem, systemIds } from '../../src/systems/index.ts';
import { listKnownValues } from '../../src/profile/value.ts';
import { listProfileFiles } from '../../src/report/plan/profile-files.ts';
import { parseEmbeddedData } from '../../src/page/embedded.ts';
import { replan } from '../../src/page/replan.ts';
import { faultsOf } from './sources.ts';
import { folderWith } from '../cli/folder.ts';
import { sampleCases } from '../sample-cases.ts';

test.each([
  ['source', 'sqs', 'source.system', 'sqs-standard'],
  ['source', 'Amazon SQS', 'source.system', 'sqs-standard'],
  ['source', 'ｓｑｓ', 'source.system', 'sqs-standard'],
  ['source', 'Azure Service Bus', 'source.system', 'service-bus'],
  ['source', 'Pub/Sub', 'source.system', 'pubsub'],
  ['source', 'nats', 'source.system', 'jetstream'],
  ['source', 'redis', 'source.system', 'redis-streams'],
  ['source', 'queue', 'source.kind', 'queue'],
  ['producer', 'sqs', 'producer.system', 'sqs-standard'],
  ['effect', 'redis', 'effect.system', 'redis'],
  ['effect', 'PostgreSQL', 'effect.system', 'postgres'],
  ['effect', 'mariadb', 'effect.system', 'mysql'],
  ['effect', 'SQL Server', 'effect.system', 'sqlserver'],
])('%s.system %s sets %s to %s in a flag, a profile and the library', async (role, name, path, value) => {
  const text = `${role}: {system: ${name}}`;
  expect(loadProfile({ text }).inputs.get(path)?.value).toBe(value);
  expect(loadProfile({ values: { [role]: { system: name } } }).inputs.get(path)?.value).toBe(value);
  const { stdout } = await runInMemory(['explain', path, '--set', `${role}.system=${name}`]);
  expect(stdout).toContain(`Set to ${value} by --set ${role}.system.`);
});

test('an alias and its id are the same value', async () => {
  const { code } = await runInMemory(['plan', '--source', 'sqs', '--set', 'source.system=sqs-standard']);
  expect(code).toBe(0);
});

test('a kind of source given as the system must agree with source.kind', () => {
  expect(faultsOf('source: {system: queue, kind: log}')[0]?.message).toMatch(/^log conflicts with queue/);
});

test('systems show takes an alias', async () => {
  expect((await runInMemory(['systems', 'show', 'sqs'])).stdout).toContain('Amazon SQS standard queue');
});

const service = { throughput: '200/s', 'source.system': 'kafka', 'effect.system': 'postgres' };

function answer(values: Record<string, string | undefined>) {
  const { figures, selected, findings } = planQuickly({ ...service, ...values });
  return [
    selected.key,
    findings.filter(({ level }) => level !== 'info').map(({ rule }) => rule),
    [...figures].map(([id, { value }]) => [id, value]),
  ];
}

const inRoles = systemNames.flatMap((entry) =>
  (findSystem(entry.system ?? '')?.roles ?? []).map((role) => ({ ...entry, role, id: entry.words[0] })),
);

test.each(sampleCases(inRoles, 3))('$id as the $role has the same metrics as $system', (entry) => {
  const { id, role, words, name, system, sets, traits, requires = [], defaults = [] } = entry;
  const path = `${role}.system`;
  const cleanup = traits?.includes('expires-rows') && { 'inbox.retention.kind': 'ttl' };
  // Beyond its size limit, a product has a warning that its class lacks.
  const window = requires.some(({ maxBytes }) => maxBytes) && { 'inbox.window': '1 d' };
  // The product's own retries and retention are stated on both sides.
  const retention = traits?.includes('unlimited-retention') && { 'source.retention': '30 d' };
  const own = role === 'source' && {
    ...Object.fromEntries(defaults.map((each) => [each.path, each.value])),
    ...retention,
  };
  expect(answer({ [path]: id, ...window, ...own })).toEqual(
    answer({ [path]: system, ...window, ...own, ...(role === 'source' && sets), ...cleanup }),
  );
  for (const word of [...words, ...(name ? [name] : [])]) {
    const { systems } = loadProfile({ values: { [path]: word.toUpperCase() } });
    expect(systems?.[role]?.name).toBe(name ?? findSystem(system ?? '', role)?.name);
  }
  expect(listKnownValues(path)).toContain(name ? id : system);
});

test('no product has the id of a system or of another product', () => {
  const ids = [...systemIds, ...systemNames.flatMap(({ name, words }) => (name ? words : []))];
  expect(new Set(ids).size).toBe(ids.length);
});

test.each(systemNames.flatMap(({ question, words }) => (question ? words.map((word) => ({ word, ...question })) : [])))(
  '$word asks for its $part, and every choice loads',
  ({ word, role, part, choices }) => {
    expect(faultsOf(`${role}.system: ${word}`)[0]?.expected).toBe(`its ${part}: ${choices.join(', ')}`);
    for (const choice of choices) expect(() => loadProfile({ text: `${role}.system: ${choice}` })).not.toThrow();
  },
);

test.each(systemNames.filter(({ keys }) => keys).flatMap(({ words }) => words))(
  'the store %s fails unless duplicates are harmless',
  (store) => {
    const values = { source: 'sqs', effect: 'email', design: 'claim', throughput: '2/s', store };
    expect(planQuickly(values).findings[0]).toMatchObject({ rule: 'store.not-shared', level: 'failure' });
    expect(planQuickly({ ...values, impact: 'none' }).findings.map(({ level }) => level)).not.toContain('failure');
  },
);

// A word that does not lead to a listed engine is planned like any other.
test.each(
  sampleCases(
    systemNames.flatMap(({ keys, words: [id] }) => (keys || findEngine(id) ? [] : id)),
    3,
  ),
)('the store %s is planned like an unknown store', (store) =>
  expect(answer({ store })).toEqual(answer({ store: 'clay' })),
);

test('a product keeps its name and its meaning in a saved profile and on the page', () => {
  const { inputs } = loadProfile({ values: { source: 'Pub/Sub push', database: 'Neon' } });
  const page = parseEmbeddedData(JSON.stringify({ inputs: [...inputs.values()] }));
  const result = replan(page, { changes: new Map([['workload.throughput', '5/s']]) });
  const profile = result.ok ? result.plan.profile : expect.unreachable();
  expect(profile.inputs.get('source.pushes')?.value).toBe(true);
  expect(listProfileFiles(profile)[0]?.text.replaceAll(/ #.*/g, '')).toBe(
    'source: pubsub-push\ndatabase: neon\nthroughput: 5/s\nwindow: 7 d\ndesign: inbox-table\n',
  );
});

test.each(['redpanda', 'sarama'])("writing the broker's settings keeps %s", async (name) => {
  const cwd = folderWith({
    'p.yaml': `source: ${name}\n`,
    'server.properties': 'broker.id=1\nlog.retention.hours=48\n',
  });
  await runInMemory(['settings', 'server.properties', '--write', 'p.yaml'], { cwd });
  expect(readFileSync(`${cwd}/p.yaml`, 'utf8')).toMatch(new RegExp(`^source: ${name}\n.*source-retention: 2 d`, 's'));
});

test('a saved profile keeps the client that the files show for a product', async () => {
  const cwd = folderWith({ 'application.properties': 'spring.kafka.consumer.max-poll-records=5\n' });
  await runInMemory(['plan', '--source=redpanda', '--from=application.properties', '-o', 'p.yaml'], { cwd });
  expect(readFileSync(`${cwd}/p.yaml`, 'utf8')).toContain('source: spring-kafka');
});
