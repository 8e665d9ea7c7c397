import { expect, it } from 'vitest';
import { compareProtection } from '../../../src/gate/regressions.ts';
import { assessProtection, type Protection } from '../../../src/model/index.ts';
import { runInMemory } from '../../cli/program.ts';
import { log, planOf } from '../given.ts';

const service = 'plan --source sqs --database postgres --throughput 500/s --design inbox-table --fail-on failure';
const zeros = '--crash-rate 0/day --set consumer.errorRate=0% --set consumer.slowShare=0%';

it.each([
  ['practices.marker=before-effect', 'inbox.marker-before-effect', 'the message is lost'],
  ['practices.marker=after-effect', 'inbox.marker-after-effect', 'is applied again'],
  ['practices.uniqueness=read-before-write', 'inbox.check-then-apply', 'both apply'],
  ['practices.progress=on-receipt', 'progress.on-receipt', 'loses the message'],
])('%s fails whether or not every rate is 0', async (practice, rule, consequence) => {
  const counted = await runInMemory(`${service} --set ${practice}`.split(' '));
  const { code, stdout, stderr } = await runInMemory(`${service} --set ${practice} ${zeros} --width 400`.split(' '));
  expect([code, stderr]).toEqual([1, counted.stderr]);
  expect(stderr).toContain(rule);
  expect(stdout).toContain(consequence);
  expect(stdout).not.toMatch(/Correct this|up to 0 /);
});

it('compares a risk by its id, however it is worded', () => {
  const protect = (rate: string): Protection =>
    assessProtection(planOf({ ...log, design: 'stored-offsets-only', 'producer.upstreamRetryRate': rate }));
  const [low, high] = [protect('0.1%'), protect('5%')];
  const reworded = { ...low, risks: low.risks.map((risk) => ({ ...risk, text: 'other words' })) };
  expect(compareProtection(reworded, low).regressions).toEqual([]);
  // 5% and 0.1% of 8,640,000 messages a day
  expect(compareProtection(reworded, high).regressions[0]?.message).toContain(
    '(up to 432,000 msg/day, was 8,640 msg/day)',
  );
});
