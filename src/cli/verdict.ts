/** What the exit code of a run says; the numbers are documented and do not change. */
export const exitCodes = {
  /** The run did what it was asked to do. */
  fine: 0,
  /** The plan has findings that `--fail-on` does not accept. */
  limitBroken: 1,
  /** The arguments, a profile or an output file are wrong: the user's to mend. */
  inputWrong: 2,
  /** The world outside failed: a store that cannot be measured, an output that breaks while it is written. */
  storeFailed: 3,
  /** The user cancelled a measurement (128 and the number of SIGINT); what it had created was removed. */
  cancelled: 130,
  /** The tool failed: ours to mend (EX_SOFTWARE of sysexits.h). */
  toolFailed: 70,
} as const;

/** One of the exit codes. */
export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/** What a run comes to: its exit code, and the reason in words for the log of a build, each on a line. */
export interface Verdict {
  readonly code: ExitCode;
  readonly says?: readonly string[];
}
