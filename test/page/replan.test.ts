import { expect, it } from 'vitest';
import type { Plan } from '../../src/model/index.ts';
import { hasOneWindow } from '../../src/model/inputs.ts';
import { replan } from '../../src/page/replan.ts';
import { readEmbeddedData } from './embedded.ts';
import { commandLinePlan, numbersOf } from './figures.ts';

const kafka = '--source=kafka --database=postgres --throughput=2000/s';

async function replanPage(flags: string, changes: Readonly<Record<string, string>>): Promise<Plan> {
  const result = replan(await readEmbeddedData(flags.split(' ')), { changes: new Map(Object.entries(changes)) });
  if (!result.ok) throw new Error(JSON.stringify(result.faults));
  return result.plan;
}

async function expectPlanOf({ figures, findings }: Plan, flags: string): Promise<void> {
  const expected = await commandLinePlan(flags.split(' '));
  expect(numbersOf({ figures: Object.fromEntries(figures) })).toEqual(numbersOf(expected));
  expect(findings.map(({ rule }) => rule)).toEqual(expected.findings.map(({ rule }) => rule));
}

it('still knows that a window was measured', async () => {
  const flags = `${kafka} --design=inbox-table --set=inbox.measured.retention=10d --set=inbox.measured.deletedRows=0`;
  const planned = await replanPage(flags, { 'source.partitions': '12' });
  expect(planned.findings.map(({ rule }) => rule)).toContain('table.window-measured');
  await expectPlanOf(planned, `${flags} --partitions=12`);
});

it('still knows which flag set the window of the dedup table', async () => {
  const shared = await readEmbeddedData(`${kafka} --design=stored-offsets --window=2h`.split(' '));
  expect(hasOneWindow(shared.profile)).toBe(true);
  const own = await readEmbeddedData(`${kafka} --design=stored-offsets --window=2h --resend-window=2h`.split(' '));
  expect(hasOneWindow(own.profile)).toBe(false);
  expect(own.profile.inputs.get('inbox.shortWindow.length')?.outranksWindow).toBe(true);
});

const offsets = `${kafka} --design=stored-offsets`;

it.each<[string, Record<string, string>, string]>([
  [offsets, { 'inbox.window': '2h' }, `${offsets} --window=2h`],
  [`${offsets} --window=3d`, { 'inbox.window': '2h' }, `${offsets} --window=2h`],
  [`${offsets} --window=3d`, { 'inbox.window': '' }, offsets],
  [`${offsets} --window=3d`, { design: '' }, `${kafka} --window=3d`],
  [`${kafka} --window=3d`, { design: 'stored-offsets' }, `${offsets} --window=3d`],
  [`${offsets} --resend-window=1h`, { 'inbox.window': '2h' }, `${offsets} --resend-window=1h --window=2h`],
  [kafka, { 'inbox.window': 'forever' }, `${kafka} --window=forever`],
  [`${kafka} --window=7d`, { 'inbox.window': 'forever' }, `${kafka} --window=forever`],
  [`${kafka} --window=forever`, { 'inbox.window': '9d' }, `${kafka} --window=9d`],
  [kafka, { 'workload.peakFactor': '6000/s' }, `${kafka} --peak=6000/s`],
  [`${kafka} --effect=insert,call`, { 'effect.kind': 'relative' }, `${kafka} --effect=update,call`],
])('the page of %s with %j plans as %s', async (flags, changes, expected) => {
  await expectPlanOf(await replanPage(flags, changes), expected);
});
