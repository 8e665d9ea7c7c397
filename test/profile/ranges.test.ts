import { describe, expect, it } from 'vitest';
import { complete, faultsOf, load } from './sources.ts';

const given = (path: string, text: string) =>
  load(complete, { flags: [{ flag: '--set', path, text }] }).inputs.get(path);
const faults = (path: string, text: string) => faultsOf(complete, { flags: [{ flag: '--set', path, text }] });

describe('an input that is a range', () => {
  it('keeps its bounds, text and origin, and has the likely value as its value', () => {
    const profile = load('workload: {throughput: 1000..2000..4000 msg/s}\nconsumer: {rebalanceRate: 2/day}\n');
    expect(profile.inputs.get('workload.throughput')).toEqual({
      path: 'workload.throughput',
      value: 2000,
      range: { low: 1000, likely: 2000, high: 4000 },
      written: '1000..2000..4000 msg/s',
      origin: { kind: 'file', file: 'service.yaml', line: 1, column: 24 },
    });
  });

  it('has its midpoint as its value if no likely value is given', () => {
    expect(given('producer.retryRate', '0.02%..0.2%')).toMatchObject({
      value: 0.0011,
      range: { low: 0.0002, high: 0.002 },
    });
  });

  it('requires integer bounds for an integer input, and rounds the midpoint', () => {
    expect(given('source.partitions', '12..25')).toMatchObject({ value: 19, range: { low: 12, high: 25 } });
    expect(faults('source.partitions', '1.5..3')[0]?.message).toBe('"1.5..3" contains a fraction');
  });

  it('is a single value when its bounds are equal', () => {
    expect(given('inbox.window', '7 d..7 d')).not.toHaveProperty('range');
  });

  it('accepts numbers without a unit wherever a single value does', () => {
    expect(given('inbox.key.length', '20..40')?.range).toEqual({ low: 20, high: 40 });
    expect(given('workload.peakFactor', '1..3')?.range).toEqual({ low: 1, high: 3 });
  });

  it('can be passed to the library as a string', () => {
    const values = { workload: { throughput: '1..2 msg/s' }, consumer: { rebalanceRate: '2/day' } };
    expect(load('name: x', { values }).inputs.get('workload.throughput')?.range).toEqual({ low: 1, high: 2 });
  });

  it('is replaced by a single value with higher precedence', () => {
    const text = 'workload: {throughput: 1000..4000 msg/s}\nconsumer: {rebalanceRate: 2/day}\n';
    const flags = [{ flag: '--throughput', path: 'workload.throughput', text: '3000/s' }];
    expect(load(text, { flags }).inputs.get('workload.throughput')).not.toHaveProperty('range');
  });
});

describe('an invalid range', () => {
  it.each([
    ['inbox.window', '30d..1h', 'has a lower bound above its upper bound', '"1h..30d"'],
    ['inbox.window', '1 d..40 d..30 d', 'outside its bounds', undefined],
    ['inbox.window', '0 s..1 d', 'lower bound of zero', undefined],
    ['inbox.window', '1 GB..2 GB', 'is a size, not a duration', undefined],
    ['inbox.window', '1-30 d', 'separate the bounds with two dots', '"1..30 d"'],
    ['inbox.window', '1 h to 30 d', 'separate the bounds with two dots', '"1 h..30 d"'],
    ['inbox.window', '5..30', 'has no unit', '"30 s"'],
    ['producer.retryRate', '0.02..5%', 'is ambiguous', '"0.02%..5%"'],
    ['producer.retryRate', '0.02%..200%', 'is more than 100%', undefined],
    ['source.kind', 'log..queue', 'not a valid choice', undefined],
  ])('%s=%s gives one error at its flag', (path, text, message, suggestion) => {
    const [fault, ...others] = faults(path, text);
    expect(others).toEqual([]);
    expect(fault?.place).toBe(`--set ${path}`);
    expect(fault?.message).toContain(message);
    expect(fault?.suggestion).toBe(suggestion);
  });

  it('is rejected as an item of a list', () => {
    const [fault] = faults('horizons.retryDelays', '[30 s..60 s, 5 min]');
    expect(fault?.message).toContain('looks like a range');
  });
});

describe('ties', () => {
  const ties = (text: string) => load(`${complete}ties: ${text}`).inputs.get('ties')?.value;
  const wrong = (text: string) => faultsOf(`${complete}ties: ${text}`);

  it('are lists of paths, where a minus marks an inverse correlation', () => {
    expect(ties('[[workload.peakFactor, -producer.retryRate]]')).toEqual([
      ['workload.peakFactor', '-producer.retryRate'],
    ]);
  });

  it.each([
    ['[[workload.peakFactr, producer.retryRate]]', 'is not an input', 'peak'],
    ['[[workload.peakFactor, source.kind]]', 'is not numeric', undefined],
    ['[[workload.peakFactor]]', 'at least two inputs', undefined],
    ['[[workload.peakFactor, inbox.window], [inbox.window, producer.retryRate]]', 'is tied twice', undefined],
    ['[workload.peakFactor, inbox.window]', 'is a single value', undefined],
    ['workload.peakFactor', 'is a single value', undefined],
    ['[]', 'is an empty list', undefined],
  ])('%s is rejected with a specific error', (text, message, suggestion) => {
    const [fault] = wrong(text);
    expect(fault?.place).toContain('service.yaml:3:');
    expect(fault?.message).toContain(message);
    expect(fault?.suggestion).toBe(suggestion);
  });
});
