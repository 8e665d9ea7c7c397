import type { Fault } from '../errors/input-error.ts';
import type { SourcePosition } from './tree.ts';

/** The limit on errors per file. Building an error can involve a slow search for a spelling suggestion. */
export const MAX_FAULTS = 60;

/** Collects the input errors of one file in any order, and returns them sorted by position. */
export class FaultList {
  readonly #entries: { readonly position: SourcePosition | undefined; readonly fault: Fault }[] = [];
  #firstDropped: Fault | undefined;

  /** Builds the error lazily. Beyond the limit, only the first error is built, to locate the "further errors" note. */
  add(position: SourcePosition | undefined, make: () => Fault): void {
    if (this.#entries.length < MAX_FAULTS) this.#entries.push({ position, fault: make() });
    else this.#firstDropped ??= make();
  }

  inOrder(): Fault[] {
    const inOrder = this.#entries.toSorted((left, right) => comparePositions(left.position, right.position));
    const faults = inOrder.map(({ fault }) => fault);
    if (this.#firstDropped === undefined) return faults;
    const { place, position } = this.#firstDropped;
    return [
      ...faults,
      { place, ...(position && { position }), message: `further errors are not listed; fix the first ${MAX_FAULTS}` },
    ];
  }
}

function comparePositions(left: SourcePosition | undefined, right: SourcePosition | undefined): number {
  return (left?.line ?? 0) - (right?.line ?? 0) || (left?.column ?? 0) - (right?.column ?? 0);
}
