// A queue module and a function module, as a team with many queues has them.
import { type Files, writeResource } from './write-files.ts';

export const writeCall = (name: string, source: string, ...lines: readonly string[]): string =>
  `module "${name}" {\n${[`source = "${source}"`, ...lines].join('\n')}\n}\n`;

export const writeOutput = (name: string, value: string): string => `output "${name}" {\nvalue = ${value}\n}\n`;

/** The defaults are on lines 1 to 3. */
export const queueModule = `variable "visibility" { default = 5400 }
variable "keep" { default = 432000 }
variable "has_dlq" { default = true }
resource "aws_sqs_queue" "dlq" {
  count                     = var.has_dlq ? 1 : 0
  message_retention_seconds = var.keep
}
resource "aws_sqs_queue" "this" {
  visibility_timeout_seconds = var.visibility
  message_retention_seconds  = 86400
  redrive_policy = var.has_dlq ? jsonencode({
    deadLetterTargetArn = aws_sqs_queue.dlq[0].arn
    maxReceiveCount     = 5
  }) : null
}
${writeOutput('arn', 'aws_sqs_queue.this.arn')}${writeOutput('queue', 'aws_sqs_queue.this')}`;

export const writeMapping = (name: string, queue: string, ...lines: readonly string[]): string =>
  writeResource('aws_lambda_event_source_mapping', name, `event_source_arn = ${queue}`, ...lines);

const workerModule = `variable "queue" {}
variable "timeout" { default = 30 }
${writeResource('aws_lambda_function', 'this', 'timeout = var.timeout')}${writeMapping(
  'this',
  'var.queue',
  'function_name = aws_lambda_function.this.arn',
  'function_response_types = ["ReportBatchItemFailures"]',
)}`;

export const modules: Files = { 'modules/queue/main.tf': queueModule, 'modules/worker/main.tf': workerModule };

/** Three services in `envs/prod`. Only audit sets the retention, on line 10, and billing the timeout, on line 3. */
export const production: Files = {
  ...modules,
  'envs/prod/main.tf': [
    writeCall('billing', '../../modules/queue', 'visibility = 6000'),
    writeCall('shipping', '../../modules/queue'),
    writeCall('audit', '../../modules/queue', 'keep = 518400'),
    writeCall('invoicer', '../../modules/worker', 'queue = module.billing.arn', 'timeout = 900'),
    writeCall('shipper', '../../modules/worker', 'queue = module.shipping.arn'),
  ].join(''),
};

export const writeProfile = (from: string): string =>
  `from: ${from}\ndatabase: postgres\ndesign: inbox-table\nwindow: 7 d\nthroughput: 20/s\n`;

export const services: Files = Object.fromEntries(
  ['billing', 'shipping', 'audit'].map((name) => [`services/${name}.yaml`, writeProfile(`../envs/prod#${name}`)]),
);
