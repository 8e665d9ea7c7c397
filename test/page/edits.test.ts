import { join } from 'node:path';
import { expect, it } from 'vitest';
import { addChanges, noEdits } from '../../src/page/edits.ts';
import { deriveState, type PageState } from '../../src/page/state.ts';
import { renderNote } from '../../src/report/note/design-note.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { readEmbeddedData } from './embedded.ts';
import { commandLinePlan, numbersOf } from './figures.ts';

const kafka = '--source=kafka --database=postgres --throughput=2000/s';

async function openLink(flags: string, settings: string): Promise<PageState> {
  const page = await readEmbeddedData(flags.split(' '));
  return deriveState(page, addChanges(page, noEdits, new Map(new URLSearchParams(settings))));
}

async function expectPlanOf({ plan }: PageState, flags: string): Promise<void> {
  const expected = await commandLinePlan(flags.split(' '));
  expect(numbersOf({ figures: Object.fromEntries(plan.figures) })).toEqual(numbersOf(expected));
}

it.each([
  ['', 'workload.throughput=9/s&throughput=3/s', 'workload.throughput=3/s', '--throughput=3/s'],
  ['', 'Retry_Rate=1%25&producer.retryRate=2%25', 'producer.retryRate=2%', '--retry-rate=2%'],
  ['', 'inbox.window=9d&window=forever', 'inbox.window=forever', '--window=forever'],
  ['', 'source=sqs&source.system=rabbitmq', 'source.system=rabbitmq', '--source=rabbitmq'],
  ['', 'source=queue', 'source.kind=queue', '--set=source.kind=queue'],
  ['', 'batch-size=50', 'consumer.fetch=50', '--batch-size=50'],
  ['', 'batch-size=5&source=sqs', 'consumer.batch=5 source.system=sqs', '--source=sqs --batch-size=5'],
  ['', 'inbox.window=9d&inbox={window: 8d}', 'inbox={window: 8d}', '--window=8d'],
  ['', 'effect.then=call&effect=insert', 'effect.then=call effect.kind=insert', '--effect=insert,call'],
  [' --peak=2x', 'workload.peakFactor=&peak=3x', 'workload.peakFactor=', '--peak=1x'],
  [' --effect=insert,call', 'effect=update', 'effect.kind=update effect.then=', '--effect=update'],
])('on a page with "%s", the keys %s are the changes %s', async (own, settings, changes, flags) => {
  const state = await openLink(kafka + own, settings);
  expect([...state.edits.changes].map((change) => change.join('=')).join(' ')).toBe(changes);
  await expectPlanOf(state, `${kafka} ${flags}`);
});

it.each([
  ['--peak=6000/s', 'throughput=1000/s', '--peak=6000/s --throughput=1000/s'],
  ['--set=peak=6000/s', 'throughput=1000/s', '--peak=6000/s --throughput=1000/s'],
  ['--peak=6000/s --peak=2x', 'throughput=1000/s', '--peak=2x --throughput=1000/s'],
  ['--peak=6000/s', 'peak=', '--peak=1x'],
  ['--batch-size=5', 'source=sqs', '--batch-size=5 --source=sqs'],
  ['--set=consumer.drainRate=3x', 'throughput=1000/s', '--set=consumer.drainRate=3x --throughput=1000/s'],
])('%s keeps its meaning after the change %s', async (own, settings, flags) => {
  await expectPlanOf(await openLink(`${kafka} ${own}`, settings), `${kafka} ${flags}`);
});

it('the peak of a stored profile stays a factor', async () => {
  const text = 'source: kafka\ndatabase: postgres\nthroughput: 3000/s\npeak: 6000/s\n';
  const file = join(folderWith({ 'service.yaml': text }), 'service.yaml');
  await expectPlanOf(await openLink(file, 'throughput=1000/s'), `${kafka} --throughput=1000/s --peak=2x`);
});

it.each([
  ['window=seven&throughput=5/s&foo=1&partitions=12', 'foo inbox.window', '--throughput=5/s --partitions=12'],
  ['peak=3000/s&throughput=5000/s&window=9d', 'workload.throughput', '--peak=3000/s --window=9d'],
  ['effect.then=insert&effect.kind=call&row-size=big', 'inbox.rowSize', '--effect=call,insert'],
])('of the changes %s, the plan leaves out only %s', async (settings, rejected, flags) => {
  const state = await openLink(kafka, settings);
  expect([...state.rejected.keys()].toSorted().join(' ')).toBe(rejected);
  expect([...state.rejected.values()].map(({ length }) => length)).toEqual(rejected.split(' ').map(() => 1));
  await expectPlanOf(state, `${kafka} ${flags}`);
});

it.each(['--preset=payments-ledger', '--preset=sqs-to-postgres --cost=aws', `${kafka} --set=max.poll.records=50`])(
  'the Markdown that the page of %s writes is that of the command line',
  async (flags) => {
    const { plan, answer, gate } = await openLink(flags, '');
    const { stdout } = await runInMemory(['plan', ...flags.split(' '), '--format=markdown']);
    expect(renderNote(plan, answer, gate)).toBe(stdout);
  },
);
