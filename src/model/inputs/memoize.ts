// A plan evaluates dozens of profiles that differ in a few inputs, and sampling thousands. Most of what is computed for
// one of them does not read those inputs, and so holds for the next. This module keeps such results for the profile
// that was used last, records what each has read, and discards it when the next profile differs there.
import type { Profile, ResolvedInput } from './profile.ts';
import { WatchedInputs } from './watched-inputs.ts';

/** Something that results are computed from: an input, a field of the profile, or another result. */
class Source {
  /** Every result that has ever read it. One that no longer does is only computed more often than it has to be. */
  readonly #readers = new Set<Memo<unknown>>();
  #lastReader: Memo<unknown> | undefined;

  recordRead(): void {
    if (reader === undefined || reader === this.#lastReader) return;
    this.#readers.add(reader);
    this.#lastReader = reader;
  }

  expireReaders(): void {
    for (const memo of this.#readers) memo.expire();
  }
}

/** The result that is being computed. */
let reader: Memo<unknown> | undefined;
let current: Profile = { inputs: new Map() };
let currentInputs: readonly ResolvedInput[] = [];

/** By input path. Undefined stands for a walk over all inputs. */
const inputSources = new Map<string | undefined, Source>();
const fieldSources = new Map<keyof Profile, Source>();
const missingFields = new Source();

/** The profile that `tracked` stands for. Later it stands for another, so a result must not keep it. */
function readCurrent(): Profile {
  if (reader === undefined) throw new Error('a memoized function has kept its profile, and read it after it returned');
  return current;
}

function recordInput(path: string | undefined): void {
  let source = inputSources.get(path);
  if (source === undefined) inputSources.set(path, (source = new Source()));
  source.recordRead();
}

/** Stands for the current profile while a result is computed, and records what is read. */
const tracked: Profile = { inputs: new WatchedInputs(() => readCurrent().inputs, recordInput) };

function trackField(field: keyof Profile): void {
  const source = new Source();
  fieldSources.set(field, source);
  Object.defineProperty(tracked, field, { enumerable: true, get: () => (source.recordRead(), readCurrent()[field]) });
  // Until now, any result could read this field without leaving a trace.
  missingFields.expireReaders();
}

function expirePath(path: string): void {
  inputSources.get(path)?.expireReaders();
  inputSources.get(undefined)?.expireReaders();
}

/** One for each function of `trackResult`. */
const resultChecks: (() => void)[] = [];

/** Discards the results that read an input. Whoever changes the value of an input in place must call this. */
export function expireInput(path: string): void {
  expirePath(path);
  for (const check of resultChecks) check();
}

function isCopy(input: ResolvedInput | undefined, earlier: ResolvedInput | undefined): boolean {
  if (input === undefined || input.path !== earlier?.path) return false;
  let field: keyof ResolvedInput;
  for (field in input) if (input[field] !== earlier[field]) return false;
  return Object.keys(input).length === Object.keys(earlier).length;
}

function switchTo(profile: Profile): void {
  let field: keyof Profile;
  for (field in profile) if (field !== 'inputs' && !fieldSources.has(field)) trackField(field);
  fieldSources.forEach((source, name) => {
    if (profile[name] !== current[name]) source.expireReaders();
  });
  // A copy of a profile keeps the order of its inputs, so most are compared without a lookup.
  const inputs = [...profile.inputs.values()];
  for (let at = 0; at < inputs.length || at < currentInputs.length; at++) {
    const input = inputs[at];
    const earlier = currentInputs[at];
    if (input === earlier || isCopy(input, earlier)) continue;
    if (input !== undefined && !currentInputs.includes(input)) expirePath(input.path);
    if (earlier !== undefined && !profile.inputs.has(earlier.path)) expirePath(earlier.path);
  }
  [current, currentInputs] = [profile, inputs];
  for (const check of resultChecks) check();
}

/**
 * A profile that shares no input with the caller's. Results are kept by the identity of profiles and inputs, so one
 * that a caller can still change must be copied before it is planned.
 */
export const copyProfile = (profile: Profile): Profile => ({
  ...profile,
  inputs: new Map(
    Array.from(profile.inputs, ([path, input]) => [
      path,
      { ...input, value: typeof input.value === 'object' ? structuredClone(input.value) : input.value },
    ]),
  ),
});

/** The result of one pure function for the current profile. */
export class Memo<Result> extends Source {
  #kept: { readonly result: Result } | undefined;

  expire(): void {
    if (this.#kept === undefined) return;
    this.#kept = undefined;
    this.expireReaders();
  }

  /** @param compute must not keep the profile that it is given, which stands for another one later */
  read(profile: Profile, compute: (profile: Profile) => Result): Result {
    if (profile !== tracked && profile !== current) {
      // Whoever watches the inputs must see every read. A computation that is under way needs its profile to stay.
      if (reader !== undefined || profile.inputs instanceof WatchedInputs) return compute(profile);
      switchTo(profile);
    }
    this.recordRead();
    return (this.#kept ??= { result: track(this, compute) }).result;
  }
}

function track<Result>(memo: Memo<Result>, compute: (profile: Profile) => Result): Result {
  const outer = reader;
  reader = memo;
  try {
    missingFields.recordRead();
    return compute(tracked);
  } finally {
    reader = outer;
  }
}

/** Keeps the result of a pure function for as long as what it read from the profile stays the same. */
export function memoize<Result>(compute: (profile: Profile) => Result): (profile: Profile) => Result {
  const memo = new Memo<Result>();
  return (profile) => memo.read(profile, compute);
}

/** Like `memoize`, with one result for each `key`, such as each design. */
export function memoizeBy<Key, Result>(
  compute: (profile: Profile, key: Key) => Result,
): (profile: Profile, key: Key) => Result {
  const memos = new Map<Key, (profile: Profile) => Result>();
  return (profile, key) => {
    let read = memos.get(key);
    if (read === undefined) memos.set(key, (read = memoize((each) => compute(each, key))));
    return read(profile);
  };
}

/**
 * For a cheap function that often gives the same value although an input that it reads has changed. A memoized function
 * that calls it then depends on that value, and not on the inputs behind it.
 */
export function trackResult<Result extends number | boolean>(
  compute: (profile: Profile) => Result,
): (profile: Profile) => Result {
  const source = new Source();
  let last: Result | undefined;
  resultChecks.push(() => {
    if (last === undefined || Object.is(compute(current), last)) return;
    last = undefined;
    source.expireReaders();
  });
  return (profile) => {
    if (profile !== tracked) return compute(profile);
    source.recordRead();
    return (last = compute(readCurrent()));
  };
}
