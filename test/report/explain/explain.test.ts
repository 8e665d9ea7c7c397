import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { renderExplanation } from '../../../src/report/explain/explain.ts';
import { displayWidth } from '../../../src/report/text/wrap.ts';
import { figure, figuresById, input, planFixture } from '../plan-fixture.ts';

const color = new Chalk({ level: 0 });
const explain = (id: string, plan = planFixture(), width = 80) =>
  renderExplanation(plan, id, { width, color }, true) ?? '';

describe('the explanation of a figure', () => {
  it('looks like this', () => {
    expect(explain('inbox.bytes')).toMatchSnapshot();
  });

  it('shows the formula with names, and with values and units', () => {
    expect(explain('inbox.rows', planFixture(), 120)).toContain(
      [
        '  traffic.perSecond * inbox.window * workload.handlers * rowPerMessage',
        '  = 2,000 msg/s * 7 d * 1 * 1 row/msg',
        '  = 1,209,600,000 rows',
        '  Source: source of inbox.rows',
      ].join('\n'),
    );
  });

  it('gives the origin of each input, as it was written, and the constants', () => {
    const text = explain('inbox.bytes');
    expect(text).toMatch(/workload\.throughput +2,000 msg\/s +2000\/s +--throughput\n/);
    expect(text).toMatch(/inbox\.window +7 d +168h +service\.yaml:7\n/);
    expect(text).toMatch(/workload\.handlers +1 +1 +default\n/);
    expect(text).toMatch(/rowPerMessage +1 row\/msg +an inbox has one/);
  });

  it('explains each metric that it depends on only once', () => {
    const plan = planFixture({
      figures: figuresById([
        figure('a.sum', 4, 'msg', { expression: 'a.one + a.two', reads: ['a.one', 'a.two'] }),
        figure('a.one', 2, 'msg', { expression: 'a.two', reads: ['a.two'] }),
        figure('a.two', 2, 'msg'),
      ]),
    });
    expect(explain('a.sum', plan).match(/Note of a\.two\./g)).toHaveLength(1);
  });

  it.each([60, 80, 120])('has no line longer than %d columns', (width) => {
    const lines = explain('inbox.bytes', planFixture(), width).split('\n');
    expect(Math.max(...lines.map(displayWidth))).toBeLessThanOrEqual(width);
  });

  it('has the same text with and without colour', () => {
    const text = renderExplanation(planFixture(), 'inbox.rows', { width: 80, color: new Chalk({ level: 1 }) }, true);
    expect(stripVTControlCharacters(text ?? '')).toBe(explain('inbox.rows'));
  });
});

describe('the explanation of a metric that has no value', () => {
  it('names the missing input, with an example', () => {
    const growth = figure('inbox.growthPerSecond', 240_000, 'B/s');
    const text = explain('inbox.timeToFull', planFixture({ figures: figuresById([growth]) }));
    expect(text).toMatch(/^inbox\.timeToFull = n\/a\n/);
    expect(text).toContain("• inbox.freeDisk: not set (example: inbox.freeDisk='200 GB')");
  });

  it('names the choice that makes an input inapplicable', () => {
    const { profile } = planFixture();
    const queue = new Map([...profile.inputs, ['source.kind', input('source.kind', 'queue', 'queue')] as const]);
    const text = explain('position.rows', planFixture({ figures: new Map(), profile: { inputs: queue } }));
    expect(text).toContain('• partitions: applies only when source.kind is log');
  });

  it('says that the value is unbounded if no input is missing', () => {
    const { profile } = planFixture();
    const inputs = new Map([
      ...profile.inputs,
      ['source.kind', input('source.kind', 'queue', 'queue')] as const,
      ['horizons.outage', input('horizons.outage', 7200, '2 h')] as const,
    ]);
    const drain = figuresById([figure('drain.rate', 100, 'msg/s')]);
    const text = explain('outage.drainTime', planFixture({ figures: drain, profile: { inputs } }));
    expect(text).toMatch(/^outage\.drainTime = unbounded\n/);
    expect(text).toContain('This metric is unbounded');
  });
});

describe('the explanation of an input', () => {
  it('gives its value, meaning and origin, and the metrics that use it', () => {
    const text = explain('inbox.window');
    expect(text).toContain('window = 7 d (inbox.window)\nDedup window. How long the dedup store retains a key.');
    expect(text).toContain('\nSet to 168h by service.yaml:7.\n');
    expect(text).toMatch(/Used by\n(?:.*\n)* {2}window\.configured +stated or chosen window\n/);
  });

  it("cites the fact behind a system's default", () => {
    expect(explain('horizons.redelivery')).toContain('The default for kafka is 5 min (poll; its manual).');
  });

  it('says when it is a default', () => {
    expect(explain('workload.handlers')).toContain('Not set. The default is 1.');
  });

  it('says when it is not set, and when no formula uses it', () => {
    expect(explain('inbox.freeDisk')).toMatch(/^inbox\.freeDisk = n\/a\nFree disk\..*\nNot set\.\n/);
    expect(explain('source.order')).toContain('No formula uses this input');
  });

  it('lists metrics that use it through a derived input', () => {
    expect(explain('horizons.retryDelays')).toContain('horizon.producerRetry');
  });
});

it('is undefined for a name that is neither a metric nor an input', () => {
  expect(renderExplanation(planFixture(), 'no.such', { width: 80, color })).toBeUndefined();
});
