import { expect, test } from 'vitest';
import { inputAt, inputPaths } from '../../../src/model/inputs.ts';
import { fillRounded } from '../../../src/report/template.ts';
import { folderWith } from '../../cli/folder.ts';
import { omitMissingWords } from '../../ddl/missing-words.ts';
import { byEffort } from '../../effort.ts';
import type { Given } from '../given.ts';
import { findAbsurdValues, kindsInFormulas } from './absurd-values.ts';
import { commandLines, makeExtreme, readOutput, writeProfiles } from './outputs.ts';
import { tryPlan } from './properties.ts';
import { Dice, drawService } from './services.ts';
import { firstSeed, printFlags } from './suite.ts';
import { combine, rotateCases, sampleCases } from '../../sample-cases.ts';

test.each([
  '1–1 IOPS',
  'on 1 vCPUs',
  '+0.000524%',
  '0.0694 writes/s',
  'exactly 3.3010329903991437 GB',
  'at least 0 msg/day',
  'uses 8.3e-7% of',
  'a window of at least an\n  unknown number.',
  'the longest delay (an unknown number, assuming',
  'NaN rows',
  'for {window.required}',
])('"%s" is absurd', (text) => {
  expect(findAbsurdValues(text)).not.toEqual([]);
});

async function listFaults(given: Given, dice: Dice): Promise<readonly string[]> {
  const folder = folderWith(writeProfiles(given, dice));
  const faults: string[] = [];
  for (const line of commandLines) {
    const text = await readOutput(line, folder);
    // There is no code for some stores.
    if (text === undefined && !line.startsWith('ddl')) faults.push(`${line}: rejected`);
    const found = findAbsurdValues(omitMissingWords(text ?? ''), line.startsWith('explain') ? kindsInFormulas : []);
    faults.push(...found.map((fault) => `${line}: ${fault}`));
  }
  return faults;
}

test.each(['717121/day', '100000000/day'])('no output has an absurd value at %s', async (rate) => {
  const given = { 'source.system': 'sqs-standard', 'effect.system': 'mysql', 'workload.throughput': rate };
  expect(await listFaults(given, new Dice(1))).toEqual([]);
});

/** A random service states few choices, and a mistake in one has a text of its own. */
const statedChoices = inputPaths.flatMap((path) => {
  const input = inputAt(path);
  const values = input?.kind === 'choice' ? input.choices : input?.kind === 'switch' ? ['true', 'false'] : [];
  return values.map((value) => ({ [path]: value }));
});

const services: readonly Given[] = [
  { 'source.system': 'kafka', 'effect.system': 'postgres', 'workload.throughput': '50/s' },
  { 'source.system': 'sqs-standard', 'effect.system': 'dynamodb', 'outbox.relays': '2' },
];

test.each(sampleCases(services, 3))('no stated choice gives a finding with an absurd value for %j', (service) => {
  const own = rotateCases(combine(statedChoices, services)).filter(([, each]) => each === service);
  const plans = own.flatMap(([stated]) => tryPlan({ ...service, ...stated }) ?? []);
  const texts = plans.flatMap((planned) =>
    planned.findings.map(({ message, advice }) => fillRounded(`${message} ${advice}`, planned)),
  );
  expect(plans.length).toBeGreaterThan(0.9 * own.length);
  expect(texts.flatMap((text) => findAbsurdValues(text))).toEqual([]);
});

test.each(Array.from({ length: byEffort(3, 300) }, (_, index) => firstSeed + index))(
  'no output has an absurd value for the service of seed %i',
  async (seed) => {
    const dice = new Dice(seed + 2 ** 41);
    const given = makeExtreme(drawService(seed).given, dice);
    expect(await listFaults(given, dice), printFlags(given)).toEqual([]);
  },
);
