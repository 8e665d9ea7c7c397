import { expect, test } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';

async function planFrom(files: Readonly<Record<string, string>>): Promise<string> {
  const line = 'plan --throughput 50/s --design inbox-table --window 15d --from app --full --width 400';
  const { stdout, stderr } = await runInMemory(line.split(' '), { cwd: folderWith(files) });
  if (stdout === '') throw new Error(stderr);
  return stdout;
}

const terraform = (idle: string) => ({
  'app/main.tf': `resource "azurerm_servicebus_queue" "billing" {\n  name = "billing"\n  auto_delete_on_idle = "${idle}"\n}\n`,
});
const arm = (idle: string) => ({
  'app/main.json': JSON.stringify({
    resources: [
      { type: 'Microsoft.ServiceBus/namespaces/queues', name: 'bus/billing', properties: { autoDeleteOnIdle: idle } },
    ],
  }),
});
const pubSub = (idle: string) => ({
  'app/main.tf': `resource "google_pubsub_subscription" "billing" {\n  name = "billing"\n  expiration_policy {\n    ttl = "${idle}"\n  }\n}\n`,
});

test.each([
  ...[terraform, arm].flatMap((write) => [
    ...['P3650D', 'P365D', 'P10675199DT2H48M5.4775807S'].map((idle) => [idle, write.name, false, write(idle)] as const),
    ...['PT10M', 'P364D'].map((idle) => [idle, write.name, true, write(idle)] as const),
  ]),
  ['315360000s', 'Pub/Sub', false, pubSub('315360000s')] as const,
  ['86400s', 'Pub/Sub', true, pubSub('86400s')] as const,
  ['315360000', 'a unit that is not known', true, terraform('315360000')] as const,
])('an idle time of %s in %s is reported as not read: %s', async (_idle, _format, isReported, files) => {
  expect((await planFrom(files)).includes('settings.not-read')).toBe(isReported);
});
