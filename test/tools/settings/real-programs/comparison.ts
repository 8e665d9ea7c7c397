import { expect } from 'vitest';
import type { Files } from '../write-files.ts';

/** The value of one setting as the real program and as our reader see it. */
export interface Comparison {
  readonly name: string;
  readonly files: Files;
  /** Undefined if the program leaves the setting unset. */
  readonly theirs: string | number | undefined;
  /** `unread` only if the reading reports it. A setting that is dropped in silence is undefined. */
  readonly ours: string | number | undefined | typeof unread;
  /** A common form, for which "not read" is not good enough. */
  readonly mustBeExact?: boolean;
}

export const unread = Symbol('not read');

/** Prints how many values are equal and how many are unread, and fails for any other. */
export function expectExactOrUnread(title: string, comparisons: readonly Comparison[]): void {
  const exact = comparisons.filter(({ ours, theirs }) => ours === theirs);
  const notRead = comparisons.filter(({ ours }) => ours === unread);
  const wrong = comparisons.filter(
    ({ ours, theirs, mustBeExact = false }) => ours !== theirs && (mustBeExact || ours !== unread),
  );
  console.log(`${title}: ${exact.length} equal, ${notRead.length} not read, of ${comparisons.length}`);
  expect(wrong).toEqual([]);
  // A reader that reads nothing would otherwise pass.
  expect(exact.length).toBeGreaterThan(0);
}
