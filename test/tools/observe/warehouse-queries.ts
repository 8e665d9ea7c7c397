import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { sumOf } from '../../../src/tools/observe/bursts.ts';
import type { QueryDialect } from '../../../src/tools/observe/dialects.ts';
import { summaryQuery } from '../../../src/tools/observe/query.ts';
import type { Summary } from '../../../src/tools/observe/summary.ts';
import { classPath } from '../../services.ts';
import { columns, options, summarizeReference } from './reference-log.ts';

const compositeKey = ['event_id', 'part'];

/** Queries on a table `events` with the reference log, whose time is in the columns zoned, naive, ms and seconds. */
export const queryCases = [
  { time: 'zoned', key: columns.key, sample: 1 },
  { time: 'naive', key: compositeKey, sample: 1 },
  { time: 'ms', key: columns.key, sample: 4 },
  { time: 'seconds', key: columns.key, sample: 1 },
] as const;

type QueryCase = (typeof queryCases)[number];

export const printQuery = ({ time, key, sample }: QueryCase, dialect: QueryDialect): string =>
  summaryQuery('events', { ...columns, key, time: [time] }, { ...options, sample }, dialect);

/** Engines hash differently, so a sample is compared by its totals and its size. */
export async function expectReference(actual: Summary, { key, sample }: QueryCase): Promise<void> {
  const reference = await summarizeReference({ key, sample });
  if (sample === 1) return expect(actual).toEqual(reference);
  expect(actual).toMatchObject({ traffic: reference.traffic, skipped: reference.skipped, sample });
  expect(actual.events / sumOf(actual.traffic.map(({ events }) => events))).toBeCloseTo(1 / sample, 1);
}

export async function runJava(
  library: 'spark' | 'trino',
  source: string,
  args: readonly string[],
  cwd?: string,
): Promise<string> {
  const opens = ['java.lang', 'java.nio', 'sun.nio.ch', 'sun.util.calendar'].map(
    (name) => `--add-opens=java.base/${name}=ALL-UNNAMED`,
  );
  const flags = ['-Xmx1g', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', ...opens, '-cp', classPath(library)];
  const env = { ...process.env, SPARK_LOCAL_IP: '127.0.0.1' };
  const { stdout } = await promisify(execFile)('java', [...flags, join(import.meta.dirname, 'java', source), ...args], {
    cwd,
    env,
  });
  return stdout;
}
