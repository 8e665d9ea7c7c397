import { Chalk } from 'chalk';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { checkSchema } from '../../src/documents/check.ts';
import type { Fleet } from '../../src/model/index.ts';
import { type Fault, InputError, loadProfile } from '../../src/profile/index.ts';
import { buildErrorRow, summarizeFleet } from '../../src/gate/index.ts';
import { renderFleetJson } from '../../src/report/fleet/csv-json.ts';
import { fleet, row } from './fleet-fixture.ts';

const layout = { version: '1.2.3', width: 80, color: new Chalk({ level: 0 }) };

describe('the totals over several profiles', () => {
  it('count statuses, findings and budget outcomes', () => {
    expect(fleet().totals).toEqual({
      profiles: 4,
      passing: 2,
      statuses: { ok: 1, warning: 1, failure: 1, error: 1 },
      findings: { info: 1, warning: 1, failure: 0 },
      budgets: { met: 1, broken: 1, unknown: 0, new: 0 },
    });
  });

  it('sum the headline figures in JSON, as lower bounds if a profile is invalid', () => {
    const readTotals = (checked: Fleet) =>
      v.parse(checkSchema, JSON.parse(renderFleetJson(checked, layout))).totals.summary;
    const { size } = row('a').printed?.results ?? {};
    expect(readTotals(summarizeFleet([row('a'), row('b')]))).toMatchObject({
      size: 2 * (size?.value ?? 0),
      window: null,
      qualifiers: {},
    });
    expect(readTotals(fleet())).toMatchObject({ size: 3 * (size?.value ?? 0), qualifiers: { size: 'at least' } });
  });
});

describe('the check result of an invalid profile', () => {
  const files = new Map([
    ['base.yaml', 'workload:\n  throughput: many\n'],
    ['wrong.yaml', 'workload:\n  throughput: many\n'],
    ['extending.yaml', 'name: orders\nextends: ./base.yaml\n'],
    ['empty.yaml', 'name: orders\n'],
  ]);
  const sources = {
    preset: () => undefined,
    presetNames: () => [],
    file: () => ({ name: 'base.yaml', text: files.get('base.yaml') ?? '' }),
  };

  it.each([
    ['wrong.yaml', { file: 'wrong.yaml', line: 2, column: 15 }, 'wrong.yaml:2:15 workload.throughput'],
    [
      'extending.yaml',
      { file: 'base.yaml', line: 2, column: 15 },
      'extending.yaml: base.yaml:2:15 workload.throughput',
    ],
    ['empty.yaml', { file: 'empty.yaml' }, 'empty.yaml: throughput'],
  ])('has the location of the error in %s', (name, place, at) => {
    let faults: readonly Fault[] = [];
    try {
      loadProfile({ profile: { name, text: files.get(name) ?? '' } }, sources);
    } catch (error) {
      if (error instanceof InputError) ({ faults } = error);
    }
    expect(buildErrorRow(name, faults)).toMatchObject({ status: 'error', passes: false, faults: [{ at, place }] });
  });
});
