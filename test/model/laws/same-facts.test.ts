// The same facts give the same systems, requirements and verdict, whether they come from flags, a profile, --set or --from.
import { expect, test } from 'vitest';
import { plan, unprinted } from '../../../src/model/index.ts';
import { isOmitted } from '../../../src/model/inputs.ts';
import { loadProfile, type ProfileRequest } from '../../../src/profile/load.ts';
import { noSources } from '../../../src/profile/no-sources.ts';
import { markRead } from '../../../src/tools/settings/secondary.ts';
import { selectVariant } from '../../../src/tools/settings/select-variant.ts';
import { settingsKinds } from '../../../src/systems/settings-registry.ts';
import { combine, rotateCases, sampleCases } from '../../sample-cases.ts';
import { ladders } from './ladders.ts';
import { planFile, planFlags, type Reader, readers, tryPlan } from './readers.ts';
import { consumers, planWith, readProperties } from './consumers.ts';
import { designNames, routes, summarizeVerdict } from './services.ts';

const judge = (request: ProfileRequest) => summarizeVerdict(plan(loadProfile(request, noSources), unprinted));

test.each(sampleCases(rotateCases(combine(routes, designNames)), 3))(
  '%j with %s has one verdict as flags, a file and values',
  (route, design) => {
    const values = { ...route, throughput: '50/s', design, window: '7d' };
    const flags = Object.entries(values).map(([path, text]) => ({ flag: '--set', path, text }));
    const expected = judge({ flags });
    const text = flags.map((flag) => `${flag.path}: ${flag.text}`).join('\n');
    expect(judge({ profile: { name: 'service.yaml', text } })).toEqual(expected);
    expect(judge({ values })).toEqual(expected);
  },
);

const configured = consumers.flatMap((consumer) =>
  ['', ...consumer.settings].map((setting) => ({ ...consumer, setting })),
);
const services = ['', 'consumer.errorRate=1%', ...designNames.map((name) => `design=${name}`)];

test.each(
  sampleCases(
    rotateCases(combine(configured, services)).map(([consumer, service]) => ({ ...consumer, service })),
    3,
  ),
)(
  '$name with $setting and $service has one verdict with --from and with --set',
  async ({ declaration, flags, broker, prefix, setting, service }) => {
    const variant = selectVariant(await readProperties(`${declaration}\n${setting && prefix + setting}`));
    // A file also shows what it omits, which flags do not. Those defaults are tested with the readers.
    const written = new Map([...variant.layer].filter(([, input]) => !isOmitted(input)));
    // The exception: files that only name a system get a warning that nothing else was read.
    const layer = setting === '' ? markRead(written) : written;
    const expected = summarizeVerdict(await planWith(`${flags} ${setting} ${service}`));
    for (const source of broker === undefined ? [''] : ['', `source=${broker}`])
      expect(summarizeVerdict(await planWith(`${source} ${service}`, layer)), source).toEqual(expected);
  },
);

test.each([
  ['spring.kafka.consumer.max-poll-records=50', 'kafka', 'source=spring-kafka'],
  ['enable.auto.offset.store=false', 'kafka', 'source=librdkafka'],
  ['processing.guarantee=exactly_once_v2', 'kafka', 'source=kafka-streams'],
  ...['rabbitmq', 'sqs', 'sqs-fifo', 'pubsub', 'service-bus', 'queue'].map((broker) => [
    'task_acks_late=true',
    broker,
    `source=${broker} consumer.framework=celery`,
  ]),
])('--set %s on %s means %s', async (setting, broker, flags) => {
  expect(summarizeVerdict(await planWith(`source=${broker} ${setting}`))).toEqual(
    summarizeVerdict(await planWith(`${flags} ${setting}`)),
  );
});

interface Written {
  readonly owner: string;
  readonly reader: Reader;
  readonly setting: string;
  readonly text: string;
  readonly service: string;
}

const amounts = ladders.flatMap(({ owner, reader, setting, service, rungs, invalid }): readonly Written[] =>
  'format' in reader
    ? [...rungs.map(({ text }) => text), ...invalid].map((text) => ({ owner, reader, setting, text, service }))
    : [],
);

const switches = Object.entries<Reader>(readers).flatMap(([owner, reader]): readonly Written[] => {
  const { settings = [] } = settingsKinds.find(({ id }) => id === owner) ?? {};
  const names = settings.flatMap(({ names: [name], measure }) => (measure === 'switch' ? (name ?? []) : []));
  return combine(names, ['true', 'false']).map(([setting, text]) => ({ owner, reader, setting, text, service: '' }));
});

/** Where a file keeps its tick with a value that `--set` rejects. */
const openInFiles: readonly (readonly [RegExp, string])[] = [
  [/replica|partitions|shard_count|concurren|threads|consumers-per/i, 'A deployment usually supplies these sizes.'],
  [
    /^(?:postgresql|masstransit-inbox|nservicebus) /,
    'A store in a repository may not hold the keys, so only its window counts as unread.',
  ],
];

test.each([...sampleCases(amounts, 13), ...sampleCases(switches, 5)])(
  '$setting=$text of $owner with $service has one verdict in a file and with --set',
  async ({ owner, reader, setting, text, service }) => {
    const fromFile = await planFile(reader, { [setting]: text }, service);
    const { design, safe, problems } = summarizeVerdict(fromFile);
    // A file also shows what it omits, so the flags state the defaults that the files of a client or store can warn of.
    const paths = ['consumer.offsetReset', 'practices.progress', 'inbox.idleTransactionTimeout', 'inbox.eviction'];
    const omitted = paths.flatMap((path) => {
      const input = fromFile.profile.inputs.get(path);
      return input !== undefined && isOmitted(input) ? `${path}=${input.written.replace(' ', '')}` : [];
    });
    const typed = await tryPlan(planFlags(reader, { [setting]: text }, [service, ...omitted].join(' ')));
    const isOpen = openInFiles.some(([pattern]) => pattern.test(`${owner} ${setting}`));
    // A file cannot be refused for one value, so it warns instead.
    expect(typed === undefined ? isOpen || problems.length > 0 : summarizeVerdict(typed)).toEqual(
      typed === undefined ? true : expect.objectContaining({ design, safe, problems }),
    );
  },
);
