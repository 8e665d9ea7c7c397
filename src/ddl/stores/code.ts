import type { BatchWrites } from '../batch/words.ts';
import type { Keys } from '../keys.ts';
import type { Log } from '../log.ts';
import { isJsonArray, listUnsetValues } from '../message-key.ts';
import type { KeyTable } from '../schedule.ts';
import { listNames } from '../table.ts';

/** A table of keys and how a handler writes to it. */
export interface StoreKeys extends Keys {
  /** Present if a key is claimed before the effect and completed afterwards. */
  readonly claimSeconds: number | undefined;
  /** The insert, or the completion of the claim, commits with the effect. */
  readonly withEffect: boolean;
  /** How the consumer waits for a claim that another worker holds. */
  readonly waitNotes: readonly string[];
}

/** The consumer's tables in a store without SQL. */
export interface StoreDesign {
  readonly keys: StoreKeys | undefined;
  readonly log: Log | undefined;
  /** Keys are already stored under the names of an earlier release. */
  readonly upgrade: boolean;
}

/** A function or script with its comment. */
export interface Snippet {
  readonly notes: readonly string[];
  readonly code: string;
  /** Set if it is a program of its own, which gets its own file. */
  readonly name?: string;
}

/** The code of one design, and the notes at its top. */
export interface Module {
  readonly notes: readonly string[];
  /** Code that runs once, to create the tables. */
  readonly schema: readonly Snippet[];
  /** Code that the application calls. */
  readonly queries: readonly Snippet[];
}

/** What differs between stores without SQL. */
export interface StoreCode {
  readonly id: string;
  /** Names the language and store in the title of the output, such as `Lua for Redis and Valkey`. */
  readonly subject: string;
  readonly extension: 'lua' | 'mjs';
  /** How to run a batch with this code, where one transaction can hold several messages. */
  readonly describeBatch?: (writes: BatchWrites) => readonly string[];
  readonly build: (design: StoreDesign) => Module;
  /** The code that makes the dedup key the id of the inserted row. */
  readonly buildRow?: (row: KeyTable) => Module;
}

/** What the consumer does with each outcome, in every store. */
export const actions = {
  applied: 'acknowledge the message',
  new: 'apply the effect, then acknowledge the message',
  duplicate: 'acknowledge the message without applying it',
  claimed: 'the claim is yours, so process the message',
  busy: 'another worker holds the claim, so do not acknowledge the message',
  fenced: 'another consumer moved the offset or the log changed, so discard the fetched records and resume',
} as const;

export const listOutcomes = (...outcomes: readonly (keyof typeof actions)[]): readonly string[] =>
  outcomes.map((outcome) => `'${outcome}': ${actions[outcome]}.`);

export const listClaimOutcomes = ({ waitNotes }: StoreKeys): readonly string[] => [
  ...listOutcomes('claimed', 'duplicate', 'busy'),
  ...waitNotes,
];

export const tokenNote = 'Use a new random token, such as a UUID, for each attempt. An expired claim is taken over.';

export const releaseNote =
  'Call this if the effect failed, so that a redelivery need not wait for the claim to expire.';

export const describeLostClaim = ({ withEffect }: StoreKeys): string =>
  withEffect
    ? 'another worker holds or has completed the claim, and nothing was applied. Do not acknowledge the message.'
    : 'another worker holds or has completed the claim, so the effect may be repeated. Log it and acknowledge the message.';

export const previousNote =
  'message.previous is the offset of the preceding record delivered on this partition, or the stored offset after an assignment. Do not use offset - 1: offsets have gaps.';

export const invalidKeyNote =
  "After an error whose code is 'INVALID_KEY', dead-letter the message. After an error that is not listed, do not acknowledge it.";

/**
 * Prints a JavaScript function that reads a key from a message. The function throws if a part of the key is missing or
 * is a number too large to be exact, because different messages would then get the same key.
 * @param unset values that count as missing, such as an empty string
 * @param code the `code` of the thrown error
 * @param isArray whether the key is a JSON array, whose elements must be set too
 */
function printReader(
  name: string,
  columns: Keys['keyColumns'],
  unset: readonly string[],
  code: string,
  isArray = false,
): Snippet {
  const names = listNames(columns);
  const hasElements = String.raw` &&
    !String(part).split(/ *[[,\]] */).some((element) => element && unset.includes(element.replace(/^"(.*)"$/, '$1')))`;
  return {
    notes: [],
    code: `function ${name}(message) {
  const parts = [${names.map((column) => `message.${column}`).join(', ')}];
  const isExact = (part) =>
    typeof part === 'number' ? Math.abs(part) <= Number.MAX_SAFE_INTEGER : ['string', 'bigint'].includes(typeof part);
  const unset = [${unset.map((value) => `'${value}'`).join(', ')}];
  const isSet = (part) => !unset.includes(String(part))${isArray ? hasElements : ''};
  if (!parts.every((part) => isExact(part) && isSet(part))) {
    throw Object.assign(new TypeError('The message needs ${names.join(', ')} as text or a number'), { code: '${code}' });
  }
  return ${columns.length === 1 ? 'String(parts[0])' : 'JSON.stringify(parts.map(String))'};
}`,
  };
}

export const printKeyReader = (keys: KeyTable): Snippet =>
  printReader('readKey', keys.keyColumns, listUnsetValues(keys), 'INVALID_KEY', isJsonArray(keys));

export const printPartitionReader = ({ offsets }: Log): Snippet =>
  printReader('readPartition', offsets.layout.primaryKey, [''], 'INVALID_PARTITION');

/** What a table or collection holds. The caller passes its name under this property. */
type NameRole = 'keys' | 'offsets' | 'rows';

/**
 * Prints the function that takes the name of a table from the caller's `names`. The code has no name of its own, which
 * two services would share, and none from the profile, which would send an installed consumer to an empty table.
 */
export function printNameReader(
  noun: 'table' | 'collection',
  tables: { readonly [Role in NameRole]?: string | undefined },
): Snippet {
  const earlier = Object.entries(tables).flatMap(([role, name]) => (name === undefined ? [] : { role, name }));
  const printNames = (prefix: string): string =>
    `{ ${earlier.map(({ role, name }) => `${role}: '${prefix}${name}'`).join(', ')} }`;
  return {
    notes: [
      `Pass the ${noun} names of this consumer as names, such as ${printNames('billing_')}. Another consumer needs other names.`,
      `If code from 0.8.0 or earlier is deployed, pass the names that it has, or its data is not found. Unless you edited them, they are ${printNames('')}.`,
    ],
    code: `function readName(names, role) {
  const name = names?.[role];
  if (typeof name !== 'string' || name === '') throw new TypeError('Pass the name of your ${noun} as names.' + role);
  return name;
}`,
  };
}

export const printName = (role: NameRole): string => `readName(names, '${role}')`;

/** A JavaScript expression for the window of `message`. */
export const printWindow = ({ windowSeconds, otherSeconds }: Keys): string =>
  otherSeconds === undefined
    ? String(windowSeconds)
    : `(message.resendable === false ? ${otherSeconds} : ${windowSeconds})`;

export const checkOrder = `if (BigInt(message.offset) <= BigInt(message.previous)) throw new RangeError('offset must follow previous');`;

export const startNote = 'Registers a partition with message.offset, unless it has a stored offset.';

export const describeResume = ({ isNumeric }: Log): string =>
  isNumeric
    ? "On assignment, seek to applied_offset + 1. Stop if that is outside the broker's range."
    : 'On assignment, get a shard iterator of type AFTER_SEQUENCE_NUMBER, or TRIM_HORIZON if applied_offset is empty.';

export const describeAdvance = (keys: StoreKeys | undefined): string =>
  keys === undefined
    ? 'Advances the offset together with the effect.'
    : `Advances the offset without a key. Use it to skip a record${keys.resendableOnly === true ? ', and with the effect for a message that upstream cannot resend' : ''}.`;
