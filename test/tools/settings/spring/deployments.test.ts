import { expect, test } from 'vitest';
import { unread } from '../real-programs/comparison.ts';
import { type Files, readFolder, runWith, writeResource } from '../write-files.ts';
import { inResources, key, listVariables, readValue, variable, writeConfigMap, writeDeployment } from './service.ts';

const files = inResources({
  'application.yml': `spring.kafka.consumer.group-id: orders\n${key}: 1`,
  'application-prod.yml': `${key}: 2`,
  'application-eu.yml': `${key}: 3`,
  'application-us.yml': `${key}: 4`,
});
const withVariables = (environment: Files, name?: string): string =>
  writeDeployment({ env: listVariables(environment) }, name);
const withProfiles = (profiles: string, name?: string): string =>
  withVariables({ SPRING_PROFILES_ACTIVE: profiles }, name);
const regions = { 'eu.yaml': withProfiles('prod,eu'), 'us.yaml': withProfiles('prod,us') };
const workers = {
  'a.yaml': withVariables({ [variable]: '5' }, 'fast'),
  'b.yaml': withVariables({ SPRING_KAFKA_LISTENER_CONCURRENCY: '2' }, 'slow'),
};
const fromSecret = (name: string): string =>
  writeDeployment({ env: [{ name, valueFrom: { secretKeyRef: { name: 'a', key: 'b' } } }] });

test.each<[string, Files, string, string | typeof unread]>([
  ['deployments with different profiles', regions, '.', unread],
  ['one of them', regions, '.#us', '4'],
  ['the profile that they share', regions, '.#prod', unread],
  ['production and staging', { 'a.yaml': withProfiles('prod,eu'), 'b.yaml': withProfiles('staging') }, '.', '3'],
  ['a profile that is deployed with another', { 'a.yaml': withProfiles('prod,eu') }, '.#prod', '3'],
  ['a container with a value of its own', workers, '.#fast', '5'],
  ['a container with the packaged value', workers, '.#slow', '2'],
  ['variables that disagree', { 'a.yaml': withVariables({ [variable]: '5' }), '.env': `${variable}=6` }, '.', unread],
  ['JSON from a Secret', { 'a.yaml': fromSecret('SPRING_APPLICATION_JSON') }, '.', unread],
  ['JSON that is invalid', { 'a.yaml': withVariables({ SPRING_APPLICATION_JSON: '{' }) }, '.', unread],
  ['the literals of Kustomize', { 'kustomization.yaml': 'literals: [SPRING_PROFILES_ACTIVE=eu]' }, '.', '3'],
  [
    'a configuration server in bootstrap.yml',
    inResources({ 'bootstrap.yml': 'spring.cloud.config.uri: a' }),
    '.',
    unread,
  ],
  ['bootstrap.yml', inResources({ 'bootstrap-prod.yml': `${key}: 9` }), '.', '2'],
  [
    'two ConfigMaps with the same file',
    {
      'a.yaml': ['a', 'b']
        .map((name, index) => writeConfigMap({ 'application.yml': `${key}: ${index + 5}` }, name))
        .join('---\n'),
    },
    '.#b',
    '6',
  ],
  [
    'a templated argument',
    { 'values.yaml': 'n: 5', 'templates/a.yaml': writeDeployment({ args: [`--${key}={{ include "n" . }}`] }) },
    '.',
    unread,
  ],
])('an application with %s', async (_, others, path, value) => {
  expect(await readValue({ files: { ...files, ...others } }, path)).toBe(value);
});

const below = (folder: string, own: Files): Files =>
  Object.fromEntries(Object.entries(own).map(([name, text]) => [`${folder}/${name}`, text.replace('orders', folder)]));

test('each service of a repository gets the profiles of its own Deployment', async () => {
  const all = {
    ...below('orders', files),
    ...below('billing', files),
    'k8s/a.yaml': withProfiles('eu', 'orders'),
    'k8s/b.yaml': withProfiles('us', 'billing-worker'),
  };
  expect(await readValue({ files: all }, '.#orders')).toBe('3');
  expect(await readValue({ files: all }, '.#billing')).toBe('4');
});

test('a file is imported from the resources of another module', async () => {
  const all = {
    ...below('orders', inResources({ 'application.yml': `spring.config.import: classpath:kafka.yml\n${key}: 1` })),
    ...below('common', inResources({ 'kafka.yml': `${key}: 7` })),
  };
  expect(await readValue({ files: all })).toBe('7');
});

test.each<Files>([
  { 'application.properties': `${key}=7` },
  { 'config/application.yml': `${key}: 7` },
  { 'etc/a.yml': 'spring.config.import: b.yml', 'etc/b.yml': `${key}: 7` },
  { 'application-mq.yml': `${key}: 7` },
])('a named application.yml is read with %j', async (others) => {
  const own = `spring.config.import: optional:etc/a.yml\nspring.profiles.group.eu: mq\nspring.profiles.active: eu\n${key}: 1`;
  expect(await readValue({ files: { 'application.yml': own, ...others } }, 'application.yml')).toBe('7');
});

test.each<Files>([
  { 'a.yaml': withVariables({ SPRING_KAFKA_CONSUMER_ENABLE_AUTO_COMMIT: 'false' }) },
  { 'a.tf': writeResource('aws_ecs_service', 'a', 'env = { SPRING_KAFKA_CONSUMER_ENABLE_AUTO_COMMIT = "false" }') },
])('auto-commit is turned off by %j', async (deployment) => {
  const application = { 'application.properties': 'spring.kafka.consumer.enable-auto-commit=true' };
  const listValues = async (all: Files): Promise<unknown[]> => (await readFolder(all)).values.map(({ value }) => value);
  expect(await listValues(application)).toContain('auto-commit');
  expect(await listValues({ ...application, ...deployment })).not.toContain('auto-commit');
});

// KafkaProperties puts the common properties first, then the consumer's own keys, and last the consumer's properties.
test.each<[string, string]>([
  ['spring.kafka.consumer.properties[max.poll.records]', '7'],
  ['spring.kafka.properties.max.poll.records', '5'],
])('%s and a variable give %s', async (name, value) => {
  expect(await readValue({ files: { 'application.properties': `${name}=7`, '.env': `${variable}=5` } })).toBe(value);
});

test.each(['max.poll.records', 'properties.max-poll-records'])(
  'spring.kafka.consumer.%s has no effect',
  async (name) => {
    const own = { 'application.properties': `spring.kafka.consumer.${name}=7` };
    expect(await readValue({ files: own })).toBeUndefined();
    expect((await readFolder(own)).findings).toContainEqual(expect.objectContaining({ rule: 'settings.misspelled' }));
  },
);

test('the report names the argument and the line that it overrides', async () => {
  const { values, dead } = await readFolder({ ...files, 'a.yaml': writeDeployment({ args: [`--${key}=8`] }) });
  expect(values).toContainEqual(expect.objectContaining({ value: 8, setting: key, file: 'a.yaml', line: 12 }));
  expect(dead).toMatchObject([{ file: 'src/main/resources/application-prod.yml', because: 'overridden at a.yaml:12' }]);
});

test('an unread import is reported for an application that only names its broker', async () => {
  const connection = 'spring.rabbitmq.host=mq\n';
  expect(await readValue({ files: { 'application.properties': connection } })).toBeUndefined();
  const importing = { 'application.properties': `${connection}spring.config.import=vault://a` };
  expect(await readValue({ files: importing })).toBe(unread);
});

test('thousands of possible profiles leave a value unread', async () => {
  const documents = Array.from({ length: 4000 }, (_, n) => `spring.config.activate.on-profile=p${n}\n${key}=${n}\n`);
  expect(await readValue({ files: { 'application.properties': documents.join('#---\n') } })).toBe(unread);
});

test.each<Files>([
  { JAVA_OPTS: `-D${key}=hunter2` },
  { JAVA_TOOL_OPTIONS: `-D${key}=hunter2 -Dspring.config.location=hunter2` },
  { SPRING_APPLICATION_JSON: '{"hunter2' },
  { SPRING_CONFIG_IMPORT: 'configserver:http://a:hunter2@b' },
])('the value in %j is not printed', async (environment) => {
  const { text } = await runWith({ ...files, 'a.yaml': withVariables(environment) }, 'settings . --format json');
  expect(text).toContain('settings.not-read');
  expect(text).not.toContain('hunter2');
});
