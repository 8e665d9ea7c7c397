import { describe, expect, test } from 'vitest';
import { explain, loadProfile, plan } from '../../src/index.ts';
import { fromFragment } from '../../src/page/link.ts';
import { profileJsonSchema } from '../../src/profile/json-schema.ts';
import { writeValue } from '../../src/profile/written-value.ts';
import { runInMemory } from '../cli/program.ts';

const preset = ['--preset', 'payments-ledger'];
const ledger = loadProfile({ preset: 'payments-ledger' });
const toYaml = (path: string, text: string): string => `${path.replace('.', ':\n  ')}: ${text}\n`;

describe.each([
  ['source.commitInterval', 'consumer.commitInterval', '2 s', 2, '3 s'],
  ['source.commitEvery', 'consumer.commitEvery', '1,500', 1500, '3'],
  ['source.rebalanceRate', 'consumer.rebalanceRate', '1/h', 24, '3/day'],
  ['source.movedShare', 'consumer.movedShare', '25%', 0.25, '20%..30%'],
  ['source.gracefulShare', 'consumer.gracefulShare', '50%', 0.5, '3%'],
  ['source.crashRate', 'consumer.crashRate', '2/day', 2, '3/day'],
  ['source.drainRate', 'consumer.drainRate', '9000/s', 9000, '3/s'],
  ['source.unacked', 'consumer.unacked', '250 msg', 250, '3 msg'],
  ['source.leaseExceededShare', 'consumer.slowShare', '1%', 0.01, '3%'],
  ['source.workTime', 'consumer.slowTime', '2 min', 120, '3 s'],
  ['practices.relayClaim', 'outbox.claim', 'single-relay', 'single', 'lease'],
])('%s', (old, current, text, value, other) => {
  const [section = '', key = ''] = old.split('.');

  test('is accepted by files, the library, page links and the JSON Schema', () => {
    expect(loadProfile({ text: toYaml(old, text) }).inputs.get(current)?.value).toBe(value);
    expect(loadProfile({ values: { [section]: { [key]: text } } }).inputs.get(current)?.value).toBe(value);
    expect(() => explain(plan(ledger), old)).toThrow(`${old} is now ${current}`);
    const link = fromFragment(`#set=${encodeURIComponent(`${old}=${text}`)}`, ledger);
    expect(link?.changes).toEqual(new Map([[current, typeof value === 'string' ? value : text]]));
    expect(profileJsonSchema()).toHaveProperty(['properties', section, 'properties', key, 'deprecated'], true);
  });

  test('overrides a preset through --set, with one warning line', async () => {
    const { stdout, stderr } = await runInMemory([
      'explain',
      current,
      ...preset,
      `--set=${old}=${text}`,
      '--format=json',
    ]);
    expect(JSON.parse(stdout)).toMatchObject({ inputs: { [current]: { value } } });
    expect(stderr.trimEnd().split('\n')).toEqual([expect.stringMatching(`${old}\\S* is now ${current}`)]);
  });

  test('may repeat the current key in a file but not contradict it', () => {
    expect(loadProfile({ text: toYaml(old, text) + toYaml(current, text) }).inputs.get(current)?.value).toBe(value);
    expect(() => loadProfile({ text: toYaml(old, text) + toYaml(current, other) })).toThrow(
      /profile:4:.*conflicts with.*profile:2:/,
    );
  });

  test('overrides an earlier --set of the current key', async () => {
    const flags = [`--set=${current}=${other}`, `--set=${old}=${text}`];
    const { stdout, stderr } = await runInMemory(['explain', current, ...preset, ...flags, '--format=json']);
    expect(JSON.parse(stdout)).toMatchObject({ inputs: { [current]: { value } } });
    expect(stderr).toContain(`--set ${old}=${text} overrides --set ${current}=${other}\n`);
  });

  test('is updated in place by --write', () => {
    for (const before of [toYaml(old, text), toYaml(old, text) + toYaml(current, text)]) {
      const after = writeValue('a.yaml', before, { path: current, value: other, comment: 'new', commentPrefix: 'new' });
      expect(loadProfile({ text: after }).inputs.get(current)?.written).toBe(other);
    }
  });
});

test('a tie gives the same result for the old and the current key', async () => {
  const args = [
    'sensitivity',
    '--set=ties=[[-KEY, producer.retryRate]]',
    '--commit-interval=1s..9s',
    '--retry-rate=1%..2%',
    '--samples=100',
  ];
  const run = (key: string) => runInMemory([...args.map((arg) => arg.replace('KEY', key)), ...preset, '--format=json']);
  const [old, current] = [await run('source.commitInterval'), await run('consumer.commitInterval')];
  expect(current).toMatchObject({ code: 0, stderr: '' });
  expect(old.stdout.replaceAll('source.commitInterval', 'consumer.commitInterval')).toBe(current.stdout);
  expect(old.stderr).toMatch(/^Warning: deprecated.*\n$/);
});

test.each([
  ['1 msg', 1],
  ['1', 1],
  ['1M msg', 0],
  ['1M msg/day', 0],
  ['1 GB', 2],
])('a budget of %s on a metric that used to be a count exits with %i', async (limit, code) => {
  const workload = ['--throughput=1000/s', '--retry-rate=1%', '--window=1min', '--set=horizons.producerRetry=1h'];
  expect(await runInMemory(['plan', ...workload, `--budget=escape.producerRetry <= ${limit}`])).toMatchObject({ code });
});
