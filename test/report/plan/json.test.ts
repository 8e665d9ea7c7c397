import { Ajv2020 } from 'ajv/dist/2020.js';
import { describe, expect, it } from 'vitest';
import { planDocument, renderJson } from '../../../src/report/plan/json.ts';
import { planSchema } from '../../../src/documents/plan.ts';
import { type JsonSchema, jsonSchemaOf } from '../../../src/documents/json-schema.ts';
import { emptyPlan, figure, figuresById, planFixture } from '../plan-fixture.ts';

const validate = new Ajv2020({ strict: true, allErrors: true }).compile(jsonSchemaOf(planSchema));
/** The same schema without room for further keys, so that a key that it does not declare is found. */
const validateClosed = new Ajv2020({ allErrors: true }).compile(closed(jsonSchemaOf(planSchema)));

function closed(schema: JsonSchema): JsonSchema {
  const entries = Object.entries(schema).map(([key, value]): [string, unknown] => [key, closedPart(value)]);
  return { ...Object.fromEntries(entries), ...('properties' in schema ? { additionalProperties: false } : {}) };
}

function closedPart(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(closedPart);
  return typeof value === 'object' && value !== null ? closed({ ...value }) : value;
}

const parsed = (plan = planFixture()): unknown => JSON.parse(renderJson(plan, '1.2.3'));

describe('the JSON document', () => {
  it.each([
    ['a full plan', planFixture()],
    ['an empty plan', emptyPlan()],
  ])('of %s matches its schema, with no extra keys', (_, plan) => {
    expect(validate(parsed(plan)), JSON.stringify(validate.errors)).toBe(true);
    expect(validateClosed(parsed(plan)), JSON.stringify(validateClosed.errors)).toBe(true);
  });

  it('allows fields that a later release may add', () => {
    expect(validate({ ...planDocument(planFixture(), '1.2.3'), added: true })).toBe(true);
  });

  it('has the documented keys and names its schema and version', () => {
    const document = planDocument(planFixture(), '1.2.3');
    expect(Object.keys(document)).toEqual([
      'schema',
      'version',
      'summary',
      'assessment',
      'recommendation',
      'verdict',
      'findings',
      'designs',
      'missing',
      'profile',
      'figures',
    ]);
    expect(document).toMatchObject({ schema: 'dedup-planner/plan/v2', version: '1.2.3' });
  });

  it('reads back as the document that the library returns', () => {
    expect(parsed()).toEqual(planDocument(planFixture(), '1.2.3'));
  });

  it('has plain numbers in base units', () => {
    const { figures, profile } = planDocument(planFixture(), '1.2.3');
    expect(figures['inbox.bytes']).toEqual({
      value: 145_152_000_000,
      unit: 'B',
    });
    expect(figures['cleanup.ceiling']?.value).toBe(3333.333_333);
    expect(profile.inputs['inbox.window']).toEqual({
      value: 604_800,
      unit: 's',
      written: '168h',
      origin: { kind: 'file', file: 'service.yaml', line: 7, column: 3 },
    });
    expect(profile.inputs['source.kind']).not.toHaveProperty('unit');
  });

  it('names each design as --design does, with the reason against it', () => {
    expect(planDocument(planFixture(), '1.2.3').designs).toEqual([
      { design: 'inbox-table', parts: [], name: 'keyed inbox', rejected: 'Stores 1,209,600,000 rows.' },
      { design: 'stored-offsets', parts: ['dedup-table'], name: 'stored position + narrow key check' },
    ]);
  });

  it('fills in the texts of recommendation and findings', () => {
    const { recommendation, findings } = planDocument(planFixture(), '1.2.3');
    expect(recommendation.flipPoints).toEqual([
      {
        input: 'inbox.window',
        value: 3600,
        unit: 's',
        side: 'below',
        text: 'Below it the inbox is cheaper than 24 rows.',
        changes: { kind: 'design' },
      },
    ]);
    expect(findings[0]?.advice).toBe('Drain faster than 2,000 msg/s.');
  });

  it.each([Infinity, -Infinity, Number.NaN])('omits a number that is %d', (value) => {
    const figures = figuresById([
      figure('outage.drainTime', value, 's'),
      figure('design.keyedInbox.rows', value, 'row'),
      figure('traffic.perDay', 1, 'msg/day'),
    ]);
    const document = planDocument(planFixture({ figures }), '1.2.3');
    expect(Object.keys(document.figures)).toEqual(['traffic.perDay']);
    expect(JSON.stringify({ ...document, summary: undefined }, undefined, 2)).not.toMatch(/(?<!"feasible": )null/);
  });
});
