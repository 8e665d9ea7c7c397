import { describe, expect, test } from 'vitest';
import { readSettings } from '../../../src/library/settings.ts';
import { folderWith } from '../../cli/folder.ts';

type Files = Readonly<Record<string, string>>;

/** The files of one format: its base if the environment is undefined. Each sets a count of messages. */
type Format = (count: number, environment?: string) => Files;

const suffix = (sign: string, environment?: string): string => (environment === undefined ? '' : sign + environment);

const template =
  'apiVersion: v1\nkind: ConfigMap\ndata:\n  SPRING_KAFKA_CONSUMER_MAX_POLL_RECORDS: {{ .Values.n | quote }}\n';
const stream = 'resource "aws_kinesis_stream" "a" {\n shard_count = var.n\n}\n';

describe.each<[string, Format]>([
  [
    'Spring',
    (n, name) => ({ [`application${suffix('-', name)}.yml`]: `spring.kafka.consumer.max-poll-records: ${n}` }),
  ],
  ['Helm values', (n, name) => ({ [`values${suffix('-', name)}.yaml`]: `consumer:\n  max.poll.records: ${n}` })],
  ['a Helm template', (n, name) => ({ [`values${suffix('.', name)}.yaml`]: `n: ${n}`, 'templates/a.yaml': template })],
  ['.env', (n, name) => ({ [`.env${suffix('.', name)}`]: `SPRING_KAFKA_CONSUMER_MAX_POLL_RECORDS=${n}` })],
  ['properties', (n, name) => ({ [`consumer${suffix('-', name)}.properties`]: `max.poll.records=${n}` })],
  ['a config folder', (n, name) => ({ [`config/${name ?? 'default'}.json`]: `{"max.poll.records": ${n}}` })],
  ['Terraform', (n, name) => ({ [`${name ?? 'terraform'}.tfvars`]: `n = ${n}\n`, 'main.tf': stream })],
])('%s', (_, format) => {
  const read = async (files: Files, ...paths: readonly string[]) =>
    (await readSettings(paths, { cwd: folderWith({ ...format(1), ...files }) })).document;
  const all = { ...format(2, 'prod'), ...format(3, 'staging'), ...format(4, 'dev') };

  test('production overrides the base', async () => {
    expect(await read(all, '.')).toMatchObject({ values: [{ value: 2 }], conflicts: [], questions: [] });
  });

  test('a name or a named file selects another environment', async () => {
    expect((await read(all, '.#staging')).values).toMatchObject([{ value: 3 }]);
    expect((await read(all, '.', ...Object.keys(format(4, 'dev')))).values).toMatchObject([{ value: 4 }]);
  });

  test('development does not apply by itself', async () => {
    expect((await read(format(4, 'dev'), '.')).values).toMatchObject([{ value: 1 }]);
  });

  test('what differs between possible environments is a question', async () => {
    const { values, questions } = await read({ ...format(2, 'prod-eu'), ...format(3, 'prod-us') }, '.');
    expect(values).toEqual([]);
    expect(questions).toMatchObject([{ why: expect.stringContaining('#prod-eu') }]);
  });
});

test('folders are environments if they hold the same file', async () => {
  const cwd = folderWith({
    'config/consumer.properties': 'max.poll.records=1',
    'config/prod/consumer.properties': 'max.poll.records=2',
    'config/qa/consumer.properties': 'max.poll.records=3',
  });
  expect((await readSettings('.', { cwd })).document).toMatchObject({
    values: [{ value: 2 }],
    unread: [{ why: expect.stringContaining('#qa') }],
  });
  for (const path of ['.#qa', 'config/qa'])
    expect((await readSettings(path, { cwd })).document.values).toMatchObject([{ value: 3 }]);
});
