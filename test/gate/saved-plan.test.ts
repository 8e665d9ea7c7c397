import { describe, expect, it } from 'vitest';
import { readSavedPlan, type SavedPlan } from '../../src/gate/index.ts';
import { plan } from '../../src/model/plan/plan.ts';
import { renderJson } from '../../src/report/plan/json.ts';
import { profileWith } from './profiles.ts';

const saved = (): string => renderJson(plan(profileWith()), '0.1.0');

function planIn(text: string): SavedPlan {
  const reading = readSavedPlan(text);
  if (reading?.ok !== true) throw new Error(JSON.stringify(reading));
  return reading.document;
}

function refusalOf(text: string): string {
  const reading = readSavedPlan(text);
  if (reading?.ok !== false) throw new Error('it reads');
  return reading.message;
}

describe('a saved plan', () => {
  it('is loaded with its metrics unchanged', () => {
    const { version, figures, findings } = planIn(saved());
    expect(version).toBe('0.1.0');
    expect(figures.get('inbox.bytes')).toEqual({ value: 145_152_000_000, unit: 'B', label: 'inbox size' });
    expect(findings.map(({ rule }) => rule)).toEqual(plan(profileWith()).findings.map(({ rule }) => rule));
  });

  it.each(['payments-ledger', 'payments-ledger-queue', 'webhook-ledger', 'telemetry'])(
    'of %s contains a profile that reproduces the same plan',
    (preset) => {
      const profile = profileWith({}, preset);
      const again = plan(planIn(renderJson(plan(profile), '0.1.0')).profile);
      expect(renderJson(again, '0.1.0')).toBe(renderJson(plan(profile), '0.1.0'));
    },
  );

  it('from a later release is loaded despite unknown fields', () => {
    expect(planIn(saved().replace('"version": "0.1.0"', '"version": "0.9.0", "later": {"a": 1}'))).toMatchObject({
      version: '0.9.0',
    });
  });

  it.each([
    ['inbox.bytes', '-5', 'B', 'figures.inbox.bytes: -5 is negative'],
    ['window.required', '-5', 's', 'figures.window.required: -5 is negative'],
    ['inbox.bytes', '5', 'parsec', 'figures.inbox.bytes: unknown unit "parsec"'],
    ['inbox.bytes', '5', 's', 'figures.inbox.bytes: the unit must be B'],
    ['inbox.bytes', '1e999', 'B', 'figures.inbox.bytes'],
    ['inbox.window', '-1', 's', 'profile.inputs.inbox.window: -1 is negative'],
    ['inbox.window', '"long"', 's', 'profile.inputs.inbox.window: the value is not a finite number'],
    ['inbox.window', '1', 'B', 'profile.inputs.inbox.window: the unit must be s'],
    ['producer.retryRate', '2', 'share', 'profile.inputs.producer.retryRate: 2 is above 100%'],
  ])('with %s = %s %s is rejected, and the error names the field', (id, value, unit, message) => {
    const entry = new RegExp(String.raw`"${id}": \{\s*"value": [^,]+,\s*"unit": "[^"]+"`);
    expect(refusalOf(saved().replace(entry, `"${id}": {"value": ${value}, "unit": "${unit}"`))).toContain(message);
  });

  it('with an unknown choice is rejected, and the error names the field', () => {
    expect(refusalOf(saved().replace('"value": "log"', '"value": "pile"'))).toContain('profile.inputs.source.kind');
  });

  it.each([
    ['plan/v3', 'the plan uses a newer format (v3, written by version 0.1.0); this version reads v2'],
    ['plan/v0', 'the plan uses an older format (v0, written by version 0.1.0); this version reads v2'],
    ['check/v1', 'has document type "check", not "plan"'],
    ['diff/v1', 'has document type "diff", not "plan"'],
    ['plan', 'unknown document schema "dedup-planner/plan"'],
  ])('with the schema %s is rejected with the reason', (form, message) => {
    expect(refusalOf(saved().replace('dedup-planner/plan/v2', `dedup-planner/${form}`))).toBe(message);
  });

  it('that is corrupt is rejected, and the error names the field', () => {
    expect(refusalOf(saved().replace(/(?<="value": ?)145152000000/, '"many"'))).toContain(
      'invalid saved plan: figures.inbox.bytes.value',
    );
    expect(refusalOf('{"schema": "dedup-planner/plan/v2"}')).toContain('invalid saved plan');
  });

  it('is loaded despite a byte order mark', () => {
    expect(planIn(`\ufeff${saved()}`).figures.get('inbox.bytes')?.value).toBe(145_152_000_000);
  });

  it.each([100, 5000, -2])('that ends at character %d is reported as truncated, not read as a profile', (end) => {
    expect(refusalOf(saved().slice(0, end))).toContain('may be truncated');
  });

  it.each([
    '',
    '{',
    '{}',
    '[]',
    'workload: {throughput: 2000 msg/s}',
    '{"workload": {"throughput": "2000 msg/s"}}',
    'null',
  ])('is not detected in %j, which may be a profile', (text) => {
    expect(readSavedPlan(text)).toBeUndefined();
  });
});
