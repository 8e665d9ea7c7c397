// Compares the MongoDB size model with the blocks that a collection uses, after it has filled and after one turnover.
import { parseArgs } from 'node:util';
import { MongoClient } from 'mongodb';
import { prepareTable } from '../../src/tools/measure/table.ts';
import { evaluateProfile, plainTable } from '../../src/model/index.ts';
import { type Profile, sumOf } from '../../src/model/inputs.ts';
import { loadProfile } from '../../src/profile/index.ts';
import { parseQuantity } from '../../src/units/index.ts';
import { loadCollection, type Parts } from './mongodb-load.ts';

const [ascending, timeOrdered] = ['inbox.key.order=ascending', 'inbox.key.order=time-ordered'];
const uuid = 'inbox.key.type=uuid';
const field = (type: string, length: number): string => `inbox.columns=[{type: ${type}, length: ${length}}]`;

type Shape = readonly [name: string, settings: readonly string[], shareOfRows?: number];

const fitted: readonly Shape[] = [
  ['text 30, random', []],
  ['text 30, ascending', [ascending]],
  ['text 64, random', ['inbox.key.length=64B']],
  ['uuid, time-ordered', [uuid, timeOrdered]],
  ['text 30, random, response of 200 B', [field('bytes', 200)]],
  ['text 30, random, text of 4,000 B', [field('text', 4000)], 0.25],
];

const heldOut: readonly Shape[] = [
  ['uuid, random', [uuid]],
  ['uuid, random, payload of 2,000 B', [uuid, field('bytes', 2000)], 0.25],
  ['uuid, random, payload of 20,000 B', [uuid, field('bytes', 20_000)], 0.05],
  ['text 26, time-ordered', ['inbox.key.length=26B', timeOrdered]],
  ['bigint, ascending', ['inbox.key.type=bigint', ascending]],
  ['text 120, random', ['inbox.key.length=120B']],
  ['uuid, random, 3 handlers', [uuid, 'workload.handlers=3']],
  ['text 30, 24 streams', [ascending, 'inbox.key.streams=24']],
  ['uuid, random, index on text 20', [uuid, 'inbox.indexes=[{type: text, length: 20}]']],
  ['uuid, time-ordered, payload of 600 B', [uuid, timeOrdered, field('bytes', 600)], 0.5],
];

function createProfile(store: string, settings: readonly string[]): Profile {
  const flags = ['workload.throughput=1000/s', 'source.kind=queue', `inbox.store=${store}`, ...settings].map(
    (setting) => {
      const [path = '', text = ''] = setting.split('=');
      return { flag: '--set', path, text };
    },
  );
  return loadProfile(
    { flags },
    {
      preset: () => undefined,
      presetNames: () => [],
      file: () => {
        throw new Error('these profiles extend nothing');
      },
    },
  );
}

function estimate(settings: readonly string[]): Parts {
  const { read } = evaluateProfile(createProfile('mongodb', settings));
  const others = read('inbox.cleanupIndexBytesPerRow') + (read('inbox.freshSecondaryIndexBytesPerRow') || 0);
  return [read('inbox.freshHeapBytesPerRow'), read('inbox.freshUniqueIndexBytesPerRow'), others];
}

const add = (parts: Parts): number => sumOf(parts, (bytes) => bytes);

function compare(model: Parts, measured: Parts): string {
  const error = 100 * (add(model) / add(measured) - 1);
  return `${add(measured).toFixed(1)} (${error > 0 ? '+' : ''}${error.toFixed(1)}%)`;
}

const { values: options } = parseArgs({ options: { rows: { type: 'string' }, only: { type: 'string' } } });
const count = parseQuantity(options.rows ?? '36k', 'row');
if (!count.ok) throw new Error('--rows needs a count, such as 200k.');

const client = await MongoClient.connect(process.env['TEST_MONGODB_URL'] ?? '');
try {
  console.log(
    '\n| MongoDB | fitted | documents, model / measured | _id index | other indexes | model, B/row | filled (error) | replaced (error) |',
  );
  console.log('| --- | --- | ---: | ---: | ---: | ---: | ---: | ---: |');
  for (const each of [...fitted, ...heldOut]) {
    const [name, settings, shareOfRows = 1] = each;
    // The rows are those that `measure` generates for any store.
    const { shape } = prepareTable(createProfile('sqlite', settings), plainTable, 'sqlite');
    const [filled, replaced] = await loadCollection(client.db('dedup_planner_bench'), shape, shareOfRows * count.value);
    const model = estimate(settings);
    const parts = model.map((bytes, at) => `${bytes.toFixed(1)} / ${filled.used[at]?.toFixed(1)}`);
    const cells = [name, fitted.includes(each) ? 'yes' : 'no', ...parts, add(model).toFixed(1)];
    console.log(`| ${[...cells, compare(model, filled.used), compare(model, replaced.used)].join(' | ')} |`);
  }
} finally {
  await client.close();
}
