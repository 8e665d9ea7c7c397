import type { Profile, ResolvedInput } from './profile.ts';

/** The inputs of a profile, which report each path that is asked for. A walk over all of them reports undefined. */
class WatchedInputs extends Map<string, ResolvedInput> {
  readonly #onRead: (path: string | undefined) => void;

  constructor(inputs: Profile['inputs'], onRead: (path: string | undefined) => void) {
    super();
    for (const [path, input] of inputs) this.set(path, input);
    this.#onRead = onRead;
  }

  override get(path: string): ResolvedInput | undefined {
    this.#onRead(path);
    return super.get(path);
  }

  override has(path: string): boolean {
    this.#onRead(path);
    return super.has(path);
  }

  override [Symbol.iterator](): MapIterator<[string, ResolvedInput]> {
    return this.entries();
  }

  override entries(): MapIterator<[string, ResolvedInput]> {
    this.#onRead(undefined);
    return super.entries();
  }

  override forEach(visit: (input: ResolvedInput, path: string, all: Map<string, ResolvedInput>) => void): void {
    this.#onRead(undefined);
    super.forEach(visit);
  }

  override values(): MapIterator<ResolvedInput> {
    this.#onRead(undefined);
    return super.values();
  }
}

export const watchInputs = (profile: Profile, onRead: (path: string | undefined) => void): Profile => ({
  ...profile,
  inputs: new WatchedInputs(profile.inputs, onRead),
});
