import { describe, expect, it } from 'vitest';
import { type Fault, InputError, loadProfile } from '../../src/profile/index.ts';
import { buildErrorRow, summarizeFleet } from '../../src/gate/index.ts';
import { fleet, row } from './fleet-fixture.ts';

describe('the totals over several profiles', () => {
  it('sum the additive metrics, and count statuses, findings and budget outcomes', () => {
    expect(fleet().totals).toEqual({
      profiles: 4,
      passing: 2,
      statuses: { ok: 1, warning: 1, failure: 1, error: 1 },
      figures: {
        'duplicates.total': 559_200,
        'inbox.rows': 3_628_800_000,
        'inbox.bytes': 435_456_000_000,
        'inbox.insertsPerSecond': 6000,
        'inbox.deletesPerSecond': 6000,
        'provision.dataBytes': 3 * 2880,
        'provision.writesPerSecond': 3 * 2000,
      },
      recommended: { bytes: 8640, writesPerSecond: 0 },
      findings: { info: 1, warning: 1, failure: 0 },
      budgets: { met: 1, broken: 1, unknown: 0, new: 0 },
    });
  });

  it('count a missing size as zero, but omit an unknown duplicate rate', () => {
    expect(summarizeFleet([row('a', { figures: {} })]).totals.figures['inbox.bytes']).toBe(0);
    expect(summarizeFleet([row('a', { figures: {} })]).totals.figures).not.toHaveProperty(['duplicates.total']);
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
