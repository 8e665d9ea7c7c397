import { describeMissingOffset, describeRegistration } from '../adoption.ts';
import { describeDynamodbBatch } from '../batch/words.ts';
import type { Log } from '../log.ts';
import type { KeyTable } from '../schedule.ts';
import {
  actions,
  checkOrder,
  describeAdvance,
  describeLostClaim,
  describeResume,
  invalidKeyNote,
  listClaimOutcomes,
  listOutcomes,
  type Module,
  previousNote,
  printKeyReader,
  printName,
  printNameReader,
  printPartitionReader,
  printWindow,
  releaseNote,
  type Snippet,
  startNote,
  type StoreCode,
  type StoreDesign,
  type StoreKeys,
  tokenNote,
} from './code.ts';

const failed = 'ConditionalCheckFailedException';

const describeReason = (item: number): string =>
  `TransactionCanceledException with CancellationReasons[${item}].Code 'ConditionalCheckFailed'`;

const effectsNote = 'effects are your own Put, Update and Delete items. A transaction holds at most 100 items.';

const clock: Snippet = {
  notes: ["DynamoDB has no clock in expressions, so keep the workers' clocks synchronized."],
  code: 'const readClock = () => Math.floor(Date.now() / 1000);',
};

const printTable = (name: string, table: string, key: string): Snippet => ({
  notes: ['CreateTable. Run once.'],
  code: `export const ${name} = (names) => ({
  TableName: ${table},
  AttributeDefinitions: [{ AttributeName: '${key}', AttributeType: 'S' }],
  KeySchema: [{ AttributeName: '${key}', KeyType: 'HASH' }],
  BillingMode: 'PAY_PER_REQUEST',
});`,
});

const ttl: Snippet = {
  notes: ['UpdateTimeToLive. Run once the table is active.'],
  code: `export const enableTtl = (names) => ({
  TableName: ${printName('keys')},
  TimeToLiveSpecification: { AttributeName: 'expires_at', Enabled: true },
});`,
};

const printSchema = ({ keys, log }: Omit<StoreDesign, 'upgrade'>): readonly Snippet[] => [
  ...(log ? [printTable('createOffsetsTable', printName('offsets'), 'partition_id')] : []),
  ...(keys ? [printTable('createKeysTable', printName('keys'), 'message_key'), ttl] : []),
];

const isFree = 'attribute_not_exists(message_key) OR expires_at < :now';

const seeRejection = 'An error: pass it to readRejection.';

/**
 * Prints `readRejection`, which classifies a failed conditional write. It inspects the existing item that the error
 * carries, because that item can be a completed key, an unfinished claim or unrelated data.
 */
function printRejection(keys: StoreKeys, log: Log | undefined): Snippet {
  const isClaimed = keys.claimSeconds !== undefined;
  const request = isClaimed ? 'claimKey' : keys.withEffect ? 'applyOnce' : 'insertKey';
  const reason =
    request === 'applyOnce'
      ? `const { Code, Item } = error.CancellationReasons?.[${log ? 1 : 0}] ?? {};\n  if (Code !== 'ConditionalCheckFailed'`
      : `const { name, Item } = error;\n  if (name !== '${failed}'`;
  const fence = "\n  if (error.CancellationReasons?.[0]?.Code === 'ConditionalCheckFailed') return 'fenced';";
  const outcomes = log
    ? [...listOutcomes('fenced'), "'duplicate': send advanceOffset(names, message)."]
    : listOutcomes('duplicate');
  return {
    notes: [
      `Takes the error of ${request} from the AWS SDK v3. It throws the error again unless that has an item which this code wrote.`,
      ...(isClaimed ? listClaimOutcomes(keys).slice(1) : outcomes),
    ],
    code: `export function readRejection(error) {${log ? fence : ''}
  ${reason} || Item?.expires_at?.N === undefined) throw error;
  if (!('claim_token' in Item)) return 'duplicate';
  ${isClaimed ? "return 'busy'" : 'throw error'};
}`,
  };
}

function printInsert(keys: StoreKeys, log: Log | undefined): readonly Snippet[] {
  const expired = 'The condition accepts an expired item, because TTL can take days to remove it.';
  const put = `function insertKey(names, message, now = readClock()) {
  return {
    TableName: ${printName('keys')},
    Item: { message_key: { S: readKey(message) }, expires_at: { N: String(now + ${printWindow(keys)}) } },
    ConditionExpression: '${isFree}',
    ExpressionAttributeValues: { ':now': { N: String(now) } },
    ReturnValuesOnConditionCheckFailure: 'ALL_OLD',
  };
}`;
  if (!keys.withEffect) {
    const outcomes = [`Success: ${actions.new}.`, seeRejection];
    return [{ notes: [`PutItem. ${expired}`, ...outcomes], code: `export ${put}` }];
  }
  return [
    { notes: [expired], code: put },
    {
      notes: [`TransactWriteItems. ${effectsNote}`, `Success: ${actions.applied}.`, seeRejection],
      code: `export function applyOnce(names, message, effects, now = readClock()) {
  return { TransactItems: [${log ? '{ Update: moveOffset(names, message) }, ' : ''}{ Put: insertKey(names, message, now) }, ...effects] };
}`,
    },
  ];
}

function printCompletion(keys: StoreKeys): Snippet {
  const update = `{
    TableName: ${printName('keys')},
    Key: { message_key: { S: readKey(message) } },
    UpdateExpression: 'SET expires_at = :expiry REMOVE claim_token',
    ConditionExpression: '${isFree} OR claim_token = :token',
    ExpressionAttributeValues: {
      ':now': { N: String(now) },
      ':token': { S: token },
      ':expiry': { N: String(now + ${printWindow(keys)}) },
    },
  }`;
  const success =
    'Success: the key is retained for the window, even if the claim had expired. Acknowledge the message.';
  return keys.withEffect
    ? {
        notes: [`TransactWriteItems. ${effectsNote}`, success, `${describeReason(0)}: ${describeLostClaim(keys)}`],
        code: `export function completeClaim(names, message, token, effects, now = readClock()) {
  const completion = ${update};
  return { TransactItems: [{ Update: completion }, ...effects] };
}`,
      }
    : {
        notes: ['UpdateItem. Send it after the effect.', success, `${failed}: ${describeLostClaim(keys)}`],
        code: `export function completeClaim(names, message, token, now = readClock()) {\n  return ${update};\n}`,
      };
}

const printClaims = (keys: StoreKeys): readonly Snippet[] => [
  {
    notes: [
      `PutItem. ${tokenNote} The condition accepts your own token, because the SDK retries requests.`,
      `Success: ${actions.claimed}.`,
      seeRejection,
    ],
    code: `export function claimKey(names, message, token, now = readClock()) {
  return {
    TableName: ${printName('keys')},
    Item: {
      message_key: { S: readKey(message) },
      claim_token: { S: token },
      expires_at: { N: String(now + ${keys.claimSeconds}) },
    },
    ConditionExpression: '${isFree} OR claim_token = :token',
    ExpressionAttributeValues: { ':now': { N: String(now) }, ':token': { S: token } },
    ReturnValuesOnConditionCheckFailure: 'ALL_OLD',
  };
}`,
  },
  printCompletion(keys),
  {
    notes: [`DeleteItem. ${releaseNote}`, `${failed}: the claim is no longer yours. Ignore it.`],
    code: `export function releaseClaim(names, message, token) {
  return {
    TableName: ${printName('keys')},
    Key: { message_key: { S: readKey(message) } },
    ConditionExpression: 'claim_token = :token',
    ExpressionAttributeValues: { ':token': { S: token } },
  };
}`,
  },
];

function printOffsets(log: Log, keys: StoreKeys | undefined): readonly Snippet[] {
  const table = `TableName: ${printName('offsets')}`;
  const key = 'partition_id: { S: readPartition(message) }';
  // A Kinesis sequence number exceeds the 38 digits of a DynamoDB number, so it is stored as a string.
  const printOffset = (name: string): string => `{ ${log.isNumeric ? 'N' : 'S'}: String(message.${name}) }`;
  return [
    printPartitionReader(log),
    {
      notes: [
        `PutItem. ${startNote}`,
        ...describeRegistration(log),
        `${failed}: the partition is already registered. Ignore it.`,
      ],
      code: `export function addPartition(names, message) {
  return {
    ${table},
    Item: {
      ${key},
      log_id: { S: message.log_id },
      applied_offset: ${printOffset('offset')},
    },
    ConditionExpression: 'attribute_not_exists(partition_id)',
  };
}`,
    },
    {
      notes: [
        `GetItem. ${describeResume(log)}`,
        'Also stop if there is no item. If its log_id differs, stop and report both ids.',
        ...log.assignmentNotes,
        describeMissingOffset(log),
      ],
      code: `export function resumePartition(names, message) {
  return { ${table}, Key: { ${key} }, ConsistentRead: true };
}`,
    },
    {
      notes: [previousNote],
      code: `function moveOffset(names, message) {
  ${checkOrder}
  return {
    ${table},
    Key: { ${key} },
    UpdateExpression: 'SET applied_offset = :offset',
    ConditionExpression: 'log_id = :log AND applied_offset = :previous',
    ExpressionAttributeValues: {
      ':log': { S: message.log_id },
      ':offset': ${printOffset('offset')},
      ':previous': ${printOffset('previous')},
    },
  };
}`,
    },
    {
      notes: [
        `TransactWriteItems. ${describeAdvance(keys)}`,
        `${describeReason(0)}: ${actions.fenced}.`,
        ...log.markerNotes,
      ],
      code: `export function advanceOffset(names, message, effects = []) {
  return { TransactItems: [{ Update: moveOffset(names, message) }, ...effects] };
}`,
    },
  ];
}

const printKeys = (keys: StoreKeys, log: Log | undefined): readonly Snippet[] => [
  clock,
  printKeyReader(keys),
  ...(keys.claimSeconds === undefined ? printInsert(keys, log) : printClaims(keys)),
  printRejection(keys, log),
];

const clientNotes = [
  'Each export gives the request for the API action that its comment names. Send it with the low-level client, not the document client.',
  `${invalidKeyNote} Retry after a TransactionConflict.`,
  'Write in one Region: by default, a global table does not check a condition against recent writes elsewhere.',
];

/** The code for a design without an inbox, in which the dedup key is the primary key of the user's own item. */
function buildRow(row: KeyTable): Module {
  const names = printNameReader('table', { rows: row.table });
  return {
    notes: [
      'names.rows is your own table. The dedup key can be its partition key or its sort key, but the whole primary key must be the same in every resend. If your table cannot have such a key, use --design inbox-table.',
      ...clientNotes,
    ],
    schema: [names, printTable('createTable', printName('rows'), 'message_key')],
    queries: [
      names,
      printKeyReader(row),
      {
        notes: [
          'PutItem. attributes are those of your item. Do not use BatchWriteItem, which takes no condition.',
          `Success: ${actions.applied}.`,
          `${failed}: a duplicate, so acknowledge it too. Add no other condition, because its failure would look the same.`,
        ],
        code: `export function insertRow(names, message, attributes) {
  return {
    TableName: ${printName('rows')},
    Item: { ...attributes, message_key: { S: readKey(message) } },
    ConditionExpression: 'attribute_not_exists(message_key)',
  };
}`,
      },
    ],
  };
}

export const dynamodbCode: StoreCode = {
  id: 'dynamodb',
  subject: 'JavaScript for DynamoDB',
  extension: 'mjs',
  describeBatch: describeDynamodbBatch,
  buildRow,
  build: ({ keys, log }) => {
    const names = printNameReader('table', { keys: keys?.table, offsets: log?.offsets.table });
    return {
      notes: clientNotes,
      schema: [names, ...printSchema({ keys, log })],
      queries: [names, ...(log ? printOffsets(log, keys) : []), ...(keys ? printKeys(keys, log) : [])],
    };
  },
};
