// Matches routing keys and bindings as RabbitMQ's exchanges do.

/** Stands for the exchange without a name. Only the management API knows it as `amq.default`. */
export const defaultExchange = '""';

/** RabbitMQ rejects a longer routing key. */
const maxKeyLength = 255;

/** Whether some routing key matches both patterns of a topic exchange. `*` is one word, and `#` any number. */
export function overlap(one: string, other: string): boolean {
  const [left = [], right = []] = [one, other].map((key) => (key === '' ? [] : key.slice(0, maxKeyLength).split('.')));
  // Each state is a position in both patterns that some common start of a key reaches.
  const states = new Map([['0,0', { inLeft: 0, inRight: 0 }]]);
  const reach = (inLeft: number, inRight: number): unknown =>
    inLeft <= left.length && inRight <= right.length && states.set(`${inLeft},${inRight}`, { inLeft, inRight });
  for (const { inLeft, inRight } of states.values()) {
    const words = [left[inLeft], right[inRight]];
    if (words.includes('#')) {
      reach(inLeft + 1, inRight);
      reach(inLeft, inRight + 1);
    } else if (words.includes('*') || words[0] === words[1]) reach(inLeft + 1, inRight + 1);
  }
  return states.has(`${left.length},${right.length}`);
}

/** Keys that stand for all that a pattern matches: each wildcard becomes words that no binding names. */
export const listSampleKeys = (pattern: string): readonly string[] => [
  ...new Set(
    [0, 1, 2, 8].map((length) =>
      pattern
        .split('.')
        .flatMap((word) =>
          word === '#' || word === '*' ? Array.from({ length: word === '*' ? 1 : length }, () => '\0') : word,
        )
        .join('.'),
    ),
  ),
];

/** The pattern that matches only this key. In the key of a message, `#` and `*` are ordinary characters. */
export const escapeKey = (key: string): string => key.replaceAll(/[*#]/g, String.raw`\$&`);

/** The pattern of the keys that can pass a binding. Only direct and topic exchanges select by key. */
export function toKeyPattern(exchangeType: string, bindingKey: string): string {
  if (exchangeType === 'direct') return escapeKey(bindingKey);
  return exchangeType === 'topic' ? bindingKey : '#';
}

/** Whether a binding takes some message whose key matches a pattern. No publisher is taken to send wildcards. */
export function takesSome(exchangeType: string, bindingKey: string, pattern: string): boolean {
  const own = toKeyPattern(exchangeType, bindingKey);
  return exchangeType === 'direct' && own !== bindingKey ? own === pattern : overlap(own, pattern);
}

/**
 * Whether a binding takes every message whose key matches a pattern. A headers exchange compares the arguments of the
 * binding with headers that no file shows, and the exchange of a plugin can route by anything.
 * @param exchangeType undefined if it is one of the built-in types, but not known which
 */
export function takesAll(
  exchangeType: string | undefined,
  { key, hasArguments }: { readonly key: string; readonly hasArguments: boolean },
  pattern: string,
): boolean {
  if (exchangeType === 'topic') return listSampleKeys(pattern).every((sample) => overlap(key, sample));
  if (exchangeType === 'headers') return !hasArguments;
  if (exchangeType === 'direct' || (exchangeType === undefined && !hasArguments)) return escapeKey(key) === pattern;
  return exchangeType === 'fanout';
}
