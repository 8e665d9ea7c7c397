import { expect, expectTypeOf, test } from 'vitest';
import { loadProfile, type ProfileParts, type ProfileValue, type ShortValues } from '../../src/index.ts';
import { isProfile } from '../../src/profile/index.ts';
import { shortenPaths } from '../../src/profile/input-names.ts';
import { writeValue } from '../../src/profile/written-value.ts';

const read = (parts: ProfileParts) =>
  Object.fromEntries([...loadProfile(parts).inputs].map(([path, { value }]) => [path, value]));

test.each([
  [
    '{effect: email, impact: low, design: inbox}',
    '{effect: {kind: external-call, harm: internal}, design: inbox-table}',
  ],
  ['{source: queue, batch-size: 5}', '{source: {kind: queue}, consumer: {batch: 5}}'],
  ['{peak: 6000/s, throughput: 2000/s}', 'workload: {peakFactor: 3, throughput: 2000/s}'],
  ['{peak: 8000/s, extends: payments-ledger}', '{workload: {peakFactor: 4}, extends: payments-ledger}'],
  ['store: pg', 'inbox: {store: postgres}'],
  ['window: forever', 'practices: {expiry: none}'],
  ['{window: 1d, design: offsets}', '{inbox: {window: 1d, shortWindow: {length: 1d}}, design: stored-offsets}'],
  [
    '{source: sqs, source.lease: 1min, window: 1d, inbox: {rowSize: 9B}}',
    '{source: {system: sqs, lease: 1min}, inbox: {window: 1d, rowSize: 9B}}',
  ],
])('%s means %s', (short, nested) => {
  expect(read({ text: short })).toEqual(read({ text: nested }));
});

test('an overriding window replaces forever, and an overriding throughput keeps the peak factor', () => {
  expect(read({ text: 'window: forever', values: { window: '1d' } })).toEqual(read({ text: 'window: 1d' }));
  expect(read({ text: '{peak: 6/s, throughput: 2/s}', values: { throughput: 50 } })['workload.peakFactor']).toBe(3);
});

test.each([
  'row-size: 1B\nrowSize: 1B',
  'batch-size: 1\nbatch_size: 2',
  'work-time: 1s\nprocessing-time: 2s',
  'inbox.window: 1d\ninbox: {window: 1d}',
  'window: forever\ninbox: {window: 1d}',
  'source: queue\nsource.system: kafka',
  'commit-interval: 1s\nsource: {commitInterval: 1s}',
  'inbox.shortWindow.length: 6h\nresend-window: 1d',
])('%j sets one input twice', (text) => {
  expect(() => loadProfile({ text })).toThrow(/^profile:2:.*\(profile:1:.*the same input/);
});

test.each([
  ['retention: 7d', /not a key.*did you mean window or source-retention/s],
  ['peak: 5/s', /profile:1:7 peak: .* the mean rate is not set/],
  ['source: kafka\nsource: {order: required}', /first on line 1.*as source\.KEY/],
  ['database: postgres://me:secret@db/app', /^(?!.*secret).*not a URL/s],
  ['throughput: 5/s\nstore: {password: secret}', /^(?!.*secret).*not a mapping/s],
])('%j is rejected', (text, message) => {
  expect(() => loadProfile({ text })).toThrow(message);
});

test.each([
  ['{name: a, source: sqs, database: postgres}', true],
  ['{throughput: 5/s, windw: 1d, sorce: sqs}', true],
  ['{source: sqs, database: pg, throughput: 5}', true],
  ['{name: orders, partitions: 12, replicationFactor: 3}', false],
  ['{database: app, user: me, host: db}', false],
  ['{source: our contract, hoursPerMonth: 744}', false],
])('%s is a profile: %s', (text, expected) => {
  expect(isProfile({ name: 'a.yaml', text })).toBe(expected);
});

test.each([
  ['rowSize: 1 B', 'inbox.rowSize', '9 B', 'rowSize: 9 B # new'],
  ['inbox.rowSize: 1 B', 'inbox.rowSize', '9 B', 'inbox.rowSize: 9 B # new'],
  ['source: sqs', 'source.lease', '9 s', 'source: sqs\nack-timeout: 9 s # new'],
  ['source: sqs', 'source.order', 'required', 'source: sqs\nsource.order: required # new'],
  ['source: queue', 'source.kind', 'queue', 'source: queue'],
  ['batch-size: 1', 'consumer.batch', '9', 'batch-size: 9 # new'],
  ['{"source": "sqs"}', 'source.lease', '9 s', '{"ack-timeout": "9 s", "source": "sqs"}'],
])('--write keeps the style of %j when it sets %s', (text, path, value, expected) => {
  expect(writeValue('a', `${text}\n`, { path, value, comment: 'new', commentPrefix: 'new' }, 'queue')).toBe(
    `${expected}\n`,
  );
});

test('only complete input paths in a message are replaced by their flags', () => {
  const others = '{inbox.window}, app.inbox.window (inbox.window.yaml:3), dir/inbox.store and inbox.storeVersion.';
  expect(shortenPaths(others)).toBe(others);
  expect(shortenPaths('Set inbox.window (horizons.replay), or --set source.lease=1s.')).toBe(
    'Set --window (--replay), or --set ack-timeout=1s.',
  );
});

test('values have the types of their inputs, and any record is still accepted', () => {
  expectTypeOf<{ commitInterval: 5; key_type: 'uuid'; effect: 'insert' }>().toExtend<ShortValues>();
  expectTypeOf<{ effect: 'delete' }>().not.toExtend<ShortValues>();
  // @ts-expect-error -- not an impact
  expect(() => loadProfile({ values: { impact: 'huge' } })).toThrow('not a valid choice');
  const values: Record<string, ProfileValue> = { workload: { throughput: 5 } };
  expect(loadProfile({ values }).inputs.get('workload.throughput')?.value).toBe(5);
});
