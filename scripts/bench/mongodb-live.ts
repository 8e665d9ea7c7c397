// Runs the code that `ddl` prints in real time, with the TTL monitor, checkpoints and snapshot history at their defaults.
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Db, MongoClient } from 'mongodb';
import { readSizes } from './mongodb-load.ts';

const names = { keys: 'inbox' };

interface Handler {
  readonly createSchema: (db: Db, collections: typeof names) => Promise<void>;
  readonly insertKey: (db: Db, collections: typeof names, message: { message_key: string }) => Promise<string>;
}

const [rate, minute, runMinutes, sampledMinutes] = [20, 60_000, 33, 5];

const runs = [
  { name: 'uuid, random', window: 5, key: ['type=uuid'], makeKey: (): string => randomUUID() },
  {
    name: 'text 64, random',
    window: 15,
    key: ['length=64B'],
    makeKey: (): string => (randomUUID() + randomUUID()).replaceAll('-', ''),
  },
  {
    name: 'text 30, ascending',
    window: 10,
    key: ['order=ascending'],
    makeKey: (at: number): string => `order-${String(at).padStart(24, '0')}`,
  },
];

async function measure(db: Db, { name, window, key, makeKey }: (typeof runs)[number]): Promise<string> {
  const flags = `--source queue --database postgres --set inbox.store=mongodb --design inbox-table --throughput ${rate}/s --window ${window}min`;
  const run = (...args: readonly string[]): string =>
    spawnSync(
      process.execPath,
      [
        'bin/dedup-planner.js',
        ...args,
        ...flags.split(' '),
        ...key.flatMap((value) => ['--set', `inbox.key.${value}`]),
      ],
      { encoding: 'utf8' },
    ).stdout;
  const handler: Handler = await import(`data:text/javascript,${encodeURIComponent(run('ddl'))}`);
  await handler.createSchema(db, names);
  const start = Date.now();
  let [sent, peak] = [0, 0];
  for (let second = 1; second <= runMinutes * 60; second += 1) {
    const messages = Array.from({ length: rate }, () => ({ message_key: makeKey(sent++) }));
    await Promise.all(messages.map((message) => handler.insertKey(db, names, message)));
    await sleep(Math.max(0, start + second * 1000 - Date.now()));
    if (second % 60 > 0 || Date.now() < start + (runMinutes - sampledMinutes) * minute) continue;
    const { files } = await readSizes(db.collection(names.keys), 1);
    peak = Math.max(
      peak,
      files.reduce((sum, bytes) => sum + bytes),
    );
  }
  await db.dropDatabase();
  const plan: { figures: Record<string, { value: number }> } = JSON.parse(run('plan', '--format', 'json'));
  const planned = plan.figures['inbox.peakBytes']?.value ?? Number.NaN;
  const [model, files] = [planned, peak].map((bytes) => (bytes / 1e6).toFixed(1));
  return `| ${name} | ${window} min | ${model} / ${files} | ${(100 * (planned / peak - 1)).toFixed(1)}% |`;
}

const client = await MongoClient.connect(process.env['TEST_MONGODB_URL'] ?? '');
const admin = client.db().admin();
const { was } = await admin.command({ setParameter: 1, ttlMonitorSleepSecs: 60 });
try {
  const lines = await Promise.all(runs.map((run, at) => measure(client.db(`dedup_planner_bench_${at}`), run)));
  console.log(
    ['| key | window | peak MB, model / files | error |', '| --- | ---: | ---: | ---: |', ...lines].join('\n'),
  );
} finally {
  await admin.command({ setParameter: 1, ttlMonitorSleepSecs: was });
  await client.close();
}
