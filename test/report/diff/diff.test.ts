import { Ajv2020 } from 'ajv/dist/2020.js';
import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { designKey, diffPlans } from '../../../src/gate/index.ts';
import { plan } from '../../../src/model/plan/plan.ts';
import { renderDiffMarkdown, renderDiffText } from '../../../src/report/diff/review.ts';
import { renderDiffJson } from '../../../src/report/diff/json.ts';
import { diffSchema } from '../../../src/documents/diff.ts';
import { jsonSchemaOf } from '../../../src/documents/json-schema.ts';
import { profileWith, snapshotOf } from '../../gate/profiles.ts';

const diff = (values: Readonly<Record<string, string>> = {}) =>
  diffPlans(snapshotOf(profileWith(), 'main.yaml'), snapshotOf(profileWith(values), 'service.yaml'), (profile) =>
    designKey(plan(profile).recommendation),
  );

const layout = { width: 80, color: new Chalk({ level: 0 }), version: '1.2.3' };

const text = (values: Readonly<Record<string, string>>, width = 80): string =>
  renderDiffText({ ...diff(values), full: true }, { ...layout, width });

describe('the text of a diff', () => {
  it('shows the old and new values, with the absolute and relative change', () => {
    const printed = text({ 'inbox.window': '14 d' });
    expect(printed).toContain('main.yaml → service.yaml');
    expect(printed).toMatch(/window +7 d +14 d +--set inbox\.window/);
    expect(printed).toMatch(/inbox size +145 GB +290 GB +\+145 GB +\+100%/);
    expect(printed).toMatch(/The design \(stored offsets.*figures stay the same/s);
  });

  it('says why the recommendation changed', () => {
    const printed = text({ 'source.kind': 'queue' }).replaceAll(/\s+/g, ' ');
    expect(printed).toContain('The cause is source.kind (log → queue).');
  });

  it('never prints two different values identically', () => {
    const printed = text({ 'workload.throughput': '2002.5 msg/s' }, 200);
    const [, before, after] = /mean throughput +(\S+ msg\/s) +(\S+ msg\/s)/.exec(printed) ?? [];
    expect(before).toBeDefined();
    expect(before).not.toBe(after);
  });

  it('leaves out a change that would take many digits to show', () => {
    expect(text({ 'workload.throughput': '2000.000001 msg/s' }, 200)).not.toContain('mean throughput');
  });

  it('says "No changes." for identical plans', () => {
    expect(text({}).match(/No changes\./g)).toHaveLength(1);
  });
});

describe('the Markdown of a diff', () => {
  it('collapses the per-design metrics', () => {
    const printed = renderDiffMarkdown({ ...diff({ 'inbox.window': '14 d' }), full: true });
    expect(printed).toContain('| inbox size | 145 GB | 290 GB | +145 GB | +100% |');
    expect(printed).toContain('<summary>Metrics by design</summary>');
  });
});

describe('the JSON of a diff', () => {
  it.each([{}, { 'inbox.window': '14 d' }, { 'source.kind': 'queue' }, { 'horizons.retryDelays': '[1 s, 2 s]' }])(
    'of %j fits its schema',
    (values) => {
      const validate = new Ajv2020({ strict: true, allErrors: true, strictTypes: false }).compile(
        jsonSchemaOf(diffSchema),
      );
      expect(validate(JSON.parse(renderDiffJson(diff(values), layout))), JSON.stringify(validate.errors)).toBe(true);
    },
  );

  it('gives the cause as a kind and as a sentence', () => {
    expect(JSON.parse(renderDiffJson(diff({ 'source.kind': 'queue' }), layout))).toMatchObject({
      schema: 'dedup-planner/diff/v2',
      base: { name: 'main.yaml' },
      recommendation: {
        changed: true,
        cause: { kind: 'alone', inputs: ['source.kind'] },
        text: expect.stringContaining('The cause is source.kind'),
      },
    });
  });
});
