// Generates the Lua scripts that store dedup keys and claims in Redis or Valkey.
import { countCharacters, listKeyColumns } from '../../model/inputs.ts';
import { isJsonArray, listKeyParts, listUnsetValues } from '../message-key.ts';
import {
  describeLostClaim,
  listClaimOutcomes,
  listOutcomes,
  releaseNote,
  type Snippet,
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

function describeNames({ layout, keyColumns }: StoreKeys, upgrade: boolean): readonly string[] {
  const parts = listKeyParts(layout);
  const owner = keyColumns.some(({ use }) => use === 'handler') ? 'handler' : 'consumer group';
  return [
    `In Redis, the dedup key is dedup:CONSUMER:${parts.join(':')}. For CONSUMER, choose a name of the ${owner} that never changes. The prefix keeps its keys apart from business data and from other consumers.${parts.length > 1 ? ' Only the last part may contain a colon.' : ''}`,
    `The plan sizes dedup keys of ${Math.round(countCharacters(listKeyColumns(layout)))} bytes, including the prefix.${keyColumns.some(({ use }) => use === 'prefix') ? '' : ' Check that --key-size counts it.'}`,
    upgrade
      ? 'These scripts also find keys that are stored under their old names. Stop the old workers before you start the new ones. After one dedup window, print the scripts without --upgrade.'
      : 'Keys that are already stored under other names are not found. Keep passing those names, or print the scripts with --upgrade.',
  ];
}

export const redisCode: StoreCode = {
  id: 'redis',
  subject: 'Lua for Redis and Valkey',
  extension: 'lua',
  build: ({ keys, upgrade }) => {
    if (keys === undefined) throw new Error('Redis has code only for keys');
    const isGrouped = keys.context.profile.inputs.has('inbox.key.groups');
    return {
      notes: [
        'Run each named script on its own with EVAL or EVALSHA. Redis needs no schema.',
        ...describeNames(keys, upgrade),
        'After an INVALID_KEY error, dead-letter the message. After any other error, do not acknowledge it.',
        ...(isGrouped ? ['The plan sizes ids in collections (inbox.key.groups), but this uses one key per id.'] : []),
        'A key that is lost in a restart or failover lets its duplicate through.',
      ],
      schema: [],
      queries: keys.claimSeconds === undefined ? [printInsert(keys, upgrade)] : printClaims(keys, upgrade),
    };
  },
};
