import { expect, it } from 'vitest';
import { isHarmless } from '../../../src/route/keys.ts';

it.each([
  'tags.team',
  '%dev.mp.messaging.incoming.orders.connector',
  'queues.billing.tags.team',
  'stackTags.team',
  'labels.app.kubernetes.io/version',
  'logging.level.org.apache.kafka',
  'LOGGING_LEVEL_ORG_APACHE_KAFKA',
  'quarkus.log.category."io.smallrye.reactive.messaging".level',
  'management.health.rabbit.enabled',
  'tracing_config.mode',
  'containers.worker.image',
  'containers.worker.resources.limits.memory',
  'containers.worker.readinessProbe.periodSeconds',
  'environment.variables.OTEL_SERVICE_NAME',
  'spring.rabbitmq.password',
  'aws_cloudwatch_metric_alarm',
])('passes over %s', (key) => {
  expect(isHarmless([key])).toBe(true);
});

it.each([
  'log.retention.hours',
  'KAFKA_LOG_CLEANUP_POLICY',
  'labels.strimzi.io/cluster',
  'mp.messaging.incoming.alerts.failure-strategy',
  'mp.messaging.incoming.image-uploads.enabled',
  'spring.cloud.stream.bindings.metrics-in-0.destination',
  'containers.image-resizer.env.BATCH',
  'queues.logging.delay_seconds',
  'containers.worker.livenessProbe.httpGet.path',
  'volumes.credentials.secret.secretName',
  'ALERTS_TOPIC',
  'IMAGE_TIMEOUT',
  'memory_storage',
])('does not pass over %s', (key) => {
  expect(isHarmless([key])).toBe(false);
});
