import { byEffort } from './effort.ts';

/** Every case in an exhaustive run, and otherwise the first and then one in `step`. */
export function sampleCases<Case>(cases: readonly Case[], step: number): readonly Case[] {
  return byEffort(
    cases.filter((_, index) => index % step === 0),
    cases,
  );
}
