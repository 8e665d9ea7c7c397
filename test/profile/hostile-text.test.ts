import { describe, expect, it } from 'vitest';
import { InputError } from '../../src/profile/index.ts';
import { complete, faultsOf, load } from './sources.ts';
import { sampleCases } from '../sample-cases.ts';

const LONGEST = 256 * 1024;
const LONG = 64 * 1024;
const repeated = (piece: string, length = LONG): string => piece.repeat(Math.floor(length / piece.length));

describe('text that is not a profile is rejected with a location', () => {
  it.each([
    ['an empty file', '', 'service.yaml', 'is empty'],
    ['nothing but comments', '# soon\n', 'service.yaml', 'is empty'],
    ['null', 'null', 'service.yaml', 'is empty'],
    ['a list', '- a', 'service.yaml:1:1', 'is a list, not a profile'],
    ['a word', 'hello', 'service.yaml:1:1', 'is a single value, not a profile'],
    ['two documents', 'name: a\n---\nname: b', 'service.yaml:2:1', 'a single YAML document'],
    ['a tab', 'workload:\n\tthroughput: 1/s', 'service.yaml:2:1', 'is indented with a tab'],
    ['a NUL byte', 'name: a\0b', 'service.yaml:1:8', 'contains the control character U+0000'],
    ['an open bracket', 'workload: {throughput: 1/s', 'service.yaml:1:27', 'invalid YAML'],
    ['an anchor', 'name: &a x', 'service.yaml:1:10', 'anchors are not supported (&a)'],
    ['an alias', 'name: x\ndescription: *a', 'service.yaml:2:14', ''],
    ['a tag', 'name: !!binary x', 'service.yaml:1:16', 'tags are not supported'],
    ['a merge key', '<<: {name: x}', 'service.yaml:1:1 <<', '"<<" is not a key of a profile'],
    ['a list as a key', '? [a]\n: b', 'service.yaml:1:3', 'keys must be strings'],
    ['a number as a key', '1: b', 'service.yaml:1:1 1', '"1" is not a key of a profile'],
    ['a key without a word', ': b', 'service.yaml:1:1', 'keys must be strings'],
    ['an empty key', '"": {name: a}', 'service.yaml:1:1', '"" is not a key of a profile'],
    ['a key written twice', 'name: a\nname: b', 'service.yaml:2:1', 'duplicate key "name" (first on line 1)'],
    ['a page of HTML', '<!doctype html>\n<p>x: y</p>', 'service.yaml:1:1', ''],
  ])('%s', (_name, text, place, message) => {
    const [fault] = faultsOf(text);
    expect(fault?.place).toBe(place);
    expect(fault?.message).toContain(message);
  });
});

describe('unusual but valid text is accepted', () => {
  it('a byte order mark, without moving the column', () => {
    const { inputs } = load(`\uFEFF${complete}`);
    expect(inputs.get('workload.throughput')?.origin).toEqual({
      kind: 'file',
      file: 'service.yaml',
      line: 1,
      column: 24,
    });
  });

  it('Windows line endings', () => {
    const { inputs } = load(complete.replaceAll('\n', '\r\n'));
    expect(inputs.get('consumer.rebalanceRate')?.origin).toMatchObject({ line: 2, column: 27 });
  });

  it('JSON indented with tabs', () => {
    const text = JSON.stringify(
      { workload: { throughput: '5/s' }, consumer: { rebalanceRate: '1/day' } },
      undefined,
      '\t',
    );
    expect(load(text).inputs.get('workload.throughput')?.value).toBe(5);
  });

  it('quoted keys and block scalars', () => {
    const profile = load(`${complete}"description": >\n  two\n  lines\n`);
    expect(profile.description).toBe('two lines');
  });
});

describe('hostile text cannot hang or crash the process', () => {
  it('rejects text longer than 256 KiB without parsing it', () => {
    expect(faultsOf(repeated('#', LONGEST + 1))[0]?.message).toBe('is longer than 256 KiB');
  });

  // The parser is recursive: the first of these would end the process, not throw.
  it.each([
    ['brackets', repeated('['), 33],
    ['balanced brackets', `${repeated('[', 1000)}${repeated(']', 1000)}`, 33],
    ['braces', repeated('{a: '), undefined],
    ['list items on one line', `${repeated('- ')}x`, undefined],
    ['explicit keys', repeated('? '), undefined],
    ['indentation', Array.from({ length: 500 }, (_, depth) => `${' '.repeat(depth)}a:`).join('\n'), undefined],
  ])('rejects deep nesting by %s', (_name, text, column) => {
    const [fault] = faultsOf(text);
    expect(fault?.message).toBe('is nested too deeply');
    if (column !== undefined) expect(fault?.place).toBe(`service.yaml:1:${column}`);
  });

  it('does not count brackets in comments or strings, or sibling list items, as nesting', () => {
    const text = `${complete}# ${repeated('[', 200)}\nname: "${repeated('{', 200)}"\nhorizons: {retryDelays: [${repeated('1 s, ', 500)}1 s]}\n`;
    expect(load(text).inputs.get('horizons.retryDelays')?.value).toHaveLength(101);
  });

  const floods = [
    ['keys', Array.from({ length: LONGEST / 8 }, (_, index) => `${index.toString(36)}:`).join('\n')],
    ['the same key', repeated('name: a\n', LONGEST)],
    ['unknown keys in a known section', `inbox:\n${repeated('  windw: 7 d\n', LONGEST - 10)}`],
    ['a list of wrong values', `horizons: {retryDelays: [${repeated('7 dayz, ')}]}`],
    ['quotes', repeated('"')],
    ['closing brackets', repeated('a: ]\n')],
    ['commas', `[${repeated(',')}`],
    ['anchors', repeated('&a ')],
    ['aliases', repeated('*a ')],
    [
      'a bomb of aliases',
      `a: &a [x, x]\n${Array.from({ length: 30 }, (_, index) => `b${index}: &b${index} [*a, *a]`).join('\n')}`,
    ],
    ['documents', repeated('---\n')],
    ['directives', repeated('%a\n')],
    ['line ends', repeated('\n')],
    ['colons', repeated(': ')],
    ['one long key', `${repeated('k', LONGEST - 10)}: 1`],
    ['one long value', `workload: {throughput: ${repeated('9')}/s}`],
    ['one long word in a choice', `effect: {harm: ${repeated('x')}}`],
  ] as const;

  it.each(sampleCases(floods, 4))('rejects a text full of %s within seconds', (_name, text) => {
    // CPU time, so that other load on the machine does not count.
    const started = process.cpuUsage();
    const error = (() => {
      try {
        load(text.slice(0, LONGEST));
      } catch (thrown) {
        return thrown;
      }
      return undefined;
    })();
    expect(error).toBeInstanceOf(InputError);
    expect(error instanceof Error ? error.message.length : 0).toBeLessThan(100_000);
    expect(process.cpuUsage(started).user / 1000).toBeLessThan(10_000);
  });
});
