import { describe, expect, test } from 'vitest';
import { designOf, type Plan } from '../../../src/model/index.ts';
import { listSystems } from '../../../src/systems/index.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import type { Given } from '../given.ts';
import { listProblems, planQuickly } from '../soundness/matrix.ts';

const systems = listSystems();

const input = 'effect.idempotencyKeyWindow';

const withoutPeriod = systems
  .filter(({ designs, defaults }) => designs.join() === 'external-idempotency-key' && defaults.effect !== undefined)
  .filter(({ defaults }) => defaults.effect?.every(({ path }) => path !== input))
  .map(({ id }) => id);

// SQS retains a dead letter for 4 d, so a redrive can come that late.
const planCalls = (given: Given): Plan =>
  planQuickly({ source: 'sqs', store: 'postgres', throughput: '5/s', ...given });

const describeTables = ({ selected, figures }: Plan) => [
  designOf(selected).tables,
  ...(['window.effective', 'inbox.rows', 'inbox.bytes'] as const).map((id) => figures.get(id)?.value),
];

async function summarize(line: string): Promise<string> {
  const { stdout } = await runInMemory(`plan --source sqs --throughput 5/s ${line}`.split(' '));
  return stdout.replaceAll(/\s+/g, ' ');
}

test('the providers that publish no single period', () => {
  expect(withoutPeriod.toSorted()).toEqual(['idempotency-key-api', 'paypal', 'square', 'truelayer']);
});

describe.each(withoutPeriod)('%s', (database) => {
  test.each<Given>([{}, { design: 'provider-key' }])("gets Stripe's plan, without a warning: %o", (given) => {
    const [own, stripe] = [planCalls({ database, ...given }), planCalls({ database: 'stripe', ...given })];
    expect([own.selected.key, own.verdict.safe, listProblems(own)]).toEqual([stripe.selected.key, false, []]);
    expect(describeTables(own)).toEqual(describeTables(stripe));
  });

  test('is safe, with the same tables, given a key retention that covers a redrive', () => {
    const [unknown, short, long] = [{}, { [input]: '3 d' }, { [input]: '5 d' }].map((given) =>
      planCalls({ database, ...given }),
    );
    expect([short?.verdict.safe, long?.verdict.safe]).toEqual([false, true]);
    expect(long && describeTables(long)).toEqual(unknown && describeTables(unknown));
  });

  test('is asked for the period in the summary', async () => {
    const summary = await summarize(`--database ${database}`);
    expect(summary).toContain('must retain the key for 14 d');
    expect(summary).toMatch(/Decide How long does the provider retain a key\? .*: --provider-window 14d/);
    expect(summary).toContain('Recommended: idempotency key + reconciliation.');
    expect(summary).toContain('Before you repeat a call whose key may have expired, look it up at the provider.');
  });

  test('warns, but does not fail, if the key is all that protects a call', () => {
    const planned = planCalls({ database, design: 'provider-key', 'practices.callResults': 'dropped' });
    expect(listProblems(planned).map(({ rule, level }) => [rule, level])).toEqual([
      ['provider.results-dropped', 'warning'],
    ]);
  });
});

test('a stated key at an unnamed provider stays safe, on a condition that names the input', async () => {
  const summary = await summarize('--effect call --design provider-key');
  expect(summary).toMatch(/✓ Your design.*Safe if.*for at least 14 d\..*--provider-window/);
});

test("at-least-once with a window is not mistaken for the old saved name of a provider's key", async () => {
  const profile = 'source: sqs\ndatabase: paypal\nthroughput: 5/s\ndesign: at-least-once\nwindow: 7d\n';
  const { code } = await runInMemory(['plan', 'a.yaml', '--fail-on', 'failure'], {
    cwd: folderWith({ 'a.yaml': profile }),
  });
  expect(code).toBe(1);
});
