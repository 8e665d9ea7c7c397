import { plan, unprinted } from '../../model/index.ts';
import { analyzeHeadline, drawsOf, sensitivityOf } from '../../model/explore.ts';
import { InputError } from '../../profile/index.ts';
import { command } from '../command.ts';
import { readMetricList } from '../parsing/numbers.ts';
import { profileFlags, profilePositional, reportFlags, samplingFlags, serviceFlags } from '../flags.ts';
import { noteIgnoredFlags } from '../profile/ignored-flags.ts';
import { loadProfileFromArguments } from '../profile/profile-arguments.ts';
import { runReport } from '../report-steps.ts';
import { readSampling } from '../parsing/whole-numbers.ts';

/**
 * The default sample count for the metrics of the plan summary (the headline metrics). It is lower than the usual
 * default, because each sample sizes the load and selects a database instance, which is far slower than the formulas.
 */
const headlineSamples = 1000;

/**
 * `dedup-planner sensitivity`: ranks the inputs that are given as ranges by their effect on the results, to show which
 * are worth measuring.
 */
export const sensitivity = command({
  positionals: profilePositional,
  flags: {
    of: {
      type: 'string',
      group: 'Ranges',
      describe: 'Comma-separated figures of the summary, or metric ids (default: the whole summary).',
      example: 'size,duplicates',
    },
    ...samplingFlags,
    samples: { ...samplingFlags.samples, defaultDescription: `${headlineSamples}, or 10000 with --of or JSON` },
    ...serviceFlags,
    ...profileFlags,
    ...reportFlags('sensitivity'),
  },
  examples: [
    [
      'sensitivity --preset payments-ledger --retry-rate 0.02%..0.2% --commit-interval 1s..5s..10s',
      'Find which of two estimates matters more',
    ],
    ['sensitivity service.yaml --of size --samples 100000', 'Analyze one metric with more samples'],
  ],
  epilogue:
    'A range is low..high (uniform distribution) or low..likely..high (triangular distribution). Correlated inputs ' +
    'are listed under `ties:` in the profile: [[peak, retry-rate]].',
  run: (args, io) =>
    runReport(
      {
        document: 'sensitivity',
        read: async () => {
          const sampling = readSampling(args);
          const profile = await loadProfileFromArguments(args, io);
          // A draw is one random variable: an input with a range, or a group of such inputs that vary together.
          if (drawsOf(profile).length === 0) throw createNoRangeError();
          const requestedMetrics = readMetricList('--of', args.of, profile);
          noteIgnoredFlags([profile], io, requestedMetrics);
          return { profile, sampling, requestedMetrics };
        },
        compute: ({ profile, sampling, requestedMetrics }) => {
          if (requestedMetrics !== undefined) return sensitivityOf(profile, requestedMetrics, sampling);
          return analyzeHeadline(
            plan(profile, unprinted),
            args.samples === undefined ? { ...sampling, samples: headlineSamples } : sampling,
          );
        },
      },
      args,
      io,
    ),
});

function createNoRangeError(): InputError {
  return new InputError([
    {
      place: 'sensitivity',
      message: 'no input is a range, so there is no uncertainty to analyze',
      expected: 'low..high or low..likely..high for at least one input, in the profile or in a flag',
      example: 'dedup-planner sensitivity --preset payments-ledger --retry-rate 0.02%..0.2%',
    },
  ]);
}
