import { sweepProfile, sweepScales } from '../../../model/explore.ts';
import { InputError } from '../../../profile/index.ts';
import { command } from '../../command.ts';
import { profileFlags, profilePositional, reportFlags, systemFlags, workloadFlags } from '../../flags.ts';
import { figureList } from '../../parsing/numbers.ts';
import { profileOf } from '../../profile/profile-arguments.ts';
import { report } from '../../skeleton.ts';
import { variedInputs, axesOf } from './sweep-axes.ts';

/** Steps that nobody asked for: fewer of a second input, because each is a column, or a chart. */
const usualSteps = { table: [20, 5], chart: [60, 3] } as const;

/** One chart a figure and value is enough to scroll through. */
const mostCharts = 6;

/** `dedup-planner sweep`: a plan at every value of one or two inputs. */
export const sweep = command({
  positionals: profilePositional,
  flags: {
    vary: {
      type: 'string',
      array: true,
      group: 'Sweep',
      describe: 'The input to vary, as KEY=LOW..HIGH. Repeat it to vary a second input.',
      example: 'inbox.window=1h..30d',
    },
    steps: {
      type: 'string',
      group: 'Sweep',
      describe: 'The number of values per input, or two comma-separated numbers for two inputs.',
      example: '20,5',
      defaultDescription: '20',
    },
    show: {
      type: 'string',
      group: 'Sweep',
      describe: 'Comma-separated metrics to show (default: the headline metrics that change).',
      example: 'inbox.bytes,window.coverage',
    },
    scale: {
      type: 'string',
      group: 'Sweep',
      describe: 'Spacing of the values (default: log if the bounds differ by a factor of 10 or more).',
      example: 'linear',
      choices: sweepScales,
    },
    ...workloadFlags,
    ...systemFlags,
    ...profileFlags,
    ...reportFlags('sweep'),
  },
  examples: [
    [
      'sweep --preset payments-ledger --vary inbox.window=1h..30d --show inbox.bytes,window.coverage',
      'Show storage and coverage as the window grows',
    ],
    [
      'sweep service.yaml --vary consumer.commitInterval=1s..30s --vary consumer.rebalanceRate=1/day..100/day --steps 8,4',
      'Vary two inputs',
    ],
    ['sweep service.yaml --vary workload.throughput=100/s..10k/s --format chart', 'Draw a chart in the terminal'],
  ],
  run: (args, io) =>
    report(
      {
        document: 'sweep',
        read: async (forms) => {
          const isChart = forms.includes('chart');
          const inputs = variedInputs(args.vary ?? [], io.deprecations);
          const profile = await profileOf(args, io, { flags: inputs });
          const axes = axesOf(args, inputs, profile, isChart ? usualSteps.chart : usualSteps.table);
          const charts = axes[1]?.values.length ?? 1;
          if (isChart && charts > mostCharts) throw tooManyCharts(charts);
          return { profile, axes, shown: figureList('--show', args.show, profile) };
        },
        compute: ({ profile, axes, shown }) => sweepProfile(profile, axes, shown),
      },
      args,
      io,
    ),
});

function tooManyCharts(count: number): InputError {
  return new InputError([
    {
      place: '--format chart',
      message: `would draw ${count} charts, one for each value of the second input`,
      expected: `at most ${mostCharts} steps of the second input`,
      example: '--steps 60,3',
    },
  ]);
}
