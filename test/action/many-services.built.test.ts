import { describe, expect, it } from 'vitest';
import { changedQueue, editFile, manyServices } from '../docs/many-services.ts';
import { edit } from '../gate/laws/pull-request.ts';
import { production, services } from '../tools/settings/terraform-files.ts';
import { Pipeline } from './pipeline.ts';

const empty = { 'services/orders.yaml': null, 'services/reports.yaml': null, 'services/mail.yaml': null };
const base = { ...empty, ...manyServices };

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

describe('with a local Terraform module outside the directory of `from`', () => {
  const [root, queue] = ['envs/prod/main.tf', 'modules/queue/main.tf'];
  const open = (file: string, from: string, to: string): Promise<Pipeline> =>
    Pipeline.open(edit(production, file, from, to), { ...empty, ...production, ...services });

  it('fails only the service whose call changed', async () => {
    const pipeline = await open(root, '6000', '60');
    expect(await pipeline.github()).toMatchObject({ code: 1 });
    const [shown] = pipeline.comment.split('<details>');
    // AWS advises six times the timeout of the function, which is 15 min.
    expect(shown).toMatch(
      /2 passed, 1 failed.*✗ services\/billing.yaml.*Fix: [^\n]*envs\/prod\/main.tf:3[^\n]*1 h 30 min/s,
    );
    expect(shown).not.toMatch(/shipping|audit/);
  });

  it('reports an edit to a default once, for the services that rely on it', async () => {
    const pipeline = await open(queue, '432000', '1209600');
    expect(await pipeline.github()).toMatchObject({ code: 1 });
    const [shown = ''] = pipeline.comment.split('<details>');
    expect(shown).toMatch(/1 passed, 2 failed.*2 profiles with the same edit/s);
    expect(shown.match(/Fix: .*/g)).toEqual([expect.stringContaining(`${queue}:2`)]);
    expect(shown).not.toContain('audit');
  });

  it('is silent about an edit that changes no value', async () => {
    const pipeline = await open(queue, 'variable', '# A queue with its dead letters.\nvariable');
    expect(await pipeline.github()).toMatchObject({ code: 0, summary: expect.stringContaining('No plan differs') });
    expect(pipeline.host.comments).toEqual([]);
  });
});
