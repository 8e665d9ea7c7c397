import { Html, html, keepTogether } from './markup.ts';

/** Each term with the pattern that finds it in a text. Of two that start alike, the longer comes first. */
const terms: readonly (readonly [name: string, pattern: string, definition: string])[] = [
  [
    'Stored offsets',
    '(?:stored |consumer )?offsets?',
    'The offset is the position of a consumer in a partition. Stored in the same transaction as your writes, it shows which messages were already applied.',
  ],
  [
    'Dedup table',
    'dedup table',
    'A table of recent keys. Next to stored offsets, it catches a message that was published twice and so has two offsets.',
  ],
  [
    'Time-partitioned inbox',
    'time-partitioned inbox',
    'An inbox table that is partitioned by event time, so that cleanup drops a partition instead of deleting rows.',
  ],
  [
    'Inbox table',
    'inbox(?: table)?',
    'A table with one unique key per processed message. The key is inserted in the same transaction as your writes, so a duplicate is rejected.',
  ],
  [
    'Outbox',
    'outbox',
    'A table of outgoing messages. They are written in the same transaction as your data, and a relay publishes them.',
  ],
  [
    'Idempotent producer',
    'idempotent producer',
    "A producer whose messages have sequence numbers, so that the broker discards the client's own retries.",
  ],
  [
    'Idempotency key',
    'idempotency key',
    'An id that you send with a call, so that the provider executes repeated calls only once.',
  ],
  [
    'Claim',
    'claim(?:ed keys|s)?',
    'A key that is written before a call and marked complete after it. If the worker crashes, another one takes it over.',
  ],
  [
    'Upsert',
    'upsert',
    'A write that inserts a row or replaces the one with the same key, so that repeating it changes nothing.',
  ],
  [
    'Reconciliation',
    'reconcil(?:ed?|iation)',
    'A job that compares records afterwards, and undoes what was applied twice.',
  ],
  ['Window', '(?:dedup )?window', 'How long a key is kept. A duplicate that arrives later is not detected.'],
  [
    'Resend',
    '(?:upstream )?resends?',
    'The application or its caller publishes the same operation again. The broker sees a new message.',
  ],
  [
    'Producer retry',
    'producer retr(?:y|ies)',
    "The producer's client sends a message again because the broker's acknowledgement was lost.",
  ],
  [
    'Redelivery',
    'redeliver(?:y|ies)',
    'The broker delivers a message again because it was not acknowledged, or its offset was not committed.',
  ],
  [
    'Rebalance',
    'rebalances?',
    'Partitions move to other consumers, as in a deployment. Messages since the last commit are delivered again.',
  ],
  [
    'Replay',
    '(?:manual )?replays?',
    'An operator rewinds the consumer or restores a backup, so that old messages are delivered again.',
  ],
  ['Redrive', '(?:dead-letter )?redrive', 'Failed messages are moved from the dead-letter queue back to the source.'],
  [
    'Visibility timeout',
    'visibility timeout',
    'How long a queue waits for an acknowledgement before it delivers the message again.',
  ],
  ['Effect', 'effect', 'What processing a message changes: a row, another topic or an external service.'],
  ['TTL', 'TTL', 'Time to live: the store deletes each key by itself after this time.'],
];

/** Text is escaped, so each `<` starts a tag. Controls, code and drawings cannot contain a button. */
const markup = String.raw`<(?<tag>a|button|code|svg|caption)\b.*?</\k<tag>\s*>|<[^>]*>`;
const candidates = new RegExp(
  String.raw`${markup}|(\(?)(?<![\w./=-])(${terms.map(([, pattern]) => pattern).join('|')})(?![\w/-]|\.\w)([.,:;)]*)`,
  'gis',
);
const exact = terms.map(([, pattern]) => new RegExp(`^(?:${pattern})$`, 'i'));

/** Makes the first use of each term in a part of the page open its definition. */
export function defineTerms({ text }: Html): Html {
  const seen = new Set([-1]);
  return new Html(
    text.replaceAll(candidates, (found, _tag, before?: string, words?: string, after?: string) => {
      const index = words === undefined ? -1 : exact.findIndex((pattern) => pattern.test(words));
      if (seen.has(index)) return found;
      seen.add(index);
      return keepTogether(before, html`<button class="term" popovertarget="term-${index}">${words}</button>`, after)
        .text;
    }),
  );
}

/** Popovers work by touch, by keyboard and without JavaScript, which a tooltip does not. */
export const renderDefinitions = (): Html =>
  html`${terms.map(([name, , definition], index) => html`<p id="term-${index}" popover><strong>${name}.</strong> ${definition}</p>`)}`;
