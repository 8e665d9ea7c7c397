/** The exit codes of the CLI. The numbers are documented and must not change. */
export const exitCodes = {
  /** The command succeeded. */
  fine: 0,
  /** A check failed, such as a budget, a drill, or a finding at or above the `--fail-on` level. */
  limitBroken: 1,
  /** The arguments, a profile or an output path are invalid. */
  inputWrong: 2,
  /** The environment failed: for example, a database is unreachable or the output cannot be written. */
  storeFailed: 3,
  /** The user cancelled the command. By shell convention, the code is 128 plus the signal number of SIGINT. */
  cancelled: 130,
  /** An internal error, which is a bug in dedup-planner (EX_SOFTWARE in sysexits.h). */
  toolFailed: 70,
} as const;

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/** The outcome of a command: its exit code, and the messages to print to standard error, one per line. */
export interface Verdict {
  readonly code: ExitCode;
  readonly messages?: readonly string[];
}
