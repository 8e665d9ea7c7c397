import { describe, expect, it } from 'vitest';
import { listPlaceholders } from '../../src/model/inputs.ts';
import { fillTemplate, inputText } from '../../src/report/template.ts';
import { figure, figuresById, planFixture } from './plan-fixture.ts';

describe('fillTemplate', () => {
  it.each([
    ['{inbox.bytes} in {position.rows}', '145.152 GB in 24 rows'],
    ['a window of {inbox.window}', 'a window of 7 d'],
    ['a {source.kind}, idempotent: {producer.idempotent}', 'a log, idempotent: no'],
    ['{no.such.figure} of {inbox.countLimit}', 'n/a of n/a'],
    ['a lease of {source.lease} on a log', 'a lease of n/a on a log'],
    ['up to {position.rows}, or up to {inbox.countLimit}', 'up to 24 rows, or n/a'],
    ['{} { } {1} stay', '{} { } {1} stay'],
  ])('fills %s', (template, text) => {
    expect(fillTemplate(template, planFixture())).toBe(text);
  });

  it('never prints two different values in one sentence identically', () => {
    const plan = planFixture({
      figures: figuresById([figure('a.one', 138.888_888_1, 'row/s'), figure('a.two', 138.888_888_2, 'row/s')]),
    });
    const [one, two] = fillTemplate('{a.one} {a.two}', plan).split(' rows/s');
    expect(one?.trim()).not.toBe(two?.trim());
  });

  it('does not expand a placeholder inside a substituted value', () => {
    const plan = planFixture();
    const inputs = new Map([
      [
        'effect.system',
        { path: 'effect.system', value: '{inbox.bytes}', written: '', origin: { kind: 'program' } } as const,
      ],
    ]);
    expect(fillTemplate('{effect.system}', { ...plan, profile: { inputs } })).toBe('{inbox.bytes}');
  });
});

describe('placeholders', () => {
  it('names each id once, in order', () => {
    expect(listPlaceholders('{b.two} {a.one} {b.two} {}')).toEqual(['b.two', 'a.one']);
  });
});

it.each([
  [20 / 60, '28,800 msg/day'],
  [1_200_000 / 86_400, '1,200,000 msg/day'],
  [100_000_000 / 86_400, '100,000,000 msg/day'],
  [0.25, '0.25 msg/s'],
  [2000, '2,000 msg/s'],
])('a throughput of %d per second is echoed as %s', (value, text) => {
  expect(inputText({ path: 'workload.throughput', value })).toBe(text);
});
