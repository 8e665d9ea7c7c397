// Generates the Lua scripts that store dedup keys, claims and offsets in Redis or Valkey.
import { countCharacters, listKeyColumns } from '../../model/inputs.ts';
import { describeMissingOffset, describeRegistration, missingOffsetError } from '../adoption.ts';
import type { Log } from '../log.ts';
import { isJsonArray, listKeyParts, listUnsetValues } from '../message-key.ts';
import {
  describeAdvance,
  describeLostClaim,
  describeResume,
  listClaimOutcomes,
  listOutcomes,
  type Module,
  previousNote,
  releaseNote,
  type Snippet,
  startNote,
  type StoreCode,
  type StoreKeys,
  tokenNote,
} from './code.ts';

/** The effect comes before the write of the key, so that a failed effect is retried. */
const printEffect = (amount: string): string =>
  `redis.call('HINCRBY', KEYS[2], 'balance', ${amount}) -- Replace this with your own writes.\n`;

const effectNotes = [
  'A script does not roll back. If a command fails, the earlier writes stay and the key is not written, so a retry repeats them. Validate before the first write.',
  'On Redis Cluster, all keys of a script must be in one slot. Give them the same hash tag, as in dedup:billing:{42}:order-7 and {42}:account, and derive it from the message so that every duplicate has the same one.',
];

const printStrings = (values: readonly string[]): string => `{${values.map((value) => `'${value}'`).join(', ')}}`;

const rejectKey = "return redis.error_reply('INVALID_KEY the dedup key is not set')";

/**
 * Lua that rejects a dedup key if one of its parts is a placeholder for a missing value, such as an empty string.
 * The last part is the text after the last colon. Any other parts follow `dedup:CONSUMER:` and an optional hash tag.
 */
function printKeyCheck(keys: StoreKeys): string {
  const others = '([^:]*):'.repeat(listKeyParts(keys.layout).length - 1);
  const parts = [
    "string.match(KEYS[1], '[^:]*$')",
    ...(others === '' ? [] : [`string.match(string.gsub(KEYS[1], '{[^}]+}:', '', 1), '^dedup:[^:]*:${others}')`]),
  ];
  const checkParts = `local unset = {}
for _, value in ipairs(${printStrings(listUnsetValues(keys))}) do unset[value] = true end
for _, part in ipairs({${parts.join(',\n    ')}}) do
  if unset[part] then ${rejectKey} end
end`;
  if (!isJsonArray(keys)) return checkParts;
  return `${checkParts}
for element in string.gmatch(KEYS[1], '[^%[,%]]+') do
  element = string.match(element, '^ *(.-) *$')
  if element ~= '' and unset[string.match(element, '^"(.*)"$') or element] then
    ${rejectKey}
  end
end`;
}

/**
 * Lua that sets `state` to 'free', 'done' or 'claim:TOKEN', and fails on any other value. A key without a TTL fails
 * too: these scripts always set one, and business data often has none.
 */
const printState = (keys: StoreKeys): string => `${printKeyCheck(keys)}
local function read(key)
  local kind = redis.call('TYPE', key).ok
  if kind == 'none' then return 'free' end
  local value = kind == 'string' and redis.call('TTL', key) >= 0 and redis.call('GET', key)
  if value == '1' then return 'done' end${keys.claimSeconds === undefined ? '' : "\n  if value and string.sub(value, 1, 6) == 'claim:' then return value end"}
end
local state = read(KEYS[1])
if not state then return redis.error_reply('ERR the dedup key has a value that these scripts did not write') end
`;

/**
 * With `--upgrade`, also looks the key up under its old name, without the prefix. That name can collide with business
 * data, which is why the prefix exists, so a value that these scripts did not write counts as 'free', not as an error.
 */
const readOldName = "if state == 'free' then state = read(KEYS[#KEYS]) or 'free' end\n";

/** The start of a script that decides whether a message is new. */
function printLookup(keys: StoreKeys, names: readonly string[], upgrade: boolean): Snippet {
  const all = [...names, ...(upgrade ? ['old name of the dedup key'] : [])];
  const checkCount = `if #KEYS < ${all.length} then return redis.error_reply('ERR pass the old name of the dedup key last') end\n`;
  return {
    notes: [`KEYS: ${all.join(', ')}.`],
    code: `${printState(keys)}${upgrade ? checkCount + readOldName : ''}if state == 'done' then return 'duplicate' end\n`,
  };
}

function printInsert(keys: StoreKeys, upgrade: boolean): Snippet {
  const write = `redis.call('SET', KEYS[1], 1, 'EX', ${keys.windowSeconds})\n`;
  const { notes, code } = printLookup(keys, keys.withEffect ? ['dedup key', 'account'] : ['dedup key'], upgrade);
  if (!keys.withEffect) {
    return {
      name: 'insert_key',
      notes: [...notes, ...listOutcomes('new', 'duplicate')],
      code: `${code}${write}return 'new'`,
    };
  }
  return {
    name: 'apply_once',
    notes: [`${notes.join('')} ARGV: amount.`, ...listOutcomes('applied', 'duplicate'), ...effectNotes],
    code: `${code}${printEffect('ARGV[1]')}${write}return 'applied'`,
  };
}

function printClaims(keys: StoreKeys, upgrade: boolean): readonly Snippet[] {
  const lookup = printLookup(keys, ['dedup key'], upgrade);
  return [
    {
      name: 'claim_key',
      notes: [`${lookup.notes.join('')} ARGV: token.`, tokenNote, ...listClaimOutcomes(keys)],
      code: `${lookup.code}local claim = 'claim:' .. ARGV[1]
if state == claim then return 'claimed' end -- The client repeated this call.
if state ~= 'free' then return 'busy' end
redis.call('SET', KEYS[1], claim, 'EX', ${keys.claimSeconds})
return 'claimed'`,
    },
    {
      name: 'complete_claim',
      notes: [
        keys.withEffect
          ? 'KEYS: dedup key, account. ARGV: token, amount.'
          : 'KEYS: dedup key. ARGV: token. Call this after the effect.',
        "'completed': the key is retained for the window, even if the claim had expired. Acknowledge the message.",
        `'lost': ${describeLostClaim(keys)}`,
        ...(keys.withEffect ? effectNotes : []),
      ],
      code: `${printState(keys)}if state ~= 'free' and state ~= 'claim:' .. ARGV[1] then return 'lost' end
${keys.withEffect ? printEffect('ARGV[2]') : ''}redis.call('SET', KEYS[1], 1, 'EX', ${keys.windowSeconds})
return 'completed'`,
    },
    {
      name: 'release_claim',
      notes: ['KEYS: dedup key. ARGV: token.', releaseNote],
      code: `if redis.call('GET', KEYS[1]) ~= 'claim:' .. ARGV[1] then return 'lost' end
redis.call('DEL', KEYS[1])
return 'released'`,
    },
  ];
}

/**
 * Lua that stops unless the record follows the stored offset. Offsets are compared as text, because a Lua number is a
 * double, which holds neither a Kafka offset above 2^53 nor a Kinesis sequence number.
 */
const printFence = (key: string): string => `local log_id, previous, offset = ARGV[1], ARGV[2], ARGV[3]
local from, to = string.match(previous, '^0*(%d+)$') or '', string.match(offset, '^0*(%d+)$') or ''
if #to < #from or (#to == #from and to <= from) then return redis.error_reply('ERR offset must follow previous') end
if redis.call('GET', ${key}) ~= previous .. ':' .. log_id then return 'fenced' end
`;

/** The last write of a script, so that the record of a failed one is retried. */
const printMove = (key: string): string => `redis.call('SET', ${key}, offset .. ':' .. log_id)\n`;

const recordArguments = 'ARGV: message.log_id, message.previous, message.offset, amount';

const printOffsets = (log: Log, keys: StoreKeys | undefined): readonly Snippet[] => [
  {
    name: 'add_partition',
    notes: ['KEYS: offset key. ARGV: message.log_id, message.offset.', startNote, ...describeRegistration(log)],
    code: `if ARGV[1] == '' or not string.match(ARGV[2], '${log.isNumeric ? '^%-?%d+$' : '^%d*$'}') then
  return redis.error_reply('ERR pass log_id and an offset in digits')
end
return redis.call('SET', KEYS[1], ARGV[2] .. ':' .. ARGV[1], 'NX') and 'added' or 'exists'`,
  },
  {
    name: 'resume_partition',
    notes: [
      'KEYS: offset key. ARGV: message.log_id.',
      `Returns applied_offset as text. Run it on the primary. ${describeResume(log)}`,
      ...log.assignmentNotes,
      describeMissingOffset(log),
    ],
    code: `local stored = redis.call('GET', KEYS[1])
if not stored then
  return redis.error_reply('ERR ${missingOffsetError[0]}' .. KEYS[1] ..
    '${missingOffsetError[1]}')
end
local applied_offset, log_id = string.match(stored, '^(%-?%d*):(.+)$')
if not log_id then return redis.error_reply('ERR the offset key has a value that these scripts did not write') end
if log_id ~= ARGV[1] then
  return redis.error_reply('ERR The stored offset belongs to another log (' .. log_id .. ', not ' .. ARGV[1] .. '): ' ..
    KEYS[1])
end
return applied_offset`,
  },
  {
    name: 'advance_offset',
    notes: [
      `KEYS: offset key, account. ${recordArguments}.`,
      `${describeAdvance(keys)} Without an effect, omit account and amount.`,
      previousNote,
      ...listOutcomes('applied', 'fenced'),
      ...log.markerNotes,
    ],
    code: `${printFence('KEYS[1]')}if KEYS[2] or ARGV[4] then
  ${printEffect('ARGV[4]')}end
${printMove('KEYS[1]')}return 'applied'`,
  },
];

function printRecord(keys: StoreKeys): Snippet {
  const { windowSeconds, otherSeconds } = keys;
  const window =
    otherSeconds === undefined ? windowSeconds : `ARGV[5] == 'false' and ${otherSeconds} or ${windowSeconds}`;
  return {
    name: 'apply_once',
    notes: [
      `KEYS: dedup key, account, offset key. ${recordArguments}${otherSeconds === undefined ? '' : ', message.resendable'}.`,
      previousNote,
      ...listOutcomes('applied', 'duplicate', 'fenced'),
      'After an INVALID_KEY error, dead-letter the message, and skip its record with advance_offset.',
    ],
    code: `${printFence('KEYS[3]')}${printState(keys)}if state == 'free' then
  ${printEffect('ARGV[4]')}  redis.call('SET', KEYS[1], 1, 'EX', ${window})
end
${printMove('KEYS[3]')}return state == 'free' and 'applied' or 'duplicate'`,
  };
}

function describeNames({ layout, keyColumns }: StoreKeys): readonly string[] {
  const parts = listKeyParts(layout);
  const owner = keyColumns.some(({ use }) => use === 'handler') ? 'handler' : 'consumer group';
  return [
    `In Redis, the dedup key is dedup:CONSUMER:${parts.join(':')}. For CONSUMER, choose a name of the ${owner} that never changes. The prefix keeps its keys apart from business data and from other consumers.${parts.length > 1 ? ' Only the last part may contain a colon.' : ''}`,
    `The plan sizes dedup keys of ${Math.round(countCharacters(listKeyColumns(layout)))} bytes, including the prefix.${keyColumns.some(({ use }) => use === 'prefix') ? '' : ' Check that --key-size counts it.'}`,
  ];
}

const describeGroups = ({ context }: StoreKeys): readonly string[] =>
  context.profile.inputs.has('inbox.key.groups')
    ? ['The plan sizes ids in collections (inbox.key.groups), but this uses one key per id.']
    : [];

const runNote = 'Run each named script on its own with EVAL or EVALSHA. Redis needs no schema.';

const buildOffsets = (log: Log, keys: StoreKeys | undefined): Module => ({
  notes: [
    runNote,
    `The offset key is offset:consumer_group:topic:${log.partition}. Never give it a TTL. Pass every argument as text, and one record per call.`,
    ...(keys ? [...describeNames(keys), ...describeGroups(keys)] : []),
    'A script does not roll back. If a command fails, the earlier writes stay and the offset does not move, so a retry repeats them. Check types and arguments before the first write.',
    'After an error that is not listed, a lost reply, a reconnect, a failover or a restore, discard the fetched records and resume. Redis loses offsets and effects together, so seeking recovers both.',
    ...(keys ? ['Keys also expire in a snapshot, so after a restore its age counts as an outage.'] : []),
    `On Redis Cluster, the partition is the hash tag, as in offset:billing:payments:{7}${keys ? ', dedup:billing:{7}:order-1' : ''} and {7}:account. Without it, the script fails with CROSSSLOT. Each account must belong to one partition${keys ? ', and a resend must reach the partition of its original' : ''}, also after you add partitions. Shards beyond the number of partitions stay empty.`,
  ],
  schema: [],
  queries: [...printOffsets(log, keys), ...(keys ? [printRecord(keys)] : [])],
});

export const redisCode: StoreCode = {
  id: 'redis',
  subject: 'Lua for Redis and Valkey',
  extension: 'lua',
  build: ({ keys, log, upgrade }) => {
    if (log !== undefined) return buildOffsets(log, keys);
    if (keys === undefined) throw new Error('Redis has code only for keys and offsets');
    return {
      notes: [
        runNote,
        ...describeNames(keys),
        upgrade
          ? 'These scripts also find keys that are stored under their old names. Stop the old workers before you start the new ones. After one dedup window, print the scripts without --upgrade.'
          : 'Keys that are already stored under other names are not found. Keep passing those names, or print the scripts with --upgrade.',
        'After an INVALID_KEY error, dead-letter the message. After any other error, do not acknowledge it.',
        ...describeGroups(keys),
        'A key that is lost in a restart or failover lets its duplicate through.',
      ],
      schema: [],
      queries: keys.claimSeconds === undefined ? [printInsert(keys, upgrade)] : printClaims(keys, upgrade),
    };
  },
};
