import { expect, test } from 'vitest';
import { type Fault, InputError } from '../../src/profile/index.ts';
import { type Given, profileOf } from '../model/given.ts';

function faultsOf(given: Given): readonly Fault[] {
  try {
    profileOf(given);
  } catch (error) {
    if (error instanceof InputError) return error.faults;
    throw error;
  }
  return [];
}

const log: Given = { 'source.kind': 'log' };

test.each<[what: string, path: string, text: string, beside?: Given]>([
  ['a curve that is no list of times', 'source.backoff', '[1 s, soon]'],
  ['a curve that shrinks below zero', 'source.backoff', '[5 s, -1 s]'],
  ['no delivery at all', 'source.deliveries', '0'],
  ['half a delivery', 'source.deliveries', '2.5'],
  ['no handler', 'consumer.concurrency', '0'],
  ['an empty batch', 'consumer.batch', '0 msg'],
  ['an empty fetch', 'consumer.fetch', '0 msg', log],
  ['no lease', 'source.lease', '0 s'],
  ['a negative work time', 'consumer.workTime', '-1 s'],
  ['more than all messages', 'consumer.slowShare', '120%'],
  ['ordinary messages that are slower than the slow ones', 'consumer.workTime', '2 s', { 'consumer.slowTime': '1 s' }],
  ['a word that is no commit rule', 'consumer.commitBy', 'hourly', log],
  ['a commit rule that kafkajs does not have', 'consumer.commitBy', 'timer', { ...log, 'source.system': 'kafkajs' }],
  [
    'a commit rule that Kafka Streams does not have',
    'consumer.commitBy',
    'each',
    { ...log, 'source.system': 'kafka-streams' },
  ],
])('%s is rejected, with its location and an example', (_, path, text, beside = {}) => {
  const [fault, ...others] = faultsOf({ ...beside, [path]: text });
  expect(others).toEqual([]);
  expect(fault?.place).toContain(`--set ${path}`);
  expect(fault?.message).toMatch(/\S/);
  expect(fault?.example).toMatch(/\S/);
});

test('a commit trigger that the client supports is accepted', () => {
  const given: Given = { ...log, 'source.system': 'spring-kafka', 'consumer.commitBy': 'count' };
  expect(faultsOf({ ...given, 'consumer.commitEvery': '100 msg' })).toEqual([]);
});
