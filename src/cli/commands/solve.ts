import { inputAt, inputPaths, withValues } from '../../model/inputs.ts';
import { readCondition, solveKey } from '../../gate/index.ts';
import { type Fault, InputError } from '../../errors/input-error.ts';
import { suggestId, suggestPaths } from '../../profile/suggestions.ts';
import { command } from '../command.ts';
import { profileFlags, profilePositional, reportFlags, serviceFlags } from '../flags.ts';
import { noteIgnoredFlags } from '../profile/ignored-flags.ts';
import { loadProfileFromArguments } from '../profile/profile-arguments.ts';
import { runReport } from '../report-steps.ts';
import { exitCodes } from '../verdict.ts';
import { rejectFormerPath } from '../../profile/migration.ts';
import { readSourceKind, resolveKey } from '../../profile/short-names.ts';
import { nameKey } from '../../profile/input-names.ts';

const example = "dedup-planner solve window --throughput 2000/s --design inbox --such-that 'size <= 50 GB'";

/** `dedup-planner solve`: finds the values of one numeric input that satisfy a condition. */
export const solve = command({
  positionals: {
    INPUT: { type: 'string', describe: 'A numeric input, such as window' },
    ...profilePositional,
  },
  flags: {
    'such-that': {
      type: 'string',
      group: 'Profile',
      describe: 'The condition to satisfy: a comparison (<= >= < > == !=) of metrics, inputs and quantities.',
      example: 'size <= 50 GB',
    },
    ...serviceFlags,
    ...profileFlags,
    ...reportFlags('solve'),
  },
  examples: [
    [
      "solve window --throughput 2000/s --design inbox --such-that 'size <= 50 GB'",
      'Find the longest window that fits in 50 GB',
    ],
    ["solve throughput service.yaml --such-that 'iops <= 3000'", 'Find the highest rate within 3,000 IOPS'],
    ["solve window --throughput 2000/s --design inbox --such-that 'size * 2 <= 50 GB'", 'Allow for one replica'],
  ],
  epilogue: 'Results are rounded so that the printed values still satisfy the condition.',
  run: (args, io) =>
    runReport(
      {
        document: 'solve',
        read: async () => {
          const input = requireNumericInput(args.INPUT);
          const condition = args['such-that'];
          if (condition === undefined) throw new InputError([missingConditionError]);
          const profile = await loadProfileFromArguments(args, io);
          const parseResult = readCondition(condition, readSourceKind(profile));
          if (!parseResult.ok)
            throw new InputError([{ place: '--such-that', given: condition, ...parseResult.problem, example }]);
          return { profile, input, condition: parseResult.condition };
        },
        compute: ({ profile, input, condition }) => {
          const solution = solveKey(profile, input, condition);
          // An input that the plan ignores today can matter at the limit.
          const limits = solution.intervals.flatMap(({ from, to }) => [from ?? [], to ?? []].flat());
          const profiles = [profile, ...limits.map(({ value }) => withValues(profile, { [solution.input]: value }))];
          noteIgnoredFlags(profiles, io, [solution.input, ...[...condition.figures.values()].map(({ id }) => id)]);
          return { solution, figureUnit: solution.constraint.unit ?? '1', profile };
        },
        verdict: ({ solution }) => ({
          code: solution.intervals.length > 0 ? exitCodes.fine : exitCodes.limitBroken,
        }),
      },
      args,
      io,
    ),
});

const missingConditionError: Fault = {
  place: '--such-that',
  message: 'this option is required',
  expected: 'a condition on a metric',
  example,
};

/**
 * Returns `path` if it names a numeric input. Otherwise throws InputError, with the closest numeric input as a hint.
 */
function requireNumericInput(path: string | undefined): string {
  rejectFormerPath('solve', path ?? '');
  const numericPaths = inputPaths.filter((candidate) => inputAt(candidate)?.kind === 'quantity');
  if (path !== undefined && numericPaths.includes(resolveKey(path))) return path;
  const expected = 'a numeric input, such as window';
  if (path === undefined)
    throw new InputError([{ place: 'solve', message: 'missing INPUT argument', expected, example }]);
  const kind = inputAt(resolveKey(path))?.kind;
  const message = kind === undefined ? `unknown input "${path}"` : `cannot solve for ${path} because it is not numeric`;
  const closestMatch =
    suggestPaths(path).find((each) => numericPaths.includes(resolveKey(each))) ?? suggestId(path, numericPaths);
  throw new InputError([
    {
      place: 'solve',
      given: path,
      message,
      expected,
      example,
      ...(closestMatch !== undefined && { suggestion: nameKey(closestMatch) }),
    },
  ]);
}
