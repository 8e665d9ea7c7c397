// What the benchmark runs through the CLI.
import type { CommandName } from '../../../src/cli/commands/index.ts';
import { type DocumentKind, listFormatNames } from '../../../src/cli/output/formats.ts';
import {
  addRanges,
  addRetryRange,
  doubleRate,
  drawFleet,
  drawProfile,
  printProfile,
  type Scale,
  type Service,
  writeFile,
  writeFleet,
  writeLog,
  writeRepository,
} from './inputs.ts';

/** One measurement. Each round has another input, and an empty folder for its files. */
export interface Run {
  readonly scale: Scale;
  readonly round: number;
  readonly folder: string;
}

export interface CommandCase {
  /** What follows the command in the report. */
  readonly variant: string;
  /** Writes the input, and returns the arguments after the command. */
  readonly prepare: (run: Run) => readonly string[];
  /** Default: both. */
  readonly scales?: readonly Scale[];
}

type Prepare = CommandCase['prepare'];

const inFormats = (kind: DocumentKind, prepare: Prepare, prefix = ''): readonly CommandCase[] =>
  listFormatNames(kind).map((format) => ({
    variant: `${prefix}${format}`,
    prepare: (run) => [...prepare(run), '--format', format],
  }));

const withoutInput = (cases: readonly CommandCase[]): readonly CommandCase[] =>
  cases.map((each) => ({ ...each, scales: [1] }));

const withWords = (words: string): readonly CommandCase[] => [
  { variant: words, prepare: () => words.split(' ').filter(Boolean), scales: [1] },
];

const writeProfile = ({ scale, round, folder }: Run): string =>
  writeFile(folder, 'service.yaml', printProfile(drawProfile(scale, round)));

const withFlags = (flags: string): CommandCase => ({
  variant: flags,
  prepare: (run) => [writeProfile(run), ...flags.split(' ')],
});

/** The small input has the default number of samples. */
const sample =
  (samples: number): Prepare =>
  ({ scale, round, folder }) => [
    writeFile(folder, 'service.yaml', printProfile(addRanges(drawProfile(1, round)))),
    `--samples=${scale * samples}`,
  ];

/** With a stable event time, partitions compete too, so every decision compares one more bill. */
const pricedFlags = ['--cost aws', '--cost aws --stable-event-time'];

/** A small service with prices. Ten times the samples would take the earlier revision a minute. */
const withPrices = (variant: string, flags: string, change = (service: Service) => service): CommandCase => ({
  variant: `${variant} ${flags}`.trim(),
  prepare: ({ round, folder }) => [
    writeFile(folder, 'service.yaml', printProfile(change(drawProfile(1, round)))),
    ...flags.split(' '),
  ],
  scales: [1],
});

const writeServices = ({ scale, round, folder }: Run, count = 2): string =>
  writeFleet(folder, 'services', drawFleet(count * scale, round));

const writeEarlier = ({ scale, round, folder }: Run): string =>
  writeFleet(folder, 'earlier', drawFleet(2 * scale, round).map(doubleRate));

const workedExample =
  '--throughput 2000/s --partitions 24 --commit-interval 5s --rebalance-rate 20/day --retry-rate 0.05% --row-size 120B --window 7d';

export const commandCases: Readonly<Record<CommandName, readonly CommandCase[]>> = {
  plan: [
    { variant: 'worked example', prepare: () => workedExample.split(' '), scales: [1] },
    ...inFormats('plan', (run) => [writeProfile(run)]),
    ...['--full', '--cost aws', '--output saved.yaml --force'].map(withFlags),
    { variant: 'range', prepare: sample(10_000) },
    { variant: 'range, json', prepare: (run) => [...sample(1000)(run), '--format', 'json'] },
    ...pricedFlags.flatMap((flags) => [
      withPrices('range of retries', flags, addRetryRange),
      withPrices('range of retries and rate', flags, addRanges),
    ]),
    withPrices('', '--format html --cost aws --stable-event-time'),
    ...withWords('--help'),
  ],
  presets: withWords(''),
  init: withWords('service.yaml --preset kafka-to-postgres --force'),
  settings: inFormats('settings', ({ scale, folder }) => [writeRepository(folder, 200 * scale)]),
  observe: inFormats('observe', ({ scale, folder }) => [
    writeLog(folder, 5000 * scale),
    '--key',
    'id',
    '--time',
    'time',
  ]),
  measure: inFormats('measure', ({ scale }) => ['--store', 'sqlite:rows.db', '--rows', String(2000 * scale)]),
  explain: [
    ...inFormats('explain', (run) => ['size', writeProfile(run)]),
    ...withoutInput(inFormats('search', () => ['backlog'], 'a keyword, ')),
  ],
  solve: inFormats('solve', (run) => ['throughput', writeProfile(run), '--such-that', 'size <= 50 GB']),
  sweep: [
    ...inFormats('sweep', (run) => [
      writeProfile({ ...run, scale: 1 }),
      '--vary=throughput=10..20000/s',
      `--steps=${5 * run.scale}`,
    ]),
    withPrices('', '--vary=throughput=10..20000/s --cost aws --stable-event-time'),
  ],
  sensitivity: inFormats('sensitivity', sample(200)),
  ddl: [{ variant: 'sql', prepare: (run) => [writeProfile(run)] }],
  // A drill takes a quarter of a minute whatever it prints, so its formats share the two sizes.
  drill: inFormats('drill', ({ scale }) =>
    `--preset small-webhooks --cause kill --seed 1 --crashes ${scale} --rows ${1000 * scale}`.split(' '),
  ).map((each, index) => ({ ...each, scales: [index % 2 === 0 ? 1 : 10] })),
  check: [
    { variant: '60 and 600 profiles', prepare: (run) => [writeServices(run, 60)] },
    ...inFormats('check', (run) => [writeServices(run)]),
    { variant: 'a budget', prepare: (run) => [writeServices(run), '--budget', 'size <= 50 GB'] },
    { variant: 'a baseline', prepare: (run) => [writeServices(run), '--baseline', writeEarlier(run)] },
  ],
  diff: [
    ...inFormats('diff', (run) => [
      writeProfile(run),
      writeFile(run.folder, 'changed.yaml', printProfile(doubleRate(drawProfile(run.scale, run.round)))),
    ]),
    ...inFormats('changes', (run) => [writeEarlier(run), writeServices(run)], 'directories, '),
  ],
  verify: withoutInput(inFormats('verify', () => [])),
  systems: withoutInput(inFormats('systems', () => [])),
  rules: withoutInput(inFormats('rules', () => [])),
  formulas: withWords(''),
  schema: withWords('plan'),
  completion: withWords('bash'),
};
