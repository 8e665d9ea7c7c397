import { readdirSync } from 'node:fs';
import type * as library from '../../src/index.ts';

type Library = Pick<typeof library, 'loadProfile' | 'plan'>;

const presetNames = readdirSync(new URL('../../presets', import.meta.url)).map((file) => file.replace('.yaml', ''));

/** Services in which a preset or a choice of the planner meets a value that the user typed, by name. */
export const serviceGrid = new Map<string, (release: Library) => library.Profile>();

for (const preset of presetNames)
  for (const multiple of [0.1, 1, 3, 10, 100])
    serviceGrid.set(`preset ${preset} ${multiple}`, ({ loadProfile }) => {
      const own = Number(loadProfile({ preset }).inputs.get('workload.throughput')?.value);
      return loadProfile({ preset, values: { throughput: own * multiple } });
    });

for (const source of ['kafka', 'kinesis', 'sqs'])
  for (const store of ['redis', 'dynamodb', 'elasticache', 'supabase'])
    for (const effect of ['update', 'call'] as const)
      for (const throughput of ['50/s', '5000/s'])
        for (const window of ['1h', '24h', '14d'])
          serviceGrid.set(['store', source, store, effect, throughput, window].join(' '), ({ loadProfile }) =>
            loadProfile({ values: { source, database: 'postgres', store, effect, throughput, window } }),
          );

/** The design that a release selects, its verdict and its problems. */
export function describeService(release: Library, load: (release: Library) => library.Profile): string {
  const { assessment, verdict, findings } = release.plan(load(release), { comparison: false, unused: false });
  const problems = findings.filter(({ level }) => level !== 'info').map(({ level, rule }) => `${level} ${rule}`);
  return [assessment.key, verdict.safe ? 'tick' : 'no tick', ...problems.toSorted()].join(', ');
}
