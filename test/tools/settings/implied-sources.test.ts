import { expect, test } from 'vitest';
import { readSettings } from './read-settings.ts';

const mapping = `resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn        = aws_dynamodb_table.orders.stream_arn
  starting_position       = "LATEST"
  maximum_retry_attempts  = 0
  function_response_types = ["ReportBatchItemFailures"]
}`;

test.each([
  ['main.tf', mapping, 'source.system', 'dynamodb-streams'],
  ['main.tf', mapping, 'consumer.retryLimit', 0],
  ['main.tf', mapping, 'consumer.retryScope', 'item'],
  ['.env', 'CELERY_BROKER_URL=redis://cache\nCELERY_TASK_ACKS_LATE=true', 'source.system', 'celery'],
  ['.env', 'CELERY_BROKER_URL=redis://cache\nCELERY_TASK_ACKS_LATE=false', 'source.system', 'celery'],
  ['.env', 'CELERY_BROKER_URL=amqp://rabbit\nCELERY_TASK_ACKS_LATE=true', 'source.system', 'rabbitmq'],
  ['host.json', '{"serviceBus": {"autoRenewTimeout": "00:10:00"}}', 'consumer.leaseRenewal', 600],
])('file %# (%s) is read', async (name, text, path, value) => {
  const { layer } = await readSettings([{ name, bytes: new TextEncoder().encode(text) }], []);
  expect(layer.get(path)?.value).toBe(value);
});
