import { Ajv2020 } from 'ajv/dist/2020.js';
import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { plan } from '../../../src/model/plan/plan.ts';
import { withUncertainty } from '../../../src/model/explore/uncertainty.ts';
import { planDocument } from '../../../src/report/plan/json.ts';
import { renderMarkdown } from '../../../src/report/note/design-note.ts';
import { planSchema } from '../../../src/documents/plan.ts';
import { jsonSchemaOf } from '../../../src/documents/json-schema.ts';
import { printRounded, printRoundedTogether } from '../../../src/report/content.ts';
import { renderFullText } from '../../../src/report/plan/full-text.ts';
import { ranged } from '../../model/explore/ranged-profile.ts';

const page = { width: 100, color: new Chalk({ level: 0 }) };
const inputs = { 'inbox.window': '3.5 d..10.5 d', 'workload.throughput': '1000..2000..4000 msg/s' };
const varying = withUncertainty(plan(ranged({ ...inputs, design: 'inbox-table' })), { samples: 1000, seed: 1 });
const endless = withUncertainty(
  plan(ranged({ 'horizons.outage': '1 h', 'consumer.drainRate': '1000..2500..4000 msg/s' })),
);

describe('a plan with input ranges', () => {
  it('says if designs are counted in only some of the samples', () => {
    const many = withUncertainty(plan(ranged(inputs)), { samples: 10_001, seed: 1 });
    expect(renderMarkdown(many, undefined, { full: true })).toContain('counted in the first 10,000.');
    expect(renderMarkdown(varying, undefined, { full: true })).not.toContain('counted in the first');
  });

  it.each([
    ['text', renderFullText(varying, page)],
    ['Markdown', renderMarkdown(varying, undefined, { full: true })],
  ])(
    'shows in %s the ranges of the headline figures, the recommended designs, and the findings that vary',
    (_, text) => {
      expect(text).toContain('1,000 samples (seed 1) of workload.throughput, inbox.window.');
      expect(text).toMatch(/ size[ |]+[\d.]+ GB[ |]+[\d.]+ GB[ |]+[\d.]+ [GT]B/);
      expect(text).toMatch(/100% stored offsets/);
      expect(text).toMatch(/[45]\d\.\d% failure window\.not-covered/);
    },
  );

  it('prints the likely value between the ends', () => {
    // Triangular between 10 and 20 days with its peak at 12, of 172.8 million rows each: 5% lie below 11 d, half below
    // 13.675 d, 95% below 18 d.
    const days = withUncertainty(plan(ranged({ 'inbox.window': '10 d..12 d..20 d', design: 'inbox-table' })), {
      samples: 10_000,
      seed: 1,
    });
    const [, ...cells] = /^ +rows +([\d,]+) +([\d,]+) +([\d,]+)$/m.exec(renderFullText(days, page)) ?? [];
    const found = cells.map((cell) => Number(cell.replaceAll(',', '')) / 172_800_000);
    expect(found).toHaveLength(3);
    for (const [index, expected] of [11, 13.675, 18].entries()) {
      expect(Math.abs((found[index] ?? 0) / expected - 1)).toBeLessThan(0.02);
    }
  });

  it('does not round a non-zero value to zero', () => {
    expect(printRounded(1.234_56e-9, 'share')).toMatch(/[1-9]/);
    expect(printRounded(1.234_56e-7, 'msg', 2)).toMatch(/[1-9]/);
  });

  it('reports the failure if the backlog never drains in some samples', () => {
    expect(renderFullText(endless, page)).toContain('failure drain.never-ends');
  });

  it('has input ranges and percentiles in JSON, and omits infinite values', () => {
    const { profile, figures, uncertainty } = planDocument(varying, '0');
    expect(profile.inputs['inbox.window']).toMatchObject({ value: 604_800, range: { low: 302_400, high: 907_200 } });
    expect(profile.inputs['inbox.rowSize']).not.toHaveProperty('range');
    expect(figures['inbox.bytes']?.range?.low).toBeLessThan(figures['inbox.bytes']?.value ?? 0);
    expect(figures['position.rows']).not.toHaveProperty('range');
    expect(uncertainty).toMatchObject({ samples: 1000, seed: 1, judged: 1000 });
    const drain = planDocument(endless, '0').figures['outage.drainTime']?.range;
    expect(drain).toHaveProperty('low');
    expect(drain).not.toHaveProperty('high');
  });

  it.each([varying, endless])('fits the schema of a plan', (planned) => {
    const validate = new Ajv2020({ strict: true, allErrors: true }).compile(jsonSchemaOf(planSchema));
    const document: unknown = JSON.parse(JSON.stringify(planDocument(planned, '0')));
    expect(validate(document), JSON.stringify(validate.errors)).toBe(true);
  });
});

describe('a plan without ranges', () => {
  it('does not mention ranges', () => {
    const planned = withUncertainty(plan(ranged({})));
    expect(renderFullText(planned, page)).not.toMatch(/\bRanges\b|samples/);
    expect(planDocument(planned, '0')).not.toHaveProperty('uncertainty');
  });
});

describe('an approximate number', () => {
  it('is printed with few significant digits, even if it is a count', () => {
    expect(printRounded(1_234_567_890, 'row')).toBe('1,230,000,000 rows');
    expect(printRounded(12_345, 's')).toBe('3.43 h');
    expect(printRounded(Infinity, 's')).toBe('never');
  });

  it('gets more digits if two different values would print identically, but not if they are equal', () => {
    expect(printRoundedTogether([1000.01, 1000.02], '1')).toEqual(['1,000.01', '1,000.02']);
    expect(printRoundedTogether([5, 5], '1')).toEqual(['5', '5']);
  });
});
