// Each message about a chart's value that is not read says how to have it read.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { edit, review } from '../../gate/laws/pull-request.ts';
import { type Files, planFrom, runWith, writeTopic } from './write-files.ts';

const [, title] = /^# (.+)/.exec(readFileSync(new URL('../../../docs/helm.md', import.meta.url), 'utf8')) ?? [];
const advice = `Pass the output of helm template instead of the chart. See "${title}" in the manual.`;

const writeChart = (values: string, ...config: readonly string[]): Files => ({
  'chart/Chart.yaml': 'name: orders\n',
  'chart/values.yaml': values,
  'chart/templates/topic.yaml': writeTopic('orders', 'config:', ...config.map((line) => `  ${line}`)),
});

const config = 'config:\n  retention.ms: 86400000\n';
const variables = 'extraEnv:\n  - name: SPRING_KAFKA_CONSUMER_AUTO_OFFSET_RESET\n    value: earliest\n';

const charts: Readonly<Record<string, Files>> = {
  toYaml: writeChart(config, '{{- toYaml .Values.config | nindent 4 }}'),
  tpl: writeChart('retention: "86400000"\n', 'retention.ms: {{ tpl .Values.retention . }}'),
  include: writeChart('', 'retention.ms: {{ include "retention" . }}'),
  range: writeChart(config, '{{- range $key, $value := .Values.config }}', '{{ $key }}: {{ $value }}', '{{- end }}'),
  'an unknown condition': writeChart('', '{{- if include "long" . }}', 'retention.ms: 86400000', '{{- end }}'),
  'a value that is not set': writeChart('', 'retention.ms: {{ .Values.retention }}'),
  'a value that another file overrides': {
    ...writeChart('retention: 86400000\n', 'retention.ms: {{ .Values.retention }}'),
    'argo/app.yaml': 'helm:\n  valuesObject:\n    retention: 1000\n',
  },
  'a variable in the values': { 'chart/values.yaml': variables },
  'a variable in the values that overrides the application': {
    'chart/values.yaml': variables,
    'app/application.yml': 'spring.kafka.consumer.auto-offset-reset: none\n',
  },
  'several settings': writeChart('', 'retention.ms: {{ include "a" . }}', 'cleanup.policy: {{ include "b" . }}'),
};

test.each(Object.entries(charts))('settings and plan advise rendering %s', async (_title, files) => {
  expect((await runWith(files, 'settings .')).text).toContain(advice);
  expect((await runWith(files, `${planFrom} --source kafka --design inbox-table --window 8d`)).text).toContain(advice);
});

test('a value outside a chart gets no such advice', async () => {
  const { text } = await runWith(
    { 'templates/application.yml': 'spring.kafka.listener.ack-mode: ${MODE}\n' },
    'settings .',
  );
  expect(text).toContain('settings.not-read');
  expect(text).not.toContain('helm');
});

const service = {
  'services/orders.yaml':
    'database: postgres\ndesign: inbox-table\nthroughput: 50/s\nwindow: 8 d\nsource: kafka\nfrom: ../chart\n',
};

test('the comment on an edit to an unread value advises rendering', async () => {
  const base = { ...service, 'chart/values.yaml': variables };
  const { comment } = await review(base, edit(base, 'chart/values.yaml', 'earliest', 'latest'));
  expect(comment).toContain(`Review it yourself. ${advice}`);
});

test('the failure for a value that is no longer read advises rendering', async () => {
  const base = { ...service, ...writeChart('', 'retention.ms: 86400000') };
  const { json } = await review(base, { ...base, ...charts['include'] });
  const failure = json.profiles[0]?.findings.find(({ rule }) => rule === 'baseline.setting-not-read');
  expect(failure?.advice).toContain(advice);
});
