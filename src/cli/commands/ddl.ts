import { plan, type Plan, findStore } from '../../model/index.ts';
import type { Profile } from '../../model/inputs.ts';
import { InputError } from '../../errors/input-error.ts';
import { type DdlDialect, ddlDialects, isDialect } from '../../ddl/index.ts';
import { listDesignProblems } from '../../report/design-problems.ts';
import { fillRounded } from '../../report/template.ts';
import { command } from '../command.ts';
import { outputFlags, profileFlags, profilePositional, systemFlags, workloadFlags } from '../flags.ts';
import { profileOf } from '../profile-arguments.ts';
import { report } from '../skeleton.ts';
import { exitCodes } from '../verdict.ts';

/** `dedup-planner ddl`: a design as SQL. */
export const ddl = command({
  positionals: profilePositional,
  flags: {
    for: {
      type: 'string',
      group: 'Output',
      describe: 'SQL dialect (default: the database in the profile). Use mysql for MariaDB.',
      example: 'postgres',
      choices: ddlDialects,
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
      describe: 'Print the statements that upgrade tables created by the previous release.',
    },
    ...workloadFlags,
    ...systemFlags,
    ...profileFlags,
    ...outputFlags,
  },
  examples: [
    ['ddl --for postgres --preset payments-ledger', 'print the SQL for stored offsets'],
    ['ddl service.yaml --for mysql --output inbox.sql', 'write a MySQL script to a file'],
    ['ddl service.yaml --for postgres --design inbox-table', 'choose the design yourself'],
  ],
  epilogue:
    'Prints the recommended design, or the one named by --design. Run the script with psql or mysql. ' +
    'Its comments contain the statements for your consumer and scheduler.',
  run: (args, io) =>
    report(
      {
        document: 'ddl',
        read: async () => {
          const profile = await profileOf(args, io);
          return { dialect: args.for ?? dialectOf(profile), profile };
        },
        compute: ({ dialect, profile }) => ({
          dialect,
          schema: args.schema,
          upgrade: args.upgrade,
          plan: requirePossible(plan(profile)),
        }),
        // Nobody sees the comments of a script that is piped into a client.
        verdict: (result) => ({ code: exitCodes.fine, says: listDesignProblems(result.plan) }),
      },
      args,
      io,
    ),
});

function requirePossible(planned: Plan): Plan {
  const { possible, headline } = planned.selected;
  if (possible) return planned;
  throw new InputError([{ place: '--design', message: fillRounded(headline, planned) }]);
}

/** The dedup store, or else the database of the effect, in whose transaction the dedup state is written. */
function dialectOf(profile: Profile): DdlDialect {
  const named = profile.inputs.get('inbox.store')?.value ?? profile.inputs.get('effect.system')?.value;
  const store = findStore(named);
  if (store !== undefined && isDialect(store.id)) return store.id;
  const name = store?.name ?? named;
  const message =
    typeof name === 'string'
      ? `there is no SQL for ${name} yet. Choose a dialect to print the design for another database`
      : 'the profile names no database. Choose a SQL dialect';
  throw new InputError([
    { place: '--for', message, expected: `one of ${ddlDialects.join(', ')}`, example: '--for postgres' },
  ]);
}
