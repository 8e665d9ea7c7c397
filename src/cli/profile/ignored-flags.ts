import { sanitizeLine } from '../../errors/input-error.ts';
import { type Plan, plan, unprinted } from '../../model/index.ts';
import { applies, inputAt, inputPaths, type Profile } from '../../model/inputs.ts';
import { nameFlagOrKey, shortenPaths } from '../../profile/input-names.ts';
import { collectDependencies } from '../../report/explain/origins.ts';
import type { Io } from '../io.ts';
import { printIgnored } from '../parsing/modes.ts';

/** For a command that can read any input that applies to the service, whether or not the plan depends on it. */
export const everyInput: readonly string[] = inputPaths.filter((path) => !path.startsWith('cost.'));

/** Finds the input flags that `plan` lists as ignored, for the other commands. One plan that uses a flag clears it. */
export class IgnoredFlags {
  /** By input path. Undefined before the first plan. */
  #notes: ReadonlyMap<string, string> | undefined;

  get hasPlans(): boolean {
    return this.#notes !== undefined;
  }

  /**
   * Adds a plan, or a profile, which is planned only while a flag can still turn out to be ignored.
   * @param reads the metrics and inputs that the command uses besides those of the summary
   */
  add(subject: Plan | Profile, reads: readonly string[] = []): void {
    const stated = 'figures' in subject ? subject.profile : subject;
    const isCandidate = (path: string): boolean =>
      stated.inputs.get(path)?.origin.kind === 'flag' && (this.#notes?.has(path) ?? true);
    // An input without a condition applies to every plan, so it is not ignored by a command that reads it.
    const isRead = (path: string): boolean => reads.includes(path) && inputAt(path)?.onlyWhen === undefined;
    if (![...stated.inputs.keys()].some((path) => isCandidate(path) && !isRead(path))) {
      this.#notes = new Map();
      return;
    }
    const planned = 'figures' in subject ? subject : plan(subject, { ...unprinted, unused: true });
    const { profile, unused } = planned;
    const read = collectDependencies(planned, reads).inputs.filter((path) => applies(profile, path));
    this.#notes = new Map(
      unused
        .filter(({ input }) => isCandidate(input) && !read.includes(input))
        .map(({ input, reason }) => [
          input,
          printIgnored(nameFlagOrKey(input, profile), shortenPaths(reason, profile)),
        ]),
    );
  }

  print({ stderr }: Io): void {
    for (const note of this.#notes?.values() ?? []) stderr.write(`${sanitizeLine(note)}\n`);
  }
}

/** Prints a note on each input flag that all these plans ignore. */
export function noteIgnoredFlags(subjects: readonly (Plan | Profile)[], io: Io, reads: readonly string[] = []): void {
  const ignored = new IgnoredFlags();
  for (const subject of subjects) ignored.add(subject, reads);
  ignored.print(io);
}
