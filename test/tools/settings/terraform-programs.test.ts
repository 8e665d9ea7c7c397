import { expect, test } from 'vitest';
import { readFolder, writeResource } from './write-files.ts';

const name = 'SPRING_KAFKA_CONSUMER_AUTO_OFFSET_RESET';
const writeService = (line: string): string => writeResource('aws_ecs_service', 'a', line);

test.each([
  { 'a.tf': `locals {\nenv = { ${name} = "latest" }\n}\n${writeService('env = local.env')}` },
  { 'a.tf': `variable "env" {}\n${writeService('env = var.env')}`, 'terraform.tfvars': `env = { ${name} = "latest" }` },
])('an environment variable is read through a local value or a variable (%#)', async (files) => {
  expect((await readFolder(files)).values).toContainEqual(expect.objectContaining({ value: 'latest' }));
});

test.each([
  writeService(`env = merge(var.more, { ${name} = "latest" })`),
  writeService(`env = jsonencode(concat([{ name = "${name}", value = "latest" }], var.more))`),
  writeService(`env = var.on ? { name = "${name}", value = "latest" } : null`),
  writeService(`env = { ${name} = "latest", (var.name) = 1 }`),
  writeResource('aws_msk_configuration', 'a', 'server_properties = <<E\nlog.retention.hours = ${var.hours}\nE'),
  writeResource('kubernetes_config_map', 'a', 'data = { "a.properties" = "max.poll.records=${var.n}\\n" }'),
])('a setting in an expression that is not evaluated is reported (%#)', async (text) => {
  const { values, findings } = await readFolder({ 'a.tf': text });
  expect(values).toEqual([]);
  expect(findings).toMatchObject([{ rule: 'settings.not-read' }]);
});

test('an override replaces the blocks of its name, and leaves other dynamic blocks', async () => {
  const generate = (block: string, line: string): string =>
    `dynamic "${block}" {\nfor_each = [1]\ncontent {\n${line}\n}\n}`;
  const writeSubscription = (line: string): string => writeResource('google_pubsub_subscription', 'a', line);
  const { values } = await readFolder({
    'a.tf': writeSubscription(generate('dead_letter_policy', 'max_delivery_attempts = 7')),
    'override.tf': writeSubscription(generate('expiration_policy', 'ttl = ""')),
  });
  expect(values).toContainEqual(expect.objectContaining({ input: 'source.deliveries', value: 7 }));
});
