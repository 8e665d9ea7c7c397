import { describeMissingOffset, describeRegistration, missingOffsetError } from '../adoption.ts';
import { describeMongodbBatch } from '../batch/words.ts';
import type { Log } from '../log.ts';
import type { KeyTable } from '../schedule.ts';
import {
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

/** Comes before the key is read. A call that omits `names` would otherwise fail with INVALID_KEY, and be dead-lettered. */
const printCollection = (role: 'keys' | 'rows'): string => `const collection = db.collection(${printName(role)});`;

const majority: Snippet = {
  notes: ['A weaker write concern can lose a key in a failover.'],
  code: "const majority = { writeConcern: { w: 'majority' } };",
};

const transact: Snippet = {
  notes: [
    'Needs a replica set. The driver runs the callback again after a write conflict, so applyEffect(session) must pass the session to every write and do nothing else.',
  ],
  code: `async function transact(db, callback) {
  let outcome;
  await db.client.withSession((session) =>
    session.withTransaction(async () => {
      outcome = await callback(session);
    }, majority),
  );
  return outcome;
}`,
};

/** The server's clock decides, so that workers need not agree on the time. */
const printExpiry = (seconds: string | number): string => `{ $add: ['$$NOW', ${seconds} * 1000] }`;

const printTransaction = (name: string, checks: readonly string[], parameters = 'applyEffect'): string =>
  `export function ${name}(db, names, message, ${parameters}) {
  return transact(db, async (session) => {
    ${checks.join('\n    ')}
    await applyEffect(session);
    return '${name === 'completeClaim' ? 'completed' : 'applied'}';
  });
}`;

const checkOffset = "if (!(await moveOffset(db, names, message, { session }))) return 'fenced';";

/** Generated helpers: `isNew` detects a document that the upsert is creating, and `requireOwn` rejects foreign data. */
const documentChecks: Snippet = {
  notes: ['Only a document that this code wrote makes a message a duplicate. Others are left as they are.'],
  code: `const isNew = { $eq: ['$$ROOT', { _id: '$_id' }] };

function requireOwn(row, _id) {
  if (row?._id !== _id || !(row.expires_at instanceof Date)) throw new Error('The document is not a dedup key.');
  return row;
}`,
};

function printInsert(keys: StoreKeys, log: Log | undefined): readonly Snippet[] {
  const write: Snippet = {
    notes: ['An upsert, because a duplicate key error would abort a transaction.'],
    code: `async function writeKey(db, names, message, options) {
  ${printCollection('keys')}
  const _id = readKey(message);
  const { value } = await collection.findOneAndUpdate(
    { _id },
    [{ $set: { expires_at: { $cond: [isNew, ${printExpiry(printWindow(keys))}, '$expires_at'] } } }],
    { upsert: true, returnDocument: 'before', includeResultMetadata: true, ...options },
  );
  if (value === null) return true;
  if ('claim_token' in requireOwn(value, _id)) throw new Error('The key is claimed, but this code has no claims.');
  return false;
}`,
  };
  const checkKey = "if (!(await writeKey(db, names, message, { session }))) return 'duplicate';";
  const entry: Snippet = keys.withEffect
    ? {
        notes: listOutcomes('applied', 'duplicate', ...(log ? (['fenced'] as const) : [])),
        code: printTransaction('applyOnce', log ? [checkOffset, checkKey] : [checkKey]),
      }
    : {
        notes: listOutcomes('new', 'duplicate'),
        code: `export async function insertKey(db, names, message) {
  return (await writeKey(db, names, message, majority)) ? 'new' : 'duplicate';
}`,
      };
  return [write, entry];
}

function printClaims(keys: StoreKeys, claimSeconds: number): readonly Snippet[] {
  const checkOwner = "if (!(await markCompleted(db, names, message, token, { session }))) return 'lost';";
  return [
    {
      notes: [],
      code: `const hasExpired = { $and: [{ $eq: [{ $type: '$expires_at' }, 'date'] }, { $lte: ['$expires_at', '$$NOW'] }] };
const isFree = { $or: [isNew, hasExpired] };`,
    },
    {
      notes: [tokenNote, ...listClaimOutcomes(keys)],
      code: `export async function claimKey(db, names, message, token) {
  ${printCollection('keys')}
  const _id = readKey(message);
  const claim = {
    claim_token: { $cond: [isFree, { $literal: String(token) }, '$claim_token'] },
    expires_at: { $cond: [isFree, ${printExpiry(claimSeconds)}, '$expires_at'] },
  };
  const { value } = await collection.findOneAndUpdate(
    { _id },
    [{ $set: claim }],
    { upsert: true, returnDocument: 'after', includeResultMetadata: true, ...majority },
  );
  if (!('claim_token' in requireOwn(value, _id))) return 'duplicate';
  return value.claim_token === String(token) ? 'claimed' : 'busy';
}`,
    },
    {
      notes: [
        'A completed key has no owner, and is retained for the window. The TTL monitor may have removed the claim.',
      ],
      code: `async function markCompleted(db, names, message, token, options) {
  ${printCollection('keys')}
  const isAllowed = { $or: [isFree, { $eq: ['$claim_token', { $literal: String(token) }] }] };
  const completion = {
    claim_token: { $cond: [isAllowed, '$$REMOVE', '$claim_token'] },
    expires_at: { $cond: [isAllowed, ${printExpiry(printWindow(keys))}, '$expires_at'] },
  };
  const { modifiedCount, upsertedCount } = await collection.updateOne(
    { _id: readKey(message) },
    [{ $set: completion }],
    { upsert: true, ...options },
  );
  return modifiedCount + upsertedCount === 1;
}`,
    },
    {
      notes: [
        `${keys.withEffect ? '' : 'Call this after the effect. '}'completed': acknowledge the message.`,
        `'lost': ${describeLostClaim(keys)}`,
      ],
      code: keys.withEffect
        ? printTransaction('completeClaim', [checkOwner], 'token, applyEffect')
        : `export async function completeClaim(db, names, message, token) {
  return (await markCompleted(db, names, message, token, majority)) ? 'completed' : 'lost';
}`,
    },
    {
      notes: [releaseNote],
      code: `export async function releaseClaim(db, names, message, token) {
  ${printCollection('keys')}
  const claim = { _id: readKey(message), claim_token: String(token) };
  const { deletedCount } = await collection.deleteOne(claim, majority);
  return deletedCount === 1 ? 'released' : 'lost';
}`,
    },
  ];
}

function printOffsets(log: Log, keys: StoreKeys | undefined): readonly Snippet[] {
  const collection = `db.collection(${printName('offsets')})`;
  const type = log.isNumeric ? 'BigInt' : 'String';
  return [
    printPartitionReader(log),
    {
      notes: [startNote, ...describeRegistration(log)],
      code: `export async function addPartition(db, names, message) {
  await ${collection}.updateOne(
    { _id: readPartition(message) },
    { $setOnInsert: { log_id: message.log_id, applied_offset: ${type}(message.offset) } },
    { upsert: true, ...majority },
  );
}`,
    },
    {
      notes: [`Returns applied_offset. ${describeResume(log)}`, ...log.assignmentNotes, describeMissingOffset(log)],
      code: `export async function resumePartition(db, names, message) {
  const row = await ${collection}.findOne({ _id: readPartition(message) }, { readPreference: 'primary' });
  if (row === null) {
    throw new Error('${missingOffsetError[0]}' + readPartition(message) +
      '${missingOffsetError[1]}');
  }
  if (row.log_id !== message.log_id) {
    throw new Error('The stored offset belongs to another log (' + row.log_id + ', not ' + message.log_id + '): ' +
      readPartition(message));
  }
  return ${type}(row.applied_offset);
}`,
    },
    {
      notes: [previousNote],
      code: `async function moveOffset(db, names, message, options) {
  ${checkOrder}
  const { matchedCount } = await ${collection}.updateOne(
    { _id: readPartition(message), log_id: String(message.log_id), applied_offset: ${type}(message.previous) },
    { $set: { applied_offset: ${type}(message.offset) }, $currentDate: { updated_at: true } },
    options,
  );
  return matchedCount === 1;
}`,
    },
    {
      notes: [describeAdvance(keys), ...listOutcomes('applied', 'fenced'), ...log.markerNotes],
      code: printTransaction('advanceOffset', [checkOffset], 'applyEffect = () => {}'),
    },
  ];
}

function printSchema({ keys, log }: Omit<StoreDesign, 'upgrade'>): Snippet {
  const statements = [
    ...(log ? [`await db.createCollection(${printName('offsets')});`] : []),
    ...(keys
      ? [`await db.collection(${printName('keys')}).createIndex({ expires_at: 1 }, { expireAfterSeconds: 0 });`]
      : []),
  ];
  return {
    notes: [
      `Run once.${keys ? ' _id is the unique key. The TTL monitor removes expired keys about every minute.' : ''}`,
    ],
    code: `export async function createSchema(db, names) {\n  ${statements.join('\n  ')}\n}`,
  };
}

function printKeys(keys: StoreKeys, log: Log | undefined): readonly Snippet[] {
  const writes = keys.claimSeconds === undefined ? printInsert(keys, log) : printClaims(keys, keys.claimSeconds);
  return [printKeyReader(keys), documentChecks, ...writes];
}

const driverNotes = ['db is a Db of the Node.js driver, version 5.6 or later.', invalidKeyNote];

/** The code for a design without an inbox, in which the dedup key is the primary key of the user's own document. */
function buildRow(row: KeyTable): Module {
  const names = printNameReader('collection', { rows: row.table });
  return {
    notes: [
      'names.rows is your own collection. It must have the simple collation, and must not be a time series. If it is sharded, the shard key must be the same in every resend.',
      ...driverNotes,
    ],
    schema: [
      names,
      {
        notes: ['Run once, unless the collection exists. _id is always unique, so it needs no other index.'],
        code: `export async function createSchema(db, names) {\n  await db.createCollection(${printName('rows')});\n}`,
      },
    ],
    queries: [
      names,
      majority,
      printKeyReader(row),
      {
        notes: [
          'fields are those of your document. Every unique index raises error 11000, so a lookup confirms the duplicate.',
          ...listOutcomes('applied', 'duplicate'),
        ],
        code: `export async function insertRow(db, names, message, fields) {
  ${printCollection('rows')}
  const _id = readKey(message);
  try {
    await collection.insertOne({ ...fields, _id }, majority);
    return 'applied';
  } catch (error) {
    const durable = { projection: { _id: 1 }, readPreference: 'primary', readConcern: { level: 'majority' } };
    if (error.code === 11000 && (await collection.findOne({ _id }, durable)) !== null) return 'duplicate';
    throw error;
  }
}`,
      },
    ],
  };
}

export const mongodbCode: StoreCode = {
  id: 'mongodb',
  subject: 'JavaScript for MongoDB',
  extension: 'mjs',
  describeBatch: describeMongodbBatch,
  buildRow,
  build: ({ keys, log }) => {
    const names = printNameReader('collection', { keys: keys?.table, offsets: log?.offsets.table });
    return {
      notes: driverNotes,
      schema: [names, printSchema({ keys, log })],
      queries: [
        names,
        majority,
        ...(keys?.withEffect === false ? [] : [transact]),
        ...(log ? printOffsets(log, keys) : []),
        ...(keys ? printKeys(keys, log) : []),
      ],
    };
  },
};
