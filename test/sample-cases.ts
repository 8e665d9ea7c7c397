import { isExhaustive } from './effort.ts';

/** Every case in an exhaustive run, and otherwise the first and then one in `step`. */
export function sampleCases<Case>(cases: readonly Case[], step: number): readonly Case[] {
  return isExhaustive ? cases : cases.filter((_, index) => index % step === 0);
}
