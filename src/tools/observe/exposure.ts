import type { CountedCell, Minute } from './summary.ts';

/** How many messages had how much of the log still ahead of them: only these could show a copy so late. */
export class Exposure {
  readonly #minutes: readonly number[];
  /** Messages before each minute, and at last all of them. */
  readonly #before: readonly number[];
  readonly #start: number;
  readonly #end: number;

  /**
   * @param minutes ascending
   * @param log its first and last event, in seconds since 1970
   */
  constructor(
    minutes: readonly Pick<Minute, 'minute' | 'messages'>[],
    { from, to }: { readonly from: number; readonly to: number },
  ) {
    this.#minutes = minutes.map(({ minute }) => minute);
    const before = [0];
    for (const { messages } of minutes) before.push((before.at(-1) ?? 0) + messages);
    this.#before = before;
    this.#start = from;
    this.#end = to;
  }

  get messages(): number {
    return this.#before.at(-1) ?? 0;
  }

  /** Messages that came at least so many seconds before the end. */
  withAhead(seconds: number): number {
    return this.until(this.#end - seconds);
  }

  /** Messages that came until a time, in seconds since 1970. */
  until(seconds: number): number {
    if (seconds >= this.#end) return this.messages;
    const index = this.#firstAfter(seconds / 60);
    const before = this.#before[index] ?? this.messages;
    const minute = this.#minutes[index - 1];
    if (minute === undefined) return before;
    // Within a minute they are taken to come evenly, but the first and the last one may be parts of one.
    const from = Math.max(minute * 60, this.#start);
    const to = Math.min((minute + 1) * 60, this.#end);
    const own = before - (this.#before[index - 1] ?? 0);
    return before - own * Math.min(1, Math.max(0, (to - seconds) / (to - from)));
  }

  /** The same on average over the delays of a cell (Simpson's rule). */
  over({ from, to }: CountedCell): number {
    const middle = (from + to) / 2;
    return (this.withAhead(from) + 4 * this.withAhead(middle) + this.withAhead(to)) / 6;
  }

  /** The most messages that came within any span of so many seconds; beyond the log at its mean rate. */
  mostWithin(seconds: number): number {
    const first = (this.#minutes[0] ?? 0) * 60;
    const length = this.#end - first;
    if (seconds >= length) return length <= 0 ? this.messages : (this.messages * seconds) / length;
    return this.#minutes.reduce(
      (most, minute) => Math.max(most, this.until(minute * 60 + seconds) - this.until(minute * 60)),
      0,
    );
  }

  #firstAfter(time: number): number {
    let low = 0;
    let high = this.#minutes.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#minutes[middle] ?? Infinity) < time) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
