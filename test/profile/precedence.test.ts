import { describe, expect, it } from 'vitest';
import { inputAt, inputPaths } from '../../src/model/inputs/index.ts';
import { plan } from '../../src/model/plan/plan.ts';
import { loadProfile, readSetArgument } from '../../src/profile/index.ts';
import { complete, faultsOf, inputErrorOf, load, sourcesOf } from './sources.ts';
import { sampleCases } from '../sample-cases.ts';

const window = (text: string): string => `inbox: {window: ${text}}\n`;
const throughput = { flag: '--throughput', path: 'workload.throughput', text: '5/s' };
const rebalanceRate = { flag: '--rebalance-rate', path: 'consumer.rebalanceRate', text: '1/day' };

describe('a value comes from the source with the highest precedence', () => {
  it('uses the declared default when the input is not set', () => {
    const { inputs } = load(complete);
    expect(inputs.get('inbox.window')).toEqual({
      path: 'inbox.window',
      value: 604_800,
      written: '7 d',
      origin: { kind: 'default' },
    });
  });

  it('orders the sources as flags, file, extended profile, preset', () => {
    const texts = {
      presets: { preset: `${complete}${window('1 d')}`, base: window('2 d') },
    };
    const windowOf = (text: string, flags: ReturnType<typeof readSetArgument>[] = []): unknown =>
      load(text, { preset: 'preset', flags }, texts).inputs.get('inbox.window')?.value;
    expect(windowOf('name: a')).toBe(86_400);
    expect(windowOf('extends: base')).toBe(2 * 86_400);
    expect(windowOf(`extends: base\n${window('3 d')}`)).toBe(3 * 86_400);
    expect(windowOf(`extends: base\n${window('3 d')}`, [readSetArgument('inbox.window=4 d')])).toBe(4 * 86_400);
  });

  it('ranks library values above the file and below the flags', () => {
    const values = { inbox: { window: 60, rowSize: '1 kB' } };
    const { inputs } = load(`${complete}${window('3 d')}`, { values, flags: [readSetArgument('inbox.rowSize=2 kB')] });
    expect(inputs.get('inbox.window')?.value).toBe(60);
    expect(inputs.get('inbox.window')?.origin).toEqual({ kind: 'program' });
    expect(inputs.get('inbox.rowSize')?.value).toBe(2000);
  });

  it('merges key by key, so that overriding one key keeps the rest of its section', () => {
    const presets = { base: `${complete}inbox: {window: 2 d, key: {type: uuid, order: ascending}}` };
    const { inputs } = load('extends: base\ninbox: {key: {order: time-ordered}}', {}, { presets });
    expect(inputs.get('inbox.window')?.value).toBe(2 * 86_400);
    expect(inputs.get('inbox.key.type')?.value).toBe('uuid');
    expect(inputs.get('inbox.key.order')?.value).toBe('time-ordered');
  });

  it('replaces a list as a whole', () => {
    const presets = { base: `${complete}horizons: {retryDelays: [1 s, 2 s, 3 s]}` };
    const { inputs } = load('extends: base\nhorizons: {retryDelays: [4 s]}', {}, { presets });
    expect(inputs.get('horizons.retryDelays')?.value).toEqual([4]);
  });

  it('uses the last flag that sets an input', () => {
    const flags = [{ flag: '--window', path: 'inbox.window', text: '1 d' }, readSetArgument('inbox.window=2 d')];
    expect(load(complete, { flags }).inputs.get('inbox.window')?.origin).toEqual({
      kind: 'flag',
      flag: '--set inbox.window',
    });
  });

  it('needs no file: flags alone make a profile', () => {
    const profile = loadProfile({ flags: [throughput, rebalanceRate] }, sourcesOf({}));
    expect(profile.inputs.get('workload.throughput')?.value).toBe(5);
    expect(profile.name).toBeUndefined();
  });

  it('takes name and description from the highest-precedence profile that has them', () => {
    const presets = { base: `name: base\ndescription: the base\n${complete}` };
    const profile = load('name: mine\nextends: base', {}, { presets });
    expect(profile.name).toBe('mine');
    expect(profile.description).toBe('the base');
  });
});

describe('systems of the catalogue', () => {
  it('supply defaults for missing inputs, and cite the fact behind each', () => {
    const { inputs } = load(`${complete}producer: {system: kafka}`);
    const idempotent = inputs.get('producer.idempotent');
    expect(idempotent?.value).toBe(true);
    expect(idempotent?.origin).toMatchObject({ kind: 'system', system: 'kafka' });
  });

  it('never override a value from the profile or a preset', () => {
    const presets = { base: `${complete}producer: {idempotent: false}` };
    const { inputs } = load('extends: base\nproducer: {system: kafka}', {}, { presets });
    expect(inputs.get('producer.idempotent')?.value).toBe(false);
  });

  it('are rejected if their name is unknown', () => {
    const [fault] = faultsOf(`${complete}effect: {system: postgress}`);
    expect(fault?.place).toBe('service.yaml:3:18 effect.system');
    expect(fault?.message).toBe('unknown system "postgress"');
    expect(fault?.suggestion).toBe('"postgres"');
  });

  it('are rejected in a role that they do not support', () => {
    const [fault] = faultsOf(`${complete}producer: {system: postgres}`);
    expect(fault?.message).toBe('"postgres" (PostgreSQL) cannot be used as producer.system');
  });
});

describe('alternative inputs for the same setting', () => {
  it('the alternative with higher precedence applies, and the other is dropped', () => {
    const presets = { base: complete };
    const { inputs } = load('extends: base\nconsumer: {commitEvery: 500 msg}', {}, { presets });
    expect(inputs.get('consumer.commitEvery')?.value).toBe(500);
    expect(inputs.has('consumer.commitInterval')).toBe(false);
  });

  it('a flag replaces the alternative that the file uses', () => {
    const text = `${complete}horizons: {retryDelays: [1 s, 2 s]}`;
    const { inputs } = load(text, { flags: [readSetArgument('horizons.producerRetry=2 min')] });
    expect(inputs.get('horizons.producerRetry')?.value).toBe(120);
    expect(inputs.has('horizons.retryDelays')).toBe(false);
  });

  it('two alternatives in one file are an error that names both locations', () => {
    const text = 'workload: {throughput: 1/s}\nhorizons:\n  producerRetry: 5 min\n  retryBase: 1 s\n';
    const faults = faultsOf(text);
    expect(faults.map(({ place }) => place)).toEqual(['service.yaml:4:14 horizons.retryBase']);
    expect(faults[0]?.message).toContain('service.yaml:3:18 horizons.producerRetry');
  });

  it('a commit interval and a commit count can be combined', () => {
    const { inputs } = load('workload: {throughput: 1/s}\nconsumer: {commitInterval: 5 s, commitEvery: 50 msg}');
    expect(inputs.get('consumer.commitInterval')?.value).toBe(5);
    expect(inputs.get('consumer.commitEvery')?.value).toBe(50);
  });

  it('two alternatives in flags are an error', () => {
    const flags = [readSetArgument('horizons.producerRetry=1 min'), readSetArgument('horizons.retryDelays=1 s, 2 s')];
    expect(faultsOf(complete, { flags }).map(({ place }) => place)).toEqual(['--set horizons.retryDelays']);
  });

  it('the three ways to set the maximum retry delay exclude each other', () => {
    const presets = { base: `${complete}horizons: {producerRetry: 2 min}` };
    const { inputs } = load('extends: base\nhorizons: {retryBase: 1 s, retryAttempts: 5}', {}, { presets });
    expect(inputs.has('horizons.producerRetry')).toBe(false);
    const all = `${complete}horizons: {producerRetry: 2 min, retryDelays: [1 s], retryBase: 1 s}`;
    expect(faultsOf(all).map(({ place }) => place)).toEqual([
      'service.yaml:3:47 horizons.retryDelays',
      'service.yaml:3:65 horizons.retryBase',
    ]);
  });

  it('a composite key replaces a single-column key, and vice versa', () => {
    const presets = { composite: `${complete}inbox: {key: [{type: uuid}, {type: bigint}]}` };
    expect(load('extends: composite', {}, { presets }).inputs.has('inbox.key.type')).toBe(false);
    const { inputs } = load('extends: composite\ninbox: {key: {type: bytes, length: 16}}', {}, { presets });
    expect(inputs.has('inbox.key.columns')).toBe(false);
    expect(inputs.get('inbox.key.length')?.value).toBe(16);
  });
});

describe('planning with few inputs', () => {
  it('rejects an empty profile, and suggests a throughput and a window', () => {
    const { message } = inputErrorOf(() => loadProfile({}, sourcesOf({})));
    expect(message).toContain('throughput: not set');
    expect(message).toContain("--throughput '2000 msg/s' --window 7d");
    expect(inputErrorOf(() => load('name: orders')).message).toBe(message);
  });

  const quantities = inputPaths.flatMap((path) => {
    const declaration = inputAt(path);
    return declaration?.kind === 'quantity' ? [{ path, text: declaration.example }] : [];
  });
  it.each(sampleCases(quantities, 3))('plans with only $path set', ({ path, text }) => {
    const planned = plan(loadProfile({ flags: [{ flag: '--set', path, text }] }, sourcesOf({})));
    expect(planned.recommendation.design).not.toBe('');
    expect(planned.profile.inputs.get(path)?.written).toBe(text);
  });

  it('has no default for retry, restart, rebalance or crash rates', () => {
    const { inputs } = load('workload: {throughput: 1/s}');
    const rates = inputPaths.filter((path) => /(?:retry|restart|rebalance|crash)Rate$|unacked|slowShare/i.test(path));
    expect(rates).toHaveLength(7);
    expect(rates.filter((path) => inputs.has(path))).toEqual([]);
  });
});
