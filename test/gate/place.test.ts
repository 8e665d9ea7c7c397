import { describe, expect, it } from 'vitest';
import { findBudgetPosition, findMetricPosition } from '../../src/gate/source-lines.ts';
import type { BudgetVerdict } from '../../src/model/results/check.ts';
import { plan } from '../../src/model/plan/plan.ts';
import { load } from '../profile/sources.ts';

const planned = plan(load('workload:\n  throughput: 100 msg/s\ninbox:\n  rowSize: 120 B\n  window: 7 d\n'));

const budgetIn = (file: string): BudgetVerdict => ({
  expression: 'inbox.bytes <= 1 GB',
  level: 'failure',
  outcome: 'broken',
  origin: { kind: 'file', file, line: 9, column: 3 },
  figures: ['inbox.bytes'],
});

describe('the source position of a failed budget or a finding', () => {
  it('is the line of the budget, if the budget is in the profile', () => {
    expect(findBudgetPosition(planned, 'service.yaml', budgetIn('service.yaml'))).toEqual({
      file: 'service.yaml',
      line: 9,
      column: 3,
    });
  });

  it('is the line of an input of the metric, if the budget is in a separate file', () => {
    const place = findBudgetPosition(planned, 'service.yaml', budgetIn('budgets.yaml'));
    expect(place).toMatchObject({ file: 'service.yaml' });
    expect([2, 4, 5]).toContain(place?.line);
  });

  it('is that of the most direct input of the metric, or undefined if no file sets one', () => {
    expect(findMetricPosition(planned, ['window.requested'])).toEqual({ file: 'service.yaml', line: 5, column: 11 });
    expect(findMetricPosition(planned, ['position.rows'])).toBeUndefined();
  });
});
