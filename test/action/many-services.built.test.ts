import { expect, it } from 'vitest';
import { changedQueue, editFile, manyServices } from '../docs/many-services.ts';
import { Pipeline } from './pipeline.ts';

const base = {
  'services/orders.yaml': null,
  'services/reports.yaml': null,
  'services/mail.yaml': null,
  ...manyServices,
};

it('fails only the service whose queue changed', async () => {
  const pipeline = await Pipeline.open(changedQueue, base);
  const { code, log } = await pipeline.github();
  expect(code, log).toBe(1);
  const [open] = pipeline.comment.split('<details>');
  expect(open).toMatch(/2 passed, 1 failed.*✗ services\/shipping.yaml.*14 d.*infra\/queues.tf:8/s);
  expect(open).not.toContain('billing');
});

it('reports an edit of the shared file once, and fails the service that exceeds the company budget', async () => {
  // Billing grows from 50 GB to 151 GB, and shipping from 19 GB to 57 GB.
  const pipeline = await Pipeline.open(editFile('shared/company.yaml', '7 d', '21 d'), base);
  expect(await pipeline.github()).toMatchObject({ code: 1 });
  expect(pipeline.comment).toMatch(
    /2 passed, 1 failed.*3 profiles with the same edit.*Failed budget in services\/billing.yaml/s,
  );
});

it('is silent about a queue that no profile names', async () => {
  const added = editFile('infra/queues.tf', 'resource', 'resource "aws_sqs_queue" "audit" {}\nresource');
  const pipeline = await Pipeline.open(added, base);
  expect(await pipeline.github()).toMatchObject({ code: 0, summary: expect.stringContaining('No plan differs') });
  expect(pipeline.host.comments).toEqual([]);
});
