// Variables that override the keys which an application has under its own prefix.
import { describe, expect, test } from 'vitest';
import { edit, review } from '../../../gate/laws/pull-request.ts';
import { unread } from '../real-programs/comparison.ts';
import { type Files, runWith } from '../write-files.ts';
import { listVariables, readValue, writeCompose, writeConfigMap, writeDeployment } from './service.ts';

const records = 'ACME_KAFKA_CONSUMER_MAX_POLL_RECORDS';
const reset = 'ACME_KAFKA_CONSUMER_AUTO_OFFSET_RESET';

const writeKeys = (...lines: readonly string[]): string =>
  `acme:\n  kafka:\n    consumer:\n${lines.map((line) => `      ${line}\n`).join('')}`;
const writeSpring = (keys: string, name = 'orders'): string => `spring.application.name: ${name}\n${keys}`;
const inApp = (text: string): Files => ({ 'app/application.yml': text });

const keys = writeKeys('max-poll-records: 20');
const spring = inApp(writeSpring(keys));

const writeContainer = (name: string, value: string, workload?: string): string =>
  writeDeployment({ env: listVariables({ [name]: value }) }, workload);

type Deploy = (name: string, value: string) => Files;

/** Files that show that the application gets the variable. */
const certain: Readonly<Record<string, Deploy>> = {
  'a Deployment': (name, value) => ({ 'deploy/orders.yaml': writeContainer(name, value) }),
  'a Compose mapping': (name, value) => ({ 'compose.yaml': writeCompose({ environment: { [name]: value } }) }),
  'a Compose list with a default': (name, value) => ({
    'compose.yaml': writeCompose({ environment: [`${name}=\${TUNED:-${value}}`] }),
  }),
  'a ConfigMap in envFrom': (name, value) => ({
    'deploy/orders.yaml': writeDeployment({ envFrom: [{ configMapRef: { name: 'orders' } }] }),
    'deploy/config.yaml': writeConfigMap({ [name]: value }),
  }),
  'a key of a ConfigMap': (name, value) => ({
    'deploy/orders.yaml': writeDeployment({
      env: [{ name, valueFrom: { configMapKeyRef: { name: 'orders', key: name } } }],
    }),
    'deploy/config.yaml': writeConfigMap({ [name]: value }),
  }),
};

const uncertain: Readonly<Record<string, Deploy>> = {
  'a .env file': (name, value) => ({ 'deploy/.env': `${name}=${value}\n` }),
  'a JSON map': (name, value) => ({ 'deploy/prod.json': JSON.stringify({ env: { [name]: value } }) }),
  'a Terraform container': (name, value) => ({
    'deploy/main.tf': `resource "aws_ecs_task_definition" "orders" {
  container_definitions = jsonencode([{ name = "orders", environment = [{ name = "${name}", value = "${value}" }] }])
}\n`,
  }),
  'a Dockerfile': (name, value) => ({ 'deploy/Dockerfile': `FROM scratch\nENV ${name}=${value}\n` }),
  'the values of a chart': (name, value) => ({
    'deploy/values.yaml': `extraEnv:\n  - name: ${name}\n    value: "${value}"\n`,
  }),
};

const read = (...parts: readonly Files[]): ReturnType<typeof readValue> =>
  readValue({ files: Object.fromEntries(parts.flatMap((part) => Object.entries(part))) });

describe.each(Object.entries(certain))('%s', (_title, deploy) => {
  test.each([records, 'ACME_KAFKA_CONSUMER_MAXPOLLRECORDS'])('%s overrides the key in Spring', async (name) => {
    expect(await read(spring, deploy(name, '900'))).toBe('900');
  });

  test('the variable fills an empty key in Spring', async () => {
    expect(await read(inApp(writeSpring(writeKeys('max-poll-records:'))), deploy(records, '900'))).toBe('900');
  });

  test('the variable is no second consumer', async () => {
    const files = inApp(writeSpring('acme.kafka.max-poll-records: 20\n'));
    const paths = Object.keys({ ...files, ...deploy('A', '') }).join(' ');
    const all = { ...files, ...deploy('ACME_KAFKA_MAX_POLL_RECORDS', '9') };
    const { text } = await runWith(all, `settings ${paths}`);
    expect(text).toContain('9 msg');
    expect(text).not.toContain('several consumers');
  });
});

describe.each(Object.entries({ ...certain, ...uncertain }))('%s', (_title, deploy) => {
  test('the key is not read without a sign of Spring', async () => {
    expect(await read(inApp(keys), deploy(records, '900'))).toBe(unread);
  });

  test.each([reset, 'ACME_KAFKA_CONSUMER_PROPERTIES_MAX_POLL_INTERVAL_MS'])(
    '%s is not read if the file omits its key',
    async (name) => {
      expect(await read(spring, deploy(name, name === reset ? 'none' : '9000'))).toBe(unread);
    },
  );

  test('a variable with the value of the key changes nothing', async () => {
    expect(await read(spring, deploy(records, '20'))).toBe('20');
  });

  test.each(['ACME_KAFKA_CONSUMER_PASSWORD', 'ACME_KAFKA_CONSUMER_MAX_POLL_RECORDS_LIMIT'])(
    '%s changes nothing',
    async (name) => {
      expect(await read(spring, deploy(name, '900'))).toBe('20');
    },
  );
});

test.each(Object.entries(uncertain))('with %s, the key is not read in Spring either', async (_title, deploy) => {
  expect(await read(spring, deploy(records, '900'))).toBe(unread);
});

test.each([
  [
    'a spelling that drops dots',
    inApp(writeSpring(writeKeys('max.poll.records: 20'))),
    'ACME_KAFKA_CONSUMER_MAXPOLLRECORDS',
  ],
  ['Micronaut', inApp('kafka.consumers.default.max.poll.records: 20\n'), 'KAFKA_CONSUMERS_DEFAULT_MAX_POLL_RECORDS'],
  [
    'a known prefix',
    { 'app/app.properties': 'kafka.consumer.max.poll.records=20\n' },
    'KAFKA_CONSUMER_MAX_POLL_RECORDS',
  ],
  ['.NET', { 'app/appsettings.json': '{ "Kafka": { "MaxPollIntervalMs": 9000 } }' }, 'Kafka__MaxPollIntervalMs'],
])('the key is not read with %s', async (_title, files, name) => {
  expect(await read(files, { 'deploy/orders.yaml': writeContainer(name, '900') })).toBe(unread);
});

test('the variable is not taken over an argument', async () => {
  const container = { env: listVariables({ [records]: '900' }), args: ['--acme.kafka.consumer.max-poll-records=70'] };
  expect(await read(spring, { 'deploy/orders.yaml': writeDeployment(container) })).toBe(unread);
});

test('a variable from a Secret is not read', async () => {
  const env = [{ name: records, valueFrom: { secretKeyRef: { name: 'orders', key: 'records' } } }];
  expect(await read(spring, { 'deploy/orders.yaml': writeDeployment({ env }) })).toBe(unread);
});

test('containers that disagree leave the key unread', async () => {
  const containers = {
    'deploy/api.yaml': writeContainer(records, '70', 'orders-api'),
    'deploy/worker.yaml': writeContainer(records, '900', 'orders-worker'),
  };
  expect(await read(spring, containers)).toBe(unread);
});

test('the variable of another workload is not applied', async () => {
  const containers = {
    'deploy/orders.yaml': writeContainer(records, '20'),
    'deploy/billing.yaml': writeContainer(records, '900', 'billing'),
  };
  expect(await read(spring, containers)).toBe(unread);
  expect(await read(spring, { ...containers, 'deploy/orders.yaml': writeDeployment({}) })).toBe(unread);
});

test('applications that share a prefix keep their own values', async () => {
  const billing = {
    'billing/application.yml': writeSpring(keys, 'billing'),
    'deploy/billing.yaml': writeContainer(records, '900', 'billing'),
  };
  expect(await read(spring, billing)).toBe('20 and 900');
});

test.each(['deploy/staging/orders.yaml', 'deploy/orders-staging.yaml'])('%s does not set production', async (file) => {
  expect(await read(spring, { [file]: writeContainer(records, '900') })).toBe('20');
});

test('the Deployment of production applies beside that of staging', async () => {
  const stages = {
    'deploy/prod/orders.yaml': writeContainer(records, '70'),
    'deploy/staging/orders.yaml': writeContainer(records, '900'),
  };
  expect(await read(spring, stages)).toBe('70');
});

describe('the gate', () => {
  const service = {
    'services/orders.yaml':
      'database: postgres\ndesign: inbox-table\nthroughput: 50/s\nwindow: 8 d\nprocessing-time: 10 ms\nfrom: [../app, ../deploy]\n',
  };

  test.each([
    ['with', spring],
    ['without', inApp(keys)],
  ])('fails a variable that outgrows the poll interval, %s a sign of Spring', async (_title, files) => {
    const base = { ...service, ...files, 'deploy/orders.yaml': writeContainer(records, '20') };
    const { code, comment } = await review(base, edit(base, 'deploy/orders.yaml', '"20"', '"90000"'));
    expect(comment).toContain('max-poll-records');
    expect(code).toBe(1);
  });

  test.each([
    ['empty', ['auto-offset-reset:']],
    ['omitted', []],
  ])('comments on the variable of an %s key, and takes no default', async (_title, lines) => {
    const files = inApp(writeKeys('max-poll-records: 20', ...lines));
    const base = { ...service, ...files, 'deploy/prod.json': JSON.stringify({ env: { [reset]: 'none' } }) };
    const { comment, json } = await review(base, edit(base, 'deploy/prod.json', 'none', 'latest'));
    expect(comment).toContain('An edit to deploy/prod.json:1');
    expect(JSON.stringify(json)).not.toContain('consumer.offset-reset-latest');
  });
});
