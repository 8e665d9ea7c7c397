import { expect, test } from 'vitest';
import { runInMemory } from '../../cli/program.ts';

async function run(command: string, service: string): Promise<string> {
  const line = `${command} --source sqs --database elasticache --throughput 20/s --cost ${service}`;
  return (await runInMemory(line.split(' '))).stdout.replaceAll(/\s+/g, ' ');
}

test.each([
  'plan',
  'plan --full',
  'plan --format markdown',
  'plan --effect call',
  'plan --full --set inbox.eviction=volatile-lru --set inbox.memory=1GB',
  'ddl',
])('%s asks for noeviction on nodes, but not on a serverless cache', async (command) => {
  expect(await run(command, 'aws-elasticache')).toContain('noeviction');
  const serverless = await run(command, 'aws-elasticache-serverless');
  expect(serverless).not.toContain('noeviction');
  expect(serverless.replaceAll(' -- ', ' ')).toContain('below its storage limit');
});
