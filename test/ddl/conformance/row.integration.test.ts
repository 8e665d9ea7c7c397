import { MongoClient } from 'mongodb';
import { MongoClient as MongoClient5 } from 'mongodb5';
import { describe, test } from 'vitest';
import { services } from '../../services.ts';
import { spreadOverServers } from '../servers.ts';
import { createTable, send } from '../stores/dynamodb.ts';
import { call, deadLetter, importFiles } from '../stores/store.ts';
import { writeFiles } from '../write-files.ts';
import type { Consumer } from './deliveries.ts';
import { openPool } from './pool.ts';
import { checkOtherIndex, describeInsert, describeSqlRow, testRow } from './row.ts';
import { openScratchDatabase } from '../stores/mongodb.ts';
import { forms } from './sql.ts';

for (const [server, form] of spreadOverServers(forms))
  describeSqlRow(server.name, server.dialect, () => openPool(server), [form]);

const names = { rows: 'orders' };

describe.each([
  [7, MongoClient],
  [5, MongoClient5],
])('a unique key on MongoDB with driver %i', (_version, Client) => {
  async function install(flags?: string, hasOtherIndex = false): Promise<Consumer> {
    const code = await importFiles(await writeFiles(describeInsert('mongodb', flags)));
    const { db, data } = openScratchDatabase(new Client(services.mongodb));
    await call(code['createSchema'], db, names);
    const rows = data.collection(names.rows);
    if (hasOtherIndex) await rows.createIndex({ amount: 1 }, { unique: true }, {});
    return {
      deliver: ({ amount = 1, ...message }) =>
        Promise.resolve(call(code['insertRow'], db, names, message, { amount })).then(String, deadLetter),
      readBalance: () => rows.countDocuments(),
    };
  }

  testRow(install);

  test('does not treat a conflict on another unique index as a duplicate', async () => {
    await checkOtherIndex(await install(undefined, true));
  });
});

describe('a unique key on DynamoDB on moto', () => {
  testRow(async (flags) => {
    const code = await importFiles(await writeFiles(describeInsert('dynamodb', flags)));
    await createTable(call(code['createTable'], names));
    return {
      deliver: async (message) => {
        try {
          await send('PutItem', call(code['insertRow'], names, message, { amount: { N: '1' } }));
          return 'applied';
        } catch (error) {
          const exists = error instanceof Error && error.name === 'ConditionalCheckFailedException';
          return exists ? 'duplicate' : deadLetter(error);
        }
      },
      readBalance: async () => (await send('Scan', { TableName: names.rows })).Items.length,
    };
  });
});
