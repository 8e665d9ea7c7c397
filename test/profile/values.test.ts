import { describe, expect, it } from 'vitest';
import type { InputValue } from '../../src/model/inputs/profile.ts';
import { InputError, type ProfileValues, readSetArgument } from '../../src/profile/index.ts';
import { complete, faultsOf, inputErrorOf, load } from './sources.ts';

const queue = 'workload: {throughput: 1/s}\nsource: {kind: queue}\n';

const valueOf = (path: string, text: string): InputValue | undefined => load(`${queue}${text}`).inputs.get(path)?.value;
const setTo = (path: string, text: string): InputValue | undefined =>
  load(queue, { flags: [readSetArgument(`${path}=${text}`)] }).inputs.get(path)?.value;

describe('a value in a profile file', () => {
  it('is read in the unit of its key and kept as it was written', () => {
    const { inputs } = load('workload: {throughput: 4M/min}\nconsumer: {rebalanceRate: 2/day}');
    expect(inputs.get('workload.throughput')?.value).toBeCloseTo(66_666.667, 2);
    expect(inputs.get('workload.throughput')?.written).toBe('4M/min');
  });

  it('is taken as written, not as YAML reads numbers', () => {
    expect(valueOf('horizons.outage', 'horizons: {outage: 00:30:00}')).toBe(1800);
    expect(valueOf('inbox.rowsToday', 'inbox: {rowsToday: 1_000_000}')).toBe(1_000_000);
    expect(faultsOf(`${queue}inbox: {rowsToday: 0x10}`)).toHaveLength(1);
    expect(faultsOf(`${queue}inbox: {rowsToday: .inf}`)).toHaveLength(1);
  });

  it.each([
    ['partitions', 'source: {kind: log, partitions: 2.5}'],
    ['messages between two commits', 'consumer: {commitEvery: 0.5}'],
    ['clean-up workers', 'inbox: {retention: {workers: 1.5}}'],
    ['key streams', 'inbox: {key: {streams: 2.4}}'],
    ['retry attempts', 'horizons: {retryBase: 1 s, retryAttempts: 3.5}'],
  ])('must be an integer if it counts %s', (_what, text) => {
    const [fault] = faultsOf(
      `workload: {throughput: 1/s}\n${text.startsWith('source') ? '' : 'source: {kind: queue}\n'}${text}`,
    );
    expect(fault?.message).toContain('is not a whole number');
  });

  it('accepts true, yes and on, or false, no and off, for a boolean', () => {
    for (const word of ['true', 'yes', 'on', 'True']) {
      expect(valueOf('effect.transactional', `effect: {transactional: ${word}}`)).toBe(true);
    }
    for (const word of ['false', 'no', 'off', '"no"']) {
      expect(valueOf('effect.transactional', `effect: {transactional: ${word}}`)).toBe(false);
    }
    expect(faultsOf(`${queue}effect: {transactional: 1}`)[0]?.expected).toBe('true or false');
  });

  it('must be one of the choices, and a typo gets a suggestion', () => {
    expect(valueOf('effect.harm', 'effect: {harm: none}')).toBe('none');
    expect(faultsOf(`${queue}effect: {harm: finacial}`)[0]).toMatchObject({
      expected: 'one of financial, user-visible, internal, none',
      suggestion: '"financial"',
    });
  });

  it('must have the format that its input requires', () => {
    expect(valueOf('inbox.measured.at', 'inbox: {measured: {at: 2026-06-01}}')).toBe('2026-06-01');
    expect(faultsOf(`${queue}inbox: {measured: {at: yesterday}}`)[0]?.example).toBe('at: 2026-06-01');
  });

  it('must not contain control characters, even escaped ones', () => {
    expect(faultsOf(`${queue}name: "a\\e[31mb"`)[0]?.message).toBe('contains control characters');
  });

  it('cannot be zero if its input must be positive', () => {
    expect(faultsOf(`${queue}inbox: {window: 0 s}`)[0]).toMatchObject({
      given: '0 s',
      message: 'is zero',
      expected: 'a duration above zero',
    });
  });

  it.each(['window:', 'window: ~', 'window: ""', 'window: [7 d]', 'window: {days: 7}'])(
    'is reported at its key if it is empty or not a scalar: %s',
    (text) => {
      expect(faultsOf(`${queue}inbox:\n  ${text}`)[0]?.place).toMatch(/^service\.yaml:4:\d+ inbox\.window$/);
    },
  );

  it('gets an error for each invalid list item', () => {
    const faults = faultsOf(`${queue}horizons: {retryDelays: [30 s, soon, 5 min, later]}`);
    expect(faults.map(({ place }) => place)).toEqual([
      'service.yaml:3:32 horizons.retryDelays[2]',
      'service.yaml:3:45 horizons.retryDelays[4]',
    ]);
  });

  it('must be a non-empty list if its input is a list', () => {
    expect(faultsOf(`${queue}horizons: {retryDelays: 30 s}`)[0]?.message).toBe('is a single value');
    expect(faultsOf(`${queue}horizons: {retryDelays: []}`)[0]?.message).toBe('is an empty list');
  });
});

describe('columns', () => {
  it('make a composite key when inbox.key is a list', () => {
    const columns = [{ type: 'text', length: 12 }, { type: 'bigint' }];
    expect(valueOf('inbox.key.columns', 'inbox: {key: [{type: text, length: 12}, {type: bigint}]}')).toEqual(columns);
    expect(
      valueOf('inbox.key.columns', 'inbox:\n  key:\n    - {type: text, length: 12 B}\n    - type: bigint'),
    ).toEqual(columns);
  });

  it('are checked one by one', () => {
    const faults = faultsOf(
      `${queue}inbox: {columns: [{type: strng}, {length: 3}, uuid, {type: int, length: 4}, {typ: int}]}`,
    );
    expect(faults.map(({ place, message }) => `${place.split('columns')[1] ?? ''} ${message}`)).toEqual([
      '[1].type unknown column type "strng"',
      '[2] has no type',
      '[3] is a single value',
      '[4].length cannot be set for a column of type int',
      '[5] has no type',
      '[5] unknown key "typ"',
    ]);
  });
});

describe('budgets', () => {
  it('are mappings with string values', () => {
    expect(valueOf('budgets', 'budgets: [{expression: "inbox.bytes <= 50 GB", level: warning}]')).toEqual([
      { expression: 'inbox.bytes <= 50 GB', level: 'warning' },
    ]);
  });

  it('require an expression and reject unknown fields', () => {
    expect(faultsOf(`${queue}budgets: [{levl: warning}]`).map(({ message }) => message)).toEqual([
      'has no expression',
      'unknown key "levl"',
    ]);
  });
});

describe('a flag', () => {
  it('accepts a list as YAML or as comma-separated items', () => {
    expect(setTo('horizons.retryDelays', '[30 s, 5 min]')).toEqual([30, 300]);
    expect(setTo('horizons.retryDelays', '30 s, 5 min')).toEqual([30, 300]);
    expect(setTo('horizons.retryDelays', '30s,5min')).toEqual([30, 300]);
    expect(setTo('horizons.retryDelays', '1,5 h')).toEqual([5400]);
    expect(setTo('inbox.uniqueColumns', 'provider, event_id')).toEqual(['provider', 'event_id']);
  });

  it('accepts a section as a YAML mapping in braces', () => {
    const { inputs } = load(queue, { flags: [readSetArgument('inbox.key={type: bytes, length: 16}')] });
    expect(inputs.get('inbox.key.type')?.value).toBe('bytes');
    expect(inputs.get('inbox.key.length')).toMatchObject({
      value: 16,
      origin: { kind: 'flag', flag: '--set inbox.key' },
    });
  });

  it('sets the name', () => {
    expect(load(queue, { flags: [readSetArgument('name=mine')] }).name).toBe('mine');
  });

  it.each(['inbox.window', '=7d', ''])('is rejected unless it has the format KEY=VALUE: "%s"', (argument) => {
    const { faults } = inputErrorOf(() => readSetArgument(argument));
    expect(faults[0]).toMatchObject({ place: '--set', example: '--set window=24h' });
  });

  it.each(['inbox.window=', 'inbox.key=[', 'inbox={', 'inbox.key=[[[', 'inbox=7', '.=1', 'inbox..window=1 d'])(
    'is named in its error: --set %s',
    (argument) => {
      const [fault] = faultsOf(complete, { flags: [readSetArgument(argument)] });
      expect(fault?.place).toBe(`--set ${argument.split('=')[0]}`);
    },
  );
});

describe('a value passed to the library', () => {
  it('is a number in base units, or text', () => {
    const values = { inbox: { window: 3600, rowSize: '1 kB' }, producer: { retryRate: 0.0005, idempotent: true } };
    const { inputs } = load(queue, { values });
    expect(inputs.get('inbox.window')).toMatchObject({ value: 3600, written: '1 h' });
    expect(inputs.get('inbox.rowSize')?.value).toBe(1000);
    expect(inputs.get('producer.retryRate')?.value).toBe(0.0005);
    expect(inputs.get('producer.idempotent')?.value).toBe(true);
  });

  it.each([
    ['NaN', Number.NaN],
    ['infinite', Infinity],
    ['negative', -1],
    ['zero', 0],
  ])('is rejected when it is %s', (_name, window) => {
    expect(faultsOf(queue, { values: { inbox: { window } } })[0]?.place).toBe('values inbox.window');
  });

  it('is rejected if it is a fraction above 1', () => {
    expect(faultsOf(queue, { values: { producer: { retryRate: 1.5 } } })[0]?.message).toContain('above 1 (100%)');
  });

  it('counts as not set when it is undefined', () => {
    expect(load(queue, { values: { inbox: { window: undefined } } }).inputs.get('inbox.window')?.value).toBe(604_800);
  });

  it('is rejected if it contains a circular reference', () => {
    const loop: { inbox?: ProfileValues; source?: ProfileValues } = {};
    Object.assign(loop, { inbox: loop, source: loop });
    expect(() => load(queue, { values: { ...loop } })).toThrow(InputError);
  });
});
