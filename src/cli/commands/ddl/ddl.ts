import { plan, type Plan, planToBuild } from '../../../model/index.ts';
import { adaptPlan, explainUpgrade } from '../../../ddl/adapt.ts';
import { remarkOnInterval } from '../../../ddl/interval.ts';
import type { DdlOptions } from '../../../ddl/schema.ts';
import { ddlTargets, explainSteps, requireStore } from '../../../ddl/targets.ts';
import { listDesignProblems, requirePossible } from '../../../report/plan/design-problems.ts';
import { command, type Flags } from '../../command.ts';
import { outputFlags, profileFlags, profilePositional, serviceFlags } from '../../flags.ts';
import { printIgnored } from '../../parsing/modes.ts';
import { noteIgnoredFlags } from '../../profile/ignored-flags.ts';
import { loadProfileFromArguments } from '../../profile/profile-arguments.ts';
import { printVerdict, runReport } from '../../report-steps.ts';
import { exitCodes, type Verdict } from '../../verdict.ts';

const flags = {
  for: {
    type: 'string',
    group: 'Output',
    describe:
      'The store (default: the one in the profile). Use mysql for MariaDB, redis for Valkey, and steps for the handler steps in words.',
    example: 'postgres',
    choices: ddlTargets,
  },
  directory: {
    type: 'string',
    group: 'Output',
    describe: 'Write a schema and named queries for each database, and Prometheus alerts, to this directory.',
    example: 'dedup',
  },
  schema: {
    type: 'string',
    group: 'Output',
    describe: 'Qualify every name with this existing schema (MySQL: database).',
    example: 'billing',
  },
  upgrade: {
    type: 'boolean',
    group: 'Output',
    describe:
      'Upgrade the tables of an earlier release. They keep their window unless you state one. For Redis, also find keys under their old names.',
  },
  short: {
    type: 'boolean',
    group: 'Output',
    describe: 'Print an inbox, claims or a unique key for one consumer in at most 40 lines of SQL below the steps.',
  },
  'no-delimiter': {
    type: 'boolean',
    group: 'Output',
    describe: 'Omit the DELIMITER lines of MySQL, for a migration tool that uses a driver, such as knex or dbmate.',
  },
  ...serviceFlags,
  ...profileFlags,
  ...outputFlags,
  force: {
    ...outputFlags.force,
    describe:
      'Replace files that you edited, or that have another design, window or partition interval. With --output, replace any file.',
  },
} as const satisfies Flags;

const { directory: directoryFlag, output: outputFlag, ...sharedArguments } = { ...profilePositional, ...flags };

/** `dedup-planner ddl`: the schema and statements of a design. */
export const ddl = command({
  positionals: profilePositional,
  flags,
  modes: [
    {
      name: '--directory',
      isSelected: (args) => args.directory !== undefined,
      takes: { ...sharedArguments, directory: directoryFlag },
    },
    { name: 'a single script', takes: { ...sharedArguments, output: outputFlag } },
  ],
  examples: [
    ['ddl --for postgres --preset payments-ledger', 'print the SQL for stored offsets'],
    ['ddl --preset small-webhooks --short', 'print one table and its statements'],
    ['ddl service.yaml --directory dedup', 'write schemas, named queries and alerts'],
    ['ddl service.yaml --for mysql --output inbox.sql', 'write a MySQL script to a file'],
    ['ddl service.yaml --for postgres --design inbox-table', 'choose the design yourself'],
  ],
  epilogue:
    'Prints the recommended design, or the one named by --design. Run a SQL script with psql or mysql; ' +
    'its comments contain the statements for your consumer and scheduler. Redis gets Lua scripts, ' +
    'MongoDB and DynamoDB get a JavaScript module, and other stores get the handler steps in words.',
  run: async (args, io) => {
    const { directory, for: target, schema, upgrade, short } = args;
    const options = { schema, upgrade, short, delimiter: args['no-delimiter'] !== true };
    const read = async (): Promise<Plan> =>
      requirePossible(planToBuild(plan(await loadProfileFromArguments(args, io), { trials: false })), '--design');
    // Reports the design's problems and remarks as messages, because nobody sees the comments of a script that is piped
    // into a client. `printed` is the plan that the script implements, and `judged` the one whose findings apply.
    const judge = (planned: Plan, render: (chosen: DdlOptions) => string): Verdict => {
      const { printed, judged } = adaptPlan(planned, target, options);
      // The design's problems already name an ignored library.
      noteIgnoredFlags([planned, judged], io, ['library']);
      const remarks = [
        ...describeIdleOptions(options, render),
        ...explainUpgrade(printed, options),
        ...explainSteps(printed, target),
        ...remarkOnInterval(printed, target),
      ];
      return { code: exitCodes.fine, messages: [...listDesignProblems(judged), ...remarks] };
    };
    const { renderDdl, renderDdlFiles } = await import('../../../library/ddl.ts');
    if (directory === undefined) {
      return runReport(
        {
          document: 'ddl',
          read,
          compute: (planned) => {
            requireStore(planned, target, options);
            return { plan: planned, target, ...options };
          },
          checkReplacement: async (document, replacedText) => {
            const { listPrintedDesigns, rejectUnstatedChange } = await import('./replacement.ts');
            rejectUnstatedChange(
              `--output ${args.output}`,
              listPrintedDesigns([replacedText]),
              document.plan,
              (each) => [renderDdl(each, target, options)],
            );
          },
          verdict: (_document, planned) => judge(planned, (chosen) => renderDdl(planned, target, chosen)),
        },
        args,
        io,
      );
    }
    const [planned, { writeDirectory }] = await Promise.all([read(), import('./directory.ts')]);
    writeDirectory(directory, planned, (each) => renderDdlFiles(each, target, options), io, args.force);
    return printVerdict(
      judge(planned, (chosen) => JSON.stringify(renderDdlFiles(planned, target, chosen))),
      io,
    );
  },
});

/** Notes on the flags that change nothing, as `--no-delimiter` on PostgreSQL or `--upgrade` for the table of a library. */
function describeIdleOptions(options: DdlOptions, render: (chosen: DdlOptions) => string): readonly string[] {
  const { schema, upgrade, short, delimiter } = options;
  const removals: readonly (readonly [flag: string, isGiven: boolean, without: DdlOptions])[] = [
    ['--schema', schema !== undefined, { schema: undefined }],
    ['--upgrade', upgrade === true, { upgrade: false }],
    ['--short', short === true, { short: false }],
    ['--no-delimiter', delimiter === false, { delimiter: true }],
  ];
  return removals
    .filter(([, isGiven, without]) => isGiven && render({ ...options, ...without }) === render(options))
    .map(([flag]) => printIgnored(flag, 'the output is the same without it'));
}
