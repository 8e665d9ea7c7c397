import { verifyCases } from '../../gate/verify.ts';
import { profileSources } from '../../files/profile-files.ts';
import { command } from '../command.ts';
import { reportFlags } from '../flags.ts';
import { readReferenceCases } from '../../files/reference-cases.ts';
import { runReport } from '../report-steps.ts';
import { exitCodes } from '../verdict.ts';

/** `dedup-planner verify`: compares this version with published results. */
export const verify = command({
  positionals: {},
  flags: reportFlags('verify'),
  examples: [
    ['verify', 'List each case with its source, expected and computed results'],
    ['verify --format junit', 'Print a test report'],
  ],
  epilogue:
    'The cases come from public issues, documentation and articles. Their inputs and expected results are in ' +
    'cases/public-reports.json in the package. No network access is needed.',
  run: (args, io) =>
    runReport(
      {
        document: 'verify',
        read: readReferenceCases,
        compute: (cases) => verifyCases(cases, profileSources(io.cwd)),
        verdict: ({ failed }) => ({ code: failed > 0 ? exitCodes.limitBroken : exitCodes.fine }),
      },
      args,
      io,
    ),
});
