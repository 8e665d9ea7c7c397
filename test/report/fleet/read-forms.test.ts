import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { buildErrorRow, summarizeFleet } from '../../../src/gate/index.ts';
import { renderFleetMarkdown, renderFleetText } from '../../../src/report/fleet/review.ts';
import { brokenBudget, fleet, row } from '../../gate/fleet-fixture.ts';

const text = (width = 80, of = fleet()): string => renderFleetText(of, { width, color: new Chalk({ level: 0 }) });

describe('the text of a fleet', () => {
  it('reads as a table with sums, then what is broken', () => {
    expect(text()).toMatchSnapshot();
  });

  it('fits the width it is given', () => {
    for (const width of [60, 80, 120]) {
      for (const line of text(width).split('\n')) expect(line.length, line).toBeLessThanOrEqual(width);
    }
  });

  it('names the design', () => {
    expect(text(80)).toMatch(/services\/fine.yaml +stored offsets/);
  });

  it('shows the worst of very many profiles, and says how many it omits', () => {
    const rows = Array.from({ length: 5000 }, (_, index) => row(`services/${index}.yaml`));
    const printed = text(
      80,
      summarizeFleet([...rows, buildErrorRow('services/wrong.yaml', [{ place: 'x', message: 'is wrong' }])]),
    );
    expect(printed).toContain('✗ services/wrong.yaml');
    expect(printed).toContain('4,901 more profiles are not shown');
    expect(printed).toContain('total (5,001)');
    expect(printed.split('\n').length).toBeLessThan(250);
  });
});

describe('the Markdown of a fleet', () => {
  it('reads as tables', () => {
    expect(renderFleetMarkdown(fleet())).toMatchSnapshot();
  });

  it("stays within GitHub's comment size limit for any content, and says what it omitted", () => {
    const long = 'x'.repeat(4000);
    const rows = Array.from({ length: 3000 }, (_, index) =>
      row(`${long}/${index}.yaml`, {
        status: 'failure',
        passes: false,
        budgets: [brokenBudget({ message: long })],
        faults: [{ at: long, message: long, place: { file: long } }],
      }),
    );
    for (const few of [rows, rows.slice(0, 30), rows.slice(0, 1)]) {
      const printed = renderFleetMarkdown(summarizeFleet(few));
      expect(printed.length).toBeLessThan(65_536);
      expect(printed).toContain(few.length === 1 ? '1 failed' : `total (${few.length.toLocaleString('en')})`);
      if (few.length > 1) expect(printed).toMatch(/more profiles are not shown/);
    }
  });

  it('escapes HTML and Markdown in user text', () => {
    const hostile = '<img src=x> | [a](http://b) `c` \n# d';
    const printed = renderFleetMarkdown(summarizeFleet([row(hostile)]));
    expect(printed).not.toContain('<img');
    expect(printed).not.toMatch(/^# d/m);
  });
});
