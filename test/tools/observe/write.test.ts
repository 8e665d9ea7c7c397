import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { profileSources, readProfile } from '../../../src/files/profile-files.ts';
import type { Profile } from '../../../src/model/inputs.ts';
import { loadProfile } from '../../../src/profile/index.ts';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';

const start = Date.parse('2026-09-14T00:00:00Z') / 1000;
const flags = ['--key', 'id', '--time', 't', '--write', 'p.yaml'];
const offsets = ['--partition', 'p', '--offset', 'o'];
const [minute, hour, day] = [60, 3600, 86_400];

const printLog = (events: readonly (readonly [id: number, second: number, offset?: number])[]): string =>
  `id,t,p,o\n${events.map(([id, second, offset = id]) => `e${id},${start + second},0,${offset}\n`).join('')}`;

/** 1,200 messages in 600 s, of which 660 are in the first minute: a mean of 2 msg/s and a peak of 11 msg/s. */
const busyLog = printLog(
  Array.from({ length: 1200 }, (_, id) => [id, id < 660 ? id % 60 : id === 1199 ? 600 : id - 600]),
);

/** 5,000 messages two minutes apart. One in 50 comes again, with a new offset unless it is redelivered. */
const printRepeats = (delay: number, isRedelivered = false): string =>
  printLog(
    Array.from({ length: 5000 }, (_, id) => [id, id * 120] as const).flatMap(([id, second]) =>
      id % 50 === 0 && second + delay < 600_000
        ? [[id, second] as const, [id, second + delay, isRedelivered ? id : 1e6 + id] as const]
        : [[id, second] as const],
    ),
  );

interface Written {
  readonly cwd: string;
  readonly stderr: string;
  readonly text: string;
}

async function write(log: string, files: Record<string, string>, ...more: string[]): Promise<Written> {
  const cwd = folderWith({ 'log.csv': log, ...files });
  const { code, stderr } = await runInMemory(['observe', 'log.csv', ...flags, ...more], { cwd });
  expect({ code, stderr }).toMatchObject({ code: 0 });
  return { cwd, stderr, text: readFileSync(join(cwd, 'p.yaml'), 'utf8') };
}

const load = ({ cwd }: Written): Profile => loadProfile({ profile: readProfile('p.yaml', cwd) }, profileSources(cwd));
const read = (written: Written, path: string): number => Number(load(written).inputs.get(path)?.value);

describe('a log with a mean of 2 msg/s and a peak of 11 msg/s', () => {
  test.each<[profile: string, mean: number, peak: number, base?: string]>([
    ['', 2, 11],
    ['# A comment', 2, 11],
    ['{}', 2, 11],
    ['name: orders', 2, 11],
    ['throughput: 2000/s\npeak: 3x', 2000, 6000],
    ['throughput: 2000/s', 2000, 2000],
    ['throughput: 2000/s # observe, 9 events, 2026-01-01 to 2026-01-02', 2000, 2000],
    ['extends: base.yaml', 2000, 6000, 'throughput: 2000/s\npeak: 6000/s'],
    ['extends: kafka-to-kafka\npeak: 2', 5000, 10_000],
    // The factor of the log, 5.5, would make a peak of 27.5 msg/s.
    ['throughput: 5/s\npeak: 2x', 5, 11],
    ['throughput: 5/s\npeak: 3x', 5, 15],
    ['throughput: 1/s\npeak: 8x', 2, 16],
    ['throughput: 1/s\npeak: 20/s', 2, 20],
    ['throughput: 1/s\npeak: 8/s', 2, 11],
    ['throughput: 1/s\npeak: 1.5/s', 2, 11],
    ['peak: 20/s', 2, 20],
    ['extends: base.yaml\npeak: 20/s', 2, 20, 'throughput: 1/s'],
    ['extends: base.yaml', 2, 16, 'throughput: 1/s\npeak: 8/s'],
  ])('turns %j into a mean of %d and a peak of %d', async (profile, mean, peak, base = '') => {
    const written = await write(busyLog, { 'p.yaml': `${profile}\n`, 'base.yaml': base });
    expect(read(written, 'workload.throughput')).toBe(mean);
    expect(read(written, 'workload.peakFactor') * mean).toBeCloseTo(peak);
  });

  test('says what it kept', async () => {
    const { stderr, text } = await write(busyLog, { 'p.yaml': 'throughput: 2000/s\npeak: 3x\n' });
    expect(text).toMatch(/^throughput: 2000\/s\npeak: 3x\n/);
    expect(stderr).toContain('Kept throughput at 2000/s. The log shows 2 msg/s.\nKept peak at 3x.');
  });

  test('lowers no bound of a range', async () => {
    const { inputs } = load(await write(busyLog, { 'p.yaml': 'throughput: 0.5/s..1/s..1234/s\npeak: 2..3..9\n' }));
    expect(inputs.get('workload.throughput')?.range).toEqual({ low: 2, likely: 2, high: 1234 });
    expect(inputs.get('workload.peakFactor')?.range).toEqual({ low: 5.5, likely: 5.5, high: 9 });
  });

  test('leaves out a value that would make the profile invalid', async () => {
    const written = await write(busyLog.replaceAll(/^e/gm, ''), { 'p.yaml': 'key-type: text\nkey-size: 40\n' });
    expect(written.stderr).toContain('Did not save key-type: int, because key-size cannot be set');
    expect(read(written, 'inbox.key.length')).toBe(40);
  });
});

test('a peak rate stays valid beside a log of several days', async () => {
  const log = printLog(Array.from({ length: 900 }, (_, id) => [id, Math.round(id ** 2 / 2)]));
  const written = await write(log, { 'p.yaml': 'throughput: 1/day\npeak: 20/s\n' });
  expect(read(written, 'workload.peakFactor') * read(written, 'workload.throughput')).toBeCloseTo(20, 2);
});

describe('2% of duplicates', () => {
  const kafka = 'source: kafka\ndatabase: postgres\nthroughput: 2000/s\n';
  const earlier = 'horizons.producerRetry: 6 h # observe, 9 events, 2026-01-01 to 2026-01-02\n';

  test.each<[delay: number, profile: string, retries: number, resends: number]>([
    [5, '', 0.02, Number.NaN],
    [3 * hour, '', 0, 0.02],
    [3 * hour, 'horizons.producerRetry: 6 h\n', 0.02, Number.NaN],
    [3 * hour, 'horizons.retryDelays: [1 h, 5 h]\n', 0.02, Number.NaN],
    [3 * hour, earlier, 0, 0.02],
    [minute, 'horizons.producerRetry: 30 s\n', 0, 0.02],
    [5, 'producer.idempotent: true\n', Number.NaN, 0.02],
  ])('after %d s with %j are %d retries and %d resends', async (delay, profile, retries, resends) => {
    const written = await write(printRepeats(delay), { 'p.yaml': kafka + profile }, ...offsets);
    const rates = ['producer.retryRate', 'producer.upstreamRetryRate'].map((path) => read(written, path));
    expect(rates.map((rate) => Number(rate.toFixed(3)))).toEqual([retries, resends]);
  });

  test('are neither if they are redeliveries', async () => {
    const { text } = await write(printRepeats(3 * hour, true), { 'p.yaml': kafka }, ...offsets);
    expect(text).toContain('retry-rate: 0%..0%..');
    expect(text).not.toContain('upstream');
  });

  test('after 3 h are resends in the plan, also without offsets', async () => {
    const { cwd, stderr } = await write(printRepeats(3 * hour), { 'p.yaml': kafka });
    expect(stderr).toContain('they include redeliveries');
    const { stdout } = await runInMemory(['plan', 'p.yaml', '--samples=100', '--json'], { cwd });
    expect(JSON.parse(stdout)).toMatchObject({
      figures: {
        'duplicates.producerRetry': { value: 0 },
        'duplicates.upstreamResend': { value: expect.closeTo(0.02 * 2000 * day, -5) },
      },
    });
  });

  test('are judged by the retry time in the configuration files', async () => {
    const files = { 'p.yaml': `${kafka}from: producer.properties\n` };
    const settings = 'acks=1\nenable.idempotence=false\ndelivery.timeout.ms=21600000\n';
    const { text } = await write(printRepeats(3 * hour), { ...files, 'producer.properties': settings }, ...offsets);
    expect(text).toMatch(/retry-rate: \S+\.\.2(\.0\d)?%\.\./);
  });

  test("do not shorten the source's own resend delay", async () => {
    // Stripe retries a webhook for three days.
    const written = await write(printRepeats(1.5 * day), { 'p.yaml': 'source: stripe\nsource.pushes: false\n' });
    expect(written.text).not.toContain('resend-delay');
    expect(read(written, 'producer.upstreamHorizon') / day).toBeCloseTo(3, 2);
  });
});

describe('a profile that is saved while the log is read', () => {
  async function writeAfterSaving(saved: string): Promise<Written & { readonly code: number }> {
    const cwd = folderWith({ 'p.yaml': 'source: sqs\nthroughput: 1/day\n' });
    const stdin = (): string => {
      writeFileSync(join(cwd, 'p.yaml'), saved);
      return printRepeats(1.5 * day);
    };
    const { code, stderr } = await runInMemory(['observe', '-', ...flags], { cwd, stdin });
    return { cwd, code, stderr, text: readFileSync(join(cwd, 'p.yaml'), 'utf8') };
  }

  test('keeps the edit, and decides from it', async () => {
    const saved = 'source: sqs\nthroughput: 50/s\nredrive: 4d\nresend-delay: 3d\n';
    const { code, text } = await writeAfterSaving(saved);
    expect(code).toBe(0);
    expect(text).toContain(saved);
    expect(text).toContain('retry-rate');
  });

  test.each(['source: [sqs\n', 'throughput: fast\n', 'extends: absent.yaml\n'])(
    'is left alone as %j',
    async (saved) => {
      expect(await writeAfterSaving(saved)).toMatchObject({ code: 2, text: saved });
    },
  );
});

test('an invalid profile is reported before the log is read', async () => {
  const cwd = folderWith({ 'p.yaml': 'throughput: fast\n' });
  const { code, stderr } = await runInMemory(['observe', 'absent.csv', ...flags], { cwd });
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining('p.yaml:1') });
});

test.each(['p.yaml', 'base.yaml'])('a report never replaces %s', async (file) => {
  const files: Record<string, string> = { 'p.yaml': 'extends: base.yaml\n', 'base.yaml': 'throughput: 50/s\n' };
  const cwd = folderWith({ ...files, 'log.csv': busyLog });
  const argv = ['observe', 'log.csv', ...flags, '-o', `text=${file}`, '--force'];
  expect(await runInMemory(argv, { cwd })).toMatchObject({ code: 2 });
  expect(readFileSync(join(cwd, file), 'utf8')).toBe(files[file]);
});
