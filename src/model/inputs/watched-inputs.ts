import type { Profile, ResolvedInput } from './profile.ts';

type Inputs = ReadonlyMap<string, ResolvedInput>;

/** The inputs of a profile, which report each path that is asked for. A walk over all of them reports undefined. */
export class WatchedInputs implements Inputs {
  readonly #getInputs: () => Inputs;
  readonly #onRead: (path: string | undefined) => void;

  constructor(getInputs: () => Inputs, onRead: (path: string | undefined) => void) {
    this.#getInputs = getInputs;
    this.#onRead = onRead;
  }

  get(path: string): ResolvedInput | undefined {
    this.#onRead(path);
    return this.#getInputs().get(path);
  }

  has(path: string): boolean {
    return this.get(path) !== undefined;
  }

  get size(): number {
    return this.#walk().size;
  }

  [Symbol.iterator](): MapIterator<[string, ResolvedInput]> {
    return this.entries();
  }

  entries(): MapIterator<[string, ResolvedInput]> {
    return this.#walk().entries();
  }

  keys(): MapIterator<string> {
    return this.#walk().keys();
  }

  values(): MapIterator<ResolvedInput> {
    return this.#walk().values();
  }

  forEach(visit: (input: ResolvedInput, path: string, all: Inputs) => void): void {
    this.#walk().forEach(visit);
  }

  #walk(): Inputs {
    this.#onRead(undefined);
    return this.#getInputs();
  }
}

export const watchInputs = (profile: Profile, onRead: (path: string | undefined) => void): Profile => ({
  ...profile,
  inputs: new WatchedInputs(() => profile.inputs, onRead),
});
