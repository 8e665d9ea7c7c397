import { expect, test } from 'vitest';
import { type Files, review } from './laws/pull-request.ts';

const profile = 'database: postgres\ndesign: inbox-table\nthroughput: 50/s\nwindow: 15 d\n';
const variable = 'SPRING_KAFKA_CONSUMER_PROPERTIES_MAX_POLL_INTERVAL_MS';

const chart = (name: string): Files => ({
  'services/billing.yaml': `${profile}source: kafka\nfrom: [../chart, ../kafka]\n`,
  'kafka/server.properties': 'log.retention.hours=120\n',
  'chart/Chart.yaml': 'apiVersion: v2\nname: billing\nversion: 1.0.0\n',
  'chart/values.yaml': `extraEnv:\n  - name: ${name}\n    value: "900000"\n`,
  'chart/templates/deployment.yaml': `apiVersion: apps/v1
kind: Deployment
metadata:
  name: billing
spec:
  template:
    spec:
      containers:
        - name: billing
          env:
            {{- toYaml .Values.extraEnv | nindent 12 }}
`,
});

const client = (line: string): Files => ({
  'services/billing.yaml': `${profile}source: kafka\nfrom: [../app, ../kafka]\n`,
  'kafka/server.properties': 'log.retention.hours=120\n',
  'app/application.properties': `spring.kafka.consumer.group-id=billing\nspring.kafka.consumer.auto-offset-reset=none\n${line}\n`,
});
const pollInterval = 'spring.kafka.consumer.properties.max.poll.interval.ms';

const queue = (line: string): Files => ({
  'services/billing.yaml': `${profile}from: ../infra\n`,
  'infra/main.tf': `variable "kept" {}\nresource "aws_sqs_queue" "billing" {\n  name = "billing"\n  ${line}\n}\n`,
});

test.each([
  [variable, chart('PORT'), chart(variable)],
  ['max.poll.interval.ms', client(''), client(`${pollInterval}=\${POLL}`)],
])('adding the unread client setting %s passes, and the comment names it', async (name, base, head) => {
  const { code, comment, json } = await review(base, head);
  expect(code).toBe(0);
  expect(comment).toContain(name);
  expect(json.profiles[0]?.findings).toContainEqual(
    expect.objectContaining({ rule: 'settings.not-read', level: 'warning' }),
  );
});

test.each([
  ['client', client(`${pollInterval}=600000`), client(`${pollInterval}=\${POLL}`)],
  ['queue', queue('message_retention_seconds = 432000'), queue('message_retention_seconds = var.kept')],
])('a setting of a %s that becomes unreadable fails', async (_, base, head) => {
  const { regressions, comment } = await review(base, head);
  expect(regressions).toEqual(['baseline.setting-not-read']);
  expect(comment).toContain('could be read in the baseline');
});

test("an unknown value in place of a queue's default fails, and is not said to have been read", async () => {
  const { regressions, comment } = await review(queue(''), queue('message_retention_seconds = var.kept'));
  expect(regressions).toEqual(['baseline.setting-not-read']);
  expect(comment).toContain('may replace a value that the baseline was checked with');
  expect(comment).not.toContain('could be read');
});
