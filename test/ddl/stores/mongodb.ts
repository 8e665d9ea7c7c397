import { randomUUID } from 'node:crypto';
import { MongoClient } from 'mongodb';
import { expect, onTestFinished } from 'vitest';
import { services } from '../../services.ts';
import { call, deadLetter, importFiles, readEarlierNames, type TestStore } from './store.ts';

/** What the drivers have in common. */
interface Client {
  db(name: string): { command(command: object, options?: object): Promise<unknown> };
  close(): Promise<void>;
}

/** A database for one test, as the printed code and as an observer see it. */
export function openScratchDatabase(client: Client) {
  const observer = new MongoClient(services.mongodb);
  const data = observer.db(`ddl_${randomUUID()}`);
  onTestFinished(async () => {
    await data.dropDatabase();
    await Promise.all([client.close(), observer.close()]);
  });
  return { db: client.db(data.databaseName), data };
}

export const defineMongodb = (name: string, connect: () => Client): TestStore => ({
  name,
  id: 'mongodb',
  install: async (files) => {
    let [code, names] = [await importFiles(files), readEarlierNames(files)];
    const { db, data } = openScratchDatabase(connect());
    await call(code['createSchema'], db, names);
    const keys = data.collection<{ _id: string; expires_at?: Date; subject?: string }>(names?.['keys'] ?? 'none');
    const accounts = data.collection<{ balance: number }>('account');
    await accounts.insertOne({ balance: 0 });
    return {
      run: async (exported, message, { token, effect } = {}) => {
        const applyEffect = async (session: unknown): Promise<void> => {
          await db.command({ findAndModify: 'account', update: { $inc: { balance: 1 } } }, { session });
          if (effect === 'failing') throw new Error('the effect failed');
        };
        try {
          return String(await call(code[exported], db, names, message, token, effect && applyEffect));
        } catch (error) {
          return deadLetter(error);
        }
      },
      readBalance: async () => (await accounts.findOne())?.balance ?? Number.NaN,
      readTtl: async (_id) => (Number((await keys.findOne({ _id }))?.expires_at) - Date.now()) / 1000,
      age: async (seconds) => {
        await keys.updateMany({}, [{ $set: { expires_at: { $subtract: ['$expires_at', seconds * 1000] } } }]);
      },
      clean: () =>
        expect.poll(() => keys.countDocuments({ expires_at: { $lt: new Date() } }), { timeout: 30_000 }).toBe(0),
      plant: async (_id) => {
        await keys.insertOne({ _id, subject: 'business data' });
        return () => keys.findOne({ _id });
      },
      deploy: async (other) => {
        [code, names] = [await importFiles(other), readEarlierNames(other)];
      },
    };
  },
});
