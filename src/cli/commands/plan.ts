import type { Profile } from '../../model/inputs.ts';
import { listObjections, plan as planOf } from '../../model/index.ts';
import { drawsOf, withHeadlineRanges, withUncertainty } from '../../model/explore.ts';
import type { BudgetArguments } from '../gate/budgets.ts';
import type { Invocation } from '../../report/answer/next.ts';
import { command, type OrderedArguments } from '../command.ts';
import {
  budgetFlags,
  gateFlag,
  fullFlag,
  outputFlags,
  profileFlags,
  profilePositional,
  reportFlags,
  samplingFlags,
  serviceFlags,
  setFlag,
} from '../flags.ts';
import { printIgnored } from '../parsing/modes.ts';
import { readSampling } from '../parsing/whole-numbers.ts';
import { loadWithRequest } from '../profile/profile-arguments.ts';
import { reportOrSave, savesOnlyProfile } from '../output/plan-outputs.ts';
import { decidePlanVerdict } from '../gate/plan-verdict.ts';

const outputFlag = {
  ...reportFlags('plan').output,
  array: true,
  describe:
    'Write to this file instead of standard output. Its extension selects the format, unless you set --format or write FORMAT=FILE, and .yaml saves a profile. Repeatable: several files are written in addition to standard output.',
} as const;

const writeFlag = {
  type: 'string',
  group: 'Output',
  describe: 'Plan this profile, and add the chosen design and any input flags to it. Its comments are kept.',
  example: 'service.yaml',
} as const;

const inputFlags = { ...serviceFlags, ...profileFlags };

/** The flags that control sampling, budgets and output, as opposed to those that describe the service. */
const planFlags = {
  ...samplingFlags,
  ...budgetFlags,
  ...reportFlags('plan'),
  output: outputFlag,
  write: writeFlag,
  ...fullFlag,
  ...gateFlag,
};

/**
 * Describes the command line, so that the report can suggest a `ddl` command for the same service. `words` are the
 * arguments to repeat in that command, and `ownFlags` are the given flags that apply only to `plan`.
 */
function describeInvocation(args: OrderedArguments & { readonly PROFILE: string | undefined }): Invocation {
  const { PROFILE: profile, givenFlags = [] } = args;
  const ownFlags = Object.entries(args).flatMap(([name, value]) =>
    name in planFlags && value !== undefined ? `--${name}` : [],
  );
  const isGiven = ([name, value]: [string, unknown]): boolean =>
    value === undefined || !(name in inputFlags) || givenFlags.some((flag) => flag.name === name);
  // The arguments cannot be repeated if the profile came from standard input, or if an input flag is missing from
  // `givenFlags`, which happens when it was typed under another name.
  if (profile?.startsWith('-') || !Object.entries(args).every(isGiven)) return { ownFlags };
  const flags = givenFlags
    .filter(({ name }) => !(name in planFlags))
    .flatMap(({ name, text, typed = text }) => [`--${name}`, typed]);
  return { ownFlags, words: [...(profile === undefined ? [] : [profile]), ...flags] };
}

/** `dedup-planner plan`: recommends and sizes a dedup design for one profile. */
export const plan = command({
  positionals: profilePositional,
  flags: {
    ...inputFlags,
    ...planFlags,
  },
  modes: [
    {
      name: 'updating a profile with --write',
      isSelected: ({ write }) => write !== undefined,
      takes: { ...profilePositional, ...serviceFlags, ...setFlag, ...planFlags },
    },
    {
      name: 'saving a profile',
      isSelected: savesOnlyProfile,
      takes: { ...profilePositional, ...inputFlags, ...samplingFlags, ...budgetFlags, ...outputFlags, ...gateFlag },
    },
    { name: 'a report', takes: { ...profilePositional, ...inputFlags, ...planFlags } },
  ],
  examples: [
    ['plan --source kafka --database postgres --throughput 2000/s', 'Plan from flags alone'],
    ['plan --preset payments-ledger --window 24h', 'Override one value of a preset'],
    [
      'plan --effect none --database postgres --throughput 50/s --set outbox.rowRetention=3d',
      'Size the outbox of a producer',
    ],
    ['plan service.yaml --full', 'Add reasons, alternatives and all findings'],
    ['plan service.yaml --set consumer.movedShare=25%', 'Override a key that has no flag'],
    ['plan service.yaml --retry-rate 0.02%..0.2%', 'Give a range for an uncertain input'],
    ['plan --preset telemetry --output metrics.yaml', 'Save the flags and the design as a profile'],
    ['plan --write service.yaml', 'Pin the design in an existing profile'],
    ['plan service.yaml --output plan.md', 'Write Markdown for a pull request'],
    ['plan service.yaml -o plan.md -o plan.html', 'Also write an interactive HTML report'],
    ['plan service.yaml --format json --fail-on failure', 'Fail a build on serious findings'],
    ["plan service.yaml --budget 'size <= 50 GB'", 'Fail a build if a budget is exceeded'],
  ],
  epilogue:
    'Each input option is also a key of a profile: --commit-interval 5s is `commit-interval: 5s`.\n\n' +
    'Quantities take units. Rates: 2000/s, 2k msg/s, 1.2M/day. Durations: 5s, 500ms, 1h30m, P7D. Sizes: 120B, 20.7 GB, ' +
    '2.8 GiB. Fractions: 0.05%, 1 in 2000.\n\nPrecedence, highest first: flags, profile, the file of --preset, --from settings, built-in preset, defaults. ' +
    'If flags set one input twice, the last one wins.',
  run: (given, io) => {
    const args = { ...given, PROFILE: given.PROFILE ?? given.write };
    return reportOrSave(
      {
        document: 'plan',
        read: async (formats) => {
          const sampling = readSampling(args);
          const { profile, request } = await loadWithRequest(args, io, { printsIgnored: args.output === undefined });
          const checkBudgets = hasBudgets(args, profile)
            ? await (await import('../gate/budgets.ts')).prepareBudgetCheck(args, io, profile)
            : undefined;
          for (const name of ['samples', 'seed'] as const) {
            if (args[name] !== undefined && drawsOf(profile).length === 0)
              io.stderr.write(`${printIgnored(`--${name}`, 'needs an input that is a range')}\n`);
          }
          return { profile, request, sampling, checkBudgets, formats };
        },
        compute: ({ profile, request, sampling, checkBudgets, formats }) => {
          const { full = false } = args;
          // The text and Markdown summaries do not show the results of the slower searches (such as thresholds, and
          // which missing inputs could change the recommendation), so those searches are skipped for them.
          const details = full || formats.some((format) => format !== 'text' && format !== 'markdown');
          const planned = planOf(profile, { details, trials: details });
          const result = formats.includes('json')
            ? withUncertainty(planned, sampling)
            : withHeadlineRanges(planned, sampling, details);
          return {
            ...(checkBudgets?.(result) ?? { plan: result, gate: undefined }),
            full,
            invocation: describeInvocation(args),
            flags: request.flags,
          };
        },
        verdict: ({ plan: result, gate }) => decidePlanVerdict(listObjections(result.verdict), gate, args['fail-on']),
      },
      args,
      io,
    );
  },
});

/** Whether there is a budget or a baseline to check. If not, the budget evaluator is not imported, which saves time. */
function hasBudgets({ budget = [], budgets, baseline }: BudgetArguments, profile: Profile): boolean {
  return budget.length > 0 || (budgets ?? baseline) !== undefined || profile.inputs.has('budgets');
}
