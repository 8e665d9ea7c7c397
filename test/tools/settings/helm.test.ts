import { expect, test } from 'vitest';
import { commonCharts, rareCharts, readRetention as readChart, writeChart } from './helm-charts.ts';
import { readSettings } from './read-settings.ts';

const read = (files: Record<string, string>, names: string[] = []) =>
  readSettings(
    Object.entries(files).map(([name, text]) => ({ name: `chart/${name}`, bytes: new TextEncoder().encode(text) })),
    names,
  );

const topic = (name: string, retention: string): string =>
  `apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata:\n  name: ${name}\nspec:\n  config:\n    retention.ms: ${retention}\n`;

const readRetention = async (expression: string) => {
  const { layer, findings } = await read({
    'templates/topic.yaml': topic('a', `{{ ${expression} }}`),
    'values.yaml': 'keep: 60000\n',
  });
  return layer.get('source.retention')?.value ?? findings.map(({ rule }) => rule).join();
};

test.each([
  'int .Values.keep',
  '.Values.keep | int64 | quote',
  'quote (int64 $.Values.keep)',
  'required "set keep" .Values.keep',
  'default 5 .Values.keep',
  'default 60000 .Values.other',
  '.Values.other | default "60000" | quote',
])('a cast or a default keeps the value: %s', async (expression) => {
  expect(await readRetention(expression)).toBe(60);
});

test.each([
  '.Values.keep | mul 1000',
  'mul .Values.keep 2',
  '.Values.keep | add .Values.keep',
  '.Values.keep | int | printf "%d000"',
])('any other function leaves it unread: %s', async (expression) => {
  expect(await readRetention(expression)).toBe('settings.not-read');
});

test.each(commonCharts)('%s gives the retention that Helm renders', async (_name, files, retention) => {
  expect(await readChart(files)).toBe(retention);
});

test.each(rareCharts)('%s is not read', async (_name, files) => {
  expect(await readChart(files)).toBe('not read');
});

test('a default is not read without the values of its chart', async () => {
  const { 'templates/topic.yaml': text = '' } = writeChart('retention.ms: {{ .Values.ms | default 7000 }}', '');
  expect(await readChart({ 'templates/topic.yaml': text })).toBe('not read');
});

test('the topic that a chart only writes to is not its source, unless it is selected', async () => {
  const streams = 'streams:\n  application.id: orders\n  processing.guarantee: at_least_once\n';
  const files = {
    'templates/topic.yaml': topic('{{ .Values.outputTopic }}', '60000'),
    'values.yaml': `${streams}outputTopic: totals\n`,
  };
  const { layer, skipped } = await read(files);
  expect(layer.has('source.retention')).toBe(false);
  expect(skipped.map(({ message }) => message).join()).toContain('the chart only writes to it');
  expect((await read(files, ['totals'])).layer.has('source.retention')).toBe(true);
  const looped = { ...files, 'values.yaml': `${files['values.yaml']}inputTopics: [totals]\n` };
  expect((await read(looped)).layer.has('source.retention')).toBe(true);
});

test.each([
  ['persistence', true],
  ['kafka', true],
  ['streams', false],
])('with enabled: false in the Helm values block %s, the application is planned: %s', async (block, isRead) => {
  const { layer } = await read({
    'values.yaml': `${block}:\n  enabled: false\n  applicationId: a\n  processingGuarantee: at_least_once\n`,
  });
  expect(layer.has('practices.streamsGuarantee')).toBe(isRead);
});

test("Celery's early acknowledgement names its setting, and says that the code was not read", async () => {
  const { findings } = await read({ 'values.yaml': 'env:\n  CELERY_BROKER_URL: redis://redis:6379/0\n' });
  expect(findings).toMatchObject([
    {
      message: expect.stringContaining('Application code was not read'),
      advice: expect.stringContaining('Set task_acks_late=true'),
    },
  ]);
});
