import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readSavedPlan } from '../../src/gate/index.ts';
import { loadProfile, plan, type Profile, renderJson, version } from '../../src/index.ts';
import { renewBaseline, snapshotSavedPlan } from '../../src/report/plan/snapshot.ts';
import { folderWith } from '../cli/folder.ts';
import { runInMemory } from '../cli/program.ts';
import { byEffort } from '../effort.ts';
import { drawService } from '../model/soundness/services.ts';
import { withoutKind } from '../model/given.ts';

function expectSameAgain(profile: Profile): void {
  const planned = plan(profile, { details: false });
  const reading = readSavedPlan(renderJson(planned));
  if (reading?.ok !== true) throw new Error(`the plan does not open: ${JSON.stringify(reading)}`);
  const again = renewBaseline(snapshotSavedPlan('saved.json', reading.document), profile);
  const listValues = ({ figures }: Pick<typeof again, 'figures'>) => [...figures].map(([id, { value }]) => [id, value]);
  expect(again.savedBy).toBeUndefined();
  expect(listValues(again)).toEqual(listValues(planned));
}

test.each(Array.from({ length: byEffort(5, 200) }, (_, seed) => seed))(
  'the saved plan of service %i is planned again with the same metrics',
  (seed) => expectSameAgain(withoutKind(drawService(seed).given)),
);

test('a saved plan whose measured retention replaces a framework default is planned again with the same metrics', () => {
  const text = `workload: { throughput: 50/s }
source: { system: rabbitmq }
effect: { system: masstransit }
inbox: { measured: { retention: 3 d } }`;
  expectSameAgain(loadProfile({ text }));
});

test.each([
  ['this version', 'an edited price file', version, 1],
  ['this version', 'the same price file', version, 0],
  ['an earlier version', 'the same price file', '0.2.0', 0],
])(
  'a cost budget on a baseline that %s saved fails only if prices changed, given %s',
  async (_name, change, savedBy, code) => {
    const cwd = folderWith({
      'prices.yaml': 'services: { aws-rds: { prices: { storage: 1 } } }',
      'a.yaml': 'extends: rabbitmq-to-postgres\ncost: { service: aws-rds, prices: prices.yaml }',
      'budgets.yaml': '[{ expression: cost.monthly, baseline: ±1% }]',
    });
    const run = (line: string) => runInMemory(line.split(' '), { cwd });
    await run('plan a.yaml --output saved.json');
    if (savedBy !== version) {
      // The earlier model had other costs.
      const saved = readFileSync(join(cwd, 'saved.json'), 'utf8')
        .replace(`"version": "${version}"`, `"version": "${savedBy}"`)
        .replace(/("cost\.monthly": \{\s*"value": )[\d.]+/, (_match, start: string) => `${start}1`);
      writeFileSync(join(cwd, 'saved.json'), saved);
    }
    if (change === 'an edited price file')
      writeFileSync(join(cwd, 'prices.yaml'), 'services: { aws-rds: { prices: { storage: 2 } } }');
    expect(await run('check a.yaml --baseline saved.json --budgets budgets.yaml')).toMatchObject({ code });
  },
);
