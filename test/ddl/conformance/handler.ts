export type Message = Readonly<Record<string, string | number | boolean>>;

/** A consumer that runs the printed code and follows its comments. Its effect adds 1 to a balance. */
export interface Handler {
  /**
   * Runs an export such as `claimKey`, or the script or statements that do the same, and returns the outcome. That is
   * 'invalid' where the comments say to dead-letter the message.
   */
  readonly run: (name: string, message: Message, options?: RunOptions) => Promise<string>;
  readonly readBalance: () => Promise<number>;
  /** Makes every key older. */
  readonly age: (seconds: number) => Promise<void>;
  /** Runs the printed cleanup, or has the store remove what has expired. */
  readonly clean: () => Promise<void>;
}

export interface RunOptions {
  readonly token?: string;
  /** A `failing` effect is one that the store rejects. */
  readonly effect?: 'working' | 'failing';
}

/** A store, a client and a form of the printed code. */
export interface Subject {
  readonly name: string;
  /** The store in a profile. */
  readonly id: string;
  /** Installs what `ddl` prints with these flags, until the test ends. */
  readonly install: (flags: string) => Promise<Handler>;
}

/** Eight workers at once. Returns their outcomes in alphabetical order. */
export const race = async (work: (worker: number) => Promise<string>): Promise<readonly string[]> =>
  (await Promise.all(Array.from({ length: 8 }, (_, worker) => work(worker)))).toSorted();

export const oneOf = (winner: string, others: string): readonly string[] =>
  [winner, ...Array<string>(7).fill(others)].toSorted();

/** Handles so many different messages in turn, and counts the outcomes. */
export async function countOutcomes(count: number, handle: (message: Message) => Promise<string>) {
  const counts: Record<string, number> = {};
  for (let index = 1; index <= count; index += 1) {
    const outcome = await handle({ message_key: `order-${index}` });
    counts[outcome] = (counts[outcome] ?? 0) + 1;
  }
  return counts;
}

export const nilUuid = '00000000-0000-0000-0000-000000000000';
const array = '--set inbox.uniqueColumns=[provider,event_id]';

/** For each type of key: the flags, a key that is set, and what a client sends for a field that is not. */
export const unsetKeys: readonly (readonly [type: string, flags: string, set: Message, unset: Message])[] = [
  ['text', '--set inbox.key.type=text', { message_key: '0' }, { message_key: '' }],
  ['nil UUID in the default key', '--peak 1x', { message_key: `${nilUuid}-1` }, { message_key: nilUuid }],
  ['nil UUID without hyphens', '--set inbox.key.type=text', { message_key: '000' }, { message_key: '0'.repeat(32) }],
  ['empty element', array, { message_key: String.raw`["stripe","a:\"\""]` }, { message_key: '["stripe",""]' }],
  ['null element', array, { message_key: '["nullable", 0]' }, { message_key: '[null, "a:b"]' }],
  ['nil element', array, { message_key: 'stripe/1' }, { message_key: `["stripe", "${nilUuid}"]` }],
  [
    'first part',
    '--set inbox.key.columns=[{type:\ttext},{type:\ttext}]',
    { key_1: 'a', key_2: 'b::c' },
    { key_1: nilUuid, key_2: 'b' },
  ],
  ['missing', '--set inbox.key.type=text', { message_key: 'Nil' }, {}],
  ['word in an element', array, { message_key: '["NONE","a,,b"]' }, { message_key: '["stripe","undefined"]' }],
  ['word as an element', array, { message_key: '["Nones",7]' }, { message_key: '["stripe", None]' }],
  [
    'word in a part',
    '--set inbox.key.columns=[{type:\ttext},{type:\ttext}]',
    { key_1: 'undefined-1', key_2: 'b' },
    { key_1: 'undefined', key_2: 'b' },
  ],
  [
    'uuid',
    '--set inbox.key.type=uuid',
    { message_key: '00000000-0000-0000-0000-000000000001' },
    { message_key: '00000000-0000-0000-0000-000000000000' },
  ],
  ['integer', '--set inbox.key.type=bigint', { message_key: 1 }, { message_key: 0 }],
  [
    'composite',
    '--set inbox.key.columns=[{type:\tint},{type:\ttext}]',
    { key_1: 0, key_2: 'a' },
    { key_1: 1, key_2: '' },
  ],
];

export const day = 86_400;
