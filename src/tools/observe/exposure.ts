import type { DelayRange, Minute } from './summary.ts';

/**
 * Counts the messages that are "at risk" of a duplicate, as in survival analysis. An event log can show a duplicate
 * with a delay of d seconds only for messages that arrived at least d seconds before the log ends.
 */
export class Exposure {
  readonly #minutes: readonly number[];
  /** Cumulative counts: the messages before each of `#minutes`, followed by the total. */
  readonly #cumulative: readonly number[];
  readonly #start: number;
  readonly #end: number;

  /**
   * `minutes` has the message count of each minute since 1970, in ascending order. `from` and `to` are the times of the
   * log's first and last event, in seconds since 1970.
   */
  constructor(
    minutes: readonly Pick<Minute, 'minute' | 'messages'>[],
    { from, to }: { readonly from: number; readonly to: number },
  ) {
    this.#minutes = minutes.map(({ minute }) => minute);
    const before = [0];
    for (const { messages } of minutes) before.push((before.at(-1) ?? 0) + messages);
    this.#cumulative = before;
    this.#start = from;
    this.#end = to;
  }

  get messages(): number {
    return this.#cumulative.at(-1) ?? 0;
  }

  /** The number of messages that arrived at least `seconds` before the end of the log. */
  countAtRisk(seconds: number): number {
    return this.countUntil(this.#end - seconds);
  }

  /** The number of messages that arrived up to a time, in seconds since 1970. */
  countUntil(seconds: number): number {
    if (seconds >= this.#end) return this.messages;
    const index = this.#findMinuteIndex(seconds / 60);
    const before = this.#cumulative[index] ?? this.messages;
    const minute = this.#minutes[index - 1];
    if (minute === undefined) return before;
    // Messages are assumed to arrive evenly within a minute. The log may cover only part of its first and last minute.
    const from = Math.max(minute * 60, this.#start);
    const to = Math.min((minute + 1) * 60, this.#end);
    const inMinute = before - (this.#cumulative[index - 1] ?? 0);
    return before - inMinute * Math.min(1, Math.max(0, (to - seconds) / (to - from)));
  }

  /** The number of messages at risk, averaged over a range of delays in seconds by Simpson's rule. */
  averageAtRisk({ from, to }: DelayRange): number {
    const middle = (from + to) / 2;
    return (this.countAtRisk(from) + 4 * this.countAtRisk(middle) + this.countAtRisk(to)) / 6;
  }

  /** The peak number of messages in any period of this length. A period longer than the log uses the mean rate. */
  countPeak(seconds: number): number {
    const first = (this.#minutes[0] ?? 0) * 60;
    const length = this.#end - first;
    if (seconds >= length) return length <= 0 ? this.messages : (this.messages * seconds) / length;
    return this.#minutes.reduce(
      (peak, minute) => Math.max(peak, this.countUntil(minute * 60 + seconds) - this.countUntil(minute * 60)),
      0,
    );
  }

  /** The index of the first entry of `#minutes` that is at or after `time`, in minutes since 1970. */
  #findMinuteIndex(time: number): number {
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
