import { randomUUID } from 'node:crypto';
import { MongoClient } from 'mongodb';
import { describe, expect, test } from 'vitest';
import { services } from '../../services.ts';
import { writeFiles } from '../write-files.ts';
import { createTable, send } from './dynamodb.ts';
import { openScratchDatabase } from './mongodb.ts';
import { call, importFiles } from './store.ts';

const message = { message_key: 'order-1' };
const inbox = '--source sqs --database postgres --throughput 5/s --design inbox-table --store';

test('two services in one MongoDB database each apply an event once', async () => {
  const code = await importFiles(await writeFiles(`${inbox} mongodb`));
  const { db } = openScratchDatabase(new MongoClient(services.mongodb));
  const outcomes = [];
  for (const keys of ['billing', 'shipping']) await call(code['createSchema'], db, { keys });
  for (const keys of ['billing', 'shipping', 'billing', 'shipping'])
    outcomes.push(await call(code['insertKey'], db, { keys }, message));
  expect(outcomes).toEqual(['new', 'new', 'duplicate', 'duplicate']);
});

test('two services in one DynamoDB account each apply an event once', async () => {
  const code = await importFiles(await writeFiles(`${inbox} dynamodb`));
  const tables = [`billing-${randomUUID()}`, `shipping-${randomUUID()}`];
  const outcomes = [];
  for (const keys of tables) await createTable(call(code['createKeysTable'], { keys }));
  for (const keys of [...tables, ...tables]) {
    const reply = send('PutItem', call(code['insertKey'], { keys }, message));
    outcomes.push(await reply.then(() => 'new').catch((error: unknown) => call(code['readRejection'], error)));
  }
  expect(outcomes).toEqual(['new', 'new', 'duplicate', 'duplicate']);
});

describe.each(['mongodb', 'dynamodb'])('a caller that passes no names to the code for %s', (store) => {
  const service = `--source sqs --database ${store} --throughput 5/s`;

  // With INVALID_KEY, it would dead-letter every message.
  test.each([
    [`${service} --design inbox-table`, ['applyOnce']],
    [`${inbox} ${store}`, ['insertKey']],
    [`${service} --set inbox.claim.expiry=5min`, ['claimKey', 'completeClaim', 'releaseClaim']],
    [`${service} --effect insert`, ['insertRow']],
    [`--preset payments-ledger --for ${store}`, ['addPartition', 'resumePartition']],
  ])('is told to pass them: %s', async (flags, functions) => {
    const code = await importFiles(await writeFiles(flags));
    const db = store === 'mongodb' ? openScratchDatabase(new MongoClient(services.mongodb)).db : undefined;
    for (const name of functions)
      await expect(async () => call(code[name], db, message, 'token', []), name).rejects.toThrow('Pass the name of');
  });
});
