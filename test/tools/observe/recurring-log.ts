const day = 86_400_000;
const start = Date.UTC(2025, 10, 1);

export interface Recurrence {
  /** Days from the first occurrence to each repeat. */
  readonly after: readonly number[];
  /** Keys in the 30 days of the log. */
  readonly keys?: number;
  /** Whether the keys that recur are the last of the log. Otherwise they are spread over its first half. */
  readonly areLast?: boolean;
}

/** CSV with the columns id and ts: evenly spaced keys over 30 days, of which one in 200 recurs. */
export function recurringLog({ after, keys = 60_000, areLast = false }: Recurrence): string {
  const lines = Array.from({ length: keys }, (_, key) => {
    const recurs = areLast ? key >= keys - keys / 200 : key < keys / 2 && key % 100 === 0;
    const first = start + (key * 30 * day) / keys;
    return [0, ...(recurs ? after : [])].map((days) => `k${key},${first + Math.round(days * day)}\n`).join('');
  });
  return `id,ts\n${lines.join('')}`;
}
