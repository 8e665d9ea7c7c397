import * as v from 'valibot';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { planSchema } from '../../src/documents/plan.ts';
import { readSavedPlan } from '../../src/gate/index.ts';
import { InputError, loadProfile, plan, renderJson } from '../../src/index.ts';
import { inputs } from '../../src/model/inputs/index.ts';
import type { InputDeclaration } from '../../src/model/inputs/input.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { byEffort } from '../effort.ts';
import type { Given } from '../model/given.ts';
import { designNames, routes } from '../model/laws/services.ts';
import { sampleCases } from '../sample-cases.ts';

/** The usual value of an input, and those that remove its limit. */
function listValues(declaration: InputDeclaration): readonly string[] {
  if (declaration.kind === 'choice') return declaration.choices;
  if (declaration.kind === 'switch') return ['true', 'false'];
  if (declaration.kind !== 'quantity') return [];
  const usual = declaration.example ?? declaration.default ?? '1';
  return [usual, 'none', usual.replace(/[\d.,]+/, '0'), usual.replace(/[\d.,]+/, '1e9')];
}

const assignments = Object.entries<InputDeclaration>(inputs).flatMap(([path, declaration]) =>
  listValues(declaration).map((value): Given => ({ [path]: value })),
);

function isValid(values: Given): boolean {
  try {
    loadProfile({ values });
    return true;
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}

const addValid = (base: Given, additions: readonly Given[]): Given =>
  additions.reduce((values, added) => (isValid({ ...values, ...added }) ? { ...values, ...added } : values), base);

function expectToOpen(text: string): void {
  expect(v.safeParse(planSchema, JSON.parse(text)).issues?.map((issue) => v.getDotPath(issue))).toBeUndefined();
  expect(readSavedPlan(text)).toMatchObject({ ok: true });
}

const save = (values: Given): string => renderJson(plan(loadProfile({ values }), { unused: false }));

const additions = fc.tuple(
  fc.constantFrom<Given>({}, ...designNames.map((design) => ({ design }))),
  fc.constantFrom<Given>({}, { cost: 'aws' }, { cost: 'gcp' }),
  fc.array(fc.constantFrom(...assignments), { minLength: 12, maxLength: 12 }),
);

test.each(sampleCases(routes, 4).map((route, seed) => ({ route, seed })))(
  'a plan of $route matches its schema and can be loaded, also with extreme values',
  ({ route, seed }) => {
    const base = { ...route, throughput: '5/s', 'processing-time': '2s' };
    expectToOpen(save(base));
    for (const [design, cost, others] of fc.sample(additions, { seed, numRuns: byEffort(1, 3) }))
      expectToOpen(save(addValid(base, [design, cost, ...others])));
  },
);

test.each([
  '--source bullmq --processing-time 2s',
  '--source sqs --processing-time 2s --set consumer.renewEvery=10s',
  '--source kafka --design inbox --window forever --set retention.ms=-1',
  '--source rabbitmq --processing-time 2s --set consumer.prefetch=0 --set x-delivery-limit=-1',
  '--source kinesis --set consumer.framework=lambda --set MaximumRetryAttempts=-1',
  // The dedup table of a design that cannot run has no window.
  '--source jetstream --effect external-call --design stored-offsets --set outbox.checkpointInterval=15min',
])('a saved plan with %s can be used as its own baseline', async (flags) => {
  const cwd = folderWith({});
  const line = ['plan', '--database=postgres', '--throughput=5/s', ...flags.split(' ')];
  const { stdout } = await runInMemory([...line, '--json'], { cwd });
  expectToOpen(stdout);
  await runInMemory([...line, '-o', 'saved.json'], { cwd });
  expect(await runInMemory(['diff', 'saved.json', 'saved.json'], { cwd })).toMatchObject({ code: 0, stderr: '' });
  expect(await runInMemory([...line, '--baseline', 'saved.json', '--fail-on', 'budget'], { cwd })).toMatchObject({
    code: 0,
  });
});
