import { listVaried, type SweepAxis, sweepHeadlines, sweepProfile, sweepScales } from '../../../model/explore.ts';
import { InputError, loadProfile } from '../../../profile/index.ts';
import { command, type Flags } from '../../command.ts';
import { profileFlags, profilePositional, reportFlags, serviceFlags } from '../../flags.ts';
import { readMetricList } from '../../parsing/numbers.ts';
import { noteIgnoredFlags } from '../../profile/ignored-flags.ts';
import { loadProfileFromArguments } from '../../profile/profile-arguments.ts';
import { runReport } from '../../report-steps.ts';
import { buildAxes, roundAxes, type VariedInput, readVariedInputs } from './sweep-axes.ts';
import { isHeadlineId } from '../../../model/index.ts';
import type { Profile } from '../../../model/inputs.ts';
import { createCachedSources } from '../../../files/profile-files.ts';
import { type Io } from '../../io.ts';
import { printExact } from '../../../units/index.ts';

/**
 * The default number of values for the first and the second varied input. The second gets fewer, because each of its
 * values adds a table column or a chart.
 */
const defaultSteps = { table: [20, 5], chart: [60, 3] } as const;

/** The maximum number of values of the second input in chart format. Each value adds one chart per metric. */
const maxCharts = 6;

const flags = {
  vary: {
    type: 'string',
    array: true,
    group: 'Sweep',
    describe:
      "The input to vary, as KEY=LOW..HIGH or an ascending list, 'KEY=A,B,C'. Repeat it to vary a second input.",
    brief: 'The input to vary, with a range or a list',
    example: 'window=1h..30d',
  },
  steps: {
    type: 'string',
    group: 'Sweep',
    describe: 'The number of values per range, or two comma-separated numbers for two ranges.',
    example: '20,5',
    defaultDescription: 'round values, or 20 with metric ids, JSON or CSV',
  },
  show: {
    type: 'string',
    group: 'Sweep',
    describe: 'Comma-separated figures of the summary, or metric ids (default: figures of the summary).',
    example: 'size,iops',
  },
  scale: {
    type: 'string',
    group: 'Sweep',
    describe: 'Spacing of the values of a range (default: log if the bounds differ by a factor of 10 or more).',
    example: 'linear',
    choices: sweepScales,
  },
  ...serviceFlags,
  ...profileFlags,
  ...reportFlags('sweep'),
} as const satisfies Flags;

const { steps, scale, ...sharedArguments } = { ...profilePositional, ...flags };

/** `dedup-planner sweep`: evaluates the plan at each of a series of values of one or two inputs. */
export const sweep = command({
  positionals: profilePositional,
  flags,
  modes: [
    {
      name: 'a list of values in --vary',
      isSelected: ({ vary }) => vary !== undefined && readVariedInputs(vary).every(({ listValues }) => listValues),
      takes: sharedArguments,
    },
    { name: 'a range', takes: { ...sharedArguments, steps, scale } },
  ],
  examples: [
    [
      'sweep --source kafka --database postgres --vary throughput=10/s..10k/s',
      'Find the rate at which the design changes',
    ],
    [
      "sweep --preset payments-ledger --vary window=1h..30d --show 'inbox.bytes,window.coverage'",
      'Show storage and coverage as the window grows',
    ],
    ["sweep service.yaml --vary 'window=1d,3d,7d'", 'Compare exactly these values'],
    [
      "sweep service.yaml --vary commit-interval=1s..30s --vary rebalance-rate=1/day..100/day --steps '8,4'",
      'Vary two inputs',
    ],
    ['sweep service.yaml --vary throughput=100/s..10k/s --format chart', 'Draw a chart in the terminal'],
  ],
  run: (args, io) =>
    runReport(
      {
        document: 'sweep',
        read: async (formats) => {
          const isChart = formats.includes('chart');
          const inputs = readVariedInputs(args.vary ?? []);
          const profile = await loadProfileFromArguments(args, io, { flags: inputs });
          const axes = buildAxes(args, inputs, profile, isChart ? defaultSteps.chart : defaultSteps.table);
          const charts = axes[1]?.values.length ?? 1;
          if (isChart && charts > maxCharts) throw createChartLimitError(charts, inputs);
          const metricIds = readMetricList('--show', args.show, profile);
          const loadAt = prepareProfiles(profile, axes, io);
          noteIgnoredFlags(listCorners(axes).map(loadAt), io, [...(metricIds ?? []), ...axes.flatMap(listVaried)]);
          // A table of headline figures has round steps, and a whole plan for each. JSON and CSV can have thousands of
          // steps, so they get the same figures from the formulas alone.
          const isHeadline =
            (metricIds ?? []).every(isHeadlineId) && !formats.includes('json') && !formats.includes('csv');
          return {
            profile,
            axes: isHeadline && !isChart ? roundAxes(axes, args) : axes,
            metricIds,
            isHeadline,
            loadAt,
          };
        },
        compute: ({ profile, axes, metricIds, isHeadline, loadAt }) =>
          isHeadline
            ? sweepHeadlines(profile, axes, loadAt, metricIds?.filter(isHeadlineId))
            : sweepProfile(profile, axes, metricIds),
      },
      args,
      io,
    ),
});

/**
 * Returns a function that gives the profile for one value of each axis. It reloads the profile each time, because
 * defaults can depend on the varied inputs.
 */
function prepareProfiles(
  base: Profile,
  axes: readonly SweepAxis[],
  io: Io,
): (axisValues: readonly number[]) => Profile {
  const sources = createCachedSources(io.cwd, io.filesRead);
  return (axisValues) => {
    const varied = axes.flatMap((axis, index) =>
      listVaried(axis).map((path) => ({ flag: '--vary', path, text: printExact(axisValues[index] ?? 0, axis.unit) })),
    );
    return loadProfile({ base, flags: varied }, sources);
  };
}

/** Each combination of the first and last values of the axes. The design, and so what it ignores, can differ there. */
const listCorners = (axes: readonly SweepAxis[]): readonly (readonly number[])[] =>
  axes.reduce<readonly (readonly number[])[]>(
    (corners, { values }) => corners.flatMap((corner) => [values[0], values.at(-1)].map((end = 0) => [...corner, end])),
    [[]],
  );

function createChartLimitError(count: number, inputs: readonly VariedInput[]): InputError {
  return new InputError([
    {
      place: '--format chart',
      message: `would draw ${count} charts, one for each value of the second input`,
      expected: `at most ${maxCharts} steps of the second input`,
      ...(inputs.every(({ listValues }) => listValues === undefined) && { example: "--steps '60,3'" }),
    },
  ]);
}
