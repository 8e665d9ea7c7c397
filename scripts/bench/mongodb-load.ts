import { setTimeout as sleep } from 'node:timers/promises';
import { Binary, type Collection, type Db, type Document, type IndexDescription, Long, UUID } from 'mongodb';
import * as v from 'valibot';
import { joinNames, type MeasuredColumn, type RowShape } from '../../src/tools/measure/row-shape.ts';
import { parseTimestamp, createRowSource } from '../../src/tools/measure/row-source.ts';

/** Bytes per document in the collection, the _id index and all other indexes. */
export type Parts = readonly [documents: number, key: number, others: number];

export interface Sizes {
  /** The blocks of the last checkpoint. */
  readonly used: Parts;
  /** The files, which also have the free blocks of earlier checkpoints. */
  readonly files: Parts;
}

/** The checkpoints in one window. */
const steps = 12;

/** Far enough ahead that the TTL monitor leaves the deletes to the benchmark. */
const future = 100 * 365 * 86_400_000;

function toBson({ type }: MeasuredColumn, text: string): unknown {
  if (type === 'timestamp') return new Date(parseTimestamp(text) + future);
  if (type === 'uuid') return new UUID(text);
  if (type === 'bytes') return Binary.createFromHexString(text);
  if (type === 'bigint') return Long.fromString(text);
  return type === 'text' || type === 'jsonb' ? text : Number(text);
}

const nameField = ({ name }: MeasuredColumn): string => (name === 'received_at' ? 'expires_at' : name);

/** As in the code that `ddl` prints, _id is a string, and a JSON array for a key of several parts. */
function toDocument({ columns, indexes }: RowShape, row: readonly (string | null)[]): Document {
  const key = indexes.find(({ use }) => use === 'key')?.columns.map(({ name }) => name) ?? [];
  const values = columns.map((column, at) => ({ column, text: row[at] ?? '' }));
  const parts = values.filter(({ column }) => key.includes(column.name)).map(({ text }) => text);
  const fields = values.filter(({ column }) => !key.includes(column.name));
  return {
    _id: parts.length === 1 ? parts[0] : JSON.stringify(parts),
    ...Object.fromEntries(fields.map(({ column, text }) => [nameField(column), toBson(column, text)])),
  };
}

function listIndexes({ indexes, locator }: RowShape): IndexDescription[] {
  const secondary = indexes.filter(({ use, columns }) => use === 'secondary' && joinNames(columns) !== locator.name);
  return [
    { key: { [nameField(locator)]: 1 }, expireAfterSeconds: 0 },
    ...secondary.map(({ columns }) => ({ key: Object.fromEntries(columns.map((column) => [nameField(column), 1])) })),
  ];
}

const blocks = v.object({ 'checkpoint size': v.number(), 'file size in bytes': v.number() });
const file = v.object({ 'block-manager': blocks });
const statistics = v.object({
  storageStats: v.object({ wiredTiger: file, indexDetails: v.objectWithRest({ _id_: file }, file) }),
});

export async function readSizes(collection: Collection, rows: number): Promise<Sizes> {
  const reply = await collection.aggregate([{ $collStats: { storageStats: {} } }]).next();
  const { wiredTiger, indexDetails } = v.parse(statistics, reply).storageStats;
  const { _id_: key, ...others } = indexDetails;
  const read = (name: keyof typeof blocks.entries): Parts => {
    const add = (files: readonly v.InferOutput<typeof file>[]): number =>
      files.reduce((sum, each) => sum + each['block-manager'][name], 0) / rows;
    return [add([wiredTiger]), add([key]), add(Object.values(others))];
  };
  return { used: read('checkpoint size'), files: read('file size in bytes') };
}

/**
 * Fills a window, replaces it, and returns the sizes after each of the two phases. Each step stands for a long
 * time in production: new documents reach a checkpoint with their timestamps, and deleted ones then leave the
 * snapshot history.
 */
export async function loadCollection(db: Db, shape: RowShape, rows: number): Promise<readonly [Sizes, Sizes]> {
  const [admin, collection, batch] = [db.admin(), db.collection('inbox'), Math.ceil(rows / steps)];
  const source = createRowSource(shape, 2 * steps * batch + 1);
  const keepHistory = (seconds: number): Promise<Document> =>
    admin.command({ setParameter: 1, minSnapshotHistoryWindowInSeconds: seconds });
  const runSteps = async (from: number, to: number): Promise<Sizes> => {
    for (let step = from; step < to; step += 1) {
      await keepHistory(0);
      const expired = (step - steps + 1) * batch;
      const [oldest] = expired > 0 ? source.values(shape.locator, expired, expired + 1) : [];
      if (oldest) await collection.deleteMany({ [nameField(shape.locator)]: { $lt: toBson(shape.locator, oldest) } });
      // The history ends at a majority-committed write.
      await admin.command({ appendOplogNote: 1, data: {}, writeConcern: { w: 'majority' } });
      await sleep(20);
      await keepHistory(300);
      const documents = Array.from({ length: batch }, (_, at) => toDocument(shape, source.row(step * batch + at)));
      await collection.insertMany(documents, { writeConcern: { w: 'majority' } });
      await admin.command({ fsync: 1 });
    }
    return readSizes(collection, steps * batch);
  };
  // A handler writes each document in a transaction of its own.
  const { was } = await admin.command({ setParameter: 1, internalInsertMaxBatchSize: 1 });
  try {
    await db.command({
      createIndexes: collection.collectionName,
      indexes: listIndexes(shape).map((index, at) => ({ ...index, name: `index_${at}` })),
    });
    return [await runSteps(0, steps), await runSteps(steps, 2 * steps)];
  } finally {
    await keepHistory(300);
    await admin.command({ setParameter: 1, internalInsertMaxBatchSize: was });
    await db.dropDatabase();
  }
}
