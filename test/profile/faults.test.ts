import { describe, expect, it } from 'vitest';
import { InputError, type ProfileValues, readSetArgument } from '../../src/profile/index.ts';
import { complete, faultsOf, inputErrorOf, load } from './sources.ts';

const suggestionFor = (text: string): string | undefined => faultsOf(text)[0]?.suggestion;

describe('input errors', () => {
  it('are reported all together, in the order of the file, then the flags', () => {
    const text = [
      'workload:',
      '  troughput: 2000 msg/s',
      '  handlers: many',
      'inbox:',
      '  window: 7 dayz',
      '  window: 3 d',
      '  partitions: 24',
      'effect: 5',
    ].join('\n');
    const flags = [{ flag: '--row-size', path: 'inbox.rowSize', text: '120' }, readSetArgument('inbox.windw=7d')];
    expect(faultsOf(text, { flags }).map(({ place }) => place)).toEqual([
      'service.yaml:2:3 workload.troughput',
      'service.yaml:3:13 workload.handlers',
      'service.yaml:5:11 inbox.window',
      'service.yaml:6:3',
      'service.yaml:7:3 inbox.partitions',
      'service.yaml:8:9 effect',
      '--row-size',
      '--set inbox.windw',
    ]);
  });

  it('show the location, the given and expected values, an example and a suggestion', () => {
    const { message } = inputErrorOf(() => load(`${complete}inbox:\n  window: 7 dayz\n`));
    expect(message.split('\n')).toEqual([
      'service.yaml:4:11 inbox.window: "7 dayz" has the unknown unit "dayz"',
      '  expected a duration above zero',
      '  for example: window: 7 d',
      '  did you mean "7 days"?',
    ]);
  });

  it('give an example in the syntax of the flag that has the error', () => {
    const flags = [
      { flag: '--throughput', path: 'workload.throughput', text: 'fast' },
      readSetArgument('inbox.window=0 s'),
    ];
    expect(faultsOf(complete, { flags }).map(({ example }) => example)).toEqual([
      "--throughput '2000 msg/s'",
      "--set inbox.window='7 d'",
    ]);
  });

  it('do not also report an invalid value as missing', () => {
    const faults = faultsOf('workload: {throughput: 2000}\nconsumer: {rebalanceRate: often}');
    expect(faults).toHaveLength(2);
  });

  it('do not report missing inputs when the file cannot be parsed', () => {
    expect(faultsOf('workload: [')).toHaveLength(1);
  });

  it('are printed on one bounded line, without control characters', () => {
    const error = new InputError([{ place: 'a\u001b[31m\nb', message: 'x\u202Ey'.repeat(500) }]);
    expect(error.message).not.toMatch(/\p{Cc}|\p{Cf}/u);
    expect(error.message.split('\n')).toHaveLength(1);
    expect(error.message.length).toBeLessThan(3000);
  });

  it('are truncated after the first 50', () => {
    const keys = Array.from({ length: 500 }, (_, index) => `key${index}: 1`).join('\n');
    const { message } = inputErrorOf(() => load(keys));
    expect(message).toContain('service.yaml:50:1 key49');
    expect(message).not.toContain('key50');
    expect(message).toContain('Further errors are not shown.');
  });
});

describe('unknown keys', () => {
  it.each([
    ['workload: {troughput: 1/s}', 'workload.throughput'],
    ['inbox: {partitions: 24}', 'partitions or inbox.retention.partition'],
    ['inbox: {retention: {batchtime: 1 s}}', 'inbox.retention.batchTime'],
    ['consumer: {commit-interval: 5 s}', 'consumer.commitInterval'],
    ['consumer: {commit_interval: 5 s}', 'consumer.commitInterval'],
    ['inbx: {window: 7 d}', 'inbox'],
    ['troughput: 5/s', 'throughput'],
    ['inbox: {kee: {type: uuid}}', 'inbox.key'],
    ['kind: log', 'source.kind or effect or inbox.retention.kind'],
    ['discription: x', 'description'],
  ])('%s: did you mean %s?', (text, meant) => {
    expect(suggestionFor(text)).toBe(meant);
  });

  it('get no suggestion when no key is similar', () => {
    expect(suggestionFor('zebra: 1\nworkload: {throughput: 5/s}')).toBeUndefined();
  });

  it('get the suggestion --from if the file has no profile keys', () => {
    expect(suggestionFor('services: {db: {image: postgres}}')).toContain('--from service.yaml');
    expect(suggestionFor('spring: {}\nserver: {}')).toContain('--from service.yaml');
  });

  it('are distinguished from a dotted section name, which gets a nested example', () => {
    const [fault] = faultsOf('inbox.key: {type: uuid}\nsource: {kind: queue}');
    expect(fault).toMatchObject({
      place: 'service.yaml:1:1 inbox.key',
      example: 'inbox: {key: {type: uuid}}',
    });
  });

  it.each(['__proto__', 'constructor', 'toString', 'hasOwnProperty'])(
    'include %s, which does not pollute a prototype',
    (key) => {
      const faults = faultsOf(`${complete}${key}: {polluted: 1}\ninbox: {${key}: {polluted: 1}}`);
      expect(faults.map(({ given }) => given)).toEqual([key, key]);
      const values: ProfileValues = Object.fromEntries([[key, { polluted: 1 }]]);
      const fromProgram = inputErrorOf(() => load(complete, { values }));
      expect(fromProgram.faults[0]?.place).toBe(`values ${key}`);
      expect('polluted' in {}).toBe(false);
    },
  );
});
