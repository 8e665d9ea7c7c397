import { describe, expect, test } from 'vitest';
import { folderWith } from '../folder.ts';
import { runInMemory } from '../program.ts';

const preset = ['--preset', 'payments-ledger'];
const spread = ['--retry-rate', '0.02%..0.2%', '--commit-interval', '1s..5s..10s'];

describe('plan with ranges', () => {
  test('is the same byte for byte on two runs, in every format, and differs with another seed', async () => {
    for (const format of ['text', 'json', 'markdown']) {
      const line = ['plan', ...preset, ...spread, '--format', format, '--samples', '200'];
      const once = await runInMemory(line);
      expect(once).toMatchObject({ code: 0, stderr: '' });
      expect(await runInMemory(line)).toEqual(once);
      expect((await runInMemory([...line, '--seed', '2'])).stdout).not.toBe(once.stdout);
    }
  });

  test('--samples and --seed have no effect if no input is a range', async () => {
    const once = await runInMemory(['plan', ...preset, '--format', 'json']);
    expect(await runInMemory(['plan', ...preset, '--format', 'json', '--samples', '500', '--seed', '9'])).toEqual({
      ...once,
      stderr: ['--samples', '--seed'].map((flag) => `Ignored: ${flag} (needs an input that is a range).\n`).join(''),
    });
  });

  test('inputs listed under ties are sampled together', async () => {
    const file = 'service.yaml';
    const text = 'extends: payments-ledger\nworkload: {peakFactor: 1..3}\nproducer: {retryRate: 0.02%..0.2%}\n';
    const tied = `${text}ties: [[workload.peakFactor, producer.retryRate]]\n`;
    const { code, stdout } = await runInMemory(['plan', file, '--full', '--samples=200'], {
      cwd: folderWith({ [file]: tied }),
    });
    expect(code).toBe(0);
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain(
      'samples (seed 1) of workload.peakFactor with producer.retryRate.',
    );
  });
});

describe('sensitivity', () => {
  test('ranks the input with the larger effect first', async () => {
    const { code, stdout, stderr } = await runInMemory([
      'sensitivity',
      ...preset,
      ...spread,
      '--of',
      'duplicates.total',
      '--width',
      '100',
    ]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toMatch(/retry-rate +8\d\.\d%[^\n]*\n +commit-interval +1\d\.\d%/);
  });

  test('without --of, JSON has the headline figures', async () => {
    const { stdout } = await runInMemory(['sensitivity', ...preset, ...spread, '--format', 'json', '--samples', '200']);
    const { figures }: { figures: object } = JSON.parse(stdout);
    expect(Object.keys(figures)).toEqual(['duplicates', 'window', 'rows', 'size', 'disk', 'writes', 'vcpus', 'iops']);
  });
});

describe('invalid arguments exit with 2', () => {
  test.each([
    [['sensitivity', ...preset], 'no input is a range'],
    [['sensitivity', ...preset, ...spread, '--of', 'duplicats.total'], 'did you mean duplicates.total?'],
    [
      ['sensitivity', ...preset, ...spread, '--samples', '10'],
      '--samples: "10" is not a whole number from 100 to 100,000',
    ],
    [['sensitivity', ...preset, ...spread, '--samples', '1e4'], '--samples: "1e4" is not a whole number'],
    [['sensitivity', ...preset, ...spread, '--seed', '-1'], '--seed'],
    [['plan', ...preset, '--samples', 'many'], '--samples: "many" is not a whole number'],
    [['plan', ...preset, '--retry-rate', '0.2%..0.02%'], 'did you mean "0.02%..0.2%"?'],
    [['plan', ...preset, '--set', 'ties=[[workload.peakFactr, producer.retryRate]]'], 'did you mean peak?'],
  ])('%j', async (args, message) => {
    const { code, stdout, stderr } = await runInMemory(args);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toContain(message);
  });
});
