import type * as library from '../../src/index.ts';

const sources = ['kafka', 'kinesis', 'sqs-standard', 'rabbitmq', 'stripe'];
const databases = ['postgres', 'mysql', 'dynamodb', 'mongodb', 'redis', 'sqlserver', 'clickhouse'];
const effects = ['relative', 'append', 'external-call'];
const rates = ['5/s', '250/s', '2000/s', '12000/s', '150000/s'];

const extras: Readonly<Record<string, Readonly<Record<string, object>>>> = {
  plain: {},
  peak: { workload: { peakFactor: 5 }, horizons: { outage: '8h', deadLetter: '10d' } },
  priced: { cost: { service: 'aws' } },
};

const isPriced = (database: string): boolean => !['mongodb', 'sqlserver'].includes(database);

/** The profiles of a grid of services, by name. They leave every choice to the planner. */
export const grid = new Map<string, string>();
for (const source of sources)
  for (const database of databases)
    for (const effect of effects)
      for (const rate of rates)
        for (const [name, extra] of Object.entries(extras)) {
          if (name === 'priced' && !isPriced(database)) continue;
          const profile = {
            ...extra,
            source: { system: source },
            effect: { system: database, kind: effect },
            workload: { throughput: rate, ...extra['workload'] },
          };
          grid.set([source, database, effect, rate, name].join(' '), JSON.stringify(profile));
        }

/** The design that a release selects for a profile, with its window, batch, shards and other chosen values. */
export function describeChoices(
  { loadProfile, plan }: Pick<typeof library, 'loadProfile' | 'plan'>,
  text: string,
): string {
  const { selected, decisions } = plan(loadProfile({ text }), { comparison: false, unused: false });
  const chosen = decisions.filter(({ kind }) => kind === 'chosen').map(({ input, value }) => `${input}=${value}`);
  return [selected.key, ...chosen.toSorted()].join(' ');
}
