import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { loadProfile, plan as planOf } from '../../../src/index.ts';
import { renderExplanation } from '../../../src/report/explain/explain.ts';
import { displayWidth } from '../../../src/report/text/wrap.ts';
import { figure, figuresById, input, planFixture } from '../plan-fixture.ts';

const color = new Chalk({ level: 0 });
const explain = (id: string, plan = planFixture(), width = 80) =>
  renderExplanation(plan, id, { width, color }, true) ?? '';

const worked = planOf(loadProfile({ preset: 'payments-ledger', values: { store: 'postgres' } }));

describe('the full explanation of a figure', () => {
  it('looks like this', () => {
    expect(explain('inbox.bytes', worked)).toMatchSnapshot();
  });

  it('gives each step its arithmetic, its formula and its source', () => {
    expect(explain('inbox.rows', worked, 200)).toMatch(
      /= 2,000 msg\/s × 7 d\n +inbox\.rows = workload\.throughput \* window\.requested .*\n.* Source: docs\/model\.md#inbox-table\n/,
    );
  });

  it('gives the origin of each input', () => {
    expect(explain('inbox.bytes', worked)).toMatch(/2,000 msg\/s +throughput +preset payments-ledger:\d+\n/);
  });

  it('leaves out no step of the short calculation, and explains each metric once', () => {
    const short = renderExplanation(worked, 'iops', { width: 500, color }) ?? '';
    const full = explain('iops', worked, 500);
    const ids = full.match(/(?<=^ +)[\w.]+(?= = )/gm) ?? [];
    const omitted = short.match(/(?<=\(explain )[\w.]+/g) ?? [];
    expect(omitted.length).toBeGreaterThan(0);
    expect(ids).toEqual(expect.arrayContaining(omitted));
    expect(new Set(ids).size).toBe(ids.length);
    expect(full).not.toContain('(explain ');
  });

  it.each([60, 80, 120])('has no line longer than %d columns', (width) => {
    const lines = explain('iops', worked, width).split('\n');
    expect(Math.max(...lines.map(displayWidth))).toBeLessThanOrEqual(width);
  });

  it('has the same text with and without colour', () => {
    const text = renderExplanation(worked, 'inbox.rows', { width: 80, color: new Chalk({ level: 1 }) }, true);
    expect(stripVTControlCharacters(text ?? '')).toBe(explain('inbox.rows', worked));
  });
});

describe('the explanation of a metric that has no value', () => {
  it('names the missing input, with an example', () => {
    const growth = figure('inbox.growthPerSecond', 240_000, 'B/s');
    const text = explain('inbox.timeToFull', planFixture({ figures: figuresById([growth]) }));
    expect(text).toMatch(/^Time to a full disk: n\/a \(inbox\.timeToFull\)\n/);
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
    expect(text).toMatch(/: unbounded \(outage\.drainTime\)\n/);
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
